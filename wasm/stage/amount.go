package stage

import (
	"strings"

	"lockstep/sim/trace"
	"lockstep/wasm/hands"
	"lockstep/web/words"
)

// choosePreset applies an offer with a preset duration. arg holds the indexes of the offer and
// the preset, separated by a space.
func (s *Stage) choosePreset(arg string) {
	index, preset, _ := strings.Cut(arg, " ")
	o, i := s.offer(parseIndex(index)), parseIndex(preset)
	if o == nil || o.Amount == nil || i < 0 || i >= len(o.Amount.Presets) {
		return
	}
	s.act(o.Apply(o.Amount.Presets[i]))
}

// openAmountDialog prompts for a custom duration for the offer at index arg.
func (s *Stage) openAmountDialog(arg string) {
	o := s.offer(parseIndex(arg))
	if o == nil || o.Amount == nil {
		return
	}
	s.dialogs.open(Amount)
	s.dialog.amount = o
	s.view.SetText(AmountTitle, hands.Called(s.phrases, s.playback.shown.player.State(), s.dialog.target))
	s.view.SetText(AmountLabel, o.Label)
	s.view.SetText(AmountHint, s.amountBounds(o.Amount))
	s.view.SetValue(AmountValue, formatAmount(o.Amount.Presets[0]))
	s.view.Focus(AmountValue)
}

// formatAmount formats d for the input field, such as "1.5 s". It is not localized, so that
// submitAmount can parse it.
func formatAmount(d trace.Duration) string {
	text := d.String()
	digits := strings.TrimRight(text, "ums")
	return digits + " " + text[len(digits):]
}

func (s *Stage) amountBounds(a *hands.Amount) string {
	return s.phrases.Say("viewer.amount.bounds", "least", words.Span(s.phrases, a.Least), "most", words.Span(s.phrases, a.Most))
}

// submitAmount validates the typed duration and applies the offer with it.
func (s *Stage) submitAmount(fields []Field) {
	o := s.dialog.amount
	if o == nil {
		return
	}
	d, err := trace.ParseSignedDuration(strings.ReplaceAll(fieldValue(fields, "amount"), " ", ""))
	if err != nil || d < o.Amount.Least || d > o.Amount.Most {
		s.view.SetText(AmountHint, s.phrases.Say("viewer.amount.wrong")+" "+s.amountBounds(o.Amount))
		s.view.Focus(AmountValue)
		return
	}
	s.act(o.Apply(d))
}
