package animation

import (
	"lockstep/web/playback/pacing"
	"lockstep/web/playback/walltime"
	"lockstep/web/playground/tap"
)

// Playback holds the inputs that a frame needs from the page that plays it. Lengths are in pixels.
type Playback struct {
	Moment    pacing.Moment
	MaxHeight int  // of the machines, whose routes are shortened to fit; 0 for no limit
	MaxWidth  int  // decides whether the table fits beside the machines; if 0, it does in a wide picture
	Taps      bool // a tap on a target injects or ends a fault

	// Compact is for a picture that shares a phone's screen with code. Its boxes and routes are lower. If
	// it still exceeds MaxHeight, it gets wider, so that it keeps the page's width when it is scaled down.
	Compact bool

	// Stepping says that the stepper has the caption, which describes the events from number Opens on.
	// It also offers Resume on a client that the scenario has paused, because the stepper can shorten that pause.
	Stepping bool
	Opens    int

	Rules *tap.Rules // the taps that a challenge offers; nil elsewhere

	// LiveTaps lists the objects that answer a tap in a live demo, separated by spaces. Its clients
	// open their menus, and nothing else can be selected.
	LiveTaps string
}

// Normalized returns a value that stays the same for as long as nothing moves. A page compares it
// between frames, and then only has to update the picture's timers and bars.
func Normalized(p Playback) Playback {
	m := p.Moment
	if m.Script == nil || len(m.Recent()) > 0 {
		return p
	}
	var restingSince walltime.Span
	for _, x := range m.Script.Flights {
		// A message moves as it leaves, as it arrives and as it passes a gate.
		for _, around := range [...]walltime.Span{x.Start, x.End, x.Decided, x.TimedOut} {
			if m.At >= around-pacing.FlightTime {
				restingSince = max(restingSince, around+pacing.FallTime)
			}
		}
	}
	p.Moment.At = min(m.At, restingSince)
	return p
}
