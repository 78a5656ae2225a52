package scene

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/trace"
	"lockstep/web/draw"
)

const podBase = 78 * px // height of a client's card without its optional rows

func (v *simpleView) podHeight() unit {
	h := podBase
	if v.crowd {
		return h
	}
	if v.mutexes() {
		return h + 18*px
	}
	if v.o.Detail == DetailTiming {
		h += lineHeight
	}
	if v.anyClient(func(c *trace.ClientState) bool { return c.Watchdog > 0 }) {
		h += lineHeight
	}
	return h
}

// pod draws client i as a card or, if there are too many for cards, as a badge above an icon.
func (v *simpleView) pod(i int) {
	c, b := &v.st.Clients[i], v.podAt[i]
	who, s := draw.Identify(i, string(c.ID)), v.statusOf(c)
	v.Begin("client", string(c.ID), "pod "+who.Class+" "+s.class, b.X, b.Y)
	defer v.End()
	if v.crowd {
		v.Rect("card", draw.At(px, 0, b.W-2*px, 54*px), 9*px)
		v.Badge(&who, b.W/2, 18*px, draw.Large, c.Down)
		if fault, icon := v.podFault(c); fault.key != "" {
			v.dot("amber", icon, b.W/2, 42*px)
		} else if s.icon != "" {
			v.Path("glyph", s.icon, b.W/2, 42*px)
		}
		return
	}
	v.Rect("card", box{W: b.W, H: b.H}, 14*px)
	v.podHeader(c, &who, b.W)
	if v.mutexes() {
		v.mutex(c, draw.At(8*px, 42*px, b.W-16*px, b.H-50*px))
		return
	}
	line := draw.At(3*px, 36*px, b.W-6*px, lineHeight)
	if s.note.key == "" {
		line.Y += 7 * px
	}
	if s.class == "believer" { // title and note form one sentence, so omit the icon
		s.icon = ""
	}
	v.group("doing")
	v.caption("strong", s.icon, line, s.title)
	line.Y += lineHeight
	v.caption(s.noteClass, "", line, s.note)
	v.S("</g>")
	line.Y = podBase - 6*px
	if v.o.Detail == DetailTiming {
		v.validity(c, line)
		line.Y += lineHeight
	}
	v.renewals(c, line)
}

// podHeader draws the badge, the name or a fault in its place, and the fencing token.
func (v *simpleView) podHeader(c *trace.ClientState, who *draw.Identity, w unit) {
	const x, y = 38 * px, 20 * px
	v.Badge(who, 20*px, y, draw.Large, c.Down)
	room := w - x - 6*px
	fault, icon := v.podFault(c)
	name := v.translate(say("scene.pod.name", "client", string(c.ID)))
	need := v.width("strong", name)
	if fault.key != "" {
		name = v.translate(v.variant("", room-14*px, fault))
		need = v.width("", name) + 14*px
	}
	if held := v.lastBy(c, trace.Hold); held != nil && held.Fence > 0 {
		token := say("scene.pod.token", "number", strconv.FormatInt(held.Fence, 10))
		text := v.fit("", room-32*px, v.variant("", room-need-17*px, token))
		width := v.width("", text) + 14*px
		v.pill("solid", x+room-width/2, y, text)
		room -= width + 3*px
	}
	switch {
	case fault.key != "" && need <= room:
		v.pill("amber", x+need/2, y, name)
	case fault.key != "":
		v.dot("amber", icon, x+8*px, y)
	case room > 40*px:
		v.label("strong", x, y, v.truncate("strong", room, name))
	}
}

func (v *simpleView) mutex(c *trace.ClientState, b box) {
	class, shape, icon := "vacant", "outline", iconUnlocked
	if c.Belief != nil {
		class, shape, icon = "tag solid", "tag-body", iconLocked
	}
	v.group(class)
	v.Rect(shape, b, 8*px)
	v.caption("", icon, b, mutexState(c))
	v.S("</g>")
}

