package scene

import (
	"math"
	"strings"

	"lockstep/internal/picture/labels"
	"lockstep/sim/trace"
	"lockstep/web/draw"
	"lockstep/web/thing"
)

func (d *drawing) drawClient(i int) {
	c := &d.st.Clients[i]
	who := draw.Identify(i, string(c.ID))
	b := d.plan.clientBox(i)
	d.beginCard(thing.Thing{Kind: thing.Client, Name: string(c.ID)}, "client", d.clientClass(c, &who), b.X, b.Y)
	d.Rect("card", box{W: b.W, H: b.H}, cornerRadius(d.plan.client))
	if c.Paused {
		d.Hatch(draw.At(1*px, 1*px, b.W-2*px, b.H-2*px), cornerRadius(d.plan.client)-px)
	}
	if d.plan.client != clientChip {
		d.drawClientTabs(c, b)
	}
	title, subtitle := d.clientStatus(c)
	switch d.plan.client {
	case clientCard:
		d.drawCardClient(c, &who, b.W, title, subtitle)
	case clientCompact:
		d.drawCompactClient(c, &who, b.W, title, subtitle)
	case clientChip:
		d.drawChipClient(c, &who, b, title)
	}
	d.clientTarget(c, b.W, b.H)
	d.End()
	if d.plan.client == clientCard {
		d.drawVerdict(c, &who, b)
	}
}

// drawClientTabs draws the labels on the top edge of a client's card: its fencing token,
// partition side, clock faults and library.
func (d *drawing) drawClientTabs(c *trace.ClientState, b box) {
	edge := tabRow{d: d, right: b.W - 8*px, minX: 4 * px}
	if c.Belief != nil && c.Belief.Fence > 0 {
		edge.fencingToken(c.Belief.Fence)
	}
	edge.side(string(c.ID))
	edge.clock(c.WallClock, c.Clock.Rate())
	edge.library(c.Profile)
}

func cornerRadius(f clientForm) unit {
	if f == clientCard {
		return 10 * px
	}
	return 7 * px
}

func (d *drawing) clientClass(c *trace.ClientState, who *draw.Identity) string {
	mistaken := c.Belief != nil && !d.beliefIsTrue(c)
	byState := &clientClasses[who.Index%6]
	if d.inLastEvent(string(c.ID)) {
		byState = &activeClientClasses[who.Index%6]
	}
	switch {
	case c.Down:
		return byState[1]
	case c.Paused && mistaken:
		return byState[4]
	case c.Paused:
		return byState[2]
	case mistaken:
		return byState[3]
	}
	return byState[0]
}

// clientClasses holds the CSS classes by client style and state, precomputed so that a frame
// concatenates no strings. activeClientClasses adds the highlight for the subject of the last
// event.
var clientClasses, activeClientClasses = func() (all, active [6][5]string) {
	for i := range all {
		for j, state := range [5]string{"", " off", " paused", " parted", " paused parted"} {
			all[i][j] = "thing client " + draw.ClassOf(i) + state
			active[i][j] = all[i][j] + " just"
		}
	}
	return
}()

const pad = 10 * px

// drawCardClient draws the contents of a client's full card.
func (d *drawing) drawCardClient(c *trace.ClientState, who *draw.Identity, w unit, title, subtitle filledPhrase) {
	d.Badge(who, 22*px, 21*px, draw.Large, c.Down)
	class := "title"
	if c.Down {
		class = "title muted"
	}
	d.Text(class, 41*px, 26*px, w-41*px-4*px, title.key, title.a, title.b)
	if c.Stalled && !c.Paused {
		d.Line("strokes", 41*px, 31*px, w-pad, 31*px)
	}
	rows := &d.plan.rows
	if c.Down || c.Paused || c.Stalled {
		d.drawFaultChip(draw.At(pad, rows.subtitleY-11*px, w-2*pad, 18*px), subtitle)
	} else {
		d.Text("muted", pad, rows.subtitleY, w-2*pad+2*px, subtitle.key, subtitle.a, subtitle.b)
	}
	if c.Down {
		d.Text("small muted", pad, rows.subtitleY+30*px, w-2*pad+2*px, "scene.keys-stay")
		return
	}
	d.drawBelief(c, w)
	if c.Lock == trace.LockFencing {
		y := rows.headingY
		if y == 0 {
			y = rows.cellsY + 12*px
		}
		d.Text("muted", pad, y, w-2*pad, "scene.no-lock")
	} else if !lacksLock(c) {
		d.drawNodeCells(c, w)
	}
	if c.Watchdog > 0 {
		d.drawWatchdog(c, w)
	}
}

