package trace

import "slices"

// Values of Op in Request and Answer events.
const (
	OpRead  = "read"  // read a row (Key)
	OpWrite = "write" // set a row (Key) to a value (Value)
	OpSend  = "send"  // apply a message (Value) exactly once
	OpCall  = "call"  // anything else, such as a rate-limited call by a user (Key)
)

// RequestOps lists those operations.
var RequestOps = []string{OpRead, OpWrite, OpSend, OpCall}

// Values of Op in Query and Result events.
const (
	OpGet    = "get"
	OpSet    = "set"
	OpInsert = "insert" // Value is the effect, and Key its unique id, if any
)

// ToQuery is the purpose of the messages to and from a table.
const ToQuery Purpose = "query"

// Values of Event.Why in a Query event: why the query did not start on arrival. It is
// [WhyNodeDown] if the table was down; a failed Result then follows at once.
const (
	WhyQueued    = "queued"
	WhyQueueFull = "queue full" // it was rejected, and has no Result
)

// The rules that a scenario with traffic can declare.
const (
	RuleStaleRead       = "stale-read"
	RuleOverload        = "overload"
	RuleUnanswered      = "unanswered"
	RuleLostMessage     = "lost-message"
	RuleDuplicateEffect = "duplicate-effect"
	RuleOverLimit       = "over-limit"
	RuleUnderLimit      = "under-limit"
)

// TrafficRules lists those rules.
var TrafficRules = []string{RuleStaleRead, RuleOverload, RuleUnanswered, RuleLostMessage, RuleDuplicateEffect, RuleOverLimit, RuleUnderLimit}

// RuleInfo is a declared rule and its thresholds. Thresholds that are not set are zero.
type RuleInfo struct {
	Rule     string
	Grace    Duration // stale-read: how long an old value may still be served
	Within   Duration // unanswered: the deadline of each request; lost-message: that of all effects, from the last arrival
	Allow    int      // unanswered: how many requests may be shed by throwing
	Queries  int      // overload: the most queries in total, or in any sliding window (Per)
	InFlight int      // overload: the most queries that run or wait at once
	Calls    int      // over-limit: the most calls per user in any sliding window (Per)
	Admitted int      // under-limit: the fewest calls to admit; 0 for all
	Per      Duration // the length of a sliding window
	After    Duration // the warm-up, counted from the start of the run
}

func (r *RuleInfo) fields() []recordField {
	return []recordField{
		{"rule", &r.Rule}, {"grace", &r.Grace}, {"within", &r.Within}, {"allow", &r.Allow}, {"queries", &r.Queries},
		{"in_flight", &r.InFlight}, {"calls", &r.Calls}, {"admitted", &r.Admitted}, {"per", &r.Per}, {"after", &r.After},
	}
}

// TableInfo describes the table in the Start event.
type TableInfo struct {
	ID                 string
	MinQuery, MaxQuery Duration // how long a query runs
	Connections        int      // how many queries run at once
	Queue              int      // how many more can wait
	Rows               []Row
}

func (t *TableInfo) fields() []recordField {
	return []recordField{
		{"id", &t.ID}, {"min_query", &t.MinQuery}, {"max_query", &t.MaxQuery},
		{"connections", &t.Connections}, {"queue", &t.Queue}, {"rows", &t.Rows},
	}
}

// Row is a row of a table. Its Value is never empty, and its Version counts from 1.
type Row struct {
	Key, Value string
	Version    int64
}

func (r *Row) fields() []recordField {
	return []recordField{{"key", &r.Key}, {"value", &r.Value}, {"version", &r.Version}}
}

// HasTraffic reports whether e starts a run with traffic, in which e.Count requests arrive
// from e.Since to e.Arrive, and whose drain period ends at e.Lasts.
// A run with cron resources also sets Lasts, but traffic excludes resources.
func (e *Event) HasTraffic() bool { return e.Kind == Start && e.Lasts > 0 && len(e.Resources) == 0 }

// Declared returns the rule of that name in the Start event e, or nil.
func (e *Event) Declared(rule string) *RuleInfo {
	if i := slices.IndexFunc(e.Rules, func(r RuleInfo) bool { return r.Rule == rule }); i >= 0 {
		return &e.Rules[i]
	}
	return nil
}
