package site

import (
	"html/template"
	"testing"
)

func TestRebaseLinks(t *testing.T) {
	for href, want := range map[string]string{
		"fencing": "lesson/fencing", "fencing#a:b": "lesson/fencing#a:b", "#id": "lesson/own#id", "../matrix": "lesson/../matrix",
		"https://redis.io/": "https://redis.io/", "mailto:a@example.org": "mailto:a@example.org", "/docs/": "/docs/",
	} {
		link := func(href string) template.HTML {
			return template.HTML(`See <a class="term" href="` + href + `">this</a>.`)
		}
		if got := rebaseLinks(link(href), "lesson/", "own"); got != link(want) {
			t.Errorf("%s: got %s, want %s", href, got, link(want))
		}
	}
}
