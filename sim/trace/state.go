package trace

import (
	"slices"
	"strings"
)

// State is the world at one instant, computed from the events so far. It holds both what
// the nodes store and what each client believes. The zero State precedes the Start event.
type State struct {
	T         Time // the time of the last event
	Seq       int  // how many events were applied
	Nodes     []NodeState
	Clients   []ClientState
	Resources []ResourceState
	Messages  []Message   // the messages in flight, plus the latest lost one per link and purpose
	Links     []LinkState // only links with a fault
	Broken    []Event     // the violations so far
	Stopped   *Event      // the End event, or nil
	Last      *Event      // the event applied last

	// History lists, oldest first, the events that still matter after their effect on the state is
	// gone: the start, reads and writes, lock ownership, expiries and faults.
	History []*Event

	Requests []RequestState // all requests that have arrived, in order of number
	Tables   []TableState   // at most one
}

// NodeState is a node at one instant.
type NodeState struct {
	NodeInfo       // the current role and primary
	Clock    Clock // the wall clock, which expires keys
	Down     bool
	Since    Time   // when it went down
	Data     string // while down: DataKeep, DataLose or DataPolicy
	Keys     []HeldKey
	Ghosts   []Ghost
	Doubters []NodeID // the sentinels that consider it down (SDOWN)
	Agreed   bool     // a quorum of sentinels considers it down (ODOWN)
	Promoted Time     // when it was made the primary; 0 if it was not
	By       NodeID   // the sentinel that promoted it
}

// HeldKey is a key stored on a node.
type HeldKey struct {
	Name    string
	Value   string
	Owner   string   // who set it: a client, or Operator
	Set     Time     // when it got its current value
	Stays   bool     // it has no TTL
	Dies    Local    // the first instant at which it is expired, by the node's clock
	Granted Duration // its TTL when it was last set or renewed
}

// A Ghost is a key that has expired or been deleted while its owner still believes that
// it holds the lock.
type Ghost struct {
	Name  string
	Value string
	Owner string
	At    Time
	Why   string // GhostExpired, GhostLost or GhostDeleted
}

// ClientState is a client at one instant.
type ClientState struct {
	ClientInfo
	Clock     Clock // the clock that its lock uses
	WallClock Clock // its wall clock, even if its lock does not use it
	Phase     string
	Since     Time     // when the phase began
	Waits     Duration // the phase's duration, if known
	PhaseWhy  string   // the reason for the phase, such as WhySubscribed
	Attempt   int
	File      string  // the running source file
	Line      int     // 0 before it starts, after it ends and while it is down
	Votes     []Vote  // each node's vote in this attempt, in the order of State.Nodes
	OKs       int     // OK replies in this attempt, including repeats from one node
	Count     *Event  // this attempt's Decide event, or nil
	Belief    *Belief // nil unless it believes that it holds a lock
	Inside    bool    // in the critical section
	Paused    bool
	PausedAt  Time // when the pause began
	Returns   Time // when the pause ends
	Stalled   bool // the worker is blocked, but the watchdog runs
	StallAt   Time // when the stall began
	Recovers  Time // when the stall ends
	Down      bool
	DownAt    Time
	Others    []ActivityState // its background tasks
	Failure   *Event          // its program's Failure event, or nil
	Sections  []*Event        // for a program: the Enter events of its open critical sections

	pendingVotes []MsgName // acquire requests that still await a reply
	otherBeliefs []Belief  // the remaining locks of a program that holds several keys
}

// ActivityState is a client's background task, such as its watchdog.
type ActivityState struct {
	Name  string
	Phase string
	Since Time
	Waits Duration
	File  string
	Line  int
}

// ResourceState is a resource at one instant. Its Value is the current one.
type ResourceState struct {
	ResourceInfo
	Version int64  // the number of writes applied
	Fence   int64  // the highest fencing token that it has issued or seen
	Last    *Event // its latest Read or Write event
}

// LinkState holds the faults on a directed link.
type LinkState struct {
	From, To string
	Cut      bool
	PPM      int64    // additional loss, in parts per million
	Slow     Duration // additional latency
}

// Vote is the status of a client's acquire request to one node in the current attempt.
type Vote uint8

// The votes.
const (
	NotAsked Vote = iota
	Asked
	Granted
	Refused
	NoAnswer
)

