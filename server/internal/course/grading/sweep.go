package grading

import (
	"lockstep/server/lesson"
	"lockstep/sim/trace"
)

// NotSwept is the kind of problem where a program sends too many commands to inject a fault at
// each of them.
const NotSwept = "not-swept"

// sweep replays a run that passed, once for each fault of the check's sweep. It returns the
// first run that fails, or else base. A sweep that reaches its limit does not pass.
func sweep(play Player, check lesson.Check, base Result) (Result, error) {
	injections, complete := check.Sweep.Injections(base.Events)
	for i := range injections {
		result, err := Play(play, injections[i].Apply(base.Run))
		if err != nil {
			return result, err
		}
		if check.Sweep.MayThrow && onlyThrew(result.Events) {
			result.Problem = nil
		}
		if result.Problem != nil || !check.Goal.Met(result.Events) {
			result.Injected, result.Swept = &injections[i], i+1
			return result, nil
		}
	}
	if base.Swept = len(injections); !complete {
		base.Passed, base.Problem = false, &Problem{Kind: NotSwept}
	}
	return base, nil
}

// onlyThrew reports whether a run was played to its end, and its programs have no problem other
// than uncaught exceptions. Lockstep's refusal of an unsupported feature is not such an exception.
func onlyThrew(events []trace.Event) bool {
	for i := range events {
		switch e := &events[i]; {
		case e.Kind == trace.Failure && (e.What != trace.FailException || trace.CauseOf(e.Detail) == trace.CauseUnsupported):
			return false
		case e.Kind == trace.End:
			return e.Verdict != trace.VerdictIncomplete && (e.Why == trace.EndNothingLeft || e.Verdict != trace.VerdictError)
		}
	}
	return false
}
