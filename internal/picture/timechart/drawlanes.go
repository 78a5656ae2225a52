package timechart

import (
	"slices"
	"strings"

	"lockstep/internal/picture/timeaxis"
	"lockstep/sim/trace"
	"lockstep/sim/unseen"
	"lockstep/web/draw"
)

const (
	barHeight       = 28 * px
	narrowHeight    = 15 * px
	minBarWidth     = 3 * px
	minOverlapWidth = 8 * px
	badgeStep       = 18 * px
)

// panel draws the rows of one run. before is outlined behind it, and may be nil.
func (d *canvas) panel(area draw.Box, before *Chart) {
	d.arrange(area)
	d.spare = maxLabels - minAxisNumbers
	if d.zoomed() {
		d.spend()
	}
	d.begin("rows")
	for i := range d.rows {
		d.drawRow(i)
	}
	if d.pile != nil { // it has labels of its own, which the break must not cover
		d.drawBreak()
	}
	d.end()
	if d.pile != nil {
		d.drawPile(before)
	}
	d.begin("bars")
	for _, o := range d.overlaps {
		if b, ok := d.overlapBox(o); ok && d.guarded {
			d.Rect("harmless", b, 3*px)
		} else if ok {
			d.S(`<rect`)
			d.Attr("x", b.X)
			d.Attr("y", b.Y)
			d.Attr("width", b.W)
			d.Attr("height", b.H)
			d.FillWith(overlapTile.Name)
			d.S("/>")
		}
	}
	d.drawMoved()
	d.drawBars()
	for _, o := range d.overlaps {
		if b, ok := d.overlapBox(o); ok && !d.guarded {
			d.Rect("overlap", b, 3*px)
		}
	}
	if d.pile == nil {
		d.drawBreak()
	}
	d.end()
	d.begin("marks")
	d.drawArrows()
	d.drawMarks()
	if !d.thin {
		d.drawLimits()
		d.drawLabels(area)
		d.drawBefore(before)
	}
	d.end()
}

// drawBreak tears each row where the scale changes. The space between the rows stays clear for labels.
func (d *canvas) drawBreak() {
	for i, b := range d.boxes {
		if d.rows[i].piled { // its summary is at the top
			b.Y, b.H = b.Y+2*lineHeight, b.H-2*lineHeight
		}
		if d.zoomed() && b.H > 0 {
			timeaxis.Tear(d.Picture, draw.At(d.x(d.frame.Break)-5*px, b.Y-2*px, 10*px, b.H+4*px))
		}
	}
}

// arrange gives each row its box. Spare height goes between the rows, or to the pile.
func (d *canvas) arrange(area draw.Box) {
	d.boxes, d.taken, d.lines, d.signs = make([]draw.Box, len(d.rows)), []draw.Box{d.zoomLabel()}, nil, nil
	if d.thin {
		d.arrangeThin(area)
		return
	}
	top, bottom := 26*px, 22*px
	if d.pile != nil {
		top, bottom = 8*px, 0
		if d.pile.measure < attempts && d.name == "" {
			bottom = baseHeight
		}
		if !d.rows[len(d.rows)-1].piled {
			bottom = 20 * px
		}
	}
	spare, gaps := area.H-top-bottom, unit(0)
	tight := func(i int) bool { return d.rows[i].narrow && d.rows[i-1].narrow }
	for i := range d.rows {
		h := max(min(barHeight, (area.H-top-bottom)/unit(len(d.rows))*6/10), narrowHeight+2*px)
		switch r := &d.rows[i]; {
		case r.piled:
			h = 0
		case r.counter:
			h = max(h, min(3*h, (area.H-top-bottom)/unit(len(d.rows))*5/4))
		case r.narrow:
			h = narrowHeight
		case d.pile != nil && (r.icon == "" || d.name != ""):
			h = 18 * px
		}
		if d.boxes[i].H, spare = h, spare-h; i > 0 && tight(i) {
			spare -= 2 * px
		} else if i > 0 {
			gaps++
		}
	}
	gap := max(min(spare/max(gaps, 1), 72*px), 0)
	y := area.Y + top + (spare-gap*gaps)/2
	if d.pile != nil {
		gap, y = 4*px, area.Y+top
		if d.name == "" {
			gap = 16 * px
			if d.frame.locked {
				gap = 10 * px
			}
		}
		d.boxes[d.pile.row].H = spare - gap*gaps
	}
	for i := range d.rows {
		if i > 0 && tight(i) {
			y += 2 * px
		} else if i > 0 {
			y += gap
		}
		b := &d.boxes[i]
		b.X, b.Y, b.W = d.left, y, d.right-d.left
		if y += b.H; !d.rows[i].piled {
			d.taken = append(d.taken, *b)
		}
	}
}

