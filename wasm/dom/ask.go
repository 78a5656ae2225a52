//go:build js

package dom

import (
	"lockstep/wasm/course"
	"lockstep/web/player"
)

// askState connects a figure with web/static/ask.
type askState struct {
	scene *course.Scene // nil outside lessons

	// The event that the learner selected in the panel, and Player.Moves at that time. player
	// is nil if there is no selection.
	player       *player.Player
	event, moves int
}

// readSelection pauses the figure and reports the events that a question would be about.
func (f *figure) readSelection(result selection) {
	p := f.controller.Player()
	step := p.Shown()
	if scene := f.ask.scene; scene != nil {
		result.setHidden(scene.AwaitsPrediction())
		if after, ok := scene.CaptionSpan(); ok {
			for step = p.Shown(); step > 0 && p.StepTime(step-1) > after; {
				step--
			}
		}
	}
	if p.Playing() { // with reduced motion, Pause would move an already paused playhead back to the last event
		p.Pause()
	}
	f.controller.Update()

	link := f.controller.Scene().Run
	if f.stageView != nil {
		_, link = f.stageView.controller.Shown()
	} else if f.controller.ShowsVariant() {
		link = f.root.Get("dataset").Get("variant").String()
	}
	result.setRun(link)
	switch {
	case f.ask.player == p:
		result.setEvent(f.ask.event)
	case f.stageView != nil && p.Time() == 0:
		// Nothing has happened yet, so the question is about the verdict above the picture.
	default:
		result.setSince(p.StepEvents(step)[0].Seq)
		result.setEvent(p.Happened() - 1)
	}
}

func (f *figure) selectEvent(event int) {
	p := f.controller.Player()
	p.Pause()
	p.SeekEvent(event)
	f.ask.player, f.ask.event, f.ask.moves = p, event, p.Moves()
	f.controller.Refresh("")
}

// expireSelection notifies the panel when the playhead has left the selected event.
func (f *figure) expireSelection() {
	if p := f.ask.player; p != nil && (p != f.controller.Player() || p.Moves() != f.ask.moves || p.Playing()) {
		f.ask.player = nil
		f.page.host.emitDeselected(f.root)
	}
}
