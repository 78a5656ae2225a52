package scene_test

import (
	"bytes"
	"encoding/xml"
	"regexp"
	"strings"
	"testing"

	"lockstep/internal/picture/motion"
	"lockstep/internal/picture/timechart"
	"lockstep/web/draw"
)

// label is a text with its approximate bounds.
type label struct {
	text       string
	x, y, w, h float64
}

var translatePattern = regexp.MustCompile(`translate\((-?[0-9.]+) (-?[0-9.]+)\)`)

// textBounds returns the estimated bounds of every text except badge letters, and
// reports those that leave their card or the picture.
func textBounds(t *testing.T, where string, p *draw.Picture) (all []label) {
	t.Helper()
	type frame struct {
		x, y   float64
		bounds label
		chart  bool    // its text is smaller
		scale  float64 // of a wide chart; 0 for none
	}
	stack := []frame{{bounds: label{w: float64(p.Width), h: float64(p.Height)}}}
	var text, class string
	decoder := xml.NewDecoder(bytes.NewReader(p.SVG()))
	for token, err := decoder.Token(); err == nil; token, err = decoder.Token() {
		f := stack[len(stack)-1]
		switch el := token.(type) {
		case xml.StartElement:
			attrs := map[string]string{"x": "0", "y": "0"}
			for _, a := range el.Attr {
				attrs[a.Name.Local] = a.Value
			}
			if m := translatePattern.FindStringSubmatch(attrs["transform"]); m != nil {
				f.x, f.y = f.x+number(t, m[1]), f.y+number(t, m[2])
			}
			f.x, f.y = f.x+number(t, attrs["x"]), f.y+number(t, attrs["y"])
			if f.chart = f.chart || attrs["class"] == "chart"; f.chart && attrs["transform"] == "scale(1.0833)" {
				f.scale = 1.0833
			}
			if attrs["class"] == "card" {
				stack[len(stack)-1].bounds = label{x: f.x, y: f.y, w: number(t, attrs["width"]), h: number(t, attrs["height"])}
			}
			if attrs["class"] == "amber" { // a fault may overhang its card
				f.bounds = stack[0].bounds
			}
			if el.Name.Local == "text" {
				text, class = "", attrs["class"]
			}
			stack = append(stack, f)
		case xml.CharData:
			text += string(el)
		case xml.EndElement:
			stack = stack[:len(stack)-1]
			if el.Name.Local != "text" || class == "badge-letter" {
				continue
			}
			l := label{text, f.x, f.y - 11, motion.TextWidth(class, text), 14}
			if f.chart {
				size, scale := draw.Unit(1200), max(f.scale, 1)
				if strings.Contains(class, "finding-text") {
					size = 1300
				}
				width := timechart.TextWidth(text, size, size == 1300 || strings.Contains(class, "strong") || strings.Contains(class, "on-stored"))
				l = label{text, f.x * scale, (f.y - 9) * scale, float64(width) / 100 * scale, 10 * scale}
			}
			if strings.Contains(class, "mid") {
				l.x -= l.w / 2
			} else if strings.Contains(class, "end") {
				l.x -= l.w
			}
			if b := f.bounds; l.x < b.x || l.y < b.y || l.x+l.w > b.x+b.w || l.y+l.h > b.y+b.h {
				t.Errorf("%s: %q overflows", where, text)
			}
			all = append(all, l)
		}
	}
	return all
}
