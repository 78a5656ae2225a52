package scene

import (
	"strings"

	"lockstep/internal/picture/timechart"
	"lockstep/sim/trace"
	"lockstep/sim/unseen"
	"lockstep/web/draw"
)

// labelWidth estimates the width of text with the given classes in the simple view. The
// sizes match 41-scene-simple.css.
func labelWidth(class, text string, wide bool) unit {
	size := 13 * px
	switch {
	case strings.Contains(class, "num"):
		return draw.TextWidth(text, size, true)
	case strings.Contains(class, "headline"):
		size = 18 * px
	case wide:
		size = 14 * px
	}
	return timechart.TextWidth(text, size, strings.Contains(class, "strong"))
}

func (v *simpleView) width(class, text string) unit { return labelWidth(class, text, v.wide) }

// variant returns the phrase w, or its ".short" form if w is wider than the available width,
// room.
func (v *simpleView) variant(class string, room unit, w wording) wording {
	if v.width(class, v.translate(w)) > room && v.o.Words.Has(w.key+".short") {
		w.key += ".short"
	}
	return w
}

// fit translates w to fit the available width, room. It tries the ".short" form first, and
// truncates the text as a last resort.
func (v *simpleView) fit(class string, room unit, w wording) string {
	return v.truncate(class, room, v.translate(v.variant(class, room, w)))
}

func (v *simpleView) truncate(class string, room unit, text string) string {
	text = unseen.Escape(firstRunes(text, 80))
	for runes := []rune(text); len(runes) > 0 && v.width(class, text) > room; {
		runes = runes[:len(runes)-1]
		text = string(runes) + "…"
	}
	return text
}

// baseline is the distance from the middle of a line of text to its baseline.
const baseline = 4*px + half

// label writes text that is known to fit, vertically centred on y.
func (v *simpleView) label(class string, x, y unit, text string) {
	if text == "" {
		return
	}
	v.OpenText(class, x, y+baseline)
	v.Escape(text)
	v.CloseText(v.plan.w)
}

func (v *simpleView) phrase(class string, x, y, room unit, w wording) {
	v.label(class, x, y, v.fit(class, room, w))
}

const iconRoom = 19 * px

// caption centres an icon and a phrase in b. The icon is dropped if both do not fit.
func (v *simpleView) caption(class, icon string, b box, w wording) {
	text, x := v.fit(class, b.W, w), b.MidX()
	if width := v.width(class, text); icon != "" && width+iconRoom <= b.W {
		left := x - (width+iconRoom)/2
		v.Path("glyph", icon, left+7*px, b.MidY())
		v.label(class, left+iconRoom, b.MidY(), text)
		return
	}
	v.label(class+" mid", x, b.MidY(), text)
}

// timer writes a phrase whose {time} changes between events.
func (v *simpleView) timer(class string, x, y, room unit, key string, value func(trace.Time) trace.Duration) {
	key = v.variant(class, room, say(key, "time", "00.00")).key
	v.Text(class, x, y+baseline, v.plan.w, key, draw.TimeLeft(value))
}

// pill draws text on a rounded background centred on x, y.
func (v *simpleView) pill(class string, x, y unit, text string) {
	w := v.width("", text) + 14*px
	v.group("tag " + class)
	v.Rect("tag-body", draw.At(x-w/2, y-10*px, w, 20*px), 10*px)
	v.label("mid", x, y, text)
	v.S("</g>")
}

// dot draws an icon on a small disc centred on x, y.
func (v *simpleView) dot(class, icon string, x, y unit) {
	v.group("tag " + class)
	v.Circle("tag-body", x, y, 9*px)
	v.Path("glyph", icon, x, y)
	v.S("</g>")
}
