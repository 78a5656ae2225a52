package tutor

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"
)

const ownLesson = `# Batch jobs

## Nightly export

The exporter holds a lock.

~~~scene
id: export
scenario: late-charge
title: Export
stops:
  - {at: 11s, say: A walrus appears.}
~~~

~~~predict
id: first
at: 1s
ask: What happens?
answers:
  - {when: violated(double-charge), text: A penguin., reply: An albatross.}
  - {when: otherwise, text: Nothing., reply: Look again.}
~~~

The exporter sends two zebras.

~~~predict
id: second
at: 2s
ask: And then?
answers:
  - {when: violated(double-charge), text: Twice.}
  - {when: otherwise, text: Once., reply: Look again.}
~~~

## Aftermath

Three giraffes remain.
`

func TestSearchOfOwnLessons(t *testing.T) {
	index := NewIndex(Content{Phrases: phrases(), Course: loadCourse(fstest.MapFS{
		"batch.md":   {Data: []byte(ownLesson)},
		"sale.zh.md": {Data: []byte("# 秒杀\n\n## 库存\n\n下单之前先预扣库存。\n")},
	})})
	for _, c := range []struct{ lang, question, answered, want, absent string }{
		{"en", "exporting", "", "holds a lock. lesson/batch#nightly-export", "zebras"},
		{"ms", "exporting", "", "lesson/batch#nightly-export en", "zebras"},
		{"en", "怎么预扣库存", "", "lesson/sale#%E5%BA%93%E5%AD%98 zh", "batch"},
		{"en", "zebra", "", "#nightly-export", "zebras"},
		{"en", "zebra", "batch/first", "two zebras", "Not quoted"},
		{"en", "giraffe", "batch/first", "Not quoted", "giraffes"},
		{"en", "giraffe", "batch/second", "Three giraffes", "Not quoted"},
		{"en", "walrus", "", "Nothing in the course", "batch"},
		{"en", "penguin", "", "Nothing in the course", "batch"},
		{"en", "albatross", "", "Nothing in the course", "batch"},
	} {
		got := fmt.Sprint(index.Search(c.lang, Request{Question: c.question, Lesson: "batch", Answered: []string{c.answered}}))
		if !strings.Contains(got, c.want) || strings.Contains(got, c.absent) {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

func TestSolutionsAreNeverQuoted(t *testing.T) {
	l, _ := builtIn().Course.Lesson("en", "how-long")
	challenge := FindSection(l, "weather-the-storm")
	if !strings.Contains(challenge.Title, "Set the TTL") {
		t.Errorf("the challenge's task is %q", challenge.Title)
	}
	text := challenge.Text(nil)
	for _, d := range builtIn().documents("en") {
		text += d.text()
	}
	for _, secret := range []string{"Try a TTL of 8", "The slowest holder sets", "Subtract the elapsed time from the TTL", "createClient"} {
		if !strings.Contains(string(l.Body), secret) || strings.Contains(text, secret) {
			t.Errorf("%q must be in the lesson, but not in an answer", secret)
		}
	}
}

func TestMalayAffixes(t *testing.T) {
	stemmer := builtInIndex().languages["ms"].malay
	for root, forms := range map[string]string{
		"kunci": "mengunci dikunci penguncian kuncinya", "lepas": "melepaskan dilepaskan pelepasan",
		"tulis": "menulis penulisan", "padam": "memadam dipadamkan", "semak": "menyemak semakan", "gagal": "kegagalan",
	} {
		for form := range strings.FieldsSeq(forms) {
			if got := stemmer.stem(form); got != root {
				t.Errorf("stem(%q) = %q, want %q", form, got, root)
			}
		}
	}
}
