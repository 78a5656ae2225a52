package labels

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/analysis/belief"
	"lockstep/sim/trace"
	"lockstep/web/picture/draw"
	"lockstep/web/playground/shop"
)

// Status is the text on a client's card: a title and an optional second line.
type Status struct {
	State       State
	Icon        string
	Title, Note Text
	NoteKind    NoteKind
}

// State is how a client stands towards its lock.
type State uint8

const (
	Busy State = iota // acquiring, waiting or releasing
	Idle              // it has not started
	Holding
	Believing // it acts as if it had a lock that it lacks
	Finished
	Crashed
	Culprit // it has harmed another client, or returned stale data
)

// NoteKind is how a status's note relates to its title.
type NoteKind uint8

const (
	Remark       NoteKind = iota
	Continuation          // the two are one sentence
	Warning
	Result // of the step that the client has just taken
)

// Status says what a client is doing. Special kinds of run and of lock come first. Otherwise a crash
// matters most, then whether the client believes that it holds the lock, and then its phase.
func (v *Reader) Status(c *trace.ClientState) Status {
	if v.st.HasTraffic() {
		return v.requestStatus(c)
	}
	if s, ok := v.scheduledStatus(c); ok && !v.observed() {
		return s
	}
	if s, ok := v.sharedStatus(c); ok {
		return s
	}

	switch {
	case v.observed():
		return v.observedStatus(c)
	case c.Down:
		return Status{State: Crashed, Title: v.crashTitle(c)}
	case c.Belief != nil:
		return v.holderStatus(c)
	case RunsProgram(c):
		if key, special := v.programTitle(c); special {
			return Status{Title: Say(key)}
		}
	case c.Inside:
		return stillWorking("scene.pod.lost")
	}

	if shop.In(v.st) {
		return v.orderStatus(c)
	}
	return v.phaseStatus(c)
}

// stillWorking returns the status of a client in the critical section without its lock. The title says why.
func stillWorking(title string) Status {
	return Status{State: Believing, Icon: IconUnlocked, Title: Say(title), Note: Say("scene.pod.still-working")}
}

// crashTitle says what a crashed client has left behind.
func (v *Reader) crashTitle(c *trace.ClientState) Text {
	switch {
	case c.Lock == trace.LockSetNXExpire && v.ownsKeyWithoutTTL(c):
		return Say("scene.pod.no-expire")
	case belief.Count(v.st, c) > 0:
		return Say("scene.pod.never-released")
	}
	return Say("scene.not-had")
}

// holderStatus describes a client that believes it holds the lock, rightly or not.
func (v *Reader) holderStatus(c *trace.ClientState) Status {
	switch {
	case v.mutexes || c.Lock == trace.LockFencing:
		return Status{State: Holding, Title: Say("scene.working")}
	case belief.Agrees(v.st, c):
		return Status{State: Holding, Icon: IconLocked, Title: Say("scene.pod.holds")}
	}
	return Status{
		State:    Believing,
		Icon:     IconUnlocked,
		Title:    Say("scene.pod.believes"),
		Note:     Say("scene.pod.believes-2"),
		NoteKind: Continuation,
	}
}

