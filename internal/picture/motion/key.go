package motion

import (
	"strings"

	"lockstep/internal/picture/labels"
	"lockstep/internal/picture/pacing"
	"lockstep/internal/playground/shop"
	"lockstep/sim/trace"
	"lockstep/web/draw"
)

// keyOf returns a node's key with that name, or its first key if the name is empty.
func (f *Frame) keyOf(n *trace.NodeState, name string) *trace.HeldKey {
	switch {
	case n.Down && n.Role == trace.RoleConsensus: // the state lists the keys of the service, not of this member
		return nil
	case name == "" && len(n.Keys) > 0:
		return &n.Keys[0]
	}
	k := n.Key(name)
	if k != nil && shop.In(f.st) && f.hasExpired(n, k) {
		return nil
	}
	return k
}

// hasExpired reports whether k is a replica's expired key. The replica hides it until its primary
// deletes it, which lag or a partition delays.
func (f *Frame) hasExpired(n *trace.NodeState, k *trace.HeldKey) bool {
	if k.Stays || n.Role != trace.RoleReplica {
		return false
	}
	left := n.Left(k, f.t)
	if left > 0 {
		f.Until(f.t.Add(left))
	}
	return left <= 0
}

func ttl(n *trace.NodeState, k *trace.HeldKey) countdown {
	return func(t trace.Time) trace.Duration { return n.Left(k, t) }
}

// fullTTL returns the TTL that fills a key's bar. A replica's copy arrives with less than that.
func (f *Frame) fullTTL(n *trace.NodeState, k *trace.HeldKey) trace.Duration {
	full := k.Granted
	if !pacing.Replicated(n) {
		return full
	}
	if c := f.st.Client(trace.ClientID(k.Owner)); c != nil {
		full = max(full, c.TTL)
	}
	if primary := f.st.Node(n.Follows); primary != nil && primary.Key(k.Name) != nil {
		full = max(full, primary.Key(k.Name).Granted)
	}
	return full
}

// stored returns how long ago a key appeared on a node.
func (f *Frame) stored(n *trace.NodeState, k *trace.HeldKey) age {
	_, a := f.latest(func(e *trace.Event) bool { return e.Node == n.ID && e.T == k.Set && len(e.Keys) > 0 })
	return a
}

// key draws one line of a node: the owner of a key and its draining TTL, or why it is missing.
func (f *Frame) key(n *trace.NodeState, name string, b box) {
	k, y, roomy := f.keyOf(n, name), b.y+10, b.w >= roomyNode-24
	if f.read.Unknown(n) {
		f.unknownKey(b)
		return
	}
	if c := f.sharer(name); c != nil && !n.Down {
		f.permits(k, c, b)
		return
	}
	if k == nil {
		f.vacancy(n, name, b)
		return
	}
	who, alpha := f.who(k.Owner), f.stored(n, k).over(300)
	if n.Down {
		alpha = .45
	}
	f.group("owned "+who.Class, alpha)
	defer f.close()
	used := 42.
	switch {
	case name == "": // not a lock, such as a cached value
		text := f.fit("strong", b.w, labels.Literal(f.amount(labels.PlainValue(k.Value))))
		f.label("strong", b.x, y, text)
		used = TextWidth("strong", text) + 6
	case roomy:
		f.icon("", labels.IconLocked, b.x+6, y, 1)
		f.badge(who, b.x+27, y, draw.Small)
		used += f.keyName(k, b.x+used, y, b.w-used)
	case b.w >= 40:
		f.icon("", labels.IconLocked, b.midX()-13, y, 1)
		f.badge(who, b.midX()+9, y, draw.Small)
	default:
		f.badge(who, b.midX(), y, draw.Small)
	}
	if n.Down || !f.o.Technical {
		return
	}
	if forever := f.read.Lifetime(n, k); !k.Stays {
		f.meter(box{b.x, b.y + 23, b.w, 4}, ttl(n, k), f.fullTTL(n, k))
		f.timer("toned end", b.right(), y, b.w-used, labels.SlotPhrase(n, "scene.slot.ttl"), ttl(n, k))
	} else if f.fits("", b.w-used, forever) {
		f.say("toned end", b.right(), y, b.w-used, forever)
	}
}

// keyName writes a key's name if there are several, or its hold count, and returns the width used.
func (f *Frame) keyName(k *trace.HeldKey, x, y, room float64) float64 {
	text := ""
	if _, count, ok := strings.Cut(labels.ShownValue(k.Value), "×"); ok {
		text = "×" + count
	}
	if len(f.keys) > 1 {
		text = k.Name + text
	}
	text = f.fit("", room, labels.Literal(text))
	f.label("", x, y, text)
	return TextWidth("", text) + 2
}

func (f *Frame) vacancy(n *trace.NodeState, name string, b box) {
	text, owner := f.read.Vacancy(n, name, f.past())
	y, roomy := b.y+11, b.w >= roomyNode-24
	if n.Down && (owner == "" || !roomy) {
		return
	}
	if len(f.keys) > 1 && len(f.nodes) == 1 && owner == "" {
		text = labels.Say("scene.slot.free-key", "key", name)
	}
	f.group("vacant "+f.who(owner).Class, 1)
	switch {
	case f.st.HasTraffic():
		f.say("toned", b.x, y, b.w, text)
	case roomy && f.fits("", b.w-16, text):
		f.icon("", labels.IconUnlocked, b.x+7, y, 1)
		f.say("toned", b.x+22, y, b.w-16, text)
	case owner != "" && f.fits("", b.w*1.3, text):
		f.say("toned mid", b.midX(), y, b.w*1.3, text)
	default:
		f.icon("", labels.IconUnlocked, b.midX(), y, 1.1)
	}
	f.close()
}

// sharer returns a client whose built-in lock shares the key with others, or nil.
func (f *Frame) sharer(key string) *trace.ClientState {
	for i := range f.st.Clients {
		if c := &f.st.Clients[i]; c.Key == key && c.SharesKey() {
			return c
		}
	}
	return nil
}

// permits draws a shared key as a row of cells: one for each permit, or one for each holder.
func (f *Frame) permits(k *trace.HeldKey, sharer *trace.ClientState, b box) {
	permits, free := f.read.Permits(k), labels.Say("scene.slot.free")
	count := max(len(permits), 1)
	if sharer.UsesPermits() {
		count, free = min(max(count, f.st.CapacityOf(sharer.Resource)), labels.MaxPermits), labels.Say("scene.permit.free")
	}
	w := (b.w + 14) / float64(count)
	for i := range count {
		cell, p := box{b.x - 5 + float64(i)*w, b.y - 2, w - 4, 30}, labels.Permit{Role: free}
		if i < len(permits) {
			p = permits[i]
		}
		if p.Client == nil {
			f.rect("slot", cell, 7)
			if f.fits("", cell.w-4, p.Role) {
				f.say("muted mid", cell.midX(), cell.midY(), cell.w-4, p.Role)
			}
			continue
		}
		who := f.who(string(p.Client.ID))
		f.group("owned "+who.Class, 1)
		f.rect("tinted", cell, 7)
		f.badge(who, cell.x+15, cell.y+13, draw.Small)
		if f.fits("", cell.w-31, p.Role) {
			f.say("", cell.x+29, cell.y+13, cell.w-31, p.Role)
		}
		if p.Client.TTL > 0 {
			f.meter(box{cell.x + 6, cell.bottom() - 5.5, cell.w - 12, 3}, until(p.Client.Clock.At(f.t).Add(p.Left), p.Client.Clock), p.Client.TTL)
		}
		f.close()
	}
}
