package verdict

import (
	"regexp"
	"slices"
	"strings"

	"lockstep/sim/because"
	"lockstep/sim/trace"
	"lockstep/web/words"
)

// errorText matches console output that reports an error, whatever its level.
var errorText = regexp.MustCompile(`Error\b|\bERR\b`)

// noWork says why no program did the work. It asks for a call to work() only if the program
// has none. unreachable tells that the verdict has already named nodes that were out of reach.
func (j *judge) noWork(failure *trace.Event, unreachable bool) {
	if e := j.first(func(e *trace.Event) bool { return e.Kind == trace.Leave && e.Why == trace.WhyExited }); e != nil {
		j.more(j.c.Say("verdict.advice.exited", "who", e.Who))
		return
	}
	who := failure.Who
	// A client that was refused the lock had a reason to skip the work.
	denials := because.LastDenials(j.events)
	if e := j.first(func(e *trace.Event) bool {
		return e.Kind == trace.Failure && !slices.ContainsFunc(denials, func(d because.Denial) bool { return d.Request.Who == e.Who })
	}); e != nil {
		who = e.Who
	}
	reported := j.reportedError(who)
	switch {
	case failure.Detail != trace.DetailCallsWork:
		j.more(j.c.Say("verdict.advice.no-work"))
	case !reported && !unreachable:
		j.skippedWork(who)
	}
}

// reportedError quotes the first error that a program printed or was sent, if there is one.
func (j *judge) reportedError(who string) bool {
	if e := j.first(func(e *trace.Event) bool {
		return isOutput(e) && e.Who == who && (e.What == "error" || errorText.MatchString(e.Detail))
	}); e != nil {
		j.more(j.c.Say("verdict.advice.logged", "who", e.Who, "line", words.SourceLine(e.File, e.Line), "error", quoted(e.Detail)))
		return true
	}
	e := j.first(func(e *trace.Event) bool { return e.Who == who && because.ErrorReply(e) != "" })
	if e != nil {
		j.more(j.cause(&because.Cause{Kind: because.Rejected, Who: e.Who, Nodes: []trace.NodeID{e.Node}, Event: e}))
	}
	return e != nil
}

// skippedWork describes how far a program got that has a call to work() and saw no error.
func (j *judge) skippedWork(who string) {
	hold := j.last(func(e *trace.Event) bool { return e.Kind == trace.Hold && e.Who == who })
	command := j.last(func(e *trace.Event) bool { return e.Kind == trace.Exec && e.Who == who && len(e.Keys) > 0 })
	switch {
	case hold != nil:
		j.more(j.c.Say("verdict.skipped.held", "who", who, "key", quoted(hold.Key), "line", words.SourceLine(hold.File, hold.Line)))
	case command != nil:
		j.more(j.c.Say("verdict.skipped.reply", "who", who, "command", quoted(strings.ToUpper(command.Cmd[0])), "key", quoted(command.Keys[0].Name), "reply", quoted(command.Reply)))
	default:
		j.more(j.c.Say("verdict.skipped", "who", who))
	}
	if e := j.last(func(e *trace.Event) bool { return isOutput(e) && e.Who == who }); e != nil {
		j.more(j.c.Say("verdict.skipped.output", "who", who, "text", quoted(e.Detail)))
	}
}

// isOutput reports whether an event is something that a program printed.
func isOutput(e *trace.Event) bool { return e.Kind == trace.Log && e.What != trace.LevelNote }

// first returns the first matching event, or nil.
func (j *judge) first(matches func(*trace.Event) bool) *trace.Event {
	if i := slices.IndexFunc(j.events, matches); i >= 0 {
		return j.events[i]
	}
	return nil
}

// last returns the last matching event, or nil.
func (j *judge) last(matches func(*trace.Event) bool) *trace.Event {
	for _, e := range slices.Backward(j.events) {
		if matches(e) {
			return e
		}
	}
	return nil
}
