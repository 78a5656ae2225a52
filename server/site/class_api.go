package site

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"strings"

	"lockstep/server/attempt"
	"lockstep/server/internal/checking/jobqueue"
	"lockstep/server/internal/classroom/classes"
	"lockstep/server/internal/classroom/gradebook"
	"lockstep/server/turns"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
)

// classRequest is the body of a learner's request. It has no field for a result: the server
// itself grades the submitted program or run.
type classRequest struct {
	classes.Credential // for "report", "attempt" and "leave"

	Code     string            `json:"code"`     // for "join"
	Nickname string            `json:"nickname"` // for "join"
	Saved    map[string]string `json:"saved"`    // for "report": entries of localStorage

	Task   string `json:"task"`   // for "attempt": LESSON/ID
	Source string `json:"source"` // the program submitted for an exercise
	Link   string `json:"link"`   // the run submitted for a challenge
	Offer  *bool  `json:"offer"`  // in a room: whether the presenter may show the attempt's run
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

// api decodes a request and encodes its reply or its error.
func (p *classPages) api(answer func(*http.Request, classRequest) (any, error)) http.Handler {
	return p.csrf.Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r = jobqueue.Track(w, r)
		var request classRequest
		err := json.NewDecoder(http.MaxBytesReader(w, r.Body, maxProgramRequest)).Decode(&request)
		var reply any
		if _, tooLarge := errors.AsType[*http.MaxBytesError](err); tooLarge {
			err = classes.TooLarge
		} else if err != nil {
			err = badRequest
		} else {
			reply, err = answer(r, request)
		}
		p.reply(w, r, reply, err)
	}))
}

func (p *classPages) reply(w http.ResponseWriter, r *http.Request, reply any, err error) {
	if err != nil {
		status, code, message := p.explain(r, err)
		jobqueue.Respond(w, r, status, map[string]string{"error": string(code), "message": message})
		return
	}
	jobqueue.Respond(w, r, http.StatusOK, reply)
}

// departure is the reply to "leave".
type departure struct {
	Repeat bool `json:"repeat,omitempty"` // a failover could undo the erasure
}

// answerLearner handles POST /LANG/classwork/ACTION.
func (p *classPages) answerLearner(r *http.Request, request classRequest) (_ any, err error) {
	ctx, lang, address := r.Context(), langOf(r), turns.ClientID(r.RemoteAddr)
	outline := p.outline(lang, gradebook.SavedLessons(request.Saved)...)
	var member *classes.Member
	switch r.PathValue("action") {
	case "join":
		member, err = p.classes.Join(ctx, address, request.Code, request.Nickname)
	case "report":
		member, err = p.classes.Update(ctx, address, request.Credential, func(record *gradebook.Record) { record.Report(outline, request.Saved) })
	case "attempt":
		member, err = p.recordAttempt(r, outline.Task(request.Task), request)
	case "leave":
		return departure{p.classes.CanRollBack()}, p.classes.Leave(ctx, address, request.Credential)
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
	m.Summary = p.config.Phrases[lang].Say("site.class.summary", "lessons", ratio(totals.Lessons, len(outline.Lessons)),
		"tasks", ratio(totals.Exercises+totals.Challenges, len(outline.TasksFor(record))))
	return m, nil
}

// recordAttempt grades an attempt and records it. It checks the token first, so that only a
// learner can make the server grade.
func (p *classPages) recordAttempt(r *http.Request, task *gradebook.Task, request classRequest) (*classes.Member, error) {
	ctx, address := r.Context(), turns.ClientID(r.RemoteAddr)
	if _, err := p.classes.Update(ctx, address, request.Credential, func(*gradebook.Record) {}); err != nil {
		return nil, err
	}
	graded, err := p.grade(ctx, langOf(r), task, request)
	if err != nil {
		return nil, err
	}
	return p.classes.Update(ctx, address, request.Credential, func(record *gradebook.Record) { record.AddGrade(task.Name(), graded.Grade) })
}

// gradedAttempt is a grade with the run that explains it.
type gradedAttempt struct {
	gradebook.Grade
	link string // empty if there is no trace
	at   trace.Time
}

// grade judges a learner's program or run.
func (s *Site) grade(ctx context.Context, lang string, task *gradebook.Task, request classRequest) (graded gradedAttempt, err error) {
	switch {
	case task == nil:
		return graded, badRequest
	case task.Disabled():
		return graded, noPrograms
	case task.Exercise != nil:
		return s.gradeExercise(ctx, lang, task, request.Source)
	}
	linked, err := run.Parse(request.Link)
	if err != nil {
		return graded, badRequest
	}
	if task.Challenge.Breach(linked) != nil {
		return graded, nil
	}
	played, err := s.config.Runs.Trace(ctx, request.Link)
	if _, invalid := errors.AsType[*scenario.InputError](err); invalid || errors.Is(err, run.ErrVersion) {
		return graded, badRequest
	} else if err != nil {
		return graded, err
	}
	graded.Passed = attempt.Judge(s.config.Phrases[lang], task.Challenge, linked, played.Events).Met
	graded.link, graded.at = request.Link, keyMoment(played.Events)
	return graded, nil
}

func (s *Site) gradeExercise(ctx context.Context, lang string, task *gradebook.Task, source string) (graded gradedAttempt, err error) {
	switch trimmed := strings.TrimSpace(source); {
	case len(source) > run.MaxProgram:
		return graded, classes.TooLarge
	case trimmed == "":
		return graded, badRequest
	case trimmed == strings.TrimSpace(task.Exercise.Solution):
		return graded, sampleSolution
	}
	program, err := s.exercises.grade(ctx, lang, task.Exercise, source)
	graded.Grade = program.Grade
	if shown := program.Reply.Run; shown != nil {
		graded.link, graded.at = shown.Link, shown.At
	}
	return graded, err
}
