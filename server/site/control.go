package site

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"sync"

	"lockstep/server/lesson"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/phrase"
)

// cachedControl holds the results of one control, which are computed on first request.
type cachedControl struct {
	lesson *lesson.Lesson
	scene  int // index in lesson.Scenes

	mu   sync.Mutex
	body []byte // JSON; nil until computed. Failures are not cached.
}

// handleControls serves the results of the course's controls.
func (s *Site) handleControls() {
	for _, lang := range phrase.Languages {
		var controls sync.Map // *cachedControl by *lesson.Scene
		s.mux.HandleFunc("GET /"+lang+"/control/{slug}/{scene}", func(w http.ResponseWriter, r *http.Request) {
			l, ok := s.config.Course.Lesson(lang, r.PathValue("slug"))
			i := -1
			if ok {
				i = slices.IndexFunc(l.Scenes, func(c *lesson.Scene) bool { return c.ID == r.PathValue("scene") && c.Control != nil })
			}
			if i < 0 {
				s.errors.serve(w, r, http.StatusNotFound)
				return
			}
			control, _ := controls.LoadOrStore(l.Scenes[i], &cachedControl{lesson: l, scene: i})
			body, err := s.controlResults(r.Context(), control.(*cachedControl))
			if err != nil {
				if r.Context().Err() == nil {
					s.config.Log.Error("site: cannot compute a lesson's control", "lesson", r.PathValue("slug"), "scene", r.PathValue("scene"), "err", err)
				}
				s.errors.serve(w, r, http.StatusInternalServerError)
				return
			}
			w.Header().Set("Content-Type", "application/json")
			w.Header().Set("Cache-Control", "no-cache")
			w.Write(body)
		})
	}
}

func (s *Site) controlResults(ctx context.Context, c *cachedControl) ([]byte, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.body != nil {
		return c.body, nil
	}
	l, err := c.lesson.Played()
	if err != nil {
		return nil, err
	}
	results, err := l.Scenes[c.scene].ControlResults(lesson.Options{
		Phrases: s.config.Phrases, Link: s.config.Library.Link,
		Play: func(r *run.Run) ([]trace.Event, error) {
			played, err := s.config.Runs.Trace(ctx, s.config.Library.Link(r))
			return played.Events, err
		},
	})
	if err != nil {
		return nil, err
	}
	c.body, err = json.Marshal(results)
	return c.body, err
}
