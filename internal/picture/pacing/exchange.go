package pacing

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/trace"
)

// A call is a request and its reply. Either is nil if the trace does not have it.
type call struct{ request, reply *Flight }

// An exchange is one command that a machine sends to one or more others at once.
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

func isReply(msg string) bool { return strings.Contains(msg, "<") }

func requestName(msg string) string { return strings.Replace(msg, "<", ">", 1) }

// send records a Send event. It also returns the exchange that the event opens, if any.
func (m *messages) send(e *trace.Event) (f *Flight, opened *exchange) {
	f = &Flight{Event: e, Owner: e.From, IsReply: isReply(e.Msg), End: Never, Decided: Never, Slow: true}
	name := requestName(e.Msg)
	if f.IsReply {
		f.Owner = e.To
		if c := m.calls[name]; c != nil && c.reply == nil {
			c.reply = f
			return f, nil
		}
	}
	if original, _, isCopy := strings.Cut(name, "+"); isCopy && !f.IsReply && m.flight(original) != nil {
		f.Twin = m.flight(original)
		f.Twin.Twin = f
	}
	c := &call{request: f}
	if f.IsReply { // a duplicate, or a message to a subscriber
		c = &call{reply: f}
	}
	m.calls[name] = c
	if n := len(m.exchanges); n == 0 || !m.exchanges[n-1].includes(e) {
		opened = &exchange{Event: e}
		m.exchanges = append(m.exchanges, opened)
	}
	x := m.exchanges[len(m.exchanges)-1]
	x.calls = append(x.calls, c)
	return f, opened
}

// flight returns the message with a name, or nil.
func (m *messages) flight(name string) *Flight {
	switch c := m.calls[requestName(name)]; {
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
