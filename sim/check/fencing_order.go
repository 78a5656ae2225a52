package check

import (
	"strconv"

	"lockstep/sim/trace"
)

// fencingOrder: the numbers of those who hold the lock of a resource only grow. A
// renewal keeps its number. Numbers that were asked for at the same time may arrive
// in either order, so a number that is lower is wrong only if it was asked for when
// the higher one was there already; one that repeats is always wrong.
func fencingOrder(v *view, e *trace.Event, broke report) {
	c := v.who
	if c == nil || e.Fence == 0 {
		return
	}
	asked := c.number
	if asked == 0 {
		asked = v.seen
	}
	for i := len(v.tenures) - 1; i >= 0; i-- {
		t := &v.tenures[i]
		if t.resource != c.info.Resource || t.client == c.index && t.token == e.Token {
			continue
		}
		if t.fence == e.Fence || t.fence > e.Fence && t.seen < asked {
			found := v.tokenOutOfOrder(c, e.Fence, usedToken{t.client, t.resource, t.fence, t.seen})
			found.Key = e.Key
			broke(found)
			return
		}
	}
}

// tokenOutOfOrder returns the violation of a token that does not exceed an earlier one.
func (v *view) tokenOutOfOrder(c *client, fence int64, earlier usedToken) trace.Event {
	how := " was given out before"
	if earlier.fence > fence {
		how = " comes after " + strconv.FormatInt(earlier.fence, 10)
	}
	found := trace.Event{
		Rule: trace.RuleFencingOrder, Who: v.name(c.index), Resource: earlier.resource, Since: v.t,
		Detail: "number " + strconv.FormatInt(fence, 10) + how,
	}
	if earlier.client != c.index {
		found.With = v.name(earlier.client)
		found.Detail += ", to " + found.With
	}
	return found
}