// arrangeThin stacks the rows. If they do not fit, it leaves out the resources and the quorum, which
// the boxes above show, and then shrinks the rest.
func (d *canvas) arrangeThin(area draw.Box) {
	room, needed := area.H-thinTop, unit(0)
	for i := range d.rows {
		d.boxes[i].H = d.thinRow(i) + thinGap
		needed += d.boxes[i].H
	}
	for i := len(d.rows) - 1; i >= 0 && needed > room+2*px; i-- {
		if d.rows[i].who == nobody && d.rows[i].icon != IconLock {
			needed, d.boxes[i].H = needed-d.boxes[i].H, 0
		}
	}
	y := area.Bottom() - min(room, needed)
	for i := range d.rows {
		pitch := d.boxes[i].H * min(room, needed) / max(needed, 1)
		d.boxes[i] = draw.At(d.left, y, d.right-d.left, pitch-min(thinGap, pitch/3))
		y += pitch
	}
}

// drawThinName writes a row's letter or name, or else the icon of its group of nodes.
func (d *canvas) drawThinName(i int) {
	r, b, x := &d.rows[i], d.boxes[i], d.left-6*px
	if first, n := d.groupOf(i); r.narrow && i == first+n/2 && d.boxes[first+n-1].Bottom()-d.boxes[first].Y >= 12*px {
		d.Path("glyph", r.icon, x-6*px, b.MidY())
	}
	if b.H < 9*px {
		return
	}
	if id := d.identity(r.who); r.who != nobody {
		d.text("letter strong end "+id.Class, x, b.MidY(), id.Letter)
		return
	}
	for _, name := range r.names {
		if name = unseen.Escape(name); TextWidth(name, textSize, false) <= x-d.area.X-2*px {
			d.text("muted end", x, b.MidY(), name)
			return
		}
	}
}

func (d *canvas) identity(who int) draw.Identity {
	if who == nobody {
		return draw.Operator
	}
	return draw.Identify(who, string(d.start.Clients[who].ID))
}

func (d *canvas) badge(who int, x, y unit) {
	id := d.identity(who)
	d.group(id.Class)
	d.Badge(&id, x, y, draw.Small, false)
	d.S("</g>")
}

// drawRow draws a row's line, and its icon or badge above its name.
func (d *canvas) drawRow(i int) {
	r, b := &d.rows[i], d.boxes[i]
	if r.piled || b.H == 0 {
		return
	}
	line := b.MidY()
	if r.counter {
		line = b.Bottom()
	}
	if d.Line("lane", d.left, line, d.right, line); d.thin {
		d.drawThinName(i)
		return
	}
	room := 2 * lineHeight
	if i > 0 {
		room = b.Y - d.boxes[i-1].Y
	} else if len(d.rows) > 1 {
		room = d.boxes[1].Y - b.Y
	}
	if i+1 < len(d.rows) {
		room = min(room, d.boxes[i+1].Y-b.Y)
	}
	if d.pile != nil && d.name == "" && r.icon != "" {
		room = 2 * lineHeight
	}
	x, width := (d.area.X+d.left)/2-2*px, d.left-d.area.X-8*px
	var lines []string
	for _, name := range r.names {
		if lines = wrap(name, textSize, true, width); lines != nil && unit(len(lines))*14*px <= room+2*px {
			break
		}
		lines = nil
	}
	h := unit(len(lines)) * 14 * px
	sign := r.who != nobody || r.icon != "" && !r.narrow && (h == 0 || h+18*px <= room)
	if r.who != nobody && h+18*px > room {
		lines, h = nil, 0
	}
	y := b.MidY() - h/2
	if sign {
		if y += 9 * px; r.who != nobody {
			d.badge(r.who, x, y-9*px)
		} else {
			d.Path("glyph", r.icon, x, y-10*px)
		}
	}
	class := "strong mid"
	if r.who != nobody || r.narrow {
		class += " identity"
	} else {
		d.spend()
	}
	d.paragraph(class, x, y+7*px, 14*px, lines)
}

