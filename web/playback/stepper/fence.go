package stepper

import (
	"strconv"

	"lockstep/sim/trace"
)

// addToken adds a waypoint if e delivers the fencing token that a client is waiting for.
func (b *builder) addToken(c *client, e *trace.Event) {
	reply := b.sent[e.Msg]
	if e.Kind != trace.Deliver || reply == nil || reply.IssuedFence() == 0 || c.phase != trace.PhaseNumber {
		return
	}

	token := strconv.FormatInt(reply.IssuedFence(), 10)
	value := b.phrases.Say("step.token.value", "n", token)
	c.attempt.values = []Value{{Fence, value}}
	b.add(c, e, ObtainFence, caption{"step.token.ask", "step.token"}, "issuer", reply.From, "n", token)
	w := b.last()
	w.Opens = b.sent[requestOf(e.Msg)].Seq

	if issuer := b.state.Resource(reply.From); issuer != nil && issuer.Guard == "fencing" {
		w.Result = b.phrases.Say("step.token.highest", "who", string(c.ID), "n", token)
		w.Positions[0].Block = IssueToken
		w.Values = []Value{{Slot(IssueToken), value}}
	}
}

// addOverruled adds the waypoint for an attempt's second Decide event, with which a client gives up
// the lock because its fencing token is missing or late.
func (b *builder) addOverruled(c *client, e *trace.Event) {
	c.attempt.overruled = true
	if e.Why == trace.WhyTooLate {
		b.add(c, e, CheckLock, caption{"step.token.check", "step.token.expired"})
		return
	}

	c.attempt.values = []Value{{Fence, b.phrases.Say("step.token.none")}}
	b.add(c, e, CheckLock, caption{result: "step.token.late"})
	b.last().Opens = c.phaseOpens
}

// A fenceCheck is a resource's comparison of a request's fencing token with the highest one before it.
type fenceCheck struct {
	block                Block // the case that applies
	token, sign, highest string
}

// checkOf returns the check of a read or write, which the resource has yet to apply, or nil if there is none.
func checkOf(e *trace.Event, resource *trace.ResourceState) *fenceCheck {
	if e.Fence == 0 || resource == nil || resource.Guard != "fencing" {
		return nil
	}

	check := &fenceCheck{SameToken, strconv.FormatInt(e.Fence, 10), "=", strconv.FormatInt(resource.Fence, 10)}
	switch {
	case e.Fence > resource.Fence:
		check.block = HigherToken
		check.sign = ">"
	case e.Fence < resource.Fence:
		check.block = LowerToken
		check.sign = "<"
	case e.Why == trace.WhyAnothers:
		check.block = RivalsToken
	}
	return check
}

// readFenceCheck records the check of a client's read or write, if e is one, and shows it at e's waypoint.
func (b *builder) readFenceCheck(e *trace.Event) {
	c := b.clients[e.Who]
	if c == nil || (e.Kind != trace.Read && e.Kind != trace.Write) {
		return
	}
	c.check = checkOf(e, b.state.Resource(e.Resource))
	w := b.last()
	if c.check == nil || w.Seq != e.Seq {
		return
	}
	b.showCheck(c)

	// The ordinary captions say only "token", which in the lock's Go code is the key's random value.
	switch e.Why {
	case trace.WhyStaleNumber:
		w.Result = b.phrases.Say("step.token.stale", "n", c.check.token)
	case trace.WhyAnothers:
		w.Result = b.phrases.Say("step.token.taken", "n", c.check.token)
	}
}

// showReadCheck rewords the last waypoint, at which c gets the reply to its read, if the resource has checked
// that read's token. A token from another source than the resource is new to it, and becomes the highest.
func (b *builder) showReadCheck(c *client, resource string) {
	if c.check == nil {
		return
	}
	b.showCheck(c)

	w := b.last()
	w.Lead = b.phrases.Say("step.read.fenced", "who", string(c.ID), "resource", resource, "n", c.check.token)
	w.Result = b.phrases.Say("step.token.accepted")
	if c.check.block == HigherToken {
		w.Result = b.phrases.Say("step.token.raised", "n", c.check.token)
	}
}

// showCheck makes the last waypoint show the case of c's check that applies.
func (b *builder) showCheck(c *client) {
	check := c.check
	comparison := b.phrases.Say("step.compare", "n", check.token, "sign", check.sign, "highest", check.highest)

	w := b.last()
	w.Positions = b.positions(c)
	w.Positions[0].Block = check.block
	w.Values = []Value{{Slot(check.block), comparison}}
}
