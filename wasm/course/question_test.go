package course

import (
	"maps"
	"slices"
	"strings"
	"testing"
)

func TestGrading(t *testing.T) {
	for _, tt := range []struct {
		name, id, answer string
		headline         string
		why              []string
		marks            map[int]string
		answers          bool
	}{
		{"the right one", "one", "0", "= Correct.", []string{"So it does."}, map[int]string{0: "filled = your answer, correct"}, false},
		{"a wrong one", "one", "1", "≠ Incorrect.", []string{"No: GET shows it."},
			map[int]string{0: "filled = correct", 1: "outlined ≠ your answer"}, false},
		{"all right ones", "some", "01", "= Correct.", nil,
			map[int]string{0: "filled = your answer, correct", 1: "filled = your answer, correct"}, false},
		{"one too many, one too few", "some", "02", "≠ Not quite: you missed an answer or chose a wrong one.",
			[]string{"<b>n2</b> It may have.", "<b>A</b> It holds no key."},
			map[int]string{0: "filled = your answer, correct", 1: "filled ≠ correct, not selected", 2: "outlined ≠ your answer"}, false},
		{"the right order", "steps", "012", "= Correct order.", []string{"The clock comes first."},
			map[int]string{0: "filled = correct", 1: "filled = correct", 2: "filled = correct"}, false},
		{"another order", "steps", "021", "≠ Incorrect order.", []string{"The clock comes first."},
			map[int]string{0: "filled = correct", 1: "outlined ≠ belongs in position 2", 2: "outlined ≠ belongs in position 3"}, true},
		{"the number", "left", "9,848 ms", "= Correct.", []string{"So long."}, nil, false},
		{"a near number", "left", "１００００", "≠ Incorrect.", []string{"That is the TTL."}, nil, true},
		{"any other number", "left", "7", "≠ Incorrect.", []string{"Take time off."}, nil, true},
	} {
		t.Run(tt.name, func(t *testing.T) {
			p := new(fakePage).open(t, "e")
			v, tries := p.views[tt.id], 1
			if strings.HasPrefix(tt.headline, "≠") { // only a second miss shows the correct answer
				p.lesson.Do(tt.id, "check", "", tt.answer)
				p.lesson.Do(tt.id, "check", "", tt.answer)
				tries++
			}
			p.lesson.Do(tt.id, "check", "", tt.answer)
			if v.headline != tt.headline || !slices.Equal(v.feedback, tt.why) || !maps.Equal(v.marks, tt.marks) || v.answers != tt.answers {
				t.Errorf("got %q, %q, %v, answers %t", v.headline, v.feedback, v.marks, v.answers)
			}
			if v.enabled || (v.label == "Continue") != strings.HasPrefix(v.headline, "=") || (v.label == "Try again") != strings.HasPrefix(v.headline, "≠") || v.replies != tries || v.watch != "" {
				t.Errorf("enabled %t, %q, %d replies, %q", v.enabled, v.label, v.replies, v.watch)
			}
			p.lesson.Do(tt.id, "check", "", tt.answer)
			if !v.enabled || v.label != "Check" || len(v.marks) > 0 || v.headline != "" || v.answers {
				t.Errorf("tried again: %+v", v)
			}
		})
	}
}

