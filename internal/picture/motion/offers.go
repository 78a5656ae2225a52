package motion

import (
	"math"

	"lockstep/internal/picture/labels"
	"lockstep/internal/playground/tap"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/thing"
)

const (
	iconPrompt = "M-5-4-1 0-5 4M1 4.5H6"

	offerHeight = 24
	maxOverhang = 6 // of a sign beyond the side of its box; any more, and it seems to belong to the next
)

// offer draws the sign of a tap that a challenge offers: an icon, and its verb if the target is
// wide enough. All signs look alike, so that none points to the solution.
func (f *Frame) offer(t Target) {
	x, b := f.tapOn(t), t.area()
	verb := ""
	if t.Thing.Kind != thing.Link {
		verb = f.words.Say("tap.sign." + string(x.Kind))
	}
	w, at := pillWidth(verb)+16, t.signPlace()
	switch {
	case t.Thing.Kind == thing.Msg:
		at = point{b.midX(), b.y - offerHeight}
	case b.h < 1.5*offerHeight: // a link or a sentinel
		verb, w = "", offerHeight
	case w > b.w: // it must not reach into the next box's target
		verb, w, at = "", offerHeight, point{b.right() - offerHeight/2, b.y - 4}
	default:
		at = point{b.right() + 2 - w/2, b.y - 4}
	}
	if n := f.st.Node(trace.NodeID(t.Thing.Name)); t.Thing.Kind == thing.Node && n != nil && n.Role == trace.RoleSentinel && !f.o.Wide {
		own := f.boxes[t.Thing.Name]
		at = point{own.x + 15, own.midY()} // in place of its icon, because its name fills the rest
	} else if at = f.spot(w, offerHeight, at); verb != "" && t.Thing.Kind != thing.Msg && (math.Abs(at.x-b.midX()) > (b.w-w)/2+maxOverhang || at.y+offerHeight/2 < b.y) {
		at = f.spot(w, offerHeight, point{b.right() + 2 - w/2, b.y + b.h + 4}, point{b.x - 2 + w/2, b.y - 4})
	}
	f.take(centered(at, w, offerHeight))
	f.inPassing(func() { // its coordinates are relative to the target
		f.S(`<g class="tap-offer" aria-hidden="true">`)
		f.place("amber", point{at.x - b.midX(), at.y - b.midY()}, 1, 0, 1)
		f.rect("tag-body", centered(point{}, w, offerHeight), offerHeight/2)
		f.icon("", offerIcon(x), (offerHeight-w)/2, 0, .85)
		f.label("strong mid", 7, 0, verb)
		f.close()
		f.S("</g>")
	})
}

func offerIcon(x tap.Tap) string {
	switch x.Action().Verb {
	case run.Clock:
		return labels.IconClock
	case run.Delay:
		return iconHourglass
	case run.Command:
		return iconPrompt
	case run.Terminate:
		return iconPower
	case run.Flush, run.Evict, run.Drop, run.Duplicate, run.Reject:
		return labels.IconBolt
	}
	return tapIcon(x)
}
