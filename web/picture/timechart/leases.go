package timechart

import (
	"cmp"
	"slices"

	"lockstep/sim/analysis/history"
	"lockstep/sim/trace"
)

// readLease draws one lock key on one node, from its creation to its end: a bar with the badges of
// the clients that it was granted to, a label such as "10 s TTL", and its renewals.
func (l *lockLanes) readLease(lease *history.Lease) {
	row := l.leaseRow(lease)
	if row < 0 {
		return
	}

	b := l.addBar(row, l.client(lease.Owner), lease.Start.T, leaseEnd(lease), keyBar)
	for _, grant := range lease.Grants() {
		if who := l.client(grant.Who); who != nobody && !slices.Contains(b.badges, who) {
			b.badges = append(b.badges, who)
			b.knownAt = max(b.knownAt, grant.T)
		}
	}
	switch {
	case lease.Origin != nil:
		l.labelCopy(b, lease)
	case !l.inDatabase():
		l.labelTTL(b, lease)
	case trace.Pooled(lease.Start.After.Value):
		b.texts = []string{l.say("pooled"), l.say("pooled.short")}
	}

	for _, f := range lease.TTLs {
		if f.Purpose == trace.ToExtend {
			l.readRenewal(b, lease, f)
		}
	}
	if l.rows[row].narrow {
		l.readLeftover(lease, row)
	}

	if set := firstTTL(lease); !set.After.Persistent() && lease == l.leases[0] {
		l.addMoment("ttl", row, set.T.Add(set.PTTL)).optional = true
	}
	if lease.Origin != nil {
		l.addMoment("copy", row, lease.Start.T)
	}
	if lease.End != nil {
		l.readLeaseEnd(lease, row)
	}
}

// firstTTL returns the effect that gave a key its first TTL, or its creation if it never had one.
func firstTTL(lease *history.Lease) *history.Effect {
	if lease.Start.After.Persistent() && len(lease.TTLs) > 1 { // SETNX, then EXPIRE
		return lease.TTLs[1]
	}
	return lease.Start
}

// labelCopy labels a replica's key if the owner's WAIT has confirmed it.
func (l *lockLanes) labelCopy(b *bar, lease *history.Lease) {
	wait := l.next(lease.Origin.Start.Event, func(e *trace.Event) bool {
		return e.Kind == trace.Exec && e.Purpose == trace.ToConfirm && e.Who == lease.Owner
	})
	if wait != nil && wait.OK && b.from <= wait.T {
		b.texts = []string{l.say("confirmed"), "WAIT OK"}
		b.knownAt = max(b.knownAt, wait.T)
	}
}

// labelTTL labels a key with its TTL, or with the lack of one.
func (l *lockLanes) labelTTL(b *bar, lease *history.Lease) {
	set := firstTTL(lease)
	crash := l.crashAfter(lease.Start.Event, lease.Owner)
	outlivesOwner := crash < b.to

	if set.After.Persistent() {
		b.texts = l.noTTLTexts()
		acquired := l.next(lease.Start.Event, func(e *trace.Event) bool {
			return e.Who == lease.Owner && (e.Kind == trace.Hold || e.Kind == trace.Enter)
		})
		if outlivesOwner && crash < timeOf(acquired) {
			l.addNote(b.row, crash, fault, l.say("crash.before-ttl")).below = true
		}
		return
	}
	if n := len(lease.TTLs); n > 1 && lease.TTLs[n-1].After.Persistent() { // a later command removed the TTL
		b.texts = l.noTTLTexts()
		b.knownAt = max(b.knownAt, lease.TTLs[n-1].T)
		return
	}

	ttl := l.duration(set.TTL())
	b.texts = []string{l.say("ttl", "time", ttl), ttl}
	b.repeated = lease != l.leases[0]
	if outlivesOwner && expires(lease) {
		b.texts = slices.Insert(b.texts, 0, l.say("left-behind", "time", ttl))
		b.knownAt = max(b.knownAt, crash)
	}
}

func (c *Chart) noTTLTexts() []string {
	return []string{c.words.Say("scene.slot.no-ttl"), c.words.Say("scene.no-ttl")}
}

