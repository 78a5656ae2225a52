package site

import (
	"context"
	"errors"
	"html/template"
	"net/http"

	"lockstep/server/lesson"
	"lockstep/sim/run"
	"lockstep/web/phrase"
	"lockstep/web/scene"
	"lockstep/web/tree"
)

// handleEmbeds serves a compact player for iframes. The last path segment is the
// fragment of a playground link, which selects the run and the time.
func (s *Site) handleEmbeds() error {
	t, err := parseTemplates("embed.html")
	if err != nil {
		return err
	}
	for _, lang := range phrase.Languages {
		s.mux.HandleFunc("GET /"+lang+"/embed/{fragment}", func(w http.ResponseWriter, r *http.Request) {
			p, err := s.renderEmbed(r.Context(), t, lang, r.PathValue("fragment"))
			s.serveRunPage(w, r, p, err)
		})
	}
	return nil
}

func (s *Site) renderEmbed(ctx context.Context, t *template.Template, lang, fragment string) (*page, error) {
	branches, position, err := tree.Parse(fragment)
	if errors.Is(err, tree.ErrVersion) {
		return nil, run.ErrVersion
	}
	if err != nil {
		return nil, run.ErrLink
	}
	r := s.config.Library.Pin(branches.Branches()[branches.Current()].Run)
	shown := &lesson.Scene{ID: "scene-1", Run: *r, Link: s.config.Library.Link(r), Title: r.Scenario, Lang: lang, Start: position.At, Detail: scene.DetailKeys}
	played, err := s.config.Runs.Trace(ctx, shown.Link)
	if err != nil {
		return nil, err
	}
	if definition, err := s.config.Library.Resolve(r); err == nil {
		shown.Title = definition.Title(lang)
	}
	noSource := func(string) (string, bool) { return "", false }
	figure, err := lesson.StandaloneFigure(shown, played.Events, lesson.Options{Phrases: s.config.Phrases, Source: noSource})
	if err != nil {
		return nil, err
	}
	v := s.layout.view(lang, "embed/")
	v.Title, v.Main, v.Viewer = shown.Title+" · Lockstep", "embed", s.layout.viewerIn(lang)
	v.Run = &runView{Title: shown.Title, Figure: figure, Notice: s.upgradeNotice(lang, r)}
	return renderPage(t, v)
}
