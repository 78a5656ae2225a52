//go:build long

package experimenttest

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/trace"
	"lockstep/web/picture/draw"
	"lockstep/web/picture/timechart"
)

// The sizes of a chart, in pixels, on a phone and on a laptop.
var chartSizes = [...]struct{ width, height draw.Unit }{{360, 330}, {660, 520}}

// maxOffset is how far from its event a cause may begin or end, in pixels.
const maxOffset = 24

// checkChart checks the stepper's time chart: its words, and where they are drawn.
func (o *oracle) checkChart(chart *timechart.Chart) {
	labels := chart.Labels()
	o.checkLabels(labels)

	causes := slices.DeleteFunc(labels, func(l timechart.Label) bool { return l.Number == 0 })
	slices.SortFunc(causes, func(a, b timechart.Label) int { return a.Number - b.Number })
	o.checkOrder(causes)

	for _, size := range chartSizes {
		var p draw.Picture
		p.Reset(0, draw.Options{})
		(&timechart.View{Chart: chart, Whole: true}).Draw(&p, draw.At(0, 0, size.width*draw.Px, size.height*draw.Px), 0)
		svg := plain(string(p.SVG()))

		if o.undone() && !strings.Contains(svg, "unpaid") {
			o.fail("the invoice's lane hides undone work", "at a width of %d", size.width)
		}
		o.checkPlaces(chart, causes, svg)
	}
}

// eventOf returns the event that a cause names, if a lane has it within some time of the cause, or else nil.
func (o *oracle) eventOf(cause timechart.Label, lane string, slack trace.Time) *trace.Event {
	var names match
	switch word, _, _ := strings.Cut(plain(cause.Text), " "); strings.TrimSuffix(word, ",") {
	case "paused":
		names = suffers(lane, trace.WhatPause)
	case "stalled":
		names = suffers(lane, trace.WhatStall)
	case "crash":
		names = suffers(lane, trace.WhatCrash)
	case "clock":
		names = suffers(lane, trace.WhatClock)
	case "expires":
		names = func(e *trace.Event) bool { return e.Kind == trace.Expire && string(e.Node) == lane }
	case "cut":
		client := cause.Text[len(cause.Text)-1:]
		names = func(e *trace.Event) bool {
			return e.Kind == trace.Fault && slices.Contains(e.Links, trace.LinkName(client, lane))
		}
	default:
		return nil
	}

	if events := o.between(cause.From-slack, cause.From+slack, names); len(events) > 0 {
		return events[0]
	}
	return nil
}

func (o *oracle) checkOrder(causes []timechart.Label) {
	previous := o.events[0]
	for i, cause := range causes {
		e := o.eventOf(cause, cause.Lane, 0)
		if e == nil {
			o.fail("a cause has no event", "%+v", cause)
			continue
		}
		if cause.Number != i+1 || e.Seq < previous.Seq {
			o.fail("the causes are out of order", "%+v", causes)
		}
		previous = e
	}
}

var (
	laneLine  = regexp.MustCompile(`<line class="lane" x1="([\d.]+)" y1="([\d.]+)" x2="([\d.]+)"`)
	causeMark = regexp.MustCompile(`<circle class="step-disc" cx="([\d.]+)" cy="([\d.]+)"[^>]*><text[^>]*>(\d)</text>` +
		`(<g class="paragraph">.*?</g>|<text class="strong.*?</text>)?` +
		`(?:<line class="flag"[^>]* x2="([\d.]+)")?`)
	textLine = regexp.MustCompile(`<text[^>]* x="([\d.]+)"[^>]*>([^<]*)`)
)

func pixels(text string) float64 {
	n, _ := strconv.ParseFloat(text, 64)
	return n
}

// checkPlaces checks that each cause is drawn near its moment and beside its lane, unless a line joins it to them.
func (o *oracle) checkPlaces(chart *timechart.Chart, causes []timechart.Label, svg string) {
	lanes := laneLine.FindAllStringSubmatch(svg, -1)
	axisStart, axisEnd := pixels(lanes[0][1]), pixels(lanes[0][3])
	x := func(t trace.Time) float64 { return axisStart + float64(chart.Offset(t, int(axisEnd-axisStart))) }
	marks := causeMark.FindAllStringSubmatch(svg, -1)
	if len(marks) != len(causes) {
		o.fail("a cause is not drawn", "%d of %+v, on an axis that ends at %v", len(marks), causes, axisEnd)
	}

	for _, mark := range marks {
		cause := causes[number(mark[3])-1]
		left, right := pixels(mark[1])-8, pixels(mark[1])+8
		for _, line := range textLine.FindAllStringSubmatch(mark[4], -1) {
			right = max(right, pixels(line[1])+float64(timechart.TextWidth(line[2], 13*draw.Px, true)/draw.Px))
		}
		joined := mark[5] != "" && math.Abs(pixels(mark[5])-x(cause.From)) < 2
		if offset := max(left-x(cause.To), x(cause.From)-right); offset > maxOffset && !joined {
			o.fail("a cause is far from its event", "%+v is %.0f px away, on an axis that ends at %v", cause, offset, axisEnd)
		}

		const sameAttempt = trace.Time(100 * trace.Millisecond) // within which a lock's keys expire
		hasEvent := func(lane string) bool { return o.eventOf(cause, lane, sameAttempt) != nil }
		if beside := lanesBeside(pixels(mark[2]), lanes, chart.Rows()); !joined && !slices.ContainsFunc(beside, hasEvent) {
			o.fail("a cause is at another lane", "%+v is at %v", cause, beside)
		}
	}
}

// lanesBeside returns the lane at a height, or else those directly above and below it.
func lanesBeside(y float64, lines [][]string, ids []string) []string {
	below := len(ids)
	for i, line := range slices.Backward(lines) {
		switch laneY := pixels(line[2]); {
		case math.Abs(laneY-y) < 1:
			return ids[i : i+1]
		case laneY > y:
			below = i
		}
	}
	return ids[max(below-1, 0):min(below+1, len(ids))]
}
