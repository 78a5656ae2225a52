package picturetest

import (
	"strconv"

	"lockstep/sim/trace"
)

// Builder builds a trace event by event, so that picture tests depend on the trace format
// and not on the simulator.
type Builder struct{ Events []trace.Event }

const (
	ms  = trace.Time(trace.Millisecond)
	sec = trace.Time(trace.Second)
)

const LockKey = "lock:invoice:42"

func (s *Builder) Add(t trace.Time, e trace.Event) {
	e.T, e.Seq = t, len(s.Events)
	s.Events = append(s.Events, e)
}

// NewTrace starts a trace with nodes n1, n2, ... and Redlock clients A, B, ...
func NewTrace(nodes, clients int) *Builder {
	var e trace.Event
	var ids []trace.NodeID
	for i := range nodes {
		e.Nodes = append(e.Nodes, trace.NodeInfo{ID: node(i + 1)})
		ids = append(ids, node(i+1))
	}
	for i := range clients {
		id := trace.ClientID(string(rune('A' + i)))
		e.Clients = append(e.Clients, trace.ClientInfo{ID: id, Lock: "redlock", Key: LockKey, TTL: 10 * trace.Second, Nodes: ids})
	}
	e.Kind, e.Resources = trace.Start, []trace.ResourceInfo{{ID: "invoice-42"}}
	s := new(Builder)
	s.Add(0, e)
	return s
}

func node(i int) trace.NodeID { return trace.NodeID("n" + strconv.Itoa(i)) }

func token(who string, attempt int) string {
	return map[string]string{"A": "a7f3", "B": "b41e"}[who] + who + strconv.Itoa(attempt)
}

func Message(who string, attempt int, step string, n int, reply bool) string {
	return trace.MsgName{Client: trace.ClientID(who), Attempt: attempt, Step: step, Node: node(n), Reply: reply}.String()
}

func (s *Builder) Phase(t trace.Time, who, phase string, attempt int, lasts trace.Duration) {
	s.Add(t, trace.Event{Kind: trace.Phase, Who: who, Phase: phase, Attempt: attempt, Lasts: lasts})
}

func (s *Builder) fault(t trace.Time, what, who, data string, lasts trace.Duration) {
	s.Add(t, trace.Event{Kind: trace.Fault, What: what, Who: who, By: "scenario", Data: data, Lasts: lasts})
}

// stepPurposes maps the step in a message's name to its purpose.
var stepPurposes = map[string]trace.Purpose{"set": trace.ToAcquire, "del": trace.ToRelease}

// successReplies maps a step to the reply that means success.
var successReplies = map[string]string{"set": "OK", "del": "(integer) 1"}

// Request sends a request that arrives at the given time, or never if that is 0.
func (s *Builder) Request(t trace.Time, who string, attempt int, step string, n int, arrive trace.Time) {
	cmd := []string{"SET", LockKey, token(who, attempt), "NX", "PX", "10000"}
	if step == "del" {
		cmd = []string{"EVAL", "if ... then ... end", "1", LockKey, token(who, attempt)}
	}
	s.Add(t, trace.Event{
		Kind: trace.Send, Msg: Message(who, attempt, step, n, false), From: who, To: string(node(n)), Cmd: cmd, Arrive: arrive,
		Purpose: stepPurposes[step],
	})
}

