package animation

import (
	"strings"

	"lockstep/sim/trace"
	"lockstep/web/picture/draw"
	"lockstep/web/picture/labels"
	"lockstep/web/playback/pacing"
	"lockstep/web/playground/shop"
)

// ttlLine is how far below the top of a key's line a narrow node has the middle of the key's TTL.
const ttlLine = 31

// anyKey stands for whichever key a node has first, in a run that has no lock key to show.
const anyKey = ""

// roomyLine is the width of a key's line in a node of width roomyNode.
const roomyLine = roomyNode - 24

// padlockLine is the least width of a key's line that has room for both a padlock and a TTL.
const padlockLine = 98

// keyOf returns a node's key with that name, which may be anyKey, or nil.
func (f *Frame) keyOf(n *trace.NodeState, name string) *trace.HeldKey {
	switch {
	case n.Down && n.Role == trace.RoleConsensus: // the state lists the keys of the service, not of this member
		return nil
	case name == anyKey && len(n.Keys) > 0:
		return &n.Keys[0]
	}

	k := n.Key(name)
	if k != nil && shop.In(f.state) && f.hasExpired(n, k) {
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
	left := n.Left(k, f.now)
	if left > 0 {
		f.Until(f.now.Add(left))
	}
	return left <= 0
}

func ttl(n *trace.NodeState, k *trace.HeldKey) countdown {
	return func(t trace.Time) trace.Duration { return n.Left(k, t) }
}

// fullTTL returns the TTL that fills a key's tank. A replica's copy arrives with less than that.
func (f *Frame) fullTTL(n *trace.NodeState, k *trace.HeldKey) trace.Duration {
	full := k.Granted
	if !pacing.Replicated(n) {
		return full
	}
	if c := f.state.Client(trace.ClientID(k.Owner)); c != nil {
		full = max(full, c.TTL)
	}
	if primary := f.state.Node(n.Follows); primary != nil && primary.Key(k.Name) != nil {
		full = max(full, primary.Key(k.Name).Granted)
	}
	return full
}

// keyAge returns how long ago a key appeared on a node.
func (f *Frame) keyAge(n *trace.NodeState, k *trace.HeldKey) age {
	_, a := f.latest(func(e *trace.Event) bool { return e.Node == n.ID && e.T == k.Set && len(e.Keys) > 0 })
	return a
}

// key draws one line of a node: the owner of a key and its draining TTL, or why it is missing.
func (f *Frame) key(n *trace.NodeState, name string, line box) {
	k := f.keyOf(n, name)
	sharer := f.sharingClient(name)
	switch {
	case f.read.Unknown(n):
		f.unknownKey(line)
	case sharer != nil && !n.Down:
		f.permits(k, sharer, line)
	case f.showsOnlyClock(n):
		f.wrongClock(n, line)
	case k == nil:
		f.vacancy(n, name, line)
	default:
		f.storedKey(n, k, name != anyKey, line)
	}
}

// storedKey draws a lock's owner, or the value of any other key such as a cached one, and then its TTL.
func (f *Frame) storedKey(n *trace.NodeState, k *trace.HeldKey, isLock bool, line box) {
	owner := f.who(k.Owner)
	alpha := f.keyAge(n, k).over(300)
	if n.Down {
		alpha = .45
	}
	f.group("owned "+owner.Class, alpha)
	defer f.close()

	if len(f.keys) > 1 && !n.Down {
		f.lineTank(n, k, line)
	}

	y := line.y + 10
	used := 42. // the width that is not free for the TTL
	switch {
	case !isLock:
		text := f.fit("strong", line.w, labels.Literal(f.amount(labels.PlainValue(k.Value))))
		f.label("strong", line.x, y, text)
		used = TextWidth("strong", text) + 6
	case line.w >= roomyLine && line.w < padlockLine && f.opts.Technical:
		f.badge(owner, line.x+9, y, draw.Small)
		used = 24
		used += f.keyName(k, line.x+used, y, line.w-used)
	case line.w >= roomyLine:
		f.icon("", labels.IconLocked, line.x+6, y, 1)
		f.badge(owner, line.x+27, y, draw.Small)
		used += f.keyName(k, line.x+used, y, line.w-used)
	case line.w >= 40:
		f.icon("", labels.IconLocked, line.midX()-13, y, 1)
		f.badge(owner, line.midX()+9, y, draw.Small)
	default:
		f.badge(owner, line.midX(), y, draw.Small)
	}
	if n.Down || !f.opts.Technical {
		return
	}

	align := "end"
	at := point{line.right(), y}
	room := line.w - used
	if b := f.boxes[string(n.ID)]; f.hasTTLLine(b) {
		align = "mid"
		at = point{b.midX(), line.y + ttlLine}
		room = b.w - 4
	}
	if !k.Stays {
		f.timer("strong "+align, at.x, at.y, room, labels.SlotPhrase(n, "scene.slot.ttl"), ttl(n, k))
	} else if lifetime := f.read.Lifetime(n, k); f.fits("", room, lifetime) {
		f.say(align, at.x, at.y, room, lifetime)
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

// vacancy draws the line of a key that a node lacks: an open padlock, and a text if that fits.
func (f *Frame) vacancy(n *trace.NodeState, name string, b box) {
	text, owner := f.read.Vacancy(n, name, f.past())
	roomy := b.w >= roomyLine
	if n.Down && (owner == "" || !roomy) {
		return
	}
	if len(f.keys) > 1 && len(f.nodes) == 1 && owner == "" {
		text = labels.Say("scene.slot.free-key", "key", name)
	}

	y := b.y + 11
	f.group("vacant "+f.who(owner).Class, 1)
	switch {
	case f.state.HasTraffic():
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

// sharingClient returns a client whose built-in lock shares the key with others, or nil.
func (f *Frame) sharingClient(key string) *trace.ClientState {
	for i := range f.state.Clients {
		if c := &f.state.Clients[i]; c.Key == key && c.SharesKey() {
			return c
		}
	}
	return nil
}

// permits draws a shared key as a row of cells: one for each permit, or one for each holder.
func (f *Frame) permits(k *trace.HeldKey, sharer *trace.ClientState, line box) {
	permits := f.read.Permits(k)
	cells := max(len(permits), 1)
	free := labels.Say("scene.slot.free")
	if sharer.UsesPermits() {
		cells = min(max(cells, f.state.CapacityOf(sharer.Resource)), labels.MaxPermits)
		free = labels.Say("scene.permit.free")
	}

	pitch := (line.w + 14) / float64(cells)
	for i := range cells {
		p := labels.Permit{Role: free}
		if i < len(permits) {
			p = permits[i]
		}
		f.permit(p, box{line.x - 5 + float64(i)*pitch, line.y - 4, pitch - 4, 28})
	}
}

// permit draws one cell of a shared key: an outline, or its holder with the time that is left.
func (f *Frame) permit(p labels.Permit, cell box) {
	c := p.Client
	if c == nil {
		f.rect("slot", cell, 7)
		if f.fits("", cell.w-4, p.Role) {
			f.say("muted mid", cell.midX(), cell.midY(), cell.w-4, p.Role)
		}
		return
	}

	who := f.who(string(c.ID))
	f.group("owned "+who.Class, 1)
	if c.TTL > 0 {
		f.tank(cell, 7, until(c.Clock.At(f.now).Add(p.Left), c.Clock), c.TTL)
	} else {
		f.rect("tinted", cell, 7)
	}
	f.badge(who, cell.x+15, cell.midY(), draw.Small)
	if f.fits("", cell.w-31, p.Role) {
		f.say("", cell.x+29, cell.midY(), cell.w-31, p.Role)
	}
	f.close()
}
