package scene

import (
	"strings"

	"lockstep/internal/picture/labels"
	"lockstep/sim/trace"
	"lockstep/web/draw"
)

// drawMessages draws in-flight messages and recent losses.
func (d *drawing) drawMessages() {
	batch := d.o.Passing && d.dense()
	var arrows []arrowSnapshot
	for k := range d.st.Messages {
		m := &d.st.Messages[k]
		rt, ok := d.routeOf(m)
		switch {
		case !ok:
		case m.Lost:
			if d.isLatestLoss(k) && !d.isLossStale(m) {
				d.drawLost(m, &rt)
			}
		case rt.onBus:
			d.drawBead(m, &rt)
		case batch && !d.isSelected(m):
			arrows = append(arrows, d.snapshotOf(m, &rt))
		default:
			d.drawInFlight(m, &rt)
		}
	}
	if batch {
		d.drawArrowBatch(arrows)
	}
}

// routeOf returns m's route. A reply shares the route of its request.
func (d *drawing) routeOf(m *trace.Message) (rt route, ok bool) {
	from, to := m.From, m.To
	if labels.IsReply(m) {
		from, to = to, from
	}
	from, _, _ = strings.Cut(from, ".") // strip an activity suffix, as in A.watchdog
	return d.routeBetween(from, to, isReplication(m.Purpose))
}

// isDuplicate reports whether m is a copy made by the network.
func isDuplicate(m *trace.Message) bool { return strings.IndexByte(m.Name, '+') >= 0 }

// isReplication reports whether p belongs to the traffic between a primary and its replica.
func isReplication(p trace.Purpose) bool {
	return p == trace.ToReplicate || p == trace.ToCopy || p == trace.ToFollow
}

// progress returns m's position at t, in ten-thousandths of the route from requester to
// responder. A message that will be lost has no arrival time, so it slows down gradually and
// does not reveal the loss early.
func progress(m *trace.Message, reply bool, t trace.Time) int64 {
	elapsed := int64(t - m.Sent)
	var p int64
	if m.Arrive > m.Sent {
		p = min(elapsed*10_000/int64(m.Arrive-m.Sent), 10_000)
	} else {
		const typicalLatency = 5000 // typical latency, in microseconds
		p = 8000 * elapsed / (elapsed + typicalLatency)
	}
	if m.Lost {
		p = min(max(p, 3000), 7600) // keep the cross clear of the cards
	}
	if p = max(p, 0); reply {
		return 10_000 - p
	}
	return p
}

func (d *drawing) drawInFlight(m *trace.Message, rt *route) {
	name := labels.MessageName(m)
	reply := labels.IsReply(m)
	length, across := arrowSize(name, rt.vertical)
	if d.dense() {
		length, across = denseArrowLength, denseArrowWidth
	}
	course := d.courseOf(m, rt, reply, length, across)

	d.beginMessage(m, messageClasses[rt.client%6][kindOf(m, reply)])
	if !d.followsTether(m, rt) { // otherwise the line from the client to its key already marks the route
		d.drawTrail(rt, course, reply)
	}
	d.S(`<g data-slot="move"`)
	d.Slot(draw.Move, course)
	d.S(">")
	d.openInk()
	reversed := reply != rt.reversed
	d.drawArrow(length, across, reversed, rt.vertical, rt.client%6)
	if !d.dense() {
		d.Text("code", 0, 4*px+arrowTextY(reversed, rt.vertical), 80*px, "{name}", draw.Word("name", name))
		d.annotate(m, rt, course, across)
	}
	width := length
	if rt.vertical {
		width = across
	}
	d.messageTarget(m, width)
	d.S("</g>")
	d.End()
}

// courseOf returns the center of a message's arrow as a function of time.
func (d *drawing) courseOf(m *trace.Message, rt *route, reply bool, length, across unit) draw.Course {
	return func(t trace.Time) (x, y unit) {
		x, y = rt.along(progress(m, reply, t), length/2)
		if rt.onRail {
			x = d.clampX(x, across)
		}
		return x, y
	}
}

// annotate labels a message that is a duplicate, late or very slow.
func (d *drawing) annotate(m *trace.Message, rt *route, course draw.Course, across unit) {
	switch {
	case isDuplicate(m):
		d.Text("small muted halo mid", 0, across/2+12*px, 80*px, "scene.copy")
	case d.isLate(m, rt.client, labels.IsReply(m)):
		d.drawLateLabel(m, rt, across)
	case m.Arrive.Sub(m.Sent) >= slowMessageLatency:
		d.Until(d.t) // the label's position depends on the arrow's, so redraw every frame
		if x, y := course(d.t); d.plan.hasRails {
			d.drawArrivalBeside(m, x, across)
		} else {
			d.drawArrivalLabel(m, rt, x, y, across)
		}
	}
}

