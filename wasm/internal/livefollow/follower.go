// Package livefollow plays the frames of a live room. Each batch of events gets a player
// of its own, so memory does not grow with the session.
package livefollow

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/observation"
	"lockstep/internal/picture/beats"
	"lockstep/internal/picture/liveview"
	"lockstep/internal/picture/pacing"
	"lockstep/sim/trace"
	"lockstep/web/player"
	"lockstep/web/wall"
	"lockstep/web/wire"
)

const (
	// Events are paced once their exchange has ended, which is when no more arrive.
	settleTime = 150 * wall.Millisecond
	maxQueued  = wall.Second // unless they never stop arriving

	// The longer the next events have waited, the more of the current batch is skipped.
	skipQuietAfter = 3 * wall.Second
	skipRestsAfter = 8 * wall.Second
	maxLag         = 10 * wall.Second // then the rest of it, or a slow device would never catch up

	// A batch that would take longer than maxAnimation comes from a busy session. Its messages could
	// never catch up one by one, so it is hurried.
	maxAnimation     = 20 * wall.Second
	hurriedAnimation = 1200 * wall.Millisecond

	maxPending = 1000 // if more events are waiting, as in a hidden tab, they are not animated
)

// Follower follows the playhead of a live room. Set Say before the first frame.
type Follower struct {
	liveview.Narrator
	Player  *player.Player // plays the current batch; nil before the first keyframe
	Telling pacing.Telling
	Caption string // the latest beat, which may be from an earlier batch

	origin         *trace.State // before the batch
	batch, pending []trace.Event
	narrated       int       // how many events of the batch have been narrated
	queued         wall.Span // when the first pending event arrived

	running  bool
	now      trace.Time // the session's time when the last frame arrived
	received wall.Span
	clock    trace.Time // the time on display
	advanced wall.Span  // when the clock last moved
}

// Receive handles a frame, given its arrival time on the page's monotonic clock.
func (f *Follower) Receive(frame *wire.Live, at wall.Span) {
	f.running, f.now, f.received = frame.Running, frame.Now, at
	switch {
	case frame.Base != nil:
		f.Narrator = liveview.Narrator{Say: f.Say, State: frame.Base}
		f.batch, f.narrated, f.pending = nil, 0, frame.Events
		f.Player, f.Caption, f.clock = nil, "", 0
		f.startBatch().End()
	case f.Player != nil:
		if len(f.pending) == 0 {
			f.queued = at
		}
		if f.pending = append(f.pending, frame.Events...); len(f.pending) > maxPending {
			f.startBatch().End()
		}
	}
}

// Advance narrates what the player has shown. If the player has finished, it starts the
// next batch or lets the session's clock run.
func (f *Follower) Advance(at wall.Span) {
	if f.Player == nil {
		return
	}
	switch {
	case f.Player.Playing():
		if len(f.pending) > 0 && len(f.batch) < liveview.MaxLines && f.onlyReadings(f.batch) && f.onlyReadings(f.pending) {
			f.extendBatch()
		} else if len(f.pending) > 0 {
			f.catchUp(at - f.queued)
		}
	case len(f.pending) > 0:
		if at-f.received >= settleTime || at-f.queued >= maxQueued {
			f.playBatch()
		}
	}
	if f.running {
		f.runClock(at)
	}
	f.narrate(f.Player.Happened())
	f.updateCaption()
}

// runClock keeps TTLs counting during captions and animations. It waits only at a change to a key
// or a lock that has yet to be shown, and catches up once everything has been.
func (f *Follower) runClock(at wall.Span) {
	t := f.now + trace.Time(at-f.received)
	if unshown := slices.Concat(f.batch[f.Player.Happened():], f.pending); len(unshown) > 0 {
		t = min(t, f.clock+trace.Time(at-f.advanced))
		if i := slices.IndexFunc(unshown, startsOrEndsCountdown); i >= 0 {
			t = min(t, unshown[i].T-1)
		}
	}
	f.Player.IdleUntil(max(t, f.clock))
	f.clock, f.advanced = f.Player.Reached(), at
}

func startsOrEndsCountdown(e trace.Event) bool { return len(e.Keys) > 0 || e.Key != "" }

func (f *Follower) onlyReadings(events []trace.Event) bool {
	for i := range events {
		if !observation.IsReading(f.origin, &events[i]) {
			return false
		}
	}
	return true
}

// extendBatch adds the pending events to the batch that is playing. Changes to the servers thus
// appear at once, and only their captions take turns.
func (f *Follower) extendBatch() {
	f.Player.SetReducedMotion(false) // or the position would be that of the last picture, before its captions
	position := f.Player.Position()
	f.batch, f.pending = slices.Concat(f.batch, f.pending), nil
	f.loadBatch().Home()
	f.Player.SetPosition(position, 0)
	f.Player.PlayTo(f.batch[len(f.batch)-1].T, pacing.Never)
}

func (f *Follower) updateCaption() {
	if f.Player != nil {
		f.Caption = cmp.Or(f.Player.Caption(beats.Voice{Words: f.Say}), f.Caption)
	}
}

func (f *Follower) playBatch() {
	p, limit := f.startBatch(), pacing.Never
	if p.Moment().Script.Between(0, p.Length(), pacing.ByAuthor) > maxAnimation {
		limit = hurriedAnimation
	}
	p.Home()
	p.PlayTo(f.batch[len(f.batch)-1].T, limit)
}

// catchUp moves the playhead over what can be skipped at this lag.
func (f *Follower) catchUp(lag wall.Span) {
	if lag > maxLag {
		f.Player.End()
		f.Player.Pause()
		return
	}
	const stride = 20 * wall.Millisecond
	for moved := true; moved && canSkip(f.Player.Moment(), lag); {
		moved = f.Player.Tick(stride)
	}
}

// canSkip reports whether a moment may be skipped: quiet time first, then rests, but never a flight
// or the time for reading a caption.
func canSkip(m pacing.Moment, lag wall.Span) bool {
	if m.Telling == pacing.ByBeats && m.At < m.Caption().Until {
		return false
	}
	for _, x := range m.Script.Flights {
		atGuard := x.Decided != pacing.Never && m.At < x.Decided
		if x.Start <= m.At && (m.At < x.End || atGuard) {
			return false
		}
	}
	if resting := slices.ContainsFunc(m.Recent(), func(c pacing.Cue) bool { return c.Shown }); resting {
		return lag > skipRestsAfter
	}
	return lag > skipQuietAfter
}

// Behind reports whether some events have yet to be shown.
func (f *Follower) Behind() bool { return f.narrated < len(f.batch) || len(f.pending) > 0 }

// Running reports whether the session's clock is advancing.
func (f *Follower) Running() bool { return f.running }

func (f *Follower) startBatch() *player.Player {
	f.narrate(len(f.batch))
	f.updateCaption()
	liveview.Trim(f.State)
	f.batch, f.narrated, f.pending = f.pending, 0, nil
	f.origin = f.State.Clone()
	if len(f.batch) > 0 {
		f.origin.T = f.batch[0].T // the quiet time before it has passed in real time
	}
	return f.loadBatch()
}

func (f *Follower) loadBatch() *player.Player {
	f.Player = player.From(f.origin, f.batch)
	f.Player.SetTelling(f.Telling)
	return f.Player
}

func (f *Follower) narrate(until int) {
	if until > f.narrated {
		f.Add(f.batch[f.narrated:until])
		f.narrated = until
	}
}
