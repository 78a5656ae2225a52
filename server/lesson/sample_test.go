package lesson_test

import (
	"strings"
	"testing"

	"lockstep/server/lesson"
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

func TestChineseSamplesOpenOnJava(t *testing.T) {
	text := frontMatter + fence("code", "js: s.js", "java: S.java", "part: [open, body]")
	course := load(t, map[string]string{
		"x.en.md": text, "x.zh.md": text,
		"code/s.js":   "// part open\nlet a;\n// end\n// part body\n  let b;\n// end\n",
		"code/S.java": "// part open\nclass S {\n// end\n// part body\n  int b;\n// end\n}\n",
	})
	for lang, first := range map[string]string{"en": "js", "zh": "java"} {
		l, _ := course.Lesson(lang, "x")
		if !strings.Contains(string(l.Body), `data-arg="`+first+`" aria-pressed="true"`) {
			t.Errorf("%s does not open on %s:\n%s", lang, first, l.Body)
		}
		if !strings.Contains(string(l.Body), "\n  <span class=\"k\">int</span>") {
			t.Errorf("%s: the Java part lost its indentation:\n%s", lang, l.Body)
		}
	}
}
