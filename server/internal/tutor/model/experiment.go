package model

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"lockstep/server/internal/checking/lockcheck"
	"lockstep/server/internal/course/grading"
	"lockstep/server/internal/course/grading/feedback"
	"lockstep/server/internal/tutor"
	"lockstep/sim/because"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/web/narrate"
	"lockstep/web/tree"
	"lockstep/web/verdict"
)

// experiment is the engine's result for a suggestion.
type experiment struct {
	Invalid string   `json:"invalid,omitempty"` // why there is no result, in English
	Changes []string `json:"changes,omitempty"`
	Before  string   `json:"before,omitempty"` // the failed check, or else the original run's headline
	After   string   `json:"after,omitempty"`
	Why     string   `json:"why,omitempty"`
	Outcome string   `json:"outcome,omitempty"`
	URL     string   `json:"url,omitempty"` // relative to the language's home page
}

// playExperiment applies a model's suggestion to the learner's run and simulates it.
func (s Site) playExperiment(ctx context.Context, req *request, page *tutor.Context, text string) (*experiment, error) {
	if page.Run == nil {
		return nil, errors.New("there is no run to change")
	}
	suggested, err := parseSuggestion(text)
	if err != nil {
		return nil, err
	}
	base, changed := page.Run, *page.Run
	x := &experiment{URL: "play/" + url.PathEscape(changed.Scenario)}
	if suggested.replacesFaults {
		changed.Actions, changed.Params = nil, append(slices.Clip(base.Params), run.Param{Name: "faults", Value: "[]"})
		x.Changes = append(x.Changes, s.Phrases.Say("model.experiment.replaced"))
	}
	kept := len(changed.Actions)
	changed.Params = slices.Concat(changed.Params, suggested.params)
	changed.Actions = slices.Concat(changed.Actions, suggested.faults)
	if err := s.checkParams(base, &changed); err != nil {
		return nil, err
	}
	before, err := s.judge(ctx, page, base)
	if err != nil {
		return nil, err
	}
	result, err := s.judge(ctx, page, &changed)
	if err != nil {
		return nil, err
	}
	if err := checkFaultsApplied(result.events, kept); err != nil {
		return nil, err
	}

	x.Before, x.After, x.Why, x.Outcome = before.Headline, result.Headline, result.Why, result.Outcome
	if page.Check != nil && base.Program() != "" && !req.edited {
		x.Before = page.Check.Actual
		if !result.failed && page.Goal == nil {
			x.Why = verdict.Join(s.Phrases, x.Why, s.Phrases.Say("model.experiment.unchecked"))
		}
	}
	if changed.Program() != "" {
		x.URL = "code?world=" + url.QueryEscape(changed.Scenario)
	}
	x.URL += "#" + strings.TrimPrefix(tree.New(&changed).Fragment(tree.View{At: result.At, Happened: -1, Compared: -1}), "#")
	for _, p := range suggested.params {
		x.Changes = append(x.Changes, narrate.Changed(s.Phrases, &run.Run{}, &run.Run{Params: []run.Param{p}}))
	}
	for _, a := range suggested.faults {
		x.Changes = append(x.Changes, narrate.Changed(s.Phrases, &run.Run{}, &run.Run{Actions: []run.Action{a}}))
	}
	return x, nil
}

// judgment is a run's verdict, whose headline starts with the check that the run fails, if any.
type judgment struct {
	verdict.Verdict
	events []*trace.Event
	failed bool
}

// judge plays r. The data can survive a run that misses the task's goal, or in which a program
// breaks a requirement of its lock, so the verdict alone would hide those failures.
func (s Site) judge(ctx context.Context, page *tutor.Context, r *run.Run) (judgment, error) {
	played, err := s.Runs.Trace(ctx, s.Library.Link(r))
	if err != nil {
		return judgment{}, s.hideInternal(err)
	}
	say, events := s.Phrases, because.Pointers(played.Events)
	j := judgment{Verdict: verdict.Judge(say, events), events: events}
	fail := func(headline, why string, at trace.Time) {
		j.Headline, j.Why, j.At = verdict.Join(say, headline, j.Headline), cmp.Or(why, j.Why), at
		j.Outcome, j.failed = trace.VerdictBroken, true
	}
	if r.Program() != "" && !events[0].HasTraffic() {
		for _, f := range lockcheck.Observe(played.Events) {
			if f.Severity == lockcheck.Error {
				fail(say.Say("goal.sentence", "clause", f.Headline.In(say)), f.Story.In(say), f.Replay.At)
				return j, nil
			}
		}
	}
	switch {
	case page.Goal == nil:
	case page.Goal.Met(played.Events):
		j.Headline = verdict.Join(say, say.Say("model.experiment.goal.met"), j.Headline)
	case r.Program() == "":
		j.Headline = verdict.Join(say, say.Say("model.experiment.goal.missed"), j.Headline)
	default:
		if f := feedback.Explain(say, page.Goal, grading.Result{Run: *r, Events: played.Events}); f != nil {
			fail(f.Actual, f.Cause, f.At)
		}
	}
	return j, nil
}

// checkParams rejects parameters that are invalid, contain code or would be ignored.
func (s Site) checkParams(base, changed *run.Run) error {
	about, err := s.Library.Resolve(changed)
	if err != nil {
		return err
	}
	if _, err := about.Compile(changed.Params); err != nil {
		return err
	}
	if !maps.Equal(s.Library.Programs(base), s.Library.Programs(changed)) {
		return errors.New("an experiment cannot change a program")
	}
	for _, p := range changed.Params[len(base.Params):] {
		if base.Program() != "" && slices.Contains(strings.Split(p.Name, "."), "lock") {
			return fmt.Errorf("%s does not affect a program's lock", p.Name)
		}
	}
	return nil
}

// checkFaultsApplied rejects a run in which an added fault missed its target, because the
// verdict would suggest that the lock survived it.
func checkFaultsApplied(events []*trace.Event, earlierActions int) error {
	for _, e := range events {
		n, _ := strconv.Atoi(strings.TrimPrefix(e.By, trace.ByAction)) // 0 for a scenario's own fault
		// A fault on a message that has not been sent yet applies later.
		applied := func(later *trace.Event) bool { return later.Kind == trace.Fault && later.By == e.By && later.Why == "" }
		if e.Kind == trace.Fault && e.Why != "" && n > earlierActions && !slices.ContainsFunc(events[e.Seq:], applied) {
			return fmt.Errorf("%s has no effect: %s", strings.TrimSpace(e.What+" "+e.Who), e.Why)
		}
	}
	return nil
}

// hideInternal replaces an error that is not about the run itself.
func (s Site) hideInternal(err error) error {
	_, input := errors.AsType[*scenario.InputError](err)
	_, program := errors.AsType[*run.ProgramError](err)
	if input || program || errors.Is(err, run.ErrLink) || errors.Is(err, context.Canceled) {
		return err
	}
	s.Log.Error("tutor: cannot simulate a run", "err", err)
	return errors.New("the simulator is unavailable")
}
