package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"html/template"
	"io/fs"
	"strconv"
	"strings"
	"sync"

	"lockstep/server/course/codesample"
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

	Limits []codesample.Limit
	Advice map[string]template.HTML // by language: where a reader of one that the block lacks should look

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
const MaxColumns = codesample.MaxColumns

// codeSpec holds the keys of a code block that select its files and their parts.
type codeSpec struct {
	js, golang, java Sample // File is empty for a language that the block lacks

	parts   []string // the parts to show
	excerpt []string // the same, for a block that also offers the complete file
}

// readCode reads a code block and the parts of the files that it names.
func (c *compiler) readCode(at location, text []byte) (*blockNode, error) {
	x := &Code{Title: c.phrases.Say("lesson.code"), lesson: c.lesson, localizer: localizer{c.phrases}}
	x.Advice = make(map[string]template.HTML)
	spec := &codeSpec{
		js:     Sample{Lang: "js", Name: "JavaScript"},
		golang: Sample{Lang: "go", Name: "Go"},
		java:   Sample{Lang: "java", Name: "Java"},
	}
	if err := readYAML(at, "code", text, c.codeFields(x, spec)); err != nil {
		return nil, err
	}

	if x.ID == "" {
		c.codeBlocks++
		x.ID = "code-" + strconv.Itoa(c.codeBlocks)
		if message := c.claim(x.ID); message != "" {
			return nil, at.errorf("%s", message)
		}
	}
	if err := spec.check(at); err != nil {
		return nil, err
	}

	parts := spec.parts
	if spec.excerpt != nil {
		parts = spec.excerpt
		x.isExcerpt = true
	}
	x.Part = strings.Join(parts, " ")
	if c.canLinkToShipPage() {
		x.shipPage = shipPage
	}

	for _, s := range spec.tabs(c.lesson) {
		if s.File != "" && x.Advice[s.Lang] != "" {
			return nil, at.errorf("advice is for a language without a sample, but the block has a %s file; remove one of them", s.Lang)
		}
		if s.File != "" {
			if err := c.readSample(x, s, parts); err != nil {
				return nil, at.errorf("%w", err)
			}
			x.Samples = append(x.Samples, *s)
		} else if s.Install != "" {
			return nil, at.errorf("install has a command for %s, but the block has no %[1]s file; add one or remove the command", s.Lang)
		}
	}
	return &blockNode{id: x.ID, part: x, html: codeHTML, structure: x.structure(spec)}, nil
}

// codeFields returns the readers for a code block's keys.
func (c *compiler) codeFields(x *Code, spec *codeSpec) map[string]strictyaml.Reader {
	installs := make(map[string]strictyaml.Reader)
	advice := make(map[string]strictyaml.Reader)
	fields := map[string]strictyaml.Reader{
		"id":      c.readID(&x.ID),
		"title":   strictyaml.IntoText(&x.Title),
		"part":    partNames(&spec.parts),
		"excerpt": partNames(&spec.excerpt),
		"limits":  c.readLimits(&x.Limits),
		"install": func(v strictyaml.Value) error { return v.Fields(installs) },
		"advice":  func(v strictyaml.Value) error { return v.Fields(advice) },
	}
	for _, s := range spec.tabs(c.lesson) {
		fields[s.Lang] = strictyaml.Set(s.setFile)
		installs[s.Lang] = strictyaml.IntoText(&s.Install)
		advice[s.Lang] = c.readAdvice(x.Advice, s.Lang)
	}
	return fields
}

func (c *compiler) readAdvice(to map[string]template.HTML, lang string) strictyaml.Reader {
	return func(v strictyaml.Value) error {
		source, err := markdownSource(v)
		if err == nil {
			to[lang], err = c.oneParagraph(v, source)
		}
		return err
	}
}

