package player

import (
	"slices"

	"lockstep/sim/trace"
	"lockstep/web/playback/keyevents"
	"lockstep/web/playback/pacing"
	"lockstep/web/playback/walltime"
)

// SetTelling says which words accompany playback. Under an author's captions, [Player.PlayTo] does
// not wait for beats to be read.
func (p *Player) SetTelling(t pacing.Telling) { p.telling = t }

// Caption returns the words of the beat at the playhead. Under an author's captions, it returns
// only Redlock's steps, while [Player.PlayTo] is on its way to one.
func (p *Player) Caption(v keyevents.Voice) string {
	m := p.captionMoment()
	if n, ok := m.Step(); ok {
		return v.Say(p.script.Steps[n].Words)
	}
	if !p.telling.Authored() {
		c := m.Caption()
		return v.Say(c.Lead, c.Result)
	}
	if p.Underway() {
		m.Still = false // the words go on, even if reduced motion stops the picture
		return v.Say(m.Underway())
	}
	return ""
}

// tellsStepBefore reports whether one of Redlock's steps is told on the way to an author's caption at t.
func (p *Player) tellsStepBefore(t trace.Time) bool {
	end := p.positionOf(t)
	return p.telling == pacing.ByAuthorWithSteps && slices.ContainsFunc(p.script.Captions, func(c pacing.Caption) bool {
		return c.Kind == keyevents.Step && p.at < c.At && c.At <= end
	})
}

// captionMoment is like Moment, but moves on with reduced motion too, where beats may share a picture.
func (p *Player) captionMoment() pacing.Moment {
	m := p.Moment()
	m.At = p.script.Drawn(p.at)
	return m
}

// NextBeat plays to the next beat or, after the last one, to the end. If it is already on its way to
// a beat, it starts from there.
func (p *Player) NextBeat() {
	if to, ok := p.BeatDestination(); ok {
		p.StopAtBeat(to)
	}
	m := p.captionMoment()

	// Where a beat rests depends on the beat after it, so the last loaded one has to wait for the next part.
	captions := p.script.Captions
	if p.lacksParts() && (len(captions) < 2 || m.Landed(&captions[len(captions)-2])) {
		p.whenLoaded((*Player).NextBeat)
		return
	}

	if n, ok := m.Step(); ok && n < pacing.LastStep {
		p.PlayToBeat(p.script.Steps[n+1].Rest)
		return
	}
	for i := range p.script.Captions {
		if c := &p.script.Captions[i]; !m.Landed(c) {
			p.PlayToBeat(c.Rest)
			return
		}
	}
	p.PlayToBeat(p.maxPosition())
}

// PreviousBeat pauses at the beat before the current one, or at the start.
func (p *Player) PreviousBeat() {
	if n, ok := p.captionMoment().Step(); ok {
		p.StopAtBeat(p.script.Steps[max(n-1, 0)].Rest)
		return
	}

	current := p.captionMoment().Caption()
	var to walltime.Span
	for i := range p.script.Captions {
		c := &p.script.Captions[i]
		if c.From < current.From || (p.AtEnd() && c.Rest < p.at) {
			to = c.Rest
		}
	}
	p.StopAtBeat(to)
}

// PlayToBeat plays forward to the position at which a beat rests, and pauses there. The user sets
// the pace, so it does not wait for earlier beats to be read. With reduced motion it jumps.
func (p *Player) PlayToBeat(to walltime.Span) { p.PlayToBeatWithin(to, p.Moment().StepLimit()) }

// PlayToBeatWithin is like PlayToBeat, but speeds up so that it arrives within limit.
func (p *Player) PlayToBeatWithin(to, limit walltime.Span) {
	to = min(to, p.maxPosition())
	if p.reducedMotion || to <= p.at {
		p.StopAtBeat(to)
		return
	}
	p.animate(animation{to: p.script.TimeAt(to), beat: to}, to, limit)
}

// BeatDestination returns the target of the PlayToBeat in progress, if there is one.
func (p *Player) BeatDestination() (walltime.Span, bool) {
	return p.animation.beat, p.playing && p.animation.beat > 0
}

// StopAtBeat pauses at the position at which a beat rests.
func (p *Player) StopAtBeat(at walltime.Span) {
	p.playing = false
	p.animation = animation{}
	p.SetPosition(at, -1) // a negative tolerance makes this a move even if the playhead is already there
	p.beatMoves = p.moves
}

// BeatStop returns the position of the beat that the playhead has stepped to or is stepping to, and
// reports whether there is one.
func (p *Player) BeatStop() (walltime.Span, bool) {
	at, underway := p.BeatDestination()
	if !underway {
		at = p.at
	}
	arrived := !p.playing && p.beatMoves == p.moves
	return at, (underway || arrived) && p.script.RestsAt(at)
}
