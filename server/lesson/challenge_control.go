package lesson

import (
	"slices"

	"lockstep/internal/picture/timechart"
	"lockstep/server/internal/course/repairs"
	"lockstep/sim/strictyaml"
	"lockstep/sim/trace"
)

// readChallengeControl reads a repair's control, which has only a slider and outcomes.
func (c *compiler) readChallengeControl(x *Challenge) strictyaml.Reader {
	return func(v strictyaml.Value) error {
		control := new(Control)
		err := v.Fields(map[string]strictyaml.Reader{"slider": control.readSlider, "outcomes": c.readOutcomes(control)}, "slider", "outcomes")
		s, n := control.slider, len(control.outcomes)
		switch {
		case err != nil:
			return err
		case !s.values[0].duration:
			return v.Errorf("the slider lies on a time axis; give from, to, step and value as durations, such as 250ms")
		case n == 0 || control.outcomes[n-1].when != nil:
			return v.Errorf("every position needs an outcome; end outcomes with one that has when: otherwise")
		}
		x.control, x.controlAt = control, v
		x.Control = &repairs.Control{
			Label: s.label, Params: s.params, Initial: s.initial, Vary: control.vary, Edition: digestOf([]byte(control.structure())),
		}
		for _, value := range s.values {
			x.Control.Values = append(x.Control.Values, trace.Duration(value.n))
		}
		for _, rule := range control.outcomes {
			if rule.sentence != "" {
				return rule.source.Errorf("a challenge's text does not change with its slider; remove say, and describe every position in after")
			}
			x.Control.Outcomes = append(x.Control.Outcomes, repairs.Outcome{When: rule.when, Tone: rule.tone, Label: rule.label})
		}
		return nil
	}
}

// checkControlKeys checks the control against the challenge's other keys.
func (x *Challenge) checkControlKeys() error {
	if x.control == nil {
		return nil
	}
	if x.Kind != ChallengeRepair || len(x.Cards) == 0 {
		return x.controlAt.Errorf("a control compares the cards of a repair; move it to a challenge with kind: repair and cards")
	}
	for _, card := range x.Cards {
		for _, p := range card.Run.Params {
			if slices.Contains(x.Control.Params, p.Name) && !slices.Contains(x.Run.Params, p) {
				return x.controlAt.Errorf("the slider and the card %q both set %s; remove it from one of them", card.Name, p.Name)
			}
		}
	}
	return nil
}

// verifyChallengeControl checks the control against the events of the challenge's run.
func (c *compiler) verifyChallengeControl(x *Challenge, events []trace.Event) error {
	switch {
	case x.control == nil:
		return nil
	case !timechart.HasStory(&events[0]):
		return x.controlAt.Errorf("a control needs a story, which shows one or two clients with a built-in, exclusive Redis lock; remove control")
	}
	return c.checkControl(x.control, x.Run, x.controlAt, events)
}
