package stage

import (
	"slices"
	"strconv"

	"lockstep/sim/trace"
	"lockstep/web/wall"
)

// maxTransition is the longest time that a room's animation between two pause points takes.
const maxTransition = 4 * wall.Second

// Present moves a room's playhead to a pause point. The room receives only the destination and
// every page animates there itself, so network delay cannot make one overshoot.
func (s *Stage) Present(t trace.Time, animate bool) {
	p := s.playback.shown.player
	if s.playback.incoming != nil || !p.Ready() {
		return
	}
	if animate {
		p.PlayTo(t, maxTransition)
	} else {
		p.Pause()
		p.SeekTo(t, -1)
	}
	s.figure.Use()
	s.room.last = s.snapshot()
	s.page.Moved(Standing{Runs: s.runsFragment(), At: p.Position(), T: t, Happened: -1, Speed: p.Speed(), Animate: animate}, true)
}

// finishedTransition reports whether the only change between two frames is that an animation
// reached its destination.
func (s *Stage) finishedTransition(prev, now playbackSnapshot) bool {
	p, destination := s.playback.shown.player, prev.destination
	prev.playing, prev.destination, prev.moves = false, 0, now.moves
	return destination > 0 && prev == now && p.Reached() == destination
}

// publishCaptionTime sets data-caption-time to the time that a lesson's caption should
// describe: the playhead, or its destination during an animation. It is -1 while another
// run or a comparison is shown, because the captions do not describe those.
func (s *Stage) publishCaptionTime() {
	t, animating := s.playback.shown.player.Destination()
	if !animating {
		t = s.playback.shown.player.Reached()
	}
	shown, defaultRun := s.playback.shown.run, s.history.defaultRun
	if len(shown.Actions)+len(shown.Choices) > 0 || shown.Seed != defaultRun.Seed || !slices.Equal(shown.Params, defaultRun.Params) || s.history.compared != "" {
		t = -1
	}
	if text := strconv.FormatInt(int64(t), 10); text != s.room.captionTime {
		s.room.captionTime = text
		s.view.SetAttr(Whole, "data-caption-time", text)
	}
}
