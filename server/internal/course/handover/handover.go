// Package handover tests whether a learner's way of freeing a lock can harm its next holder.
//
// One run cannot show that: while the key is still the old holder's, a plain DEL has the same
// effect as a command that compares the token. The actions are therefore played a second time,
// just after the lock has changed hands.
package handover

import (
	"slices"
	"strconv"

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
	actions := rerun.Actions
	rerun.Actions = append(rerun.Actions, cleanUp(events, hold)...)
	for _, a := range actions {
		if a.Of == run.OfNode {
			a.At, a.When, a.After = hold.T+1, nil, 0
			rerun.Actions = append(rerun.Actions, a)
		}
	}
	return &rerun
}

// deleteInDatabase is a script, so that its SELECT does not affect the commands after it.
const deleteInDatabase = "redis.call('SELECT', ARGV[1]) return redis.call('DEL', ARGV[2])"

// cleanUp returns actions that delete the other keys that the learner has created. Such a key would
// make a command that works only once, such as RENAMENX, look harmless when it is repeated.
func cleanUp(events []trace.Event, hold *trace.Event) (actions []run.Action) {
	for _, f := range effects(events) {
		if f.Kind == trace.Exec && f.Who == trace.Operator && f.Verb == history.Created && f.Lease.Key != hold.Key {
			db, key := trace.SplitKeyName(f.Lease.Key)
			args := []string{"EVAL", deleteInDatabase, "0", strconv.Itoa(db), key}
			actions = append(actions, run.Action{At: hold.T + 1, Verb: run.Command, Of: run.OfNode, Target: string(f.Node), Args: args})
		}
	}
	return actions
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
	return !slices.ContainsFunc(effects(events), func(f *history.Effect) bool {
		injected := f.Kind == trace.Fault || f.Kind == trace.Heal || f.Kind == trace.Exec && f.Who == trace.Operator
		owned := f.Prior != nil && f.Prior.Key == hold.Key && f.Prior.Owner == next
		return injected && owned && (f.Changed() || f.TTLChange() != history.TTLKept)
	})
}

func effects(events []trace.Event) []*history.Effect {
	h := history.New()
	for i := range events {
		h.Add(&events[i])
	}
	return h.Effects
}

func firstHold(events []trace.Event, client string) *trace.Event {
	for i := range events {
		if e := &events[i]; e.Kind == trace.Hold && e.Who == client {
			return e
		}
	}
	return nil
}
