package lesson_test

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"

	"lockstep/lessons"
	"lockstep/server/course/lesson"
	"lockstep/sim/run"
	"lockstep/sim/testing/golden"
	"lockstep/sim/trace"
	"lockstep/web/text/phrase"
)

// fakeOptions need no simulator: runs, static pictures and source files are stubs.
var fakeOptions = lesson.Options{
	Phrases: map[string]phrase.Catalog{"en": fakeEnglish(), "ms": {}, "zh": {}},
	Source: func(name string) (string, bool) {
		const code = "package lock\n\n// a < b\nfunc f() string {\n\treturn \"//\" + `\"` // why\n}\n"
		return code, name == "f.go"
	},
	Play: fakePlay,
	Still: func(*lesson.Scene, []trace.Event, phrase.Catalog) lesson.Frame {
		return lesson.Frame{SVG: `<svg class="scene"></svg>`, Now: "A & B begin."}
	},
}

// fakeEnglish has the built-in keys. Most stand for their own texts, so that rewording a phrase
// changes no golden file.
func fakeEnglish() phrase.Catalog {
	c, err := lessons.Phrases(lessons.FS, "en")
	if err != nil {
		panic(err)
	}
	for key := range c {
		c[key] = key
	}
	c["figure.play"] = "Play"
	c["figure.clock"] = "virtual <time>"
	c["lesson.code.client"] = "Client library: {name}"
	c["unit.s"] = "{n} s"
	return c
}

// fakePlay returns a trace with clients A and B and node n1, in which A acquires the lock at 1
// s and the run ends at 40 s. If n1 is crashed or the parameter "bad" is set, B also acquires
// it, violating mutual exclusion.
func fakePlay(r *run.Run) ([]trace.Event, error) {
	if r.Scenario == "missing" {
		return nil, errors.New(`unknown scenario "missing"`)
	}
	events := []trace.Event{
		{Kind: trace.Start, Clients: []trace.ClientInfo{{ID: "A"}, {ID: "B"}}, Nodes: []trace.NodeInfo{{ID: "n1"}}},
		{Kind: trace.Hold, Who: "A", T: 1_000_000},
	}
	end := trace.Event{Kind: trace.End, T: 40_000_000, Verdict: trace.VerdictOK}
	bad := slices.ContainsFunc(r.Params, func(p run.Param) bool { return p.Name == "bad" })
	for i, a := range r.Actions {
		f := trace.Event{Kind: trace.Fault, T: a.At, What: a.Verb.String(), By: trace.ByAction + strconv.Itoa(i+1)}
		if a.Verb == run.Crash && a.Target == "n1" {
			bad = true
		} else {
			f.Why = trace.WhyNoSuchNode
		}
		events = append(events, f)
	}
	if bad {
		events = append(events, trace.Event{Kind: trace.Hold, Who: "B", T: 2_000_000}, trace.Event{Kind: trace.Violation, Rule: trace.RuleMutualExclusion, T: 2_000_000})
		end.Verdict = trace.VerdictBroken
	}
	return append(events, end), nil
}

const frontMatter = "---\ntitle: T\nlede: L\nsummary: S\norder: 1\n---\n"

// Each testdata/*.en.md covers one kind of block.
func TestGolden(t *testing.T) {
	files, err := filepath.Glob("testdata/*.en.md")
	if err != nil || len(files) == 0 {
		t.Fatalf("no lessons under testdata: %v", err)
	}
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".en.md")
		t.Run(name, func(t *testing.T) {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			golden.Compare(t, filepath.Join("testdata", name+".html"), renderBody(t, string(text)))
		})
	}
}

