package drivergen

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"lockstep/server/javascript/vocabulary"
	"lockstep/sim/analysis/history"
	"lockstep/sim/filter"
	"lockstep/sim/redis/resp"
	"lockstep/sim/trace"
)

// immediate is the time within which a command still belongs to the call that preceded it.
const immediate = 100 * trace.Millisecond

// observer fills in a trial from a history.
type observer struct {
	*trial
	*history.History
	holder  string
	reports map[string]*trace.Event // the holder's first report of each kind
	section *history.Section        // the holder's first, or nil
	grant   *history.Effect         // what gave it the key, or nil
}

// report is a line that a trial's driver logs with driver.report(event, value).
type report struct {
	Event string // such as "ready" or "result"
	shape
}

// observe summarizes the trace of a trial run.
func observe(events []trace.Event) *trial {
	o := &observer{trial: &trial{}, History: history.New(), reports: make(map[string]*trace.Event)}
	for i := range events {
		o.Add(&events[i])
		for _, client := range events[i].Clients {
			o.dialed = max(o.dialed, len(client.Nodes))
		}
	}
	o.dropSetupWrites(events)

	// Each step uses what the earlier ones found.
	o.findHolder()
	o.readSections()
	o.readRivalWrites()
	o.readMessages(events)
	o.readCommands()
	o.readLease()
	return o.trial
}

// dropSetupWrites forgets the keys that clients use only before their first call, such as a key that
// tests the connection. The function under test did not write them.
func (o *observer) dropSetupWrites(events []trace.Event) {
	ready := make(map[string]*trace.Event) // by client
	for i := range events {
		if e := &events[i]; isReadyReport(e) {
			ready[e.Who] = cmp.Or(ready[e.Who], e)
		}
	}

	used := make(map[string]bool)
	for _, f := range o.Effects {
		if f.Command != nil && (ready[f.Who] == nil || f.Seq > ready[f.Who].Seq) {
			used[f.After.Name] = true
		}
	}

	o.Effects = slices.DeleteFunc(o.Effects, func(f *history.Effect) bool { return !used[f.After.Name] })
	o.Holds = slices.DeleteFunc(o.Holds, func(h *history.Hold) bool { return !used[h.Start.Key] })
}

// isReadyReport reports whether an event marks the end of a driver's setup.
func isReadyReport(e *trace.Event) bool {
	if e.Kind != trace.Log || e.What != "report" {
		return false
	}
	var r struct{ Event string }
	return json.Unmarshal([]byte(e.Detail), &r) == nil && r.Event == "ready"
}

// firstWrite returns the first change that a client made to the key that it is seen to hold, or
// else to any key.
func (o *observer) firstWrite(who string) *history.Effect {
	if f := o.writeAfterQueue(who); f != nil {
		return f
	}

	heldKey := ""
	if hold := filter.First(o.Holds, func(h *history.Hold) bool { return h.Start.Who == who }); hold != nil {
		heldKey = hold.Start.Key
	}

	var first *history.Effect
	for _, f := range o.Effects {
		if f.Command == nil || f.Who != who || !f.Stored() {
			continue
		}
		if f.After.Name == heldKey {
			return f
		}
		// A counter for fencing tokens or statistics has no TTL, and often comes first.
		if first == nil || (heldKey == "" && first.After.Persistent() && isAnotherLease(f, first)) {
			first = f
		}
	}
	return first
}

// writeAfterQueue returns the SET NX of a fair lock, or nil. Its client joins a queue before that
// command, and leaves the queue next.
func (o *observer) writeAfterQueue(who string) *history.Effect {
	var queue string
	var write *history.Effect
	for _, f := range o.Effects {
		if f.Command == nil || f.Who != who {
			continue
		}
		switch key := f.After.Name; {
		case queue == "" && f.Stored() && history.IsCollection(f.After.Value):
			queue = key
		case queue != "" && write == nil && f.Stored() && key != queue && resp.HasOption(f.Cmd, "NX"):
			write = f
		case write != nil && key == queue && f.Changed():
			return write
		case write != nil && key == write.After.Name && f.Deleted():
			return nil // the key only guarded the collection
		}
	}
	return nil
}

func isAnotherLease(f, earlier *history.Effect) bool {
	return !f.After.Persistent() && f.After.Name != earlier.After.Name
}

// findHolder decides which client is the holder, and which of its writes acquired the lock.
func (o *observer) findHolder() {
	isWrite := func(f *history.Effect) bool { return f.Command != nil && f.Stored() }
	o.holder = "A"
	if write := filter.First(o.Effects, isWrite); write != nil {
		o.holder = write.Who
	} else if len(o.Sections) > 0 {
		o.holder = o.Sections[0].Enter.Who
	}

	o.grant = o.firstWrite(o.holder)
	if o.grant != nil {
		o.key = o.grant.After.Name
		o.acquired = positionOf(o.grant.Command.Sent)
	}
}

