package labels

import (
	"strings"

	"lockstep/sim/analysis/belief"
	"lockstep/sim/analysis/livereading"
	"lockstep/sim/trace"
)

// simulated reports whether an engine has produced the state, which spares a search for readings.
func (v *Reader) simulated() bool { return len(v.st.History) == 0 || v.st.History[0].Engine != "" }

// current returns the reading of a kind that still applies to a real server, or nil.
func (v *Reader) current(n *trace.NodeState, kind livereading.Kind) *trace.Event {
	if v.simulated() {
		return nil
	}
	return livereading.Current(v.st, n.ID, kind)
}

// Silent reports whether a node runs but does not answer, which only a real process can do.
func (v *Reader) Silent(n *trace.NodeState) bool {
	if v.simulated() {
		return false
	}
	last := v.st.Latest(func(e *trace.Event) bool { return e.Who == string(n.ID) && e.Why == "" && e.Kind != trace.Log })
	return last != nil && last.Kind == trace.Fault && last.What == trace.WhatPause
}

// Unknown reports whether the last reading of a real server has failed.
func (v *Reader) Unknown(n *trace.NodeState) bool {
	return v.Silent(n) || v.current(n, livereading.Unreadable) != nil
}

// Reported returns what a real server reports about itself, if that is unusual: the code of its
// error, TILT mode, or a primary that the picture does not link it to.
func (v *Reader) Reported(n *trace.NodeState) Text {
	if v.Silent(n) {
		return Say("livepage.silent")
	}
	if e := v.current(n, livereading.Unreadable); e != nil {
		if code, _, _ := strings.Cut(e.Detail, " "); code == strings.ToUpper(code) {
			return Literal(code)
		}
		return Say("livepage.unreadable")
	}
	if v.current(n, livereading.Tilt) != nil {
		return Literal("TILT")
	}
	if v.current(n, livereading.Follows) != nil && n.Follows == "" && n.Role != trace.RolePrimary {
		return Say("livepage.follows", "node", livereading.Primary(v.st, n))
	}
	return Text{}
}

// LinkReport returns a sign for a replica's link, unless the replica last reported it as up.
func (v *Reader) LinkReport(n *trace.NodeState) (icon string) {
	switch {
	case n.Follows == "":
		return ""
	case v.Unknown(n):
		return IconUnknown
	case v.current(n, livereading.LinkDown) != nil:
		return IconCross
	}
	return ""
}

// Crowned reports whether a node is drawn as a primary. A real server that has been replaced keeps
// its crown for as long as it reports that role, because it still grants locks.
func (v *Reader) Crowned(n *trace.NodeState) bool {
	reportsRole := !v.simulated() && !n.Down && !v.Unknown(n) && n.By != trace.Operator
	return n.Role == trace.RolePrimary && (reportsRole || !belief.Replaced(v.st, n))
}

// FormerRole names the role of a primary that clients are not sent to.
func FormerRole(n *trace.NodeState) Text {
	if n.By == trace.Operator {
		return Say("livepage.detached")
	}
	return Say("scene.old-primary")
}
