package still_test

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/web/picture/animation"
	"lockstep/web/picture/draw"
	"lockstep/web/picture/timechart"
)

type markKind int

const (
	textMark   markKind = iota
	letterMark          // on a badge
	groundMark          // the opaque background of a pill or a text
	signMark            // a disc with an icon
	ruleMark            // a straight line of a pile
)

type bounds struct{ x, y, w, h float64 }

func (a bounds) overlaps(b bounds) bool {
	return a.x < b.x+b.w && b.x < a.x+a.w && a.y < b.y+b.h && b.y < a.y+a.h
}

func (a bounds) contains(b bounds) bool {
	const rounding = .11
	return b.x+rounding >= a.x && b.y+rounding >= a.y && b.x+b.w <= a.x+a.w+rounding && b.y+b.h <= a.y+a.h+rounding
}

// A mark is a text, or a shape that can hide one, with its approximate bounds.
type mark struct {
	bounds
	kind       markKind
	text, part string
	within     bounds // its card, or the picture
	faint      bool   // it is at least half transparent
}

func (m mark) String() string {
	if m.kind <= letterMark {
		return fmt.Sprintf("%q", m.text)
	}
	return fmt.Sprintf("a %s of %s", map[markKind]string{groundMark: "pill", signMark: "sign", ruleMark: "line"}[m.kind], m.part)
}

var (
	translatePattern = regexp.MustCompile(`translate\((-?[0-9.]+) (-?[0-9.]+)\)`)
	scalePattern     = regexp.MustCompile(`scale\(([0-9.]+)\)`)
)

// An element is an open SVG element, with what it inherits.
type element struct {
	attrs         map[string]string
	x, y, scale   float64
	within        bounds
	part          string
	chart, hidden bool
	faint         bool
}

func (e element) is(classes ...string) bool {
	return slices.ContainsFunc(strings.Fields(e.attrs["class"]), func(c string) bool { return slices.Contains(classes, c) })
}

func (e element) number(t *testing.T, name string) float64 {
	if e.attrs[name] == "" {
		return 0
	}
	return number(t, e.attrs[name])
}

func (e element) child(t *testing.T, start xml.StartElement) element {
	e.attrs = make(map[string]string)
	for _, a := range start.Attr {
		e.attrs[a.Name.Local] = a.Value
	}
	if m := translatePattern.FindStringSubmatch(e.attrs["transform"]); m != nil {
		e.x, e.y = e.x+e.scale*number(t, m[1]), e.y+e.scale*number(t, m[2])
	}
	if m := scalePattern.FindStringSubmatch(e.attrs["transform"]); m != nil {
		e.scale *= number(t, m[1])
	}
	if part := e.attrs["data-part"]; part != "" {
		e.part = part
	}
	e.chart = e.chart || e.is("chart")
	e.hidden = e.hidden || e.is("tap-highlight", "for-mouse") || e.attrs["opacity"] == "0"
	e.faint = e.faint || (e.attrs["opacity"] != "" && e.number(t, "opacity") <= .5)
	return e
}

func (e element) mark(kind markKind, x, y, w, h float64) mark {
	return mark{bounds: bounds{e.x + x*e.scale, e.y + y*e.scale, w * e.scale, h * e.scale}, kind: kind, part: e.part, within: e.within, faint: e.faint}
}

func (e element) rect(t *testing.T) mark {
	return e.mark(groundMark, e.number(t, "x"), e.number(t, "y"), e.number(t, "width"), e.number(t, "height"))
}

func (e element) text(t *testing.T, text string) mark {
	kind, w, ascent, h := textMark, animation.TextWidth(e.attrs["class"], text), 11., 14.
	if e.chart {
		size := draw.Unit(1200)
		if e.is("finding-text") {
			size = 1300
		}
		w, ascent, h = float64(timechart.TextWidth(text, size, e.is("finding-text", "strong", "on-stored")))/100, 9, 10
	}
	if e.is("badge-letter") {
		kind, ascent, h = letterMark, 9, 9
	}
	x := e.number(t, "x")
	if e.is("mid", "badge-letter") {
		x -= w / 2
	} else if e.is("end") {
		x -= w
	}
	m := e.mark(kind, x, e.number(t, "y")-ascent, w, h)
	m.text = text
	return m
}

