// Package handover tests whether a learner's way of freeing a lock can harm its next holder.
//
// One run cannot show that: while the key is still the old holder's, a plain DEL has the same
// effect as a command that compares the token. The actions are therefore played a second time,
// just after the lock has changed hands.
package handover

import (
	"slices"

	"lockstep/internal/history"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/phrase"
	"lockstep/web/wire"
)

// Rerun returns r with its actions on nodes repeated just after the client next acquires the lock
// in events, which is r's trace. Reads are left out. It returns nil if next never acquires the
// lock, or is "".
func Rerun(r *run.Run, events []trace.Event, next string) *run.Run {
	hold := firstHold(events, next)
	if hold == nil {
		return nil
	}
	rerun := *r
	rerun.Actions = slices.DeleteFunc(slices.Clone(r.Actions), func(a run.Action) bool { return a.ReadOnly() })
	for _, a := range rerun.Actions {
		if a.Of == run.OfNode {
			a.At, a.When, a.After = hold.T+1, nil, 0
			rerun.Actions = append(rerun.Actions, a)
		}
	}
	return &rerun
}

// Grade returns the final grade of an attempt that met its goal, given the trace of its [Rerun].
func Grade(c phrase.Catalog, events []trace.Event, next string) wire.Attempt {
	if !Spared(events, next) {
		return wire.Attempt{Judge: c.Say("challenge.handover", "name", next)}
	}
	return wire.Attempt{Met: true, Judge: c.Say("challenge.met")}
}

// Spared reports whether next acquires the lock in the trace of a [Rerun], and no console command or
// fault changes its key or that key's TTL.
func Spared(events []trace.Event, next string) bool {
	hold := firstHold(events, next)
	if hold == nil {
		return false
	}
	h := history.New()
	for i := range events {
		h.Add(&events[i])
	}
	return !slices.ContainsFunc(h.Effects, func(f *history.Effect) bool {
		injected := f.Kind == trace.Fault || f.Kind == trace.Heal || f.Kind == trace.Exec && f.Who == trace.Operator
		owned := f.Prior != nil && f.Prior.Key == hold.Key && f.Prior.Owner == next
		return injected && owned && (f.Changed() || f.TTLChange() != history.TTLKept)
	})
}

func firstHold(events []trace.Event, client string) *trace.Event {
	for i := range events {
		if e := &events[i]; e.Kind == trace.Hold && e.Who == client {
			return e
		}
	}
	return nil
}
