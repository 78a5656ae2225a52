package site

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"strings"

	"lockstep/server/internal/checking/exploreapi"
	"lockstep/server/internal/checking/jobqueue"
	"lockstep/server/internal/course/grading"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/web/phrase"
)

// maxProgramRequest limits a request's body, in bytes. It is large enough for a link, a program
// and a driver, even if JSON escapes every byte of them.
const maxProgramRequest = 16 * run.MaxProgram

// editorAPI decodes and validates the editor's requests to run or check a program.
type editorAPI struct {
	finder    *editorFinder
	runner    *programRunner
	checker   *lockChecker
	exercises *exerciseGrader
	jobs      *jobqueue.Queue
	library   *scenario.Library
	phrases   map[string]phrase.Catalog
	csrf      *http.CrossOriginProtection
	log       *slog.Logger
}

func (a *editorAPI) register(mux *http.ServeMux) {
	for _, lang := range phrase.Languages {
		mux.Handle("POST /"+lang+"/code", a.handler(a.submit))
		mux.Handle("POST /"+lang+"/check", a.handler(a.checker.check))
		mux.Handle("POST /"+lang+"/missing-await", a.handler(a.exercises.findAwait))
	}
}

// programRequest asks to run source code with the faults and parameters of a run link. If
// Source is nil, it asks for the linked run's own program and console output.
type programRequest struct {
	Source  *string `json:"source"`
	Link    string  `json:"link"`
	Driver  string  `json:"driver"`  // the user's driver, or "" to generate one if the program needs it
	Known   string  `json:"known"`   // if Source is nil: the driver that the page already shows
	Fencing *bool   `json:"fencing"` // whether the resource checks tokens; nil to keep the link's setting
	Failed  int     `json:"failed"`  // in a search for a missing await: the index of the check that failed
	Checks  int     `json:"checks"`  // how many checks an exercise's page lists, or 0 if it does not say
}

// programAction handles a valid request from the editor page x.
type programAction func(r *http.Request, x *editorView, request programRequest) (programReply, error)

func (a *editorAPI) handler(action programAction) http.Handler {
	return a.csrf.Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r = jobqueue.Track(w, r)
		reply, status := a.answer(w, r, action)
		jobqueue.Respond(w, r, status, reply)
	}))
}

func (a *editorAPI) answer(w http.ResponseWriter, r *http.Request, action programAction) (reply programReply, status int) {
	c := a.phrases[langOf(r)]
	refuse := func(kind string) programReply {
		return programReply{Problem: describeProblem(c, &grading.Problem{Kind: kind})}
	}
	var request programRequest
	err := json.NewDecoder(http.MaxBytesReader(w, r.Body, maxProgramRequest)).Decode(&request)
	_, tooLarge := errors.AsType[*http.MaxBytesError](err)
	x := a.finder.find(langOf(r), r.URL.Query())
	switch {
	case !a.library.ProgramsEnabled():
		return refuse(run.ProgramDisabled), http.StatusNotFound
	case tooLarge || len(request.Driver) > run.MaxProgram || (request.Source != nil && len(*request.Source) > run.MaxProgram):
		return refuse(run.ProgramTooLarge), http.StatusRequestEntityTooLarge
	case err != nil || x == nil:
		return refuse("request"), http.StatusBadRequest
	case x.Exercise != nil && request.Checks != 0 && request.Checks != len(x.Exercise.Checks):
		return refuse("outdated"), http.StatusOK
	case request.Source != nil && strings.TrimSpace(*request.Source) == "":
		return refuse("empty"), http.StatusOK
	}
	reply, err = action(r, x, request)
	if errors.Is(err, exploreapi.ErrBusy) {
		// A run skips the queue, unless the server is too busy to generate its driver at once.
		reply, err = jobqueue.Do(r.Context(), a.jobs, jobqueue.Key{}, func(ctx context.Context) (programReply, bool, error) {
			reply, err := action(r.WithContext(ctx), x, request)
			return reply, false, err
		})
	}
	_, invalid := errors.AsType[*scenario.InputError](err)
	switch {
	case err == nil:
		return reply, http.StatusOK
	case errors.Is(err, jobqueue.ErrFull):
		return refuse("busy"), http.StatusTooManyRequests
	case errors.Is(err, context.DeadlineExceeded):
		return refuse("busy"), http.StatusServiceUnavailable
	case invalid || errors.Is(err, errNoCheck) || errors.Is(err, errNoAttempt) || errors.Is(err, run.ErrLink) || errors.Is(err, run.ErrVersion):
		return programReply{Problem: describeProblem(c, &grading.Problem{Kind: "request", Message: err.Error()})}, http.StatusBadRequest
	case r.Context().Err() == nil:
		a.log.Error("site: cannot run a program", "err", err)
	}
	return refuse("server"), http.StatusServiceUnavailable
}

// submit handles POST /LANG/code.
func (a *editorAPI) submit(r *http.Request, x *editorView, request programRequest) (programReply, error) {
	if request.Source != nil && x.Exercise != nil {
		graded, err := a.exercises.grade(r.Context(), langOf(r), x.Exercise, *request.Source)
		return graded.Reply, err
	}
	return a.runner.run(r, x, request)
}
