package world

import (
	"slices"
	"strings"

	"lockstep/sim/trace"
)

// programTimeout stands in for a program's request timeout when its waits are judged.
// Twice this covers one TCP retransmission.
const programTimeout = 150 * trace.Millisecond

// programs is the state shared by the programs of a run. What it infers may correct
// earlier events, so such a run is hashed at its end.
type programs struct {
	started []*Program
	failed  bool

	nodeAddresses, sentinelAddresses []string // in order of first use

	keys     trace.State // the keys on every node, before the current event
	scripts  map[string]trace.Purpose
	commands map[trace.MsgName]*programCommand
	sending  *programCommand
}

// HasProgram reports whether any client runs a program.
func (c *Config) HasProgram() bool {
	for i := range c.Clients {
		if c.Clients[i].Program != "" {
			return true
		}
	}
	return false
}

// newPrograms returns nil for a world without programs.
func newPrograms(c *Config) *programs {
	if !c.HasProgram() {
		return nil
	}
	return &programs{scripts: make(map[string]trace.Purpose), commands: make(map[trace.MsgName]*programCommand)}
}

// observe labels an event that has just been appended, if it concerns a program's command.
func (s *programs) observe(e *trace.Event) {
	if e.Kind == trace.Send || e.Kind == trace.Exec {
		s.label(e)
	}
	if e.Kind != trace.Send && e.Kind != trace.Deliver {
		s.keys.Apply(e)
	}
}

func (s *programs) label(e *trace.Event) {
	name, _ := trace.ParseMsg(e.Msg)
	reply := name.Reply
	name.Reply, name.Copy = false, 0
	if s.sending != nil {
		s.commands[name] = s.sending
	}
	c := s.commands[name]
	if c == nil {
		return
	}
	c.events = append(c.events, e.Seq)
	e.Purpose = c.purpose
	if e.Kind == trace.Exec {
		s.executed(c, e)
	} else if !reply {
		e.Line = c.line // also for a retransmission
		return
	}
	if c.purpose == trace.ToAcquire || c.purpose == trace.ToExtend || c.purpose == trace.ToRelease {
		e.OK = c.key.Name != ""
	}
}

// executed infers the purpose of a command from what it did to keys.
func (s *programs) executed(c *programCommand, e *trace.Event) {
	node, p := s.keys.Node(e.Node), c.program
	if e.Reply == "QUEUED" {
		c.relabel("") // EXEC will have the effect
	}
	if c.purpose == trace.ToAcquire && !p.lock.held {
		// Of the keys that a script creates, the lock is the one with a TTL, not a counter.
		isLease := func(key trace.Key) bool { return key.PTTL > 0 && node.Key(key.Name) == nil }
		named := slices.ContainsFunc(e.Keys, func(key trace.Key) bool { return key.Name == p.info.Key && key.PTTL > 0 })
		if i := slices.IndexFunc(e.Keys, isLease); i >= 0 && !named {
			p.info.Key = e.Keys[i].Name
		}
	}
	for _, key := range e.Keys {
		before, gone := node.Key(key.Name), key.PTTL == trace.Gone
		var effect trace.Purpose
		switch {
		case before == nil && gone:
			continue
		case gone:
			effect = trace.ToRelease
		case before == nil || before.Value != key.Value && before.Owner != e.Who:
			effect = trace.ToAcquire
		case c.name == "set" && e.Reply == "OK" && !p.lock.held: // even if the value is the same
			effect = trace.ToAcquire
		case key.PTTL > 0 && (before.Stays || node.Left(before, e.T) != key.PTTL):
			effect = trace.ToExtend
		default:
			continue
		}
		if key.Name == p.info.Key && (c.purpose != "" || p.lock.held || p.lock.trying) {
			c.key = key
			c.relabel(effect)
			return
		}
		// A key with a TTL, or named like a lock, may turn out to be the lock.
		if c.purpose == "" && !gone && (key.PTTL > 0 || c.key.Name == "" && strings.Contains(strings.ToLower(key.Name), "lock")) {
			c.key = key
		}
	}
}

func (c *programCommand) relabel(purpose trace.Purpose) {
	w := c.program.w
	c.purpose = purpose
	for _, seq := range c.events {
		w.events[seq].Purpose = purpose
	}
	if _, known := w.programs.scripts[c.script]; !known && c.script != "" {
		w.programs.scripts[c.script] = purpose
	}
}
