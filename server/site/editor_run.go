package site

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"lockstep/server/internal/checking/exploreapi"
	"lockstep/server/internal/checking/jobqueue"
	"lockstep/server/internal/checking/lockcheck"
	"lockstep/server/internal/checking/lockcheck/output"
	"lockstep/server/internal/course/grading"
	"lockstep/server/internal/program/driver"
	"lockstep/sim/because"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/web/narrate"
	"lockstep/web/phrase"
	"lockstep/web/verdict"
	"lockstep/web/words"
)

// maxProgramRequest has room for a link and for a program and a driver in which every byte is escaped.
const maxProgramRequest = 16 * run.MaxProgram

// programRequest asks to run source code with the faults and parameters of a run link. If
// Source is nil, it asks for the linked run's own program and console output.
type programRequest struct {
	Source  *string `json:"source"`
	Link    string  `json:"link"`
	Driver  string  `json:"driver"`  // the user's driver, or "" to generate one if the program needs it
	Known   string  `json:"known"`   // if Source is nil: the driver that the page already shows
	Fencing *bool   `json:"fencing"` // whether the resource checks tokens; nil to keep the link's setting
}

type programReply struct {
	Source  string          `json:"source"`
	Run     *programRun     `json:"run,omitempty"` // nil if there is no trace
	Problem *programProblem `json:"problem,omitempty"`
	Console []consoleLine   `json:"console,omitempty"`
	Checks  []checkResult   `json:"checks,omitempty"`
	Solved  bool            `json:"solved,omitempty"`
	Driver  *programDriver  `json:"driver,omitempty"`
	Check   *checkReport    `json:"check,omitempty"`
	Notes   []output.Note   `json:"notes,omitempty"`   // notes from a lock check
	Fencing string          `json:"fencing,omitempty"` // see fencingSwitch
	Suspect bool            `json:"suspect,omitempty"` // the data was damaged without any fault
	Probe   bool            `json:"probe,omitempty"`   // the link is a replay from a check
}

type programRun struct {
	Link   string     `json:"link"`
	Parent string     `json:"parent,omitempty"` // the same run without injected faults
	At     trace.Time `json:"at"`               // the decisive moment
}

type programProblem struct {
	Title   string `json:"title"`
	Message string `json:"message,omitempty"` // from the JavaScript engine, in English
	Advice  string `json:"advice,omitempty"`
	File    string `json:"file,omitempty"` // the editor that contains the line
	Line    int    `json:"line,omitempty"`

	kind string // the kind of the grading.Problem that this describes, if any
}

// locate sets the problem's editor and line. If no editor shows the file, it puts the position
// in the message instead.
func (p *programProblem) locate(file string, line int) {
	if name := editorFile(file); name == programEditor || name == driverEditor {
		p.File, p.Line = name, line
	} else {
		p.Message = strings.TrimSuffix(name+":"+strconv.Itoa(line)+": "+p.Message, ": ")
	}
}

// hitLimit reports whether a problem is a limit on time or memory, which a second try may not reach.
func hitLimit(kind string) bool {
	return kind == run.ProgramTimeLimit || kind == run.ProgramMemoryLimit || kind == grading.Unfinished
}

type consoleLine struct {
	Time   string `json:"time"`
	Client string `json:"client"`
	Level  string `json:"level"`
	Text   string `json:"text"`
	Line   int    `json:"line,omitempty"` // the source line, if this entry is a note
}

// programAction handles a valid request from the editor page x.
type programAction func(r *http.Request, x *editorView, request programRequest) (programReply, error)

func (s *Site) programHandler(action programAction) http.Handler {
	return s.csrf.Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r = jobqueue.Track(w, r)
		reply, status := s.answerProgram(w, r, action)
		jobqueue.Respond(w, r, status, reply)
	}))
}

