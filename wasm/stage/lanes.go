package stage

import (
	"lockstep/sim/trace"
	"lockstep/web/player"
	"lockstep/web/wall"
)

// laneView records what the marker lanes on the timeline show.
type laneView struct {
	run        *loadedRun
	length     wall.Span
	marks      int // total over all lanes
	divergence wall.Span
}

// laneMarkers holds each lane's SVG marker, centered on the origin.
var laneMarkers = [player.Lanes]string{
	player.Violations: `<path class="tick-broken" d="M-4.6-11H4.6L11-4.6V4.6L4.6 11H-4.6L-11 4.6V-4.6Z" transform="scale(.5)"/>`,
	player.Decisions:  `<path class="tick-decision" d="M0-6 6 0 0 6-6 0Z" transform="scale(.75)"/>`,
	player.Faults:     `<path class="tick-fault" d="M2-9-6 2H-1L-2 9 6-2H1Z" transform="scale(.7)"/>`,
}

// laneCenters holds each lane's vertical center, in pixels.
var laneCenters = [player.Lanes]string{"7", "22", "37"}

// drawLanes draws markers for the events seen so far, and the point where a compared run
// diverges.
func (s *Stage) drawLanes() {
	p, drawn := s.playback.shown.player, &s.lanes
	now := laneView{run: s.playback.shown, length: p.Length(), divergence: s.divergencePosition()}
	for lane := range player.Lane(player.Lanes) {
		now.marks += len(p.Marks(lane))
	}
	if now == *drawn || now.length == 0 {
		return
	}
	*drawn = now
	var h html
	h.write(`<svg class="lanes" aria-hidden="true">`)
	for lane := range player.Lane(player.Lanes) {
		last := wall.Span(-1)
		for _, m := range p.Marks(lane) {
			// Skip markers that would overlap.
			if at := m.At * 1000 / now.length; at != last {
				last = at
				s.appendMark(&h, m.At, lane)
			}
		}
	}
	if now.divergence >= 0 {
		h.write(`<svg x="%" overflow="visible"><path class="tick-parting" d="M0 0V44"/></svg>`, percent(now.divergence, now.length))
	}
	h.write(`</svg>`)
	s.view.SetHTML(Lanes, h)
}

func (s *Stage) appendMark(h *html, at wall.Span, lane player.Lane) {
	h.write(`<svg x="%" y="%" overflow="visible">`, percent(at, s.lanes.length), laneCenters[lane])
	h.write(laneMarkers[lane])
	h.write(`</svg>`)
}

// divergencePosition returns the timeline position where the compared runs diverge, or -1.
func (s *Stage) divergencePosition() wall.Span {
	c := &s.compare
	if c.result == nil {
		return -1
	}
	p := s.playback.shown.player
	if step := p.StepOf(c.result.Same); step >= 0 {
		return p.StepPosition(step)
	}
	return -1
}

// percent formats part/total as a percentage with two decimals.
func percent(part, total wall.Span) string { return trace.Decimal(int64(part*10_000/total), 2) + "%" }
