package stage

import (
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/wasm/viewer"
	"lockstep/web/tree"
	"lockstep/web/wall"
)

// Standing is the playback state that a room shares between stages.
type Standing struct {
	Runs     string     // URL fragment holding only the tree and the compared branch
	At       wall.Span  // playhead position, as in player.Player.Position
	T        trace.Time // simulated time; -1 if only the playhead position is known
	Happened int        // number of events applied; -1 for all events up to T
	Playing  bool
	Speed    int  // in percent
	Animate  bool // play forward to T instead of jumping there
}

// maxDrift is how far a playing follower may be from the presenter before it jumps. A smaller
// difference is less noticeable than the jump.
const maxDrift = 150 * wall.Millisecond

// roomSync holds the state for following a room and reporting changes to it.
type roomSync struct {
	code    string // room code; empty outside a room
	target  Standing
	applied Standing // the last target that catchUp applied
	moves   int      // the player's move count at that point
	last    playbackSnapshot

	captionTime string // the last published value of data-caption-time
}

// playbackSnapshot holds the state whose changes are reported to a room.
type playbackSnapshot struct {
	branches *tree.Branch
	current  int
	compared string
	playing  bool
	speed    int
	moves    int

	destination trace.Time // the time at which the current animation ends; 0 if there is none
}

// SetScene switches a room's stage to another scene, which may be of another scenario. The
// old picture stays until the next call of Follow.
func (s *Stage) SetScene(scene viewer.Scene) {
	own, err := run.Parse(scene.Run)
	if err != nil {
		return
	}
	s.dialogs.close()
	s.figure.SetScene(scene)
	s.history.defaultRun = own
	s.room.applied, s.room.captionTime = Standing{}, ""
	s.names.invalidate()
	s.branches.invalidate()
	s.verdict.invalidate() // the verdict on the page is the old scene's
	s.Redraw()
}

// Follow shows another stage's state, loading its run first if necessary. The local tab and
// diagram viewport are kept.
func (s *Stage) Follow(to Standing) {
	s.room.target = to
	if to.Runs != s.runsFragment() { // an open dialog survives if the runs are the same
		parsed := s.fragments.parse(to.Runs)
		if parsed.unusable() { // for another scenario, the room's page navigates by itself
			s.figure.SetError(parsed.problem)
			return
		}
		s.dialogs.close()
		s.history.tree = parsed.tree
		s.history.compareWith(parsed.view.Compared)
		s.switcher.forgetEdits()
	}
	switch link := s.history.current().Link; {
	case s.playback.incoming != nil && s.playback.incoming.link == link:
	case s.playback.incoming != nil || s.playback.shown.link != link:
		s.switcher.show(&transition{at: max(to.T, 0), happened: to.Happened, onShown: s.catchUp})
	default:
		s.catchUp()
	}
}

// catchUp moves the playhead to the room's target. If it is already there, catchUp neither
// seeks nor repeats the screen reader announcement.
func (s *Stage) catchUp() {
	p, f := s.playback.shown.player, &s.room
	to := f.target
	p.SetSpeed(to.Speed)
	switch {
	case to.Playing:
		p.SetPosition(to.At, maxDrift)
		if _, animating := p.Destination(); animating || !p.Playing() {
			s.playback.resume()
		}
	case to.Animate && to.Runs == f.applied.Runs: // a page that has just joined jumps instead
		if t, animating := p.Destination(); animating && t != to.T || !animating && (p.Playing() || p.Reached() != to.T) {
			p.PlayTo(to.T, maxTransition)
		}
	case to.T < 0: // paused by a sender that knows only the position
		p.Pause()
		p.SetPosition(to.At, 0)
	case p.Playing() || to != f.applied || p.Moves() != f.moves:
		p.Pause()
		p.SeekTo(to.T, to.Happened)
	}
	if !to.Playing && p.Moves() != f.moves {
		s.figure.Refresh("")
	}
	s.figure.Update()
	f.applied, f.moves, f.last = to, p.Moves(), s.snapshot()
}

// runsFragment encodes the tree and the compared branch, without the playhead or view.
func (s *Stage) runsFragment() string {
	return s.history.tree.Fragment(tree.View{Happened: -1, Compared: s.history.comparedIndex()})
}

func (s *Stage) snapshot() playbackSnapshot {
	all, p := s.history.tree.Branches(), s.playback.shown.player
	w := playbackSnapshot{&all[0], s.history.tree.Current(), s.history.compared, p.Playing(), p.Speed(), p.Moves(), 0}
	if t, animating := p.Destination(); animating {
		w.destination = t
	}
	return w
}

// notifyRoom calls Page.Moved when the user changes the shared state or playback reaches the
// end.
func (s *Stage) notifyRoom() {
	f := &s.room
	if f.code == "" || s.playback.incoming != nil {
		return
	}
	s.publishCaptionTime()
	now, prev := s.snapshot(), f.last
	if f.last = now; now == prev || prev.branches == nil || s.finishedTransition(prev, now) {
		return
	}
	p := s.playback.shown.player
	stopped := prev
	stopped.playing, stopped.destination = false, 0
	byUser := now != stopped || !p.AtEnd() // playback stops by itself only at the end
	to := Standing{s.runsFragment(), p.Position(), p.Reached(), p.Happened(), now.playing, now.speed, false}
	if now.destination > 0 {
		to.T, to.Happened, to.Playing, to.Animate = now.destination, -1, false, true
	}
	s.page.Moved(to, byUser)
}
