package liveview

import (
	"slices"

	"lockstep/sim/trace"
	"lockstep/sim/unseen"
)

// noteHeadline updates the headline if e, which is yet to be applied, is a turning point.
func (n *Narrator) noteHeadline(e *trace.Event) {
	say := func(key string, args ...string) {
		n.Headline = unseen.Escape(n.Say.Say("livepage.headline."+key, append(args, "who", e.Who)...))
	}
	switch {
	case e.Kind == trace.Fault && e.What == trace.WhatPartition && len(e.Links) > 0:
		from, to, _ := trace.ParseLink(e.Links[0])
		say("cut", "from", from, "to", to)
	case e.Kind == trace.Fault && e.What == trace.WhatCrash:
		say("crash")
	case e.Kind == trace.Fault, e.Kind == trace.Heal:
		n.Headline = n.line(e).Text
	case e.Kind == trace.Promote:
		say("promoted", "node", string(e.Node))
	case e.Kind == trace.Send && e.Purpose == trace.ToAcquire && n.State.Client(trace.ClientID(e.From)) != nil:
		say("requests", "client", e.From)
	case e.Kind == trace.Hold:
		if i := slices.IndexFunc(n.State.Clients, func(c trace.ClientState) bool { return string(c.ID) != e.Who && c.Belief != nil }); i >= 0 {
			say("acquired.too", "other", string(n.State.Clients[i].ID))
		} else {
			say("acquired")
		}
	case e.Kind == trace.Decide && !e.OK:
		say("refused")
	case e.Kind == trace.Expire:
		say("expired")
	case e.Kind == trace.Write && e.OK:
		say("written")
	case e.Kind == trace.Write:
		say("rejected")
	}
}
