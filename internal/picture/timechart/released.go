package timechart

import (
	"lockstep/internal/picture/pacing"
	"lockstep/sim/trace"
	"lockstep/web/draw"
	"lockstep/web/player"
)

// Other modules reach a View through scene.Options.Timeline, so its fields and methods are frozen.

// ThinHeight returns the height that DrawThin needs.
//
// Deprecated: Use [View.MinHeight].
func (v *View) ThinHeight() unit { return v.MinHeight() }

// DrawThin adds the lanes at time t to p, within area.
//
// Deprecated: Use [View.Draw].
func (v *View) DrawThin(p *draw.Picture, area draw.Box, t trace.Time) { v.Draw(p, area, t) }

// Following returns a view that stays current while the playhead of p moves.
func Following(p *player.Player, c *Chart) *View {
	now := p.Moment()
	return &View{Chart: c, Moment: now, player: p, initial: now}
}

// CurrentMoment returns the moment of the player that v follows, unless a caller has set v.Moment.
func CurrentMoment(v *View) pacing.Moment {
	if v.player != nil && v.Moment == v.initial {
		return v.player.Moment()
	}
	return v.Moment
}
