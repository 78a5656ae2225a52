package site

import (
	"net/http"

	"lockstep/server/internal/classroom/classes"
	"lockstep/server/internal/classroom/gradebook"
	"lockstep/server/turns"
	"lockstep/web/phrase"
)

// learnerAPI lets a learner join a class, report progress, submit attempts and leave.
type learnerAPI struct {
	classes   *classes.Service
	outliner  *outliner
	grader    *attemptGrader
	responder *classResponder
	phrases   map[string]phrase.Catalog
}

func (a *learnerAPI) register(mux *http.ServeMux) error {
	for _, lang := range phrase.Languages {
		mux.Handle("POST /"+lang+"/classwork/{action}", a.responder.api(a.answer))
	}
	return nil
}

// membership describes a learner's own entry in a class.
type membership struct {
	classes.Credential
	Code     string   `json:"code"`
	Title    string   `json:"title"`
	Nickname string   `json:"nickname"`
	Summary  string   `json:"summary"`
	Ungraded []string `json:"ungraded"` // tasks that are only self-reported
}

// departure is the reply to "leave".
type departure struct {
	Repeat bool `json:"repeat,omitempty"` // a failover could undo the erasure
}

// answer handles POST /LANG/classwork/ACTION.
func (a *learnerAPI) answer(r *http.Request, request classRequest) (_ any, err error) {
	ctx, lang, address := r.Context(), langOf(r), turns.ClientID(r.RemoteAddr)
	outline := a.outliner.outline(lang, gradebook.SavedLessons(request.Saved)...)
	var member *classes.Member
	switch r.PathValue("action") {
	case "join":
		member, err = a.classes.Join(ctx, address, request.Code, request.Nickname)
	case "report":
		member, err = a.classes.Update(ctx, address, request.Credential, func(record *gradebook.Record) { record.Report(outline, request.Saved) })
	case "attempt":
		member, err = a.recordAttempt(r, outline.Task(request.Task), request)
	case "leave":
		return departure{a.classes.CanRollBack()}, a.classes.Leave(ctx, address, request.Credential)
	default:
		err = badRequest
	}
	if err != nil {
		return nil, err
	}
	record := member.Record
	m := membership{Credential: member.Credential, Code: string(member.Class.Code), Title: member.Class.Title, Nickname: record.Nickname, Ungraded: []string{}}
	for _, task := range outline.Tasks {
		if record.Status(task.Name()) == gradebook.SelfReported {
			m.Ungraded = append(m.Ungraded, task.Name())
		}
	}
	totals := record.Totals(outline)
	m.Summary = a.phrases[lang].Say("site.class.summary", "lessons", ratio(totals.Lessons, len(outline.Lessons)),
		"tasks", ratio(totals.Exercises+totals.Challenges, len(outline.TasksFor(record))))
	return m, nil
}

// recordAttempt grades an attempt and records it. It checks the token first, so that only a
// learner can make the server grade.
func (a *learnerAPI) recordAttempt(r *http.Request, task *gradebook.Task, request classRequest) (*classes.Member, error) {
	ctx, address := r.Context(), turns.ClientID(r.RemoteAddr)
	if _, err := a.classes.Update(ctx, address, request.Credential, func(*gradebook.Record) {}); err != nil {
		return nil, err
	}
	graded, err := a.grader.grade(ctx, langOf(r), task, request)
	if err != nil {
		return nil, err
	}
	return a.classes.Update(ctx, address, request.Credential, func(record *gradebook.Record) { record.AddGrade(task.Name(), graded.Grade) })
}
