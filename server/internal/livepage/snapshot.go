package livepage

import (
	"slices"
	"sort"
	"time"

	"lockstep/sim/trace"
	"lockstep/sim/unseen"
	"lockstep/web/narrate"
	"lockstep/web/phrase"
	"lockstep/web/words"
)

const (
	latest   = 0 // the playhead that follows new events; steps count from 1
	maxLines = 40
)

// snapshot is a feed at one step.
type snapshot struct {
	state             *trace.State
	now               trace.Time
	lines             []line // newest first
	first, step, last int
	full, outdated    bool
}

type line struct{ Time, Kind, Text string }

// snapshot replays the feed up to a step, which it clamps to the steps available.
func (f *Feed) snapshot(step int, say phrase.Catalog) (*snapshot, error) {
	s, segments := f.window(step)
	for _, seg := range segments {
		s.state = seg.base.Clone()
		var decoder trace.Decoder
		for data, at := seg.data, seg.steps; ; {
			for ; len(seg.casts) > 0 && seg.casts[0].seq == s.state.Seq; seg.casts = seg.casts[1:] {
				setClients(s.state, seg.casts[0].clients)
			}
			if len(data) == 0 {
				break
			}
			e := new(trace.Event)
			var err error
			if data, err = decoder.Next(data, e); err != nil {
				return nil, err
			}
			if isStep(e) {
				if at++; at > s.step-maxLines {
					s.lines = append(s.lines, line{words.Tenths(e.T), e.Kind.String(), sentence(say, s.state, e)})
				}
			}
			s.state.Apply(e)
			if step != latest && at == s.step {
				break
			}
		}
	}
	slices.Reverse(s.lines)
	s.now = max(s.now, s.state.T)
	return s, nil
}

// window returns the segments that hold a step and the lines before it.
func (f *Feed) window(step int) (*snapshot, []segment) {
	f.mu.Lock()
	defer f.mu.Unlock()
	s := &snapshot{full: f.full, outdated: f.outdated}
	if step == latest && f.state.Stopped == nil {
		s.now = trace.Time(time.Since(f.began).Microseconds())
		f.expire(s.now)
	}
	s.first, s.step, s.last = f.segments[0].steps+1, f.steps, f.steps
	holding := func(step int) int {
		return max(0, sort.Search(len(f.segments), func(i int) bool { return f.segments[i].steps >= step })-1)
	}
	end := len(f.segments)
	if step != latest {
		s.step = min(max(step, s.first), s.last)
		end = holding(s.step) + 1
	}
	return s, slices.Clone(f.segments[holding(s.step-maxLines+1):end])
}

// sentence narrates e. Unlike a simulated run, a session can start without clients and
// can pause a process indefinitely. The beliefs and clocks of real programs are unknown.
func sentence(say phrase.Catalog, before *trace.State, e *trace.Event) string {
	client := before.Client(trace.ClientID(e.Who))
	external := client != nil && client.Lock == trace.LockProgram
	switch {
	case e.Kind == trace.Start:
		return say.Say("livepage.started")
	case e.Kind == trace.Fault && e.What == trace.WhatPause && e.Lasts == 0:
		return say.Say("livepage.pauses", "who", e.Who)
	case e.Kind == trace.Fault || e.Kind == trace.Heal:
		unnumbered := *e // the page has no list of actions to refer to
		unnumbered.By = ""
		e = &unnumbered
	case external && e.Kind == trace.Lost && e.Why != trace.WhyValidityEnded:
		return unseen.Shown(say.Say("livepage.lock.minority", "who", e.Who, "key", e.Key))
	case external && e.Kind == trace.Lost:
		return unseen.Shown(say.Say("livepage.lock.elapsed", "who", e.Who, "key", e.Key))
	case external && (e.Kind == trace.Hold || e.Kind == trace.Extend) && e.Until < trace.Forever:
		return unseen.Shown(say.Say("livepage.lock."+e.Kind.String(), "who", e.Who, "key", e.Key, "until", words.Tenths(trace.Time(e.Until))))
	}
	return narrate.Event(say, before, e)
}
