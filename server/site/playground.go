package site

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strconv"

	"lockstep/server/course/lesson"
	"lockstep/server/playground"
	"lockstep/server/runs/paramerror"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/web/text/phrase"
)

// playgroundPages serves the playground's scenarios and the lessons' challenges.
type playgroundPages struct {
	groups    []playground.Group
	groupsErr error // set if the file that lists the groups is invalid
	course    *lesson.Course
	library   *scenario.Library
	stage     *StageBuilder
	cache     *PageCache
	layout    *PageLayout
	errors    *ErrorPages
}

// playgroundData is the data for the page of a scenario or a challenge.
type playgroundData struct {
	*StageData
	Playground *playgroundView // nil in a challenge
}

var playgroundTemplate = NewPageTemplate[*playgroundData](WithStage("picker.html")...)

// emptyPlaygroundData is the data for a playground without scenarios, which has no stage.
type emptyPlaygroundData struct {
	*View
	Playground *playgroundView
}

var emptyPlaygroundTemplate = NewPageTemplate[*emptyPlaygroundData]("playground.html")

func (pp *playgroundPages) register(mux *http.ServeMux) {
	for _, lang := range phrase.Languages {
		list := lazyView(pp.errors, emptyPlaygroundTemplate, "playground", func() (*emptyPlaygroundData, error) {
			return pp.emptyView(lang), nil
		})
		mux.HandleFunc("GET /"+lang+"/play", func(w http.ResponseWriter, r *http.Request) { pp.serveFront(w, r, list) })
		mux.HandleFunc("GET /"+lang+"/play/{scenario}", pp.serveScenario)
		mux.HandleFunc("GET /"+lang+"/lesson/{slug}/{id}", pp.serveChallenge)
	}
}

// emptyView returns the data for a playground that has no scenario to open.
func (pp *playgroundPages) emptyView(lang string) *emptyPlaygroundData {
	v := &emptyPlaygroundData{View: pp.layout.View(lang, "play")}
	v.setPreview(".playground", "/playground")
	v.Playground = newPlaygroundView(v.Lang, v.Phrases, pp.groups, pp.groupsErr)
	v.Title = v.Say("play") + " · Lockstep"
	v.Description = v.Say("play.lede")
	v.Main = "playground"
	v.Canonical = lang + "/play"
	v.Translations = v.Languages
	return v
}

// serveFront opens the first listed scenario, or serves list if there is none.
func (pp *playgroundPages) serveFront(w http.ResponseWriter, r *http.Request, list http.Handler) {
	if len(pp.groups) == 0 || len(pp.groups[0].Scenarios) == 0 {
		list.ServeHTTP(w, r)
		return
	}
	lang := LangOf(r)
	definition := pp.groups[0].Scenarios[0]
	pp.serveStage(w, r, lang, stageSpec{
		scenario: definition,
		run:      run.Run{Scenario: definition.ID},
		lab:      true,
		simple:   true,
		front:    true,
	})
}

// addPicker adds the scenario list to a playground page.
func (pp *playgroundPages) addPicker(v *playgroundData, spec *stageSpec) {
	v.Playground = newPlaygroundView(v.Lang, v.Phrases, pp.groups, pp.groupsErr)
	v.Playground.addChallenges(pp.course, v.Lang, v.Phrases, v.Root+v.Lang+"/lesson/")

	if spec.front || v.Stage.Shop != "" {
		v.Title = v.Say("play") + " · Lockstep"
		v.Description = v.Say("play.lede")
	}
	if spec.query.namesLock() {
		v.Description = v.Say("address.description")
	}

	v.setPreview(".playground", "/playground")
	if v.Stage.Panel != nil && spec.query.namesLock() {
		v.Preview.Title = spec.query.title
		v.Preview.Path = "preview/" + v.Lang + "/lock.png?run=" + spec.query.link
	}

	if !spec.simple {
		v.Languages = slices.Clone(v.Languages)
		for i := range v.Languages {
			v.Languages[i].Address += "?view=full"
		}
	}
}

// serveScenario serves the playground page of the scenario in the path.
func (pp *playgroundPages) serveScenario(w http.ResponseWriter, r *http.Request) {
	lang := LangOf(r)
	edition, _ := strconv.ParseUint(r.URL.Query().Get("edition"), 16, 32) // 0 selects the scenario's current version
	of := run.Run{Scenario: r.PathValue("scenario"), Edition: uint32(edition)}
	definition, err := pp.library.Resolve(&of)
	if err != nil {
		pp.errors.Serve(w, r, http.StatusNotFound)
		return
	}
	pp.serveStage(w, r, lang, stageSpec{
		scenario: definition,
		run:      of,
		lab:      true,
		simple:   r.URL.Query().Get("view") != "full",
	})
}

// serveStage serves a stage page, rendering it if it is not cached.
func (pp *playgroundPages) serveStage(w http.ResponseWriter, r *http.Request, lang string, spec stageSpec) {
	if spec.lab {
		if plain := plainQuery(r.URL.RawQuery); plain != r.URL.RawQuery { // the page's scripts read only that form
			SeeOther(w, "?"+plain)
			return
		}

		query, problem := readAddress(pp.library, lang, pp.stage.phrases[lang], spec.run, r.URL.Query())
		if problem != "" {
			pp.errors.ServeDetail(w, r, http.StatusBadRequest, problem)
			return
		}
		spec.query = query
	}

	key := lang + "/" + spec.path() + editionQuery(pp.library, &spec.run) + spec.query.key()
	if spec.simple {
		key += " simple"
	}
	if spec.puzzle != nil {
		key += " puzzle"
	}
	p, err := pp.cache.Get(r.Context(), key, func() (*Page, error) { return pp.renderStage(r.Context(), lang, spec) })

	var incomplete *scenario.InputError
	switch {
	case err == nil:
		p.Serve(w, r)
	case r.Context().Err() != nil: // the client has disconnected
	case errors.As(err, &incomplete): // such as a world for programs, which has no lock
		pp.errors.ServeDetail(w, r, http.StatusConflict, paramerror.Say(pp.stage.phrases[lang], incomplete))
	default:
		pp.errors.serveFailure(w, r, "site: cannot render scenario", "scenario", spec.scenario.ID, "err", err)
	}
}

func (pp *playgroundPages) renderStage(ctx context.Context, lang string, spec stageSpec) (*Page, error) {
	stage, err := pp.stage.build(ctx, lang, spec, spec.path())
	if err != nil {
		return nil, err
	}

	v := &playgroundData{StageData: stage}
	v.FirstRequest = firstRequest(v.Stage.Link)
	v.MayRedirect = spec.front && v.Rounds != nil
	if spec.lab {
		pp.addPicker(v, &spec)
	}
	return playgroundTemplate.Render(v)
}
