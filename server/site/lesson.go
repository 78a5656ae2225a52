package site

import (
	"html/template"
	"log/slog"
	"net/http"
	"net/url"
	"sync"

	"lockstep/server/internal/course/rounds"
	"lockstep/server/lesson"
	"lockstep/web/phrase"
)

// lessonPages serves the lessons, their images and the cheat sheet.
type lessonPages struct {
	course *lesson.Course
	layout *pageLayout
	errors *errorPages
	log    *slog.Logger
}

// register routes the lessons' pages, each of which is rendered on its first request.
func (lp *lessonPages) register(mux *http.ServeMux) error {
	t, err := parseTemplates("lesson.html", "part-end.html")
	if err != nil {
		return err
	}
	for _, lang := range phrase.Languages {
		var pages sync.Map // *lazyPage by slug
		withLesson := func(serve func(http.ResponseWriter, *http.Request, *lesson.Lesson)) http.HandlerFunc {
			return func(w http.ResponseWriter, r *http.Request) {
				if l, ok := lp.course.Lesson(lang, r.PathValue("slug")); ok && !l.IsReference() {
					serve(w, r, l)
				} else {
					lp.errors.serve(w, r, http.StatusNotFound)
				}
			}
		}
		mux.Handle("GET /"+lang+"/lesson/{slug}", withLesson(func(w http.ResponseWriter, r *http.Request, l *lesson.Lesson) {
			if game := rounds.Of(l); game != nil {
				redirect(w, r, url.PathEscape(l.Slug)+"/"+game.Challenges()[0].ID, http.StatusFound)
				return
			}
			p, _ := pages.LoadOrStore(l.Slug, lp.page(t, lang, l))
			p.(*lazyPage).ServeHTTP(w, r)
		}))
		mux.Handle("GET /"+lang+"/lesson/{slug}/{$}", withLesson(func(w http.ResponseWriter, r *http.Request, l *lesson.Lesson) {
			redirect(w, r, "../"+url.PathEscape(l.Slug), http.StatusMovedPermanently)
		}))
	}
	mux.HandleFunc("GET /media/{name}", lp.serveMedia)
	return lp.registerReferences(mux)
}

func (lp *lessonPages) page(t *template.Template, lang string, l *lesson.Lesson) *lazyPage {
	return lazyView(lp.errors, t, l.Slug, func() (*view, error) {
		if _, err := l.Played(); err != nil {
			return nil, err
		}
		if err := lp.playPredictions(lang, l); err != nil {
			return nil, err
		}
		return lp.view(lang, played(lp.log, l)), nil
	})
}

func (lp *lessonPages) view(lang string, l *lesson.Lesson) *view {
	v := lp.layout.view(lang, "lesson/"+l.Slug)
	v.Title = l.Title + " · Lockstep"
	v.Description = l.Summary
	v.Canonical = l.Lang + "/lesson/" + l.Slug
	v.Translations = v.translationsOf(l)
	v.Main, v.Course = "lesson", lessonEntries(lp.course, v.phrases, lang, l.Slug)
	v.Lesson, v.Untranslated = l, l.TextLang != lang
	v.Score = lp.scoreAfter(lang, l)
	if len(l.Blocks) > 0 {
		// The player uses the lesson's language, which may differ from the page's.
		v.Viewer = lp.layout.viewerIn(l.Lang)
	}
	return v
}