// readRenewal draws the effect f, which extends the key of bar b.
func (l *lockLanes) readRenewal(b *bar, lease *history.Lease, f *history.Effect) {
	by := l.client(f.Who)
	byAnother := f.Kind == trace.Exec && by != nobody && b.who != nobody && by != b.who

	switch {
	case f.Before.Value != f.After.Value: // a reentrant lock counts its holds
		l.addMark(b.row, nobody, f.T, flagMark, "")
		l.addNote(b.row, f.T, plain, l.say("reenters", "who", f.Who)).centered = true

	case byAnother && len(b.badges) <= 1:
		l.readForeignRenewal(lease, f, b.row)
		b.ttls = lease.TTLs

	case l.keeps(lease, f.T):
		expiry := trace.Duration(f.T) + f.TTL()
		l.addMark(b.row, b.who, f.T, tickMark, "")
		l.addNote(b.row, f.T, plain, l.say("kept-until", "time", l.duration(expiry))).below = true

	default:
		b.ttls = lease.TTLs
		l.addMark(b.row, b.who, f.T, tickMark, "")
		if l.last().Verdict == trace.VerdictStuck && l.suffers(lease.Owner, trace.WhatStall, f.T) {
			l.addNote(b.row, f.T, bad, l.say("renewed.stuck")).below = true
		} else {
			l.addNote(b.row, f.T, plain, l.say("renewed.to", "time", l.duration(f.TTL())), l.say("renewed")).centerBelow()
		}
	}
}

// readLeaseEnd says how a key ended, if that matters to a client.
func (l *lockLanes) readLeaseEnd(lease *history.Lease, row int) {
	end := lease.End
	if end.Kind == trace.Demote || (end.Kind == trace.Replicate && end.Why != "") {
		n := l.addNote(row, end.T, fault, l.say("synced"), l.say("synced.short"))
		n.centered = true
		n.aside = true // the new primary already lacked the key
		return
	}
	if lease.Origin != nil || (row > 0 && !l.rows[row].narrow) {
		return
	}

	sections := l.history.Sections
	workFollows := len(sections) > 0 && sections[len(sections)-1].Enter.T >= end.T
	expiryMatters := end.Kind == trace.Expire &&
		(workFollows || l.working(lease.Owner, end.T) || l.violation(trace.RuleForeignRelease) != nil)
	releaseMatters := end.Own && workFollows && l.quorum == 0 && lease == l.leases[0]
	if !expiryMatters && !releaseMatters {
		return
	}

	text := l.say("released")
	if l.inDatabase() && (expiryMatters || l.crashAfter(lease.Start.Event, lease.Owner) <= end.T) {
		text = l.say("session-ends")
	} else if expiryMatters {
		text = l.say("expires")
	}
	l.flagEnd(row, l.client(lease.Owner), end.Event, text)
}

// flagEnd names the end of a key, with a line down to its owner's row.
func (l *lockLanes) flagEnd(row, who int, end *trace.Event, text string) {
	at := end.T
	n := l.addNote(row, at, plain, text)
	if n.texts == nil { // an earlier note says the same
		return
	}
	n.centered = true
	n.causal = true
	n.event = end

	// Move the note to the front, so that it has first claim to the top of its line.
	l.notes = append([]note{*n}, l.notes[:len(l.notes)-1]...)
	l.addMark(row, who, at, flagMark, "")
	l.addMoment("end", row, at)
}

// readLeftover labels a key that a failed attempt set, and that is still there at the next attempt.
func (l *lockLanes) readLeftover(lease *history.Lease, row int) {
	decides := func(e *trace.Event) bool { return e.Kind == trace.Decide && e.Who == lease.Owner }
	attempt := l.next(lease.Start.Event, decides)
	if attempt == nil || attempt.OK {
		return
	}
	if retry := l.next(attempt, decides); retry != nil && !retry.OK && retry.T < leaseEnd(lease) {
		l.addNote(row, attempt.T, fault, l.say("leftover"), l.say("leftover.short")).knownAt = retry.T
	}
}

// readForeignRenewal draws a client's renewal of another's key.
func (l *lockLanes) readForeignRenewal(lease *history.Lease, f *history.Effect, row int) {
	by := l.client(f.Who)
	name := string(l.start.Clients[by].ID)
	l.addArrow(l.clientRow(name), row, by, f.T).bad = true
	l.addNote(row, f.T, bad, l.say("renews-key", "who", name, "owner", lease.Owner)).causal = true
	l.foreignRenewal = cmp.Or(l.foreignRenewal, lease.Start.Event)
}

func expires(lease *history.Lease) bool { return lease.End != nil && lease.End.Kind == trace.Expire }

func leaseEnd(lease *history.Lease) trace.Time {
	if lease.End == nil {
		return never
	}
	return lease.End.T
}

// keeps reports whether a key's owner has finished by t, and has left the key for a minimum hold.
func (c *Chart) keeps(lease *history.Lease, t trace.Time) bool {
	return timeOf(c.next(lease.Start.Event, func(e *trace.Event) bool {
		return e.Kind == trace.Release && e.Why == trace.WhyKept && e.Who == lease.Owner
	})) <= t
}

// suffers reports whether a client is in a pause or a stall at t, as what says.
func (c *Chart) suffers(who, what string, t trace.Time) bool {
	return slices.ContainsFunc(c.events, func(e *trace.Event) bool {
		tookEffect := e.Kind == trace.Fault && e.What == what && e.Why == ""
		return tookEffect && e.Who == who && e.T <= t && t < e.T.Add(e.Lasts)
	})
}