func TestErrorsNameFileAndLine(t *testing.T) {
	for _, tt := range []struct{ name, text, want string }{
		{"unclosed front matter", "---\ntitle: T\n",
			"x.en.md:1: the front matter is not closed; end it with a --- line"},
		{"invalid TOML", "+++\na = 1\ntitle = T\n+++\n", "x.en.md:3: invalid TOML front matter"},
		{"GBK", frontMatter + "\xcb\xf8\n", "x.en.md:7: invalid UTF-8; the file may be in GBK"},
		{"unclosed comment", frontMatter + "<!-- a\n\nb\n", "x.en.md:7: unclosed comment"},
		{"invalid YAML", "---\ntitle: \"T\n---\n",
			"x.en.md:2: could not find end character of double-quoted text"},
		{"unknown block", frontMatter + "\n```scenery\n```\n",
			`x.en.md:8: unknown block "scenery"; did you mean scene? Available: scene, source, challenge, code, decision, exercise, note, predict, quiz; to show it as code, label it text`},
		{"empty scene", frontMatter + "```scene\n```\n",
			"x.en.md:7: scene: missing value; expected a mapping with the keys beside, chart, compare, control, detail, id, open, params, roles, scenario, seed, start, steps, stops, title, unit, until, view"},
		{"missing key", frontMatter + "```scene\ntitle: T\n```\n",
			`x.en.md:7: scene: "scenario" is missing`},
		{"misspelled key", frontMatter + "```scene\nscenario: s\ntitel: T\n```\n",
			`x.en.md:9: scene: unknown key "titel"; did you mean title? Available: beside, chart, compare, control, detail, id, open, params, roles, scenario, seed, start, steps, stops, title, unit, until, view`},
		{"duplicate key", frontMatter + "```scene\nscenario: s\nscenario: t\n```\n",
			`x.en.md:9: scene: "scenario" is defined twice, first on line 8`},
		{"scene is a list", frontMatter + "```scene\n- a\n```\n",
			"x.en.md:7: scene: expected a mapping with the keys beside, chart, compare, control, detail, id, open, params, roles, scenario, seed, start, steps, stops, title, unit, until, view"},
		{"time without a unit", frontMatter + "```scene\nscenario: s\ntitle: T\nstart: 12\n```\n",
			`x.en.md:10: scene.start: "12": missing unit; use a duration such as 10s, 400ms, 1.5s or 250us`},
		{"ends before it starts", frontMatter + "```scene\nscenario: s\ntitle: T\nstart: 2s\nuntil: 1s\n```\n",
			"x.en.md:7: the scene ends at 1s, before its start at 2s"},
		{"invalid boolean", frontMatter + "```scene\nscenario: s\ntitle: T\nbeside: maybe\n```\n",
			`x.en.md:10: scene.beside: "maybe": must be true or false`},
		{"a seed too large", frontMatter + sceneBlock("seed: 18446744073709551616"),
			`x.en.md:10: scene.seed: "18446744073709551616": must be a whole number from 0 to 18446744073709551615`},
		{"parameter without a value", frontMatter + sceneBlock("params: {lock.ttl: ~}"),
			"x.en.md:10: scene.params.lock.ttl: missing value; give one, or remove the parameter"},
		{"an alias", frontMatter + sceneBlock("params: *usual"),
			`x.en.md:10: scene.params: unknown alias *usual`},
		{"params is a string", frontMatter + "```scene\nscenario: s\ntitle: T\nparams: many\n```\n",
			"x.en.md:10: scene.params: expected a mapping, such as {lock.ttl: 30s}"},
		{"unknown scenario", frontMatter + "\n```scene\nscenario: missing\ntitle: T\n```\n",
			`x.en.md:8: unknown scenario "missing"`},
		{"block in a list", frontMatter + "- item\n\n  ```scene\n  scenario: s\n  ```\n",
			"x.en.md:9: a scene block cannot be inside a list, quotation or alert; move it to the top level"},
		{"source without a scene", frontMatter + "```source\nfile: f.go\n```\n",
			"x.en.md:7: a source block must come after its scene"},
		{"unknown source", frontMatter + sceneBlock("seed: 1") + "```source\nfile: g.go\n```\n",
			`x.en.md:12: unknown source "g.go"; use the name of a file in sim/lock, such as redlock.go`},
		{"the same source twice", frontMatter + sceneBlock("seed: 1") + "```source\nfile: f.go\n```\n```source\nfile: f.go\n```\n",
			"x.en.md:15: the preceding scene already shows f.go"},
		{"file too large", frontMatter + strings.Repeat("x", lesson.MaxSize),
			"x.en.md: file too large; the limit is 256 KiB"},
		{"line too long", frontMatter + "one\n" + strings.Repeat("[a](", 50_000) + "\n",
			"x.en.md:8: this line has 200000 bytes and the limit is 32768; split it into several lines"},
		{"folded YAML line too long", frontMatter + "```note\nkind: fact\ntext: >\n" + strings.Repeat("  some words\n", 400) + "```\n",
			"x.en.md:9: note.text: a line of this text has 4399 bytes; shorten it to at most 4096"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			_, err := lesson.Load(mapFS(map[string]string{"x.en.md": tt.text}), fakeOptions)
			if err == nil || !strings.HasPrefix(err.Error(), tt.want) {
				t.Errorf("got  %v\nwant %s", err, tt.want)
			}
		})
	}
}

