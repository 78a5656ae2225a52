package course

import (
	"encoding/json"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/lessons"
	"lockstep/server/course/lesson"
	"lockstep/sim/lock"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/sim/world"
	"lockstep/web/text/phrase"
)

// visit opens a lesson with the given questions and returns it with their views.
func visit(b *fakePage, slug string, questions ...*Question) (*Lesson, map[string]*fakeQuestionView) {
	l, views := New(b, phrase.Catalog{}, slug, "e"), make(map[string]*fakeQuestionView)
	for _, q := range questions {
		views[q.ID] = new(fakeQuestionView)
		l.AddQuestion(q, views[q.ID])
	}
	l.Begin()
	l.ReadOn()
	return l, views
}

func choice(ids ...string) *Question {
	return &Question{ID: "q", Kind: Multiple, Edition: "new", FormerEditions: []string{"old"}, Options: ids, OptionIDs: ids}
}

func TestSavedAnswersFollowTheirOptions(t *testing.T) {
	for _, tt := range []struct{ edition, saved, want string }{
		{"old", "0", "1"}, {"old", "12", "02"}, {"", "2", "0"}, {"new", "b c", "02"},
		{"new", "0", "1"}, // written by a tab that still runs the old page
		{"unknown", "0", ""}, {"old", "7", ""}, {"new", "a removed", ""},
	} {
		for _, key := range []string{"answer", "draft"} {
			b := &fakePage{storage: map[string]string{"lockstep.lesson.x.edition.q": tt.edition, "lockstep.lesson.x." + key + ".q": tt.saved}}
			for range 2 { // a second visit must not remap it again
				if _, views := visit(b, "x", choice("c", "a", "b")); views["q"].filled != tt.want {
					t.Errorf("%s %+v: got %q", key, tt, views["q"].filled)
				}
			}
		}
	}

	b := &fakePage{storage: make(map[string]string)}
	l, _ := visit(b, "x", choice("c", "a", "b"))
	l.Do("q", "check", "", "0")
	if _, views := visit(b, "x", choice("a", "c", "b")); views["q"].filled != "1" {
		t.Errorf("after reordering, the answer is %q, want 1", views["q"].filled)
	}
}

func TestFoldedQuestionsAreOptional(t *testing.T) {
	b := &fakePage{storage: make(map[string]string)}
	l, _ := visit(b, "x", choice("a", "b"), &Question{ID: "folded", Kind: Number, Optional: true})
	if l.Do("q", "check", "", "0"); b.storage["lockstep.lesson.x.done"] == "" {
		t.Error("the lesson is not done")
	}
}

