package livepage

import (
	"bytes"
	"context"
	"errors"
	"math"
	"net/http"
	"strconv"
	"time"

	"lockstep/server/classroom/room"
	"lockstep/web/wire"
)

const (
	// lastStep is the playhead position at the end of a recording. Unlike the position that
	// follows new events, it does not advance the clock.
	lastStep = math.MaxInt

	uploadTimeout = time.Minute

	burstInterval = 3 * time.Millisecond   // the wait after a first event, to batch those that follow at once
	batchInterval = 40 * time.Millisecond  // the minimum time between two frames
	idleInterval  = 100 * time.Millisecond // for changes that no event announces, such as a step becoming possible
)

// The values of [panel.Mode].
const (
	modeLive      = "live"
	modeEnded     = "ended"
	modeRewound   = "rewound"
	modeRecording = "recording"
)

// playhead is the position that the whole room shares.
type playhead struct {
	feed *Feed // the source's feed, or that of an opened recording or a closing figure
	step int

	closing *Closing    // nil unless the room has gone on from a demo's result
	slide   int         // of that closing, from 1
	stop    *FigureStop // nil unless that slide shows a figure
}

func (at *playhead) showsFigure() bool { return at.stop != nil }

// present returns the step at which the playhead is not rewound.
func (at *playhead) present() int {
	if at.showsFigure() {
		return at.stop.step
	}
	return latest
}

func (r *roomSession) mode(at *playhead) string {
	isOpenedRecording := at.feed != r.source().Feed && at.closing == nil
	switch {
	case isOpenedRecording || r.source().Kind.IsRecorded():
		return modeRecording
	case at.step != at.present():
		return modeRewound
	}
	return modeLive
}

// A frame is a view that the room has been sent, and the playhead that it was taken at.
type frame struct {
	*view
	at *playhead
}

// broadcast streams the events and panels at the playhead until ctx or the stream ends.
func (r *roomSession) broadcast(ctx context.Context) {
	previous := frame{at: new(playhead)} // it has no feed, so the first frame is a jump
	var panelsSent time.Time
	for {
		at := r.playhead.Load()
		current := frame{view: at.feed.view(at.step), at: at}
		moved := r.publish(previous, current)
		previous = current

		if time.Since(panelsSent) >= idleInterval {
			r.sendPanels(at, current.view)
			r.gradePrediction(ctx)
			panelsSent = time.Now()
		}

		if moved {
			time.Sleep(batchInterval)
		}
		select {
		case <-ctx.Done():
			return
		case <-r.stream.Done():
			return
		case <-r.source().Feed.changed:
			time.Sleep(burstInterval)
		case <-time.After(idleInterval):
		}
	}
}

// publish brings the room from one frame to the next, and reports whether it had anything to send.
// Pages get only the new events if they can play on from the previous frame, and otherwise a keyframe.
func (r *roomSession) publish(previous, current frame) (moved bool) {
	keyframe := wire.AppendLive(nil, current.Live)

	// A seek to where the room already is ends every page's animation, as any keyframe does.
	soughtAgain := current.at != previous.at && *current.at == *previous.at
	if current.at.feed != previous.at.feed || soughtAgain {
		r.stream.Publish(keyframe, nil)
		return true
	}

	from, to := previous.state.Seq, current.state.Seq
	startedOrStopped := current.Running != previous.Running
	if from == to && current.Last == previous.Last && !startedOrStopped {
		r.stream.Refresh(keyframe)
		return false
	}

	hasEventsSince := current.Base.Seq <= from && from <= to
	if !hasEventsSince || (startedOrStopped && from == to) {
		r.stream.Publish(keyframe, nil)
		return true
	}

	delta := current.Live
	delta.Base = nil
	delta.Events = current.Events[from-current.Base.Seq:]
	r.stream.Publish(keyframe, wire.AppendLive(nil, delta))
	return true
}

// gradePrediction tells the room the right option, once the events have shown it.
func (r *roomSession) gradePrediction(ctx context.Context) {
	p := r.prediction()
	if p == nil || r.graded {
		return
	}
	if right := p.Answer(); right >= 0 {
		err := r.stream.Grade(ctx, p.ID, right)
		r.graded = err == nil || errors.Is(err, room.RoomEnded)
	}
}

func (r *roomSession) show(at playhead) {
	r.playhead.Store(&at)
	r.source().Feed.notify()
}

func (r *roomSession) showSource() {
	if r.source().Kind.IsRecorded() {
		r.show(playhead{feed: r.source().Feed, step: lastStep})
	} else {
		r.show(playhead{feed: r.source().Feed, step: latest})
	}
}

func (r *roomSession) serveSeek(c call) error {
	at := *r.playhead.Load()
	to := c.URL.Query().Get("to")
	step, err := strconv.Atoi(to)

	switch {
	case to == "live" && at.closing == nil:
		r.showSource()
		return nil
	case to == "live":
		step = at.present()
	case err != nil || step < 1:
		return errors.New("expected to=live or a step number from 1")
	}
	at.step = step
	r.show(at)
	return nil
}

func (r *roomSession) serveSave(c call) error {
	var file bytes.Buffer // so that a slow download cannot block the source
	if err := r.source().Save(&file); err != nil {
		return err
	}
	c.w.Header().Set("Content-Type", "application/octet-stream")
	c.w.Header().Set("Content-Disposition", `attachment; filename="sandbox.lockstep"`)
	file.WriteTo(c.w)
	return nil
}

func (r *roomSession) serveOpen(c call) error {
	http.NewResponseController(c.w).SetReadDeadline(time.Now().Add(uploadTimeout)) // the source replays while it reads
	feed := NewFeed()
	if err := r.source().Open(http.MaxBytesReader(c.w, c.Body, maxUploadBytes), feed); err != nil {
		return errors.New(c.say.Say("livepage.open.failed", "error", err.Error()))
	}
	r.show(playhead{feed: feed, step: lastStep})
	return nil
}
