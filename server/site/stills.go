package site

import (
	"encoding/json"
	"net/http"
	"slices"

	"lockstep/server/lesson"
	"lockstep/web/phrase"
)

// handleStills serves the static pictures of guided scenes, which are drawn on first request.
func (s *Site) handleStills() {
	cache := newPageCache()
	for _, lang := range phrase.Languages {
		s.mux.HandleFunc("GET /"+lang+"/stills/{slug}/{scene}", func(w http.ResponseWriter, r *http.Request) {
			l, ok := s.config.Course.Lesson(lang, r.PathValue("slug"))
			i := -1
			if ok {
				l = played(s.config.Log, l)
				i = slices.IndexFunc(l.Scenes, func(c *lesson.Scene) bool { return c.ID == r.PathValue("scene") && c.Guided() })
			}
			if i < 0 {
				s.errors.serve(w, r, http.StatusNotFound)
				return
			}
			p, err := cache.get(r.Context(), r.URL.Path, func() (*page, error) {
				played, err := s.config.Runs.Trace(r.Context(), l.Scenes[i].Link)
				if err != nil {
					return nil, err
				}
				scene, err := withComparison(r.Context(), s.config.Runs, l.Scenes[i])
				if err != nil {
					return nil, err
				}
				body, err := json.Marshal(l.Waypoints(scene, played.Events, s.config.Phrases[l.Lang]))
				return &page{lang: l.Lang, html: body, contentType: "application/json"}, err
			})
			if err == nil {
				p.serve(w, r)
			} else if r.Context().Err() == nil {
				s.errors.serveFailure(w, r, "site: cannot draw a scene's stills", "lesson", l.Slug, "scene", l.Scenes[i].ID, "err", err)
			}
		})
	}
}