// Belief is a client's view of its lock, which may be wrong: the client believes that it holds the
// key until a deadline on its own clock.
type Belief struct {
	Key   string
	Token string
	From  Local // when it was acquired or last renewed, by the client's clock
	Until Local
	Since Time
	Fence int64
}

// Message is a message that is in flight or was lost.
type Message struct {
	Name    string
	From    string
	To      string
	Purpose Purpose
	Cmd     []string // a request's command
	Reply   string   // a reply's text
	OK      bool     // for a reply: the request succeeded
	Sent    Time
	Arrive  Time // 0 if it will be lost
	Lost    bool
	LostAt  Time
	Why     string
	By      string // what caused the loss; empty if it was random
}

// IsReply reports whether m is a reply rather than a request.
func (m *Message) IsReply() bool { return len(m.Cmd) == 0 }

// Fold returns the state after all events of a run up to and including t.
func Fold(events []Event, t Time) *State {
	s := &State{}
	for i := range events {
		if events[i].T > t {
			break
		}
		s.Apply(&events[i])
	}
	return s
}

// Node returns the node of that name, or nil.
func (s *State) Node(id NodeID) *NodeState {
	for i := range s.Nodes {
		if s.Nodes[i].ID == id {
			return &s.Nodes[i]
		}
	}
	return nil
}

// Client returns the client of that name, or nil.
func (s *State) Client(id ClientID) *ClientState {
	for i := range s.Clients {
		if s.Clients[i].ID == id {
			return &s.Clients[i]
		}
	}
	return nil
}

// Resource returns the resource of that name, or nil.
func (s *State) Resource(id string) *ResourceState {
	for i := range s.Resources {
		if s.Resources[i].ID == id {
			return &s.Resources[i]
		}
	}
	return nil
}

// Link returns the state of a directed link. Without a fault, only From and To are set.
func (s *State) Link(from, to string) LinkState {
	for _, l := range s.Links {
		if l.From == from && l.To == to {
			return l
		}
	}
	return LinkState{From: from, To: to}
}

// Message returns the named entry of s.Messages, or nil.
func (s *State) Message(name string) *Message {
	if i := s.messageIndex(name); i >= 0 {
		return &s.Messages[i]
	}
	return nil
}

// messageIndex returns the index of the named message, or -1. Names are unique.
func (s *State) messageIndex(name string) int {
	for i := range s.Messages {
		if s.Messages[i].Name == name {
			return i
		}
	}
	return -1
}

// Awaits reports whether the client is still waiting for the named reply to an acquire
// request. It is false for a duplicate.
func (c *ClientState) Awaits(reply string) bool {
	name, ok := ParseMsg(reply)
	if !ok || !name.Reply {
		return false
	}
	name.Reply = false
	return slices.Contains(c.pendingVotes, name)
}

// Key returns the key of that name, or nil.
func (n *NodeState) Key(name string) *HeldKey {
	for i := range n.Keys {
		if n.Keys[i].Name == name {
			return &n.Keys[i]
		}
	}
	return nil
}

// Left returns the key's remaining TTL at true time t, by the node's clock.
func (n *NodeState) Left(k *HeldKey, t Time) Duration { return k.Dies.Sub(n.Clock.At(t)) }

// True reports, for each node in order, whether the node confirms the client's belief: it
// is up and has the key with the client's token. It returns nil if the client has no
// belief.
func (s *State) True(c *ClientState) []bool {
	if c.Belief == nil {
		return nil
	}
	held := make([]bool, len(s.Nodes))
	for i := range s.Nodes {
		k := s.Nodes[i].Key(c.Belief.Key)
		held[i] = k != nil && !s.Nodes[i].Down && k.Holds(c.Belief.Token)
	}
	return held
}

// Holds reports whether the key is held under token. See [HoldsToken].
func (k *HeldKey) Holds(token string) bool { return HoldsToken(k.Value, token) }

// HoldsToken reports whether a key's value shows that token holds it: the value equals
// the token, contains it (as a reentrant lock's hash does), or is a counter semaphore
// with holders.
func HoldsToken(value, token string) bool {
	return value == token || (token == CounterToken && countsHolders(value)) || (len(token) >= minTokenLength && strings.Contains(value, token))
}

// minTokenLength is the length of a generated token. A shorter string could occur in an
// unrelated value by chance.
const minTokenLength = 16
