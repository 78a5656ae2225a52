package motion

import (
	"cmp"
	"slices"
	"strconv"

	"lockstep/internal/picture/labels"
	"lockstep/sim/trace"
	"lockstep/web/draw"
	"lockstep/web/truth"
	"lockstep/web/words"
)

// TableWidth is the width that the table of the details adds to a picture, if it stands beside the machines.
const TableWidth = 328

const (
	tableLine    = 19
	tablePadding = 5  // above and below a machine's lines
	maxKeyLines  = 27 // of all nodes together
	maxExplained = 6  // of more clients than this, only those with a lock or a wrong clock are listed
)

// A stateTable lists each node's keys and each client's belief, with their TTLs and clocks.
type stateTable struct {
	*Frame
	left, key, value, ttl, right float64 // the columns; the last three are aligned at their right
	y                            float64 // the center of the next line
}

// stateTable draws the table beside or below the machines, and enlarges the picture for it.
func (f *Frame) stateTable() {
	t := stateTable{Frame: f, left: 8, right: f.width - 8, y: f.height + 20}
	column := 66.
	if f.o.MaxWidth >= f.Width+TableWidth || f.o.MaxWidth == 0 && f.o.Wide {
		t.left, t.right, t.y = f.width, f.width+TableWidth-4, 16
		f.Width += TableWidth
		f.Class += " scene-beside"
	} else if f.o.Wide {
		t.left, t.right, column = 24, f.width-24, 100
	}
	t.key, t.value, t.ttl = t.left+column*.42, t.right-2*column+6, t.right-column
	t.nodeSection()
	if !f.st.HasTraffic() {
		t.clientSection()
	}
	t.violations()
	f.Height = max(f.Height, int(t.y))
}

func (t *stateTable) heading(name, value, ttl string) {
	t.part("heading", name, "state")
	t.say("muted", t.left, t.y, t.value-t.left-44, labels.Say("motion.table."+name))
	t.label("muted end", t.value, t.y, t.words.Say(value))
	t.label("muted end", t.ttl, t.y, t.words.Say(ttl))
	t.label("muted end", t.right, t.y, t.words.Say("motion.table.clock"))
	t.End()
	t.y += tableLine
}

// beginRow opens the part of a machine, and draws the rule above it and its clock.
func (t *stateTable) beginRow(id, class string, clock trace.Clock, down bool) {
	t.part("state", id, "state "+class)
	rule := t.y - tableLine/2 + 2
	t.Line("wire", unit(t.left), unit(rule), unit(t.right), unit(rule))
	t.y += tablePadding
	tone := "muted end"
	if t.wrong(clock) {
		tone = "warning end"
	}
	if !down {
		t.Text(tone, unit(t.right), unit(t.y+4.7), unit(t.right-t.ttl), "scene.seconds", draw.ClockTime(clock))
	}
}

func (t *stateTable) wrong(clock trace.Clock) bool {
	return clock.Rate() != trace.Million || clock.At(t.t) != trace.Local(t.t)
}

func (t *stateTable) nodeSection() {
	// The keys that a scenario implies have their lines from the start, so that the rows stay in place.
	reserved := len(t.keys)
	if slices.ContainsFunc(t.st.Clients, func(c trace.ClientState) bool { return labels.CountsTokens(&c) }) {
		reserved++
	}
	most := max(maxKeyLines/max(len(t.nodes), 3), maxKeys)
	t.heading("keys", "motion.table.value", "motion.table.ttl")
	for j := range t.st.Nodes {
		if n := &t.st.Nodes[j]; n.Role != trace.RoleSentinel {
			t.nodeRow(n, min(max(min(reserved, maxKeys), len(n.Keys)), most))
		}
	}
	t.y += 12
}

func (t *stateTable) nodeRow(n *trace.NodeState, lines int) {
	t.beginRow(string(n.ID), "", n.Clock, n.Down)
	defer t.End()
	t.say("strong", t.left, t.y, t.key-t.left, labels.Literal(string(n.ID)))
	if n.Down {
		t.say("warning end", t.right, t.y, t.right-t.ttl, labels.Say("scene.crashed"))
	}
	for i := range lines {
		switch {
		case i == lines-1 && len(n.Keys) > lines:
			t.say("muted", t.key, t.y, t.value-t.key, labels.Say("scene.more", "n", strconv.Itoa(len(n.Keys)-i)))
		case i < len(n.Keys):
			t.keyLine(n, &n.Keys[i])
		case i == 0:
			t.say("muted", t.key, t.y, t.value-t.key, labels.Say("motion.empty"))
		}
		t.y += tableLine
	}
}

func (t *stateTable) keyLine(n *trace.NodeState, k *trace.HeldKey) {
	t.nameAndValue(k.Name, labels.ShownValue(k.Value), k.Owner)
	if k.Stays {
		t.label("end", t.ttl, t.y, "∞")
	} else {
		t.timeLeft(ttl(n, k))
	}
}

func (t *stateTable) nameAndValue(name, value, owner string) {
	value = t.fit("", 64, labels.Literal(value))
	t.say("", t.key, t.y, t.value-t.key-TextWidth("", value)-6, labels.Literal(name))
	t.label("toned end "+t.who(owner).Class, t.value, t.y, value)
}

// timeLeft writes a TTL. A long one is rounded to fit its column.
func (t *stateTable) timeLeft(left countdown) {
	if left(t.t) < 100*trace.Second {
		t.timer("end", t.ttl, t.y, t.ttl-t.value, "scene.seconds", left)
		return
	}
	t.Until(t.t)
	t.say("end", t.ttl, t.y, t.ttl-t.value, labels.Literal(words.Rounded(t.words, left(t.t))))
}

