package site

import (
	"net/http"
	"strings"
	"sync"

	"lockstep/docs"
	"lockstep/server/internal/manual"
)

// manualPages serves the manual at /docs/. The first request renders all its pages.
type manualPages struct {
	layout *pageLayout
	errors *errorPages
}

// manualData is the data for manual.html.
type manualData struct {
	*view
	Topic  manual.Page
	Index  manual.Page
	Titles map[string]string // by slug
}

var manualTemplate = newPageTemplate[*manualData]("manual.html")

func (m *manualPages) register(mux *http.ServeMux) {
	load := sync.OnceValues(m.render)
	mux.Handle("GET /docs", movedTo("docs/"))
	mux.HandleFunc("GET /docs/{topic...}", func(w http.ResponseWriter, r *http.Request) {
		pages, err := load()
		if err != nil {
			m.errors.serveFailure(w, r, "site: cannot render the manual", "err", err)
			return
		}
		p, ok := pages[strings.TrimSuffix(r.PathValue("topic"), ".md")]
		if !ok {
			m.errors.serve(w, r, http.StatusNotFound)
			return
		}
		p.serve(w, r)
	})
}

func (m *manualPages) render() (map[string]*page, error) {
	topics, err := manual.Load(docs.FS)
	if err != nil {
		return nil, err
	}
	titles := make(map[string]string)
	for _, topic := range topics {
		titles[topic.Slug] = topic.Title
	}
	pages := make(map[string]*page)
	for _, topic := range topics {
		// The manual is not translated, so the language links lead to the home page.
		v := m.layout.view("en", "")
		v.Title, v.Main, v.Canonical = topic.Title+" · Lockstep", "manual", "docs/"+topic.Slug
		if pages[topic.Slug], err = manualTemplate.render(&manualData{v, topic, topics[0], titles}); err != nil {
			return nil, err
		}
	}
	for old, current := range manual.Merged {
		pages[old] = pages[current]
	}
	return pages, nil
}