// An oversized file is not read to its end, since it could be endless.
func TestLongFilesAreNotReadToTheEnd(t *testing.T) {
	read := 0
	fsys := countingFS{mapFS(map[string]string{"x.en.md": frontMatter + strings.Repeat("x", 4*lesson.MaxSize)}), &read}
	if _, err := lesson.Load(fsys, fakeOptions); err == nil || read > lesson.MaxSize+1 {
		t.Errorf("read %d bytes with error %v, want an error within the size limit", read, err)
	}
}

// countingFS counts the bytes read from its files.
type countingFS struct {
	fs.FS
	read *int
}

type countingFile struct {
	fs.File
	read *int
}

func (c countingFS) Open(name string) (fs.File, error) {
	f, err := c.FS.Open(name)
	if list, ok := f.(fs.ReadDirFile); ok {
		return list, err
	}
	return countingFile{f, c.read}, err
}

func (f countingFile) Read(b []byte) (int, error) {
	n, err := f.File.Read(b)
	*f.read += n
	return n, err
}

// A scene accepts the same seeds as the command line.
func TestSeeds(t *testing.T) {
	for text, want := range map[string]uint64{"0": 0, "7": 7, "9223372036854775808": 1 << 63, "18446744073709551615": 1<<64 - 1} {
		l, _ := load(t, map[string]string{"x.en.md": frontMatter + sceneBlock("seed: "+text)}).Lesson("en", "x")
		if got := l.Scenes[0].Run.Seed; got != want {
			t.Errorf("%s is read as %d", text, got)
		}
	}
}

// A byte order mark and CRLF line endings do not change a lesson.
func TestBOMAndCRLF(t *testing.T) {
	text := frontMatter + "Two\nlines.\n"
	want, _ := load(t, map[string]string{"x.en.md": text}).Lesson("en", "x")
	got, _ := load(t, map[string]string{"x.en.md": "\uFEFF" + strings.ReplaceAll(text, "\n", "\r\n")}).Lesson("en", "x")
	if got.Digest != want.Digest || got.Body != want.Body || got.Title != want.Title {
		t.Errorf("got %q, %s\nwant %q, %s", got.Body, got.Digest, want.Body, want.Digest)
	}
}

// The error for an unreadable file starts with its name, like every other problem.
func TestUnreadableFiles(t *testing.T) {
	_, err := lesson.Load(fstest.MapFS{"x.en.md": {Mode: fs.ModeSymlink, Data: []byte("gone")}}, fakeOptions)
	if err == nil || !strings.HasPrefix(err.Error(), "x.en.md: ") || !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("got %v", err)
	}
}

// External links hide the referrer; internal links are unchanged.
func TestLinks(t *testing.T) {
	const rel = ` rel="noopener noreferrer"`
	for link, want := range map[string]string{
		"[x](../)":                   `<a href="../">x</a>`,
		"[x](#why)":                  `<a href="#why">x</a>`,
		"[x](/en/)":                  `<a href="/en/">x</a>`,
		"[x](https://redis.io/docs)": `<a href="https://redis.io/docs"` + rel + `>x</a>`,
		"[x](//redis.io)":            `<a href="//redis.io"` + rel + `>x</a>`,
		"[x](&#47;/redis.io)":        `<a href="//redis.io"` + rel + `>x</a>`,
		"<https://redis.io>":         `<a href="https://redis.io"` + rel + `>https://redis.io</a>`,
		"[x][r]\n\n[r]: //redis.io":  `<a href="//redis.io"` + rel + `>x</a>`,
	} {
		if got := renderBody(t, frontMatter+link+"\n"); !strings.Contains(got, want) {
			t.Errorf("%s gives\n%s\nwant %s", link, got, want)
		}
	}
}

