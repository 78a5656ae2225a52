package timechart

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/analysis/history"
	"lockstep/sim/filter"
	"lockstep/sim/trace"
)

// readWrite draws the arrow of a write, or of a read that was rejected, from a client's row to a resource's.
func (c *Chart) readWrite(e *trace.Event, r *trace.ResourceInfo, from, to int) {
	a := arrow{from: from, to: to, who: c.rows[from].who, sent: e.T, at: e.T, lost: !applied(e)}
	if send := c.history.Send(e.Msg); send != nil {
		a.sent = send.T
		if e.T.Sub(send.T) >= trace.Second {
			a.sent = c.addDelay(send, e, from) // the arrow continues the bar
		}
		if key, ok := idempotencyKey(send); ok && r.Guard == "idempotency-key" {
			a.text = c.say("with-key", "key", shortenToken(key))
			if applied(e) && c.usedBefore(key, e) {
				c.addNote(to, e.T, warning, c.say("key-forgotten"))
			}
		}
		c.readLateCommit(send, e.Who, from)
	}
	if e.Fence > 0 {
		a.text = "#" + strconv.FormatInt(e.Fence, 10)
	}

	if a.lost {
		a.guarded = c.preventsDamage(e)
		t := fault
		if a.guarded {
			t = good
		}
		n := c.addNote(to, e.T, t, c.rejectionTexts(e)...)
		n.outcome = true
		n.below = !c.frame.Local // with local mutexes, the result goes below
	}
	c.arrows = append(c.arrows, a)
	c.addMoment("write", from, e.T)
}

// addDelay draws the time that a client waits for a delayed write, and returns when it stops waiting.
func (c *Chart) addDelay(send, write *trace.Event, row int) trace.Time {
	n := c.addNote(row, send.T, fault, c.say("delayed", "time", c.duration(write.T.Sub(send.T))))
	n.to = write.T
	n.centerBelow()

	gaveUp := c.next(send, func(e *trace.Event) bool {
		endsWait := e.Kind == trace.Timeout || e.Kind == trace.Leave || trace.IsCrash(e)
		return endsWait && e.Who == write.Who && e.Activity == ""
	})
	end := min(write.T, timeOf(gaveUp))
	c.addBar(row, c.rows[row].who, send.T, end, transitBar, c.say("in-transit"), c.say("in-transit.short"))
	return end
}

// idempotencyKey returns the argument that follows KEY in a request.
func idempotencyKey(send *trace.Event) (key string, ok bool) {
	i := slices.Index(send.Cmd, "KEY")
	if i < 0 || i+1 == len(send.Cmd) {
		return "", false
	}
	return send.Cmd[i+1], true
}

// shortenToken returns the first few characters of a key that is long enough to be a random token.
func shortenToken(key string) string {
	const minTokenLength, shownLength = 16, 4
	if len(key) < minTokenLength {
		return key
	}
	return strings.ToValidUTF8(key[:shownLength], "")
}

// usedBefore reports whether the resource accepted an earlier write with the same idempotency key.
func (c *Chart) usedBefore(key string, write *trace.Event) bool {
	return slices.ContainsFunc(c.events, func(e *trace.Event) bool {
		if e.Kind != trace.Write || e.Seq >= write.Seq || !e.OK || e.Resource != write.Resource {
			return false
		}
		send := c.history.Send(e.Msg)
		return send != nil && slices.Contains(send.Cmd, key)
	})
}

// readLateCommit warns of a write that a client sends after it has released the lock.
func (c *Chart) readLateCommit(send *trace.Event, writer string, row int) {
	hold := filter.Last(c.history.Holds, func(h *history.Hold) bool { return h.Start.Who == writer && h.Start.Seq < send.Seq })
	if hold == nil || hold.End == nil || hold.End.Kind != trace.Release {
		return
	}
	if hold.End.T < send.T && !c.working(writer, send.T-1) {
		c.addBar(row, c.rows[row].who, hold.End.T, send.T, validBar)
		c.addNote(row, send.T, warning, c.say("late-commit"), c.say("late-commit.short"))
	}
}

// preventsDamage reports whether the rejection of a write may be shown as a success.
func (c *Chart) preventsDamage(write *trace.Event) bool {
	if c.last().Kind != trace.End || c.last().Verdict == trace.VerdictBroken || c.frame.Failed {
		return false
	}
	if c.undone || write.Why == trace.WhyNoFence {
		return false
	}
	if write.Why == trace.WhySoldOut { // whoever held the lock
		return true
	}

	// Without a shared lock, no writer is the rightful one.
	admitsStale := !c.frame.Local && c.violation(trace.RuleStaleWrite) != nil
	rejectsHolder := (write.Why == trace.WhyStaleNumber || write.Why == trace.WhyAnothers) && c.acquiredLast(write)
	return !admitsStale && !rejectsHolder
}

// rejectionTexts returns the labels of a write that was rejected or ignored, longest first.
func (c *Chart) rejectionTexts(write *trace.Event) (texts []string) {
	switch write.Why {
	case trace.WhySoldOut:
		return []string{c.say("no-rows", "who", write.Who), c.words.Say("scene.receipt.no-rows")}
	case trace.WhyStaleNumber:
		texts = append(texts, c.say("rejected.stale", "who", write.Who))
	case trace.WhyNoFence:
		texts = append(texts, c.say("rejected.no-token", "who", write.Who))
	case trace.WhyAnothers:
		texts = append(texts, c.say("rejected.reused", "who", write.Who))
	case trace.WhySessionEnded:
		texts = append(texts, c.say("rejected.session", "who", write.Who))
	case trace.WhyChanged:
		texts = append(texts, c.say("rejected.changed", "who", write.Who))
	}
	if write.OK {
		return append(texts, c.say("ignored", "who", write.Who))
	}
	return append(texts, c.say("rejected", "who", write.Who))
}

// acquiredLast reports whether a write was sent under the latest hold.
func (c *Chart) acquiredLast(write *trace.Event) bool {
	var last *trace.Event
	for _, h := range c.history.Holds {
		if h.Start.Seq < write.Seq {
			last = h.Start
		}
	}
	send := c.history.Send(write.Msg)
	return last != nil && last.Who == write.Who && (send == nil || last.Seq < send.Seq)
}
