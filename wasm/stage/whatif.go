package stage

import "strconv"

// whatIf tells a room's scripts how to present a run with injected faults.
type whatIf struct {
	view     View
	playback *playback
	faults   *faultList

	// What the attributes describe.
	run      *loadedRun
	lastBeat bool
}

// publish sets data-change to the latest fault, and data-last-beat to whether every beat has been played.
func (w *whatIf) publish() {
	l := w.playback.shown
	if w.run != l {
		change := ""
		if n := len(l.run.Actions); n > 0 {
			change = w.faults.describe(l.run.Actions[n-1])
		}
		w.run = l
		w.view.SetAttr(Whole, "data-change", change)
	}
	captions := l.player.Moment().Script.Captions
	at, _ := l.player.BeatStop()
	lastBeat := len(captions) > 0 && !l.player.Playing() && at >= captions[len(captions)-1].Rest
	if lastBeat != w.lastBeat {
		w.lastBeat = lastBeat
		w.view.SetAttr(Whole, "data-last-beat", strconv.FormatBool(lastBeat))
	}
}
