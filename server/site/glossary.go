package site

import (
	"html/template"
	"net/http"
	"strings"

	"lockstep/server/glossary"
	"lockstep/server/lesson"
	"lockstep/web/phrase"
)

// glossaryPage serves the glossary.
type glossaryPage struct {
	glossary *glossary.Glossary
	course   *lesson.Course
	layout   *pageLayout
	errors   *errorPages
}

// glossaryView is the data for glossary.html.
type glossaryView struct{ Letters []letterView }

// letterView holds the terms under one initial.
type letterView struct {
	Name  string
	Terms []termView
}

// termView is a term in the page's language.
type termView struct {
	ID, Name, Means string
	English         string // the English name, if it differs
	Lesson          *lessonLink
}

// lessonLink is a link to a lesson or one of its headings.
type lessonLink struct {
	Title   string
	Address template.URL
	Lang    string // the lesson's language, if it differs from the page's
}

// glossaryData is the data for the glossary page.
type glossaryData struct {
	*view
	Glossary *glossaryView
}

var glossaryTemplate = newPageTemplate[*glossaryData]("glossary.html")

func (g *glossaryPage) register(mux *http.ServeMux) {
	for _, lang := range phrase.Languages {
		mux.Handle("GET /"+lang+"/glossary", lazyView(g.errors, glossaryTemplate, "glossary", func() (*glossaryData, error) {
			v := g.layout.view(lang, "glossary")
			v.HasAsk, v.Searches = true, true
			v.Title, v.Description = v.Say("glossary.title")+" · Lockstep", v.Say("glossary.lede")
			v.Main, v.Canonical, v.Translations = "glossary", lang+"/glossary", v.Languages
			return &glossaryData{v, g.view(lang)}, nil
		}))
	}
}

func (g *glossaryPage) view(lang string) *glossaryView {
	english := make(map[string]string)
	for _, l := range g.glossary.Letters(phrase.Languages[0]) {
		for _, e := range l.Entries {
			english[e.ID] = e.Name
		}
	}
	x := &glossaryView{}
	for _, l := range g.glossary.Letters(lang) {
		letter := letterView{Name: l.Name}
		for _, e := range l.Entries {
			t := termView{ID: e.ID, Name: e.Name, Means: e.Means, Lesson: g.termLesson(lang, e)}
			if !strings.EqualFold(english[e.ID], e.Name) {
				t.English = english[e.ID]
			}
			letter.Terms = append(letter.Terms, t)
		}
		x.Letters = append(x.Letters, letter)
	}
	return x
}

// termLesson links to the lesson that explains a term. It returns nil if the course lacks that
// lesson.
func (g *glossaryPage) termLesson(lang string, e *glossary.Entry) *lessonLink {
	l, ok := g.course.Lesson(lang, e.Lesson)
	if !ok {
		return nil
	}
	a := &lessonLink{Title: l.Title, Address: template.URL("lesson/" + l.Slug)}
	if e.Heading != "" {
		a.Address += template.URL("#" + e.Heading)
	}
	if l.Lang != lang {
		a.Lang = l.Lang
	}
	return a
}
