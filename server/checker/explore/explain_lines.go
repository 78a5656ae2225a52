package explore

import (
	"cmp"
	"slices"

	"lockstep/sim/causality"
	"lockstep/sim/invisible"
	"lockstep/sim/redis/resp"
	"lockstep/sim/trace"
	"lockstep/web/text/phrase"
	"lockstep/web/text/words"
)

// explainCommandLine names the line of the program whose command caused the violation that ends
// events, if a command did. Like the other explain functions here, it returns "" if it finds no line.
func explainCommandLine(c phrase.Catalog, events []trace.Event) string {
	cause := latest(events, func(e *trace.Event) bool { return e.Kind != trace.Violation })
	if cause == nil || cause.Kind != trace.Exec {
		return explainAcquireLine(c, events)
	}

	sent := latestSend(events, cause.Msg)
	if sent == nil || sent.Line == 0 || !isProgram(events[0].Clients, sent.From) {
		return ""
	}
	return c.Say("explore.line.command", "who", sent.From, "command", resp.Name(sent.Cmd), "line", sourceLine(sent))
}

// explainReleaseLine names the first line at which a program deleted another client's lock.
func explainReleaseLine(c phrase.Catalog, events []trace.Event) string {
	i := slices.IndexFunc(events, func(e trace.Event) bool {
		return e.Kind == trace.Violation && e.Rule == trace.RuleForeignRelease && isProgram(events[0].Clients, e.Who)
	})
	if i < 0 {
		return ""
	}
	release := &events[i]
	sent := latestSend(events[:i], release.Msg)
	if sent == nil || sent.Line == 0 {
		return ""
	}
	return c.Say("explore.line.release",
		"who", release.Who, "owner", release.With, "command", resp.Name(sent.Cmd), "line", sourceLine(sent))
}

// explainAcquireLine names the line at which a program acquired the lock involved in the
// violation at the last event. If two clients overlap, it describes the earlier one, unless
// either entered the critical section without a lock.
func explainAcquireLine(c phrase.Catalog, events []trace.Event) string {
	if len(events) == 0 {
		return ""
	}
	last := &events[len(events)-1]
	holder := last.Who
	if last.Rule == trace.RuleMutualExclusion || last.Rule == trace.RuleTwoBelievers {
		holder = last.With
	}
	return cmp.Or(
		explainUnlockedLine(c, events, last.Who),
		explainUnlockedLine(c, events, holder),
		explainGrantLine(c, events, holder),
	)
}

// explainUnlockedLine names the line at which a program last entered the critical section, if
// it held no lock at that time. If its request for the lock was refused, it names that line too.
func explainUnlockedLine(c phrase.Catalog, events []trace.Event, who string) string {
	enter := latest(events, func(e *trace.Event) bool { return e.Kind == trace.Enter && e.Who == who })
	if enter == nil || enter.Line == 0 {
		return ""
	}
	if !slices.Contains(causality.UnlockedEntries(causality.Pointers(events)), enter) {
		return ""
	}

	request := refusedRequest(events[:enter.Seq], who)
	if request == nil || request.Line == 0 {
		return c.Say("explore.line.unlocked", "who", who, "line", sourceLine(enter))
	}
	return c.Say("explore.line.refused", "who", who, "line", sourceLine(enter), "request", sourceLine(request))
}

// refusedRequest returns a client's last request for the lock, or nil if it has held the lock since.
func refusedRequest(events []trace.Event, who string) *trace.Event {
	request := latest(events, func(e *trace.Event) bool {
		return e.Kind == trace.Send && e.From == who && e.Purpose == trace.ToAcquire
	})
	if request == nil {
		return nil
	}
	hold := latest(events[request.Seq:], func(e *trace.Event) bool { return e.Kind == trace.Hold && e.Who == who })
	if hold != nil {
		return nil
	}
	return request
}

// explainGrantLine names the line of the command with which a program acquired its lock, or took a
// permit from a semaphore.
func explainGrantLine(c phrase.Catalog, events []trace.Event, who string) string {
	acquired := latest(events, func(e *trace.Event) bool {
		tookPermit := e.Kind == trace.Enter && e.Key != ""
		return e.Who == who && (e.Kind == trace.Hold || tookPermit)
	})
	if acquired == nil || acquired.Line == 0 || !isProgram(events[0].Clients, who) {
		return ""
	}

	key := "explore.line.acquire"
	if acquired.Kind == trace.Enter {
		key = "explore.line.admitted"
	}
	// A lock that is inferred only when the program enters the critical section carries the
	// line of that call, so prefer the command that acquired it.
	at := cmp.Or(acquiringCommand(events, acquired), acquired)
	return c.Say(key, "who", who, "key", invisible.Escape(acquired.Key), "line", sourceLine(at))
}

// acquiringCommand returns the Send event of the command behind a hold or a permit, or nil if there is
// none with a source line.
func acquiringCommand(events []trace.Event, acquired *trace.Event) *trace.Event {
	isLockKey := func(k trace.Key) bool { return k.Name == acquired.Key }
	grant := latest(events[:acquired.Seq], func(e *trace.Event) bool {
		mayGrant := acquired.Kind == trace.Enter || e.Purpose == trace.ToAcquire
		return e.Kind == trace.Exec && e.Who == acquired.Who && mayGrant && slices.ContainsFunc(e.Keys, isLockKey)
	})
	if grant == nil {
		return nil
	}
	return latest(events, func(e *trace.Event) bool { return e.Kind == trace.Send && e.Msg == grant.Msg && e.Line != 0 })
}

// latest returns the last event that matches, or nil.
func latest(events []trace.Event, match func(*trace.Event) bool) *trace.Event {
	for i := len(events) - 1; i >= 0; i-- {
		if match(&events[i]) {
			return &events[i]
		}
	}
	return nil
}

func latestSend(events []trace.Event, msg string) *trace.Event {
	return latest(events, func(e *trace.Event) bool { return e.Kind == trace.Send && e.Msg == msg })
}

func sourceLine(e *trace.Event) string { return words.SourceLine(e.File, e.Line) }

func isProgram(clients []trace.ClientInfo, name string) bool {
	return slices.ContainsFunc(clients, func(c trace.ClientInfo) bool {
		return string(c.ID) == name && c.Lock == trace.LockProgram
	})
}
