package stepper

import (
	"slices"

	"lockstep/sim/trace"
	"lockstep/web/playback/keyevents"
	"lockstep/web/playback/pacing"
	"lockstep/web/text/words"
)

// toldByAttempts lists the beats that the waypoints in the lock's code replace.
var toldByAttempts = []keyevents.Kind{keyevents.Step, keyevents.Acquired, keyevents.Refused, keyevents.Released}

// addBeat adds a waypoint for one of the run's ordinary captions, whose event is e.
func (b *builder) addBeat(beat *pacing.Caption, e *trace.Event) {
	announcesToken := e.Kind == trace.Hold && e.Fence > 0
	if announcesToken || slices.Contains(toldByAttempts, beat.Kind) {
		return
	}

	voice := keyevents.Voice{Words: b.phrases}
	w := Waypoint{Opens: beat.Opens, Seq: e.Seq, Lead: voice.Say(beat.Lead), Result: voice.Say(beat.Result)}
	if e.Kind == trace.Read {
		w.Opens = b.sent[e.Msg].Seq
	}

	// One event cannot take two presses, so the earlier result becomes the lead. A folded attempt instead takes
	// the beat's own lead, which describes all of it: "B asks for the lock."
	if last := b.last(); last.Seq >= e.Seq {
		last.Lead = last.Result
		if beat.Kind == keyevents.Overlap && last.Opens < e.Seq && w.Lead != "" {
			last.Lead = w.Lead
		}
		last.Result = w.Result
		return
	}

	switch beat.Kind {
	case keyevents.Fault, keyevents.Healed:
		w.Lead = ""
		w.Opens = e.Seq
		if e.What == trace.WhatClock {
			w.Seq = b.lastExpiry(e)
		}
	case keyevents.Expired:
		w.Lead = ""
		w.Opens = e.Seq
		w.Seq = b.lastExpiry(e)
	}

	c := b.clients[beat.Who] // nil if the beat is not about a client
	timedPause := e.Kind == trace.Fault && e.What == trace.WhatPause && e.Lasts > 0
	if c != nil && timedPause {
		w.Result = b.phrases.Say("step.pause", "who", beat.Who, "time", words.Rounded(b.phrases, e.Lasts))
		b.introducePause(c, e)
	}
	if c != nil && e.Kind == trace.Read {
		c.block = Outside
	}

	b.locate(&w, c)
	b.points = append(b.points, w)
}

// locate sets the positions and values of a beat's waypoint to those of client c. If c is nil or not
// running, it uses the client that has moved last. The Go listing omits the values of a decided
// attempt, whose validity the beat could contradict.
func (b *builder) locate(w *Waypoint, c *client) {
	if c == nil || c.phase == "" {
		if len(b.last().Positions) == 0 {
			return
		}
		c = b.clientAt(b.last().Positions[0])
	}
	w.Positions = b.positions(c)
	w.Script.Values = slices.Clone(c.attempt.variables)
	if !c.attempt.decided && !c.attempt.folded {
		w.Values = slices.Clone(c.attempt.values)
	}
}

// lastExpiry returns the last of the expiries that directly follow e. One caption tells of them all.
func (b *builder) lastExpiry(e *trace.Event) (seq int) {
	seq = e.Seq
	for _, next := range b.events[e.Seq+1:] {
		if next.Kind != trace.Expire || next.T.Sub(e.T) >= trace.Second {
			break
		}
		seq++
	}
	return seq
}

// introducePause rewords the last waypoint if it is the [Opening] of a run in which the scenario
// pauses c just before its charge. The visitor has seen none of the earlier captions.
func (b *builder) introducePause(c *client, pause *trace.Event) {
	last := b.last()
	resource := b.state.Resource(c.Resource)
	beforeCharge := c.phase == trace.PhaseWrite && resource != nil && resource.Kind == "ledger"
	firstFault := b.state.Latest(func(e *trace.Event) bool { return e.Kind == trace.Fault }) == nil
	afterOwnRead := b.events[last.Seq].Kind == trace.Deliver && b.events[last.Seq].Who == pause.Who

	if pause.By == trace.ByScenario && firstFault && beforeCharge && afterOwnRead {
		last.Lead = b.phrases.Say("step.opening", "who", pause.Who)
		if c.check != nil {
			last.Lead = b.phrases.Say("step.opening.fenced", "who", pause.Who, "n", c.check.token)
		}
		last.Result = b.phrases.Say("step.press")
		last.Positions = b.positions(c) // in place of the check of its read
		last.Values = nil
	}
}