func (s *Site) answerProgram(w http.ResponseWriter, r *http.Request, action programAction) (reply programReply, status int) {
	c := s.config.Phrases[langOf(r)]
	refuse := func(kind string) programReply {
		return programReply{Problem: describeProblem(c, &grading.Problem{Kind: kind})}
	}
	var request programRequest
	err := json.NewDecoder(http.MaxBytesReader(w, r.Body, maxProgramRequest)).Decode(&request)
	_, tooLarge := errors.AsType[*http.MaxBytesError](err)
	x := s.findEditor(langOf(r), r.URL.Query())
	switch {
	case !s.config.Library.ProgramsEnabled():
		return refuse(run.ProgramDisabled), http.StatusNotFound
	case tooLarge || len(request.Driver) > run.MaxProgram || request.Source != nil && len(*request.Source) > run.MaxProgram:
		return refuse(run.ProgramTooLarge), http.StatusRequestEntityTooLarge
	case err != nil || x == nil:
		return refuse("request"), http.StatusBadRequest
	case request.Source != nil && strings.TrimSpace(*request.Source) == "":
		return refuse("empty"), http.StatusOK
	}
	reply, err = action(r, x, request)
	if errors.Is(err, exploreapi.ErrBusy) { // a run waits in line only if there is no room to generate its driver
		reply, err = jobqueue.Do(r.Context(), s.jobs, jobqueue.Key{}, func(ctx context.Context) (programReply, bool, error) {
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
	case invalid || errors.Is(err, errNoCheck) || errors.Is(err, run.ErrLink) || errors.Is(err, run.ErrVersion):
		return programReply{Problem: describeProblem(c, &grading.Problem{Kind: "request", Message: err.Error()})}, http.StatusBadRequest
	case r.Context().Err() == nil:
		s.config.Log.Error("site: cannot run a program", "err", err)
	}
	return refuse("server"), http.StatusServiceUnavailable
}

// submitProgram handles POST /LANG/code.
func (s *Site) submitProgram(r *http.Request, x *editorView, request programRequest) (programReply, error) {
	c := s.config.Phrases[langOf(r)]
	if request.Source != nil && x.Exercise != nil {
		graded, err := s.gradeProgram(r.Context(), langOf(r), x.Exercise, *request.Source)
		return graded.Reply, err
	}
	base, err := s.linkedRun(x.base, request.Link)
	if err != nil {
		return programReply{}, err
	}
	if request.Source != nil {
		return s.runSource(r, x, base, request)
	}
	reply, err := s.runProgram(r.Context(), c, x, base)
	reply.Driver, reply.Probe = s.linkedDriver(r, &base, request.Known), base.Scenario == lockcheck.Scenario
	return reply, err
}

// linkedRun returns the run of a link, or fallback if the link is empty.
func (s *Site) linkedRun(fallback run.Run, link string) (run.Run, error) {
	if link == "" {
		return fallback, nil
	}
	linked, err := run.Parse(link)
	if err != nil {
		return run.Run{}, err
	}
	return *s.config.Library.Pin(linked), nil
}

// runSource runs the request's code in the scenario of base, adding a driver if it needs one.
func (s *Site) runSource(r *http.Request, x *editorView, base run.Run, request programRequest) (programReply, error) {
	c, job := s.config.Phrases[langOf(r)], request.job(r, base, grading.PermitsOf(s.config.Library, &base))
	if base.Scenario == lockcheck.Scenario && x.base.Scenario != lockcheck.Scenario {
		base = s.worldFor(x.base, job.Permits) // leave the replay: its faults were timed for the code that was checked
	}
	if request.Fencing != nil {
		base = withFencing(base, *request.Fencing)
	}
	prepared := &driver.Result{Program: job.Program}
	var refusal *driver.Refusal
	if s.config.Checks != nil && !s.config.Library.HasTraffic(&base) {
		result, err := s.config.Checks.Prepare(r.Context(), job)
		if err == nil {
			prepared = result
		} else if !errors.As(err, &refusal) || refusal.Kind == driver.Handler {
			reply := programReply{Source: *request.Source, Driver: describeDriver(c, nil, job.Driver)}
			err = reply.reject(c, err)
			return reply, err
		}
	}
	base.Params = slices.DeleteFunc(slices.Clone(base.Params), run.Param.IsProgram)
	reply, err := s.runProgram(r.Context(), c, x, s.withCluster(r.Context(), grading.WithProgram(base, prepared.Program)))
	reply.Driver = describeDriver(c, prepared, job.Driver)
	// A program for which no driver could be generated runs without one, to show its console
	// output. If it has no lock, an exception is more informative than the refusal.
	if p := reply.Problem; p != nil && refusal != nil && (refusal.Kind != driver.NoLock || p.kind == trace.FailNoWork) {
		reply.Console = append(reply.Console, s.refusalNotes(r, x, job, refusal)...)
		err = reply.reject(c, refusal)
	}
	return reply, err
}

func (s *Site) runProgram(ctx context.Context, c phrase.Catalog, x *editorView, base run.Run) (programReply, error) {
	result, err := grading.Play(newPlayer(ctx, s.config.Library, s.config.Runs), base)
	if err != nil {
		return programReply{}, err
	}
	reply := s.describeResult(c, &result)
	if x.Exercise == nil && base.Scenario != lockcheck.Scenario && !s.config.Library.HasTraffic(&base) {
		reply.Fencing = fencingSwitch(newPlayer(ctx, s.config.Library, s.config.Runs), &result)
		reply.Suspect = verdictOf(result.Events) == trace.VerdictBroken &&
			!slices.ContainsFunc(result.Events, func(e trace.Event) bool { return e.Kind == trace.Fault })
	}
	if reply.Run != nil && len(base.Actions) > 0 {
		base.Actions = nil
		reply.Run.Parent = s.config.Library.Link(&base)
	}
	return reply, nil
}

func (s *Site) describeResult(c phrase.Catalog, result *grading.Result) programReply {
	reply := programReply{Source: result.Run.Program(), Run: s.describeRun(result), Problem: describeProblem(c, result.Problem)}
	if p := result.Problem; p != nil && p.Cause == trace.CauseSkippedWork {
		reply.Problem.Advice = verdict.Advice(c, because.Pointers(result.Events))
	}
	if reply.Source == "" && s.config.Library.CodeOf(&result.Run) == scenario.FileCode {
		reply.Source = s.config.Library.Programs(&result.Run)[trace.ProgramFile]
	}
	if result.Events != nil && onDefaultCluster(&result.Run) {
		reply.Console = append(reply.Console, consoleLine{Time: words.Clocked(0), Level: trace.LevelNote, Text: c.Say("editor.cluster.chosen")})
	}
	for i := range result.Events {
		if e := &result.Events[i]; e.Kind == trace.Log {
			line := consoleLine{Time: words.Clocked(e.T), Client: e.Who, Level: e.What, Text: e.Detail}
			if e.What == trace.LevelNote {
				line.Text = narrate.Note(c, e)
				if e.File == trace.ProgramFile {
					line.Line = e.Line
				}
			}
			reply.Console = append(reply.Console, line)
		}
	}
	return reply
}

func (s *Site) describeRun(result *grading.Result) *programRun {
	if result.Events == nil {
		return nil
	}
	return &programRun{Link: s.config.Library.Link(&result.Run), At: keyMoment(result.Events)}
}

func describeProblem(c phrase.Catalog, p *grading.Problem) *programProblem {
	if p == nil {
		return nil
	}
	if p.Cause == trace.CauseNoHandler {
		return &programProblem{kind: p.Kind, Title: c.Say("editor.problem.no-handler"), Advice: c.Say("editor.problem.no-handler.advice")}
	}
	key := "editor.problem." + p.Kind
	described := &programProblem{
		kind:   p.Kind,
		Title:  c.Say(key, "client", p.Client),
		Advice: c.Say(key+".advice", "max", strconv.Itoa(run.MaxProgram>>10)),
	}
	switch p.Kind {
	case run.ProgramSyntax, trace.FailException, "request": // other messages repeat the title
		described.Message = p.Message
	}
	described.locate(p.File, p.Line)
	switch p.Cause {
	case trace.CauseNeedsCluster:
		described.Message, described.Advice = "", c.Say("editor.cluster.missing", "world", c.Say("editor.world.cluster-failover"))
	case trace.CauseUnsupported:
		described.Advice = c.Say("editor.problem.unsupported.advice")
	}
	return described
}
