package stage

import "lockstep/web/wall"

// seenView records how much of the timeline is drawn as visited.
type seenView struct {
	run        *loadedRun
	to, length wall.Span
}

// drawSeen highlights the visited part of the timeline. Markers beyond it are hidden to avoid
// spoilers, and the highlight keeps that stretch from looking uneventful.
func (s *Stage) drawSeen() {
	p, drawn := s.playback.shown.player, &s.seen
	now := seenView{run: s.playback.shown, to: p.Position(), length: p.Length()}
	if last := p.Furthest(); last >= 0 && now.length > 0 {
		now.to = max(now.to, p.StepPosition(last))
		if p.Loaded() && last == p.Steps()-1 {
			now.to = now.length
		}
	}
	if now.run == drawn.run {
		now.to = max(now.to, drawn.to)
	}
	if now == *drawn || now.length == 0 {
		return
	}
	*drawn = now
	s.view.SetAttr(Seen, "x2", percent(min(now.to, now.length), now.length))
}
