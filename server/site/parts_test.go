package site

import (
	"html"
	"maps"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"lockstep/server/course/lesson"
)

func TestCourseParts(t *testing.T) {
	page := func(matter string) *fstest.MapFile {
		quiz := "```quiz\nid: q\nkind: number\nask: How many?\nnumber: 3\nreply: A majority.\nreview: one#why\n```\n"
		return &fstest.MapFile{Data: []byte("---\ntitle: T\n" + matter + "\n---\n## Why {#why}\n\n" + quiz)}
	}
	builtIn := fstest.MapFS{
		"one.en.md": page("order: 2"), "two.en.md": page("order: 5"),
		"cron.en.md": page("order: 1\npart: production"), "shards.en.md": page("order: 7\npart: production"),
	}
	all := fstest.MapFS{
		"between.en.md": page("order: 3"), "notes.en.md": page("order: 6"),
		"lab.en.md": page("part: Week <3>"), "lab.zh.md": page("part: 第三周"),
		"cheat-sheet.md": page("part: 4"), "pages/cheat-sheet.en.md": {Data: []byte("# Sheet")},
	}
	maps.Copy(all, builtIn)
	s, _ := newSiteWith(t, func(c *Config) {
		var err error
		if c.Course, err = lesson.Load(all, lesson.Options{Phrases: c.Phrases, BuiltIn: builtIn}); err != nil {
			t.Fatal(err)
		}
	})
	const slug = `data-slug="([^"]+)"`
	for _, tt := range []struct{ path, pattern, want string }{
		{"/en/", slug + `|class="part-title"[^>]*>([^<]+)`, "Distributed locks,one,between,two,Locks in production,cron,shards,Part 4,cheat-sheet,Week <3>,lab,Lessons added to this site,notes"},
		{"/zh/lesson/lab", `class="part-link"[^>]*>([^<]+)`, "第三周"},
		{"/en/lesson/shards", slug, "cron,shards"},
		{"/en/lesson/between", `(id="part-score")`, ""},
		{"/en/lesson/two", `slug&#34;:&#34;(\w+)`, "one,between,two"},
		{"/en/lesson/shards", `slug&#34;:&#34;(\w+)|topic&#34;:&#34;([^&]+)`, "cron,T › Why,shards,T › Why"},
		{"/en/lesson/two", `rel="next" href="(\w+)"`, "cron"},
		{"/en/lesson/two", `data-finished="([^"]+)|(before-you-ship)`, "You have finished Part 1: Distributed locks."},
		{"/en/lesson/lab", `data-finished="([^"]+)|(are independent)`, "You have finished “Week <3>”."},
		{"/en/", `(before-you-ship)`, ""},
		{"/en/progress/completion", slug, "one,between,two"},
		{"/en/progress/completion?part=production", slug, "cron,shards"},
		{"/en/progress/completion?part=Week+%3C3%3E", slug, "lab"},
		{"/en/lesson/cheat-sheet", `<h1[^>]*>([^<]+)`, "T"},
		{"/ms/cheat-sheet", `<h1[^>]*>([^<]+)`, "Sheet"},
	} {
		w := get(s, tt.path)
		var got []string
		for _, m := range regexp.MustCompile(tt.pattern).FindAllStringSubmatch(w.Body.String(), -1) {
			got = append(got, html.UnescapeString(strings.Join(m[1:], "")))
		}
		if w.Code != http.StatusOK || strings.Join(got, ",") != tt.want {
			t.Errorf("%s: status %d, got %q, want %s", tt.path, w.Code, got, tt.want)
		}
	}
	if w := get(s, "/en/progress/completion?part=unknown"); w.Code != http.StatusNotFound {
		t.Errorf("an unknown part has status %d", w.Code)
	}
}

func TestAnOpenChallengeLeadsOnlyToAnOpenOne(t *testing.T) {
	l := &lesson.Lesson{}
	for id := range strings.FieldsSeq("open1 fold1 fold2 open2 fold3") {
		l.Blocks = append(l.Blocks, lesson.Block{ID: id, Folded: strings.HasPrefix(id, "fold"), Part: &lesson.Challenge{ID: id}})
	}
	all := challengesOf(l)
	for i, want := range []*lesson.Challenge{all[3], all[2], all[3], nil, nil} {
		if got := challengeAfter(l, all[i]); got != want {
			t.Errorf("%s leads to %v, want %v", all[i].ID, got, want)
		}
	}
}
