package verdict

import (
	"slices"
	"strings"

	"lockstep/sim/trace"
	"lockstep/web/narrate"
	"lockstep/web/phrase"
	"lockstep/web/words"
)

// failure returns the first failure of a program, or nil.
func (j *judge) failure() *trace.Event {
	return j.first(func(e *trace.Event) bool { return e.Kind == trace.Failure })
}

// failed explains a run whose outcome is a program's failure.
func (j *judge) failed(e *trace.Event) {
	j.is.At, j.is.Seq = e.T, e.Seq
	j.is.Headline = narrate.Failure(j.c, e)
	j.is.clause = j.c.Say("verdict.brief.failed", "who", e.Who)
	j.is.now = j.is.clause
	j.advise(e)
}

// Advice explains the first failure of a program and suggests what to do about it. It returns
// "" if no program failed.
func Advice(c phrase.Catalog, events []*trace.Event) string {
	j := judge{c: c, events: events}
	if e := j.failure(); e != nil {
		j.advise(e)
	}
	return j.is.Why
}

func (j *judge) advise(failure *trace.Event) {
	nodes := j.unreachable(failure)
	if len(nodes) > 0 {
		j.more(j.c.Say("verdict.unreachable", "who", failure.Who, "nodes", words.List(j.c, nodes)))
	}
	switch {
	case trace.Unsupported(failure.Detail) && !strings.HasPrefix(failure.Detail, "TypeError"): // that may be a misspelled method
		j.more(j.c.Say("verdict.advice.unsupported"))
	case j.explainedByNote():
	case failure.What == trace.FailNoWork:
		j.noWork(failure, len(nodes) > 0)
	default:
		j.more(j.c.Say("verdict.advice." + failure.What))
	}
}

// unreachable returns the nodes that were down or cut off from a client when it failed.
func (j *judge) unreachable(failure *trace.Event) (names []string) {
	state := j.stateBefore(failure)
	for i := range state.Nodes {
		id := string(state.Nodes[i].ID)
		if state.Nodes[i].Down || state.Link(failure.Who, id).Cut || state.Link(id, failure.Who).Cut {
			names = append(names, id)
		}
	}
	return names
}

// threw mentions the first program that reported an error when it found the lock taken, and exited.
func (j *judge) threw() {
	if j.is.gaveUp == "" && len(j.why.Denials) == 0 {
		return
	}
	for i, e := range j.events[:len(j.events)-1] {
		if next := j.events[i+1]; e.Kind == trace.Log && e.What == "error" && next.Who == e.Who && next.Phase == trace.PhaseGaveUp {
			j.more(j.c.Say("verdict.gave-up.error", "who", e.Who, "line", words.SourceLine(e.File, e.Line), "error", quoted(e.Detail)))
			return
		}
	}
}

// repeating returns the programs that were still starting new rounds when a limit ended a run
// that has an outcome nevertheless.
func (j *judge) repeating() (names []string) {
	end := j.events[len(j.events)-1]
	if end.Why == trace.EndNothingLeft || end.Why == trace.EndAsked || end.Verdict != trace.VerdictOK && end.Verdict != trace.VerdictGuarded {
		return nil
	}
	for _, e := range j.events {
		switch known := slices.Contains(names, e.Who); {
		case e.Phase == trace.PhaseDone, e.Phase == trace.PhaseGaveUp, e.Kind == trace.Fault && e.What == trace.WhatCrash:
			names = slices.DeleteFunc(names, func(name string) bool { return name == e.Who })
		case e.Kind == trace.Phase && !known && j.isProgram(e.Who):
			names = append(names, e.Who)
		}
	}
	return names
}

// ignoredOption returns a sentence if a program sent a fencing token or an idempotency key to a
// resource that was damaged and does not check it.
func (j *judge) ignoredOption() string {
	e := j.dataEvent()
	if nameOf(e) != "damage" {
		return ""
	}
	resource := j.resource(e.Resource)
	provider := resource.Kind == "provider"
	switch {
	case !provider && j.isProgram(e.Who) && j.client(e.Who).Fence != "" && resource.Guard != "fencing":
		return j.c.Say("verdict.open.ignored-token", "resource", e.Resource)
	case j.isProgram(e.Who) && resource.Guard != "idempotency-key" && j.choseKey(e.Who, e.Resource):
		return j.c.Say("verdict.open.ignored-key", "resource", e.Resource)
	case provider:
		return j.c.Say("verdict.open.provider", "resource", e.Resource)
	}
	return ""
}

// choseKey reports whether a program wrote to a resource with an idempotency key of its own.
// The key that it gets by default begins with its name, as in A/1/1.
func (j *judge) choseKey(who, resource string) bool {
	return j.first(func(e *trace.Event) bool {
		const keyAt = 6 // WRITE op value BASE version KEY key
		return e.Kind == trace.Send && e.From == who && e.To == resource && len(e.Cmd) > keyAt && !strings.HasPrefix(e.Cmd[keyAt], who+"/")
	}) != nil
}

// programAcquired reports whether who is a program that has held a lock.
func (j *judge) programAcquired(who string) bool {
	return j.isProgram(who) && j.first(func(e *trace.Event) bool { return e.Kind == trace.Hold && e.Who == who }) != nil
}

func (j *judge) isProgram(who string) bool {
	c := j.client(who)
	return c != nil && c.Lock == trace.LockProgram
}

// unlocked returns the programs that entered the critical section without a lock key.
func (j *judge) unlocked() (names []string) {
	for _, e := range j.unlockedEntries() {
		if !slices.Contains(names, e.Who) {
			names = append(names, e.Who)
		}
	}
	return names
}

// EnteredUnlocked reports whether enter, one of events, is a program's entry without a lock key.
func EnteredUnlocked(events []*trace.Event, enter *trace.Event) bool {
	j := judge{events: events}
	return slices.Contains(j.unlockedEntries(), enter)
}

func (j *judge) unlockedEntries() (entries []*trace.Event) {
	holding := make(map[string][]string)
	for _, e := range j.events {
		switch e.Kind {
		case trace.Hold:
			holding[e.Who] = append(holding[e.Who], e.Key)
		case trace.Release, trace.Lost:
			holding[e.Who] = slices.DeleteFunc(holding[e.Who], func(key string) bool { return key == e.Key })
		case trace.Enter:
			if j.isProgram(e.Who) && len(holding[e.Who]) == 0 && e.Key == "" {
				entries = append(entries, e)
			}
		}
	}
	return entries
}

// gated reports whether a key that is not a mutex, such as a counter, admitted a program.
func (j *judge) gated() bool {
	return j.first(func(e *trace.Event) bool { return e.Kind == trace.Enter && e.Key != "" }) != nil
}
