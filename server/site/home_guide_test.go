package site

import (
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"lockstep/lessons"
	"lockstep/server/lesson"
	"lockstep/web/phrase"
)

func TestSignpostsLeadToBuiltInLessons(t *testing.T) {
	for _, lang := range phrase.Languages {
		say, err := lessons.Phrases(lessons.FS, lang)
		if err != nil {
			t.Fatal(err)
		}
		for prefix, list := range map[string][]signpost{"site.home.symptom.": symptoms, "site.home.path.": shortPath} {
			for _, s := range list {
				if _, err := fs.Stat(lessons.FS, s.Slug+"."+lang+".md"); err != nil {
					t.Errorf("%s has no lesson: %v", s.ID, err)
				}
				if !say.Has(prefix + s.ID) {
					t.Errorf("%s: no phrase %s", lang, prefix+s.ID)
				}
			}
		}
	}
}

func TestHomeLinksOnlyToLessonsOfTheCourse(t *testing.T) {
	links := regexp.MustCompile(`<h2 id="(symptoms|short-path)"|<li><a href="lesson/([^"]+)"(?:><svg| data-step)`)
	for _, tt := range []struct{ course, want string }{
		{"notes", ""},
		{"cache-aside fencing stuck-locks", "symptoms stuck-locks cache-aside"},
		{"fencing releasing-safely the-first-lock why-a-distributed-lock", "short-path why-a-distributed-lock the-first-lock releasing-safely fencing"},
	} {
		files := fstest.MapFS{}
		for _, slug := range strings.Fields(tt.course) {
			files[slug+".md"] = &fstest.MapFile{Data: []byte("# Title\n\nText.\n")}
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
			got = append(got, m[1]+m[2])
		}
		if !slices.Equal(got, strings.Fields(tt.want)) {
			t.Errorf("with %s: got %q, want %q", tt.course, got, tt.want)
		}
		checkLinks(t, s, "/en/", parseHTML(t, body))
	}
}

func TestPathMinutesAreRounded(t *testing.T) {
	for minutes, want := range map[int]string{1: "10", 24: "20", 25: "30", 34: "30", 35: "40"} {
		if got := (lessonPath{{Lesson: lessonEntry{Minutes: minutes - 1}}, {Lesson: lessonEntry{Minutes: 1}}}).Minutes(); got != want {
			t.Errorf("%d minutes: got %s, want %s", minutes, got, want)
		}
	}
}
