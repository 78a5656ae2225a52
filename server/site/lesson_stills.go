package site

import (
	"encoding/json"
	"log/slog"
	"net/http"
	"slices"

	"lockstep/server/lesson"
	"lockstep/web/phrase"
)

// stillsAPI serves the static pictures of guided scenes, which are drawn on first request.
type stillsAPI struct {
	course  *lesson.Course
	runs    Runs
	phrases map[string]phrase.Catalog
	cache   *pageCache
	errors  *errorPages
	log     *slog.Logger
}

func (a *stillsAPI) register(mux *http.ServeMux) {
	for _, lang := range phrase.Languages {
		mux.HandleFunc("GET /"+lang+"/stills/{slug}/{scene}", a.serve)
	}
}

func (a *stillsAPI) serve(w http.ResponseWriter, r *http.Request) {
	l, ok := a.course.Lesson(langOf(r), r.PathValue("slug"))
	i := -1
	if ok {
		l = played(a.log, l)
		i = slices.IndexFunc(l.Scenes, func(c *lesson.Scene) bool { return c.ID == r.PathValue("scene") && c.Guided() })
	}
	if i < 0 {
		a.errors.serve(w, r, http.StatusNotFound)
		return
	}
	p, err := a.cache.get(r.Context(), r.URL.Path, func() (*page, error) {
		played, err := a.runs.Trace(r.Context(), l.Scenes[i].Link)
		if err != nil {
			return nil, err
		}
		scene, err := withComparison(r.Context(), a.runs, l.Scenes[i])
		if err != nil {
			return nil, err
		}
		body, err := json.Marshal(l.Waypoints(scene, played.Events, a.phrases[l.Lang]))
		return &page{lang: l.Lang, html: body, contentType: "application/json"}, err
	})
	if err == nil {
		p.serve(w, r)
	} else if r.Context().Err() == nil {
		a.errors.serveFailure(w, r, "site: cannot draw a scene's stills", "lesson", l.Slug, "scene", l.Scenes[i].ID, "err", err)
	}
}