func (spec *codeSpec) check(at location) error {
	if spec.js.File == "" && spec.golang.File == "" && spec.java.File == "" {
		return at.errorf("a code block needs at least one of js, go and java, such as js: first-lock/lock.mjs")
	}
	if spec.parts != nil && spec.excerpt != nil {
		return at.errorf("a code block cannot have both part and excerpt; keep excerpt to offer the complete file too")
	}
	return nil
}

// tabs returns the samples in the order in which l shows them. A lesson's text and exercises are
// about its JavaScript, so Java can come first only in a talk and in "Before you ship".
func (spec *codeSpec) tabs(l *Lesson) []*Sample {
	if prefersJava(l.Lang) && (l.Talk != nil || l.Page() == shipPage) {
		return []*Sample{&spec.java, &spec.js, &spec.golang}
	}
	return []*Sample{&spec.js, &spec.golang, &spec.java}
}

// canLinkToShipPage reports whether the course has the page "Before you ship", and this is not it.
func (c *compiler) canLinkToShipPage() bool {
	_, err := fs.Stat(c.fsys, "pages/"+shipPage+".en.md")
	return err == nil && c.lesson.Page() != shipPage
}

// structure returns the values that all translations must share.
func (x *Code) structure(spec *codeSpec) string {
	js, golang, java := &spec.js, &spec.golang, &spec.java
	structure := joinStructure(golang.File, js.File, x.Part, js.Install, golang.Install, java.File, java.Install)
	structure = strings.TrimSpace(structure)

	if x.isExcerpt {
		structure += " excerpt"
	}
	for _, limit := range x.Limits {
		structure += " " + limit.ID
	}
	return structure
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
	type cut struct {
		file, parts         string
		isExcerpt, textOnly bool
	}
	key := cut{s.File, strings.Join(parts, "\n"), x.isExcerpt, c.textOnly}
	shown, err := shared(c.samples, key, func() (Sample, error) { return c.cutSample(*s, parts, x.isExcerpt) })
	if err != nil {
		return err
	}
	s.Lines = shown.Lines
	s.Complete = shown.Complete
	s.clients = shown.clients

	if s.Lang == "js" && !c.options.NoPrograms {
		x.Program, err = c.readDriver(s.File)
	}
	return err
}

// cutSample returns s with the lines and the client libraries of its file.
func (c *compiler) cutSample(s Sample, parts []string, isExcerpt bool) (Sample, error) {
	text, err := c.readSampleFile(s.File)
	if err != nil {
		return s, err
	}

	// Only an excerpt shows the complete file, so only an excerpt needs the shared files to exist.
	complete, completeErr := c.completeSample(s.File)
	choose := codesample.Parts
	if isExcerpt {
		if completeErr != nil {
			return s, completeErr
		}
		choose = codesample.Excerpt
		s.Complete = c.splitLines(s.Lang, codesample.WithoutMarkers(complete))
	}

	shown, err := choose("code/"+s.File, text, parts)
	if err != nil {
		return s, err
	}
	s.Lines = c.splitLines(s.Lang, shown)
	if s.Lang == "js" {
		s.clients = codesample.Clients(cmp.Or(complete, text))
	}
	return s, nil
}

// completeSample joins a sample with its shared files.
func (c *compiler) completeSample(file string) (string, error) {
	return shared(c.samples, file, func() (string, error) { return codesample.Complete(c.readSampleFile, file) })
}

// shared computes a value once for the whole course, so that blocks and translations share it.
func shared[T any](values *sync.Map, key any, compute func() (T, error)) (T, error) {
	if value, ok := values.Load(key); ok {
		return value.(T), nil
	}
	value, err := compute()
	if err == nil {
		values.Store(key, value)
	}
	return value, err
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
	hasExtension := strings.HasSuffix(name, "."+s.Lang) || strings.HasSuffix(name, ".m"+s.Lang)
	if !hasExtension || !fs.ValidPath(name) {
		return fmt.Errorf("must be a path in the code folder ending in .%s, such as first-lock/lock.%[1]s", s.Lang)
	}
	s.File = name
	return nil
}