// groupOf returns the first of the adjacent narrow rows around row i, and their number.
func (d *canvas) groupOf(i int) (first, n int) {
	for first = i; first > 0 && d.rows[first-1].narrow; {
		first--
	}
	for first+n < len(d.rows) && d.rows[first+n].narrow {
		n++
	}
	return first, n
}

// box returns the part of a row from one time to another.
func (d *canvas) box(row int, from, to trace.Time) draw.Box {
	b := d.boxes[row]
	b.X = d.x(from)
	b.W = max(d.x(to)-b.X, minBarWidth)
	return b
}

func (d *canvas) visible(t trace.Time) bool { return t <= d.now && t <= d.frame.To }

func (d *canvas) overlapBox(o overlap) (draw.Box, bool) {
	pad := 7 * px
	if d.thin {
		pad = 2 * px
	}
	b := d.box(o.a, o.from, o.to)
	b.Y -= pad
	b.H = d.boxes[o.b].Bottom() + pad - b.Y
	shown := d.box(o.a, o.from, min(o.to, d.now)).W
	if b.W < minOverlapWidth && !d.thin { // the outline must not hide the bar inside it
		b.X, b.W, shown = b.X-3*px, b.W+6*px, shown+6*px
	}
	d.signs = append(d.signs, draw.At(b.X-4*px, b.Y-px, b.W+8*px, b.H+2*px))
	b.W = shown
	return b, d.visible(o.from)
}

// layers lists the styles of bars from back to front.
var layers = [...]string{emptyBar, valueBar, oldBar, damagedBar, keyBar, waitBar, validBar, workBar, transitBar, pauseBar, downBar, heldBar}

func (d *canvas) drawBars() {
	for _, style := range layers {
		var last draw.Box
		for i := range d.bars {
			bar := &d.bars[i]
			if bar.style != style || !d.visible(bar.from) || bar.to <= d.frame.From || d.boxes[bar.row].H == 0 {
				continue
			}
			b := d.box(bar.row, bar.from, min(bar.to, d.now))
			if bar.count > 0 {
				b = d.stepOf(b, bar.count)
			}
			if b.Y == last.Y && b.X >= last.X && b.Right() < last.Right()+px {
				continue // it would not show
			}
			last = b
			d.drawBar(bar, b)
		}
	}
}

func (d *canvas) drawBar(bar *bar, b draw.Box) {
	class, radius, y := bar.style+" "+d.identity(bar.who).Class, min(4*px, b.H/4), b.MidY()
	switch bar.style {
	case waitBar:
		if b.W > 8*px {
			d.Line(class, b.X, y, b.Right()-4*px, y)
			d.Line(class, b.X, y-b.H/4, b.X, y+b.H/4)
			d.Path("head "+class, "M0 0-7-4V4Z", b.Right(), y)
		}
	case downBar:
		d.Line("erased", b.X, y, b.Right(), y)
		d.Line("dead", b.X, y, b.Right(), y)
	case validBar:
		if !d.thin {
			d.Rect(class, draw.At(b.X, b.Y-2*px, b.W, b.H+4*px), radius)
		}
	case heldBar:
		d.Rect(class, draw.At(b.X, b.Bottom()-min(3*px, b.H), b.W, min(3*px, b.H)), 0)
	case pauseBar:
		inset := b.H / 8
		d.Rect(class, draw.At(b.X, b.Y+inset, b.W, b.H-2*inset), radius/2)
		if b.W >= 14*px && b.H >= 10*px && bar.number == 0 {
			d.Path("pause-sign", "M-2.3-4v8M2.3-4v8", b.X+min(10*px, b.W/2), y)
		}
	default:
		d.Rect(class, b, radius)
		d.drawTTL(bar, b)
		if d.thin && len(bar.badges) > 0 && bar.style == keyBar && b.W >= 14*px && b.H >= 12*px {
			d.text("letter strong "+d.identity(bar.who).Class, b.X+3*px, y, d.identity(bar.who).Letter)
		}
	}
}

