package animation

import (
	"slices"

	"lockstep/sim/trace"
	"lockstep/web/picture/labels"
	"lockstep/web/playback/pacing"
)

// A pending message is one that the script does not fly at this moment. It moves in simulated time.
type pending struct {
	*pacing.Flight
	message *trace.Message
	at      point
}

// With more pending messages than this, they are dots without wires.
const maxNamed = 20

// lossVisibleFor is how long the mark of a lost message other than a vote stays.
const lossVisibleFor = 500 * trace.Millisecond

// inspected reports whether the frame shows exactly the state at the playhead, as stepping through
// the events requires.
func (f *Frame) inspected() bool { return f.opts.Detailed && f.opts.Moment.Still }

// Dense reports whether the frame has too many messages to name them.
func (f *Frame) Dense() bool { return len(f.pending) > maxNamed }

// findPending finds the state's messages that are not among the frame's flights.
func (f *Frame) findPending() {
	// An inspected frame drops the flights that are ahead of the state. It also drops those that the
	// state has on their way, which become pending below.
	if f.inspected() {
		f.flights = slices.DeleteFunc(f.flights, func(x *pacing.Flight) bool {
			unsent := x.Seq >= f.state.Seq && x.Purpose != trace.ToReplicate
			m := f.state.Message(x.Msg)
			return unsent || (m != nil && !m.Lost)
		})
	}

	for i := range f.state.Messages {
		m := &f.state.Messages[i]
		flies := slices.ContainsFunc(f.flights, func(x *pacing.Flight) bool { return x.Msg == m.Name })
		if flies || (m.Lost && f.forgotten(m)) {
			continue
		}
		if f.has(m.From) && f.has(m.To) {
			at := f.wire(m.From, m.To).at(f.travelled(m))
			f.pending = append(f.pending, pending{Flight: flightOf(m), message: m, at: at})
		}
	}
}

// flightOf returns a flight without times for m, so that it can be drawn like the script's messages.
func flightOf(m *trace.Message) *pacing.Flight {
	send := &trace.Event{Msg: m.Name, From: m.From, To: m.To, Purpose: m.Purpose, Cmd: m.Cmd, Reply: m.Reply, OK: m.OK}
	x := &pacing.Flight{Event: send, Owner: m.From, IsReply: labels.IsReply(m)}
	if x.IsReply {
		x.Owner = m.To
	}
	return x
}

// travelled returns how far along its wire a pending message is. It keeps clear of the boxes, and one
// that will be lost does not give that away. One that is about to fly waits where its flight starts.
func (f *Frame) travelled(m *trace.Message) float64 {
	due := func(x *pacing.Flight) bool { return x.Msg == m.Name && x.End > f.opts.Moment.At }
	switch elapsed := float64(f.now - m.Sent); {
	case m.Lost:
		return .6
	case !f.inspected() && slices.ContainsFunc(f.opts.Moment.Script.Flights, due):
		return departure
	case m.Arrive > m.Sent:
		return mix(.4, .75, clamp(elapsed/float64(m.Arrive-m.Sent)))
	default:
		return mix(.4, .6, clamp(elapsed/float64(5*trace.Millisecond)))
	}
}

// forgotten reports whether a lost message should be hidden: its lock attempt was decided
// without it, or the last event is more than lossVisibleFor later. An acquire that is lost
// after the decision stays visible until the client's next phase.
func (f *Frame) forgotten(m *trace.Message) bool {
	if m.Purpose != trace.ToAcquire && f.state.T.Sub(m.LostAt) > lossVisibleFor {
		return true
	}

	name, ok := trace.ParseMsg(m.Name)
	c := f.state.Client(name.Client)
	if !ok || c == nil || c.Count == nil || name.Activity != "" {
		return false
	}
	beforeDecision := m.LostAt <= c.Count.T
	inEarlierPhase := m.LostAt < c.Since
	return beforeDecision || (m.Purpose == trace.ToAcquire && inEarlierPhase)
}

// details draws what "Show details" adds.
func (f *Frame) details() {
	for _, n := range f.offstage {
		f.offstageNode(n)
	}
	f.stateTable()
	if f.Hands {
		f.tieTargets()
	}
	for _, p := range f.pending {
		f.pendingMessage(p)
	}
}

// offstageNode draws a node that stores no lock, as a plain box with its name.
func (f *Frame) offstageNode(n *trace.NodeState) {
	id := string(n.ID)
	b := f.boxes[id]
	class := "card"
	if n.Down {
		class = "card crashed"
	}

	name := labels.Literal(id)
	long := labels.Literal(id + " · " + f.words.Say("scene.replica-of", "node", string(n.Follows)))
	if n.Follows != "" && f.fits("", b.w-8, long) {
		name = long
	}

	f.part("node", id, "store")
	f.rect(class, b, corner)
	f.say("muted mid", b.midX(), b.midY(), b.w-8, name)
	f.End()
}

// pendingMessage draws a message with its name, or as a dot if that would cover another.
func (f *Frame) pendingMessage(p pending) {
	if p.message.Lost {
		f.part("lost", p.Msg, "packet lost")
		f.floatSign("amber", labels.IconCross, p.at, 8)
		f.End()
		return
	}
	f.Until(f.now) // it moves with simulated time

	text, width := f.pendingText(p)
	at := p.at
	if !f.Dense() {
		at = f.freeSpot(width, pillHeight, at)
	}
	f.places[p.Msg] = at

	class := "solid"
	if p.IsReply {
		class = "plain"
	}
	f.part("pending", p.Msg, "packet "+f.tone(p.Flight))
	defer f.End()
	f.moving(at)
	if text == "" {
		f.dot(class, p.Flight)
	} else {
		f.pill(class, text, point{})
	}
	f.close()

	if remark := f.remark(p.message); text != "" && remark.Key != "" {
		f.floatText("muted", f.fit("", maxPill, remark), point{at.x, at.y + 21}, point{at.x, at.y - 21})
	}
}

// pendingText returns the words on a pending message, or "" for a dot, and the width that it needs.
func (f *Frame) pendingText(p pending) (text string, width float64) {
	const dotWidth = pillHeight
	if f.Dense() || (p.Purpose == trace.ToVote && p.IsReply) {
		return "", dotWidth
	}

	text = f.text(p.Flight)
	width = pillWidth(text)
	if text == "" || f.hidesOthers(p, centered(p.at, width, 22)) {
		return "", dotWidth
	}
	return text, width
}

// hidesOthers reports whether the pill of p would cover another pending message.
func (f *Frame) hidesOthers(p pending, pill box) bool {
	return slices.ContainsFunc(f.pending, func(other pending) bool {
		return other.message != p.message && pill.overlaps(centered(other.at, 18, 18))
	})
}

// dot draws a message without words around the origin: as in a fan-out if it has an icon.
func (f *Frame) dot(class string, x *pacing.Flight) {
	fanned := *x
	fanned.Fan = true
	if f.iconOnly(&fanned) && !f.Dense() {
		f.body(&fanned)
		return
	}

	f.group(class, 1)
	f.Circle("tag-body", 0, 0, unit(5))
	f.close()
}

// remark says that a message is a duplicate, late or delayed.
func (f *Frame) remark(m *trace.Message) labels.Text {
	switch {
	case labels.Duplicate(m):
		return labels.Say("scene.copy")
	case f.read.Late(m):
		return labels.Say("scene.late")
	case m.Arrive.Sub(m.Sent) >= trace.Second:
		return labels.Say("scene.due", "time", trace.Decimal(int64(m.Arrive/1000), 3))
	}
	return labels.Text{}
}
