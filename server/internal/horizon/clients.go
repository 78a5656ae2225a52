package horizon

import (
	"context"

	"lockstep/sim/trace"
	"lockstep/sim/world"
)

type clientsKey struct{}

// AllowAfterClients returns a context under which a pool may lend a run that stops as [AfterClients] decides.
func AllowAfterClients(ctx context.Context) context.Context {
	return context.WithValue(ctx, clientsKey{}, true)
}

// AfterClients is the horizon of a run whose clients have one order each, and whose messages are never
// delayed. Once they have all finished, the data is final, though keys may take an hour to expire.
func AfterClients(c *world.Config, events []trace.Event, now trace.Time) trace.Time {
	finished := make(map[string]bool)
	for i := range events {
		if e := &events[i]; e.Kind == trace.Phase && e.Activity == "" {
			finished[e.Who] = e.Phase == trace.PhaseDone || e.Phase == trace.PhaseGaveUp
		}
	}
	for i := range c.Clients {
		if client := &c.Clients[i]; !finished[string(client.ID)] {
			return max(now, client.Start).Add(max(recheck, trace.Duration(now)/8))
		}
	}
	return now
}