// drawWatchdog draws the status of the watchdog, which runs concurrently with the client's
// work.
func (d *drawing) drawWatchdog(c *trace.ClientState, w unit) {
	y := d.plan.rows.height + 10*px
	var watchdog *trace.ActivityState
	for i := range c.Others {
		if c.Others[i].Name == trace.WatchdogActivity {
			watchdog = &c.Others[i]
		}
	}
	if watchdog == nil {
		d.Text("small muted", pad, y, w-2*pad, "scene.no-watchdog")
		return
	}
	d.Path("pulse", "M-7 1H-3L-1-5 2 5 4 1H7", pad+7*px, y-4*px)
	x := pad + 19*px
	switch {
	case watchdog.Phase == trace.PhaseRest:
		d.Text("small", x, y, w-x-6*px, "scene.renews-in", draw.TimeLeft(func(t trace.Time) trace.Duration {
			if c.Paused {
				t = c.PausedAt
			}
			return watchdog.Waits - c.Clock.At(t).Sub(c.Clock.At(watchdog.Since))
		}))
	default:
		d.Text("small strong", x, y, w-x-6*px, "scene.renews")
	}
}

// drawBelief draws how much longer the client believes it holds the lock, by its own clock.
func (d *drawing) drawBelief(c *trace.ClientState, w unit) {
	rows := &d.plan.rows
	bar, y := rows.barBox(w), rows.beliefY
	if c.Belief == nil {
		if rows.stripX == 0 {
			d.Rect("belief-track", bar, 3*px)
		}
		if labels.Admitted(c) {
			d.Text("muted", pad, y, w-2*pad, "scene.shares-key")
		} else {
			d.Text("muted", pad, y, w-2*pad, "scene.believes-nothing")
		}
		return
	}
	d.Rect("belief-track", bar, 3*px)
	const maxWidth = 58 * px
	d.Text("muted", pad, y, rows.labelSpace(w, maxWidth), "scene.believes")
	if neverExpires(c) {
		d.Text("small end", w-pad, y, maxWidth, "scene.no-end")
	} else {
		d.Text("num end", w-pad, y, maxWidth, "scene.seconds", draw.TimeLeft(remainingValidity(c)))
	}
	d.drawValidityBar(c, bar)
}

// neverExpires reports whether the client believes that its lock has no expiry.
func neverExpires(c *trace.ClientState) bool { return c.Belief.Until >= trace.Forever }

// drawValidityBar fills b in proportion to the remaining validity.
func (d *drawing) drawValidityBar(c *trace.ClientState, b box) {
	left := remainingValidity(c)
	d.Bar("belief", b, func(t trace.Time) int64 {
		if neverExpires(c) {
			return trace.Million
		}
		return fractionPPM(left(t), c.Belief.Until.Sub(c.Belief.From))
	}, nil)
}

// remainingValidity returns the client's remaining validity as a function of time. It is
// frozen while the client is paused or stalled, since the client cannot read its clock.
func remainingValidity(c *trace.ClientState) func(t trace.Time) trace.Duration {
	return func(t trace.Time) trace.Duration {
		switch {
		case c.Paused && c.Stalled:
			t = min(c.PausedAt, c.StallAt)
		case c.Paused:
			t = c.PausedAt
		case c.Stalled:
			t = c.StallAt
		}
		return c.Belief.Until.Sub(c.Clock.At(t))
	}
}

// fractionPPM returns part/whole in parts per million, clamped to [0, 1e6].
func fractionPPM(part, whole trace.Duration) int64 {
	if whole <= 0 || part <= 0 {
		return 0
	}
	if part >= whole {
		return trace.Million
	}
	if part > math.MaxInt64/trace.Million {
		return int64(part) / (int64(whole) / trace.Million)
	}
	return int64(part) * trace.Million / int64(whole)
}