// validity draws the times that the client measures: how long acquiring has taken so far, then
// how long it considers the lock valid.
func (v *simpleView) validity(c *trace.ClientState, b box) {
	switch {
	case c.Down:
	case c.Belief != nil && !neverExpires(c):
		v.timer("mid", b.MidX(), b.MidY(), b.W, "scene.pod.valid-for", remainingValidity(c))
	case c.Count != nil && c.Count.Why == trace.WhyTooLate:
		v.caption("", "", b, say("scene.pod.validity", "time", draw.FormatOffset(c.Count.Validity)))
	case c.Phase == trace.PhaseAsk && usesQuorum(c):
		key, scale := "scene.pod.elapsed", trace.Duration(1)
		if change := c.Since + trace.Time(100*trace.Millisecond); v.t < change {
			v.Until(change)
			key, scale = "scene.pod.elapsed-ms", 1000
		}
		v.timer("mid", b.MidX(), b.MidY(), b.W, key, func(t trace.Time) trace.Duration {
			return scale * c.Clock.At(t).Sub(c.Clock.At(c.Since))
		})
	}
}

// renewals draws the watchdog of a client that is in the critical section.
func (v *simpleView) renewals(c *trace.ClientState, b box) {
	if v.signalAborted(c) {
		v.pill("amber", b.MidX(), b.MidY()-px, v.fit("", b.W-14*px, say("scene.watchdog.aborted")))
		return
	}
	if c.Watchdog == 0 || !c.Inside {
		return
	}
	n, starting := 0, false // the watchdog starts just after the entry, at the same time
	for _, e := range v.st.History {
		if e.Who == string(c.ID) && e.Kind == trace.Hold {
			n, starting = 0, e.T == v.st.T
		} else if e.Who == string(c.ID) && e.Kind == trace.Extend && e.Activity != "" {
			n++
		}
	}
	switch {
	case !starting && !slices.ContainsFunc(c.Others, func(a trace.ActivityState) bool { return a.Name == trace.WatchdogActivity }):
		v.caption("warning", "", b, say("scene.watchdog.stopped"))
	case c.Paused:
		v.caption("warning", "", b, say("scene.watchdog.paused"))
	case n == 0:
		v.caption("", iconPulse, b, say("scene.watchdog.on"))
	default:
		v.caption("", iconPulse, b, say("scene.watchdog.renewed", "n", strconv.Itoa(n)))
	}
}

// signalAborted reports whether c uses node-redlock, whose using() aborts a signal when a
// renewal fails, and the renewal of its latest lock has failed.
func (v *simpleView) signalAborted(c *trace.ClientState) bool {
	if c.Profile != "node-redlock" || c.Watchdog == 0 || c.Down {
		return false
	}
	last := v.st.Latest(func(e *trace.Event) bool {
		return e.Who == string(c.ID) && (e.Kind == trace.Hold || e.Kind == trace.Lost)
	})
	return last != nil && last.Kind == trace.Lost && last.Activity == trace.WatchdogActivity
}

// crowdSummary shows the number of clients in each state when they are drawn as badges, which
// have no status text.
func (v *simpleView) crowdSummary() {
	if !v.crowd {
		return
	}
	count := make(map[string]int)
	for i := range v.st.Clients {
		switch c := &v.st.Clients[i]; {
		case c.Down || c.Phase == "":
		case c.Inside:
			count["working"]++
		case c.Phase == trace.PhaseGaveUp:
			count["gave-up"]++
		case c.Phase == trace.PhaseDone || c.Phase == trace.PhaseGiveBack:
			count["done"]++
		default:
			count["waiting"]++
		}
	}
	var parts []string
	for _, state := range []string{"working", "waiting", "done", "gave-up"} {
		if n := count[state]; n > 0 {
			parts = append(parts, v.translate(say("scene.crowd."+state, "n", strconv.Itoa(n))))
		}
	}
	if len(parts) < 2 {
		parts = slices.Insert(parts, 0, v.translate(say("scene.crowd.all", "n", strconv.Itoa(v.numClients))))
	}
	v.Begin("crowd", "", "crowd", 0, 0)
	v.label("halo mid", v.plan.w/2, v.podAt[0].Bottom()-8*px, v.truncate("", v.plan.w, strings.Join(parts, " · ")))
	v.End()
}
