package model

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"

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
	Before  string   `json:"before,omitempty"` // the original run's headline
	After   string   `json:"after,omitempty"`
	Why     string   `json:"why,omitempty"`
	Outcome string   `json:"outcome,omitempty"`
	URL     string   `json:"url,omitempty"` // relative to the language's home page
}

// playExperiment applies a model's suggestion to the learner's run and simulates it.
func (s Site) playExperiment(ctx context.Context, page *tutor.Context, text string) (*experiment, error) {
	if page.Run == nil {
		return nil, errors.New("there is no run to change")
	}
	suggested, err := parseSuggestion(text)
	if err != nil {
		return nil, err
	}
	base, changed := page.Run, *page.Run
	changed.Params = slices.Concat(base.Params, suggested.params)
	changed.Actions = slices.Concat(base.Actions, suggested.faults)
	if err := s.checkParams(base, &changed); err != nil {
		return nil, err
	}
	played, err := s.Runs.Trace(ctx, s.Library.Link(&changed))
	if err != nil {
		return nil, s.hideInternal(err)
	}
	events := because.Pointers(played.Events)
	if err := checkFaultsApplied(events, len(base.Actions)); err != nil {
		return nil, err
	}

	result := verdict.Judge(s.Phrases, events)
	x := &experiment{
		Before: verdict.Judge(s.Phrases, page.Events).Headline,
		After:  result.Headline, Why: result.Why, Outcome: result.Outcome,
		URL: "play/" + url.PathEscape(changed.Scenario),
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
		if e.Kind == trace.Fault && e.Why != "" && n > earlierActions {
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
