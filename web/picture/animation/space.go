package animation

import (
	"math"
	"slices"
)

// A space records where the labels and signs of a frame are. The boxes' own labels have fixed
// places and are drawn first. Whatever floats between the boxes then takes the nearest free place.
type space struct {
	reserved []box   // in the picture's coordinates
	origins  []point // of the open groups
	floating []box   // those of reserved that lie between the boxes, which messages pass on their side
}

const (
	pillHeight = 23
	maxShift   = 100 // how far a label may be from its place
)

func centered(at point, w, h float64) box { return box{at.x - w/2, at.y - h/2, w, h} }

func (s *space) origin() point {
	if len(s.origins) == 0 {
		return point{}
	}
	return s.origins[len(s.origins)-1]
}

func (s *space) enter(at point) { s.origins = append(s.origins, s.origin().plus(at)) }
func (s *space) leave()         { s.origins = s.origins[:max(len(s.origins)-1, 0)] }

// reserve records a box in the coordinates of the open group.
func (s *space) reserve(b box) { s.reserved = append(s.reserved, b.moved(s.origin())) }

// withoutReserving draws something that moves, which later labels must not dodge.
func (s *space) withoutReserving(draw func()) {
	n := len(s.reserved)
	draw()
	s.reserved = s.reserved[:n]
}

// clearance returns the shortest move that takes b to a free place in the picture. If none is near,
// it only keeps b in the picture, and reports false.
func (f *Frame) clearance(b box) (move point, free bool) {
	keptInside := func(d point) point {
		return point{f.inside(b.midX()+d.x, b.w) - b.midX(), max(-b.y, min(d.y, f.height-b.bottom()))}
	}
	move = keptInside(point{})
	if !slices.ContainsFunc(f.reserved, b.moved(move).overlaps) {
		return move, true
	}

	// The nearest free place touches an obstacle. So on each axis, the candidates are no move at all,
	// and the moves to either side of each obstacle.
	const gap = .5
	dxs, dys := []float64{0}, []float64{0}
	var obstacles []box
	for _, o := range f.reserved {
		if b.grow(maxShift).overlaps(o) {
			obstacles = append(obstacles, o)
			dxs = append(dxs, o.x-b.right()-gap, o.right()-b.x+gap)
			dys = append(dys, o.y-b.bottom()-gap, o.bottom()-b.y+gap)
		}
	}

	shortest := float64(maxShift)
	for _, dy := range dys {
		for _, dx := range dxs {
			if math.Abs(dy) >= shortest {
				break
			}
			d := keptInside(point{dx, dy})
			if d.length() < shortest && !slices.ContainsFunc(obstacles, b.moved(d).overlaps) {
				move, free = d, true
				shortest = d.length()
			}
		}
	}
	return move, free
}

// freeSpot returns the center of the free place of a size that is nearest to one of some points.
// A small move from an earlier point is better than a later point.
func (f *Frame) freeSpot(w, h float64, wanted ...point) (best point) {
	const smallMove = 8
	least := math.Inf(1)
	for i, at := range wanted {
		move, free := f.clearance(centered(at, w, h))
		cost := move.length() + smallMove*float64(i)
		if !free {
			cost += maxShift
		}
		if cost < least {
			best, least = at.plus(move), cost
		}
	}
	return best
}

// swerve moves something that flies sideways, so that it passes the floating labels on the side of its
// lane, an x. The move grows as it comes near a label, so that it does not jump.
func (f *Frame) swerve(b box, lane float64) point {
	const lookAhead = 14
	var shift float64
	for _, o := range f.floating {
		nearness := clamp(1 - max(o.y-b.bottom(), b.y-o.bottom())/lookAhead)
		needed := max(o.right()-b.x, 0)
		if lane < o.midX() {
			needed = min(o.x-b.right(), 0)
		}
		if math.Abs(needed*nearness) > math.Abs(shift) {
			shift = needed * nearness
		}
	}
	return point{b.midX() + shift, b.midY()}
}

// float draws a pill at the free place that is nearest to one of some points.
func (f *Frame) float(class, text string, wanted ...point) {
	f.pill(class, text, f.freeSpot(pillWidth(text), pillHeight, wanted...))
}

// floatSign is like float, for a sign.
func (f *Frame) floatSign(class, path string, at point, radius float64) {
	f.sign(class, path, f.freeSpot(2*radius, 2*radius, at), radius)
}

// floatText is like float, for a text without a background.
func (f *Frame) floatText(class, text string, wanted ...point) {
	if text != "" {
		at := f.freeSpot(TextWidth(class, text)+2, lineHeight-1, wanted...)
		f.label(class+" halo mid", at.x, at.y, text)
	}
}

// floatBetweenBoxes is like floatText, but also keeps off the nodes and the clients.
func (f *Frame) floatBetweenBoxes(class, text string, wanted ...point) {
	var at point
	f.withoutReserving(func() {
		for _, j := range f.nodes {
			f.reserved = append(f.reserved, f.boxes[string(f.state.Nodes[j].ID)])
		}
		for i := range f.state.Clients {
			f.reserved = append(f.reserved, f.boxes[string(f.state.Clients[i].ID)])
		}
		at = f.freeSpot(TextWidth(class, text)+2, lineHeight-1, wanted...)
	})
	f.floatText(class, text, at)
}
