package site

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"strings"

	"lockstep/server/attempt"
	"lockstep/server/internal/classroom/classes"
	"lockstep/server/internal/classroom/gradebook"
	"lockstep/server/internal/course/grading"
	"lockstep/server/turns"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
)

// classRequest is the body of a learner's request. It has no field for a result: the server
// itself grades the submitted program or run.
type classRequest struct {
	Code     string            `json:"code"`     // for "join"
	Nickname string            `json:"nickname"` // for "join"
	Token    string            `json:"token"`    // for "report", "attempt" and "leave"
	Saved    map[string]string `json:"saved"`    // for "report": entries of localStorage

	Task   string `json:"task"`   // for "attempt": LESSON/ID
	Source string `json:"source"` // the program submitted for an exercise
	Link   string `json:"link"`   // the run submitted for a challenge
	Offer  *bool  `json:"offer"`  // in a room: whether the presenter may show the attempt's run
}

// membership describes a learner's own entry in a class.
type membership struct {
	Token    string   `json:"token"`
	Code     string   `json:"code"`
	Title    string   `json:"title"`
	Nickname string   `json:"nickname"`
	Summary  string   `json:"summary"`
	Ungraded []string `json:"ungraded"` // tasks that are only self-reported
}

// api decodes a request and encodes its reply or its error.
func (p *classPages) api(answer func(*http.Request, classRequest) (any, error)) http.Handler {
	return p.csrf.Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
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
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	if err != nil {
		status, code, message := p.explain(r, err)
		w.WriteHeader(status)
		reply = map[string]string{"error": string(code), "message": message}
	}
	_ = json.NewEncoder(w).Encode(reply) // fails only if the browser has disconnected
}

// answerLearner handles POST /LANG/classwork/ACTION.
func (p *classPages) answerLearner(r *http.Request, request classRequest) (_ any, err error) {
	ctx, lang := r.Context(), langOf(r)
	outline := p.outline(lang, gradebook.SavedLessons(request.Saved)...)
	change := func(record *gradebook.Record) { record.Report(outline, request.Saved) }
	switch r.PathValue("action") {
	case "report":
	case "join":
		if request.Token, err = p.classes.Join(ctx, turns.ClientID(r.RemoteAddr), request.Code, request.Nickname); err != nil {
			return nil, err
		}
		change = func(*gradebook.Record) {}
	case "attempt":
		graded, err := p.grade(ctx, lang, outline.Task(request.Task), request)
		if err != nil {
			return nil, err
		}
		change = func(record *gradebook.Record) { record.AddGrade(request.Task, graded.Grade) }
	case "leave":
		return struct{}{}, p.classes.Leave(ctx, request.Token)
	default:
		return nil, badRequest
	}
	class, record, err := p.classes.Update(ctx, request.Token, change)
	if err != nil {
		return nil, err
	}
	m := membership{Token: request.Token, Code: string(class.Code), Title: class.Title, Nickname: record.Nickname, Ungraded: []string{}}
	passed, completed := 0, 0
	for _, task := range outline.Tasks {
		switch record.Status(task.Name()) {
		case gradebook.Passed:
			passed++
		case gradebook.SelfReported:
			m.Ungraded = append(m.Ungraded, task.Name())
		}
	}
	for _, l := range outline.Lessons {
		if record.Completed[l.Slug] {
			completed++
		}
	}
	m.Summary = p.say(lang, "site.class.summary", "lessons", ratio(completed, len(outline.Lessons)), "tasks", ratio(passed, len(outline.Tasks)))
	return m, nil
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
	results, err := s.grader.Grade(ctx, s.programPlayer(ctx), task.Exercise.Checks, source)
	if err != nil {
		return graded, err
	}
	failed := grading.FirstFailure(results)
	graded.Passed = failed < 0
	for i, result := range results {
		// A check that another failure kept from being judged is not a mistake of its own.
		if !result.Passed && !result.DidNotRun() && (result.Unverified == nil || i == failed) {
			graded.Failed = append(graded.Failed, i)
		}
	}
	i := max(failed, 0)
	if shown := s.describeExerciseCheck(s.config.Phrases[lang], task.Exercise.Checks[i], results[i]).Run; shown != nil {
		graded.link, graded.at = shown.Link, shown.At
	}
	return graded, nil
}