// marksOf reads a picture's marks from its markup, from back to front.
func marksOf(t *testing.T, p *draw.Picture) (all []mark) {
	whole := bounds{w: float64(p.Width), h: float64(p.Height)}
	stack, text := []element{{scale: 1, within: whole}}, ""
	decoder := xml.NewDecoder(bytes.NewReader(p.SVG()))
	for token, err := decoder.RawToken(); err == nil; token, err = decoder.RawToken() {
		e := stack[len(stack)-1]
		switch token := token.(type) {
		case xml.StartElement:
			stack = append(stack, e.child(t, token))
			if token.Name.Local == "text" {
				text = ""
			}
		case xml.CharData:
			text += string(token)
		case xml.EndElement:
			stack = stack[:len(stack)-1]
			name := token.Name.Local
			if name != "text" { // a shape may overhang its card
				e.within = whole
			}
			switch {
			case e.hidden:
			case e.attrs["class"] == "card":
				stack[len(stack)-1].within = e.rect(t).bounds
			case name == "text" && text != "":
				all = append(all, e.text(t, text))
			case name == "rect" && e.is("tag-body", "pill-body", "missing", "fold"):
				all = append(all, e.rect(t))
			case name == "circle" && e.is("tag-body", "bolt-ground") && e.number(t, "r") > 5: // not the dots of a crowd
				r := e.number(t, "r")
				all = append(all, e.mark(signMark, e.number(t, "cx")-r, e.number(t, "cy")-r, 2*r, 2*r))
			case name == "line" && e.chart && e.is("boundary", "drop", "threshold", "queued"):
				x1, y1, x2, y2 := e.number(t, "x1"), e.number(t, "y1"), e.number(t, "x2"), e.number(t, "y2")
				all = append(all, e.mark(ruleMark, min(x1, x2), min(y1, y2), math.Abs(x2-x1), math.Abs(y2-y1)))
			}
		}
	}
	return all
}

// textBounds returns every text except badge letters, and reports those that leave their card or the picture.
func textBounds(t *testing.T, where string, p *draw.Picture) []mark {
	t.Helper()
	texts := slices.DeleteFunc(marksOf(t, p), func(m mark) bool { return m.kind != textMark })
	for _, m := range texts {
		if !m.within.contains(m.bounds) {
			t.Errorf("%s: %v overflows", where, m)
		}
	}
	return texts
}

// core returns the part of a mark that must stay clear. For a sign, that is its icon.
func (m mark) core() bounds {
	if m.kind == signMark {
		return bounds{m.x + m.w/6, m.y + m.h/6, m.w * 2 / 3, m.h * 2 / 3}
	}
	return m.bounds
}

// collide reports whether the first and the last of some consecutive marks are in each other's way.
func collide(marks []mark) bool {
	back, front := marks[0], marks[len(marks)-1]
	switch {
	case !back.core().overlaps(front.core()):
		return false
	case back.kind == ruleMark: // it may pass behind a text's ground
		return front.kind == textMark && !slices.ContainsFunc(marks, func(m mark) bool { return m.kind == groundMark && m.contains(front.bounds) })
	case back.kind == groundMark:
		return front.kind == textMark && !back.contains(front.bounds)
	}
	return true
}

// labelFaults lists the labels and signs of a picture that are clipped or covered.
func labelFaults(t *testing.T, p *draw.Picture) (faults []string) {
	marks := marksOf(t, p)
	for i, m := range marks {
		if !m.within.contains(m.bounds) {
			faults = append(faults, fmt.Sprintf("%v is clipped", m))
		}
		for k := range i {
			if collide(marks[k : i+1]) {
				faults = append(faults, fmt.Sprintf("%v covers %v", m, marks[k]))
			}
		}
	}
	return faults
}
