package motion

import (
	"slices"

	"lockstep/internal/picture/labels"
	"lockstep/internal/picture/pacing"
	"lockstep/internal/playground/shop"
	"lockstep/sim/trace"
	"lockstep/web/words"
)

// The shortest wait for a lock, and the shortest delay of a write, whose length is shown.
const (
	longWait  = 10 * trace.Second
	longDelay = trace.Second
)

// aftermath tags each client with what has happened to it, so that the last frame shows the cause
// beside the result. A shop goes on to its next order instead.
func (f *Frame) aftermath() {
	if shop.In(f.st) || len(f.st.Clients) > 3 || f.o.Mutexes {
		return
	}
	for i := range f.st.Clients {
		c := &f.st.Clients[i]
		id, b := string(c.ID), f.boxes[string(c.ID)]
		above, below := point{b.midX(), b.y - 20}, point{b.midX(), b.bottom() + hang}
		if wait := f.waited(c); wait >= longWait {
			f.tag("waited", id, "amber", labels.Say("motion.waited", "time", words.Rounded(f.words, wait)), above)
		}
		if text := f.lapse(c); text.Key != "" {
			f.tag("cause", id, "amber", text, below, point{below.x, below.y + pillHeight + 1}, above)
		}
	}
}

// waited returns how long a holder had to ask for its lock.
func (f *Frame) waited(c *trace.ClientState) (wait trace.Duration) {
	if c.Belief == nil || c.Attempt < 2 {
		return 0
	}
	for _, cue := range slices.Backward(f.past()) {
		if cue.T >= c.Belief.Since || cue.Who != string(c.ID) {
			continue
		}
		if cue.Kind == trace.Hold || cue.Phase == trace.PhaseGaveUp {
			break
		}
		if cue.Phase == trace.PhaseAsk {
			wait = c.Belief.Since.Sub(cue.T)
		}
	}
	return wait
}

// lapse says why a client's write was not protected, once the data is damaged.
func (f *Frame) lapse(c *trace.ClientState) labels.Text {
	if f.st.HasTraffic() {
		return f.revocation(c)
	}
	r, hold, write := f.st.Resource(c.Resource), f.read.LastBy(c, trace.Hold), f.read.LastBy(c, trace.Write)
	if r == nil || hold == nil || write == nil || write.Seq < hold.Seq || blocked(write) || !labels.OutcomeOf(f.st, r).Damaged {
		return labels.Text{}
	}
	ending := f.lockEnding(c, hold, write)
	for _, x := range f.o.Moment.Script.Flights {
		if delay := write.T.Sub(x.T); x.Msg == write.Msg && delay >= longDelay && ending != "" {
			return labels.Say("motion.cause.delayed", "time", words.Rounded(f.words, delay))
		}
	}
	return labels.Say(ending)
}

// lockEnding returns the phrase for what ended a lock before a write and before the next holder, or "".
func (f *Frame) lockEnding(c *trace.ClientState, hold, write *trace.Event) string {
	spare := 0 // how many of its keys a holder can lose
	if f.counts(c) {
		spare = len(c.Nodes) - f.majority(c)
	}
	removes := func(k trace.Key) bool { return k.Name == hold.Key && k.PTTL == trace.Gone }
	start, _ := slices.BinarySearchFunc(f.past(), hold.Seq+1, func(cue pacing.Cue, seq int) int { return cue.Seq - seq })
	for _, e := range f.past()[start:] {
		ending := ""
		switch {
		case e.Seq >= write.Seq, e.Kind == trace.Hold && e.Key == hold.Key:
			return ""
		case e.Kind == trace.Release && e.Who == hold.Who && e.Key == hold.Key:
			return "motion.cause.released"
		case e.Kind == trace.Expire && e.Key == hold.Key:
			ending = "motion.cause.expired"
		case e.Kind == trace.Exec && e.Who == trace.Operator && slices.ContainsFunc(e.Keys, removes):
			ending = "motion.cause.deleted"
		default:
			continue
		}
		if spare == 0 {
			return ending
		}
		spare--
	}
	return ""
}

// revocation names a key, such as a lease, that another client deleted while c's latest request relied on it.
func (f *Frame) revocation(c *trace.ClientState) (text labels.Text) {
	var seen []string
	for _, e := range f.st.History {
		own := e.Who == string(c.ID)
		if own && e.Kind == trace.Request {
			text = labels.Text{}
		} else if own && e.Kind == trace.Answer || e.Kind == trace.Expire {
			seen = nil
		}
		for _, k := range e.Keys {
			switch gone := k.PTTL == trace.Gone; {
			case own && gone:
				seen = slices.DeleteFunc(seen, func(name string) bool { return name == k.Name })
			case own:
				seen = append(seen, k.Name)
			case gone && e.Kind == trace.Exec && slices.Contains(seen, k.Name):
				text = labels.Say("motion.cause.revoked", "key", f.name(k.Name, labels.Literal(k.Name)).In(f.words))
			}
		}
	}
	return text
}
