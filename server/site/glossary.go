package site

import (
	"html/template"
	"strings"

	"lockstep/server/glossary"
	"lockstep/web/phrase"
)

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

// handleGlossary routes the glossary in every language.
func (s *Site) handleGlossary() error {
	t, err := parseTemplates("glossary.html")
	if err != nil {
		return err
	}
	for _, lang := range phrase.Languages {
		s.mux.Handle("GET /"+lang+"/glossary", lazyView(s.errors, t, "glossary", func() (*view, error) {
			v := s.layout.view(lang, "glossary")
			v.Glossary = s.glossary(lang)
			v.Title, v.Description = v.Say("glossary.title")+" · Lockstep", v.Say("glossary.lede")
			v.Main, v.Canonical, v.Translations = "glossary", lang+"/glossary", v.Languages
			return v, nil
		}))
	}
	return nil
}

func (s *Site) glossary(lang string) *glossaryView {
	english := make(map[string]string)
	for _, l := range s.config.Glossary.Letters(phrase.Languages[0]) {
		for _, e := range l.Entries {
			english[e.ID] = e.Name
		}
	}
	x := &glossaryView{}
	for _, l := range s.config.Glossary.Letters(lang) {
		letter := letterView{Name: l.Name}
		for _, e := range l.Entries {
			t := termView{ID: e.ID, Name: e.Name, Means: e.Means, Lesson: s.termLesson(lang, e)}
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
func (s *Site) termLesson(lang string, e *glossary.Entry) *lessonLink {
	l, ok := s.config.Course.Lesson(lang, e.Lesson)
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
