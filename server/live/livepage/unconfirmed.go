package livepage

import (
	"slices"

	"lockstep/server/course/demolist"
	"lockstep/sim/analysis/livereading"
	"lockstep/sim/trace"
	"lockstep/web/text/phrase"
	"lockstep/web/text/verdict"
)

// explainUnconfirmed concludes a session in which no client held the lock, and the last attempt failed
// because of WAIT. It says why WAIT failed for each client. For any other session, it returns "".
func explainUnconfirmed(say phrase.Catalog, events []*trace.Event) (headline, reason string) {
	var (
		s          trace.State
		clients    []string                  // in the order of their first failed WAIT
		sentences  = make(map[string]string) // by client, about its last attempt
		lastClient string                    // of the last attempt
	)
	for _, e := range events {
		switch {
		case e.Kind == trace.Hold:
			return "", ""
		case e.Kind == trace.Send && e.Purpose == trace.ToAcquire && len(e.Cmd) > 0:
			sentences[e.From] = ""
			lastClient = e.From
		case e.Kind == trace.Exec && e.Purpose == trace.ToConfirm && e.Reply == "(integer) 0":
			sentences[e.Who] = describeFailedWait(say, &s, e)
			if !slices.Contains(clients, e.Who) {
				clients = append(clients, e.Who)
			}
		}
		s.Apply(e)
	}

	sellsStock := len(s.Resources) > 0 && s.Resources[0].Kind == "stock"
	if sentences[lastClient] == "" || !sellsStock {
		return "", ""
	}
	for _, who := range clients {
		reason = verdict.Join(say, reason, sentences[who])
	}
	return say.Say("demo.unconfirmed.headline"), reason
}

// addLimitOfWait keeps a run in which WAIT has protected the stock from suggesting that it always does.
// The demo has only one replica, so it cannot show the scenario failover-wait. c may be nil.
func (c *Conclusion) addLimitOfWait(say phrase.Catalog, change demolist.Change) {
	if c != nil && change == demolist.Wait && c.Outcome != trace.VerdictBroken {
		c.Answer.Reason = verdict.Join(say, c.Answer.Reason, say.Say("demo.wait-limit"))
		c.HasLimit = true
	}
}

// describeFailedWait says why no replica acknowledged a WAIT, given the state before it.
func describeFailedWait(say phrase.Catalog, s *trace.State, wait *trace.Event) string {
	sentence := say.Say(unconfirmedKey(s, wait.Node), "who", wait.Who, "node", string(wait.Node))
	if former := crashedPrimary(s); former != "" {
		return say.Say("demo.unconfirmed.after-crash", "node", former, "sentence", sentence)
	}
	return sentence
}

// unconfirmedKey chooses the phrase for a failed WAIT by the primary's first replica that is running.
func unconfirmedKey(s *trace.State, primary trace.NodeID) string {
	for i := range s.Nodes {
		n := &s.Nodes[i]
		if n.Down || livereading.Primary(s, n) != string(primary) {
			continue
		}
		if s.Link(string(primary), string(n.ID)).Cut {
			return "demo.unconfirmed.blocked"
		}
		return "demo.unconfirmed"
	}
	return "demo.unconfirmed.no-replica"
}

// crashedPrimary returns a node that was a primary when it crashed, and is still down, or else "".
func crashedPrimary(s *trace.State) string {
	for i := range s.Nodes {
		if n := &s.Nodes[i]; n.Down && n.Role == trace.RolePrimary {
			return string(n.ID)
		}
	}
	return ""
}
