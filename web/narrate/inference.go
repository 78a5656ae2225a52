package narrate

import (
	"slices"

	"lockstep/sim/trace"
)

// programEntry narrates an entry that overlaps another task of the same program, or that
// joins other readers. It returns "" for any other.
func (t teller) programEntry() string {
	e := t.e
	c := t.st.Client(trace.ClientID(e.Who))
	if c == nil || e.Kind != trace.Enter {
		return ""
	}
	conflicts := func(open *trace.Event) bool { return open.Resource == e.Resource && !e.SharesWith(open) }
	nested := func(open *trace.Event) bool { return open.Resource == e.Resource && open.Task == e.Task }
	if slices.ContainsFunc(c.Sections, conflicts) && !slices.ContainsFunc(c.Sections, nested) {
		return t.c.Say("event.enter.task", "who", e.Who, "resource", e.Resource)
	}
	others := t.inside(e.Who, e.Resource)
	excluded := func(name string) bool {
		open := t.st.Client(trace.ClientID(name)).Sections
		return len(open) == 0 || slices.ContainsFunc(open, conflicts)
	}
	if len(others) == 0 || slices.ContainsFunc(others, excluded) {
		return ""
	}
	return t.c.Say("event.enter.shared", "who", e.Who, "resource", e.Resource, "others", t.list(others))
}

// lockKey returns the key that a program's lock command is about: the client's lock key,
// unless the command touches only others.
func (t teller) lockKey() string {
	key, keys := t.st.Client(trace.ClientID(t.e.Who)).Key, t.e.Keys
	if len(keys) == 0 || slices.ContainsFunc(keys, func(k trace.Key) bool { return k.Name == key }) {
		return key
	}
	return keys[0].Name
}
