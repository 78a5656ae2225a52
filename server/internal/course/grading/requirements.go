package grading

import (
	"context"
	"errors"
	"slices"
	"time"

	"lockstep/server/internal/checking/explore"
	"lockstep/server/internal/checking/lockcheck"
	"lockstep/server/internal/course/modulecall"
	"lockstep/server/lesson"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
)

// probeTimeLimit bounds the lock check of one submission, including the time that it queues.
const probeTimeLimit = time.Minute

// Grader grades every kind of check. It is safe for concurrent use.
type Grader struct {
	library *scenario.Library
	probes  lockcheck.Player
}

// NewGrader returns a grader that plays up to slots probes of lock checks at once. They queue
// fairly among the clients named in their contexts.
func NewGrader(library *scenario.Library, slots int) *Grader {
	return &Grader{library, explore.NewPool(library, slots)} // programs run elsewhere, so it has nothing to close
}

// Grade runs source through the checks in order. It stops at a program that does not run or never
// ends. All requirements share one lock check, of at most [lockcheck.MaxRuns] runs, and all sweeps
// share maxSweptRuns. A check that has requirements and a goal plays its run once they are met.
func (g *Grader) Grade(ctx context.Context, play Player, checks []lesson.Check, source string) ([]Result, error) {
	results, err := g.runChecks(ctx, play, checks, source)
	if err != nil {
		return nil, err
	}
	// The replays only explain, so the grade stands even if they cannot be played.
	if err := errors.Join(replayFindings(play, results), findCaughtBugs(play, results)); err != nil && ctx.Err() != nil {
		return nil, err
	}
	blockOnCaughtBug(results)
	blockPrevented(results)
	return results, nil
}

// replayFindings plays the runs that [Result.Trace] returns for the findings of a lock check.
func replayFindings(play Player, results []Result) error {
	for i := range results {
		if r := &results[i]; r.Finding != nil && r.Events == nil {
			replay, err := Play(play, r.Run)
			if err != nil {
				return err
			}
			r.replayed = replay.Events
		}
	}
	return nil
}

func (g *Grader) runChecks(ctx context.Context, play Player, checks []lesson.Check, source string) ([]Result, error) {
	var results []Result
	var verdict *lockVerdict
	swept := 0
	for i, check := range checks {
		if check.Caller != nil && !modulecall.Standalone(source) {
			return []Result{{Run: WithProgram(check.Run, source), Problem: &Problem{Kind: NotStandalone}}}, nil
		}
		program := check.Caller.Attach(source)
		var err error
		if len(check.Requires) > 0 && verdict == nil {
			if verdict, err = g.checkLock(ctx, checks, WithProgram(check.Run, program)); err != nil {
				return nil, err
			}
		}
		var result Result
		if len(check.Requires) > 0 {
			result = verdict.result(check.Requires)
		}
		if len(check.Requires) == 0 || result.Passed && check.Goal != nil {
			if result, err = grade(play, check, program, maxSweptRuns-swept); err != nil {
				return nil, err
			}
		}
		results, swept = append(results, result), swept+result.Swept
		if last := &results[i]; last.DidNotRun() || last.runaway {
			break
		}
	}
	return results, nil
}

// GradeCheck runs source through one check of an exercise. Its lock check, if it needs one, plays
// only the probes of that check's requirements. It does not replay a failure to look for a [CaughtBug].
func (g *Grader) GradeCheck(ctx context.Context, play Player, check lesson.Check, source string) (Result, error) {
	results, err := g.runChecks(ctx, play, []lesson.Check{check}, source)
	if err != nil {
		return Result{}, err
	}
	return results[0], nil
}

// Unverified says why a check did not pass although nothing showed that it fails.
type Unverified struct {
	Requirement lockcheck.ID   // empty for a check of the TTL, and perhaps if Blocked
	Reason      lockcheck.Text // zero if the lock lacks what the check is about
	Blocked     bool           // another check of the exercise failed in a way that kept this one from being judged
}

// A lockVerdict is the outcome of the one lock check that serves all requirements of an exercise.
type lockVerdict struct {
	base   run.Run
	named  []lockcheck.ID
	story  storyPlayer
	report *lockcheck.Report
	failed *lockcheck.RunError // set instead of report if the lock does not work for a single client
	broken *run.ProgramError   // set instead of report if the program cannot run
}

func (g *Grader) checkLock(ctx context.Context, checks []lesson.Check, base run.Run) (*lockVerdict, error) {
	ctx, cancel := context.WithTimeout(ctx, probeTimeLimit)
	defer cancel()
	v := &lockVerdict{base: base}
	for _, check := range checks {
		v.named = append(v.named, check.Requires...)
	}
	var err error
	v.story = storyPlayer{g.probes, resourceOf(g.library, &base)}
	options := lockcheck.Options{Workers: 1, Only: v.named, MonotonicClock: true, Permits: v.story.resource.Capacity}
	v.report, err = lockcheck.Check(ctx, base.WholeProgram(), options, v.story)
	if errors.As(err, &v.failed) || errors.As(err, &v.broken) {
		return v, nil
	}
	return v, err
}

// result grades one check. A warning fails it, and so does a requirement that was not checked or
// that holds only because the lock lacks the feature.
func (v *lockVerdict) result(requires []lockcheck.ID) Result {
	result := Result{Run: v.base}
	switch {
	case v.broken != nil:
		result.Problem = ProblemOf(v.broken)
		return result
	case v.failed != nil:
		result.Unverified = &Unverified{Requirement: requires[0], Reason: v.failed.Reason}
		result.failsAlone = true
		return v.withFinding(result, lockcheck.Finding{Position: v.failed.Position, Replay: v.failed.Replay})
	}
	for _, f := range v.report.Findings {
		if slices.Contains(requires, f.ID) {
			return v.withFinding(result, f)
		}
	}
	for _, id := range requires {
		if slices.Contains(v.report.Passed, id) && !slices.Contains(v.report.Trivial, id) {
			continue
		}
		result.Unverified = &Unverified{Requirement: id}
		i := slices.IndexFunc(v.report.NotChecked, func(s lockcheck.Skipped) bool { return s.ID == id })
		if i < 0 {
			return result
		}
		result.Unverified.Reason = v.report.NotChecked[i].Reason
		// No other check shows a finding that the exercise does not name.
		if i := slices.IndexFunc(v.report.Findings, func(f lockcheck.Finding) bool { return !slices.Contains(v.named, f.ID) }); i >= 0 {
			return v.withFinding(result, v.report.Findings[i])
		}
		result.Unverified.Blocked = v.report.Stopped && len(v.report.Findings) > 0
		return result
	}
	result.Passed = true
	return result
}

func (v *lockVerdict) withFinding(r Result, f lockcheck.Finding) Result {
	f.Replay.Run = v.story.retell(f.Replay.Run)
	r.Finding, r.Run = &f, f.Replay.Run
	return r
}

// withTTL fails a result whose run shows a TTL other than want, or shows no lock.
func (r Result) withTTL(want trace.Duration) Result {
	finding, acquired := lockcheck.ObserveTTL(r.Events, want)
	r.Finding, r.Passed = finding, acquired && finding == nil
	if !acquired {
		r.Unverified = &Unverified{}
	}
	return r
}
