package stage

import (
	"lockstep/sim/trace"
	"lockstep/web/player"
	"lockstep/web/wall"
)

// timeline draws over the figure's scrubber: the markers of important events, and the part of
// the run that the user has visited.
type timeline struct {
	view View

	lanes   drawnLanes
	visited drawnVisit
}

// drawnLanes records what the lanes of markers show.
type drawnLanes struct {
	run        *loadedRun
	length     wall.Span
	marks      int // total over all lanes
	divergence wall.Span
}

// drawnVisit records how much of the timeline is drawn as visited.
type drawnVisit struct {
	run        *loadedRun
	to, length wall.Span
}

// laneMarkers holds each lane's SVG marker, centered on the origin.
var laneMarkers = [player.Lanes]string{
	player.Violations: `<path class="tick-broken" d="M-4.6-11H4.6L11-4.6V4.6L4.6 11H-4.6L-11 4.6V-4.6Z" transform="scale(.5)"/>`,
	player.Decisions:  `<path class="tick-decision" d="M0-6 6 0 0 6-6 0Z" transform="scale(.75)"/>`,
	player.Faults:     `<path class="tick-fault" d="M2-9-6 2H-1L-2 9 6-2H1Z" transform="scale(.7)"/>`,
}

// laneCenters holds each lane's vertical center, in pixels.
var laneCenters = [player.Lanes]string{"7", "22", "37"}

// drawLanes draws markers for the events of l seen so far, and a line at the position where a
// compared run diverges, unless that is negative.
func (t *timeline) drawLanes(l *loadedRun, divergence wall.Span) {
	p := l.player
	now := drawnLanes{run: l, length: p.Length(), divergence: divergence}
	for lane := range player.Lane(player.Lanes) {
		now.marks += len(p.Marks(lane))
	}
	if now == t.lanes || now.length == 0 {
		return
	}
	t.lanes = now
	var h html
	h.write(`<svg class="lanes" aria-hidden="true">`)
	for lane := range player.Lane(player.Lanes) {
		last := wall.Span(-1)
		for _, m := range p.Marks(lane) {
			// Skip markers that would overlap.
			if at := m.At * 1000 / now.length; at != last {
				last = at
				h.write(`<svg x="%" y="%" overflow="visible">`, percent(m.At, now.length), laneCenters[lane])
				h.write(laneMarkers[lane])
				h.write(`</svg>`)
			}
		}
	}
	if divergence >= 0 {
		h.write(`<svg x="%" overflow="visible"><path class="tick-parting" d="M0 0V44"/></svg>`, percent(divergence, now.length))
	}
	h.write(`</svg>`)
	t.view.SetHTML(Lanes, h)
}

// drawVisited highlights the visited part of l. Markers beyond it are hidden to avoid spoilers,
// and the highlight keeps that stretch from looking uneventful.
func (t *timeline) drawVisited(l *loadedRun) {
	p := l.player
	now := drawnVisit{run: l, to: p.Position(), length: p.Length()}
	if last := p.Furthest(); last >= 0 && now.length > 0 {
		now.to = max(now.to, p.StepPosition(last))
		if p.Loaded() && last == p.Steps()-1 {
			now.to = now.length
		}
	}
	if l == t.visited.run {
		now.to = max(now.to, t.visited.to)
	}
	if now == t.visited || now.length == 0 {
		return
	}
	t.visited = now
	t.view.SetAttr(Seen, "x2", percent(min(now.to, now.length), now.length))
}

// percent formats part/total as a percentage with two decimals.
func percent(part, total wall.Span) string { return trace.Decimal(int64(part*10_000/total), 2) + "%" }