// phaseStatus describes a running client that does not hold the lock.
func (v *Reader) phaseStatus(c *trace.ClientState) Status {
	switch c.Phase {
	case "":
		return Status{State: Idle, Title: Say("scene.pod.idle")}
	case trace.PhaseWork, trace.PhaseWrite:
		if v.LastBy(c, trace.Leave) != nil {
			return Status{
				Icon:     IconUnlocked,
				Title:    Say("scene.gave-it-back"),
				Note:     Say("scene.pod.uncommitted"),
				NoteKind: Warning,
			}
		}
	case trace.PhaseGiveBack:
		return v.withEnding(c, Status{Icon: IconUnlocked, Title: Say("scene.gives-back")})
	case trace.PhaseDone:
		return v.withEnding(c, Status{State: Finished, Title: Say("scene.done")})
	case trace.PhaseGaveUp:
		return Status{State: Finished, Icon: IconCross, Title: Say("scene.gave-up"), Note: v.attemptNote(c)}
	case trace.PhaseWait, trace.PhaseUndecided:
		s := Status{Icon: IconWaiting, Title: Say("scene.waits"), Note: v.attemptNote(c)}
		if belief.Votes(c) && c.Waits > 0 { // show the backoff, since its length decides who wins after a split vote
			s.Title = Say("scene.pod.backoff", "time", strings.TrimPrefix(draw.FormatOffset(c.Waits), "+"))
		}
		return s
	case trace.PhaseLetGo:
		return Status{Icon: IconCross, Title: Say("scene.not-had"), Note: v.attemptNote(c)}
	}
	return Status{Title: Say("scene.wants-in"), Note: v.attemptNote(c)}
}

// orderStatus describes a shop's client that does not hold the lock. It stays the same from one retry
// to the next.
func (v *Reader) orderStatus(c *trace.ClientState) Status {
	switch c.Phase {
	case "", trace.PhaseDone, trace.PhaseGaveUp:
		return Status{State: Idle, Title: Say("scene.pod.idle")}
	case trace.PhaseGiveBack:
		return Status{Icon: IconUnlocked, Title: Say("scene.gives-back")}
	}
	return Status{Icon: IconWaiting, Title: Say("scene.wants-in")}
}

func (v *Reader) ownsKeyWithoutTTL(c *trace.ClientState) bool {
	return slices.ContainsFunc(v.shown, func(j int) bool {
		return belief.Holds(v.st, c, j) && v.st.Nodes[j].Key(c.Key).Stays
	})
}

// attemptNote says how the current attempt to acquire stands, or why it failed.
func (v *Reader) attemptNote(c *trace.ClientState) Text {
	why := "" // the reason why its last attempt failed
	if c.Count != nil && !c.Count.OK {
		why = c.Count.Why
	}
	refused := why == trace.WhyNoMajority || why == trace.WhyRefused

	switch {
	case c.Phase == trace.PhaseConfirm:
		return Say("scene.waits-for-copies")
	case c.Phase == trace.PhaseNumber:
		return Say("scene.takes-number")
	case why == trace.WhyTooLate:
		return Say("scene.pod.too-late", "n", strconv.Itoa(c.OKs))
	case !refused && FailurePhrase(why) != "":
		return Say(FailurePhrase(why))
	case belief.Votes(c) && belief.Participants(v.st, c) > 1:
		if why != "" { // until then, the slots show the count
			return Say("motion.no-majority")
		}
	case c.Fence == trace.FenceRedis && !RunsProgram(c) && belief.Count(v.st, c)+c.OKs > 0:
		return Say("scene.pod.no-token-yet")
	case c.Attempt > 1:
		return Say("scene.pod.attempt", "n", strconv.Itoa(c.Attempt))
	}
	return Text{}
}

// withEnding adds anything notable about how a client finished: it deleted another client's
// key, the token check prevented that, or it did not write.
func (v *Reader) withEnding(c *trace.ClientState, s Status) Status {
	for i := range v.st.Broken {
		if e := &v.st.Broken[i]; e.Rule == trace.RuleForeignRelease && e.Who == string(c.ID) {
			return othersLockStatus(Culprit, "scene.pod.deleted", e.With)
		}
	}

	leave := v.LastBy(c, trace.Leave)
	if leave == nil {
		return s
	}
	completed := leave.Why == ""
	if completed && c.SharesKey() {
		return s
	}

	wrote := v.LastBy(c, trace.Write) != nil
	expired := leave.Why == trace.WhyValidityEnded
	switch {
	case !wrote && (expired || leave.Why == trace.WhyRenewalRefused):
		s.Title = Say("scene.pod.stopped")
		s.Note = Say("scene.pod.no-write")
	case !wrote && completed && c.Phase == trace.PhaseDone:
		s.Note = Say("scene.pod.no-write")
	case expired && len(v.st.Broken) == 0 && v.wroteInTime(c):
		s.Title = Say("scene.pod.stopped")
	default:
		if owner := v.sparedOwner(c); owner != "" && v.isPlainRun() {
			return othersLockStatus(Busy, "scene.pod.not-deleted", owner)
		}
	}
	return s
}

