package timechart

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	"lockstep/sim/filter"
	"lockstep/sim/redis/resp"
	"lockstep/sim/trace"
)

// maxSteps is the most steps of a cause that get a number.
const maxSteps = 3

// A step is a label that may be part of the cause of a run's outcome.
type step struct {
	at     trace.Time
	kind   stepKind
	number *int // the field of its bar or note that receives its number
	seq    int  // of its event; lastOfInstant if it names none
}

// lastOfInstant orders a step after the others of its time.
const lastOfInstant = math.MaxInt

// A stepKind tells a fault from its effect.
type stepKind int

const (
	faultStep stepKind = iota
	effectStep
)

// explain reduces a run in which a lock failed to the cause and the outcome. It numbers the last steps
// that led to the failure, such as "1 paused 12 s" and "2 expires", and drops what would distract from them.
func (c *Chart) explain() {
	c.muteHarmlessOverlaps()
	failure := filter.First(c.events, isFailure)
	if c.foreignRenewal != nil && c.last().Verdict != trace.VerdictBroken {
		// The renewal is the mistake, and any overlap did no harm.
		failure = c.foreignRenewal
		c.overlaps = nil
		c.notes = slices.DeleteFunc(c.notes, func(n note) bool { return n.overlap })
	}
	if failure == nil {
		return
	}

	steps := lastSteps(c.stepsUntil(failure.T))
	for i := range c.notes { // what then turned the failure into damage
		n := &c.notes[i]
		worsens := n.tone == warning || (n.tone == bad && n.causal)
		if worsens && n.from > failure.T && len(steps) < maxSteps {
			steps = append(steps, n.step())
		}
	}
	if len(steps) < 2 {
		return // a single step needs no number, and leaves room for the rest
	}

	for i, s := range steps {
		*s.number = i + 1
	}
	c.dropDistractions(failure.T)
}

// dropDistractions hides the notes and reads that would compete with the numbered steps.
func (c *Chart) dropDistractions(failedAt trace.Time) {
	for i := range c.notes {
		n := &c.notes[i]
		isWait := n.aside && c.rows[n.row].who != nobody
		isIncidental := n.tone == plain && !n.causal && !n.outcome
		isSurplus := n.tone == warning && n.isStep() && n.from <= failedAt && n.number == 0
		n.dropped = isWait || isIncidental || isSurplus
	}
	if len(c.overlaps) > 0 { // the overlap shows why a read was out of date
		c.arrows = slices.DeleteFunc(c.arrows, func(a arrow) bool { return a.read && !a.decisive })
	}
}

// lastSteps returns the last maxSteps steps. To keep a fault, it first leaves out an effect that comes at
// the same instant as the step before it.
func lastSteps(steps []step) []step {
	for i := len(steps) - 1; i > 0 && len(steps) > maxSteps; i-- {
		immediate := steps[i].kind == effectStep && steps[i].at == steps[i-1].at
		dropsFault := steps[len(steps)-maxSteps-1].kind == faultStep
		if immediate && dropsFault {
			steps = slices.Delete(steps, i, i+1)
		}
	}
	return steps[max(len(steps)-maxSteps, 0):]
}

// isFailure reports whether e shows that a lock has failed to keep its clients apart.
func isFailure(e *trace.Event) bool {
	switch e.Rule {
	case trace.RuleMutualExclusion, trace.RuleOverCapacity, trace.RuleForeignRelease, trace.RuleStaleWrite,
		trace.RuleLostUpdate, trace.RuleOversold, trace.RuleDoubleSale, trace.RuleDoubleCharge, trace.RuleDuplicateRun:
		return true
	}
	return e.Kind == trace.Write && !e.OK
}

// withheldKey reports whether a partition kept the key of the client that lost its lock from a node, by
// dropping a request for it or its replication.
func (c *Chart) withheldKey(partition *trace.Event) bool {
	failure := filter.First(c.events, isFailure)
	if failure == nil {
		return false
	}
	loser := failure.Who
	if failure.Rule == trace.RuleMutualExclusion {
		loser = failure.With
	}

	carriesKey := make(map[string]bool) // by message
	for _, e := range c.events {
		if e.Seq < partition.Seq || e.Seq > failure.Seq {
			continue
		}
		switch {
		case e.Kind == trace.Send && slices.Contains(partition.Links, trace.LinkName(e.From, e.To)):
			setsKey := e.From == loser && (e.Purpose == trace.ToAcquire || e.Purpose == trace.ToExtend)
			carriesKey[e.Msg] = setsKey || e.Purpose == trace.ToReplicate
		case e.Kind == trace.Drop && e.Why == trace.WhyCut && carriesKey[e.Msg]:
			return true
		}
	}
	return false
}

func (n *note) isStep() bool {
	if n.tone == fault || n.tone == warning {
		return !n.aside && !n.outcome
	}
	return n.tone == plain && n.causal
}

func (n *note) step() step {
	s := step{at: n.from, kind: effectStep, number: &n.number, seq: lastOfInstant}
	if n.tone == fault {
		s.kind = faultStep
	}
	if n.event != nil {
		s.seq = n.event.Seq
	}
	return s
}

// stepsUntil returns the faults and their effects on the lock up to t, in order.
func (c *Chart) stepsUntil(t trace.Time) (steps []step) {
	for i := range c.bars {
		if b := &c.bars[i]; b.style == pauseBar && b.from <= t {
			steps = append(steps, step{b.from, faultStep, &b.number, b.fault.Seq})
		}
	}
	for i := range c.notes {
		n := &c.notes[i]
		if n.from <= t && n.isStep() {
			steps = append(steps, n.step())
		}
	}
	sortStable(steps, func(a, b step) int {
		return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.seq, b.seq), cmp.Compare(a.kind, b.kind))
	})
	return steps
}

// muteHarmlessOverlaps takes the red out of a run in which a safeguard has prevented all damage.
func (c *Chart) muteHarmlessOverlaps() {
	c.guarded = c.last().Verdict == trace.VerdictGuarded && c.violation(trace.RuleForeignRelease) == nil &&
		slices.ContainsFunc(c.notes, func(n note) bool { return n.tone == good })
	for i := range c.notes {
		if n := &c.notes[i]; c.guarded && n.overlap && !n.twoHolders {
			n.tone = plain
			n.outcome = true
			n.texts = []string{c.say("overlap.harmless"), c.say("overlap")}
		}
	}
}

// Blame labels the last command that a line of the program sent up to time t, for a failed check that
// names this line.
func (c *Chart) Blame(line int, t trace.Time) {
	send := filter.Last(c.events, func(e *trace.Event) bool {
		return e.Kind == trace.Send && e.T <= t && e.File == trace.ProgramFile && e.Line == line && len(e.Cmd) > 0
	})
	if send == nil || c.pile != nil {
		return
	}
	row := c.clientRow(send.From)
	if row < 0 {
		return
	}

	c.addMark(row, nobody, send.T, stopMark, "")
	n := c.addNote(row, send.T, warning, c.say("line", "n", strconv.Itoa(line), "command", resp.Name(send.Cmd)))
	n.centerBelow()
	n.outcome = true
}
