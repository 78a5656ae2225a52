package talks

import (
	"fmt"
	"html"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"lockstep/lessons"
	"lockstep/server/course/deck"
	"lockstep/server/course/lesson"
	"lockstep/server/testing/coursetest"
	"lockstep/sim/lock"
	"lockstep/sim/testing/golden"
	"lockstep/sim/world"
	"lockstep/web/text/phrase"
)

// loadCourse simulates no run of a built-in lesson.
func loadCourse(t *testing.T, builtIn, tree fs.FS) *lesson.Course {
	t.Helper()
	c, err := lesson.Load(tree, lesson.Options{BuiltIn: builtIn, Source: lock.Source, Defer: &lesson.Deferral{}})
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// talkOf returns a talk of one lesson, with further keys in YAML.
func talkOf(t *testing.T, slug, keys string) *Talk {
	t.Helper()
	list, err := Load(nil, fstest.MapFS{File: {Data: fmt.Appendf(nil, "- {id: t, title: T, lessons: [{lesson: %s, %s}]}", slug, keys)}}, new(lesson.Course))
	if err != nil {
		t.Fatal(err)
	}
	return list[0]
}

// chosenPlaces returns the rows that such a talk includes, without predictions.
func chosenPlaces(talk *Talk, l *lesson.Lesson) string {
	var places []string
	chosen := talk.Parts[0].Choice(l)
	for _, r := range rowsOf(l) {
		if chosen[r.id] && r.figure == "" {
			places = append(places, r.place)
		}
	}
	return strings.Join(places, " ")
}

var tag = regexp.MustCompile(`<[^>]*>`)

// The golden file has the opening words of each slide whose name was positional. They may be reworded.
// If they become another slide's, correct that name's place in released-names.tsv.
func TestReleasedNamesMeanTheirSlides(t *testing.T) {
	table, err := os.ReadFile("../deck/released-names.tsv")
	if err != nil {
		t.Fatal(err)
	}
	course := loadCourse(t, lessons.FS, lessons.FS)
	var openings strings.Builder
	for line := range strings.Lines(string(table)) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		fields := strings.Fields(line)
		slug, name, want := fields[0], fields[1], strings.TrimPrefix(fields[len(fields)-1], "-")
		english, _ := course.Lesson("en", slug)
		only := fmt.Sprintf("%q", name)
		for _, r := range rowsOf(english) {
			if r.id == name && r.figure != "" {
				only, want = only+", "+r.figure, r.figure
			}
		}
		talk := talkOf(t, slug, "only: ["+only+"]")
		if err := talk.Check(course); err != nil {
			t.Error(err)
		}
		for _, lang := range phrase.Languages {
			l, _ := course.Lesson(lang, slug)
			if got := chosenPlaces(talk, l); got != want {
				t.Errorf("%s: %s means %q, want %q; restore the slide, or correct its place in released-names.tsv", l.File, name, got, want)
			}
		}
		if i := slices.IndexFunc(english.Slides.Deck, func(s deck.Slide) bool { return s.ID == name && s.Place != name }); i >= 0 {
			words := strings.Fields(html.UnescapeString(tag.ReplaceAllString(string(english.Slides.Deck[i].Pages[0]), "")))
			fmt.Fprintf(&openings, "%s %s: %s\n", slug, name, strings.Join(words[:min(len(words), 8)], " "))
		}
	}
	golden.Compare(t, "testdata/released-slides.txt", openings.String())
	if t.Failed() {
		t.Log("If a slide was only reworded, run make update and read the diff.")
	}
}

func TestUneditedCopyOfAnEarlierReleaseKeepsItsNames(t *testing.T) {
	const file = "run-once.en.md"
	released, err := os.ReadFile("../../testdata/released/554cbdc/" + file)
	if err != nil {
		t.Fatal(err)
	}
	engine := world.NewEngine()
	defer engine.Close()
	for edit, want := range map[string]string{"": "deploy~sample", "\nEdited.\n": "deploy~code"} {
		tree := replacedFile{lessons.FS, fstest.MapFS{file: {Data: []byte(string(released) + edit)}}}
		course, err := lesson.Load(tree, lesson.Options{Source: lock.Source, Play: lesson.Playing(coursetest.Library(t), engine)})
		if err != nil {
			t.Fatal(err)
		}
		l, _ := course.Lesson("en", "run-once")
		if got := chosenPlaces(talkOf(t, "run-once", "only: [too-early+1]"), l); got != want {
			t.Errorf("with %q appended, too-early+1 means %q, want %q", edit, got, want)
		}
	}
}

// replacedFile lists only its own lesson, and takes the samples from another tree.
type replacedFile struct{ samples, own fs.FS }

func (r replacedFile) Open(name string) (fs.File, error) {
	if strings.HasPrefix(name, "code/") {
		return r.samples.Open(name)
	}
	return r.own.Open(name)
}

