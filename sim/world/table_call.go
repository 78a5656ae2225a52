package world

import "lockstep/sim/trace"

// A tableCall is a query on its way through the network and the table. Each query has its own
// pooled connection, so a delayed query does not hold up the client's other queries.
type tableCall struct {
	Query
	table   *table
	client  *activity
	name    trace.MsgName
	request int
	line    int
	done    func(QueryResult)

	clientIncarnation, tableIncarnation int
	arrived                             trace.Time
	completion                          *timer
}

func (c *tableCall) event(kind trace.Kind) trace.Event {
	return trace.Event{
		Kind: kind, Who: c.client.p.name, Resource: c.table.name, Msg: c.name.String(),
		Request: c.request, Op: c.Op, Key: c.Key, Value: c.Value.Text,
	}
}

func (c *tableCall) send() {
	c.transmit(&message{name: c.name, from: c.client.p, to: c.table, incarnation: anyIncarnation}, &transmission{
		describe: func(e *trace.Event) {
			e.Cmd, e.At, e.File, e.Line = c.command(), trace.ReadAt(c.client.p.lockClock()), c.client.file, c.line
		},
		receive: func() { c.table.accept(c) },
	})
}

func (c *tableCall) reply(result QueryResult) {
	if c.table.incarnation != c.tableIncarnation {
		c.fail("ECONNRESET")
		return
	}
	name := c.name
	name.Reply = true
	c.transmit(&message{name: name, from: c.table, to: c.client.p, incarnation: c.clientIncarnation}, &transmission{
		describe: func(e *trace.Event) { e.Reply, e.OK = result.text(c.Op), result.Error == "" && result.Refusal == "" },
		receive:  func() { c.done(result) },
	})
}

// fail reports a connection error to the client, after the link's shortest latency.
func (c *tableCall) fail(code string) {
	w := c.table.w
	w.after(w.config.Network.link(c.table.name, c.client.p.name).Min, func() { c.done(QueryResult{Error: code}) })
}

func (c *tableCall) transmit(m *message, t *transmission) {
	m.id, m.purpose, m.payload = m.name.String(), trace.ToQuery, t
	t.call, t.first = c, m
	c.table.w.send(m)
}

// A transmission is a query or its reply. As over TCP, it is received once, and sent again if lost.
type transmission struct {
	describe func(*trace.Event)
	receive  func()

	call    *tableCall
	first   *message
	settled bool // it was received, or retransmission was given up
	retry   *timer
	retries int
}

func (t *transmission) describeSend(_ *message, e *trace.Event) {
	e.Request = t.call.request
	t.describe(e)
}

func (t *transmission) deliver(*world, *message) {
	if !t.settled {
		t.settled = true
		t.receive()
	}
}

func (t *transmission) lost() {
	c, isReply := t.call, t.first.name.Reply
	w := c.table.w
	if t.settled || t.retry != nil {
		return
	}
	if !isReply && c.table.down && !w.faultOn(t.first).cut {
		w.after(0, func() { c.table.refuse(c) }) // report it after the Drop event
		t.giveUp("ECONNREFUSED")
		return
	}
	t.retry = w.after(min(initialRTO<<t.retries, maxRTO), func() {
		switch t.retry = nil; {
		case t.settled || !c.client.alive:
		case isReply && c.table.incarnation != c.tableIncarnation:
			t.giveUp("ECONNRESET")
		case t.retries == maxRetries:
			t.giveUp("ETIMEDOUT")
		default:
			t.retries++
			w.duplicate(t.first)
		}
	})
}

func (t *transmission) giveUp(code string) {
	t.settled = true
	t.call.fail(code)
}
