package site

import (
	"context"
	"errors"
)

// renderHome renders the home page in one language. The lessons stay reachable if the scene
// cannot be simulated.
func (s *Site) renderHome(lang string) (translatedPages, error) {
	t, err := parseTemplates("course.html", "home-scene.html", "home-symptoms.html")
	if err != nil {
		return translatedPages{}, err
	}
	runs, err := s.playHomeRuns(context.Background())
	result := translatedPages{pages: make(map[string]*page), complete: err == nil || errors.Is(err, errNoHomeScene)}
	if !result.complete {
		s.config.Log.Error("site: cannot play the home page's scene", "err", err)
	}
	v := s.layout.view(lang, "")
	v.Title = "Lockstep · " + v.Say("site.course")
	v.Description = v.Say("site.course.lede")
	v.Main, v.Course = "course", s.lessonEntries(lang, "")
	v.Canonical, v.Translations = lang+"/", v.Languages
	if runs != nil {
		v.Home, v.Viewer = v.homeScene(runs), s.layout.viewerIn(lang)
	}
	result.pages[lang], err = renderPage(t, v)
	return result, err
}
