package feedback

import (
	"slices"

	"lockstep/server/internal/course/grading"
	"lockstep/sim/because"
	"lockstep/sim/goal"
	"lockstep/sim/trace"
	"lockstep/web/words"
)

// noWrite explains why a client's write never took effect. Fencing must reject one of two clients that
// overlap, so if the goal needs the writes of both, the mistake is to stop at the rejection.
func (x *explainer) noWrite(who string) finding {
	s := x.review.NoWrite(who)
	if e := x.failed; s.Mistake.Kind == because.MistakeUnused && e != nil && e.Who == who && e.What == trace.FailException {
		return x.failure(e) // a finally block can delay the exception that kept it from working
	}
	rejection := s.Event
	if s.Kind != because.SymptomRejected || rejection.Why != trace.WhyStaleNumber {
		return x.describe(s)
	}
	for _, e := range x.events[rejection.Seq:] { // the last attempt is the one at which it stopped
		if because.Refusal(e) && e.Who == who && e.Why == trace.WhyStaleNumber && e.Fence > rejection.Fence {
			rejection = e
		}
	}
	overlap := x.first(func(e *trace.Event) bool {
		involved := e.Rule == trace.RuleMutualExclusion && (e.Who == who || e.With == who)
		return involved && e.Seq < rejection.Seq && x.mustWrite(e.Who) && x.mustWrite(e.With)
	})
	retry := x.first(func(e *trace.Event) bool { return e.Who == who && e.Fence > rejection.Fence })
	if overlap == nil || retry != nil {
		return x.describe(s)
	}
	s.Subject, s.Event, s.Mistake = rejection, rejection, because.Mistake{}
	f := x.describe(s)
	f.cause = x.say("token.no-retry", "who", who)
	return f
}

// mustWrite reports whether the goal demands a client's write.
func (x *explainer) mustWrite(who string) bool {
	return slices.ContainsFunc(x.parts, func(part goal.Part) bool {
		demands := part.Misses([]trace.Event{*x.events[0], *x.end()}) // a run in which nothing happens
		return len(demands) == 1 && demands[0].Kind == "writes" && demands[0].Name == who
	})
}

// rejection explains a rejection that the goal forbids. A rival may have caused it by retrying its
// work without acquiring the lock again.
func (x *explainer) rejection(e *trace.Event) finding {
	rival := x.first(func(r *trace.Event) bool { return r.Why == trace.WhyStaleNumber && r.Who != e.Who && r.Seq < e.Seq })
	if rival != nil {
		next := x.first(func(n *trace.Event) bool {
			return n.Seq > rival.Seq && n.Seq < e.Seq && n.Who == rival.Who && (n.Kind == trace.Hold || n.Fence > e.Fence)
		})
		if next != nil && next.Kind != trace.Hold {
			f := x.describe(because.Symptom{Kind: because.SymptomRejected, Who: e.Who, Subject: e, Event: e})
			f.kind = kindUnlockedRetry
			f.cause, f.blamed = x.say(f.kind, "who", rival.Who, "owner", e.Who), next
			return f
		}
	}
	return x.describe(x.review.Rejection(e))
}

// repeat explains that a client went on after its only job was done.
func (x *explainer) repeat(r *grading.Repeat) finding {
	kind := kindRepeatedWrite
	if r.Done.Kind == trace.Read {
		kind = "repeat.paid"
	}
	actual := x.say(kind, "who", r.Done.Who, "resource", r.Done.Resource, "t", words.RoundedTime(x.c, r.Done.T))
	return finding{expected: x.say("one-job"), actual: actual, cause: x.say("repeat.fix"), event: r.Again, kind: kind}
}
