package site

import (
	"strconv"
	"strings"

	"lockstep/server/checker/checkreport"
	"lockstep/server/course/exercise"
	"lockstep/server/course/modulecall"
	"lockstep/server/javascript/bundle"
	"lockstep/sim/analysis/diagnosis"
	"lockstep/sim/causality"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/web/text/narrate"
	"lockstep/web/text/phrase"
	"lockstep/web/text/verdict"
	"lockstep/web/text/words"
)

// ProgramReply is the reply to a programRequest.
type ProgramReply struct {
	Source  string             `json:"source"`
	Run     *ProgramRun        `json:"run,omitempty"` // nil if there is no trace
	Problem *programProblem    `json:"problem,omitempty"`
	Console []consoleLine      `json:"console,omitempty"`
	Checks  []CheckResult      `json:"checks,omitempty"`
	Shown   int                `json:"shown,omitempty"` // the index of the check that Run belongs to
	Solved  bool               `json:"solved,omitempty"`
	Driver  *programDriver     `json:"driver,omitempty"`
	Check   *checkReport       `json:"check,omitempty"`
	Notes   []checkreport.Note `json:"notes,omitempty"`   // notes from a lock check
	Fencing string             `json:"fencing,omitempty"` // see fencingSwitch
	Suspect bool               `json:"suspect,omitempty"` // the data was damaged without any fault
	Probe   bool               `json:"probe,omitempty"`   // the link is a replay from a check

	Await *exercise.AwaitFix `json:"await,omitempty"` // see findAwait
}

// ProgramRun tells the editor which run to show, and where to start.
type ProgramRun struct {
	Link   string     `json:"link"`
	Parent string     `json:"parent,omitempty"` // the same run without injected faults
	Search string     `json:"search,omitempty"` // the same run without anything that a search for a failure changes
	At     trace.Time `json:"at"`               // the decisive moment
}

// fragmentAdvice holds the phrase for each error that pasting a part of a file causes.
var fragmentAdvice = map[string]string{
	bundle.ReturnOutsideFunction: "editor.problem.return.advice",
	bundle.MethodOutsideClass:    "editor.problem.method.advice",
}

// programProblem says why a program was refused or failed, in the page's language.
type programProblem struct {
	Title   string `json:"title"`
	Message string `json:"message,omitempty"` // from the JavaScript engine, in English
	Advice  string `json:"advice,omitempty"`
	File    string `json:"file,omitempty"` // the editor that contains the line
	Line    int    `json:"line,omitempty"`
	Syntax  bool   `json:"syntax,omitempty"` // the code may be in another language

	kind       string // the kind of the exercise.Problem that this describes, if any
	fromCaller bool   // an exception in the code by which an exercise's check calls the module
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
	return kind == run.ProgramTimeLimit || kind == run.ProgramMemoryLimit || kind == exercise.Unfinished
}

type consoleLine struct {
	Time   string `json:"time"`
	Client string `json:"client"`
	Level  string `json:"level"`
	Text   string `json:"text"`
	Line   int    `json:"line,omitempty"` // the source line, if this entry is a note
}

// describeResult builds the editor's reply for a program that was run: its source, the link to
// its trace, the problem that stopped it, if any, and its console output.
func describeResult(library *scenario.Library, say phrase.Catalog, result *exercise.Result) ProgramReply {
	return ProgramReply{
		Source:  resultSource(library, &result.Run),
		Run:     describeRun(library, result),
		Problem: resultProblem(say, result),
		Console: resultConsole(say, result),
	}
}

// resultSource returns the code that the editor shows for a run: the program in its link, or
// else its scenario's program file.
func resultSource(library *scenario.Library, r *run.Run) string {
	source := modulecall.Detach(r.Program())
	if source == "" && library.CodeOf(r) == scenario.FileCode {
		return library.Programs(r)[trace.ProgramFile]
	}
	return source
}

