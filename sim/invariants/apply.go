package invariants

import (
	"slices"

	"lockstep/sim/trace"
)

// apply updates the view with the current event.
func (v *view) apply(e *trace.Event) {
	v.applyKeys(e)
	if v.who != nil {
		v.inside.Apply(e, nil)
	}
	switch e.Kind {
	case trace.Start:
		v.start(e)
	case trace.Exec:
		if v.who != nil && v.node != nil {
			v.who.noteRefusal(e)
		}
	case trace.Expire, trace.Replicate: // these change only keys
	case trace.Promote, trace.Demote:
		v.changeRole(e)
	case trace.Read, trace.Write:
		v.applyAccess(e)
	case trace.Fault:
		if v.who != nil && e.What == trace.WhatCrash && tookEffect(e) {
			v.crash(v.who)
		}
	case trace.Heal:
		v.heal(e)
	case trace.ClockSet:
		v.setClock(e)
	default:
		if v.who != nil {
			v.applyClient(v.who, e)
		}
	}
	v.ticks.observe(v, e)
	v.seq++
}

func (v *view) start(e *trace.Event) {
	v.nodes, v.shards = make([]node, len(e.Nodes)), trace.ShardsOf(e.Nodes)
	for i := range e.Nodes {
		n := &v.nodes[i]
		n.info, n.role, n.rate = &e.Nodes[i], e.Nodes[i].Role, trace.Million
		n.shard, n.keys = v.shards.OfNode(i), v.keys.Node(n.info.ID)
		if n.role == trace.RolePrimary {
			v.setPrimary(n)
		}
		if n.role == trace.RoleConsensus && v.service == nil {
			v.service = n
		}
	}
	v.clients = make([]client, len(e.Clients))
	for i := range e.Clients {
		v.clients[i] = client{info: &e.Clients[i], set: e.LockSetOf(&e.Clients[i]), index: i, rate: trace.Million, quorum: 1, tenure: noIndex}
		if e.Clients[i].Lock == trace.LockRedlock {
			v.clients[i].quorum = countDistinct(e.Clients[i].Nodes)/2 + 1
		}
	}
	v.resources = make([]resource, len(e.Resources))
	for i := range e.Resources {
		v.resources[i] = newResource(&e.Resources[i])
		v.resources[i].capacity = e.CapacityOf(e.Resources[i].ID)
	}
}

// countDistinct returns the number of distinct nodes in list.
func countDistinct(list []trace.NodeID) (n int) {
	for i := range list {
		if !slices.Contains(list[:i], list[i]) {
			n++
		}
	}
	return n
}

func (v *view) applyClient(c *client, e *trace.Event) {
	if c.isProgram() {
		c.updateInferredLock()
		c.trackExit(e)
	}
	switch e.Kind {
	case trace.Phase:
		if e.Activity == "" {
			c.setPhase(e)
		}
		if e.Phase == trace.PhaseAsk {
			c.attemptSeq = v.seq
		}
	case trace.Send:
		v.send(c, e)
	case trace.Timeout:
		if e.Purpose == trace.ToAcquire || e.Purpose == trace.ToRelease {
			c.timedOut = append(c.timedOut, e.Msg)
		}
	case trace.Decide:
		if e.Need > 0 {
			c.quorum = e.Need
		}
		if e.Activity == "" {
			c.expiredGrantEnd = 0
			if e.OK && e.Validity <= 0 {
				c.expiredGrantEnd = v.now(c).Add(c.info.TTL)
			}
		}
	case trace.Hold:
		v.beginTenure(c, e)
	case trace.Extend:
		v.extend(c, e)
	case trace.Lost, trace.Release:
		v.endTenure(c, e.Key)
	case trace.Enter:
		if c.tenure != noIndex {
			v.tenures[c.tenure].enterSeq = v.seq
		}
	}
}

// setPhase records a Phase event of the client's worker.
func (c *client) setPhase(e *trace.Event) {
	c.phase = e.Phase
	if e.Attempt != 0 && e.Attempt != c.attempt {
		c.attempt, c.timedOut = e.Attempt, c.timedOut[:0]
	}
}

func (v *view) send(c *client, e *trace.Event) {
	if len(e.Cmd) == 0 {
		return
	}
	switch e.Purpose {
	case trace.ToAcquire:
		c.acquire.begin(e.Msg, v.now(c))
		if c.info.Lock == trace.LockConsensus || c.info.Fence == trace.FenceAtomic {
			c.fenceSeq = v.seq // the fencing token comes with the lock
		}
	case trace.ToExtend:
		c.extend.begin(e.Msg, v.now(c))
	case trace.ToNumber:
		c.fenceSeq = v.seq
	case trace.ToWrite:
		v.writes = append(v.writes, sentWrite{e.Msg, c.tenure})
	}
}

// begin records the time of a call's first message.
func (q *callStart) begin(msg string, now trace.Local) {
	if name := callName(msg); name != q.name {
		*q = callStart{name, now}
	}
}

func (v *view) changeRole(e *trace.Event) {
	switch n := v.node; {
	case n == nil:
	case e.Kind == trace.Demote:
		n.role = trace.RoleReplica
	default:
		n.role = trace.RolePrimary
		v.setPrimary(n)
	}
}

// crash resets the state of a client that has crashed.
func (v *view) crash(c *client) {
	v.endTenures(c)
	c.down = true
	c.phase, c.acquire, c.extend, c.fenceSeq = "", callStart{}, callStart{}, 0
}

func (v *view) heal(e *trace.Event) {
	if v.who != nil && e.What == trace.WhatRestart {
		v.who.down = false
	}
}

func (v *view) setClock(e *trace.Event) {
	if c := v.who; c != nil {
		c.clocks.Set(e.T, e.Offset, e.Rate)
		c.rate = min(c.rate, e.Rate)
	}
	if n := v.node; n != nil && n.role != trace.RoleConsensus {
		// The consensus service has its own time, so its members' clocks are ignored.
		both := trace.Clocks{Wall: n.wall}
		both.Set(e.T, e.Offset, e.Rate)
		n.wall, n.rate = both.Wall, max(n.rate, e.Rate)
	}
}

// tookEffect reports whether a Fault or Heal event was applied. One that was not has the reason in Why.
func tookEffect(e *trace.Event) bool { return e.Why == "" }