// drawTTL shades a renewed key's bar up to its remaining TTL, which falls until the next renewal.
func (d *canvas) drawTTL(bar *bar, b draw.Box) {
	var full trace.Duration
	for _, f := range bar.ttls {
		full = max(full, f.TTL())
	}
	for i, f := range bar.ttls {
		from, to := max(f.T, bar.from, d.frame.From), min(bar.to, d.now, d.frame.To)
		if i+1 < len(bar.ttls) {
			to = min(to, bar.ttls[i+1].T)
		}
		if f.After.Persistent() || full <= 0 || d.x(to)-d.x(from) < px {
			continue
		}
		y := func(t trace.Time) unit {
			return b.Bottom() - unit(int64(max(f.TTL()-t.Sub(f.T), 0))*int64(b.H)/int64(full))
		}
		d.S(`<polygon class="ttl-left ` + d.identity(bar.who).Class + `" points="`)
		for _, n := range [...]unit{d.x(from), b.Bottom(), d.x(from), y(from), d.x(to), y(to), d.x(to), b.Bottom()} {
			d.Px(n)
			d.S(" ")
		}
		d.S(`"/>`)
	}
}

// drawBarLabels writes the badges and the texts of the bars of a rank.
func (d *canvas) drawBarLabels(r rank) {
	for i := range d.bars {
		bar := &d.bars[i]
		if bar.rank() != r || len(bar.texts)+len(bar.badges) == 0 || bar.from > d.frame.To || d.drawBadgeBeside(bar) {
			continue
		}
		labeled := d.textOn(bar, d.clearPart(bar, never)) != "" && d.spend()
		if !d.visible(bar.from) || bar.known > d.now {
			continue
		}
		b := d.clearPart(bar, d.now)
		if bar.number > 0 {
			d.drawNumber(bar.number, b.X+min(10*px, b.W/2), b.MidY())
		}
		text := ""
		if labeled {
			text = d.textOn(bar, b)
		}
		if d.drawBadges(bar, b, labeled); text != "" {
			d.drawBarText(bar, b, text)
		}
	}
}

// indent returns the room that a bar's badges or its sign take before its text.
func (b *bar) indent() unit {
	switch {
	case b.style == pauseBar:
		return 21 * px
	case len(b.badges) > 0:
		return 6*px + unit(len(b.badges))*badgeStep
	}
	return 0
}

// textOn returns the longest of a bar's texts that fits in b, or "".
func (d *canvas) textOn(bar *bar, b draw.Box) string {
	if d.rows[bar.row].narrow {
		return ""
	}
	for _, text := range bar.texts {
		if bar.style == damagedBar {
			text = toneStyles[bad].sign + text
		}
		if text = unseen.Escape(text); TextWidth(text, textSize, strings.HasPrefix(bar.style, valueBar)) <= b.W-bar.indent()-3*px {
			return text
		}
	}
	return ""
}

func (d *canvas) drawBarText(bar *bar, b draw.Box, text string) {
	class, x := "on-"+strings.ReplaceAll(bar.style, " ", " on-")+" "+d.identity(bar.who).Class, b.X+bar.indent()
	if bar.style == pauseBar { // lines pass behind the text
		d.Rect("pause-ground", draw.At(x-2*px, b.MidY()-b.H/3, TextWidth(text, textSize, false)+3*px, b.H*2/3), 0)
	}
	if bar.indent() == 0 {
		class, x = class+" mid", b.MidX()
	}
	d.text(class, x, b.MidY(), text)
}

// drawBadges draws as many of a bar's badges as fit in b, or else its owner's letter. They are
// centered, unless a text follows.
func (d *canvas) drawBadges(bar *bar, b draw.Box, textFollows bool) {
	id, x, y := d.identity(bar.who), b.X+3*px, b.MidY()
	if d.rows[bar.row].narrow {
		if b.W >= 14*px && bar.who != nobody {
			d.text("letter strong "+id.Class, x, y, id.Letter)
		}
		return
	}
	fitting := max(int((b.W+px)/badgeStep), 0)
	if bar.style == keyBar && len(bar.badges) == 1 && b.W >= 10*px && fitting == 0 {
		d.text("letter strong mid "+id.Class, b.MidX(), y, id.Letter)
	}
	badges := bar.badges[max(len(bar.badges)-fitting, 0):]
	if bar.struck > 0 && len(badges) < len(bar.badges) {
		return
	}
	if !textFollows {
		x = b.MidX() - unit(len(badges))*badgeStep/2
	}
	for k, who := range badges {
		if d.badge(who, x+badgeStep/2, y); k >= len(badges)-bar.struck {
			d.Line("struck", x, y+9*px, x+badgeStep, y-9*px)
		}
		x += badgeStep
	}
}