// resultProblem describes a result's problem, or returns nil if there is none. Where the
// trace reveals the cause, specific advice replaces the general advice.
func resultProblem(say phrase.Catalog, result *exercise.Result) *programProblem {
	problem := describeProblem(say, result.Problem)
	if problem == nil {
		return nil
	}

	isException := problem.kind == trace.FailException
	if modulecall.InCaller(result.Run.Program(), problem.Line) {
		problem.Line = 0 // the editor does not show the calling code
		if isException {
			problem.fromCaller = true
			problem.Title = say.Say("editor.problem.caller", "client", result.Problem.Client)
			problem.Advice = say.Say("editor.problem.caller.advice")
			return problem
		}
	}

	events := causality.Pointers(result.Events)
	skippedWork := result.Problem.Cause == trace.CauseSkippedWork
	if skippedWork || (isException && isDiagnosedFailure(events)) {
		problem.Advice = verdict.Advice(say, events)
	}
	return problem
}

// isDiagnosedFailure reports whether a run's first failure comes from a forgotten timer or a
// closed client.
func isDiagnosedFailure(events []*trace.Event) bool {
	failure := causality.FirstFailure(events)
	if failure == nil {
		return false
	}
	return diagnosis.ForgottenTimer(events, failure) || diagnosis.ClosedClient(events, failure)
}

// resultConsole returns what a program logged, together with the simulator's notes.
func resultConsole(say phrase.Catalog, result *exercise.Result) []consoleLine {
	var lines []consoleLine
	if result.Events != nil && onDefaultCluster(&result.Run) {
		lines = append(lines, consoleLine{
			Time:  words.Clocked(0),
			Level: trace.LevelNote,
			Text:  say.Say("editor.cluster.chosen"),
		})
	}
	for i := range result.Events {
		if e := &result.Events[i]; e.Kind == trace.Log {
			lines = append(lines, logConsoleLine(say, e))
		}
	}
	return lines
}

// logConsoleLine converts a [trace.Log] event to a line of the console.
func logConsoleLine(say phrase.Catalog, e *trace.Event) consoleLine {
	line := consoleLine{Time: words.Clocked(e.T), Client: e.Who, Level: e.What, Text: e.Detail}
	if e.What == trace.LevelNote {
		line.Text = narrate.Note(say, e)
		if e.File == trace.ProgramFile {
			line.Line = e.Line
		}
	}
	return line
}

func describeRun(library *scenario.Library, result *exercise.Result) *ProgramRun {
	if result.Events == nil {
		return nil
	}
	return &ProgramRun{Link: library.Link(&result.Run), At: KeyMoment(result.Events)}
}

// describeProblem translates a problem for the editor. It returns nil if p is nil.
func describeProblem(say phrase.Catalog, p *exercise.Problem) *programProblem {
	if p == nil {
		return nil
	}
	if p.Cause == trace.CauseNoHandler {
		return &programProblem{
			kind:   p.Kind,
			Title:  say.Say("editor.problem.no-handler"),
			Advice: say.Say("editor.problem.no-handler.advice"),
		}
	}

	key := "editor.problem." + p.Kind
	described := &programProblem{
		kind:   p.Kind,
		Syntax: p.Kind == run.ProgramSyntax,
		Title:  say.Say(key, "client", p.Client),
		Advice: say.Say(key+".advice", "max", strconv.Itoa(run.MaxProgram>>10)),
	}
	switch p.Kind {
	case run.ProgramSyntax, trace.FailException, "request": // other messages repeat the title
		described.Message = p.Message
	}
	if advice, isFragment := fragmentAdvice[p.Message]; isFragment {
		described.Syntax = false
		described.Message = ""
		described.Advice = say.Say(advice)
	}
	described.locate(p.File, p.Line)

	switch p.Cause {
	case trace.CauseNeedsCluster:
		described.Message = ""
		described.Advice = say.Say("editor.cluster.missing", "world", say.Say("editor.world.cluster-failover"))
	case trace.CauseUnsupported:
		described.Advice = say.Say("editor.problem.unsupported.advice")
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
