package lesson_test

import (
	"strings"
	"testing"

	"lockstep/web/phrase"
)

func TestSlidesOfTheCourse(t *testing.T) {
	c := builtInCourse(t)
	for _, lang := range phrase.Languages {
		for _, l := range c.Lessons(lang) {
			if !strings.Contains(string(l.Slides.Summary), "<li>") {
				t.Errorf("%s: summary = %q, want a list", l.File, l.Slides.Summary)
			}
			for _, b := range l.Blocks {
				if premise := string(l.Slides.Premises[b.ID]); b.Kind == "predict" && !b.Folded && (!strings.HasPrefix(premise, "<p>") || strings.Contains(premise, "href=")) {
					t.Errorf("%s: premise of %s = %q, want a paragraph without links", l.File, b.ID, premise)
				}
			}
		}
		l, _ := c.Lesson(lang, "one-node-is-not-enough")
		if got := l.Slides.Premises["work-or-failover"]; !strings.Contains(string(got), "<code>down-after-milliseconds</code>") {
			t.Errorf("%s: premise = %q, want the sentinels' setting", l.File, got)
		}
	}
}

func TestSlideSummary(t *testing.T) {
	for text, want := range map[string]string{
		"Intro.\n\n## Key Takeaways\n\nUse [a TTL](#more).[^1]\n\n## More\n\nLater.\n\n[^1]: A note.\n": "<p>Use a TTL.</p>",
		"## Summary\n\nFirst.\n\n## The end {#in-short}\n\nLast.\n":                                     "<p>Last.</p>",
		"Intro.\n\n## More\n\nLater.\n":                                                                 "",
	} {
		l, _ := load(t, map[string]string{"x.en.md": "# Title\n\n" + text}).Lesson("en", "x")
		if got := strings.TrimSpace(string(l.Slides.Summary)); got != want {
			t.Errorf("summary of %q = %q, want %q", text, got, want)
		}
	}
}