// serve delivers and executes a request and sends the reply. A positive ttl sets the key;
// otherwise a "del" step deletes it.
func (s *Builder) serve(t trace.Time, who string, attempt int, step string, n int, reply string, ttl trace.Duration, arrive trace.Time) {
	name := Message(who, attempt, step, n, false)
	s.Add(t, trace.Event{Kind: trace.Deliver, Msg: name, Who: string(node(n))})
	e := trace.Event{
		Kind: trace.Exec, Node: node(n), Msg: name, Who: who, Cmd: []string{"..."}, Reply: reply,
		Purpose: stepPurposes[step], OK: reply == successReplies[step],
	}
	switch {
	case ttl > 0:
		e.Keys = []trace.Key{{Name: LockKey, Value: token(who, attempt), PTTL: ttl}}
	case step == "del":
		e.Keys = []trace.Key{{Name: LockKey, PTTL: trace.Gone}}
	}
	s.Add(t, e)
	s.Add(t, trace.Event{
		Kind: trace.Send, Msg: Message(who, attempt, step, n, true), From: string(node(n)), To: who, Reply: reply, Arrive: arrive,
		Purpose: stepPurposes[step], OK: reply == successReplies[step],
	})
}

func (s *Builder) deliverReply(t trace.Time, who string, attempt int, step string, n int) {
	s.Add(t, trace.Event{Kind: trace.Deliver, Msg: Message(who, attempt, step, n, true), Who: who})
}

func (s *Builder) Drop(t trace.Time, msg, at, why, by string) {
	s.Add(t, trace.Event{Kind: trace.Drop, Msg: msg, Who: at, Why: why, By: by})
}

func (s *Builder) Timeout(t trace.Time, who string, attempt, n int) {
	s.Add(t, trace.Event{Kind: trace.Timeout, Msg: Message(who, attempt, "set", n, false), Who: who, Purpose: trace.ToAcquire})
}

func (s *Builder) Decide(t trace.Time, who string, attempt int, why string, need int, acks ...int) {
	e := trace.Event{Kind: trace.Decide, Who: who, Attempt: attempt, Need: need, OK: why == "held", Why: why}
	for _, n := range acks {
		e.Acks = append(e.Acks, node(n))
	}
	s.Add(t, e)
}

func (s *Builder) hold(t trace.Time, who string, attempt int, validity trace.Duration) {
	now := trace.Local(t)
	s.Add(t, trace.Event{Kind: trace.Hold, Who: who, Key: LockKey, Token: token(who, attempt), Until: now.Add(validity), At: trace.ReadAt(now)})
}

func (s *Builder) enter(t trace.Time, who string) {
	s.Add(t, trace.Event{Kind: trace.Enter, Who: who, Resource: "invoice-42"})
}

func (s *Builder) leave(t trace.Time, who string) {
	s.Add(t, trace.Event{Kind: trace.Leave, Who: who, Resource: "invoice-42"})
}

// acquire adds a complete 6 ms attempt on n nodes, starting at t. The nodes in wins reply OK
// and the others (nil).
func (s *Builder) acquire(t trace.Time, who string, attempt, n int, wins ...int) {
	s.Phase(t, who, "read-clock", attempt, 0)
	s.Phase(t, who, "ask", attempt, 0)
	for i := 1; i <= n; i++ {
		s.Request(t, who, attempt, "set", i, t+2*ms)
	}
	won := func(i int) bool {
		for _, w := range wins {
			if w == i {
				return true
			}
		}
		return false
	}
	for i := 1; i <= n; i++ {
		reply, ttl := "OK", 10*trace.Second
		if !won(i) {
			reply, ttl = "(nil)", 0
		}
		s.serve(t+2*ms, who, attempt, "set", i, reply, ttl, t+5*ms)
	}
	for i := 1; i <= n; i++ {
		s.deliverReply(t+5*ms, who, attempt, "set", i)
	}
	s.Phase(t+5*ms, who, "read-clock-again", attempt, 0)
	s.Phase(t+5*ms, who, "count", attempt, 0)
	if len(wins) > n/2 {
		s.Decide(t+5*ms, who, attempt, "held", n/2+1, wins...)
		s.hold(t+5*ms, who, attempt, 9893*trace.Millisecond)
		s.Phase(t+6*ms, who, "work", attempt, 0)
		s.enter(t+6*ms, who)
	} else {
		s.Decide(t+5*ms, who, attempt, "no majority", n/2+1, wins...)
	}
}
