package site

import (
	"lockstep/server/internal/tutor/model"
	"lockstep/web/phrase"
)

// handleModel adds the language model's routes, if one is configured.
func (s *Site) handleModel() {
	c := &s.config
	if c.Model == nil {
		return
	}
	for _, lang := range phrase.Languages {
		s.mux.Handle("POST /"+lang+"/ask/model", c.Model.Handler(model.Site{
			Lang: lang, Phrases: c.Phrases[lang], Library: c.Library, Runs: c.Runs, Resolve: s.askContext, Log: c.Log,
		}))
	}
}
