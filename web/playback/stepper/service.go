package stepper

import (
	"slices"
	"strconv"

	"lockstep/sim/analysis/belief"
	"lockstep/sim/trace"
	"lockstep/web/text/phrase"
	"lockstep/web/text/words"
)

// A serviceReader follows each client through the listed service, which reads an invoice and charges
// it if it is unpaid.
type serviceReader struct {
	phrases phrase.Catalog
	state   trace.State
	tokens  map[string]string // the fencing token in each reply that has one, by message
	callers []caller          // in the order of the Start event
	current int               // the index of the client that has moved last
	charged bool              // a charge has been applied
}

// A caller is one client's call of the service.
type caller struct {
	index    int
	traits   []Trait
	acquired bool   // acquire has returned a lock
	expired  bool   // that lock has expired or lost its quorum before its release
	checked  bool   // it has passed its last check of that lock, and has yet to send its charge
	line     Block  // empty while it is not running
	status   string // of the invoice, as it has read it
	deleted  int    // the keys that its release has deleted
	notes    []Note
}

// addScriptPanes completes each waypoint's [ScriptPane], which so far has only the values of an attempt.
func addScriptPanes(points []Waypoint, events []*trace.Event, phrases phrase.Catalog) {
	r := serviceReader{phrases: phrases, tokens: map[string]string{}}
	for i := range events[0].Clients {
		r.callers = append(r.callers, caller{index: i, traits: Traits(events, i)})
	}

	for _, e := range events {
		r.read(e)
		for ; len(points) > 0 && points[0].Seq <= e.Seq; points = points[1:] {
			points[0].Script = r.pane(&points[0])
			points[0].CanWriteFirst = !r.charged && slices.ContainsFunc(r.callers, r.pausedBeforeCharge)
			r.explainResume(&points[0], e)
		}
		r.returnFromCall(e) // after the waypoint, which still shows the call's last line
	}
}

// callerOf returns the client whose own work e is part of, or nil.
func (r *serviceReader) callerOf(e *trace.Event) *caller {
	who := e.Who
	if e.Kind == trace.Send {
		who = e.From
	}
	i := slices.IndexFunc(r.state.Clients, func(c trace.ClientState) bool { return string(c.ID) == who })
	if i < 0 || e.Activity != "" {
		return nil
	}
	return &r.callers[i]
}

func (r *serviceReader) read(e *trace.Event) {
	if e.Kind == trace.Expire {
		r.noteExpiry(e)
	}
	if token := e.IssuedFence(); token > 0 {
		r.tokens[e.Msg] = strconv.FormatInt(token, 10)
	}
	r.state.Apply(e)

	c := r.callerOf(e)
	if c == nil {
		return
	}
	switch e.Kind {
	case trace.Phase:
		r.startPhase(c, e)
	case trace.Deliver:
		if token := r.tokens[e.Msg]; token != "" && c.line == ObtainFence {
			c.note(ObtainFence, token)
		}
	case trace.Decide, trace.Hold:
		r.checkLock(c, e)
	case trace.Read:
		r.noteRead(c, e)
	case trace.Write:
		r.noteCharge(c, e)
	case trace.Send:
		c.send(e.Purpose)
	case trace.Exec:
		if c.line == CallRelease && e.Purpose == trace.ToRelease && e.OK {
			c.deleted++
		}
	case trace.Lost:
		c.stop()
	case trace.Fault:
		if e.What == trace.WhatCrash {
			c.restartAt("")
		}
	}
}

func (r *serviceReader) startPhase(c *caller, e *trace.Event) {
	if endsRelease := c.line == CallRelease; endsRelease && !c.expired {
		r.noteRelease(c)
	}

	switch e.Phase {
	case trace.PhaseReadClock:
		c.restartAt(CallAcquire)
	case trace.PhaseNumber:
		r.acquire(c)
		c.line = ObtainFence
	case trace.PhaseRead:
		c.line = ReadStatus
	case trace.PhaseWork:
		if c.line == ReadStatus {
			c.line = IfUnpaid
		}
	case trace.PhaseWrite:
		// A client without a check of its lock stays at the "if" until it sends the charge.
		if left, passed := passedCheck(&r.state, e); passed {
			c.line = StopBeforeCharge
			c.checked = true
			c.note(StopBeforeCharge, r.phrases.Say("step.note.time-left", "time", words.Rounded(r.phrases, left)))
		}
	}
}