// othersLockStatus returns one sentence about what a release did to the lock of another client, its owner.
func othersLockStatus(state State, title, owner string) Status {
	return Status{
		State:    state,
		Title:    Say(title),
		Note:     Say("scene.pod.others-lock", "client", owner),
		NoteKind: Continuation,
	}
}

// isPlainRun reports whether the picture has one node, no guard and no damage. In any other, a note about
// a release that deleted nothing would distract.
func (v *Reader) isPlainRun() bool {
	r := &v.st.Resources[0]
	return len(v.shown) == 1 && !Guarded(r) && !OutcomeOf(v.st, r).Damaged
}

// wroteInTime reports whether the last write of c, which has written, arrived within its lock's validity.
func (v *Reader) wroteInTime(c *trace.ClientState) bool {
	write := v.LastBy(c, trace.Write)
	lease := v.st.Latest(func(e *trace.Event) bool { return e.Who == write.Who && e.Seq < write.Seq && e.Until != 0 })
	if lease == nil {
		return false
	}
	arrival := lease.At.Local.Add(write.T.Sub(lease.T)) // on the client's clock
	return arrival < lease.Until
}

// sparedOwner returns the owner of the key that c's release did not delete, or "".
func (v *Reader) sparedOwner(c *trace.ClientState) string {
	e := v.LastBy(c, trace.Exec)
	if e == nil || e.OK || v.st.Node(e.Node) == nil {
		return ""
	}
	if k := v.st.Node(e.Node).Key(c.Key); k != nil && k.Set < e.T && k.Owner != e.Who {
		return k.Owner
	}
	return ""
}

// LastBy returns the latest event of a kind that the state remembers of c, or nil.
func (v *Reader) LastBy(c *trace.ClientState, kind trace.Kind) *trace.Event {
	return v.st.Latest(func(e *trace.Event) bool { return e.Kind == kind && e.Who == string(c.ID) })
}

// MutexState says whether c's own mutex is locked.
func MutexState(c *trace.ClientState) Text {
	if c.Belief != nil {
		return Say("scene.mutex.locked", "client", string(c.ID))
	}
	return Say("scene.mutex.free", "client", string(c.ID))
}

// Aborted reports whether c left the critical section before finishing its work.
func (v *Reader) Aborted(c *trace.ClientState) bool {
	e := v.LastBy(c, trace.Leave)
	return !c.Inside && e != nil && e.Why != ""
}

// FailurePhrase returns the phrase key for the reason an attempt failed, or "".
func FailurePhrase(why string) string {
	switch why {
	case trace.WhyNoMajority:
		return "scene.too-few"
	case trace.WhyTooLate:
		return "scene.too-late"
	case trace.WhyRefused:
		return "scene.was-refused"
	case trace.WhyNoAnswer:
		return "scene.no-answer"
	case trace.WhyNotCopied:
		return "scene.not-copied"
	case trace.WhyNoNumber:
		return "scene.no-number"
	case trace.WhyNoPrimary:
		return "scene.no-primary"
	case trace.WhyNodeFailed:
		return "scene.node-failed"
	}
	return ""
}

// CountsTokens reports whether c takes its fencing tokens from a counter in Redis.
func CountsTokens(c *trace.ClientState) bool {
	return c.Fence != "" && c.Fence != trace.FenceResource && c.Fence != trace.FenceConsensus
}
