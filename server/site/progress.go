package site

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"lockstep/server/internal/course/retired"
	"lockstep/server/internal/progress"
	"lockstep/server/lesson"
	"lockstep/web/phrase"
)

// progressPages serves a learner's progress page and completion record, and routes the API
// that syncs progress between browsers.
type progressPages struct {
	course   *lesson.Course
	syncAPI  http.Handler // nil for none
	inMemory bool         // synced progress is lost when the server stops
	csrf     *http.CrossOriginProtection
	layout   *pageLayout
	errors   *errorPages
}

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
	Number      int
	AnswerKeys  string
	RetiredKeys string // questions that count only if they were answered
	TaskKeys    string // challenges and exercises
}

func (pp *progressPages) register(mux *http.ServeMux) error {
	if pp.syncAPI != nil {
		mux.Handle("POST /progress/{action}", pp.csrf.Handler(pp.syncAPI))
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
			mux.HandleFunc("GET /"+lang+"/"+p.path, func(w http.ResponseWriter, r *http.Request) {
				v := pp.layout.view(lang, p.path)
				v.Main, v.Title, v.Progress = p.name, v.Say(p.title)+" · Lockstep", pp.view(lang, v.phrases)
				v.Course = lessonEntries(pp.course, v.phrases, lang, "")
				if p.name == "completion" && !v.selectRecord(r.URL.Query().Get("part")) {
					pp.errors.serve(w, r, http.StatusNotFound)
					return
				}
				serveUncached(w, t, v, http.StatusOK) // served without allowFraming, so other sites cannot frame this page
			})
			mux.Handle("GET /"+lang+"/"+p.path+"/{$}", movedTo("../"+p.name))
		}
	}
	return nil
}

func (pp *progressPages) view(lang string, say phrase.Catalog) *progressView {
	v := &progressView{
		Phrases:       progressPhrases(say),
		InMemory:      pp.inMemory,
		RetentionDays: fmt.Sprint(progress.Retention.Hours() / 24),
		CodeMinutes:   fmt.Sprint(progress.CodeTTL.Minutes()),
	}
	for i, l := range pp.course.Lessons(lang) {
		row, prefix := lessonProgress{Lesson: l, Number: i + 1}, "lockstep.lesson."+l.Slug
		for _, b := range l.Blocks {
			switch b.Part.(type) {
			case *lesson.Predict, *lesson.Quiz:
				row.AnswerKeys += prefix + ".answer." + b.ID + "\n"
			case *lesson.Challenge, *lesson.Exercise:
				row.TaskKeys += prefix + ".challenge." + b.ID + "\n"
			}
		}
		for _, b := range retired.Blocks(l) {
			row.RetiredKeys += prefix + ".answer." + b.ID + "\n"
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

// selectRecord limits the completion record to the course part in ?part=, or else to the first
// part. It reports false if there is no such part.
func (v *view) selectRecord(id string) bool {
	parts := v.Parts()
	if id != "" {
		for i := range v.Languages {
			v.Languages[i].Address += "?part=" + url.QueryEscape(id)
		}
	} else if len(parts) > 0 {
		id = parts[0].ID
	}
	v.Record = v.part(id)
	v.Progress.Lessons = slices.DeleteFunc(v.Progress.Lessons, func(l lessonProgress) bool { return l.Part != id })
	return v.Record.ID == id
}
