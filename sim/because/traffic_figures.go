package because

import (
	"lockstep/internal/admission"
	"lockstep/sim/trace"
)

// Figures summarize a run with traffic.
type Figures struct {
	Requests, Answered int // an exception is not an answer
	Lost               int // requests whose client was down, or stopped before answering
	Slowest            trace.Duration
	Queries            int
	Calls, Admitted    int
	Burst              int // the most calls of one user that were certainly admitted within one rate-limit window
	Window             trace.Duration
	Messages, Effects  int // distinct messages sent, and effects applied
}

// Measure computes the figures of a run with traffic.
func Measure(events []*trace.Event) Figures {
	log := readTraffic(events)
	f := Figures{Requests: len(log.Requests), Queries: len(log.Queries), Window: log.window()}
	calls := admission.Of(events)
	f.Calls, f.Admitted, f.Burst = len(calls.Calls), calls.Admitted(), calls.Peak(f.Window)
	sent := make(map[string]bool)
	for _, r := range log.Requests {
		if r.Answer != nil && r.Answer.OK {
			f.Answered++
			f.Slowest = max(f.Slowest, r.Answer.Elapsed)
		}
		if r.Answer == nil && (r.Arrival.Why == trace.WhyClientDown || log.crash(r.Arrival.Who, r.Arrival, nil) != nil) {
			f.Lost++
		}
		if r.Arrival.Op == trace.OpSend {
			sent[r.Arrival.Value] = true
		}
	}
	f.Messages = len(sent)
	f.Effects = len(filter(events, func(e *trace.Event) bool { return e.Kind == trace.Result && e.Op == trace.OpInsert && e.OK }))
	return f
}

// PeakLoad returns the peak, over the whole run, of the query count that the overload violation v
// measures.
func PeakLoad(events []*trace.Event, v *trace.Event) (peak int) {
	after := v.Since
	if rule := events[0].Declared(trace.RuleOverload); rule != nil && v.Why != trace.LoadTotal {
		after = trace.Time(rule.After)
	}
	var arrivals []trace.Time
	inFlight := 0
	for _, e := range events {
		if e.Kind == trace.Result {
			inFlight--
		} else if e.Kind == trace.Query && e.Why != trace.WhyQueueFull {
			inFlight++
		}
		if e.Kind != trace.Query || e.T < after {
			continue
		}
		arrivals = append(arrivals, e.T)
		for v.Why == trace.LoadRate && e.T.Sub(arrivals[0]) >= v.Lasts {
			arrivals = arrivals[1:]
		}
		if v.Why == trace.LoadInFlight {
			peak = max(peak, inFlight)
		} else {
			peak = max(peak, len(arrivals))
		}
	}
	return peak
}

// ExcessQueries builds an overload violation in which the given query is the first to exceed its
// table's limit, so that a goal's bound can be diagnosed like a rule.
func ExcessQueries(events []*trace.Event, query *trace.Event) *trace.Event {
	allowed := len(filter(events[:query.Seq], func(e *trace.Event) bool { return e.Kind == trace.Query }))
	return &trace.Event{
		Kind: trace.Violation, Seq: query.Seq + 1, T: query.T, Rule: trace.RuleOverload, Why: trace.LoadTotal,
		Who: query.Who, Request: query.Request, Resource: query.Resource, Msg: query.Msg, Count: allowed + 1, Need: allowed,
	}
}
