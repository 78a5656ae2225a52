package timechart

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/trace"
	"lockstep/web/picture/timeaxis"
)

// maxResourceRows is the most resources that get a row.
const maxResourceRows = 3

func (c *Chart) readResources() {
	for i := range min(len(c.start.Resources), maxResourceRows) {
		if r := &c.start.Resources[i]; r.Kind != "" {
			c.readResource(r)
		}
	}
}

// readResource draws a resource's value, and an arrow for each write.
func (c *Chart) readResource(r *trace.ResourceInfo) {
	lane := c.addResourceLane(r)
	for _, e := range c.events {
		if e.Resource != r.ID || (e.Kind != trace.Write && e.Kind != trace.Read) {
			continue
		}
		from := c.clientRow(e.Who)
		if from < 0 {
			continue
		}

		if e.Kind == trace.Read && e.OK {
			c.readRead(e, r, lane.row, from)
			continue
		}
		c.readWrite(e, r, from, lane.row)
		if applied(e) {
			lane.addVersion(e, c.rows[from].who)
		}
	}
	lane.labelResult()
}

// applied reports whether a request was neither rejected nor ignored.
func applied(e *trace.Event) bool { return e.OK && e.Why == "" }

// A resourceLane follows the value of a resource from write to write.
type resourceLane struct {
	*Chart
	resource  *trace.ResourceInfo
	row       int
	current   int     // the index of the bar of the latest value
	versions  [][]int // for each version, the clients whose writes it contains
	lastWrite *trace.Event
	damaged   bool
}

// addResourceLane adds a resource's row, with its initial value.
func (c *Chart) addResourceLane(r *trace.ResourceInfo) *resourceLane {
	icon, initial := IconFile, c.say("empty")
	switch r.Kind {
	case "ledger", "provider":
		icon, initial = IconCard, c.words.Say("scene."+r.Value)
	case "stock":
		icon, initial = IconStock, c.words.Say("scene.outcome.in-stock", "n", r.Value)
	case trace.ResourceCron:
		icon, initial = IconClock, c.say("not-run")
	}
	if c.start.Driven {
		icon, initial = IconFile, c.words.Say("scene.outcome.no-writes")
	}
	names := []string{r.ID, c.say("row." + r.Kind)}
	if c.start.Driven || (len(c.start.Resources) == 1 && r.Kind != "file") {
		names = names[1:]
	}

	row := c.addRow(r.ID, icon, nobody, names...)
	c.addBar(row, nobody, 0, never, emptyBar, initial)
	return &resourceLane{Chart: c, resource: r, row: row, current: len(c.bars) - 1, versions: [][]int{nil}}
}

// addVersion draws the value that a write leaves, as the badges of its writers. A file keeps only the
// writes that its writer had read: if A read it before B wrote, A's write crosses out B's badge.
func (l *resourceLane) addVersion(write *trace.Event, who int) {
	previous := l.versions[len(l.versions)-1]
	base := previous
	if l.resource.Kind == "file" && write.Base < int64(len(l.versions)) {
		base = l.versions[write.Base]
	}
	writers := append(slices.Clip(base), who)
	l.versions = append(l.versions, writers)
	l.lastWrite = write

	l.bars[l.current].to = write.T
	l.current = len(l.bars)
	b := l.addBar(l.row, nobody, write.T, never, valueBar)
	b.badges = writers

	if harm := l.harmOf(write, l.resource); harm != nil {
		l.damaged = true
		texts := []string{l.words.Say(timeaxis.RuleKey(harm.Rule))}
		lost := previous[min(len(base), len(previous)):]
		if harm.Rule == trace.RuleLostUpdate && len(lost) > 0 {
			b.badges = slices.Concat(writers, lost)
			b.struck = len(lost)
			texts = slices.Insert(texts, 0, l.say("overwritten", "who", string(l.start.Clients[lost[0]].ID)))
		}
		l.addNote(l.row, write.T, bad, texts...).below = true
	}
	if l.damaged {
		b.style = damagedBar
	}
}