func TestEditOfABuiltInLesson(t *testing.T) {
	const slug = "redlock-in-five-steps"
	edited := fstest.MapFS{slug + ".en.md": {Data: []byte("# Redlock\n\n## New {#new}\n\n- inserted\n\n## Sources {#read-on}\n\n- reworded\n")}}
	original := fstest.MapFS{slug + ".en.md": {Data: []byte("# Redlock\n")}}
	for _, c := range []struct {
		builtIn    fs.FS
		keys, want string
		warns      bool
	}{
		{edited, `only: [split+2]`, "read-on~list", false},
		{edited, `skip: ["+1"]`, "~title new~list read-on~list", true},
		{edited, `only: ["+1"]`, "", true},
		{edited, `only: [new], notes: {"+1": Hello.}`, "new~list", true},
		{edited, `only: [new, needs~list, "#in-short"]`, "new~list", true},
		{original, `only: ["+1"]`, "new~list", false}, // an author's copy
	} {
		course, talk := loadCourse(t, c.builtIn, edited), talkOf(t, slug, c.keys)
		l, _ := course.Lesson("en", slug)
		got, err, warning := chosenPlaces(talk, l), talk.Check(course), talk.Warnings(course)
		if got != c.want || err != nil || (warning != nil) != c.warns {
			t.Errorf("%s includes %q, want %q; error: %v; warning: %v", c.keys, got, c.want, err, warning)
		}
	}
	course, typo := loadCourse(t, edited, edited), talkOf(t, slug, `skip: ["+9"]`)
	if err := typo.CheckOpens(course); err != nil {
		t.Errorf("a typo closes the whole talk: %v", err)
	}
	err := typo.Check(course)
	if err == nil || !strings.Contains(err.Error(), `read-on ("Sources": read-on~list)`) {
		t.Errorf("a typo gives %v, want an error that lists the headings", err)
	}
}

func TestAnchorNamesItsSection(t *testing.T) {
	text := strings.Join([]string{
		"# Bakery", "## Fire exits", "> Walk.",
		"## The oven", "- hot", "Then:", "- cold",
		"::: deeper More", "### Gas", "- on", ":::",
		"```quiz\nid: heat\nkind: single\nask: Hot?\nanswers: [{text: Hot, right: true, reply: So.}, {text: Cold, reply: Not.}]\n```",
		"### Trays", "Stack them.\n",
	}, "\n\n")
	course := loadCourse(t, nil, fstest.MapFS{"bakery.en.md": {Data: []byte(text)}})
	l, _ := course.Lesson("en", "bakery")
	for keys, want := range map[string]string{
		`skip: [the-oven]`:                               "~title fire-exits~quote",
		`only: ["#the-oven"]`:                            "the-oven~list the-oven~list2 trays~text heat",
		`only: [the-oven], skip: [the-oven~list2, heat]`: "the-oven~list trays~text",
		`only: [gas]`:                                    "gas~list",
	} {
		talk := talkOf(t, "bakery", keys)
		if got, err := chosenPlaces(talk, l), talk.Check(course); got != want || err != nil {
			t.Errorf("%s includes %q (%v), want %q", keys, got, err, want)
		}
	}
	if notes := Notes([]*Talk{talkOf(t, "bakery", "notes: {the-oven: Careful.}")}, nil, l, "en"); len(notes) != 1 || !slices.Equal(notes["+2"], []string{"Careful."}) {
		t.Errorf("notes = %v, want one on the section's first slide", notes)
	}
}

// The golden file lists the released rows that start unticked, and must not grow. If an edit moves
// a released slide into a fold, add it to foldedSinceRelease in package deck.
func TestReleasedRowsKeepTheirTicks(t *testing.T) {
	course := loadCourse(t, lessons.FS, lessons.FS)
	for _, lang := range phrase.Languages {
		var unticked strings.Builder
		for _, l := range course.Lessons(lang) {
			var names []string
			for name, chosen := range new(Part).Choice(l) {
				if !chosen && deck.WasReleased(l.Slug, name) {
					names = append(names, name)
				}
			}
			slices.Sort(names)
			fmt.Fprintln(&unticked, l.Slug, names)
		}
		golden.CompareReleased(t, "testdata/released-unticked.txt", unticked.String())
	}
}

func TestReleasedPlaylistsKeepTheirNotes(t *testing.T) {
	course := loadCourse(t, lessons.FS, lessons.FS)
	list, err := Load(lessons.FS, lessons.FS, course)
	if err != nil {
		t.Fatal(err)
	}
	for slug, want := range map[string]int{"one-node-is-not-enough": 4, "redlock-in-five-steps": 7, "locks-in-ten-minutes": 3} {
		for _, lang := range phrase.Languages {
			l, _ := course.Lesson(lang, slug)
			if notes := Notes(list, nil, l, lang); len(notes) != want {
				t.Errorf("%s has notes on %d slides, want %d: %v", l.File, len(notes), want, notes)
			}
		}
	}
}

func TestNamesOfD4955e4SelectTheirSlides(t *testing.T) {
	course := loadCourse(t, lessons.FS, lessons.FS)
	list, err := read(os.DirFS("../../testdata/released/d4955e4/data/lessons"))
	if err != nil {
		t.Fatal(err)
	}
	if err, warning := list[0].Check(course), list[0].Warnings(course); err != nil || warning != nil {
		t.Errorf("error: %v; warning: %v", err, warning)
	}
	for _, lang := range phrase.Languages {
		l, _ := course.Lesson(lang, "redis-cluster")
		if !slices.ContainsFunc(l.Slides.Deck, func(s deck.Slide) bool {
			return s.ID == "failover~code" && s.Kind == deck.Alert && strings.Contains(string(s.Whole), "WAIT")
		}) {
			t.Errorf("%s: failover~code is not the warning about WAIT", l.File)
		}
	}
}
