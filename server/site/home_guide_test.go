package site

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"lockstep/lessons"
	"lockstep/server/course/lesson"
	"lockstep/server/testing/testenv"
	"lockstep/sim/lock"
	"lockstep/web/text/phrase"
)

func TestSignpostsLeadToBuiltInLessons(t *testing.T) {
	for _, lang := range phrase.Languages {
		say, err := lessons.Phrases(lessons.FS, lang)
		if err != nil {
			t.Fatal(err)
		}
		const prefix = "site.home.symptom."
		for _, s := range symptoms {
			if _, err := fs.Stat(lessons.FS, s.Slug+"."+lang+".md"); err != nil {
				t.Errorf("%s has no lesson: %v", s.ID, err)
			}
			if !say.Has(prefix + s.ID) {
				t.Errorf("%s: no phrase %s", lang, prefix+s.ID)
			}
		}
	}
}

func unplayedBuiltInCourse(t *testing.T) *lesson.Course {
	course, err := lesson.Load(lessons.FS, lesson.Options{BuiltIn: lessons.FS, Source: lock.Source, Defer: &lesson.Deferral{}})
	if err != nil {
		t.Fatal(err)
	}
	return course
}

func TestFixLinksLeadToOpenSections(t *testing.T) {
	course := unplayedBuiltInCourse(t)
	for _, lang := range phrase.Languages {
		for _, s := range symptoms {
			l, ok := course.Lesson(lang, s.FixSlug)
			if !ok {
				t.Fatalf("%s: no lesson %s", lang, s.FixSlug)
			}
			before, _, found := strings.Cut(string(l.Body), ` id="`+s.FixHeading+`"`)
			if !found || strings.Count(before, "<details") != strings.Count(before, "</details>") {
				t.Errorf("%s: #%s is missing or folded", l.File, s.FixHeading)
			}
		}
	}
}

func TestHomeStartsWithTheDoubleCharge(t *testing.T) {
	firstCard := regexp.MustCompile(`<ul class="symptoms"><li><a href="([^"]+)"`)
	s, _ := newSiteWith(t, func(c *Config) { c.Course = unplayedBuiltInCourse(t) })
	for _, lang := range phrase.Languages {
		const want = "lesson/locks-and-idempotency#charged-twice"
		if got := firstCard.FindStringSubmatch(get(s, "/"+lang+"/").Body.String()); got == nil || got[1] != want {
			t.Errorf("%s: the first card is %q, want a link to %s", lang, got, want)
		}
	}
}

func TestCardsOpenTheirGuides(t *testing.T) {
	course := unplayedBuiltInCourse(t)
	s, _ := newSiteWith(t, func(c *Config) { c.Course = course })
	for _, lang := range phrase.Languages {
		home := get(s, "/"+lang+"/").Body.String()
		for _, guide := range []string{"locks-and-idempotency#charged-twice", "run-once#q-ran-twice", "database-locks#q-oversold"} {
			if want := `<li><a href="lesson/` + guide + `"><svg`; !strings.Contains(home, want) {
				t.Errorf("%s: no card opens %s", lang, guide)
			}

			slug, id, _ := strings.Cut(guide, "#")
			l, _ := course.Lesson(lang, slug)
			_, text, _ := strings.Cut(string(l.Body), ` id="`+id+`"`)
			if opening, _, _ := strings.Cut(text, "<ol"); !strings.Contains(opening, `href="../code"`) {
				t.Errorf("%s: %s does not offer Check code before its questions", lang, guide)
			}
		}
	}
}

func TestHeadlineLinksToTheDoubleChargeGuide(t *testing.T) {
	s, _ := newSiteWith(t, func(c *Config) { c.Course = unplayedBuiltInCourse(t) })
	for _, lang := range phrase.Languages {
		const want = `id="to-guide" href="lesson/locks-and-idempotency#charged-twice"`
		if hero, _, _ := strings.Cut(get(s, "/"+lang+"/").Body.String(), `<h2 id="symptoms"`); !strings.Contains(hero, want) {
			t.Errorf("%s: the headline's area lacks %s", lang, want)
		}
	}
}

func TestHomeAndTheReadmeCountTheSameExercises(t *testing.T) {
	readme, err := os.ReadFile(filepath.Join(testenv.ModuleRoot(), "README.md"))
	if err != nil {
		t.Fatal(err)
	}

	exercises := 0
	for _, l := range unplayedBuiltInCourse(t).Lessons("en") {
		exercises += countExercises(l)
	}
	if want := fmt.Sprintf(" %d graded JavaScript exercises", exercises); !strings.Contains(string(readme), want) {
		t.Errorf("README.md does not say %q", want)
	}
}

func TestHomeLinksOnlyToLessonsOfTheCourse(t *testing.T) {
	links := regexp.MustCompile(`<h2 id="(symptoms)"|<li><a href="lesson/([^"]+)"><svg|"symptom-fix" href="lesson/([^"]+)"`)
	for _, tt := range []struct{ course, want string }{
		{"notes", ""},
		{"cache-aside fencing stuck-locks", "symptoms stuck-locks cache-aside cache-aside#lease"},
		{"locks-and-idempotency", "symptoms locks-and-idempotency"},
		{"database-locks", "symptoms database-locks"},
	} {
		files := fstest.MapFS{}
		for slug := range strings.FieldsSeq(tt.course) {
			files[slug+".md"] = &fstest.MapFile{Data: []byte("# Title\n\n## Lease\n\nText.\n")}
		}
		s, _ := newSiteWith(t, func(c *Config) {
			var err error
			if c.Course, err = lesson.Load(files, lesson.Options{Phrases: c.Phrases, BuiltIn: fstest.MapFS{}}); err != nil {
				t.Fatal(err)
			}
		})
		body := get(s, "/en/").Body.String()
		var got []string
		for _, m := range links.FindAllStringSubmatch(body, -1) {
			got = append(got, m[1]+m[2]+m[3])
		}
		if !slices.Equal(got, strings.Fields(tt.want)) {
			t.Errorf("with %s: got %q, want %q", tt.course, got, tt.want)
		}
		checkLinks(t, s, "/en/", parseHTML(t, body))
	}
}

func TestOverviewPrecedesTheNumberedLessons(t *testing.T) {
	text := &fstest.MapFile{Data: []byte("# Title\n\nText.\n")}
	files := fstest.MapFS{"a.md": text, "z.md": text, "locks-in-ten-minutes.en.md": text}
	s, _ := newSiteWith(t, func(c *Config) {
		var err error
		if c.Course, err = lesson.Load(files, lesson.Options{Phrases: c.Phrases, BuiltIn: fstest.MapFS{}}); err != nil {
			t.Fatal(err)
		}
	})
	const next, listed = `rel="next" href="([^"]+)"`, `data-slug="([^"]+)"`
	for _, tt := range []struct{ page, pattern, want string }{
		{"/en/", `id="start" href="([^"]+)"`, "lesson/locks-in-ten-minutes"},
		{"/en/", listed, "a z"},
		{"/en/progress", listed, "locks-in-ten-minutes a z"},
		{"/en/lesson/locks-in-ten-minutes", next, "a"},
		{"/en/lesson/a", next, "z"},
		{"/en/lesson/z", next, ""},
	} {
		var got []string
		for _, m := range regexp.MustCompile(tt.pattern).FindAllStringSubmatch(get(s, tt.page).Body.String(), -1) {
			got = append(got, m[1])
		}
		if !slices.Equal(slices.Compact(got), strings.Fields(tt.want)) {
			t.Errorf("%s, %s: got %q, want %q", tt.page, tt.pattern, got, tt.want)
		}
	}
}