func TestAFirstMissKeepsTheAnswerForASecondTry(t *testing.T) {
	for _, tt := range []struct {
		id, first, second string
		why               []string
		marks             map[int]string
	}{
		{"one", "1", "0", []string{"No: GET shows it."}, map[int]string{1: "outlined ≠ your answer"}},
		{"some", "02", "01", []string{"<b>A</b> It holds no key.", "At least one more answer is correct."},
			map[int]string{0: "filled = your answer, correct", 2: "outlined ≠ your answer"}},
		{"steps", "021", "012", []string{"The clock comes first."},
			map[int]string{0: "filled = correct", 1: "outlined ≠ wrong position", 2: "outlined ≠ wrong position"}},
		{"left", "10000", "9848", []string{"That is the TTL."}, nil},
	} {
		b := new(fakePage)
		p := b.open(t, "e")
		p.lesson.Do(tt.id, "check", "", tt.first)
		for when, v := range map[string]*fakeQuestionView{"at once": p.views[tt.id], "after a reload": b.open(t, "e").views[tt.id]} {
			if !slices.Equal(v.feedback, tt.why) || !maps.Equal(v.marks, tt.marks) || v.answers || v.label != "Try again" {
				t.Errorf("%s, %s: %+v", tt.id, when, v)
			}
		}
		p.lesson.Do(tt.id, "check", "", tt.first)
		p.lesson.Do(tt.id, "check", "", tt.second)
		if first, latest := b.storage[firstLessonPrefix+keyFirst+tt.id], b.storage[firstLessonPrefix+keyAnswer+tt.id]; first != tt.first || latest != tt.second {
			t.Errorf("%s: saved %q as the first answer and %q as the latest", tt.id, first, latest)
		}
	}
}

// Earlier releases and rooms save no first answer, and have shown the correct one.
func TestAnEarlierAnswerCountsAsTheFirst(t *testing.T) {
	b := &fakePage{storage: map[string]string{firstLessonPrefix + ".answer.one": "1"}}
	p := b.open(t, "e")
	if marks := p.views["one"].marks; marks[0] != "filled = correct" {
		t.Errorf("marks = %v", marks)
	}
	p.lesson.Do("one", "check", "", "1")
	p.lesson.Do("one", "check", "", "0")
	if got := b.storage[firstLessonPrefix+".first.one"]; got != "1" {
		t.Errorf("the first answer is %q", got)
	}
}

func TestMalformedAnswerShowsValidation(t *testing.T) {
	for _, tt := range []struct{ id, answer, want string }{
		{"one", "", "Choose an answer first."},
		{"one", "7", "Choose an answer first."},
		{"one", "01", "Choose an answer first."},
		{"some", "", "Choose at least one answer first."},
		{"some", "00", "Choose at least one answer first."},
		{"steps", "01", "Put the items in order first."},
		{"steps", "0\xff1", "Put the items in order first."},
		{"left", "ten", "Enter a whole number in digits, such as 1200."},
	} {
		b := new(fakePage)
		p := b.open(t, "e")
		p.lesson.Do(tt.id, "check", "", tt.answer)
		if v := p.views[tt.id]; v.validation != tt.want || !v.enabled || v.headline != "" || v.label != "Check" {
			t.Errorf("%s %q: %+v", tt.id, tt.answer, v)
		}
		if got := b.storage["lockstep.lesson.first.answer."+tt.id]; got != "" {
			t.Errorf("%s: %q was saved", tt.id, got)
		}
	}
}

func TestParseNumber(t *testing.T) {
	for text, want := range map[string]uint64{
		"0": 0, "9848": 9848, " 9848 ": 9848, "9 848": 9848, "9,848": 9848, "９８４８": 9848, "9，848": 9848, "9848 ms": 9848,
		"9848ms": 9848, "1,000,000": 1_000_000, "9\u00a0848": 9848, "9\u202f848": 9848, "9\u3000848": 9848, "007": 7,
	} {
		if got, ok := ParseNumber(text, "ms"); !ok || got != want {
			t.Errorf("%q is %d, %t", text, got, ok)
		}
	}
	for _, text := range []string{"", " ", "ms", "-1", "1.5", "9.848", "9,8", "9,84", "1234,567", ",5", "1,,000", "1,000,0", "1e3", "0x10", "٣", "99999999999999999999"} {
		if got, ok := ParseNumber(text, "ms"); ok {
			t.Errorf("%q is %d", text, got)
		}
	}
}

func TestReorderingIsAnnounced(t *testing.T) {
	p := new(fakePage).open(t, "e")
	p.lesson.Do("steps", "draft", "2", "021")
	if got := p.views["steps"].announced; got != "Moved to position 2 of 3." {
		t.Errorf("announced %q", got)
	}
}
