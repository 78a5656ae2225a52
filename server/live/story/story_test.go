package story_test

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockstep/server/live/story"
	"lockstep/server/testing/coursetest"
	"lockstep/sim/testing/golden"
	"lockstep/web/text/phrase"
)

const disturbedPrefix = "disturbed-"

// forEachSession runs a test on every recorded session.
func forEachSession(t *testing.T, test func(t *testing.T, name string, s *session)) {
	files, _ := filepath.Glob(sessionFile("*"))
	if len(files) == 0 {
		t.Fatal("testdata has no sessions")
	}
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".jsonl")
		t.Run(name, func(t *testing.T) { test(t, name, loadSession(t, name)) })
	}
}

func options(t *testing.T, lang string, brief bool) story.Options {
	return story.Options{Phrases: coursetest.Phrases(t, lang), Lang: lang, Brief: brief}
}

// tell returns the whole story of a session.
func tell(s *session, o story.Options) []string {
	source := s.source()
	s.replay(source.Feed, func() {})
	return story.New(source, o).Finish()
}

func TestStories(t *testing.T) {
	forEachSession(t, func(t *testing.T, name string, s *session) {
		var lines []string
		for _, lang := range phrase.Languages {
			lines = append(lines, "-- "+lang+" --")
			lines = append(lines, tell(s, options(t, lang, false))...)
		}
		lines = append(lines, "-- brief --")
		lines = append(lines, tell(s, options(t, "en", true))...)
		golden.Compare(t, "testdata/"+name+".txt", strings.Join(lines, "\n")+"\n")
	})
}

func TestStoriesFitATerminal(t *testing.T) {
	forEachSession(t, func(t *testing.T, name string, s *session) {
		for _, lang := range phrase.Languages {
			lines := tell(s, options(t, lang, false))
			if len(lines) > 30 && !strings.HasPrefix(name, disturbedPrefix) {
				t.Errorf("%s: %d lines, want at most 30", lang, len(lines))
			}
			for _, line := range lines {
				if story.Width(line) > 80 {
					t.Errorf("%s: %q is wider than 80 columns", lang, line)
				}
			}
		}
	})
}

// A terminal cannot take a line back, so no event may change one that has been returned.
func TestAStoryIsTheSameWheneverItIsPrinted(t *testing.T) {
	forEachSession(t, func(t *testing.T, _ string, s *session) {
		source := s.source()
		running := story.New(source, options(t, "en", false))
		var got []string
		s.replay(source.Feed, func() {
			lines, _ := running.Continue()
			got = append(got, lines...)
		})
		got = append(got, running.Finish()...)

		if want := tell(s, options(t, "en", false)); !slices.Equal(got, want) {
			t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
		}
	})
}

func TestWrap(t *testing.T) {
	long := strings.Repeat("x", 78)
	wide := strings.Repeat("锁", 39)
	for _, tt := range []struct {
		name, text string
		want       []string
	}{
		{"a full line", long + " a", []string{long + " a"}},
		{"between words", long + " ab c", []string{long, "ab c"}},
		{"a link stays whole", "a " + long + long, []string{"a", long + long}},
		{"between Chinese characters", wide + "过期", []string{wide + "过", "期"}},
		{"no line starts with a full stop", wide + "了。", []string{wide, "了。"}},
	} {
		if got := story.Wrap(tt.text); !slices.Equal(got, tt.want) {
			t.Errorf("%s: got %q, want %q", tt.name, got, tt.want)
		}
	}
}
