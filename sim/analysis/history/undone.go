package history

import (
	"slices"

	"lockstep/sim/trace"
)

// Undone reports whether a run has ended without doing its job: its only resource is an invoice that is
// still unpaid, or a stock from which nothing was sold. Such a run does no damage, but is no success either.
// A live demo can end before any client has begun, or while one is still working. That says nothing about the job.
func Undone(events []*trace.Event) bool {
	start, end := events[0], events[len(events)-1]
	if end.Why != trace.EndNothingLeft || len(start.Resources) != 1 || start.Driven {
		return false
	}

	r := start.Resources[0]
	hadWork := (r.Kind == "ledger" && r.Value != "paid") || (r.Kind == "stock" && r.Value != "0")
	applied := func(e *trace.Event) bool { return e.Kind == trace.Write && e.OK && e.Why == "" }
	begins := func(e *trace.Event) bool {
		isSender := func(c trace.ClientInfo) bool { return string(c.ID) == e.From }
		return e.Kind == trace.Phase || slices.ContainsFunc(start.Clients, isSender)
	}
	if !hadWork || slices.ContainsFunc(events, applied) || !slices.ContainsFunc(events, begins) {
		return false
	}
	return !slices.ContainsFunc(ReadWork(events).Holds, func(h *Hold) bool { return h.End == nil })
}
