package site

import (
	"strconv"
	"strings"

	"lockstep/internal/analysis/diagnosis"
	"lockstep/server/internal/checking/lockcheck/output"
	"lockstep/server/internal/course/awaitsearch"
	"lockstep/server/internal/course/grading"
	"lockstep/server/internal/course/modulecall"
	"lockstep/sim/because"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/web/narrate"
	"lockstep/web/phrase"
	"lockstep/web/verdict"
	"lockstep/web/words"
)

// programReply is the reply to a programRequest.
type programReply struct {
	Source  string          `json:"source"`
	Run     *programRun     `json:"run,omitempty"` // nil if there is no trace
	Problem *programProblem `json:"problem,omitempty"`
	Console []consoleLine   `json:"console,omitempty"`
	Checks  []checkResult   `json:"checks,omitempty"`
	Shown   int             `json:"shown,omitempty"` // the index of the check that Run belongs to
	Solved  bool            `json:"solved,omitempty"`
	Driver  *programDriver  `json:"driver,omitempty"`
	Check   *checkReport    `json:"check,omitempty"`
	Notes   []output.Note   `json:"notes,omitempty"`   // notes from a lock check
	Fencing string          `json:"fencing,omitempty"` // see fencingSwitch
	Suspect bool            `json:"suspect,omitempty"` // the data was damaged without any fault
	Probe   bool            `json:"probe,omitempty"`   // the link is a replay from a check

	Await *awaitsearch.Fix `json:"await,omitempty"` // see findAwait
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
	Syntax  bool   `json:"syntax,omitempty"` // the code may be in another language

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

// hitLimit reports whether a problem is a time or memory limit. Such a result is not cached,
// because a second try may stay within the limit.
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

func describeResult(library *scenario.Library, c phrase.Catalog, result *grading.Result) programReply {
	reply := programReply{Source: modulecall.Detach(result.Run.Program()), Run: describeRun(library, result), Problem: describeProblem(c, result.Problem)}
	if p := reply.Problem; p != nil && modulecall.InCaller(result.Run.Program(), p.Line) {
		p.Line = 0 // the editor does not show that code
		if p.kind == trace.FailException {
			reply.Problem = nil // the check threw it, and its feedback says why
		}
	}
	if p := result.Problem; p != nil && p.Cause == trace.CauseSkippedWork {
		reply.Problem.Advice = verdict.Advice(c, because.Pointers(result.Events))
	}
	if reply.Problem != nil && reply.Problem.kind == trace.FailException {
		events := because.Pointers(result.Events)
		if e := because.FirstFailure(events); e != nil && (diagnosis.ForgottenTimer(events, e) || diagnosis.ClosedClient(events, e)) {
			reply.Problem.Advice = verdict.Advice(c, events)
		}
	}
	if reply.Source == "" && library.CodeOf(&result.Run) == scenario.FileCode {
		reply.Source = library.Programs(&result.Run)[trace.ProgramFile]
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

func describeRun(library *scenario.Library, result *grading.Result) *programRun {
	if result.Events == nil {
		return nil
	}
	return &programRun{Link: library.Link(&result.Run), At: keyMoment(result.Events)}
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
		Syntax: p.Kind == run.ProgramSyntax,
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

// openableLink returns the link of r, or "" if there is no run or it is too large for a link.
func openableLink(library *scenario.Library, r run.Run) string {
	if r.Scenario == "" {
		return ""
	}
	link := library.Link(&r)
	if _, err := run.Parse(link); err != nil {
		return ""
	}
	return link
}
