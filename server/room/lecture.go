package room

import (
	"slices"
	"time"

	"lockstep/sim/run"
	"lockstep/web/player"
)

// maxSlideID limits the ID of a slide, in bytes.
const maxSlideID = 200

// position is a run of a scene and a playhead in it.
type position struct {
	Link string `json:"link"`
	Head Head   `json:"head"`
}

func (r *Room) checkSlide(c *Command) error {
	if c.Index < 0 || c.Index >= len(r.state.Scenes) || len(c.Slide) > maxSlideID {
		return NoScene
	}
	return nil
}

// showSlide shows a scene, or a slide of text in front of it.
func (r *Room) showSlide(now time.Time, who Participant, c *Command) (Result, error) {
	if err := r.checkSlide(c); err != nil {
		return Result{}, err
	}
	result, err := r.chooseScene(now, who, c)
	if c.On {
		r.state.Scenes = slices.Clone(r.state.Scenes) // a checkpoint may hold the old ones
		r.state.Scenes[c.Index].rewind()
		r.showScene(now)
	}
	r.state.Slide = c.Slide
	result.Changed |= ScreenChanged
	return result, err
}

// rewind returns to the first frame of the scene's initial run. The other branches remain.
func (s *Scene) rewind() {
	s.selectRun(s.Run)
	s.Head, s.Left = Head{T: s.Start, Happened: -1, Speed: player.Normal}, nil
}

// startOver rewinds every scene, lets every question be asked again, and shows the given slide.
// The earlier polls keep their votes.
func (r *Room) startOver(now time.Time, who Participant, c *Command) (Result, error) {
	result, err := r.showSlide(now, who, c)
	if err != nil {
		return result, err
	}
	s := &r.state
	s.Scenes = slices.Clone(s.Scenes)
	for i := range s.Scenes {
		s.Scenes[i].rewind()
	}
	r.showScene(now)
	result.Changed |= r.clearScreen()
	s.Bookmarks, s.Rehearsed = nil, len(s.Polls)
	s.Restarts++
	return result, nil
}

// clearScreen ends the poll and the task, and returns to the simple picture.
func (r *Room) clearScreen() Part {
	if p := r.Poll(); p != nil {
		p.Phase, r.state.Asked = Closed, false
	}
	r.state.Task, r.state.Black, r.state.Details = "", false, false
	return PollChanged | ScreenChanged
}

// noteDeparture records the playhead if the room is about to leave a lesson's own run, or to
// inject the first fault into a variant of it.
func (r *Room) noteDeparture(now time.Time, s *Scene, to string) {
	if s.Lesson == "" || to == r.link {
		return
	}
	if r.link == s.Run || !hasActions(r.link) && hasActions(to) {
		s.Left = &position{r.link, r.head.pausedAt(now)}
		s.Left.Head.Animate = false
	}
}

func hasActions(link string) bool {
	parsed, err := run.Parse(link)
	return err == nil && len(parsed.Actions) > 0
}

// resume returns from a "what if" to where the lesson was left, or else to the scene's start.
func (r *Room) resume(now time.Time, _ Participant, _ *Command) (Result, error) {
	s := &r.state.Scenes[r.state.Scene]
	switch {
	case r.link == s.Run:
		return Result{}, nil
	case s.Left == nil:
		s.rewind()
	default:
		s.selectRun(s.Left.Link)
		s.Head, s.Left = s.Left.Head, nil
	}
	r.showScene(now)
	return Result{Changed: RunShown | HeadMoved}, nil
}