func (r *serviceReader) acquire(c *caller) {
	c.acquired = true
	c.note(CallAcquire, r.phrases.Say("step.note.acquired"))
}

// checkLock moves a client that has asked for a fencing token to the check after that. A Hold event passes
// the check, and a Decide event fails it.
func (r *serviceReader) checkLock(c *caller, e *trace.Event) {
	if c.line != ObtainFence {
		return
	}
	c.line = CheckLock

	switch e.Why {
	case trace.WhyTooLate:
		r.expire(c)
	case trace.WhyNoNumber:
		c.note(ObtainFence, r.phrases.Say("step.token.none"))
	}
}

// noteRelease calls a lock released only if a quorum of its keys was deleted. A partitioned client,
// for example, deletes none, and its lock stays until it expires.
func (r *serviceReader) noteRelease(c *caller) {
	if c.deleted < quorumOf(r.state.Clients[c.index].Nodes) {
		c.note(CallAcquire, r.phrases.Say("step.note.deleted", "n", strconv.Itoa(c.deleted)))
		return
	}
	c.note(CallAcquire, r.phrases.Say("step.note.released"))
}

// returnFromCall moves a client on if e shows that acquire, release or its last hasExpired has returned.
func (r *serviceReader) returnFromCall(e *trace.Event) {
	c := r.callerOf(e)
	if c == nil {
		return
	}
	retries := e.Phase == trace.PhaseWait || e.Phase == trace.PhaseGaveUp
	switch {
	case e.Kind == trace.Hold:
		r.acquire(c)
		if e.At.Local >= e.Until {
			r.expire(c)
		}
	case e.Phase == trace.PhaseWrite && c.checked:
		c.line = Charge
	case e.Phase == trace.PhaseDone, retries && c.acquired:
		c.line = Returned
	case retries:
		if c.isInAcquire() {
			c.note(CallAcquire, "null")
		}
		c.line = RetryLater
	}
}

func (r *serviceReader) expire(c *caller) {
	c.expired = true
	c.note(CallAcquire, r.phrases.Say("step.note.expired"))
}

// noteExpiry marks the lock of a holder that loses its quorum through e, which has yet to be applied. The lock
// is called expired only if hasExpired would say so: after a node's clock has jumped, the holder's has time left.
func (r *serviceReader) noteExpiry(e *trace.Event) {
	node := slices.IndexFunc(r.state.Nodes, func(n trace.NodeState) bool { return n.ID == e.Node })
	for i := range r.state.Clients {
		holder := &r.state.Clients[i]
		losesKey := holder.Belief != nil && holder.Key == e.Key && belief.Holds(&r.state, holder, node)
		if !losesKey || belief.Count(&r.state, holder) > belief.Need(&r.state, holder) {
			continue
		}

		c := &r.callers[i]
		if holder.Clock.At(e.T) >= holder.Belief.Until {
			r.expire(c)
		} else {
			c.expired = true
			c.note(CallAcquire, r.phrases.Say("step.note.no-quorum"))
		}
	}
}

func (r *serviceReader) noteRead(c *caller, e *trace.Event) {
	if !e.OK {
		c.note(ReadStatus, r.phrases.Say("step.note.rejected"))
		return
	}
	c.status = e.Value
	c.note(ReadStatus, `"`+e.Value+`"`)
}

func (r *serviceReader) noteCharge(c *caller, e *trace.Event) {
	switch {
	case !e.OK:
		c.note(Charge, r.phrases.Say("step.note.rejected"))
	case e.Why == trace.WhyDoneAlready:
		c.note(Charge, r.phrases.Say("step.note.ignored"))
	case r.charged:
		text := r.phrases.Say("step.note.charged-again")
		c.notes = append(c.notes, Note{Position: Position{c.index, Charge}, Text: text, Damage: true})
	default:
		r.charged = true
		c.note(Charge, r.phrases.Say("step.note.charged"))
	}
}

