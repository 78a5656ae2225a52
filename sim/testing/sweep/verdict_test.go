//go:build long

package sweep_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/resource"
	"lockstep/sim/trace"
)

// checkVerdict compares the verdict with a naive recomputation from the events.
func checkVerdict(events []trace.Event) error {
	end := &events[len(events)-1]
	want := trace.VerdictOK
	switch {
	case damaged(events):
		want = trace.VerdictBroken
	case end.Verdict == trace.VerdictIncomplete && end.Why != trace.EndNothingLeft:
		return nil
	case overlapped(events) || refused(events):
		want = trace.VerdictGuarded
	case stuck(events), violated(events, trace.RuleDeadlock), end.Verdict == trace.VerdictStuck && metOrphan(events):
		want = trace.VerdictStuck
	}
	if end.Verdict != want {
		return fmt.Errorf("verdict = %s, want %s", end.Verdict, want)
	}
	return nil
}

func applied(e *trace.Event) bool {
	return e.Kind == trace.Write && e.OK && e.Why != trace.WhyDoneAlready
}

// damaged reports whether there was a double charge, an oversell, a double sale or a lost update.
func damaged(events []trace.Event) bool {
	for _, r := range events[0].Resources {
		var writes []*trace.Event
		for i := range events {
			if applied(&events[i]) && events[i].Resource == r.ID {
				writes = append(writes, &events[i])
			}
		}
		stock, _ := strconv.Atoi(r.Value)
		switch {
		case r.Kind == resource.Ledger.String():
			if len(writes) > 1 {
				return true
			}
			continue
		case r.Kind == resource.Stock.String() && len(writes) > stock:
			return true
		case r.Guard == resource.ConditionalUpdate.String():
			requests := make(map[string]bool)
			for _, w := range writes {
				requests[original(w.Msg)] = true
			}
			if len(requests) < len(writes) {
				return true
			}
			continue
		}
		for i, w := range writes {
			// Each write creates the next version, starting at 1.
			for _, overwritten := range writes[min(i, versionRead(events, w)):i] {
				if overwritten.Who != w.Who {
					return true
				}
			}
		}
	}
	return false
}

// versionRead returns the version on which a write is based: that of the first reply to the
// writer's latest read before the write was sent. A client reads once per attempt.
func versionRead(events []trace.Event, w *trace.Event) int {
	version := 0
	seen := make(map[trace.MsgName]bool)
	replies := make(map[string]string)
	for i := range events {
		e := &events[i]
		m, _ := trace.ParseMsg(e.Msg)
		if e.Kind == trace.Send && e.Msg == original(w.Msg) {
			break
		}
		if string(m.Client) != w.Who || !m.Reply || string(m.Node) != w.Resource {
			continue
		}
		switch {
		case e.Kind == trace.Send && e.Purpose == trace.ToRead:
			replies[e.Msg] = e.Reply
		case e.Kind == trace.Deliver && replies[e.Msg] != "" && !seen[m.Question()]:
			seen[m.Question()] = true
			text, _, _ := strings.Cut(replies[e.Msg], " ")
			version, _ = strconv.Atoi(text)
		}
	}
	return version
}

// original returns a message's name without its duplicate number.
func original(msg string) string {
	m, _ := trace.ParseMsg(msg)
	m.Copy = 0
	return m.String()
}

// refused reports whether a write or the token of a read was rejected, or a late write was
// ignored as already done.
func refused(events []trace.Event) bool {
	for i := range events {
		e := &events[i]
		if e.Kind == trace.Read && (e.Why == trace.WhyStaleNumber || e.Why == trace.WhyAnothers) {
			return true
		}
		if e.Kind != trace.Write {
			continue
		}
		if !e.OK || !applied(e) && e.Msg == original(e.Msg) && otherEnteredSince(events, i) {
			return true
		}
	}
	return false
}

// overlapped reports whether a client entered the critical section while another was in it, or
// before another's write arrived.
func overlapped(events []trace.Event) bool {
	var s occupancy
	for i := range events {
		e := &events[i]
		if e.Kind == trace.Enter && s[e.Who] == nil {
			for _, resources := range s {
				if slices.Contains(resources, e.Resource) {
					return true
				}
			}
		}
		s.apply(e)
		if applied(e) && otherEnteredSince(events, i) {
			return true
		}
	}
	return false
}

// otherEnteredSince reports whether another client entered between the writer's entry and the
// write at the given index.
func otherEnteredSince(events []trace.Event, write int) bool {
	w := &events[write]
	others := false
	sent := false
	for i := range events[:write] {
		e := &events[i]
		switch {
		case e.Kind == trace.Send && e.Msg == original(w.Msg):
			sent = true
		case e.Kind == trace.Enter && e.Resource == w.Resource && e.Who != w.Who:
			others = true
		case e.Kind == trace.Enter && e.Resource == w.Resource && !sent:
			others = false
		}
	}
	return others
}

// occupancy maps each client to the resources it has entered, once per entry.
type occupancy map[string][]string

func (s *occupancy) apply(e *trace.Event) {
	if *s == nil {
		*s = make(occupancy)
	}
	resources := (*s)[e.Who]
	switch {
	case e.Kind == trace.Enter:
		resources = append(resources, e.Resource)
	case e.Kind == trace.Leave && slices.Contains(resources, e.Resource):
		i := slices.Index(resources, e.Resource)
		resources = slices.Delete(resources, i, i+1)
	case e.Kind == trace.Fault && e.What == trace.WhatCrash && e.Why == "":
		resources = nil
	}
	if (*s)[e.Who] = resources; len(resources) == 0 {
		delete(*s, e.Who)
	}
}

// eraseLeave removes a client's exit from the critical section.
func eraseLeave(events []trace.Event) bool {
	return mutateFirst(events, func(e *trace.Event) bool {
		found := e.Kind == trace.Leave
		if found {
			e.Kind = trace.Phase
		}
		return found
	})
}