// labelResult sums up the run's only resource, if it is intact.
func (l *resourceLane) labelResult() {
	if l.undone { // no write divides the row, so the note is written on it
		text := l.say("undone.ledger")
		if l.resource.Kind == "stock" {
			text = l.say("undone.stock")
		}
		n := l.addNote(l.row, l.last().T, fault, text)
		n.outcome = true
		n.onValue = true
		l.bars[l.current].texts = nil
		return
	}
	if l.lastWrite == nil || l.damaged || len(l.start.Resources) != 1 || l.start.Driven {
		return
	}
	endsWell := l.passed() || l.onlyOverlaps() || (l.frame.Local && l.last().Kind == trace.End)
	if !endsWell || l.violation(trace.RuleForeignRelease) != nil {
		return
	}

	t := l.goodIfPassed(plain)
	n := l.addNote(l.row, l.lastWrite.T, t, l.result(l.resource, len(l.versions)-1, l.lastWrite.Who))
	n.below = true
	n.outcome = true
	n.knownAt = l.last().T
	if t == plain { // along the final value
		n.to = n.knownAt
		n.centered = true
	}
}

// readRead draws the arrow of a read if it explains the outcome, as one does whose token fences off the next write.
func (c *Chart) readRead(read *trace.Event, r *trace.ResourceInfo, from, to int) {
	next := c.next(read, func(e *trace.Event) bool { return e.Resource == r.ID && e.Kind == trace.Write })
	fences := next != nil && next.Why == trace.WhyStaleNumber && next.Fence < read.Fence
	if !fences && !c.valueMatters(read, r) {
		return
	}

	a := c.addArrow(from, to, c.rows[to].who, read.T)
	a.read = true
	a.decisive = fences
	if fences {
		a.text = c.say("read.fenced", "token", strconv.FormatInt(read.Fence, 10))
	} else {
		a.text = c.readText(read.Value, r)
	}
}

// valueMatters reports whether the value that a client read explains the outcome: another client writes
// before the reader does, or the reader finds an earlier write and makes none.
func (c *Chart) valueMatters(read *trace.Event, r *trace.ResourceInfo) bool {
	if r.Kind == trace.ResourceCron {
		return false
	}
	own := c.next(read, func(e *trace.Event) bool {
		return e.Resource == r.ID && e.Who == read.Who && (e.Kind == trace.Write || e.Kind == trace.Read)
	})
	if own == nil {
		return read.Version != 0 && r.Kind != "file"
	}
	other := c.next(read, func(e *trace.Event) bool {
		return e.Resource == r.ID && e.Who != read.Who && e.Kind == trace.Write && e.OK
	})
	return len(c.violations) > 0 && own.Kind == trace.Write && other != nil && other.Seq < own.Seq
}

// readText returns the label of a read, such as "read: 1 left", or "" if there is no phrase for the value.
func (c *Chart) readText(value string, r *trace.ResourceInfo) string {
	key, n := value, value
	switch r.Kind {
	case "stock":
		key = "stock"
	case "file":
		lines := strings.Count(value, "\n")
		key = [...]string{"empty", "line", "lines"}[min(lines, 2)]
		n = strconv.Itoa(lines)
	}
	if !c.words.Has("scene.read." + key) {
		return ""
	}
	return c.words.Say("scene.read."+key, "n", n)
}

// harmOf returns the violation by which a write damaged its resource, or nil.
func (c *Chart) harmOf(write *trace.Event, r *trace.ResourceInfo) (harm *trace.Event) {
	for _, e := range c.violations {
		if e.T != write.T || e.Who != write.Who {
			continue
		}
		switch e.Rule {
		case trace.RuleOversold, trace.RuleDoubleSale, trace.RuleDoubleCharge, trace.RuleDuplicateRun:
			return e
		case trace.RuleLostUpdate:
			harm = e
		case trace.RuleStaleWrite: // what fencing is there to stop; a lost update says more
			if r.Kind == "file" && r.Guard == "fencing" && c.violation(trace.RuleLostUpdate) == nil {
				harm = e
			}
		}
	}
	return harm
}

// result describes a resource that is intact after n writes, the last of them by who.
func (c *Chart) result(r *trace.ResourceInfo, n int, who string) string {
	switch r.Kind {
	case "ledger", "provider":
		return c.words.Say("scene.outcome.charged-once")
	case "stock":
		return c.words.Say("scene.outcome.sold", "n", strconv.Itoa(n), "of", r.Value)
	case trace.ResourceCron:
		return c.plural("ran", n)
	}
	return c.plural("kept", n, "who", who)
}
