package because

import (
	"slices"

	"lockstep/sim/trace"
)

// replyTracker records when a program received the last reply to its latest attempt.
type replyTracker struct {
	pending   []trace.MsgName
	answered  trace.Time
	uncertain bool // a message of the attempt was lost, repeated or delayed
}

// maxPending bounds the requests that are tracked for one attempt.
const maxPending = 64

func (w *Waiting) trackReplies(e *trace.Event) {
	switch e.Kind {
	case trace.Expire, trace.Heal:
		// This event may unblock a waiting client, so check the waits first.
		for i := range w.clients {
			w.checkWait(&w.clients[i], e.T)
		}
	case trace.Phase:
		if c := w.client(e.Who); c != nil && e.Phase == trace.PhaseAsk {
			w.checkWait(c, e.T)
			c.replies = replyTracker{pending: c.replies.pending[:0], answered: e.T}
		}
	case trace.Send, trace.Fault:
		name, ok := trace.ParseMsg(e.Msg)
		if c := w.client(string(name.Client)); ok && c != nil && c.isProgram() && c.acquiring {
			w.checkWait(c, e.T)
			c.replies.message(name, e)
		}
	}
}

func (r *replyTracker) message(name trace.MsgName, e *trace.Event) {
	reply := name.Reply
	name.Reply = false
	switch i := slices.Index(r.pending, name); {
	case e.Kind == trace.Fault:
		r.uncertain = r.uncertain || e.Why == ""
	case e.Arrive == 0 || reply != (i >= 0) || len(r.pending) == maxPending:
		r.uncertain = true
	case reply:
		r.pending, r.answered = slices.Delete(r.pending, i, i+1), max(r.answered, e.Arrive)
	default:
		r.pending = append(r.pending, name)
	}
}

// idleTime returns how long a program has gone without retrying since its last attempt was
// answered. A scheduled job, for example, does nothing until its next tick. The caller treats this
// time as a retry delay and not as being stuck. The result is 0 if there is an orphaned key or any
// client is paused or stalled, because the lock may then really be blocked.
func (w *Waiting) idleTime(c *waiter, t trace.Time) trace.Duration {
	r := &c.replies
	if !c.isProgram() || !c.acquiring || r.uncertain || len(r.pending) > 0 || t < r.answered || len(w.orphans) > 0 {
		return 0
	}
	for i := range w.clients {
		if other := &w.clients[i]; other.paused || other.stalled {
			return 0
		}
	}
	return c.clocks.Steady.At(t).Sub(c.clocks.Steady.At(r.answered))
}
