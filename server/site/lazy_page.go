package site

import (
	"fmt"
	"html/template"
	"net/http"
	"strings"
	"sync"

	"lockstep/web/phrase"
)

// lazyPage is a page that its first request renders, in one or all languages.
type lazyPage struct {
	site   *Site
	name   string                          // the page's name in log messages
	render func() (translatedPages, error) // called with mu held

	mu    sync.Mutex
	pages map[string]*page // by language; nil until a rendering is complete
}

// translatedPages holds one page by language.
type translatedPages struct {
	pages    map[string]*page
	complete bool // no result is missing, so the pages can be cached
}

// lazyView returns a page in one language, whose data comes from build.
func (s *Site) lazyView(t *template.Template, name string, build func() (*view, error)) *lazyPage {
	return &lazyPage{site: s, name: name, render: func() (translatedPages, error) {
		v, err := build()
		if err != nil {
			return translatedPages{}, err
		}
		p, err := renderPage(t, v)
		return translatedPages{pages: map[string]*page{v.Lang: p}, complete: true}, err
	}}
}

// get returns the pages, rendering them if necessary. Errors and incomplete results are not
// cached, since the pool replaces a failed engine and a retry may succeed.
func (p *lazyPage) get() (map[string]*page, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.pages != nil {
		return p.pages, nil
	}
	result, err := p.render()
	if err == nil && result.complete {
		p.pages = result.pages
	}
	return result.pages, err
}

// ServeHTTP serves the page in the language of the path.
func (p *lazyPage) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	pages, err := p.get()
	if err != nil {
		p.site.config.Log.Error("site: the page "+p.name+" cannot be shown", "err", err)
		p.site.serveError(w, r, http.StatusInternalServerError)
		return
	}
	lang, _, _ := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")
	pages[lang].serve(w, r)
}

// renderEach renders NAME.html in every language, calling fill to supply its data. name is
// also the page's path and part of its phrase keys.
func (s *Site) renderEach(name string, fill func(*view)) (map[string]*page, error) {
	t, err := parseTemplates(name + ".html")
	if err != nil {
		return nil, err
	}
	pages := make(map[string]*page)
	for _, lang := range phrase.Languages {
		v := s.view(lang, name)
		v.phrases = withNonBreakingUnits(v.phrases)
		fill(v)
		v.Title = v.Say("site."+name) + " · Lockstep"
		v.Description = v.Say("site." + name + ".link")
		v.Main, v.Canonical, v.Translations = name, lang+"/"+name, v.Languages
		if pages[lang], err = renderPage(t, v); err != nil {
			return nil, fmt.Errorf("page %s/%s: %w", lang, name, err)
		}
	}
	return pages, nil
}
