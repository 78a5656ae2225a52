package lesson

import (
	"errors"
	"fmt"
	"html/template"
	"io/fs"
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/strictyaml"
)

// Code is a sample in one or more of JavaScript, Go and Java. Its files are in the code folder beside the
// lessons, where tests run them.
type Code struct {
	ID      string // code-1, code-2 and so on within the lesson
	Title   string
	Part    string // the names of the parts shown, space-separated; empty for the whole file
	Samples []Sample
	Program *Program // nil if the JavaScript sample has no driver, or programs are disabled

	localizer
}

// Sample is the displayed excerpt of one file.
type Sample struct {
	Lang  string // js, go or java
	Name  string // the language's display name
	File  string // relative to the code folder
	Lines []Line

	Install string // the shell command that installs its dependencies; optional
}

// MaxColumns is the maximum width of a sample, chosen so that phones need little scrolling.
const MaxColumns = 72

// readCode reads a code block and the parts of the files that it names.
func (c *compiler) readCode(at location, text []byte) (*blockNode, error) {
	c.codeBlocks++
	x := &Code{ID: "code-" + strconv.Itoa(c.codeBlocks), Title: c.phrases.Say("lesson.code"), localizer: localizer{c.phrases}}
	if message := c.claim(x.ID); message != "" {
		return nil, at.errorf("%s", message)
	}
	js, golang, java := &Sample{Lang: "js", Name: "JavaScript"}, &Sample{Lang: "go", Name: "Go"}, &Sample{Lang: "java", Name: "Java"}
	tabs := []*Sample{js, golang, java}
	if c.lesson.Lang == "zh" { // most backend developers in China write Java
		tabs = []*Sample{java, js, golang}
	}
	var parts []string
	installs := make(map[string]strictyaml.Reader)
	keys := map[string]strictyaml.Reader{
		"title": strictyaml.IntoText(&x.Title),
		"part": func(v strictyaml.Value) error {
			if _, err := v.Text(); err == nil {
				return appendText(&parts)(v)
			}
			return v.Each("[setup, lock]", appendText(&parts))
		},
		"install": func(v strictyaml.Value) error { return v.Fields(installs) },
	}
	for _, s := range tabs {
		keys[s.Lang], installs[s.Lang] = strictyaml.Set(s.setFile), strictyaml.IntoText(&s.Install)
	}
	if err := readYAML(at, "code", text, keys); err != nil {
		return nil, err
	}
	if js.File+golang.File+java.File == "" {
		return nil, at.errorf("a code block needs at least one of js, go and java, such as js: first-lock/lock.mjs")
	}
	x.Part = strings.Join(parts, " ")
	for _, s := range tabs {
		if s.File == "" {
			if s.Install != "" {
				return nil, at.errorf("install has a command for %s, but the block has no %[1]s file; add one or remove the command", s.Lang)
			}
			continue
		}
		text, err := readFile(c.fsys, "code/"+s.File)
		if errors.Is(err, fs.ErrNotExist) {
			return nil, at.errorf("sample file not found: code/%s", s.File)
		} else if err != nil {
			return nil, at.errorf("%w", err)
		}
		code, err := excerpt("code/"+s.File, string(text), parts)
		if err != nil {
			return nil, at.errorf("%w", err)
		}
		if s.Lang == "js" && !c.options.NoPrograms {
			if x.Program, err = c.readDriver(s.File, string(text)); err != nil {
				return nil, at.errorf("%w", err)
			}
		}
		s.Lines = c.splitLines(s.Lang, code)
		x.Samples = append(x.Samples, *s)
	}
	structure := strings.TrimSpace(joinStructure(golang.File, js.File, x.Part, js.Install, golang.Install, java.File, java.Install))
	return &blockNode{id: x.ID, part: x, html: codeHTML, structure: structure}, nil
}

func (s *Sample) setFile(name string) error {
	if !strings.HasSuffix(name, "."+s.Lang) && !strings.HasSuffix(name, ".m"+s.Lang) || !fs.ValidPath(name) {
		return fmt.Errorf("must be a path in the code folder ending in .%s, such as first-lock/lock.%[1]s", s.Lang)
	}
	s.File = name
	return nil
}

