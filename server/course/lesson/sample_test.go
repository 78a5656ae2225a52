package lesson_test

import (
	"strings"
	"testing"

	"lockstep/server/course/lesson"
)

func TestSampleInOneLanguage(t *testing.T) {
	tree := func(lines ...string) map[string]string {
		return map[string]string{"x.en.md": frontMatter + fence("code", lines...), "code/s.js": "let a;", "code/s.go": "package s", "code/s.java": "class S {}"}
	}
	for _, lang := range []string{"js", "go", "java"} {
		l, _ := load(t, tree(lang+": s."+lang)).Lesson("en", "x")
		if body := string(l.Body); strings.Count(body, "data-lang=") != 1 || !strings.Contains(body, `data-lang="`+lang) || strings.Contains(body, `data-do="show"`) {
			t.Errorf("%s: want one sample and no language switch:\n%s", lang, body)
		}
	}
	for want, lines := range map[string][]string{
		"needs at least one of": {"title: T"},
		"has no go file":        {"js: s.js", "install: {go: go get x}"},
	} {
		if _, err := lesson.Load(mapFS(tree(lines...)), fakeOptions); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", lines, err, want)
		}
	}
}

func TestASampleWithAnIDKeepsTheOthersAnchors(t *testing.T) {
	text := frontMatter + fence("code", "id: added", "js: s.js") + fence("code", "js: s.js")
	l, _ := load(t, map[string]string{"x.en.md": text, "code/s.js": "let a;"}).Lesson("en", "x")
	if first, second := l.Blocks[0].Part.(*lesson.Code).ID, l.Blocks[1].Part.(*lesson.Code).ID; first != "added" || second != "code-1" {
		t.Errorf("the ids are %q and %q, want added and code-1", first, second)
	}
}

func TestTheLanguageThatASampleOpensIn(t *testing.T) {
	text := frontMatter + fence("code", "js: s.js", "java: S.java", "part: [open, body]")
	talk := strings.Replace(text, "---\n", "---\ntalk: {id: week-3, minutes: 45}\n", 1)
	course := load(t, map[string]string{
		"x.en.md": text, "x.zh.md": text,
		"talk.en.md": talk, "talk.zh.md": talk,
		"pages/before-you-ship.en.md": text, "pages/before-you-ship.zh.md": text,
		"code/s.js":   "// part open\nlet a;\n// end\n// part body\n  let b;\n// end\n",
		"code/S.java": "// part open\nclass S {\n// end\n// part body\n  int b;\n// end\n}\n",
	})
	for page, first := range map[string]string{
		"en/x": "js", "en/talk": "js", "en/pages-before-you-ship": "js",
		"zh/x": "js", "zh/talk": "java", "zh/pages-before-you-ship": "java",
	} {
		lang, slug, _ := strings.Cut(page, "/")
		l, _ := course.Lesson(lang, slug)
		if !strings.Contains(string(l.Body), `data-arg="`+first+`" aria-pressed="true"`) {
			t.Errorf("%s does not open on %s:\n%s", page, first, l.Body)
		}
		if !strings.Contains(string(l.Body), "\n  <span class=\"k\">int</span>") {
			t.Errorf("%s: the Java part lost its indentation:\n%s", lang, l.Body)
		}
	}
}

func TestExcerptFoldsTheCompleteFile(t *testing.T) {
	tree := map[string]string{
		"x.en.md": frontMatter + fence("code", "js: s.js", "excerpt: idea") +
			fence("code", "js: s.js", "excerpt: idea", "limits: {slow: It is *slow*.}", "install: {js: npm install x}"),
		"pages/before-you-ship.en.md": "# Ship\n\nText.\n",
		"code/s.js":                   "import { shared } from './shared.js';\nsetup();\n// part idea\nidea();\n// end\n",
		"code/shared.js":              "connect();\n",
	}
	l, _ := load(t, tree).Lesson("en", "x")
	for want, times := range map[string]int{
		"<code>idea();\n</code>":                   2,
		`<details class="complete">`:               2,
		">// s.js\n":                               2,
		">// s.js\n// npm install x\n":             1,
		"// It is *slow*.\n":                       2,
		"connect();\n\nsetup();\nidea();\n</code>": 2,
		`href="../before-you-ship"`:                2,
		"It is <em>slow</em>.":                     1,
	} {
		if got := strings.Count(string(l.Body), want); got != times {
			t.Errorf("%q occurs %d times, want %d:\n%s", want, got, times, l.Body)
		}
	}
}

func TestCompleteFileStatesASharedLimitOnce(t *testing.T) {
	block := fence("code", "js: s.js", "excerpt: idea", "limits: {slow: It is slow.}")
	l, _ := load(t, map[string]string{"x.en.md": frontMatter + block + block, "code/s.js": "setup();\n// part idea\nidea();\n// end\n"}).Lesson("en", "x")
	if got := strings.Count(string(l.Body), "// It is slow.\n"); got != 2 {
		t.Errorf("two complete files state the limit %d times:\n%s", got, l.Body)
	}
}

func TestSampleNamesItsClientAboveItsCode(t *testing.T) {
	const part = "\n// part a\nidea();\n// end\n"
	for _, c := range []struct{ key, imports, want string }{
		{"excerpt", `import { createClient } from "redis";`, "node-redis"},
		{"excerpt", `import { connect } from "./shared.js";`, "ioredis"},
		{"excerpt", `import pg from "pg";`, ""},
		{"part", `import { connect } from "./shared.js";`, "ioredis"},
		{"part", "import { x } from './gone.js';\nimport { createClient } from 'redis';", "node-redis"},
	} {
		l, _ := load(t, map[string]string{
			"x.en.md":        frontMatter + fence("code", "js: s.js", c.key+": a"),
			"code/s.js":      c.imports + part,
			"code/shared.js": "import { Redis } from \"ioredis\";\nexport const connect = () => new Redis();\n",
		}).Lesson("en", "x")
		above, _, _ := strings.Cut(string(l.Body), "<pre")
		_, rest, _ := strings.Cut(above, "Client library: ")
		if got, _, _ := strings.Cut(rest, "<"); got != c.want {
			t.Errorf("%s of %s: names %q, want %q", c.key, c.imports, got, c.want)
		}
	}
}

func TestAdviceStandsInForAMissingLanguage(t *testing.T) {
	block := fence("code", "js: s.js", `advice: {java: "Use *ShedLock*."}`)
	l, _ := load(t, map[string]string{"x.en.md": frontMatter + block, "code/s.js": "idea();\n"}).Lesson("en", "x")
	if want := `data-advice="java" hidden>Use <em>ShedLock</em>.</p>`; !strings.Contains(string(l.Body), want) {
		t.Errorf("want %s in:\n%s", want, l.Body)
	}
}

func TestExcerptMistakes(t *testing.T) {
	for _, c := range []struct{ key, imports, want string }{
		{"part: a", "x", "both part and excerpt"},
		{"limits: It is slow.", "x", "{overlap: "},
		{"advice: {js: See above.}", "x", "the block has a js file"},
		{"", "./gone.js", "code/s.js: sample file not found: code/gone.js"},
		{"", "../x.en.md", "outside the code folder"},
	} {
		_, err := lesson.Load(mapFS(map[string]string{
			"x.en.md":   frontMatter + fence("code", "js: s.js", "excerpt: a", c.key),
			"code/s.js": "import { x } from '" + c.imports + "';\n// part a\nx();\n// end\n",
		}), fakeOptions)
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("got %v, want %q", err, c.want)
		}
	}
}
