package timechart

import (
	"cmp"
	"slices"

	"lockstep/sim/unseen"
	"lockstep/web/draw"
)

// causesOf returns a panel's causes in order of time, with one for each pause whose bar has no room for its text.
func (d *canvas) causesOf(p *storyPanel) (causes []cause) {
	for i := range d.bars {
		if b := &d.bars[i]; b.style == pauseBar && d.textOn(b, d.clearPart(b, never)) == "" {
			texts := []string{p.named(b.row, b.texts[max(len(b.texts)-2, 0)])}
			causes = append(causes, cause{at: b.from, known: b.from, tone: fault, who: nobody, priority: b.priority, texts: texts})
		}
	}
	causes = append(causes, p.causes...)
	slices.SortStableFunc(causes, func(a, b cause) int { return cmp.Compare(a.at, b.at) })
	return causes
}

// chooseCauses returns the text of each cause in each line, or "". It admits the causes by priority in
// their shortest forms, and lengthens those that have room before it admits any remark. Of the
// learner's faults, the latest comes first. The upper lines are only for faults and their effects.
func (d *canvas) chooseCauses(causes []cause, lines int) [][]string {
	texts := make([][]string, lines)
	for line := range texts {
		texts[line] = make([]string, len(causes))
	}
	try := func(line []string, i int, text string) bool {
		old := line[i]
		if line[i] = text; d.lineUp(causes, line) == nil {
			line[i] = old
		}
		return line[i] == text
	}
	lengthen := func(i int) { // in its own line if possible
		own := slices.IndexFunc(texts, func(line []string) bool { return line[i] != "" })
		for _, text := range causes[i].texts {
			if own < 0 || try(texts[own], i, text) {
				return
			}
			if causes[i].priority <= effect && slices.ContainsFunc(texts, func(other []string) bool { return try(other, i, text) }) {
				texts[own][i] = ""
				return
			}
		}
	}
	var order []int
	for r := range remark + 1 {
		for i := range causes {
			if r <= learnersFault {
				i = len(causes) - 1 - i
			}
			if causes[i].priority == r {
				order = append(order, i)
			}
		}
	}
	for _, remarks := range [...]bool{false, true} {
		for _, i := range order {
			c := &causes[i]
			if shortest := c.texts[len(c.texts)-1]; (c.priority == remark) == remarks {
				if placed := c.at >= d.frame.From && try(texts[0], i, shortest); !placed && c.priority <= effect {
					for _, line := range slices.Backward(texts) {
						if try(line, i, shortest) {
							break
						}
					}
				}
			}
		}
		for _, i := range order {
			if (causes[i].priority == remark) == remarks {
				lengthen(i)
			}
		}
	}
	return texts
}

// dropsBlamed reports whether a number of lines is too few for the labels of the blamed faults.
func (d *canvas) dropsBlamed(p *storyPanel, lines int) bool {
	causes := d.causesOf(p)
	texts := d.chooseCauses(causes, lines)
	for i := range causes {
		if causes[i].priority == blamedFault && !slices.ContainsFunc(texts, func(line []string) bool { return line[i] != "" }) {
			return true
		}
	}
	return false
}

// isBolted reports whether the lock's row has a fault's mark at a cause's moment.
func (d *canvas) isBolted(c *cause) bool {
	return slices.ContainsFunc(d.marks, func(m mark) bool { return m.at == c.at && m.style == faultMark && m.row == lockRow })
}

// arrangeCauses is like chooseCauses, but pins the label of each fault on the lock above its mark,
// unless that would drop a label or shorten a fault's.
func (d *canvas) arrangeCauses(causes []cause, lines int) ([]cause, [][]string) {
	pinned := slices.Clone(causes)
	for i := range pinned {
		pinned[i].pinned = pinned[i].tone == fault && d.isBolted(&pinned[i])
	}
	free := d.chooseCauses(causes, lines)
	if !slices.ContainsFunc(free, func(line []string) bool { return d.lineUp(pinned, line) == nil }) {
		return causes, free
	}
	texts := d.chooseCauses(pinned, lines)
	for i := range causes {
		before, after := "", ""
		for line := range texts {
			before, after = before+free[line][i], after+texts[line][i]
		}
		if len(after) < len(before) && (after == "" || causes[i].tone == fault) {
			return causes, free
		}
	}
	return pinned, texts
}

// drawCauses writes the labels above the lock, each at its moment. The choice does not depend on the playhead.
func (d *canvas) drawCauses(causes []cause, lines int) {
	top := d.boxes[lockRow].Y
	causes, chosen := d.arrangeCauses(causes, lines)
	for line, texts := range slices.Backward(chosen) { // lines pass behind the lower labels
		y := top - unit(line+1)*lineHeight
		for i, left := range d.lineUp(causes, texts) {
			c := &causes[i]
			if texts[i] == "" || c.known > d.now {
				continue
			}
			class := toneStyles[c.tone].class
			if c.tone == plain {
				class = "finding-text"
			}
			if c.who != nobody {
				class += " owned " + d.identity(c.who).Class
			}
			x, w := d.x(c.at), TextWidth(texts[i], resultSize, true)
			nearest := min(max(x, left), left+w)
			if line < lines-1 {
				d.Rect("fold", draw.At(left, y-7*px, w, 14*px), 0)
			}
			bolted := d.isBolted(c)
			if bolted && (line > 0 || nearest != x) {
				d.Line("flag", nearest, y+7*px, x, top-9*px)
			} else if !bolted && c.at >= d.frame.From {
				d.Line("flag", nearest, y+7*px, x, top-2*px)
			}
			d.text(class+" halo", left, y, unseen.Escape(texts[i]))
		}
	}
}

// lineUp returns the left edges at which texts do not touch, or nil if one would leave its moment.
func (d *canvas) lineUp(causes []cause, texts []string) []unit {
	const gap = 12 * px
	lefts, edge := make([]unit, len(texts)), d.area.X+4*px
	for i, text := range texts {
		if text != "" {
			w := TextWidth(text, resultSize, true)
			lefts[i] = max(d.x(causes[i].at)-w/2, edge)
			edge = lefts[i] + w + gap
		}
	}
	edge = d.area.Right() - 4*px
	for i, text := range slices.Backward(texts) {
		if text == "" {
			continue
		}
		w, x, reach := TextWidth(text, resultSize, true), d.x(causes[i].at), gap
		if causes[i].pinned {
			reach = 0
		} else if causes[i].priority <= effect { // its line leads back
			reach = 72 * px
		}
		lefts[i] = min(lefts[i], edge-w, x+reach)
		if edge = lefts[i] - gap; lefts[i] < d.area.X || lefts[i]+w < x-reach {
			return nil
		}
	}
	return lefts
}
