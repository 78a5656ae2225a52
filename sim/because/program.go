package because

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/history"
	"lockstep/sim/trace"
)

// leavesKey reports whether the key exists after a command that touched it.
func leavesKey(e *trace.Event, name string) bool {
	return slices.ContainsFunc(e.Keys, func(k trace.Key) bool { return k.Name == name && k.PTTL != trace.Gone })
}

func isCommand(e *trace.Event, names ...string) bool {
	return e.Kind == trace.Exec && len(e.Cmd) > 0 && slices.Contains(names, strings.ToUpper(e.Cmd[0]))
}

func isCounting(e *trace.Event) bool { return isCommand(e, "INCR", "INCRBY", "DECR", "DECRBY") }

// IsCounterStep reports whether a command incremented or decremented a key's value by one.
func IsCounterStep(e *trace.Event, before, after string) bool {
	from, fromErr := strconv.ParseInt(before, 10, 64)
	to, toErr := strconv.ParseInt(after, 10, 64)
	return fromErr == nil && toErr == nil && (to-from == 1 || from-to == 1) &&
		(isCounting(e) || isCommand(e, "EXEC", "EVAL", "EVALSHA") && !slices.Contains(e.Cmd, after))
}

func (s *search) overwritten(holder string, e *trace.Event) {
	s.add(Cause{Kind: Overwritten, Who: holder, With: e.Who, Nodes: []trace.NodeID{e.Node}, Event: e, Gone: e})
}

// sameValue finds an overwrite that left the key unchanged, because two programs set the
// same value on one node.
func (s *search) sameValue(a, b *trace.ClientInfo) {
	lastSet := func(c *trace.ClientInfo) *trace.Event {
		return s.last(func(e *trace.Event) bool {
			return e.Who == string(c.ID) && isCommand(e, "SET", "SETEX", "PSETEX") && e.Reply == "OK" && leavesKey(e, c.Key)
		})
	}
	first, second := lastSet(a), lastSet(b)
	if first == nil || second == nil || first.Who == second.Who || first.Node != second.Node {
		return
	}
	if first.Seq > second.Seq {
		first, second = second, first
	}
	if s.isProgram(second.Who) && !slices.ContainsFunc(second.Cmd, func(arg string) bool { return strings.EqualFold(arg, "NX") }) {
		s.overwritten(first.Who, second)
	}
}

// heldAfter updates the keys that a client holds with one of its events.
func heldAfter(keys []string, e *trace.Event) []string {
	switch e.Kind {
	case trace.Hold:
		return append(keys, e.Key)
	case trace.Release, trace.Lost:
		return slices.DeleteFunc(keys, func(key string) bool { return key == e.Key })
	}
	return keys
}

// UnlockedEntries returns the Enter events of programs that held no lock key at the time, and no
// permit or marker in its place.
func UnlockedEntries(events []*trace.Event) (entries []*trace.Event) {
	held := make(map[string][]string)
	for _, e := range events {
		switch e.Kind {
		case trace.Hold, trace.Release, trace.Lost:
			held[e.Who] = heldAfter(held[e.Who], e)
		case trace.Enter:
			if IsProgram(events[0], e.Who) && len(held[e.Who]) == 0 && e.Key == "" {
				entries = append(entries, e)
			}
		}
	}
	if len(entries) == 0 {
		return nil
	}
	h := history.Read(events)
	return slices.DeleteFunc(entries, func(enter *trace.Event) bool { return hasClaim(h, events[0], enter) })
}

// DroppedSetOption returns the note that a Redis client dropped part of a SET, if one of the
// causes is an overwritten key. The program's author may have meant to send NX.
func DroppedSetOption(events []*trace.Event, causes []Cause) *trace.Event {
	if !slices.ContainsFunc(causes, func(c Cause) bool { return c.Kind == Overwritten }) {
		return nil
	}
	return first(events, func(e *trace.Event) bool {
		note, _ := e.Note()
		return note.Dropped() && strings.HasPrefix(strings.ToLower(note.Call), "set")
	})
}
