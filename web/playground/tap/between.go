package tap

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/filter"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/playground/taptarget"
)

// TapAfter is like Tap, but applies directly after that many events, because several of Redlock's
// steps share one instant. The event's Seq is where the new run will have it.
func (r Run) TapAfter(target taptarget.Thing, happened int) ([]run.Action, *trace.Event) {
	if r.Events[happened-1].Phase == trace.PhaseReadClock && r.Events[happened].Phase == trace.PhaseAsk {
		happened++ // the clock is read between these two, and the page already shows its value
	}

	past := r.upTo(happened)
	last := r.Events[happened-1]
	actions, event := past.Tap(target, last.T+1)
	if event == nil {
		return nil, nil
	}

	addsAction := len(actions) > len(past.Actions)
	if addsAction && last.Kind != trace.Start && last.Kind != trace.End {
		added := &actions[len(actions)-1]
		added.At = 0
		added.After = 0
		added.When = triggerOfLast(past.Events)
		event.T = last.T
	}
	event.Seq = r.indexOfTap(happened, event.T)
	return actions, event
}

// EndScriptedPause is TapAfter for a client that the scenario has paused. No action can end that pause, so it
// also returns the parameter that shortens it. The event is nil if the target is not in such a pause.
//
// The trace does not number the scenario's faults. They are taken to be listed in the order in which they apply.
func (r Run) EndScriptedPause(target taptarget.Thing, happened int) ([]run.Action, run.Param, *trace.Event) {
	past := r.upTo(happened)
	at := r.Events[happened-1].T + 1
	resume := toggle(past.stateBefore(at), target)

	scripted := filter.All(past.Events, func(e *trace.Event) bool { return e.Kind == trace.Fault && e.By == trace.ByScenario })
	i := slices.IndexFunc(scripted, func(e *trace.Event) bool {
		return e.What == trace.WhatPause && e.Who == resume.Who && e.T.Add(e.Lasts) >= at
	})
	if resume.Kind != Resume || i < 0 {
		return nil, run.Param{}, nil
	}
	length := run.Param{Name: "faults." + strconv.Itoa(i) + ".pause.for", Value: at.Sub(scripted[i].T).String()}

	actions, _ := past.shorten(resume, at) // a tap may have paused the client too
	event := resume.event(at)
	event.Seq = r.indexOfTap(happened, at)
	return actions, length, event
}

// indexOfTap returns the index of the event of a tap that applies at a time, after that many events. It
// follows the violations that the last of those has caused, and a fault of the scenario that it has triggered.
// The end of a pause has no trigger, so it also follows the rest of that instant, except the events of later
// taps, which this one drops.
func (r Run) indexOfTap(happened int, at trace.Time) int {
	index := happened
	for _, e := range r.Events[happened:] {
		scenarioFault := e.Kind == trace.Fault && e.By == trace.ByScenario
		followsAtOnce := e.Kind == trace.Violation || scenarioFault
		comesFirst := e.T < at || (e.T == at && followsAtOnce)
		closesRun := e.Kind == trace.End || e.Why == trace.WhyNeverCame
		if !comesFirst || closesRun {
			break
		}
		sameAction := func(earlier *trace.Event) bool { return earlier.By == e.By }
		isDropped := strings.HasPrefix(e.By, trace.ByAction) && !slices.ContainsFunc(r.Events[:happened], sameAction)
		if !isDropped {
			index++
		}
	}
	return index
}

// upTo returns the first events of r, with the actions that have applied in them. Unlike [Run.Before],
// it can divide an instant.
func (r Run) upTo(happened int) Run {
	past := Run{Events: r.Events[:happened]}
	for i, a := range r.Actions {
		cause := trace.ByAction + strconv.Itoa(i+1)
		hasEvent := slices.ContainsFunc(past.Events, func(e *trace.Event) bool { return e.By == cause })
		at, applies := TimeOf(past.Events, &a)
		typed := a.Verb == run.Command && applies && at <= past.Events[happened-1].T // its event names no cause
		if hasEvent || typed {
			past.Actions = append(past.Actions, a)
		}
	}
	return past
}

// triggerOfLast returns a trigger that fires on the last of the events.
func triggerOfLast(events []*trace.Event) *run.Trigger {
	trigger := &run.Trigger{Kind: events[len(events)-1].Kind}
	for _, e := range events {
		if trigger.Matches(e) {
			trigger.Nth++
		}
	}
	return trigger
}
