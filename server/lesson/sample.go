package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"html/template"
	"io/fs"
	"path"
	"strconv"
	"strings"

	"lockstep/internal/samplefile"
	"lockstep/sim/strictyaml"
)

// Code is a sample in one or more of JavaScript, Go and Java. Its files are in the code folder beside the
// lessons, where tests run them.
type Code struct {
	ID      string // the author's, or else code-1, code-2 and so on within the lesson
	Title   string
	Part    string // the names of the parts shown, space-separated; empty for the whole file
	Samples []Sample
	Program *Program // nil if the JavaScript sample has no driver, or programs are disabled

	Limits []samplefile.Limit

	isExcerpt bool    // the complete file is in a fold below the parts
	shipPage  string  // the address of "Before you ship" below /LANG/, if the course has it
	lesson    *Lesson // which has this block
	localizer
}

// Sample is the displayed excerpt of one file.
type Sample struct {
	Lang  string // js, go or java
	Name  string // the language's display name
	File  string // relative to the code folder
	Lines []Line

	Complete []Line // the complete file, if Lines are an excerpt of it

	Install string // the shell command that installs its dependencies; optional

	clients []string // the Redis clients that a JavaScript file imports
}

// MaxColumns is the maximum width of a sample, chosen so that phones need little wrapping.
const MaxColumns = samplefile.MaxColumns

// readCode reads a code block and the parts of the files that it names.
func (c *compiler) readCode(at location, text []byte) (*blockNode, error) {
	x := &Code{Title: c.phrases.Say("lesson.code"), lesson: c.lesson, localizer: localizer{c.phrases}}
	js, golang, java := &Sample{Lang: "js", Name: "JavaScript"}, &Sample{Lang: "go", Name: "Go"}, &Sample{Lang: "java", Name: "Java"}
	tabs := []*Sample{js, golang, java}
	// A lesson's text and exercises are about its JavaScript.
	if prefersJava(c.lesson.Lang) && (c.lesson.Talk != nil || c.lesson.Page() == shipPage) {
		tabs = []*Sample{java, js, golang}
	}
	var parts, excerpt []string
	installs := make(map[string]strictyaml.Reader)
	keys := map[string]strictyaml.Reader{
		"id":      c.readID(&x.ID),
		"title":   strictyaml.IntoText(&x.Title),
		"part":    partNames(&parts),
		"excerpt": partNames(&excerpt),
		"limits":  c.readLimits(&x.Limits),
		"install": func(v strictyaml.Value) error { return v.Fields(installs) },
	}
	for _, s := range tabs {
		keys[s.Lang], installs[s.Lang] = strictyaml.Set(s.setFile), strictyaml.IntoText(&s.Install)
	}
	if err := readYAML(at, "code", text, keys); err != nil {
		return nil, err
	}
	if x.ID == "" {
		c.codeBlocks++
		x.ID = "code-" + strconv.Itoa(c.codeBlocks)
		if message := c.claim(x.ID); message != "" {
			return nil, at.errorf("%s", message)
		}
	}
	if js.File+golang.File+java.File == "" {
		return nil, at.errorf("a code block needs at least one of js, go and java, such as js: first-lock/lock.mjs")
	}
	if excerpt != nil {
		if parts != nil {
			return nil, at.errorf("a code block cannot have both part and excerpt; keep excerpt to offer the complete file too")
		}
		parts, x.isExcerpt = excerpt, true
	}
	if _, err := fs.Stat(c.fsys, "pages/"+shipPage+".en.md"); err == nil && c.lesson.Page() != shipPage {
		x.shipPage = shipPage
	}
	x.Part = strings.Join(parts, " ")
	for _, s := range tabs {
		if s.File == "" {
			if s.Install != "" {
				return nil, at.errorf("install has a command for %s, but the block has no %[1]s file; add one or remove the command", s.Lang)
			}
			continue
		}
		if err := c.readSample(x, s, parts); err != nil {
			return nil, at.errorf("%w", err)
		}
		x.Samples = append(x.Samples, *s)
	}
	structure := strings.TrimSpace(joinStructure(golang.File, js.File, x.Part, js.Install, golang.Install, java.File, java.Install))
	if x.isExcerpt {
		structure += " excerpt"
	}
	for _, limit := range x.Limits {
		structure += " " + limit.ID
	}
	return &blockNode{id: x.ID, part: x, html: codeHTML, structure: structure}, nil
}

// prefersJava reports whether most backend developers who read a language write Java.
func prefersJava(lang string) bool { return lang == "zh" }

// slideSample returns the sample for a slide, which has no tabs.
func (x *Code) slideSample() Sample {
	for _, s := range x.Samples {
		if s.Lang == "java" && prefersJava(x.lesson.Lang) {
			return s
		}
	}
	return x.Samples[0]
}

// partNames returns a reader for one name or a list of names.
func partNames(to *[]string) strictyaml.Reader {
	return func(v strictyaml.Value) error {
		if _, err := v.Text(); err == nil {
			return appendText(to)(v)
		}
		return v.Each("[setup, lock]", appendText(to))
	}
}

// readSample fills in the lines of s and, for JavaScript, the block's program.
func (c *compiler) readSample(x *Code, s *Sample, parts []string) error {
	text, err := c.readSampleFile(s.File)
	if err != nil {
		return err
	}
	choose := samplefile.Parts
	complete, err := c.completeSample(s.File)
	if x.isExcerpt { // only an excerpt needs the shared files to exist
		if err != nil {
			return err
		}
		choose, s.Complete = samplefile.Excerpt, c.splitLines(s.Lang, samplefile.WithoutMarkers(complete))
	}
	if s.Lang == "js" {
		s.clients = samplefile.Clients(cmp.Or(complete, text))
	}
	shown, err := choose("code/"+s.File, text, parts)
	if err != nil {
		return err
	}
	s.Lines = c.splitLines(s.Lang, shown)
	if s.Lang == "js" && !c.options.NoPrograms {
		x.Program, err = c.readDriver(s.File)
	}
	return err
}

