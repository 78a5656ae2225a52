package because

import "lockstep/sim/trace"

// stoppedIdle handles a [trace.NoteIdle] note, which says that a program had nothing left to do and
// only unrelated timers kept it alive. Until that note, any of those timers might have been a retry
// delay, so the program counted as waiting. This ends its wait at its last attempt instead.
func (w *Waiting) stoppedIdle(c *waiter) {
	for _, wait := range []*Wait{&w.longest, &w.stuck, &w.retried} {
		if wait.Who == string(c.info.ID) && wait.From > c.lastAttempt {
			*wait = Wait{}
		}
	}
	if c.waiting {
		w.recordProgramOrphans(c, &trace.Event{Kind: trace.Phase, Phase: trace.PhaseGaveUp})
		c.gaveUp, c.retried = true, c.atLastAttempt.retried
		c.stuck = c.from <= c.lastAttempt && c.atLastAttempt.stuck || len(c.blockedBy) > 0
		w.recordWait(c, max(c.from, c.lastAttempt), false)
	}
	c.waiting, c.wantsLock = false, false
}

// trackIdle saves the state of each attempt for stoppedIdle, and calls it on an idle note.
func (w *Waiting) trackIdle(e *trace.Event) {
	c := w.client(e.Who)
	if c == nil {
		return
	}
	if e.Kind == trace.Phase && e.Phase == trace.PhaseAsk {
		c.lastAttempt, c.atLastAttempt = e.T, c.currentWait
	} else if note, _ := e.Note(); note.Kind == trace.NoteIdle {
		w.stoppedIdle(c)
	}
}