// drawNodeCells draws one cell per node that the lock uses. A cell shows the node's reply
// during an attempt, and whether it stores the key once the client believes it holds the lock.
func (d *drawing) drawNodeCells(c *trace.ClientState, w unit) {
	rows := &d.plan.rows
	if rows.headingY > 0 {
		d.drawCellsHeading(c, w)
	}
	const gap = 2 * px
	n := unit(max(d.usedNodeCount(c), 1))
	cell := rows.cellsBox(w)
	cell.W = (cell.W - (n-1)*gap) / n
	for i := range d.st.Nodes {
		if d.usesNode(c, i) {
			d.drawNodeCell(c, i, cell)
			cell.X += cell.W + gap
		}
	}
}

// drawCellsHeading labels the cells with the number of nodes that store the key, or with the
// attempt number.
func (d *drawing) drawCellsHeading(c *trace.ClientState, w unit) {
	y := d.plan.rows.headingY
	if showsStoredKeys(c) {
		const maxWidth = 54 * px
		d.Text("muted", pad, y, d.plan.rows.labelSpace(w, maxWidth), "scene.true")
		d.Text("small end", w-pad, y, maxWidth, "scene.of", draw.Count("n", d.holdingNodeCount(c)), draw.Count("of", d.usedNodeCount(c)))
		return
	}
	const maxWidth = 62 * px
	d.Text("muted", pad, y, d.plan.rows.labelSpace(w, maxWidth), "scene.answers")
	if c.Attempt > 0 {
		d.Text("small muted end", w-pad, y, maxWidth, "scene.try", draw.Count("n", c.Attempt))
	}
}

// showsStoredKeys reports whether the cells show stored keys instead of replies. They do while
// the client believes it holds the lock and while it releases it.
func showsStoredKeys(c *trace.ClientState) bool {
	return c.Belief != nil || c.Phase == trace.PhaseGiveBack
}

func (d *drawing) drawNodeCell(c *trace.ClientState, i int, b box) {
	class, sign := "cell-none", ""
	switch v := c.Votes[i]; {
	case showsStoredKeys(c) && d.holds(c, i):
		class = "cell-held"
	case c.Belief != nil && d.counted(c, i) && d.st.Nodes[i].Role != trace.RoleConsensus:
		class = "cell-parted"
	case showsStoredKeys(c) || c.Phase == trace.PhaseDone || c.Phase == trace.PhaseGaveUp:
	case v == trace.Granted:
		class = "cell-held"
	case v == trace.Asked:
		class = "cell-asked"
	case v == trace.Refused:
		class = "cell-refused"
	case v == trace.NoAnswer:
		class, sign = "cell-silent", "?"
	}
	d.S(`<g class="`)
	d.S(class)
	d.S(`">`)
	d.Rect("cell", b, 4*px)
	if sign == "" {
		sign = d.cellName(i, b.W)
	}
	if class == "cell-refused" { // drawn first, so that the name stays legible
		d.Line("strike", b.X+3*px, b.Bottom()-3*px, b.Right()-3*px, b.Y+3*px)
	}
	d.Literal("cell-text", b.MidX(), b.Y+13*px, b.W, sign)
	d.S("</g>")
}

// cellName returns the name of node i, or only its number if the name does not fit.
func (d *drawing) cellName(i int, maxWidth unit) string {
	name := string(d.st.Nodes[i].ID)
	size, mono := d.SizeOf("cell-text")
	if draw.TextWidth(name, size, mono) > maxWidth-2*px {
		name = strings.TrimLeft(name, "abcdefghijklmnopqrstuvwxyz-")
	}
	return name
}

// drawFaultChip draws a label that describes an injected fault.
func (d *drawing) drawFaultChip(b box, what filledPhrase) {
	d.Rect("fault", b, 5*px)
	d.Path("fault-mark", draw.Bolt, b.X+11*px, b.MidY())
	d.Text("fault-text", b.X+20*px, b.MidY()+4*px, b.W-22*px, what.key, what.a, what.b)
}