// completeSample joins a sample with its shared files, once for the whole course.
func (c *compiler) completeSample(file string) (string, error) {
	if text, ok := c.samples.Load(file); ok {
		return text.(string), nil
	}
	text, err := samplefile.Complete(c.readSampleFile, file)
	if err == nil {
		c.samples.Store(file, text)
	}
	return text, err
}

func (c *compiler) readSampleFile(file string) (string, error) {
	if !fs.ValidPath(file) {
		return "", fmt.Errorf("%s is outside the code folder; move it there", file)
	}
	text, err := readFile(c.fsys, "code/"+file)
	if errors.Is(err, fs.ErrNotExist) {
		return "", fmt.Errorf("sample file not found: code/%s", file)
	}
	return string(text), err
}

func (s *Sample) setFile(name string) error {
	if !strings.HasSuffix(name, "."+s.Lang) && !strings.HasSuffix(name, ".m"+s.Lang) || !fs.ValidPath(name) {
		return fmt.Errorf("must be a path in the code folder ending in .%s, such as first-lock/lock.%[1]s", s.Lang)
	}
	s.File = name
	return nil
}

// nameComment returns the first lines of a complete file: its name and its install command, which
// is not wrapped, so that it can be pasted.
func (s Sample) nameComment() string {
	text := strings.TrimSpace(path.Base(s.File) + "\n" + s.Install)
	return "// " + strings.ReplaceAll(text, "\n", "\n// ") + "\n\n"
}

var codeHTML = template.Must(template.New("code").Funcs(template.FuncMap{
	"isExcerpt":     func(x *Code) bool { return x.isExcerpt },
	"shipPage":      func(x *Code) string { return x.shipPage },
	"root":          func(x *Code) string { return x.lesson.root() },
	"limitsComment": (*Code).limitsComment,
	"nameComment":   Sample.nameComment,
	"clients":       func(s Sample) string { return strings.Join(s.clients, ", ") },
	"wrappable":     wrappable,
}).Parse(`<section class="block sample panel" id="{{.ID}}" data-block="code" aria-labelledby="{{.ID}}-title">
<div class="panel-head">
<h3 id="{{.ID}}-title">{{.Title}}</h3>
{{- if gt (len .Samples) 1}}
<span class="samples push" role="group" aria-label="{{.Say "lesson.code.langs"}}">
{{- range $i, $s := .Samples}}<button class="btn" type="button" data-do="show" data-arg="{{.Lang}}" aria-pressed="{{if $i}}false{{else}}true{{end}}" disabled>{{.Name}}</button>{{end -}}
</span>
{{- else}}
<span class="push"></span>
{{- end}}
<button class="btn" type="button" data-do="copy" disabled>{{if isExcerpt .}}{{.Say "lesson.copy.complete"}}{{else}}{{.Say "lesson.copy"}}{{end}}</button>
</div>
<p class="status" role="status" data-part="status"></p>
{{- range .Samples}}
{{- $client := ""}}{{with clients .}}{{$client = $.Say "lesson.code.client" "name" .}}{{end}}
{{- if isExcerpt $}}
<div class="code excerpt" data-lang="{{.Lang}}"><div>{{template "client" $client}}{{template "lines" .}}</div>
{{- else}}
<div class="code" data-lang="{{.Lang}}">{{template "file" .}}{{template "client" $client}}
{{- end}}
{{- if and $.Program (eq .Lang "js")}}
<p class="sample-run"><a class="btn btn-main" href="{{root $}}code?sample={{.File}}#run">{{$.Say "editor.run"}}</a><a class="btn btn-line" href="{{root $}}code?sample={{.File}}#edit">{{$.Say "editor.edit"}}</a></p>
{{- end}}
{{- if isExcerpt $}}
<details class="complete"><summary>{{$.Say "lesson.code.complete"}}</summary>
{{template "file" .}}{{template "install" .}}
<pre tabindex="0" aria-label="{{$.Say "lesson.code.complete"}}"><code><span class="c">{{nameComment .}}{{limitsComment $ .File}}</span>{{range .Complete}}{{wrappable .}}
{{end}}</code></pre>
{{- if and (shipPage $) (not $.Limits)}}
<p class="limits">{{template "ship" $}}</p>
{{- end}}
</details></div>
{{- else}}{{template "install" .}}
{{template "lines" .}}</div>
{{- end}}
{{- end}}
{{- with .Limits}}
<p class="limits"><strong>{{$.Say "lesson.code.limits"}}</strong>{{range .}} {{.HTML}}{{end}} {{template "ship" $}}</p>
{{- end}}
</section>
{{define "file"}}<p class="file"><span>{{.Name}}</span> <span class="num">{{.File}}</span></p>{{end -}}
{{define "client"}}{{with .}}<p class="file">{{.}}</p>
{{end}}{{end -}}
{{define "install"}}{{with .Install}}
<p class="install"><code>{{.}}</code></p>{{end}}{{end -}}
{{define "lines"}}<pre tabindex="0" aria-label="{{.Name}}"><code>{{range .Lines}}{{wrappable .}}
{{end}}</code></pre>{{end -}}
{{define "ship"}}{{with shipPage .}}<a href="{{root $}}{{.}}">{{$.Say "lesson.code.ship"}}</a>{{end}}{{end -}}
`))
