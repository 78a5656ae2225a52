package lint

import (
	"slices"

	"lockstep/server/lesson"
	"lockstep/server/playground"
	"lockstep/sim/run"
	"lockstep/web/phrase"
)

// checkKnobs verifies that every parameter a challenge allows has a form field on its page,
// and that its choices are valid. Translations are covered by the comparison of lesson structure.
func (c *checker) checkKnobs() {
	for _, l := range c.pages(phrase.Languages[0]) {
		if c.isTrusted(l.File) {
			continue
		}
		for _, b := range l.Blocks {
			x, ok := b.Part.(*lesson.Challenge)
			if !ok || len(x.Knobs) == 0 {
				continue
			}
			s, ok := c.library.Get(x.Run.Scenario)
			if !ok {
				continue // package lesson has reported it
			}
			if _, err := playground.KnobsByPath(s, x.Run.Params, x.Knobs); err != nil {
				c.addf(l.File, b.Line, "challenge.knobs: %v", err)
			}
			for _, slider := range x.Sliders {
				for _, value := range slider.Values {
					if _, err := s.Compile(append(slices.Clip(x.Run.Params), run.Param{Name: slider.Path, Value: value})); err != nil {
						c.addf(l.File, b.Line, "challenge.sliders: %v", err)
					}
				}
			}
			for _, path := range x.Knobs {
				for _, value := range x.Choices[path] {
					if _, err := s.Compile(append(slices.Clip(x.Run.Params), run.Param{Name: path, Value: value})); err != nil {
						c.addf(l.File, b.Line, "challenge.choices: %v", err)
					}
				}
			}
		}
	}
}
