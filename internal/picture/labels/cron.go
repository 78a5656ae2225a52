package labels

import (
	"slices"
	"strconv"

	"lockstep/sim/trace"
)

// repeatsTick reports whether e repeats a scheduled run (tick) that an earlier write already
// performed.
func repeatsTick(earlier []Receipt, e *trace.Event) bool {
	return slices.ContainsFunc(earlier, func(x Receipt) bool { return x.Result == WriteApplied && x.Event.Value == e.Value })
}

// cronReceipt returns the receipt for an accepted write to a cron resource, labeled as a first
// or a repeated run.
func cronReceipt(earlier []Receipt, e *trace.Event) Receipt {
	if repeatsTick(earlier, e) {
		return Receipt{e, WriteExcess, "scene.receipt.ran-again"}
	}
	return Receipt{e, WriteApplied, "scene.receipt.ran"}
}

// cronHeadline sums up the runs of a scheduled job.
func cronHeadline(o *Outcome, runs int) Text {
	switch {
	case o.Damaged:
		return Say("scene.duplicate-run")
	case runs == 0:
		return Say("scene.outcome.due")
	case runs == 1:
		return Say("scene.outcome.ran-once")
	}
	return Say("scene.outcome.ticks", "n", strconv.Itoa(runs))
}

// keptForTick reports whether c set the expiring key k and then ran the scheduled job.
func (v *Reader) keptForTick(c *trace.ClientState, k *trace.HeldKey) bool {
	run := v.LastBy(c, trace.Write)
	return RunsProgram(c) && k != nil && !k.Stays && run != nil && run.Op == trace.OpRun && run.T >= k.Set
}

// signal names the signal that c has received since it last started, or that killed it.
func (v *Reader) signal(c *trace.ClientState) Text {
	e := v.st.Latest(func(e *trace.Event) bool {
		return e.Who == string(c.ID) && e.Why == "" && (e.What == trace.WhatTerminate || e.What == trace.WhatCrash || e.What == trace.WhatRestart)
	})
	switch {
	case e == nil:
	case e.What == trace.WhatTerminate && !c.Paused && !c.Stalled, e.Data == trace.SignalTerm:
		return Say("scene.sigterm")
	case e.Data == trace.SignalKill:
		return Say("scene.sigkill")
	}
	return Text{}
}

// releasedAfterTick reports whether c ran the scheduled job and then released a lock that it
// still held.
func (v *Reader) releasedAfterTick(c *trace.ClientState) bool {
	run, last := v.LastBy(c, trace.Write), v.LastBy(c, trace.Exec)
	return run != nil && run.Op == trace.OpRun && last != nil && last.Seq > run.Seq &&
		slices.ContainsFunc(last.Keys, func(k trace.Key) bool { return k.PTTL == trace.Gone })
}

// scheduledStatus says what a client did with its key after a job or on SIGTERM. It reports
// whether there is anything to say.
func (v *Reader) scheduledStatus(c *trace.ClientState) (Status, bool) {
	release := v.LastBy(c, trace.Release)
	switch {
	case c.Down || c.Belief != nil:
	case release == nil && c.Phase == trace.PhaseDone && v.releasedAfterTick(c):
		return Status{State: Finished, Title: Say("scene.done"), Note: Say("scene.gave-it-back")}, true
	case release == nil || RunsProgram(c):
	case release.Why == trace.WhyTerminated && c.Inside:
		return Status{State: Believing, Icon: IconUnlocked, Title: Say("scene.gave-it-back"), Note: Say("scene.pod.still-working")}, true
	case release.Why == trace.WhyTerminated && c.Phase == trace.PhaseDone && v.Aborted(c):
		return Status{State: Finished, Title: Say("scene.pod.stopped"), Note: Say("scene.gave-it-back")}, true
	case release.Why == trace.WhyKept && c.Phase == trace.PhaseDone:
		return Status{State: Finished, Title: Say("scene.done"), Note: Say("scene.pod.kept-key")}, true
	}
	return Status{}, false
}
