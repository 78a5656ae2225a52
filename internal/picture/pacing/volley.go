package pacing

import "lockstep/sim/trace"

// inVolleys returns the shown items in the order in which they appear. That is the order of the
// trace, except that a volley lands all its requests before the replies return.
func inVolleys(items []*item) (order []*item) {
	var first *item              // of the current volley
	var replies, answers []*item // held back: its replies leaving, and landing
	for _, b := range items {
		if !b.shown {
			continue
		}
		request := b.flight != nil && !b.flight.IsReply && b.Kind != trace.Timeout
		mayDepend := request && b.Kind == trace.Send && len(answers) > 0
		if mayDepend || !sameVolley(first, b) {
			order = append(append(order, replies...), answers...)
			first, replies, answers = b, replies[:0], answers[:0]
		}
		switch {
		case request:
			order = append(order, b)
		case b.Kind == trace.Send:
			replies = append(replies, b)
		default:
			answers = append(answers, b)
		}
	}
	return append(append(order, replies...), answers...)
}

// sameVolley reports whether two items belong to concurrent messages with one purpose.
func sameVolley(a, b *item) bool {
	if a == nil || a.flight == nil || b.flight == nil {
		return false
	}
	return a.flight.Purpose == b.flight.Purpose && b.T.Sub(a.T) <= slow
}
