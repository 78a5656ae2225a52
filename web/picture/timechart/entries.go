package timechart

import (
	"cmp"
	"slices"
	"strconv"

	"lockstep/sim/analysis/history"
	"lockstep/sim/trace"
)

// maxEntryRows is the most clients whose shares of one key get a row each.
const maxEntryRows = 4

// An entry is the period in which a client has a share of a key, such as a permit of a semaphore.
type entry struct {
	who      int
	from, to trace.Time
	firstTTL *history.Effect // nil if the key had no TTL
}

// readEntries draws a key that several clients share. A semaphore gets a row for each permit, and a
// read-write lock one for each client's entry.
func (l *lockLanes) readEntries() {
	var entries []entry
	for who, client := range l.start.Clients {
		entries = append(entries, l.entriesOf(who)...)
		if id := string(client.ID); !client.UsesPermits() {
			l.addNarrowRow("entry "+id, l.say("row.entry", "who", id), id)
		}
	}
	sortStable(entries, func(a, b entry) int { return cmp.Compare(a.from, b.from) })

	permits := permitRows{lanes: l}
	if l.start.Clients[0].UsesPermits() {
		permits.add()
		for len(l.start.Capacities) > 0 && len(permits.rows) < min(l.start.Capacities[0].Holders, maxEntryRows) {
			permits.add()
		}
	}

	for _, e := range entries {
		client := &l.start.Clients[e.who]
		row := l.rowOf("entry " + string(client.ID))
		if client.UsesPermits() {
			row = permits.freeAt(e.from)
		}

		l.addBar(row, e.who, e.from, e.to, keyBar).badges = []int{e.who}
		if crash := l.crashAfter(l.start, string(client.ID)); e.from <= crash && crash < e.to {
			l.addNote(row, crash, fault, l.say("leftover.short"))
		}
		if e.firstTTL != nil {
			l.addMoment("ttl", row, e.firstTTL.T.Add(client.TTL)).optional = true
		}
	}
}

// entriesOf returns a client's entries. Each lasts until its TTL ends, its release or the key's deletion.
func (l *lockLanes) entriesOf(who int) (entries []entry) {
	client := &l.start.Clients[who]
	var current *entry
	for _, f := range l.history.Effects {
		own := f.Who == string(client.ID) && f.OK && f.Kind == trace.Exec
		if own && f.Purpose == trace.ToAcquire {
			entries = append(entries, entry{who: who, from: f.T, to: never})
			current = &entries[len(entries)-1]
		}
		if current == nil {
			continue
		}

		switch {
		case own && (f.Purpose == trace.ToAcquire || f.Purpose == trace.ToExtend):
			if !f.After.Persistent() {
				current.to = f.T.Add(client.TTL)
				current.firstTTL = cmp.Or(current.firstTTL, f)
			}
		case own && f.Purpose == trace.ToRelease, f.Deleted():
			current.to = min(current.to, f.T)
			current = nil
		}
	}
	return entries
}

// permitRows are the rows of a semaphore's permits.
type permitRows struct {
	lanes *lockLanes
	rows  []int
}

func (p *permitRows) add() {
	n := strconv.Itoa(len(p.rows) + 1)
	p.rows = append(p.rows, p.lanes.addNarrowRow("permit "+n, p.lanes.say("row.permit", "n", n), n))
}

// freeAt returns the first row whose bars have all ended by t. If there is none, it adds a row, or
// reuses the last one when there are already maxEntryRows.
func (p *permitRows) freeAt(t trace.Time) int {
	for _, row := range p.rows {
		if !slices.ContainsFunc(p.lanes.bars, func(b bar) bool { return b.row == row && b.to > t }) {
			return row
		}
	}
	if len(p.rows) < maxEntryRows {
		p.add()
	}
	return p.rows[len(p.rows)-1]
}
