package stepper

import (
	"slices"
	"strconv"

	"lockstep/sim/trace"
	"lockstep/web/text/words"
)

// Opening returns the time at which a prepared run opens: that of the last event before the instant
// of its first fault, or 0 if it has none.
func Opening(events []*trace.Event) trace.Time {
	fault := firstFault(events)
	for i := fault - 1; i >= 0; i-- {
		if events[i].T < events[fault].T {
			return events[i].T
		}
	}
	return 0
}

// firstFault returns the index of a run's first fault, or -1. A fault at time 0 does not count if it is the
// scenario's, because that only sets the stage, as a partition does that keeps a client from two nodes.
func firstFault(events []*trace.Event) int {
	return slices.IndexFunc(events, func(e *trace.Event) bool {
		return e.Kind == trace.Fault && (e.T > 0 || e.By != trace.ByScenario)
	})
}

// markBeforeFaults sets BeforeFaults in the waypoints up to the first fault.
func markBeforeFaults(points []Waypoint, events []*trace.Event) {
	fault := firstFault(events)
	for i := range points {
		points[i].BeforeFaults = fault < 0 || points[i].Seq < fault
	}
}

// opensAtRead reports whether e, which delivers the reply to c's read, is the [Opening] of a run whose scenario
// has a fault, and that reply is an unpaid invoice.
func (b *builder) opensAtRead(c *client, e *trace.Event) bool {
	fault := firstFault(b.events)
	if fault < 0 || b.events[fault].By != trace.ByScenario || e.T != Opening(b.events) {
		return false
	}
	resource := b.state.Resource(c.Resource)
	return resource != nil && resource.Last != nil && resource.Last.Value == "unpaid"
}

// introduceHolder makes the last waypoint sum up what c has done. The visitor has seen none of the earlier captions.
func (b *builder) introduceHolder(c *client) {
	who := string(c.ID)
	w := b.last()
	votes := c.attempt.granted
	cutOff := b.cutOffAtStart(c)
	args := []string{"who", who, "n", strconv.Itoa(votes), "of", strconv.Itoa(len(c.Nodes)), "nodes", words.List(b.phrases, cutOff)}
	partitioned := len(cutOff) > 0 && votes+len(cutOff) == len(c.Nodes)
	switch {
	case partitioned && c.check != nil:
		w.Lead = b.phrases.Say("step.opening.partition.fenced", append(args, "token", c.check.token)...)
	case partitioned:
		w.Lead = b.phrases.Say("step.opening.partition", args...)
	case c.check != nil:
		w.Lead = b.phrases.Say("step.opening.fenced", "who", who, "n", c.check.token)
	case votes < len(c.Nodes):
		w.Lead = b.phrases.Say("step.opening.partial", args...)
	default:
		w.Lead = b.phrases.Say("step.opening", "who", who)
	}
	w.Result = b.phrases.Say("step.press")
}

// cutOffAtStart returns the nodes that a partition separates from c when the run begins.
func (b *builder) cutOffAtStart(c *client) (nodes []string) {
	for _, node := range c.Nodes {
		link := trace.LinkName(string(c.ID), string(node))
		cuts := func(e *trace.Event) bool {
			return e.T == 0 && e.What == trace.WhatPartition && slices.Contains(e.Links, link)
		}
		if slices.ContainsFunc(b.events, cuts) {
			nodes = append(nodes, string(node))
		}
	}
	return nodes
}