// excerpt joins the named parts of a file with blank lines. Without names it returns the
// whole file, minus the part markers.
func excerpt(file, text string, names []string) (string, error) {
	var shown []string
	for i, name := range names {
		part, err := partOf(file, text, name)
		if err != nil {
			return "", err
		}
		if i > 0 && shown[len(shown)-1] != "" {
			shown = append(shown, "")
		}
		shown = append(shown, part...)
	}
	if len(names) == 0 {
		shown = strings.Split(text, "\n")
		if err := checkWidth(file, 1, shown); err != nil {
			return "", err
		}
		shown = slices.DeleteFunc(shown, func(line string) bool {
			line = strings.TrimSpace(line)
			return line == "// end" || strings.HasPrefix(line, "// part ")
		})
	}
	return strings.Join(shown, "\n"), nil
}

// checkWidth rejects lines wider than MaxColumns. Line numbers in errors start at the given
// one.
func checkWidth(file string, first int, lines []string) error {
	for i, line := range lines {
		if width := len([]rune(strings.ReplaceAll(line, "\t", "  "))); width > MaxColumns {
			return fmt.Errorf("%s:%d: this line is %d columns wide; the limit is %d", file, first+i, width, MaxColumns)
		}
	}
	return nil
}

// partOf returns the lines between the markers // part NAME and // end, without their common
// indentation. Java keeps it, because its parts are pieces of one class.
func partOf(file, text, name string) ([]string, error) {
	var parts, found []string
	first, inPart := 0, false
	for i, line := range strings.Split(text, "\n") {
		mark := strings.TrimSpace(line)
		if partName, ok := strings.CutPrefix(mark, "// part "); ok {
			parts, inPart = append(parts, partName), partName == name
			if inPart {
				first = i + 2
			}
			continue
		}
		if mark == "// end" {
			inPart = false
		}
		if inPart {
			found = append(found, strings.TrimRight(line, " \r"))
		}
	}
	// Formatters put a blank line between a marker and a following comment.
	for len(found) > 0 && found[0] == "" {
		found, first = found[1:], first+1
	}
	switch {
	case !slices.Contains(parts, name):
		return nil, fmt.Errorf("%s has no marker // part %s; %s", file, name, strictyaml.Suggest(name, parts))
	case inPart:
		return nil, fmt.Errorf("%s: part %s has no closing // end marker", file, name)
	case len(found) == 0:
		return nil, fmt.Errorf("%s: no code between // part %s and // end", file, name)
	}
	if !strings.HasSuffix(file, ".java") {
		indent := commonIndent(found)
		for i, line := range found {
			found[i] = strings.TrimPrefix(line, indent)
		}
	}
	return found, checkWidth(file, first, found)
}

// commonIndent returns the leading white space shared by all non-empty lines.
func commonIndent(list []string) string {
	indent, found := "", false
	for _, line := range list {
		if line == "" {
			continue
		}
		lineIndent := line[:len(line)-len(strings.TrimLeft(line, " \t"))]
		if !found {
			indent, found = lineIndent, true
		}
		for !strings.HasPrefix(lineIndent, indent) {
			indent = indent[:len(indent)-1]
		}
	}
	return indent
}

var codeHTML = template.Must(template.New("code").Parse(`<section class="block sample panel" id="{{.ID}}" data-block="code" aria-labelledby="{{.ID}}-title">
<div class="panel-head">
<h3 id="{{.ID}}-title">{{.Title}}</h3>
{{- if gt (len .Samples) 1}}
<span class="samples push" role="group" aria-label="{{.Say "lesson.code.langs"}}">
{{- range $i, $s := .Samples}}<button class="btn" type="button" data-do="show" data-arg="{{.Lang}}" aria-pressed="{{if $i}}false{{else}}true{{end}}" disabled>{{.Name}}</button>{{end -}}
</span>
{{- else}}
<span class="push"></span>
{{- end}}
<button class="btn" type="button" data-do="copy" disabled>{{.Say "lesson.copy"}}</button>
</div>
<p class="status" role="status" data-part="status"></p>
{{- range .Samples}}
<div class="code" data-lang="{{.Lang}}"><p class="file"><span>{{.Name}}</span> <span class="num">{{.File}}</span></p>
{{- if and $.Program (eq .Lang "js")}}
<p class="sample-run"><a class="btn btn-main" href="../code?sample={{.File}}#run">{{$.Say "editor.run"}}</a><a class="btn btn-line" href="../code?sample={{.File}}#edit">{{$.Say "editor.edit"}}</a></p>
{{- end}}
{{- with .Install}}
<p class="install"><code>{{.}}</code></p>
{{- end}}
<pre tabindex="0" aria-label="{{.Name}}"><code>{{range .Lines}}{{.HTML}}
{{end}}</code></pre></div>
{{- end}}
</section>
`))
