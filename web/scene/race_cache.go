package scene

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/history"
	"lockstep/sim/trace"
	"lockstep/web/draw"
)

// minKeyWidth is the narrowest slot in which a key has room for its name and its TTL.
const minKeyWidth = 165 * px

// cache draws node j with its keys, its first stream or a channel, and returns its text alternative.
func (v *trafficView) cache(j int) string {
	n, b := &v.st.Nodes[j], v.nodeAt[j]
	class := "store"
	if n.Down {
		class += " off"
	}
	v.Begin("node", string(n.ID), class, b.X, b.Y)
	v.Rect("card", box{W: b.W, H: b.H}, 11*px)
	name := v.storeName(n)
	v.caption("strong", iconDatabase, draw.At(3*px, 8*px, b.W-6*px, lineHeight), name)
	area := draw.At(4*px, storeHeader, b.W-8*px, 2*raceSlot-4*px)
	var about []string
	if i := slices.IndexFunc(n.Keys, func(k trace.HeldKey) bool { return strings.HasPrefix(k.Value, trace.StreamPrefix) }); i >= 0 {
		about = v.stream(&n.Keys[i], area)
		v.hiddenKeys(len(n.Keys)-1, b)
	} else if published := v.publications(n); len(n.Keys) == 0 && len(published) > 0 {
		about = v.channel(published, area)
	} else if len(n.Keys) == 0 {
		about = []string{v.emptyCache(n)}
		v.Rect("outline", area, 8*px)
		v.write("muted mid", area.MidX(), area.MidY(), area.W-4*px, about[0])
	} else {
		about = v.keys(n, area)
		v.hiddenKeys(len(n.Keys)-len(about), b)
	}
	fault := v.faultText(v.storeFault(n))
	if fault != "" {
		v.pill("amber", b.W/2, -3*px, v.truncate("", b.W-14*px, fault))
	}
	v.End()
	return sentence(v.translate(name), append(about, fault)...)
}

// hiddenKeys counts the keys that a card has no room for.
func (v *trafficView) hiddenKeys(n int, card box) {
	if n > 0 && card.W > 300*px {
		v.label("muted end", card.W-10*px, 17*px, v.counted("more-keys", n))
	}
}

// emptyCache describes how a node that has no keys lost its last one.
func (v *trafficView) emptyCache(n *trace.NodeState) string {
	for _, e := range slices.Backward(v.st.History) {
		switch {
		case e.Kind == trace.Fault && e.Who == string(n.ID):
			return v.text("empty")
		case e.Node != n.ID || len(v.shown) > 1:
		case e.Kind == trace.Expire:
			return v.text("key-expired", "key", e.Key)
		case e.Kind == trace.Exec && len(e.Keys) > 0 && (e.Cmd[0] == "DEL" || e.Cmd[0] == "UNLINK") && e.Reply != "(integer) 0":
			return v.text("key-deleted", "key", e.Keys[0].Name, "client", e.Who)
		}
	}
	return v.text("empty")
}

// keys draws the most recently set keys that fit the area, and describes each.
func (v *trafficView) keys(n *trace.NodeState, area box) (about []string) {
	columns := 1
	if len(n.Keys) > 2 && area.W >= 2*minKeyWidth {
		columns = 2
	}
	var newest []int
	for len(newest) < min(2*columns, len(n.Keys)) {
		best := -1
		for i := range n.Keys {
			if !slices.Contains(newest, i) && (best < 0 || n.Keys[i].Set >= n.Keys[best].Set) {
				best = i
			}
		}
		newest = append(newest, best)
	}
	slices.Sort(newest)
	w := (area.W + 4*px) / unit(columns)
	for k, i := range newest {
		about = append(about, v.cachedKey(n, &n.Keys[i], draw.At(area.X+unit(k%columns)*w, area.Y+unit(k/columns)*raceSlot, w-4*px, raceSlot-4*px)))
	}
	return about
}

