package playground

import (
	"lockstep/wasm/figures"
	"lockstep/web/playback/pacing"
	"lockstep/web/text/phrase"
)

// scenarioStory lists the captions of the shown run beside a scenario's picture, and marks the current one.
//
// The scenario's summary already tells how its own run ends, so all of those captions are listed. In a
// run that the visitor has changed, they would spoil the result, and the list ends at the playhead.
type scenarioStory struct {
	view     View
	phrases  phrase.Catalog
	figure   *figures.Figure
	playback *playback

	started bool           // the playhead has left the page's first frame
	script  *pacing.Script // whose captions are listed
	texts   []string       // of those captions
	current int            // the index of the marked one, or -1
}

func (s *scenarioStory) draw() {
	l := s.playback.shown
	if !s.view.Has(Captions) {
		return
	}
	if !s.started && l.player.Moved() {
		s.started = true
		s.view.SetAttr(Whole, "data-started", "") // on a phone, the captions replace the summary
	}

	m := l.player.Moment()
	current := len(toldCaptions(m)) - 1
	if m.Script == s.script && current == s.current {
		return
	}
	if m.Script != s.script {
		s.setScript(m.Script)
	}
	s.current = current

	listed := s.texts
	if l.link != s.figure.Scene().Run {
		listed = listed[:current+1]
	}

	var h html
	for i, text := range listed {
		if i == current {
			h.write(`<li aria-current="step">%</li>`, text)
		} else {
			h.write(`<li>%</li>`, text)
		}
	}
	s.view.SetHTML(Captions, h)
	if current >= 0 {
		s.view.Show(Captions, current)
	}
}

func (s *scenarioStory) setScript(script *pacing.Script) {
	s.script = script
	s.texts = s.texts[:0]
	for i := range script.Captions {
		s.texts = append(s.texts, captionText(s.phrases, &script.Captions[i]))
	}
}
