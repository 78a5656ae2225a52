// Package livefollow plays the frames of a live room. Each batch of events gets a player
// of its own, so memory does not grow with the session.
package livefollow

import (
	"lockstep/internal/picture/liveview"
	"lockstep/sim/trace"
	"lockstep/web/player"
	"lockstep/web/wall"
	"lockstep/web/wire"
)

const (
	maxAnimation = 1200 * wall.Millisecond // the longest animation of one batch; the lag is at most twice this
	maxPending   = 1000                    // if more events are waiting, as in a hidden tab, they are not animated
)

// Follower follows the playhead of a live room. Set Say before the first frame.
type Follower struct {
	liveview.Narrator
	Player *player.Player // plays the current batch; nil before the first keyframe

	batch, pending []trace.Event
	narrated       int // how many events of the batch have been narrated

	running  bool
	now      trace.Time // the session's time when the last frame arrived
	received wall.Span
}

// Receive handles a frame, given its arrival time on the page's monotonic clock.
func (f *Follower) Receive(frame *wire.Live, at wall.Span) {
	f.running, f.now, f.received = frame.Running, frame.Now, at
	switch {
	case frame.Base != nil:
		f.Narrator = liveview.Narrator{Say: f.Say, State: frame.Base}
		f.batch, f.narrated, f.pending = nil, 0, frame.Events
		f.startBatch().End()
	case f.Player != nil:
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
	case len(f.pending) > 0:
		p := f.startBatch()
		p.Home()
		p.PlayTo(f.batch[len(f.batch)-1].T, maxAnimation)
	case f.running:
		f.Player.IdleUntil(f.now + trace.Time(at-f.received))
	}
	f.narrate(f.Player.Happened())
}

// Behind reports whether some events have yet to be shown.
func (f *Follower) Behind() bool { return f.narrated < len(f.batch) || len(f.pending) > 0 }

// Running reports whether the session's clock is advancing.
func (f *Follower) Running() bool { return f.running }

func (f *Follower) startBatch() *player.Player {
	f.narrate(len(f.batch))
	liveview.Trim(f.State)
	f.batch, f.narrated, f.pending = f.pending, 0, nil
	f.Player = player.From(f.State.Clone(), f.batch)
	return f.Player
}

func (f *Follower) narrate(until int) {
	if until > f.narrated {
		f.Add(f.batch[f.narrated:until])
		f.narrated = until
	}
}
