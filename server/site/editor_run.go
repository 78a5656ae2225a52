package site

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"strconv"
	"strings"

	"lockstep/server/attempt"
	"lockstep/server/internal/grading"
	"lockstep/sim/because"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/web/narrate"
	"lockstep/web/phrase"
	"lockstep/web/verdict"
	"lockstep/web/words"
)

// maxProgramRequest has room for a link and for a program in which every byte is escaped.
const maxProgramRequest = 10 * run.MaxProgram

// programRequest runs Source with the faults and parameters of Link. Without Source, it
// asks for the program and console output of Link itself.
type programRequest struct {
	Source *string `json:"source"`
	Link   string  `json:"link"`
}

type programReply struct {
	Source  string          `json:"source"`
	Run     *programRun     `json:"run,omitempty"` // nil if there is no trace
	Problem *programProblem `json:"problem,omitempty"`
	Console []consoleLine   `json:"console,omitempty"`
	Checks  []checkResult   `json:"checks,omitempty"`
	Solved  bool            `json:"solved,omitempty"`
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
	Line    int    `json:"line,omitempty"`
}

type consoleLine struct {
	Time   string `json:"time"`
	Client string `json:"client"`
	Level  string `json:"level"`
	Text   string `json:"text"`
	Line   int    `json:"line,omitempty"` // of a note
}

type checkResult struct {
	Passed bool        `json:"passed"`
	Reason string      `json:"reason,omitempty"`
	Run    *programRun `json:"run,omitempty"`
}

func (s *Site) programPlayer(ctx context.Context) grading.Player {
	return func(r *run.Run) ([]trace.Event, error) {
		played, err := s.config.Runs.Trace(ctx, s.config.Library.Link(r))
		return played.Events, err
	}
}

func (s *Site) serveProgramRun(w http.ResponseWriter, r *http.Request) {
	reply, status := s.answerProgram(w, r)
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(reply) // fails only if the browser has disconnected
}

func (s *Site) answerProgram(w http.ResponseWriter, r *http.Request) (reply programReply, status int) {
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
	case tooLarge || request.Source != nil && len(*request.Source) > run.MaxProgram:
		return refuse(run.ProgramTooLarge), http.StatusRequestEntityTooLarge
	case err != nil || x == nil:
		return refuse("request"), http.StatusBadRequest
	case request.Source != nil && strings.TrimSpace(*request.Source) == "":
		return refuse("empty"), http.StatusOK
	case request.Source != nil && x.Exercise != nil:
		reply, err = s.gradeProgram(r.Context(), c, x, *request.Source)
	default:
		reply, err = s.runProgram(r.Context(), c, x.base, request)
	}
	_, invalid := errors.AsType[*scenario.InputError](err)
	switch {
	case err == nil:
		return reply, http.StatusOK
	case invalid || errors.Is(err, run.ErrLink) || errors.Is(err, run.ErrVersion):
		return programReply{Problem: describeProblem(c, &grading.Problem{Kind: "request", Message: err.Error()})}, http.StatusBadRequest
	case r.Context().Err() == nil:
		s.config.Log.Error("site: cannot run a program", "err", err)
	}
	return refuse("server"), http.StatusServiceUnavailable
}

func (s *Site) runProgram(ctx context.Context, c phrase.Catalog, base run.Run, request programRequest) (programReply, error) {
	if request.Link != "" {
		linked, err := run.Parse(request.Link)
		if err != nil {
			return programReply{}, err
		}
		base = *s.config.Library.Pin(linked)
	}
	if request.Source != nil {
		base = grading.WithProgram(base, *request.Source)
	}
	result, err := grading.Play(s.programPlayer(ctx), base)
	if err != nil {
		return programReply{}, err
	}
	reply := s.describeResult(c, &result)
	if reply.Run != nil && len(base.Actions) > 0 {
		base.Actions = nil
		reply.Run.Parent = s.config.Library.Link(&base)
	}
	return reply, nil
}

// gradeProgram replies with every check, and with the run of the first one that failed.
func (s *Site) gradeProgram(ctx context.Context, c phrase.Catalog, x *editorView, source string) (programReply, error) {
	results, err := grading.Grade(s.programPlayer(ctx), x.Exercise.Checks, source)
	if err != nil {
		return programReply{}, err
	}
	failed := grading.FirstFailure(results)
	reply := s.describeResult(c, &results[max(failed, 0)])
	reply.Solved = failed < 0
	for i, result := range results {
		check := checkResult{Passed: result.Passed, Run: s.describeRun(&result)}
		if result.Problem != nil {
			check.Reason = describeProblem(c, result.Problem).Title
		} else if !result.Passed {
			check.Reason = c.Say("editor.expected", "goal", attempt.Unmet(c, x.Exercise.Checks[i].Goal, result.Events))
		}
		reply.Checks = append(reply.Checks, check)
	}
	return reply, nil
}

func (s *Site) describeResult(c phrase.Catalog, result *grading.Result) programReply {
	reply := programReply{Source: result.Run.Program(), Run: s.describeRun(result), Problem: describeProblem(c, result.Problem)}
	if p := result.Problem; p != nil && p.Kind == trace.FailNoWork && p.Message == trace.DetailCallsWork {
		reply.Problem.Advice = verdict.Advice(c, because.Pointers(result.Events))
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
	return &programRun{Link: s.config.Library.Link(&result.Run), At: telling(result.Events)}
}

func describeProblem(c phrase.Catalog, p *grading.Problem) *programProblem {
	if p == nil {
		return nil
	}
	key := "editor.problem." + p.Kind
	described := &programProblem{
		Title:  c.Say(key, "client", p.Client),
		Advice: c.Say(key+".advice", "max", strconv.Itoa(run.MaxProgram>>10)),
		Line:   p.Line,
	}
	switch p.Kind {
	case run.ProgramSyntax, trace.FailException, "request": // other messages repeat the title
		described.Message = p.Message
	}
	if trace.IsImportedFile(p.File) { // the editor holds only the entry file
		described.Line = 0
		described.Message = strings.TrimSuffix(strings.TrimPrefix(p.File, "./")+":"+strconv.Itoa(p.Line)+": "+described.Message, ": ")
	}
	if strings.Contains(p.Message, "is not supported in Lockstep") {
		described.Advice = c.Say("editor.problem.unsupported.advice")
	}
	return described
}
