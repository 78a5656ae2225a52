package site

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"lockstep/server/classroom/gradebook"
	"lockstep/server/course/lesson"
	"lockstep/server/course/progress"
	"lockstep/server/course/rounds"
	"lockstep/web/text/phrase"
)

// progressPages serves a learner's progress page and completion record, and routes the API
// that syncs progress between browsers.
type progressPages struct {
	course   *lesson.Course
	syncAPI  http.Handler // nil for none
	inMemory bool         // synced progress is lost when the server stops
	layout   *PageLayout
	errors   *ErrorPages
}

// progressView is the course outline that the browser fills in from its saved progress.
type progressView struct {
	Introduction  []lessonProgress // the rounds and the overview, which no completion record counts
	Lessons       []lessonProgress
	Phrases       string // JSON, for the page's script
	InMemory      bool
	RetentionDays string
	CodeMinutes   string
}

// HasRounds reports whether the introduction includes the rounds.
func (v *progressView) HasRounds() bool {
	return slices.ContainsFunc(v.Introduction, func(l lessonProgress) bool { return l.RoundKeys != "" })
}

// lessonProgress lists a lesson's browser storage keys, one per line.
type lessonProgress struct {
	*lesson.Lesson
	Number    int
	Answers   progressKeys
	Tasks     progressKeys // challenges and exercises
	RoundKeys string       // for the rounds, each line has the keys of one round, separated by tabs
}

// progressKeys are the keys behind one count. The optional ones count only once they are set.
type progressKeys struct{ Main, Optional string }

func (k *progressKeys) add(key string, optional bool) {
	if optional {
		k.Optional += key + "\n"
	} else {
		k.Main += key + "\n"
	}
}

// progressData is the data for the progress page.
type progressData struct {
	courseData
	Progress *progressView
}

var progressTemplate = NewPageTemplate[*progressData]("progress-summary.html", "progress.html")

// completionData is the data for a completion record.
type completionData struct {
	*progressData
	Record coursePart // the part that it covers
}

// HasSeveralRecords reports whether the course has several parts, each with its own record.
func (v *completionData) HasSeveralRecords() bool { return len(v.Parts()) > 1 }

var completionTemplate = NewPageTemplate[*completionData]("progress-summary.html", "completion.html")

func (pp *progressPages) register(mux *http.ServeMux) {
	if pp.syncAPI != nil {
		mux.Handle("POST /progress/{action}", pp.syncAPI)
	}
	for _, lang := range phrase.Languages {
		at := "GET /" + lang + "/progress"
		mux.HandleFunc(at, pp.serveProgress)
		mux.HandleFunc(at+"/completion", pp.serveCompletion)
	}
}

func (pp *progressPages) serveProgress(w http.ResponseWriter, r *http.Request) {
	v := pp.data(LangOf(r), "progress", "site.progress.title")
	v.Main = "progress"
	// The page is served without allowFraming, so other sites cannot frame it.
	progressTemplate.ServeUncached(w, v, http.StatusOK)
}

func (pp *progressPages) serveCompletion(w http.ResponseWriter, r *http.Request) {
	v := &completionData{progressData: pp.data(LangOf(r), "progress/completion", "site.progress.completion.title")}
	v.Main = "completion"
	if !v.selectRecord(r.URL.Query().Get("part")) {
		pp.errors.Serve(w, r, http.StatusNotFound)
		return
	}
	completionTemplate.ServeUncached(w, v, http.StatusOK)
}

func (pp *progressPages) data(lang, path, titleKey string) *progressData {
	v := pp.layout.View(lang, path)
	v.Title = v.Say(titleKey) + " · Lockstep"
	return &progressData{newCourseData(v, lessonEntries(pp.course, v.Phrases, lang)), pp.view(lang, v.Phrases)}
}

func (pp *progressPages) view(lang string, say phrase.Catalog) *progressView {
	v := &progressView{
		Phrases:       progressPhrases(say),
		InMemory:      pp.inMemory,
		RetentionDays: fmt.Sprint(progress.Retention.Hours() / 24),
		CodeMinutes:   fmt.Sprint(progress.CodeTTL.Minutes()),
	}
	if game := rounds.Front(pp.course, lang); game != nil {
		v.Introduction = append(v.Introduction, roundsProgress(game))
	}
	if l, ok := pp.course.Lesson(lang, lesson.OverviewSlug); ok {
		v.Introduction = append(v.Introduction, newLessonProgress(l, 0))
	}
	for i, l := range pp.course.Lessons(lang) {
		v.Lessons = append(v.Lessons, newLessonProgress(l, i+1))
	}
	return v
}

// newLessonProgress collects the storage keys of a lesson's questions and tasks, such as
// "lockstep.lesson.SLUG.answer.ID". A block that is collapsed or hidden is optional.
func newLessonProgress(l *lesson.Lesson, number int) lessonProgress {
	row := lessonProgress{Lesson: l, Number: number}
	prefix := "lockstep.lesson." + l.Slug
	for _, b := range slices.Concat(l.Blocks, gradebook.RetiredBlocks(l)) {
		switch part := b.Part.(type) {
		case *lesson.Predict, *lesson.Quiz:
			row.Answers.add(prefix+".answer."+b.ID, b.Folded)
		case *lesson.Challenge:
			row.Tasks.add(prefix+".challenge."+b.ID, b.Folded)
		case *lesson.Exercise:
			row.Tasks.add(prefix+".challenge."+b.ID, b.Folded || part.Hidden)
		}
	}
	return row
}

func roundsProgress(game *rounds.Game) lessonProgress {
	row := lessonProgress{Lesson: game.Lesson}
	for _, round := range game.Rounds {
		var keys []string
		for _, challenge := range round.Challenges {
			keys = append(keys, "lockstep.lesson."+challenge.Slug+".challenge."+challenge.ID)
		}
		row.RoundKeys += strings.Join(keys, "\t") + "\n"
	}
	return row
}

// progressPhrases returns the site.progress.* phrases as JSON, without that prefix.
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
func (v *completionData) selectRecord(id string) bool {
	parts := v.Parts()
	if id != "" {
		// The links to other languages must lead to the same part.
		for i := range v.Languages {
			v.Languages[i].Address += "?part=" + url.QueryEscape(id)
		}
	} else if len(parts) > 0 {
		id = parts[0].ID
	}

	v.Record = v.part(id)
	v.Progress.Introduction = nil
	v.Progress.Lessons = slices.DeleteFunc(v.Progress.Lessons, func(l lessonProgress) bool { return l.Part != id })
	return v.Record.ID == id
}
