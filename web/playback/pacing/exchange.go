package pacing

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/trace"
)

// A call is a request and its reply. Either is nil if the trace does not have it.
type call struct{ request, reply *Flight }

// An exchange is one command that a machine sends to one or more others at once, such as Redlock's SET
// to five nodes.
type exchange struct {
	*trace.Event // its first Send
	calls        []*call
	repeats      int  // how often the sender has just had the same outcome
	cleanup      bool // a release after an attempt that failed
}

// messages holds a trace's messages, by exchange.
type messages struct {
	calls     map[string]*call // by the name of the request
	exchanges []*exchange
}

// isReply reads a message's direction from its name, which has ">" in a request and "<" in the reply.
func isReply(msg string) bool { return strings.Contains(msg, "<") }

// send records a Send event. It also returns the exchange that the event opens, if any.
func (m *messages) send(e *trace.Event) (f *Flight, opened *exchange) {
	// A message counts as slow until link finds its landing.
	f = &Flight{Event: e, Owner: e.From, IsReply: isReply(e.Msg), End: Never, Decided: Never, Slow: true}
	name := trace.RequestMsg(e.Msg)
	if !f.IsReply {
		m.linkTwin(f)
		return f, m.addCall(name, &call{request: f}, e)
	}

	f.Owner = e.To
	if c := m.calls[name]; c != nil && c.reply == nil {
		c.reply = f
		f.Counterpart = c.request
		c.request.Counterpart = f
		return f, nil
	}
	return f, m.addCall(name, &call{reply: f}, e) // a duplicate, or a message to a subscriber
}

// linkTwin ties a request that the network has duplicated to the original, whose name precedes the "+" in its own.
func (m *messages) linkTwin(f *Flight) {
	name, _, isCopy := strings.Cut(f.Msg, "+")
	if !isCopy {
		return
	}
	if original := m.flight(name); original != nil {
		f.Twin = original
		original.Twin = f
	}
}

// addCall adds a call to the latest exchange if that includes its Send event. Otherwise it opens an
// exchange, and returns it.
func (m *messages) addCall(name string, c *call, send *trace.Event) (opened *exchange) {
	m.calls[name] = c
	if n := len(m.exchanges); n == 0 || !m.exchanges[n-1].includes(send) {
		opened = &exchange{Event: send}
		m.exchanges = append(m.exchanges, opened)
	}

	x := m.exchanges[len(m.exchanges)-1]
	x.calls = append(x.calls, c)
	return opened
}

// flight returns the message with a name, or nil.
func (m *messages) flight(name string) *Flight {
	switch c := m.calls[trace.RequestMsg(name)]; {
	case c == nil:
		return nil
	case isReply(name):
		return c.reply
	default:
		return c.request
	}
}

func (x *exchange) includes(send *trace.Event) bool {
	together := x.T == send.T && x.From == send.From && x.Purpose == send.Purpose
	return together && len(x.Cmd) > 0 && slices.Equal(x.Cmd, send.Cmd)
}

// subject identifies the exchanges that would be retries of x.
func (x *exchange) subject() string {
	return string(x.Purpose) + " " + x.To + " " + strings.Join(x.Cmd[:min(len(x.Cmd), 2)], " ")
}

// outcome is equal for two exchanges with one subject if they would look the same.
func (x *exchange) outcome() (outcome string) {
	for _, c := range x.calls {
		switch {
		case c.reply == nil || c.reply.Lost:
			outcome += "lost"
		case x.Purpose == trace.ToAcquire || x.Purpose == trace.ToExtend:
			outcome += strconv.FormatBool(c.reply.OK) // a refusal may carry the remaining TTL
		default:
			outcome += c.reply.Reply + strings.Join(x.Cmd, " ")
		}
	}
	return outcome
}

func (c *call) succeeded() bool { return c.reply != nil && c.reply.OK }