// drawBadgeBeside puts the owner's badge after a row's last key if that is too short to hold it. It
// reports whether it did.
func (d *canvas) drawBadgeBeside(key *bar) bool {
	if key.style != keyBar || len(key.badges) != 1 || d.thin || d.rows[key.row].narrow || d.start.HasTraffic() || !d.visible(key.to) {
		return false
	}
	b := d.box(key.row, key.from, key.to)
	if b.W+px >= badgeStep || b.Right()+badgeStep+2*px > d.right ||
		slices.ContainsFunc(d.bars, func(other bar) bool { return other.row == key.row && other.to > key.to }) {
		return false
	}
	d.badge(key.badges[0], b.Right()+badgeStep/2+2*px, b.MidY())
	return true
}

// clearPart returns the widest part of a bar up to now that no pause, overlap, lost copy or break in the axis covers.
func (d *canvas) clearPart(bar *bar, now trace.Time) draw.Box {
	b := d.box(bar.row, bar.from, min(bar.to, now))
	avoid := func(from, to unit) {
		if from >= b.Right() || to <= b.X {
			return
		}
		if from-b.X >= b.Right()-to {
			b.W = from - b.X
		} else {
			b.X, b.W = to, b.Right()-to
		}
	}
	for i := range d.bars {
		other := &d.bars[i]
		covers := other.style == pauseBar && bar.style != pauseBar || other.style == transitBar && bar.style == workBar ||
			other.style == bar.style && other.from > bar.from
		if other.row == bar.row && covers && other.from <= now && other.from < bar.to {
			avoid(d.x(other.from), d.x(other.to))
		}
	}
	for _, o := range d.overlaps {
		roomAfter := bar.style == pauseBar && b.Right()-d.x(o.to) > 100*px
		if (bar.style == workBar || bar.style == transitBar || roomAfter) && (o.a == bar.row || o.b == bar.row) && o.from <= now && d.x(o.to)-d.x(o.from) < b.W/2 {
			avoid(d.x(o.from), d.x(o.to))
		}
	}
	for i := range d.arrows {
		if a := &d.arrows[i]; a.lost && a.from < bar.row && bar.row < a.to && bar.style == keyBar && a.at <= now {
			avoid(d.shaftAt(a, b.Y), d.shaftAt(a, b.Bottom()))
		}
	}
	if d.zoomed() {
		avoid(d.x(d.frame.Break)-5*px, d.x(d.frame.Break)+5*px)
	}
	return b
}

// ends returns the heights at which an arrow leaves one row and reaches the other, and its direction.
func (d *canvas) ends(a *arrow) (from, to, down unit) {
	if a.from < a.to {
		return d.boxes[a.from].Bottom(), d.boxes[a.to].Y, 1
	}
	return d.boxes[a.from].Y, d.boxes[a.to].Bottom(), -1
}

// shaftAt returns where an arrow, which may slant, passes a height.
func (d *canvas) shaftAt(a *arrow, y unit) unit {
	from, to, down := d.ends(a)
	if a.lost {
		to -= down * 9 * px
	}
	return d.x(a.sent) + unit(int64(d.x(a.at)-d.x(a.sent))*int64((y-from)*down)/int64(max((to-from)*down, px)))
}

