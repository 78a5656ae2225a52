package course

import "testing"

func TestLookingSomethingUpKeepsTheLessonLeftPartWay(t *testing.T) {
	const otherPlace, otherDone, ownPlace = lessonPrefix + "other.place", lessonPrefix + "other.done", firstLessonPrefix + ".place"
	for _, tt := range []struct {
		name           string
		saved          []string
		answers        bool
		heading        string
		current, place string
	}{
		{"a glance", []string{otherPlace}, false, "", "other", ""},
		{"reading a section", []string{otherPlace}, false, "why", "other", "why"},
		{"answering", []string{otherPlace}, true, "why", "first", "why"},
		{"answering before the first heading", []string{otherPlace}, true, "", "first", lessonTop},
		{"reading after the other was completed", []string{otherPlace, otherDone}, false, "why", "first", "why"},
		{"a glance after the other was completed", []string{otherPlace, otherDone}, false, "", "other", ""},
		{"revising a completed lesson", []string{otherPlace, firstLessonPrefix + ".done"}, true, "why", "other", "why"},
		{"a glance at a lesson that has a place", []string{ownPlace}, false, "", "other", "saved"},
	} {
		b := &fakePage{storage: map[string]string{currentLessonKey: "other"}}
		for _, key := range tt.saved {
			b.storage[key] = "saved"
		}
		p := b.open(t, "e")
		if tt.answers {
			p.lesson.Do("one", "check", "", "0")
		}
		p.lesson.Leave(tt.heading)
		if current, place := b.storage[currentLessonKey], b.storage[ownPlace]; current != tt.current || place != tt.place {
			t.Errorf("%s: the current lesson is %q and this one's place %q, want %q and %q", tt.name, current, place, tt.current, tt.place)
		}
	}
}
