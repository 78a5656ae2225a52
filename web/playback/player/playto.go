package player

import (
	"lockstep/sim/trace"
	"lockstep/web/playback/pacing"
	"lockstep/web/playback/walltime"
)

// animation is a PlayTo in progress. It ends when playback stops or the playhead is moved.
type animation struct {
	from    walltime.Span
	to      trace.Time
	beat    walltime.Span   // for PlayToBeat, the exact destination; otherwise 0
	passage *pacing.Passage // nil unless it leads to an author's stop
	speed   int             // percent of the player's speed; 0 if there is no animation
}

// PlayTo plays forward to t, or to the end if that comes first, and pauses there. It ignores
// the pause points set by [Player.SetHalts]. It speeds up if playback at normal speed would
// take longer than limit. With reduced motion it jumps to t, unless Redlock's steps are told on the
// way: those appear as a series of stills.
func (p *Player) PlayTo(t trace.Time, limit walltime.Span) {
	if !p.ready || (p.reducedMotion && !p.tellsStepBefore(t)) || p.positionOf(t) <= p.at {
		p.Pause()
		p.SeekTo(t, -1)
		return
	}
	a := animation{to: t}
	if p.telling == pacing.ByAuthor && p.checkpoints.origin == nil { // a live session hurries no message
		a.passage = p.script.Passage(p.at, p.positionOf(t))
	}
	p.animate(a, p.positionOf(t), limit)
}

func (p *Player) animate(a animation, to, limit walltime.Span) {
	p.startPlaying()
	p.animation = a
	p.animation.from = p.at
	p.animation.speed = Normal
	takes := p.script.Between(p.at, to, p.skipping())
	p.animation.speed = max(Normal, int(takes*Normal/max(limit, 1))+1)
}

// skipping returns the telling that decides which waits for reading playback skips.
func (p *Player) skipping() pacing.Telling {
	switch {
	case p.animation.beat > 0:
		return pacing.ByAuthor
	case p.animation.speed > 0:
		return p.telling
	}
	return pacing.ByBeats
}

// Destination returns the target of the PlayTo in progress, if there is one.
func (p *Player) Destination() (trace.Time, bool) {
	return p.animation.to, p.playing && p.animation.speed > 0
}

// Underway reports whether a PlayTo is in progress, and the caption of its target is not due yet.
func (p *Player) Underway() bool {
	t, ok := p.Destination()
	return ok && !p.captionMoment().Arriving(p.animation.from, t)
}

// stopAtDestination ends the animation if the playhead has reached its destination.
func (p *Player) stopAtDestination() {
	if to := p.animation.beat; to > 0 {
		if p.at >= to {
			p.StopAtBeat(to)
		}
		return
	}
	if t := p.animation.to; (p.LoadedThrough(t) || p.complete()) && p.at >= p.positionOf(t) {
		p.moveToTime(t)
		p.playing = false
	}
}
