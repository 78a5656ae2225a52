package run

import "lockstep/sim/trace"

// Action is a fault or console command, applied at a fixed time or after an event. Scenario
// faults use the same type. [Verb.Form] lists the fields that each verb uses; the others must
// be zero.
type Action struct {
	At    trace.Time     // ignored if When is set
	When  *Trigger       // the triggering event; nil for a timed action
	After trace.Duration // delay after the triggering event

	Verb   Verb
	Of     Of     // the kind of Target
	Target string // a node, client or sentinel

	Data    Data           // crash: whether the node keeps its keys
	Restart trace.Duration // crash: downtime; 0 to stay down
	For     trace.Duration // pause, stall: duration in true time
	Grace   trace.Duration // terminate: from SIGTERM to SIGKILL; 0 for DefaultGrace

	Cut    [][]string // partition: two or more groups that cannot reach each other
	OneWay bool       // partition: drop only messages from the first group

	Link [2]string      // lose, slow: sender and receiver; one direction only
	PPM  int64          // lose: messages lost per million
	By   trace.Duration // slow, delay: added latency
	Msg  string         // drop, delay, duplicate, reject: the message name

	Jump trace.Duration // clock: wall-clock step, backward if negative
	Rate int64          // clock: new rate in parts per million; 0 to keep the rate

	Key  string   // evict: the key to remove
	Args []string // command: its name and arguments, which may be binary

	Heal Healing // heal: the link faults to remove
}

// Of is the kind of process that an action targets.
type Of uint8

// Target kinds.
const (
	OfNode Of = iota
	OfClient
	OfSentinel
)

// Data selects whether a crashed node keeps its keys.
type Data uint8

// Values of [Action.Data].
const (
	DataPolicy Data = iota // follow the node's persistence policy
	DataKeep
	DataLose
)

// Healing selects the link faults that a [Heal] action removes.
type Healing struct {
	Cut  HealCut
	Slow HealLink
	Lose HealLink
}

// HealCut selects the partitions to heal: none, all, or the links between the given groups.
// Those links heal in both directions, whichever partition cut them. Links within a group are
// unaffected.
type HealCut struct {
	All bool
	Cut [][]string
}

// HealLink selects the links to heal: none, all, or one, named as in the original fault.
type HealLink struct {
	All  bool
	Link [2]string
}

// HealAll removes every link fault.
var HealAll = Healing{Cut: HealCut{All: true}, Slow: HealLink{All: true}, Lose: HealLink{All: true}}

// IsAll reports whether h removes every link fault.
func (h *Healing) IsAll() bool { return h.Cut.All && h.Slow.All && h.Lose.All }

var dataNames = [...]string{DataPolicy: trace.DataPolicy, DataKeep: trace.DataKeep, DataLose: trace.DataLose}

// String returns policy, keep or lose.
func (d Data) String() string {
	if int(d) < len(dataNames) {
		return dataNames[d]
	}
	return "unknown"
}

var targetKindNames = [...]string{OfNode: "node", OfClient: "client", OfSentinel: "sentinel"}

// String returns node, client or sentinel.
func (o Of) String() string {
	if int(o) < len(targetKindNames) {
		return targetKindNames[o]
	}
	return "unknown"
}