func TestCourse(t *testing.T) {
	c := load(t, map[string]string{
		"b.en.md": "---\ntitle: B\nlede: L\nsummary: S\norder: 1\n---\n## One {#one}\n### *Two* `x` {#two}\n",
		"a.en.md": "---\ntitle: A\nlede: L\nsummary: S\norder: 2\n---\n",
		"b.zh.md": "---\ntitle: 乙\nlede: L\nsummary: S\norder: 3\n---\n## 一 {#one}\n",
	})
	var order []string
	for _, l := range c.Lessons("zh") {
		order = append(order, l.Slug+" "+l.Lang+" "+l.Title)
	}
	if got, want := strings.Join(order, ", "), "b zh 乙, a en A"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	l, ok := c.Lesson("en", "b")
	if !ok || len(l.Headings) != 2 || l.Headings[1] != (lesson.Heading{ID: "two", Text: "Two x", Level: 3, Line: 8}) {
		t.Errorf("headings %v", l.Headings)
	}
	if len(l.Translations) != 2 || l.Translations[1] != (lesson.Translation{Lang: "zh", Title: "乙"}) {
		t.Errorf("translations %v", l.Translations)
	}
	if _, ok := c.Lesson("en", "c"); ok {
		t.Error("found the nonexistent lesson c")
	}
	want := []string{
		"b.en.md: missing translation b.ms.md",
		"b.zh.md: order is 3 here but 1 in b.en.md",
		`b.zh.md:1: the translation ends before "h3#two" from b.en.md:8`,
		"a.en.md: missing translation a.ms.md",
		"a.en.md: missing translation a.zh.md",
	}
	if got := c.Disagreements(); strings.Join(got, "\n") != strings.Join(want, "\n") {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

// Values in blocks and front matter are never interpreted as HTML.
func TestValuesAreEscaped(t *testing.T) {
	const attack = `"><script>alert(1)</script><img src=x onerror=alert(1)>`
	yaml := "'" + attack + "'"
	got := renderBody(t, "---\ntitle: "+yaml+"\nlede: "+yaml+"\nsummary: S\norder: 1\n---\n"+
		"```scene\nscenario: "+yaml+"\ntitle: "+yaml+"\nparams: {lock.ttl: "+yaml+"}\n```\n"+
		fence("quiz", "id: q", "kind: number", "ask: A", "number: 1", "unit: "+yaml, "reply: r")+
		"```lua\n"+attack+"\n```\n")
	for _, bad := range []string{"<script", "<img"} {
		if strings.Contains(got, bad) {
			t.Errorf("unescaped %s in\n%s", bad, got)
		}
	}
	if n := strings.Count(got, "alert(1)"); n < 4 {
		t.Errorf("the text itself is shown %d times, want it in title, lede, figure and code:\n%s", n, got)
	}
}

func sceneBlock(more string) string {
	return "```scene\nscenario: s\ntitle: T\n" + more + "\n```\n"
}

func mapFS(m map[string]string) fs.FS {
	f := make(fstest.MapFS)
	for name, text := range m {
		f[name] = &fstest.MapFile{Data: []byte(text)}
	}
	return f
}

func load(t *testing.T, m map[string]string) *lesson.Course {
	t.Helper()
	c, err := lesson.Load(mapFS(m), fakeOptions)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// renderBody renders an English lesson that can use the samples in testdata.
func renderBody(t *testing.T, text string) string {
	t.Helper()
	tree := map[string]string{"x.en.md": text}
	for _, name := range []string{"code/first-lock/lock.go", "code/first-lock/lock.mjs"} {
		sample, err := os.ReadFile("testdata/" + name)
		if err != nil {
			t.Fatal(err)
		}
		tree[name] = string(sample)
	}
	l, _ := load(t, tree).Lesson("en", "x")
	return string(l.Body)
}
