package trace

// An Event is one entry of a trace. The table in kind.go lists the fields that each kind
// uses; the others stay zero and are not encoded.
type Event struct {
	Kind Kind
	Seq  int     // from 0, without gaps
	T    Time    // true time
	At   Reading // the local clock reading of the client or node, if it was read

	Who      string // a client, a node, or Operator
	Activity string // the client's background task, such as its watchdog; empty for the worker
	Phase    string // a Phase constant
	Attempt  int    // the number of the attempt to acquire the lock, from 1

	// File and Line locate the running source line. The hash omits them, so editing
	// source does not change it.
	File string
	Line int

	Msg    string   // a message's name, such as A/1/set>n3
	From   string   // a message's sender; for Replicate, Promote and Demote, the old or new primary
	To     string   // a message's recipient
	Cmd    []string // a request's command
	Reply  string   // a reply, in redis-cli's format
	Arrive Time     // when the message will arrive; 0 if it will be lost

	// Purpose classifies a request and the Exec, reply and Timeout that follow from it.
	// On the Exec and the reply, OK means that the request succeeded.
	Purpose Purpose

	Node NodeID
	Key  string
	Keys []Key // the resulting state of the keys that a command touched

	Acks     []NodeID // the nodes that replied OK
	Need     int      // the quorum
	Elapsed  Duration // the time that the attempt took, by the client's clock
	Drift    Duration // the safety margin for clock drift
	Validity Duration // TTL - Elapsed - Drift; some locks do not subtract Elapsed
	OK       bool
	Why      string // the reason, usually a Why constant

	Token string
	Until Local // when the client believes that the lock expires, by its own clock; for Start, when clients stop repeating
	Fence int64 // fencing token; 0 for none

	// Task distinguishes overlapping critical sections of one program: 0 for the first,
	// then 2, 3 and so on. Shared marks a section that only reads, under a Key that
	// admits several clients.
	Task   int
	Shared bool

	// Request numbers a request, from 1 in order of arrival. On a Send, Query or Result it
	// is the request whose handler issued the command, or 0.
	Request int
	Count   int // for Start, the number of requests; for a Violation, the observed count

	Resource string
	Op       string
	Value    string
	Votes    []string // the sentinels that agreed
	Version  int64    // the number of writes applied to the resource, including this one
	Base     int64    // the version that the writer had read

	What  string   // the kind of fault, such as WhatCrash
	Links []string // directed links, as LinkName writes them
	PPM   int64    // a link's loss rate, in parts per million
	By    string   // the cause: ByScenario, or ByAction and the action's number
	Data  string   // for a node's crash: DataKeep, DataLose or DataPolicy
	Lasts Duration // the length of a pause or delay (true time) or of a wait (the client's clock)

	Offset Duration // a clock's offset from true time
	Rate   int64    // a clock's rate, in parts per million

	Rule     string
	Detail   string
	With     string // the other client involved in a violation
	Since    Time   // when the violating condition began
	Promised bool   // the algorithm guarantees this rule under the run's faults

	Discarded bool // a reply arrived after its client library had failed the command

	Run        string // the run's link encoding, without its engine version
	Engine     string
	Nodes      []NodeInfo
	Clients    []ClientInfo
	Resources  []ResourceInfo
	LockSets   []LockSet         // listed only for clients with several resources
	Capacities []Capacity        // listed only for resources that have a capacity
	Priorities []ReplicaPriority // listed only if a node has a priority other than the default
	Tables     []TableInfo       // at most one
	Rules      []RuleInfo        // the rules that a scenario with traffic declares

	Verdict string
	Hash    string
}

// Operator is the value of Event.Who for a command that a user typed at a node.
const Operator = "operator"

// Reading is an optional clock reading. Local is valid only if Read is true.
type Reading struct {
	Local Local
	Read  bool
}

// ReadAt returns a valid Reading of l.
func ReadAt(l Local) Reading { return Reading{Local: l, Read: true} }
