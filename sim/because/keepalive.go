package because

import "lockstep/sim/trace"

// stoppedIdle takes the note that only unrelated timers kept a program alive. Until then, a
// timer might have been a retry delay. In fact the program gave up at its last attempt.
func (w *Waiting) stoppedIdle(c *waiter) {
	for _, wait := range []*Wait{&w.longest, &w.stuck, &w.retried} {
		if wait.Who == string(c.info.ID) && wait.From > c.lastAsk {
			*wait = Wait{}
		}
	}
	if c.waiting {
		w.programRefused(c, &trace.Event{Kind: trace.Phase, Phase: trace.PhaseGaveUp})
		c.gaveUp, c.retried = true, c.atLastAsk.retried
		c.stuck = c.from <= c.lastAsk && c.atLastAsk.stuck || len(c.blockedBy) > 0
		w.waited(c, max(c.from, c.lastAsk), false)
	}
	c.waiting, c.wants = false, false
}

// trackIdle keeps what stoppedIdle needs, and calls it.
func (w *Waiting) trackIdle(e *trace.Event) {
	c := w.client(e.Who)
	if c == nil {
		return
	}
	if e.Kind == trace.Phase && e.Phase == trace.PhaseAsk {
		c.lastAsk, c.atLastAsk = e.T, c.currentWait
	} else if note, _ := e.Note(); note.Kind == trace.NoteIdle {
		w.stoppedIdle(c)
	}
}
