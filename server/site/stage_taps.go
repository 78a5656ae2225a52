package site

import (
	"html/template"

	"lockstep/internal/picture/motion"
	"lockstep/internal/picture/pacing"
	"lockstep/server/lesson"
	"lockstep/sim/trace"
	"lockstep/web/player"
	"lockstep/web/scene"
)

// phonePictureHeight is about the height in pixels that a phone leaves for the picture. The viewer
// measures it, and the targets should barely move when it does.
const phonePictureHeight = 360

// drawTappable draws the stage's stills again with their targets, so that a tap need not wait for
// the viewer.
func (x *stageView) drawTappable(shown *lesson.Scene, events []trace.Event, playback motion.Playback) {
	p := player.New(0, 0)
	p.Add(events, true)
	p.SetTelling(pacing.ByBeats)
	p.SeekTo(shown.Start, -1)
	playback.Moment = p.Moment()
	o := scene.Options{Detail: shown.Detail, Words: x.view.phrases, Lang: shown.Lang, Hands: playback.Taps, Playback: playback}
	o.Timeline = shown.Timeline(p, o.Detail, o.Words)
	draw := func(layout scene.Layout, id string) template.HTML {
		o.Layout, o.ID = layout, id
		return template.HTML(scene.Draw(p.State(), p.Time(), o).SVG())
	}
	x.Wide.SVG = draw(scene.Stage, shown.ID)
	o.Playback.MaxHeight = phonePictureHeight
	x.Narrow.SVG = draw(scene.Narrow, shown.ID+"-narrow")
}
