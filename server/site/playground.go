package site

import (
	"net/http"
	"slices"
	"strconv"

	"lockstep/server/playground"
	"lockstep/sim/run"
	"lockstep/web/phrase"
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

// handlePlayground renders the page that is shown when no scenario is listed.
func (s *Site) handlePlayground() error {
	t, err := parseTemplates("playground.html")
	if err != nil {
		return err
	}
	for _, lang := range phrase.Languages {
		list := lazyView(s.errors, t, "playground", func() (*view, error) {
			v := s.layout.view(lang, "play")
			v.Playground = v.playground(s.config.Groups, s.config.NoGroups)
			v.Title, v.Description = v.Say("play.title")+" · Lockstep", v.Say("play.lede")
			v.Main, v.Canonical, v.Translations = "playground", lang+"/play", v.Languages
			return v, nil
		})
		s.mux.HandleFunc("GET /"+lang+"/play", func(w http.ResponseWriter, r *http.Request) { s.servePlayground(w, r, list) })
	}
	return nil
}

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

// servePlayground opens the first listed scenario, or serves list if there is none.
func (s *Site) servePlayground(w http.ResponseWriter, r *http.Request, list http.Handler) {
	if len(s.config.Groups) == 0 || len(s.config.Groups[0].Scenarios) == 0 {
		list.ServeHTTP(w, r)
		return
	}
	lang := langOf(r)
	definition := s.config.Groups[0].Scenarios[0]
	s.serveCachedStage(w, r, lang, stageSpec{scenario: definition, run: run.Run{Scenario: definition.ID}, lab: true, simple: true, front: true})
}

// addPicker adds the scenario list to a playground page.
func (s *Site) addPicker(v *view, of *stageSpec) {
	v.Playground = v.playground(s.config.Groups, s.config.NoGroups)
	if of.front {
		v.Title, v.Description = v.Say("play.title")+" · Lockstep", v.Say("play.lede")
	} else if !of.simple {
		v.Languages = slices.Clone(v.Languages)
		for i := range v.Languages {
			v.Languages[i].Address += "?view=full"
		}
	}
}

// serveStage serves the playground page of the scenario in the path.
func (s *Site) serveStage(w http.ResponseWriter, r *http.Request) {
	lang := langOf(r)
	edition, _ := strconv.ParseUint(r.URL.Query().Get("edition"), 16, 32) // 0 selects the scenario's current version
	of := run.Run{Scenario: r.PathValue("scenario"), Edition: uint32(edition)}
	definition, err := s.config.Library.Resolve(&of)
	if err != nil {
		s.errors.serve(w, r, http.StatusNotFound)
		return
	}
	s.serveCachedStage(w, r, lang, stageSpec{scenario: definition, run: of, lab: true, simple: r.URL.Query().Get("view") != "full"})
}

// serveCachedStage serves a stage page, rendering it if it is not cached.
func (s *Site) serveCachedStage(w http.ResponseWriter, r *http.Request, lang string, of stageSpec) {
	key := lang + "/" + of.path() + s.editionQuery(&of.run)
	if of.simple {
		key += " simple"
	}
	p, err := s.cache.get(r.Context(), key, func() (*page, error) {
		return s.renderStage(r.Context(), lang, of)
	})
	switch {
	case err == nil:
		p.serve(w, r)
	case r.Context().Err() != nil: // the client has disconnected
	default:
		s.errors.serveFailure(w, r, "site: cannot render scenario", "scenario", of.scenario.ID, "err", err)
	}
}
