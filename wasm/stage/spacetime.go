package stage

import (
	"lockstep/sim/trace"
	"lockstep/web/spacetime"
	"lockstep/web/tree"
)

// spaceView holds the state of the space-time diagram.
type spaceView struct {
	view spacetime.View

	// The run and playhead for which the viewport was computed.
	run      *loadedRun
	happened int // number of events applied; -1 matches any
	t        trace.Time

	drawn struct { // the inputs of the last draw
		of       *loadedRun
		view     spacetime.View
		known    int // number of events loaded
		happened int
		t        trace.Time
	}
}

// window returns the viewport in the form stored in the URL.
func (space *spaceView) window() tree.Window {
	return tree.Window{From: space.view.From, Scale: space.view.Scale, Unfolded: space.view.Unfolded}
}

// applySpaceView restores the diagram's viewport from a URL, even if the playhead is outside
// it. Without a stored viewport, the diagram returns to its default.
func (s *Stage) applySpaceView(v *tree.View) {
	space := &s.space
	space.view.From, space.view.Scale, space.view.Unfolded = v.Window.From, v.Window.Scale, v.Window.Unfolded
	space.run, space.happened, space.t = nil, -1, v.At
	if space.view.Scale > 0 {
		space.run = s.playback.shown
	}
	s.showFold()
}

// Scale factors for one zoom step. They are approximately inverse.
const (
	zoomInPercent  = 67
	zoomOutPercent = 150
)

// updateSpaceView scrolls the diagram if the playhead has moved and is out of view, and
// otherwise keeps the user's viewport. It reports whether the diagram can be drawn.
func (s *Stage) updateSpaceView() bool {
	space, l := &s.space, s.playback.shown
	width := s.view.SpaceWidth()
	if width == 0 || !l.player.Ready() {
		return false
	}
	l.story.Add(l.events[l.story.Len():], l.complete)
	happened, t := l.player.Happened(), s.playback.now()
	space.view.Width = width
	if space.run != l || space.t != t || space.happened >= 0 && space.happened != happened {
		space.view = l.story.Follow(space.view, t)
	}
	space.run, space.happened, space.t = l, happened, t
	return true
}

// drawSpace redraws the diagram if its inputs have changed.
func (s *Stage) drawSpace() {
	if !s.updateSpaceView() {
		return
	}
	space := &s.space
	now := space.drawn
	now.of, now.view, now.known, now.happened, now.t = space.run, space.view, space.run.story.Len(), space.happened, space.t
	if now != space.drawn {
		space.drawn = now
		s.view.DrawSpace(&space.run.story, space.happened, space.t, space.view)
	}
}

func (s *Stage) zoomIn(string) { s.zoomAtNow(zoomInPercent) }

func (s *Stage) zoomOut(string) { s.zoomAtNow(zoomOutPercent) }

// zoomAtNow zooms around the playhead.
func (s *Stage) zoomAtNow(percent int) {
	s.Zoom(percent, s.playback.shown.story.X(s.playback.now(), s.space.view))
}

// Zoom multiplies the diagram's scale by percent/100, around the point x pixels from its left
// edge.
func (s *Stage) Zoom(percent, x int) {
	s.space.view = s.playback.shown.story.Zoom(s.space.view, percent, x)
	s.figure.Update()
}

// Pan scrolls the diagram by a number of pixels. Positive values move to later times.
func (s *Stage) Pan(by int) {
	s.space.view = s.playback.shown.story.Pan(s.space.view, by)
	s.figure.Update()
}

// SeekAt moves the playhead to the time x pixels from the diagram's left edge.
func (s *Stage) SeekAt(x int) {
	if !s.playback.shown.player.Ready() || s.playback.incoming != nil {
		return
	}
	s.playback.shown.player.Pause()
	s.playback.shown.player.SeekTo(s.playback.shown.story.At(x, s.space.view), -1)
	s.figure.Refresh("")
}

// pan scrolls by a sixth of the diagram's width.
func (s *Stage) pan(arg string) { s.Pan(s.space.view.Width / 6 * direction(arg)) }

// seekMiddle moves the playhead to the center of the diagram.
func (s *Stage) seekMiddle(string) { s.SeekAt(s.space.view.Width / 2) }

// fit zooms to show the whole run.
func (s *Stage) fit(string) { s.space.view = s.playback.shown.story.Fit(s.space.view) }

// fold toggles whether idle periods are collapsed.
func (s *Stage) fold(string) {
	v := &s.space.view
	v.Unfolded = !v.Unfolded
	s.showFold()
	*v = s.playback.shown.story.Follow(*v, s.playback.now())
}

// showFold updates the fold button's pressed state.
func (s *Stage) showFold() {
	pressed := "true"
	if s.space.view.Unfolded {
		pressed = "false"
	}
	s.view.SetAttr(FoldButton, "aria-pressed", pressed)
}
