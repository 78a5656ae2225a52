package scene

import (
	"lockstep/sim/trace"
	"lockstep/web/draw"
)

// DrawMeasured is like Draw but reports each text with its estimated and available width in
// pixels.
func DrawMeasured(s *trace.State, t trace.Time, o Options, report func(text string, width, room int)) *draw.Picture {
	p := new(draw.Picture)
	p.Measure(report)
	Redraw(p, s, t, o)
	return p
}