func (r *serviceReader) pausedBeforeCharge(c caller) bool {
	return c.checked && r.state.Clients[c.index].Paused
}

// explainResume adds to the caption of a client that resumes with a status that is no longer true.
func (r *serviceReader) explainResume(w *Waypoint, e *trace.Event) {
	c := r.callerOf(e)
	if c == nil || e.Kind != trace.Heal || e.What != trace.WhatPause {
		return
	}
	if !r.charged || c.status != "unpaid" {
		return
	}

	switch {
	case c.checked:
		w.Lead = r.phrases.Say("step.resumes.after-check", "who", e.Who)
	case c.line == IfUnpaid:
		w.Lead = w.Result
	default:
		return
	}
	w.Result = r.phrases.Say("step.stale-status")
}

// pane returns the listing at a waypoint, whose events have been read.
func (r *serviceReader) pane(w *Waypoint) ScriptPane {
	if len(w.Positions) > 0 {
		r.current = w.Positions[0].Client
	}
	current := &r.callers[r.current]
	pane := ScriptPane{Traits: current.traits, Functions: functionsAt(current.line, current.traits)}

	for _, p := range w.Positions {
		for _, block := range r.callers[p.Client].blocksAt(p.Block) {
			pane.Marks = append(pane.Marks, Mark{Position{p.Client, block}, r.state.Clients[p.Client].Paused})
		}
	}
	switch {
	case len(w.Positions) > 0 && slices.Contains(checkBlocks, w.Positions[0].Block):
		pane.Values = w.Values
	case current.isInAcquire():
		pane.Values = w.Script.Values
	}
	for _, c := range r.callers {
		pane.Notes = append(pane.Notes, c.notes...)
	}
	if resource := r.state.Resource(r.state.Clients[r.current].Resource); resource != nil && resource.Fence > 0 {
		pane.Highest = r.phrases.Say("step.note.highest", "n", strconv.FormatInt(resource.Fence, 10))
	}
	return pane
}

// blocksAt returns the blocks at which a client stands, from its innermost call outward. inGo is its
// block in the Go listing, where it stays at the lock's last line after that has returned.
func (c *caller) blocksAt(inGo Block) (blocks []Block) {
	switch {
	case c.line == "":
		return nil
	case slices.Contains(checkBlocks, inGo):
		blocks = append(blocks, inGo)
	case c.line == CallRelease:
		blocks = append(blocks, Release)
	case c.isInAcquire() && inGo != Outside && inGo != Release:
		blocks = append(blocks, inGo)
	}

	if slices.Contains(c.traits, ChargesInvoice) {
		return append(blocks, c.line)
	}
	if len(blocks) == 0 {
		return []Block{Outside}
	}
	return blocks
}

// isInAcquire reports whether the client has called acquire, and that call has yet to return.
func (c *caller) isInAcquire() bool { return c.line == CallAcquire && !c.acquired }

// restartAt forgets the client's earlier call.
func (c *caller) restartAt(line Block) { *c = caller{index: c.index, traits: c.traits, line: line} }

// note replaces the client's note beside a line.
func (c *caller) note(line Block, text string) {
	if i := slices.IndexFunc(c.notes, func(n Note) bool { return n.Block == line }); i >= 0 {
		c.notes[i].Text = text
		return
	}
	c.notes = append(c.notes, Note{Position: Position{c.index, line}, Text: text})
}

// send moves the client to the line that sends a request.
func (c *caller) send(purpose trace.Purpose) {
	switch {
	case purpose == trace.ToWrite:
		c.line = Charge
		c.checked = false
	case purpose == trace.ToRelease && c.acquired: // a failed attempt releases inside acquire
		c.line = CallRelease
	}
}

// stop moves the client to the check at which it has found its lock expired, unless it has no charge left to skip.
func (c *caller) stop() {
	switch {
	case !slices.Contains(c.traits, StopsAtExpiry):
		return
	case c.line == CallAcquire:
		c.line = StopBeforeRead
	case c.line == CheckLock: // it stays, because a fenced service has no other check before its read
	case c.status == "unpaid" && c.line != Charge:
		c.line = StopBeforeCharge
	default:
		return
	}
	c.note(c.line, "true")
}