func TestNewQuestionLeavesALessonDone(t *testing.T) {
	b := &fakePage{storage: map[string]string{"lockstep.lesson.x.done": "yes", "lockstep.lesson.x.answer.retired": "a"}}
	visit(b, "x", choice("a", "b"))
	if b.storage["lockstep.lesson.x.done"] != "yes" || b.storage["lockstep.lesson.x.answer.retired"] != "a" {
		t.Errorf("progress after the visit: %v", b.storage)
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// releasedRows reads a table of testdata/released, without its header.
func releasedRows(name string) (rows [][]string) {
	text := strings.TrimSpace(string(must(os.ReadFile("testdata/released/" + name))))
	for _, line := range strings.Split(text, "\n")[1:] {
		rows = append(rows, strings.Split(line, "\t"))
	}
	return rows
}

// questionsOf returns a lesson's questions as the viewer reads them from its page.
func questionsOf(l *lesson.Lesson) (list []*Question) {
	for _, b := range l.Blocks {
		q := &Question{ID: b.ID, Kind: Single}
		var identity lesson.Identity
		var answers []lesson.Answer
		switch p := b.Part.(type) {
		case *lesson.Predict:
			q.Edition, identity, answers = p.Edition, p.Identity, p.Answers
		case *lesson.Quiz:
			q.Kind, q.Edition, identity, answers = p.Kind, p.Edition, p.Identity, p.Answers
			if p.Kind == Number {
				q.Keys = []Key{{Of: strconv.FormatUint(p.Number, 10), Right: true}}
			}
		default:
			continue
		}
		q.OptionIDs, q.FormerEditions = strings.Fields(identity.OptionIDs), strings.Fields(identity.FormerEditions)
		for i, a := range answers {
			q.Options, q.Keys = append(q.Options, string(a.Text)), append(q.Keys, Key{Of: digit(i), Right: a.Right})
		}
		list = append(list, q)
	}
	return list
}

func TestReleasedProgressSurvives(t *testing.T) {
	engine := world.NewEngine()
	defer engine.Close()
	course := make(map[string]*lesson.Lesson)
	rows := slices.Concat(releasedRows("questions.tsv"), releasedRows("anchors.tsv"))
	for _, tree := range []fs.FS{lessons.FS, os.DirFS("testdata/released/lessons")} {
		play := lesson.Playing(must(scenario.Open(tree)), engine)
		later := &lesson.Deferral{NewPlayer: func() (func(*run.Run) ([]trace.Event, error), func()) { return play, func() {} }}
		for _, l := range must(lesson.Load(tree, lesson.Options{Source: lock.Source, Play: play, BuiltIn: lessons.FS, Defer: later})).Lessons("en") {
			if !l.Deferred() || slices.ContainsFunc(rows, func(row []string) bool { return row[0] == l.Slug }) {
				course[l.Slug] = must(l.Played())
			}
		}
	}

	t.Run("every question", func(t *testing.T) {
		retired := string(must(os.ReadFile("../../server/classroom/gradebook/questions.tsv")))
		for _, row := range releasedRows("questions.tsv") {
			if strings.Contains(retired, "\n"+row[0]+"\t"+row[1]+"\t") {
				continue // no page shows it; package lesson tests its marks
			}
			slug, id, edition, options, correct := row[0], row[1], row[2], must(strconv.Atoi(row[3])), row[4]
			answers := []string{correct}
			if len(correct) < options { // neither an order nor a number
				for i := range options {
					answers = append(answers, digit(i))
				}
			}
			for _, answer := range answers {
				b := &fakePage{storage: map[string]string{lessonPrefix + slug + keyEdition + id: edition, lessonPrefix + slug + keyAnswer + id: answer}}
				_, views := visit(b, slug, questionsOf(course[slug])...)
				if v := views[id]; v == nil || v.filled == "" {
					t.Errorf("%s/%s: answer %s is lost", slug, id, answer)
				} else if strings.HasPrefix(v.headline, "=") != (answer == correct) {
					t.Errorf("%s/%s: answer %s is now judged %q", slug, id, answer, v.headline)
				}
			}
		}
	})

	t.Run("every anchor", func(t *testing.T) {
		for _, row := range releasedRows("anchors.tsv") {
			for _, id := range row[1:] {
				if !strings.Contains(string(course[row[0]].Body), ` id="`+id+`"`) {
					t.Errorf("%s#%s no longer exists", row[0], id)
				}
			}
		}
	})

	t.Run("local storage", func(t *testing.T) {
		var released map[string]string
		if err := json.Unmarshal(must(os.ReadFile("testdata/released/local-storage.json")), &released); err != nil {
			t.Fatal(err)
		}
		b, restored := &fakePage{storage: maps.Clone(released)}, 0
		for _, slug := range []string{"night-shift", "the-first-lock", "fencing"} {
			l, views := visit(b, slug, questionsOf(course[slug])...)
			for _, q := range l.questions {
				want := released[lessonPrefix+slug+keyDraft+q.ID]
				if want == "" {
					continue
				}
				restored++
				if len(q.OptionIDs) > 0 {
					want = string(rune('a' + want[0] - '0'))
				}
				if got := q.rubric().Encode(views[q.ID].filled); got != want || q.Answered() != (released[lessonPrefix+slug+keyAnswer+q.ID] != "") {
					t.Errorf("%s/%s shows %q (answered: %t), want %q", slug, q.ID, got, q.Answered(), want)
				}
			}
		}
		if restored != 7 {
			t.Errorf("restored %d of 7 answers and drafts", restored)
		}
		for key, want := range released {
			if !strings.Contains(key, keyEdition) && b.storage[key] != want {
				t.Errorf("%s = %q, want %q", key, b.storage[key], want)
			}
		}
	})
}