// cachedKey draws a key: its name and TTL above its value. It returns the text alternative.
func (v *trafficView) cachedKey(n *trace.NodeState, k *trace.HeldKey, b box) string {
	value, note, class := storedText(k.Value), "", "key-slot"
	if _, _, isRow := cachedRow(k.Value); !isRow && history.IsCollection(k.Value) {
		value = v.collectionText(k.Value)
	}
	if row := v.outdatedRow(k); row != nil {
		note, class = v.text("stale-key", "value", row.Value), "key-slot outdated"
		if violation(v.st, func(e *trace.Event) bool { return e.Rule == trace.RuleStaleRead && e.Key == row.Key && e.T >= k.Set }) != nil {
			class += " served"
		}
	}
	who := v.owner(k.Owner)
	v.group(class + " " + who.Class)
	v.Rect("key", b, 8*px)
	left, right, upper, lower := b.X+8*px, b.Right()-8*px, b.Y+11*px, b.Y+29*px
	nameRoom, valueRoom := right-left, right-left
	if b.W >= minKeyWidth {
		ttlRoom := min(b.W/2-28*px, 100*px)
		nameRoom -= ttlRoom
		if k.Stays {
			v.phrase("strong end", right, upper, ttlRoom, say("scene.slot.no-ttl"))
		} else if !n.Down {
			v.timer("end", right, upper, ttlRoom, "scene.slot.ttl", func(t trace.Time) trace.Duration { return n.Left(k, t) })
		}
	}
	v.write("num", left, upper, nameRoom, k.Name)
	mark := note
	if mark != "" && v.width("strong", value)+v.width("strong", mark)+30*px > valueRoom {
		mark = "≠"
	}
	if mark != "" {
		v.label("stale-mark strong end", right, lower, mark)
		valueRoom -= v.width("strong", mark) + 4*px
	}
	if who.Index >= 0 && b.W >= minKeyWidth {
		v.Badge(&who, left+9*px, lower, draw.Small, false)
		left, valueRoom = left+25*px, valueRoom-25*px
	}
	v.write("strong", left, lower, valueRoom, value)
	v.S("</g>")
	about := firstRunes(k.Name, 60) + " = " + firstRunes(value, 60)
	if k.Stays {
		about += " (" + v.o.Words.Say("scene.slot.no-ttl.short") + ")"
	}
	return strings.TrimSpace(about + " " + note)
}

// stream draws the entries of a stream as its first group sees them, and describes them.
func (v *trafficView) stream(k *trace.HeldKey, area box) []string {
	s, _ := trace.ParseStream(k.Value)
	about := []string{firstRunes(k.Name, 20), v.counted("entries", s.Length)}
	group := trace.StreamGroup{Unread: s.Length}
	if len(s.Groups) > 0 {
		group = s.Groups[0]
		about = append(about, v.counted("pending", group.PendingCount), v.counted("unread", group.Unread))
	}
	heading := about
	if area.W < 300*px {
		heading = about[1:]
	}
	v.label("mid", area.MidX(), area.Y+8*px, v.summary("", area.W, heading))

	var chips []entry
	var pending []*trace.PendingEntry // the pending entry for each element of chips, or nil
	add := func(c entry, id string) {
		var held *trace.PendingEntry
		if i := slices.IndexFunc(group.Pending, func(p trace.PendingEntry) bool { return p.ID == id }); i >= 0 {
			held = &group.Pending[i]
			c.class, c.keep = "entry-pending "+v.owner(v.consumer(held.Consumer)).Class, true
			about = append(about, v.text("pending-at", "value", c.text, "client", held.Consumer, "n", strconv.Itoa(held.Deliveries)))
		}
		chips, pending = append(chips, c), append(pending, held)
	}
	for _, p := range group.Pending { // add pending entries that were trimmed or are too old for the trace to list
		if !slices.ContainsFunc(s.Entries, func(e trace.StreamEntry) bool { return e.ID == p.ID }) {
			add(entry{text: "?"}, p.ID)
		}
	}
	for i, e := range s.Entries {
		_, value, _ := strings.Cut(e.Body, "=")
		value, _, _ = strings.Cut(value, " ")
		c := entry{text: storedText(value), class: "entry-done"}
		if i >= len(s.Entries)-group.Unread {
			c.class = "entry-new"
		}
		add(c, e.ID)
	}
	v.chips(chips, draw.At(area.X+2*px, area.Y+23*px, area.W-4*px, chipHeight), 44*px, func(i int, b box) {
		switch p, y := pending[i], b.Bottom()+17*px; {
		case p != nil && p.Deliveries > 1:
			v.smallBadge(v.consumer(p.Consumer), b.MidX()-11*px, y)
			v.label("strong", b.MidX()+px, y, "×"+strconv.Itoa(min(p.Deliveries, 99)))
		case p != nil:
			v.smallBadge(v.consumer(p.Consumer), b.MidX(), y)
		case chips[i].class == "entry-done":
			v.Path("glyph", iconCheck, b.MidX(), y-4*px)
		}
	})
	return about
}

// consumer returns the client that a consumer is named after, as in A or worker-A.
func (v *trafficView) consumer(name string) string {
	for _, part := range strings.FieldsFunc(name, func(r rune) bool { return strings.ContainsRune("-_:. ", r) }) {
		if v.clientIndex(part) >= 0 {
			return part
		}
	}
	return name
}