// readSections records who entered the critical section, and whether two clients were in it at once.
func (o *observer) readSections() {
	for i, s := range o.Sections {
		if s.Enter.Who != o.holder {
			o.rivalEntered = true
		} else if o.section == nil {
			o.section = s
			o.entered = true
		}

		stillOpen := func(earlier *history.Section) bool { return earlier.End == nil || earlier.End.Seq > s.Enter.Seq }
		o.overlapped = o.overlapped || slices.ContainsFunc(o.Sections[:i], stillOpen)
	}
}

// readRivalWrites records whether the rival changed the holder's key, or used a key of its own.
func (o *observer) readRivalWrites() {
	if o.grant == nil {
		return
	}
	if lease := o.grant.Lease; lease != nil {
		o.rivalJoined = len(lease.Joins) > 0 || lease.End != nil && lease.End.Verb == history.Replaced
	}

	rival := map[string]string{"A": "B", "B": "A"}[o.holder]
	write := o.firstWrite(rival)
	if write == nil || write.After.Name == o.key {
		return
	}
	keptOutByKey := !o.overlapped && slices.ContainsFunc(o.Effects, func(f *history.Effect) bool {
		return f.Who == rival && f.After.Name == o.key && !f.Changed()
	})
	o.keysDiffer = !keptOutByKey
}

// readMessages records the failures, exits and log lines of both clients.
func (o *observer) readMessages(events []trace.Event) {
	for i := range events {
		switch e := &events[i]; e.Kind {
		case trace.Failure:
			o.readFailure(e)
		case trace.Phase:
			if e.Who != o.holder && (e.Phase == trace.PhaseGaveUp || e.Phase == trace.PhaseDone) {
				o.rivalExited = true
			}
		case trace.Log:
			o.readLog(e)
		}
	}
}

func (o *observer) readFailure(e *trace.Event) {
	failure := diagnostic{positionOf(e), e.Detail}
	if missingValueError.MatchString(e.Detail) {
		o.needed = cmp.Or(o.needed, new(failure))
		o.metStandIn = true
	}
	if e.What == trace.FailException && (e.Who == o.holder || o.section == nil) {
		o.failure = cmp.Or(o.failure, new(failure))
	}
}

// readLog records a note of the runtime, an error that the program logged, or a report of the driver.
func (o *observer) readLog(e *trace.Event) {
	if note, ok := e.Note(); ok {
		o.readNote(e, note)
		return
	}

	switch {
	case e.What == "error" && e.Who == o.holder:
		firstLine, _, _ := strings.Cut(e.Detail, "\n")
		o.errors = append(o.errors, diagnostic{positionOf(e), firstLine})
	case e.What == "error":
		o.rivalThrew = true
	case e.What == "report":
		var r report
		if json.Unmarshal([]byte(e.Detail), &r) != nil {
			return
		}
		if e.Who == o.holder {
			o.readHolderReport(e, r)
		} else {
			o.readRivalReport(e, r)
		}
	}
}

func (o *observer) readNote(e *trace.Event, note trace.Note) {
	if note.Kind == trace.NoteReplaced || note.Kind == trace.NoteSkipped {
		o.metStandIn = true
	}

	byHolder := e.Who == o.holder
	switch {
	case note.Kind == trace.NoteDefault && note.Call == "undefined":
		o.defaulted = appendNew(o.defaulted, note.Subject)
	case note.Dropped():
		o.dropped = append(o.dropped, misusedCall{positionOf(e), note})
	case byHolder && note.Kind == trace.NoteUnset:
		o.unset = append(o.unset, note.Subject)
	case byHolder && note.Kind == trace.NoteSkipped && o.reports["ready"] != nil:
		early := o.section == nil || e.Seq < o.section.Enter.Seq
		o.skipped = append(o.skipped, skippedCall{diagnostic{positionOf(e), note.Subject}, early})
	}
}

func (o *observer) readHolderReport(e *trace.Event, r report) {
	o.reports[r.Event] = cmp.Or(o.reports[r.Event], e)
	switch r.Event {
	case "result":
		o.result.add(r.shape)
	case "callback":
		o.callback.add(r.shape)
	case "second":
		o.second.add(r.shape)
	case "renewed":
		o.renewed.add(r.shape)
	case "admitted":
		o.admitted, _ = strconv.Atoi(r.Text)
	case "unsent":
		o.unsent = cmp.Or(o.unsent, &diagnostic{positionOf(e), r.Text})
	}
}

// readRivalReport records a result that the rival got while the holder had the key.
func (o *observer) readRivalReport(e *trace.Event, r report) {
	if r.Event != "result" || o.grant == nil {
		return
	}
	if lease := o.grant.Lease; lease != nil && lease.Covers(e) {
		o.rivalResult.add(r.shape)
		o.rivalRefused = lease.Grant(e.Who) == nil
	}
}

