package site

import (
	"errors"
	"strings"
	"testing"

	"lockstep/server/playground"
	"lockstep/sim/strictyaml"
)

// Scenarios are listed by group, with ungrouped ones last.
func TestPlaygroundLists(t *testing.T) {
	s, _ := newSite(t)
	list := parseHTML(t, get(s, "/zh/play").Body.String())
	if h, ok := find(list, "h2", "id", "majority"); !ok || h.text != "甲与乙" {
		t.Errorf("the group is called %q", h.text)
	}
	if a, ok := find(list, "a", "href", "../zh/play/redlock"); !ok || a.attr["class"] != "next" {
		t.Error("the scenario is not there")
	}
	groups := append(s.config.Groups, playground.Group{Scenarios: s.config.Groups[0].Scenarios})
	x := newPlaygroundView("en", s.config.Phrases["en"], groups, nil)
	if last := x.Groups[len(x.Groups)-1]; last.ID != "more" || last.Title != "More scenarios" || last.Worlds[0].ID != "redlock" {
		t.Errorf("the last group is %+v", last)
	}
	if n := countScenarios(groups); n != 2 {
		t.Errorf("%d scenarios are counted, want 2", n)
	}
}

// A YAML error is shown with its position. Other errors show only the file name.
func TestPlaygroundWithoutAList(t *testing.T) {
	s, _ := newSite(t)
	for _, row := range []struct {
		err  error
		want string
	}{
		{&strictyaml.Error{File: "playground.yaml", Line: 3, Text: "this is wrong"}, "playground.yaml:3: this is wrong"},
		{errors.New("/secret/disk is on fire"), "playground.yaml"},
	} {
		if x := newPlaygroundView("en", s.config.Phrases["en"], nil, row.err); x.Problem != row.want {
			t.Errorf("%v is shown as %q, want %q", row.err, x.Problem, row.want)
		}
	}
	c := s.config
	c.Groups, c.NoGroups = nil, &strictyaml.Error{File: "playground.yaml", Line: 3, Text: "this is wrong"}
	other := buildSite(t, c)
	if body := get(other, "/en/play").Body.String(); !strings.Contains(body, "playground.yaml:3: this is wrong") {
		t.Error("the page does not say what is wrong")
	}
}
