package labels

import (
	"lockstep/sim/trace"
	"lockstep/web/picture/draw"
	"lockstep/web/picture/timeaxis"
	"lockstep/web/playground/shop"
	"lockstep/web/text/words"
)

// ClientFault returns the fault that affects a client, and its icon.
func (v *Reader) ClientFault(c *trace.ClientState) (Text, string) {
	if signal := v.signal(c); signal.Key != "" {
		return signal, IconCross
	}
	switch {
	case c.Down:
		return Say("scene.crashed"), IconBolt
	case c.Paused:
		return Say("scene.paused"), IconPause
	case c.Stalled:
		return v.stall(), IconSlow
	}
	return v.ClockFault(c.WallClock), IconClock
}

func (v *Reader) stall() Text {
	if shop.In(v.st) {
		return Say("scene.slowed")
	}
	return Say("scene.stalled")
}

// FaultKey returns the phrase that labels a fault in the run with a Start event, or "" for a fault of a
// clock, a link or a message. In a shop, a stall keeps the name of the tap that causes it.
func FaultKey(start *trace.Event, what string) string {
	if what == trace.WhatStall && shop.Is(start) {
		return "scene.slowed"
	}
	return timeaxis.FaultKey(what)
}

// signal names the signal that c has received since it last started, or that killed it.
func (v *Reader) signal(c *trace.ClientState) Text {
	e := v.st.Latest(func(e *trace.Event) bool {
		stopsOrStarts := e.What == trace.WhatTerminate || e.What == trace.WhatCrash || e.What == trace.WhatRestart
		return stopsOrStarts && e.Who == string(c.ID) && e.Why == ""
	})
	if e == nil {
		return Text{}
	}

	terminating := e.What == trace.WhatTerminate && !c.Paused && !c.Stalled
	switch {
	case terminating || e.Data == trace.SignalTerm:
		return Say("scene.sigterm")
	case e.Data == trace.SignalKill:
		return Say("scene.sigkill")
	}
	return Text{}
}

// ClockFault says how far a clock is off, or how fast it runs. It is empty for a clock that is right.
func (v *Reader) ClockFault(c trace.Clock) Text {
	if c.Rate() != trace.Million {
		return Say("scene.clock-rate", "rate", words.Ratio(c.Rate()))
	}
	if offset := c.At(v.t).Sub(trace.Local(v.t)); offset != 0 {
		return Say("scene.clock-off", "time", draw.FormatOffset(offset))
	}
	return Text{}
}
