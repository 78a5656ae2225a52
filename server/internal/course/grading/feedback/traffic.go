package feedback

import (
	"slices"

	"lockstep/internal/analysis/history"
	"lockstep/server/internal/course/goaltext"
	"lockstep/sim/because"
	"lockstep/sim/goal"
	"lockstep/sim/trace"
	"lockstep/web/narrate"
	"lockstep/web/verdict"
	"lockstep/web/words"
)

// trafficMiss explains a claim that a run with traffic contradicts. It reports false for a claim
// that needs no knowledge of traffic.
func (x *explainer) trafficMiss(m goal.Miss) (finding, bool) {
	events := x.events
	violations := because.FirstViolations(events)
	switch {
	case !x.events[0].HasTraffic():
	case m.Kind == "queries" && m.Bound == "most" && !m.Not:
		return x.trafficViolation(because.ExcessQueries(events, m.Event)), true
	case m.Bound == "most" || m.Bound == "least":
		f := finding{actual: verdict.Figures(x.c, events), event: x.end()}
		if m.Event != nil {
			f.event = m.Event
		} else if m.Kind == "queries" {
			f.kind, f.cause, f.blamed = x.stillCached()
		}
		return f, true
	case m.Kind == "violated" && m.Not:
		i := slices.IndexFunc(violations, func(v *trace.Event) bool { return v.Rule == m.Name })
		return x.trafficViolation(violations[i]), true
	case m.Kind == "outcome" && len(violations) > 0 && (m.Name == trace.VerdictOK) != m.Not:
		f := x.trafficViolation(violations[0])
		f.expected = goaltext.Words(x.c).Claim(goal.Claim{Kind: "violated", Name: violations[0].Rule, Not: true})
		return f, true
	}
	return finding{}, false
}

func (x *explainer) trafficViolation(v *trace.Event) finding {
	e := verdict.ExplainViolation(x.c, x.events, v)
	return finding{actual: e.What, event: v, cause: e.Cause, kind: trafficKind(e.Diagnosis), blamed: e.Blamed()}
}

// stillCached explains too few queries by the key that spared the last read its query, and returns the
// command that stored it. Without such a key, it returns the read's answer. It returns zero values if
// neither explains them.
func (x *explainer) stillCached() (kind, cause string, blamed *trace.Event) {
	h := history.Read(x.events)
	if len(h.Requests) == 0 {
		return "", "", nil
	}
	last := h.Requests[len(h.Requests)-1]
	i := slices.IndexFunc(last.Effects, func(u *history.Effect) bool { return u.Exists() && !u.Stored() && u.Setter != nil })
	if last.Arrival.Op != trace.OpRead || len(last.Queries) > 0 {
		return "", "", nil
	}
	if i < 0 {
		if last.Answer == nil || !last.Answer.OK || len(h.Queries) == 0 {
			return "", "", nil
		}
		loaded := h.Queries[len(h.Queries)-1].Result
		if loaded == nil || loaded.T >= last.Arrival.T { // the read may have shared that query
			return "", "", nil
		}
		return "", x.say("not-reloaded", "who", last.Answer.Who, "t", words.RoundedTime(x.c, last.Answer.T)), last.Answer
	}
	hit := last.Effects[i]
	return kindStillCached, x.say(kindStillCached, "key", narrate.Value(hit.After.Name), "t", words.RoundedTime(x.c, hit.T)), hit.Setter.Event
}