// readCommands records the holder's commands that used a key or failed.
func (o *observer) readCommands() {
	var errorReplies []diagnostic
	for _, c := range o.Commands {
		if c.Who != o.holder || c.Ran == nil {
			continue
		}

		message, isError := strings.CutPrefix(c.Ran.Reply, "(error) ")
		failed := isError && !strings.HasPrefix(message, "NOSCRIPT")
		if failed {
			errorReplies = append(errorReplies, diagnostic{positionOf(c.Sent), message})
			if o.rejected == nil {
				o.rejected = c.Ran.Cmd
			}
			if o.reports["ready"] == nil && c.Sent.File != trace.ProgramFile {
				continue // an imported file sent the command while loading, so the lock has not been called
			}
		} else if len(c.Effects) == 0 {
			continue
		}
		if o.commands == 0 && o.grant != nil {
			o.unconditional = c == o.grant.Command && overwrites(c.Ran.Cmd)
		}
		o.commands++

		afterWork := o.section != nil && o.section.End != nil && c.Ran.Seq > o.section.End.Seq
		o.sentLater = o.sentLater || afterWork
		if afterWork && slices.Contains(c.Ran.Cmd, o.key) {
			o.touched = true
			o.presented = o.presented || history.Presents(c.Args, o.grant.After.Value)
		}
		for _, f := range c.Effects {
			o.readEffect(f, afterWork)
		}
	}
	o.errors = append(errorReplies, o.errors...)
}

// readEffect records which key and node one of the holder's commands used.
func (o *observer) readEffect(f *history.Effect, afterWork bool) {
	key := f.After.Name
	o.keys = appendNew(o.keys, key)
	o.usedKey = o.usedKey || (afterWork && key == o.key)
	if key == o.key && f.Stored() {
		o.nodes = appendNew(o.nodes, f.Node)
	}
	if key != o.key && !afterWork && f.Created() && f.After.Value == "1" {
		o.counters = append(o.counters, key)
	}
	if o.grant != nil && f.Seq < o.grant.Seq && f.Stored() && history.IsCollection(f.After.Value) {
		o.entries += f.After.Value
	}
}

// readLease follows the holder's effects on its key: first those that acquire the lock, and then those
// that renew and release it.
func (o *observer) readLease() {
	if o.grant == nil {
		return
	}
	start := o.reports["result"] // from here on, the holder believes that it has the lock
	if o.section != nil {
		start = o.section.Enter
	}

	exists := false   // the key existed at the start
	released := false // an effect after the start gave the key up
	for _, f := range o.Effects {
		if f.Command == nil || f.Who != o.holder || f.After.Name != o.key || f.Seq < o.grant.Seq {
			continue
		}

		acquiring := start == nil || f.Seq < start.Seq
		if acquiring && f.After.Exists {
			exists = true
			o.value = f.After.Value
			o.ttl = f.PTTL
			o.shared = o.shared || history.IsCollection(o.value) || f.Counted || history.IsCounting(f.Cmd)
		}
		if o.followsRenewalCall(f) && f.After.Exists && !o.shared && f.After.Value != o.value {
			o.rewritten = true
		}

		switch {
		case acquiring && f.Deleted():
			exists = false
			o.released = true
			o.releasedEarly = true
		case !acquiring && !released:
			released = o.readHeldEffect(f)
		}
	}

	o.held = exists && start != nil
	if exists && !released { // any deletion came between two tries
		o.released = false
		o.releasedEarly = false
	}
	// A list of permits is gone when its last one is taken, and returns with the release.
	if !exists && o.section != nil && o.shared {
		o.held = true
		o.releasedEarly = false
	}
}

// readHeldEffect records an effect on the key of a lock that is held, and reports whether it is the release.
func (o *observer) readHeldEffect(f *history.Effect) bool {
	working := o.section != nil && (o.section.End == nil || f.Seq < o.section.End.Seq)
	driverRenews := o.reports["renewing"] != nil
	change := f.TTLChange()

	setsTTL := change != history.TTLKept && change != history.TTLRemoved || f.InPlace()
	lasts := f.PTTL > immediate || driverRenews
	extends := f.After.Exists && f.Step == 0 && lasts && setsTTL
	o.overwritten = o.overwritten || extends && overwrites(f.Cmd)
	if extends && o.followsRenewalCall(f) {
		o.extendedTo = f.PTTL
		return false
	}
	if extends && (working || driverRenews || change == history.TTLExtended) {
		o.renews = true
		return false
	}

	if f.Step != 0 && history.IsCounting(f.Cmd) && slices.Equal(f.Cmd, o.grant.Cmd) {
		return false // counting again is no release
	}
	changesAfterWork := !working && (f.Step != 0 || (f.Modified() && !o.shared))
	if f.Deleted() || change == history.TTLShortened || changesAfterWork {
		o.released = true
		o.releasedEarly = working
		return true
	}
	return false
}

// overwrites reports whether a command replaces a key's value, whatever that was.
func overwrites(command []string) bool {
	return vocabulary.Command(command[0]).Has(vocabulary.Overwrites) && !resp.HasOption(command, "NX")
}

// followsRenewalCall reports whether an effect came right after the driver called a function that may
// renew the lock.
func (o *observer) followsRenewalCall(f *history.Effect) bool {
	call := o.reports["renewing"]
	return call != nil && f.Seq > call.Seq && f.T.Sub(call.T) < immediate
}
