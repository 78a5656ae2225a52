package run

import "lockstep/sim/trace"

// Verb is the type of an action.
type Verb uint8

// Verbs. Their values are encoded in links, so add new ones at the end.
const (
	Crash     Verb = iota + 1 // a node, client or sentinel stops immediately
	Restart                   // a crashed process starts again
	Pause                     // a client's whole process is suspended
	Stall                     // a client's worker is suspended, but its timers still fire
	Partition                 // groups of machines cannot reach each other
	Lose                      // a link drops a fraction of its messages
	Slow                      // a link gains latency
	Drop                      // one message is lost
	Delay                     // one message is delayed
	Duplicate                 // one message is delivered twice
	Clock                     // a wall clock jumps, or both clocks change their rate
	Flush                     // a node loses all its keys
	Evict                     // a node evicts one key
	Command                   // a node executes a console command
	Heal                      // link faults are removed
	Terminate                 // a client receives SIGTERM, and SIGKILL after a grace period
	Reject                    // one command or query is answered with an error
)

// DefaultGrace is the grace period of a [Terminate] action that sets none. It matches the
// Kubernetes default.
const DefaultGrace = 30 * trace.Second

// Form is the schema of a verb. The link encoding, the JSON encoding and [Action.Check] all
// use it, so they agree on an action's fields.
type Form struct {
	Name     string
	Of       []Of             // allowed target kinds; empty if the verb has no target
	Required []*Field[Action] // always present
	Optional []*Field[Action] // omitted when zero
	OneOf    []*Field[Action] // exactly one must be set
	AnyOf    []*Field[Action] // at least one must be set
}

var forms = [...]Form{
	Crash:     {Name: trace.WhatCrash, Of: []Of{OfNode, OfClient, OfSentinel}, Optional: fields{fieldData, fieldRestart}},
	Restart:   {Name: trace.WhatRestart, Of: []Of{OfNode, OfClient, OfSentinel}},
	Pause:     {Name: trace.WhatPause, Of: []Of{OfClient}, Required: fields{fieldFor}},
	Stall:     {Name: trace.WhatStall, Of: []Of{OfClient}, Required: fields{fieldFor}},
	Partition: {Name: trace.WhatPartition, Required: fields{fieldCut}, Optional: fields{fieldOneWay}},
	Lose:      {Name: trace.WhatLose, Required: fields{fieldLink, fieldPPM}},
	Slow:      {Name: trace.WhatSlow, Required: fields{fieldLink, fieldBy}},
	Drop:      {Name: trace.WhatDrop, Required: fields{fieldMsg}},
	Delay:     {Name: trace.WhatDelay, Required: fields{fieldMsg, fieldBy}},
	Duplicate: {Name: trace.WhatDuplicate, Required: fields{fieldMsg}},
	Clock:     {Name: trace.WhatClock, Of: []Of{OfNode, OfClient}, OneOf: fields{fieldJump, fieldRate}},
	Flush:     {Name: trace.WhatFlush, Of: []Of{OfNode}},
	Evict:     {Name: trace.WhatEvict, Of: []Of{OfNode}, Required: fields{fieldKey}},
	Command:   {Name: trace.WhatCommand, Of: []Of{OfNode}, Required: fields{fieldArgs}},
	Heal:      {Name: trace.WhatHeal, AnyOf: fields{fieldHealCut, fieldHealSlow, fieldHealLose}},
	Terminate: {Name: trace.WhatTerminate, Of: []Of{OfClient}, Optional: fields{fieldGrace}},
	Reject:    {Name: trace.WhatReject, Required: fields{fieldMsg}},
}

// Fields returns all of the verb's fields except the target, in encoding order.
func (f *Form) Fields() []*Field[Action] {
	var all []*Field[Action]
	for _, list := range [...][]*Field[Action]{f.Required, f.Optional, f.OneOf, f.AnyOf} {
		all = append(all, list...)
	}
	return all
}

// Form returns the schema of v, which must be valid.
func (v Verb) Form() *Form { return &forms[v] }

// Valid reports whether v is a defined verb.
func (v Verb) Valid() bool { return v >= Crash && int(v) < len(forms) }

// String returns the verb's JSON name.
func (v Verb) String() string {
	if v.Valid() {
		return forms[v].Name
	}
	return "unknown"
}

// VerbNamed looks up a verb by its JSON name.
func VerbNamed(name string) (Verb, bool) {
	for v := Crash; v.Valid(); v++ {
		if forms[v].Name == name {
			return v, true
		}
	}
	return 0, false
}
