package scenario

import (
	"lockstep/sim/run"
	"lockstep/sim/strictyaml"
	"lockstep/sim/trace"
	"lockstep/sim/world"
)

// readRules reads the rules that a scenario with traffic declares.
func (r *worldReader) readRules(v strictyaml.Value) error {
	known := make(map[string]strictyaml.Reader)
	for _, name := range trace.TrafficRules {
		known[name] = func(v strictyaml.Value) error { return r.readRule(name, v) }
	}
	return v.Fields(known)
}

func (r *worldReader) readRule(name string, v strictyaml.Value) error {
	rule := trace.RuleInfo{Rule: name}
	count := intIn(1, world.MaxEvents)
	per := strictyaml.Into(&rule.Per, durationIn(trace.Millisecond, run.TimeLimit))
	after := strictyaml.Into(&rule.After, durationIn(0, run.TimeLimit))
	within := strictyaml.Into(&rule.Within, durationIn(trace.Millisecond, run.TimeLimit))
	var thresholds map[string]strictyaml.Reader
	switch name {
	case trace.RuleStaleRead:
		thresholds = map[string]strictyaml.Reader{"grace": strictyaml.Into(&rule.Grace, durationIn(0, run.TimeLimit))}
	case trace.RuleOverload:
		thresholds = map[string]strictyaml.Reader{
			"queries": strictyaml.Into(&rule.Queries, count), "in_flight": strictyaml.Into(&rule.InFlight, count), "per": per, "after": after,
		}
	case trace.RuleUnanswered:
		thresholds = map[string]strictyaml.Reader{"within": within, "allow": strictyaml.Into(&rule.Allow, intIn(0, world.MaxRequests))}
	case trace.RuleLostMessage:
		thresholds = map[string]strictyaml.Reader{"within": within}
	case trace.RuleOverLimit:
		thresholds = map[string]strictyaml.Reader{"calls": strictyaml.Into(&rule.Calls, count), "per": per}
	case trace.RuleUnderLimit:
		thresholds = map[string]strictyaml.Reader{"admitted": strictyaml.Into(&rule.Admitted, count), "after": after}
	}
	if !v.IsNull() {
		if err := v.Fields(thresholds); err != nil {
			if thresholds == nil {
				return v.Errorf("this rule has no thresholds; write %s: {}", name)
			}
			return err
		}
	}
	switch {
	case name != trace.RuleUnanswered && r.config.Traffic.Table == nil:
		return v.Errorf(`this rule is judged at the table; add a "table" section, such as %s`, exampleTable)
	case name == trace.RuleOverload && rule.Queries == 0 && (rule.InFlight == 0 || rule.Per > 0):
		return v.Errorf("overload needs a limit, such as {queries: 2}, {queries: 30, per: 1s} or {in_flight: 10}")
	case name == trace.RuleOverLimit && (rule.Calls == 0 || rule.Per == 0):
		return v.Errorf("over-limit needs the limit and its window, such as {calls: 10, per: 1s}")
	}
	r.config.Traffic.Rules = append(r.config.Traffic.Rules, rule)
	return nil
}
