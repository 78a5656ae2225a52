package timechart

import (
	"slices"

	"lockstep/web/draw"
)

const tagHeight = 18 * px

func tagWidth(text string) unit { return TextWidth(text, textSize, true) + 12*px }

func (d *canvas) tag(class string, b draw.Box, text string) {
	d.group("tag " + class)
	d.Rect("tag-ground", b, b.H/2)
	d.text("strong mid", b.MidX(), b.MidY(), text)
	d.S("</g>")
}

// writeTexts returns the labels that a write may have at this width, longest first.
func (d *canvas) writeTexts(w *write) []string {
	if d.wide {
		return w.texts
	}
	return w.texts[len(w.texts)-1:]
}

// placeWrites adds a box for each write's label to d.tags, and returns the labels.
func (d *canvas) placeWrites(writes []write) (texts []string) {
	for i := range writes {
		b, text := d.placeWrite(&writes[i])
		d.tags, texts = append(d.tags, b), append(texts, text)
	}
	return texts
}

// placeWrite puts a label after its write. If it would cover another bar there, it goes on the work
// that ends with the write, or else between the clients' rows.
func (d *canvas) placeWrite(w *write) (b draw.Box, text string) {
	x, row := d.x(w.at), d.boxes[w.row]
	on, between := row.MidY()-tagHeight/2, row.Bottom()+px
	if w.row > lockRow+1 {
		between = row.Y - tagHeight - px
	}
	for _, text = range d.writeTexts(w) {
		if b = draw.At(x+5*px, on, tagWidth(text), tagHeight); d.admitsTag(w, b) {
			return b, text
		}
	}
	before := draw.At(max(x-b.W-3*px, d.left), on, b.W, tagHeight)
	if d.admitsTag(w, before) {
		return before, text
	}
	for _, left := range [...]unit{x - b.W/2, x - 6*px, x - b.W + 6*px} {
		if b := draw.At(left, between, b.W, tagHeight); d.admitsTag(w, b) {
			return b, text
		}
	}
	return before, text
}

// admitsTag reports whether the label of a write has room in b. It may cover only the work or the
// delay that the write is part of.
func (d *canvas) admitsTag(w *write, b draw.Box) bool {
	if b.X < d.left || b.Right() > d.area.Right() || covered(b, d.tags) > 0 || intersects(b, d.overlapTagBox()) {
		return false
	}
	return !slices.ContainsFunc(d.bars, func(bar bar) bool {
		own := (bar.style == workBar || bar.style == transitBar) && bar.from <= w.at && w.at <= bar.to
		return bar.row == w.row && !own && intersects(b, d.box(bar.row, bar.from, bar.to))
	})
}

// overlapTagBox returns the place of the first overlap's label, between the clients' rows. It is
// empty if there is no overlap.
func (d *canvas) overlapTagBox() draw.Box {
	if len(d.overlaps) == 0 {
		return draw.Box{}
	}
	o := d.overlaps[0]
	b, w := d.box(o.a, o.from, o.to), tagWidth(d.words.Say("scene.two-believe"))
	x := b.MidX() - w/2
	if b.W < w/2 { // beside a narrow overlap, which it would hide
		if x = b.X - w + 2*px; x < d.left {
			x = b.Right() - 2*px
		}
	}
	return draw.At(min(x, d.area.Right()-w-px), (b.Bottom()+d.boxes[o.b].Y-tagHeight)/2, w, tagHeight)
}

func (d *canvas) drawOverlapTag() {
	if len(d.overlaps) == 0 || d.overlaps[0].from > d.now {
		return
	}
	class := "alarm"
	if d.guarded {
		class = "caution"
	}
	d.tag(class, d.overlapTagBox(), d.words.Say("scene.two-believe"))
}