// drawArrivalBeside draws m's arrival time on the side that faces the picture's center.
func (d *drawing) drawArrivalBeside(m *trace.Message, x, across unit) {
	class, to := "small muted halo", across/2+5*px
	if x > d.plan.w/2 {
		class, to = "small muted halo end", -to
	}
	d.Text(class, to, 4*px, 104*px, "scene.due", draw.Seconds("time", int64(m.Arrive)))
}

// slowMessageLatency is the latency from which movement is too slow to see, so that the
// arrival time is shown.
const slowMessageLatency = 10 * trace.Second

// drawArrivalLabel draws a slow message's arrival time. It prefers the space above the arrow,
// because a lost key's ≠ may be below.
func (d *drawing) drawArrivalLabel(m *trace.Message, rt *route, x, y, across unit) {
	above, below := -across/2-6*px, across/2+13*px
	if rt.vertical { // clear the vertical arrowhead
		above, below = -21*px, 28*px
	}
	offsetY := above
	if y+above < 14*px || d.plan.vertical && y+below <= d.plan.h-4*px {
		offsetY = below
	}
	const maxWidth = 104 * px
	to := d.clampX(x, maxWidth)
	if !d.plan.vertical { // keep the label between the columns
		size, mono := d.SizeOf("small")
		due := d.o.Words.Say("scene.due", "time", "00.000")
		to = max(to, rt.points[0].x+draw.TextWidth(due, size, mono)/2+3*px)
	}
	d.Text("small muted halo mid", to-x, offsetY, maxWidth, "scene.due", draw.Seconds("time", int64(m.Arrive)))
}

// followsTether reports whether the line from a client to its key is drawn along m's route.
func (d *drawing) followsTether(m *trace.Message, rt *route) bool {
	to := m.To
	if labels.IsReply(m) {
		to = m.From
	}
	j := d.nodeIndex(to)
	return j >= 0 && d.tetherTo(&d.st.Clients[rt.client], j) == tetherHeld
}

// drawTrail draws the whole route dotted and the distance covered solid. In a dense picture,
// the route is visible only on hover.
func (d *drawing) drawTrail(rt *route, course draw.Course, reply bool) {
	d.drawRoute("way way-ahead", rt)
	if rt.n > 2 || d.dense() {
		return // bent routes and dense pictures show only the dots
	}
	d.S(`<line class="way" data-slot="end"`)
	from := rt.points[0]
	if reply {
		from = rt.points[1]
	}
	d.Attr("x1", from.x)
	d.Attr("y1", from.y)
	d.Slot(draw.End, course)
	d.S("/>")
}

// isLate reports whether m is a reply to an acquire that client i has stopped waiting for.
func (d *drawing) isLate(m *trace.Message, i int, reply bool) bool {
	return reply && m.Purpose == trace.ToAcquire && !d.st.Clients[i].Awaits(m.Name)
}

func (d *drawing) drawLateLabel(m *trace.Message, rt *route, across unit) {
	a, b := rt.points[0], rt.points[1]
	if rt.onRail {
		d.Text("small muted halo mid", 0, 27*px, railGutter, "scene.late")
		return
	}
	if rt.vertical && m.Arrive > 0 {
		const maxWidth = 140 * px
		x := d.clampX(max(a.x, b.x), maxWidth) - max(a.x, b.x)
		if x == 0 {
			x = d.clampX(min(a.x, b.x), maxWidth) - min(a.x, b.x)
		}
		d.Text("small muted halo mid", x, 27*px, maxWidth, "scene.late-due", draw.Seconds("time", int64(m.Arrive)))
		return
	}
	y := across/2 + 13*px
	if max(a.y, b.y)+y > d.plan.h-4*px { // no space below
		y = -across/2 - 5*px
	}
	d.Text("small muted halo mid", 0, y, 80*px, "scene.late")
}

// clampX returns the position nearest to x at which a centered label fits in the picture.
func (d *drawing) clampX(x, maxWidth unit) unit {
	return min(max(x, maxWidth/2+2*px), d.plan.w-maxWidth/2-2*px)
}

type messageKind uint8

const (
	kindRequest messageKind = iota
	kindReply
	kindDuplicate
	kindLost
	kindLostByFault
)

func kindOf(m *trace.Message, isReply bool) messageKind {
	switch {
	case isReply:
		return kindReply
	case isDuplicate(m):
		return kindDuplicate
	}
	return kindRequest
}

var messageClasses = func() (all [6][5]string) {
	for i := range all {
		for k, kind := range [...]string{"request", "reply", "request copy", "lost", "lost lost-by-fault"} {
			all[i][k] = "thing msg " + kind + " " + draw.ClassOf(i)
		}
	}
	return all
}()

// nodeMessageClasses are the CSS classes of lost messages between nodes.
var nodeMessageClasses = [5]string{kindLost: "thing msg lost who-none", kindLostByFault: "thing msg lost lost-by-fault who-none"}
