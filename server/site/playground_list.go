package site

import (
	"strconv"

	"lockstep/server/playground"
)

// playgroundView is the data for the scenario list.
type playgroundView struct {
	Groups  []scenarioGroup
	Problem string // set if the list's file is invalid
}

type scenarioGroup struct {
	ID, Title, About string
	Worlds           []scenarioEntry
}

type scenarioEntry struct{ ID, Title, Summary string }

func (v *view) playground(groups []playground.Group, loadErr error) *playgroundView {
	x := &playgroundView{Problem: publicError(loadErr, playground.File)}
	for _, g := range groups {
		w := scenarioGroup{ID: g.ID, Title: g.Title[v.Lang], About: g.About[v.Lang]}
		if g.ID == "" {
			w.ID, w.Title = "more", v.Say("play.more")
		}
		for _, s := range g.Scenarios {
			w.Worlds = append(w.Worlds, scenarioEntry{s.ID, s.Title(v.Lang), s.Summary(v.Lang)})
		}
		x.Groups = append(x.Groups, w)
	}
	return x
}

// Worlds returns the number of scenarios in the playground, as a phrase argument.
func (v *view) Worlds() string { return strconv.Itoa(v.scenarioCount) }

func countScenarios(groups []playground.Group) int {
	n := 0
	for _, g := range groups {
		n += len(g.Scenarios)
	}
	return n
}