func (d *canvas) drawArrows() {
	last := make([]unit, len(d.rows)*len(d.rows))
	for i := range d.arrows {
		a := &d.arrows[i]
		x1, x2 := d.x(a.sent), d.x(a.at)
		if x2-x1 < 3*px {
			x1 = x2
		}
		y1, y2, down := d.ends(a)
		previous := &last[a.from*len(d.rows)+a.to]
		if a.at > d.frame.To || max(x2-*previous, *previous-x2) < 3*px && !a.lost && !a.bad {
			continue
		}
		if *previous = x2; x1 == x2 {
			d.lines = append(d.lines, draw.At(x2-4*px, min(y1, y2), 8*px, (y2-y1)*down))
		}
		for y, bottom := min(y1, y2), max(y1, y2); x1 != x2 && y < bottom; y += lineHeight {
			h := min(lineHeight, bottom-y)
			above, below := d.shaftAt(a, y), d.shaftAt(a, y+h)
			d.lines = append(d.lines, draw.At(min(above, below)-2*px, y, max(above-below, below-above)+4*px, h))
		}
		if a.guarded {
			d.taken = append(d.taken, draw.At(x2-20*px, y2-down*9*px-13*px, 40*px, 26*px))
		} else if a.lost {
			d.signs = append(d.signs, draw.At(x2-8*px, y2-down*9*px-5*px, 16*px, 10*px))
		}
		if a.at > d.now || d.thin && (!a.lost || d.boxes[a.to].H == 0) {
			continue
		}
		class := d.identity(a.who).Class
		if a.read {
			class += " reading"
		} else if a.bad {
			class += " harmful"
		}
		d.group("link " + class)
		if a.guarded {
			d.Line("shaft", x1, y1, x2, y2-down*9*px)
			d.drawGuard(x2, y2-down*9*px)
		} else if a.lost {
			y2 -= down * min(9*px, (y2-y1)*down/2)
			d.Line("shaft", x1, y1, x2, y2)
			d.Path("blocked", "M-4-4 4 4M4-4-4 4", x2, y2)
		} else {
			d.Line("shaft", x1, y1, x2, y2-down*5*px)
			if down > 0 {
				d.Path("head", "M0 0-4-7H4Z", x2, y2)
			} else {
				d.Path("head", "M0 0-4 7H4Z", x2, y2)
			}
		}
		d.S("</g>")
	}
}

// drawGuard draws the barrier and the shield that stop an arrow.
func (d *canvas) drawGuard(x, y unit) {
	d.Line("guard-bar", x-18*px, y, x+18*px, y)
	d.Path("guard-shield", "M0-15 12-11V-2C12 5 6 10 0 12-6 10-12 5-12-2V-11Z", x, y)
	d.Path("guard-check", "M-5-2-1 2 5-6", x, y)
}

// drawPills names the arrows.
func (d *canvas) drawPills() {
	for i := range d.arrows {
		a := &d.arrows[i]
		if a.text == "" || a.at > d.frame.To || d.spare <= 0 {
			continue
		}
		class := d.identity(a.who).Class
		if a.read {
			class += " reading"
		}
		text := a.text
		b, ok := d.placePill(a, text)
		if ok && a.read && a.from > a.to+1 && b.Y > d.boxes[a.to+1].Y { // it would pass for another client's read
			text = d.identity(a.who).Letter + " " + text
			b, ok = d.placePill(a, text)
		}
		if ok {
			d.pill(class, b, text, a.at <= d.now)
			d.spend()
		}
	}
}

// drawChips draws the messages on a row. If they are too close for their texts, they alternate
// between two levels.
func (d *canvas) drawChips(row int) {
	var chips []*mark
	width := func(m *mark) unit { return TextWidth(unseen.Escape(m.text), textSize, true) + 4*px }
	levels, right := 1, unit(0)
	for i := range d.marks {
		if m := &d.marks[i]; m.row == row && strings.HasPrefix(m.style, chipMark) && m.at <= d.frame.To {
			if d.x(m.at)-width(m)/2 < right && d.boxes[row].H >= 20*px {
				levels = 2
			}
			chips, right = append(chips, m), d.x(m.at)+width(m)/2
		}
	}
	var ends [2]unit
	for i, m := range chips {
		text, x, w, b := unseen.Escape(m.text), d.x(m.at), width(m), d.boxes[row]
		if m.at > d.now || b.H == 0 {
			continue
		}
		if w > 60*px || x-w/2+2*px < ends[i%levels] || x+w/2 > d.area.Right() || x-w/2 < d.left-8*px {
			w, text = 4*px, ""
		}
		ends[i%levels] = x + w/2
		if b = draw.At(x-w/2, b.Y+2*px, w, b.H-4*px); levels == 2 {
			b.Y, b.H = b.MidY()-unit(1-i%2)*15*px, 15*px
		}
		if d.Rect(m.style, b, 2*px); m.style == badChipMark {
			d.text("on-stored on-ruined mid identity", x, b.MidY(), text)
		} else {
			d.text("on-stored mid identity", x, b.MidY(), text)
		}
	}
}

