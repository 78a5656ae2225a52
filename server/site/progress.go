package site

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"

	"lockstep/server/internal/progress"
	"lockstep/server/lesson"
	"lockstep/web/phrase"
)

// progressView is the course outline that the browser fills in from its saved progress.
type progressView struct {
	Lessons       []lessonProgress
	Phrases       string // JSON, for the page's script
	InMemory      bool
	RetentionDays string
	CodeMinutes   string
}

// lessonProgress lists a lesson's browser storage keys, one per line.
type lessonProgress struct {
	*lesson.Lesson
	Number     int
	AnswerKeys string
	TaskKeys   string // challenges and exercises
}

func (s *Site) handleProgress() error {
	if s.config.Progress != nil {
		s.mux.Handle("POST /progress/{action}", s.csrf.Handler(s.config.Progress))
	}
	for _, p := range []struct{ path, name, title string }{
		{"progress", "progress", "site.progress.title"},
		{"progress/completion", "completion", "site.progress.completion.title"},
	} {
		t, err := parseTemplates("progress-summary.html", p.name+".html")
		if err != nil {
			return err
		}
		for _, lang := range phrase.Languages {
			s.mux.HandleFunc("GET /"+lang+"/"+p.path, func(w http.ResponseWriter, r *http.Request) {
				v := s.layout.view(lang, p.path)
				v.Main, v.Title, v.Progress = p.name, v.Say(p.title)+" · Lockstep", s.progressView(lang)
				v.Course = s.lessonEntries(lang, "")
				if p.name == "completion" && !v.selectRecord(r.URL.Query().Get("part")) {
					s.errors.serve(w, r, http.StatusNotFound)
					return
				}
				serveUncached(w, t, v, http.StatusOK) // served without allowFraming, so other sites cannot frame this page
			})
			s.mux.HandleFunc("GET /"+lang+"/"+p.path+"/{$}", func(w http.ResponseWriter, r *http.Request) {
				redirect(w, r, "../"+p.name, http.StatusMovedPermanently)
			})
		}
	}
	return nil
}

func (s *Site) progressView(lang string) *progressView {
	v := &progressView{
		Phrases:       progressPhrases(s.config.Phrases[lang]),
		InMemory:      s.config.InMemory,
		RetentionDays: fmt.Sprint(progress.Retention.Hours() / 24),
		CodeMinutes:   fmt.Sprint(progress.CodeTTL.Minutes()),
	}
	for i, l := range s.config.Course.Lessons(lang) {
		row, prefix := lessonProgress{Lesson: l, Number: i + 1}, "lockstep.lesson."+l.Slug
		for _, b := range l.Blocks {
			switch b.Part.(type) {
			case *lesson.Predict, *lesson.Quiz:
				row.AnswerKeys += prefix + ".answer." + b.ID + "\n"
			case *lesson.Challenge, *lesson.Exercise:
				row.TaskKeys += prefix + ".challenge." + b.ID + "\n"
			}
		}
		v.Lessons = append(v.Lessons, row)
	}
	return v
}

func progressPhrases(catalog phrase.Catalog) string {
	phrases := make(map[string]string)
	for key, text := range catalog {
		if name, ok := strings.CutPrefix(key, "site.progress."); ok {
			phrases[name] = strings.ReplaceAll(text, "{limit}", fmt.Sprint(progress.MaxBytes>>10))
		}
	}
	encoded, _ := json.Marshal(phrases) // strings always encode
	return string(encoded)
}
