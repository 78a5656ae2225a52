package site

import (
	"html/template"
	"net/http"
	"net/url"
	"slices"
	"sync"

	"lockstep/server/lesson"
	"lockstep/web/phrase"
)

// handleLessons routes the lessons' pages, each of which is rendered on its first request.
func (s *Site) handleLessons() error {
	t, err := parseTemplates("lesson.html", "part-end.html")
	if err != nil {
		return err
	}
	for _, lang := range phrase.Languages {
		var pages sync.Map // *lazyPage by slug
		withLesson := func(serve func(http.ResponseWriter, *http.Request, *lesson.Lesson)) http.HandlerFunc {
			return func(w http.ResponseWriter, r *http.Request) {
				if l, ok := s.config.Course.Lesson(lang, r.PathValue("slug")); ok && !l.IsCheatSheet() {
					serve(w, r, l)
				} else {
					s.errors.serve(w, r, http.StatusNotFound)
				}
			}
		}
		s.mux.Handle("GET /"+lang+"/lesson/{slug}", withLesson(func(w http.ResponseWriter, r *http.Request, l *lesson.Lesson) {
			p, _ := pages.LoadOrStore(l.Slug, s.lessonPage(t, lang, l))
			p.(*lazyPage).ServeHTTP(w, r)
		}))
		s.mux.Handle("GET /"+lang+"/lesson/{slug}/{$}", withLesson(func(w http.ResponseWriter, r *http.Request, l *lesson.Lesson) {
			redirect(w, r, "../"+url.PathEscape(l.Slug), http.StatusMovedPermanently)
		}))
	}
	return nil
}

func (s *Site) lessonPage(t *template.Template, lang string, l *lesson.Lesson) *lazyPage {
	return lazyView(s.errors, t, l.Slug, func() (*view, error) {
		for _, shown := range s.shownLessons(lang, l) {
			if _, err := shown.Played(); err != nil {
				return nil, err
			}
		}
		return s.lessonView(lang, played(s.config.Log, l)), nil
	})
}

// shownLessons returns the lessons whose runs l's page depends on: l itself, or all lessons in
// its part of the course if the page ends with that part's score.
func (s *Site) shownLessons(lang string, l *lesson.Lesson) []*lesson.Lesson {
	all := s.config.Course.Lessons(lang)
	if !endsPart(all, l) {
		return []*lesson.Lesson{l}
	}
	return slices.DeleteFunc(all, func(other *lesson.Lesson) bool { return other.Part != l.Part })
}
