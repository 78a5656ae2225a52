package site

import (
	"html/template"
	"net/http"
	"slices"
	"strings"

	"lockstep/server/lesson"
)

// shownLessons returns the lessons whose runs l's page depends on: l itself, or all lessons in
// its part of the course if the page ends with that part's score.
func (s *Site) shownLessons(lang string, l *lesson.Lesson) []*lesson.Lesson {
	all := s.config.Course.Lessons(lang)
	if !endsPart(all, l) {
		return []*lesson.Lesson{l}
	}
	return slices.DeleteFunc(all, func(other *lesson.Lesson) bool { return other.Part != l.Part })
}

// needsPlaying reports whether l's page depends on runs that were not simulated at start-up.
func (s *Site) needsPlaying(lang string, l *lesson.Lesson) bool {
	return slices.ContainsFunc(s.shownLessons(lang, l), (*lesson.Lesson).Deferred)
}

// deferLesson arranges for l's page to be rendered on its first request.
func (s *Site) deferLesson(t *template.Template, lang string, l *lesson.Lesson) {
	render := func() (translatedPages, error) {
		for _, shown := range s.shownLessons(lang, l) {
			if _, err := shown.Played(); err != nil {
				return translatedPages{}, err
			}
		}
		p, err := renderPage(t, s.lessonView(lang, s.played(l)))
		return translatedPages{pages: map[string]*page{lang: p}, complete: true}, err
	}
	s.deferred[lang+"/lesson/"+l.Slug] = &lazyPage{site: s, name: l.Slug, render: render}
}

func (s *Site) serveLesson(w http.ResponseWriter, r *http.Request) {
	if p := s.deferred[strings.TrimPrefix(r.URL.Path, "/")]; p != nil {
		p.ServeHTTP(w, r)
	} else {
		s.servePage(w, r)
	}
}

// played returns l with the correct answers of its predictions. If its runs fail, it logs
// that and leaves those predictions without a correct answer.
func (s *Site) played(l *lesson.Lesson) *lesson.Lesson {
	played, err := l.Played()
	if err != nil {
		s.config.Log.Error("site: cannot play a lesson's scenes", "lesson", l.Slug, "err", err)
	}
	return played
}