// drawFlag draws the line from a note to its row, and on to the row of the mark's client.
func (d *canvas) drawFlag(m *mark) {
	x, top, bottom := d.x(m.at), d.boxes[m.row].Y-4*px, d.boxes[m.row].Y
	if m.who != nobody {
		bottom = d.boxes[d.clientRow(string(d.start.Clients[m.who].ID))].Y
	}
	if d.lines = append(d.lines, draw.At(x-4*px, top+2*px, 8*px, bottom-top-2*px)); m.at <= d.now {
		d.Line("flag", x, top, x, bottom)
	}
}

func (d *canvas) drawMarks() {
	for row := range d.rows {
		d.drawChips(row)
	}
	lastDot := map[string]unit{}
	for i := range d.marks {
		m := &d.marks[i]
		b := d.boxes[m.row]
		x, y := d.x(m.at), b.MidY()
		if m.style == faultMark {
			if !d.thin && !d.rows[m.row].narrow && d.pile == nil {
				y = b.Y
			}
			d.taken = append(d.taken, draw.At(x-11*px, y-9*px, 22*px, 18*px))
		} else if m.style == flagMark && !d.thin && m.at <= d.frame.To {
			d.drawFlag(m)
		}
		if !d.visible(m.at) || b.H == 0 {
			continue
		}
		switch class := m.style + " " + d.identity(m.who).Class; m.style {
		case faultMark:
			d.Circle("bolt-ground", x, y, min(9*px, max(b.H/2+px, 6*px)))
			d.Path("bolt", draw.Bolt, x, y)
		case stopMark:
			d.Line(class, x, b.Y+b.H/6, x, b.Bottom()-b.H/6)
		case tickMark:
			if previous := lastDot[d.rows[m.row].id]; x-previous >= 4*px {
				lastDot[d.rows[m.row].id] = x
				if d.rows[m.row].who == nobody {
					d.Line(class, x, b.Bottom()-b.H/7, x, b.Bottom()+b.H/7)
				} else {
					d.Line(class, x, y-b.H/9, x, y+b.H/9)
				}
			}
		case hitDot, queryDot, hollowDot, badDot:
			r := 2*px + px/2
			if m.style == hitDot {
				r = px + px/2
			} else if m.style == hollowDot && d.pile != nil {
				y += 6 * px
			}
			if key := m.style + d.rows[m.row].id; x-lastDot[key] >= r*3/2 {
				lastDot[key] = x
				d.Circle(m.style, x, y, r)
			}
		}
	}
}

// drawMoved joins the moment that the slider moves to the slider's thumb below the picture. If that
// moment is the end of a TTL or a pause, an outline shows the part that is yet to come, or unused.
func (d *canvas) drawMoved() {
	m := d.moment(d.frame.Moved)
	if m == nil || m.at > d.frame.To {
		return
	}
	x, b := d.x(m.at), d.boxes[m.row]
	d.group("tie")
	for i := range d.bars {
		bar := &d.bars[i]
		if bar.row == m.row && bar.from <= d.now && (bar.style == keyBar && strings.HasPrefix(m.name, "ttl ") || bar.style == pauseBar && bar.to == m.at) {
			if from := min(bar.to, d.now); from < m.at {
				d.Rect("outline-of", d.box(m.row, from, m.at), min(4*px, b.H/4))
			}
			break
		}
	}
	d.Line("tie-line", x, b.Bottom(), x, d.area.Bottom())
	d.S("</g>")
	d.lines = append(d.lines, draw.At(x-2*px, b.Bottom(), 4*px, d.area.Bottom()-b.Bottom()))
}

// drawBefore outlines the work that took place at a very different time before the run was varied.
func (d *canvas) drawBefore(before *Chart) {
	if before == nil || d.pile != nil || d.frame.Moved != "" || len(before.rows) != len(d.rows) {
		return
	}
	for i := range before.bars {
		old := &before.bars[i]
		b := d.box(old.row, old.from, old.to)
		clear := old.style == workBar && b.W > 16*px
		for k := 0; k < len(d.bars) && clear; k++ {
			bar := &d.bars[k]
			clear = bar.row != old.row || !intersects(b, d.box(bar.row, bar.from, bar.to))
		}
		if clear {
			d.Rect("outline-of", b, 4*px)
			if text := d.say("before"); TextWidth(text, textSize, false)+4*px <= b.W && d.spend() {
				d.text("muted mid", b.MidX(), b.MidY(), text)
			}
		}
	}
}