func (t *stateTable) clientSection() {
	t.heading("clients", "motion.table.token", "motion.table.validity")
	reserved := t.y + float64(min(len(t.st.Clients), 2))*(2*tableLine+tablePadding)
	for i := range t.st.Clients {
		if c := &t.st.Clients[i]; len(t.st.Clients) <= maxExplained || c.Belief != nil || t.wrong(c.Clock) {
			t.clientRow(c)
		}
	}
	t.y = max(t.y, reserved) + 12
}

// clientRow writes the lock that a client believes it holds, and below it its step and its library.
func (t *stateTable) clientRow(c *trace.ClientState) {
	who, explained := t.who(string(c.ID)), len(t.st.Clients) <= maxExplained
	t.beginRow(string(c.ID), who.Class, c.Clock, c.Down)
	defer t.End()
	t.badge(who, t.left+10, t.y, draw.Small)
	mistake := ""
	switch {
	case c.Belief != nil && !c.Down:
		mistake = t.belief(c)
	case labels.Admitted(c):
		t.say("", t.key, t.y, t.ttl-t.key, labels.Say("scene.shares-key"))
	default:
		t.say("muted", t.key, t.y, t.ttl-t.key, labels.Say("scene.not-had"))
	}
	t.y += tableLine
	if x := t.key; explained || mistake != "" {
		if mistake != "" {
			mistake = t.words.Say("motion.table.false", "reason", mistake)
			t.label("warning", x, t.y, mistake)
			x += TextWidth("", mistake) + 10
		}
		t.step(c, x)
		t.y += tableLine
	}
	if explained && c.Profile != "" {
		t.say("muted", t.key, t.y, t.right-t.key, labels.Literal(c.Profile))
		t.y += tableLine
	}
}

// belief writes the belief that the client's box shows. If it is false, belief returns why.
func (t *stateTable) belief(c *trace.ClientState) (mistake string) {
	name := c.Belief.Key
	switch s := t.read.Status(c); {
	case c.Lock == trace.LockFencing:
		name = t.words.Say("scene.no-lock")
	case s.State != labels.Believing:
	case s.NoteKind != labels.Continuation: // the status does not say what it believes
		name = s.Title.In(t.words)
	case truth.NeverHeld(t.st, c):
		name, mistake = s.Note.In(t.words), t.words.Say("scene.never")
	default:
		name, mistake = s.Note.In(t.words), t.words.Say("scene.parted")
	}
	t.nameAndValue(name, labels.ShortToken(c.Belief.Token), string(c.ID))
	if c.Belief.Until < trace.Forever {
		t.timeLeft(until(c.Belief.Until, c.Clock))
	} else {
		t.label("end", t.ttl, t.y, "∞")
	}
	return mistake
}

// step writes what a client is doing, starting at x.
func (t *stateTable) step(c *trace.ClientState, x float64) {
	title, subtitle := t.read.Step(c)
	lead, rest, left := title.In(t.words), subtitle.In(t.words), labels.Countdown(c)
	if lead != "" {
		lead += " · "
	}
	if TextWidth("", lead+rest) > t.right-x {
		t.say("muted", x, t.y, t.right-x, labels.Literal(cmp.Or(title.In(t.words), rest)))
		return
	}
	t.OpenText("muted", unit(x), unit(t.y+4.7))
	t.Escape(lead)
	if left != nil && !c.Down {
		t.Say(subtitle.Key, draw.TimeLeft(left))
	} else {
		t.Escape(rest)
	}
	t.CloseText(unit(t.right - x))
}

// violations names the latest violated rule, how many others there are, and whether the lock guarantees it.
func (t *stateTable) violations() {
	y := t.y
	t.y += 1.5 * tableLine
	if len(t.st.Broken) == 0 {
		return
	}
	rules := make(map[string]bool)
	for i := range t.st.Broken {
		rules[t.st.Broken[i].Rule] = true
	}
	e := &t.st.Broken[len(t.st.Broken)-1]
	text := labels.Say(labels.RulePhrase(e))
	if more := len(rules) - 1; more == 1 {
		text = labels.Say("scene.rules-more.one", "first", text.In(t.words))
	} else if more > 1 {
		text = labels.Say("scene.rules-more", "first", text.In(t.words), "more", strconv.Itoa(more))
	}
	tone, icon, note := "harm", labels.IconAlert, labels.Say(labels.GuaranteePhrase(e))
	if t.rescued() {
		tone, icon, note = "ink", labels.IconShield, labels.Say("scene.outcome.intact")
	}
	t.part("broken", "", "state "+tone)
	t.sign("solid", icon, point{t.left + 10, y}, 9)
	t.say("toned", t.key, y, t.right-t.key, text)
	t.say("muted", t.key, y+tableLine, t.right-t.key, note)
	t.End()
}

// rescued reports whether a guard has kept the violations from doing damage.
func (f *Frame) rescued() (rescued bool) {
	for i := range f.st.Broken {
		e := &f.st.Broken[i]
		if e.Promised || e.Rule == trace.RuleLostUpdate || e.Rule == trace.RuleStaleWrite || e.Rule == trace.RuleDeadlock {
			return false
		}
	}
	for i := range f.st.Resources {
		o := labels.OutcomeOf(f.st, &f.st.Resources[i])
		if o.Damaged {
			return false
		}
		rescued = rescued || o.Blocked != nil
	}
	return rescued
}
