package invariants

import "lockstep/sim/trace"

// doubleSale checks that a conditional update subtracts once for each request. On any other stock,
// both copies of a duplicated request store the same quantity.
func doubleSale(v *view, e *trace.Event, report reportFunc) {
	r := v.resource(e.Resource)
	if r == nil || v.who == nil || r.info.Guard != trace.GuardConditionalUpdate || !applied(e) {
		return
	}

	msg, _ := originalMsg(e.Msg)
	for _, earlier := range r.writes {
		if msg != "" && earlier.msg == msg {
			report(trace.Event{
				Rule: trace.RuleDoubleSale, Who: e.Who, Resource: e.Resource, Msg: e.Msg, Since: earlier.at,
				Detail: "this request had already sold an item",
			})
			return
		}
	}
}
