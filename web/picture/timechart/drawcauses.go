package timechart

import (
	"cmp"
	"slices"

	"lockstep/sim/invisible"
	"lockstep/web/picture/draw"
)

// causesOf returns a panel's causes in order of time, with one for each pause whose bar has no room for its text.
// At one instant, a fault precedes its effects.
func (d *canvas) causesOf(p *storyPanel) (causes []cause) {
	for i := range d.bars {
		if b := &d.bars[i]; b.style == pauseBar && d.textOn(b, d.clearPart(b, never)) == "" {
			causes = append(causes, p.pauseCause(b))
		}
	}
	causes = slices.DeleteFunc(append(causes, p.causes...), func(c cause) bool { return c.unlabeled })
	sortStable(causes, func(a, b cause) int {
		return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.priority, b.priority))
	})
	return causes
}

func (p *storyPanel) pauseCause(b *bar) cause {
	text := p.named(b.row, b.texts[max(len(b.texts)-2, 0)]) // the last text may be only a duration
	return cause{at: b.from, knownAt: b.from, tone: fault, who: nobody, priority: b.priority, texts: []string{text}}
}

// isBolted reports whether the lock's row has a fault's mark at a cause's moment.
func (d *canvas) isBolted(c *cause) bool {
	return slices.ContainsFunc(d.marks, func(m mark) bool {
		return m.at == c.at && m.style == faultMark && m.row == lockRow
	})
}

// drawCauses writes the labels above the lock, each with a line to its moment. Their places do not
// depend on the playhead.
func (d *canvas) drawCauses(labels causeLabels) {
	labels = slices.DeleteFunc(slices.Clone(labels), func(l causeLabel) bool { return l.text == "" || l.knownAt > d.now })
	// Begin at the top, so that the lines pass behind the lower labels.
	sortStable(labels, func(a, b causeLabel) int { return b.line - a.line })

	top := d.boxes[lockRow].Y
	for _, l := range labels {
		y := top - unit(l.line+1)*lineHeight
		if l.line < labels[0].line {
			d.Rect("fold", draw.At(l.left, y-7*px, l.width, 14*px), 0)
		}

		// A label directly above its bolt needs no line.
		nearest := min(max(l.x, l.left), l.left+l.width)
		bolted := d.isBolted(l.cause)
		if bolted && (l.line > 0 || nearest != l.x) {
			d.Line("flag", nearest, y+7*px, l.x, top-9*px)
		} else if !bolted && !l.earlier {
			d.Line("flag", nearest, y+7*px, l.x, top-2*px)
		}

		class := l.tone.findingClass()
		if l.who != nobody {
			class += " owned " + d.identity(l.who).Class
		}
		d.text(class+" halo", l.left, y, invisible.Escape(l.text))
	}
}
