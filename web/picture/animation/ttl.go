package animation

import (
	"math"

	"lockstep/sim/trace"
	"lockstep/web/picture/labels"
)

// tank tints a box in the color of the enclosing group, up to a level that sinks with a key's TTL.
//
// A page can only change the width of a rectangle between frames. So the whole box is tinted, and two
// bars that are turned downward cover the part that has drained: one with the box's round corners, and
// one that gives the level a straight edge between those corners.
func (f *Frame) tank(b box, radius float64, left countdown, whole trace.Duration) {
	drained := func(t trace.Time) float64 { return b.h * (1 - clamp(float64(left(t))/float64(max(whole, 1)))) }
	straightPart := func(t trace.Time) float64 { return max(min(drained(t), b.h-radius)-radius, 0) }

	f.rect("tank", b, radius)
	f.place("", point{b.right(), b.y}, 1, 90, 1)
	f.bar("drained", box{0, 0, 0, b.w}, radius, drained)
	f.bar("drained", box{radius, 0, 0, b.w}, 0, straightPart)
	f.close()
	f.rect("rim", b, radius)
}

// keyTank draws a box that is tinted for as long as a key lasts. It stays full if the picture shows no TTL.
func (f *Frame) keyTank(n *trace.NodeState, k *trace.HeldKey, b box, radius float64) {
	if k.Stays || !f.opts.Technical {
		f.rect("tank", b, radius)
		f.rect("rim", b, radius)
		return
	}
	f.tank(b, radius, ttl(n, k), f.fullTTL(n, k))
}

// lineTank draws the tank of one of a node's several keys, behind its lines.
func (f *Frame) lineTank(n *trace.NodeState, k *trace.HeldKey, lines box) {
	f.keyTank(n, k, box{lines.x - 4, lines.y - 2, lines.w + 8, lines.h - 3}, 6)
}

// hasWrongClock reports whether a node runs, and its clock has jumped or drifts.
func (f *Frame) hasWrongClock(n *trace.NodeState) bool {
	return !n.Down && f.read.ClockFault(n.Clock).Key != ""
}

// showsOnlyClock reports whether a node's wrong clock takes the place of its key, which it lacks.
func (f *Frame) showsOnlyClock(n *trace.NodeState) bool {
	hasRoom := f.hasTTLLine(f.boxes[string(n.ID)]) && f.sharingClient(f.keys[0]) == nil
	return f.hasWrongClock(n) && hasRoom && f.keyOf(n, f.keys[0]) == nil
}

// wrongClock draws a dial in a key's line, and the clock's error below that. If there is room, it also says
// that the key has expired.
func (f *Frame) wrongClock(n *trace.NodeState, line box) {
	const radius = 10.5
	at := point{line.midX(), line.y + 10}
	room := f.boxes[string(n.ID)].w - 4

	f.group("warning", 1)
	vacancy, owner := f.read.Vacancy(n, f.keys[0], f.past())
	if beside := room - 2*radius - 12; owner != "" && f.fits("", beside, vacancy) {
		text := f.fit("", beside, vacancy)
		at.x -= TextWidth("", text)/2 + 2
		f.label("toned", at.x+radius+4, at.y, text)
	}
	f.dial(n, at, radius)
	if fault := f.read.ClockFault(n.Clock); f.fits("strong", room, fault) {
		f.say("toned strong mid", line.midX(), line.y+ttlLine, room, fault)
	} else {
		f.icon("", labels.IconAlert, line.midX(), line.y+ttlLine, 1)
	}
	f.close()
}

// dial draws a clock whose hand has left the top: forward if the clock is ahead, and otherwise backward.
// The hand swings there as the fault happens.
func (f *Frame) dial(n *trace.NodeState, at point, radius float64) {
	angle := math.Pi / 3 * f.since(trace.Fault, string(n.ID)).grown(600)
	if n.Clock.Rate() < trace.Million || n.Clock.At(f.now) < trace.Local(f.now) {
		angle = -angle
	}
	length := radius * .72

	f.reserve(centered(at, 2*radius, 2*radius))
	f.place("warning", at, 1, 0, 1)
	f.Circle("dial", 0, 0, unit(radius))
	f.stroke("icon", straight(point{}, point{0, -length}), 1)
	f.stroke("icon", straight(point{}, point{length * math.Sin(angle), -length * math.Cos(angle)}), 1)
	f.close()
}
