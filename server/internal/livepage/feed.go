package livepage

import (
	"slices"
	"sync"
	"time"

	"lockstep/internal/picture/liveview"
	"lockstep/server/internal/checking/lockwatch"
	"lockstep/server/internal/livepage/redislog"
	"lockstep/sim/trace"
)

const (
	segmentEntries = 512
	maxFeedBytes   = 128 << 20 // beyond this, the oldest segments are dropped
	maxTextBytes   = 1 << 10   // the limit for an argument, a reply or a value; longer ones are cut
	maxArguments   = 64
)

// handshake lists the commands that libraries send when they connect.
var handshake = []string{"hello", "auth", "client", "command", "info", "select", "role", "quit"}

// Feed holds the events of a session in a form that can be rewound. It is safe for
// concurrent use.
type Feed struct {
	// Real means that the events come from real servers. The feed then keeps a log of their words,
	// and adds an Expire event when a key's TTL has elapsed. Set it before the first event.
	Real bool

	changed chan struct{} // signals new events

	mu       sync.Mutex
	began    time.Time
	skipped  trace.Duration // see [Feed.Skip]
	state    trace.State
	segments []segment
	encoder  trace.Encoder
	watcher  lockwatch.Watcher
	log      redislog.Log
	steps    int
	size     int
	maxSize  int
	full     bool
	outdated bool
}

// segment is a sequence of encoded events and the state that precedes them.
type segment struct {
	base  *trace.State // immutable
	steps int          // the number of steps before this segment
	data  []byte

	entries, size int
}

// NewFeed returns an empty feed.
func NewFeed() *Feed {
	f := &Feed{maxSize: maxFeedBytes, began: time.Now(), changed: make(chan struct{}, 1)}
	f.startSegment()
	return f
}

// Append adds the next event. The first must be a Start event, which starts the clock.
// The caller may reuse *e, but not the slices in it.
func (f *Feed) Append(e *trace.Event) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if e.Kind == trace.Start {
		f.began = time.Now()
	}
	if m, ok := trace.ParseMsg(e.Msg); ok && len(f.state.Resources) == 0 && slices.Contains(handshake, m.Step) {
		return // hide handshakes in a sandbox, the only source without a resource
	}
	f.expire(e.T)
	f.add(*e)
}

// SetClients replaces the list of clients. Those already present keep their state.
func (f *Feed) SetClients(clients []trace.ClientInfo) {
	f.mu.Lock()
	defer f.mu.Unlock()
	clients = slices.Clone(clients)
	for i := range clients {
		clients[i].Nodes = slices.Clone(clients[i].Nodes)
	}
	f.add(trace.Event{Kind: trace.Start, Clients: clients})
}

// MarkFull makes the page say that the source's recording has reached its limit.
func (f *Feed) MarkFull() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.full = true
}

// MarkOutdated makes the page say that the events may differ from the recorded ones.
func (f *Feed) MarkOutdated() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.outdated = true
}

func (f *Feed) add(e trace.Event) {
	e.Seq, e.T = f.state.Seq, max(e.T, f.state.T)
	if !e.ListsClients() {
		f.watcher.Add(&e)
	}
	shown := shorten(e)
	f.state.Apply(shown)
	if f.Real {
		f.log.Add(&f.state, shown)
	}
	if liveview.IsStep(shown) {
		f.steps++
	}
	last := &f.segments[len(f.segments)-1]
	before := len(last.data)
	last.data = f.encoder.Append(last.data, shown)
	last.size += len(last.data) - before
	f.size += len(last.data) - before
	if last.entries++; last.entries == segmentEntries {
		f.startSegment()
	}
	f.notify()
}

func (f *Feed) notify() {
	select {
	case f.changed <- struct{}{}:
	default:
	}
}

// shorten cuts the long texts of an event, which every viewer would have to download.
func shorten(e trace.Event) *trace.Event {
	cut := func(text string) string {
		if len(text) > maxTextBytes {
			return text[:maxTextBytes] + "…"
		}
		return text
	}
	e.Cmd, e.Keys, e.Reply = slices.Clone(e.Cmd[:min(len(e.Cmd), maxArguments)]), slices.Clone(e.Keys), cut(e.Reply)
	for i := range e.Cmd {
		e.Cmd[i] = cut(e.Cmd[i])
	}
	for i := range e.Keys {
		e.Keys[i].Value = cut(e.Keys[i].Value)
	}
	e.Token = cut(e.Token)
	return &e
}

// expire removes the keys whose TTL has elapsed by now, earliest first.
func (f *Feed) expire(now trace.Time) {
	if !f.Real {
		return
	}
	var due []trace.Event
	for i := range f.state.Nodes {
		n := &f.state.Nodes[i]
		for _, k := range n.Keys {
			if at := trace.Time(k.Dies); !k.Stays && at <= now {
				due = append(due, trace.Event{Kind: trace.Expire, T: at, Node: n.ID, Key: k.Name, At: trace.ReadAt(k.Dies)})
			}
		}
	}
	slices.SortStableFunc(due, func(a, b trace.Event) int { return int(a.T - b.T) })
	for _, e := range due {
		f.add(e)
	}
}

func (f *Feed) startSegment() {
	s := &f.state
	liveview.Trim(s)
	f.encoder.Reset()
	f.segments = append(f.segments, segment{base: s.Clone(), steps: f.steps, size: stateSize(s)})
	f.size += stateSize(s)
	for f.size > f.maxSize && len(f.segments) > 2 {
		f.size -= f.segments[0].size
		f.segments[0] = segment{}
		f.segments = f.segments[1:]
	}
}

// stateSize estimates the bytes that a copy of s keeps alive.
func stateSize(s *trace.State) int {
	const large, small = 768, 128
	size := large*(len(s.Nodes)+len(s.Clients)+len(s.History)+len(s.Broken)) + 2*small*len(s.Messages)
	for i := range s.Nodes {
		size += small * len(s.Nodes[i].Keys)
	}
	return size
}

// Now returns the time since the source started.
func (f *Feed) Now() trace.Time {
	f.mu.Lock()
	defer f.mu.Unlock()
	return trace.Time(time.Since(f.began).Microseconds())
}

// Skip moves the clock forward, for a source that has shortened a wait. Every page says so.
func (f *Feed) Skip(d trace.Duration) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.began = f.began.Add(-time.Duration(d) * time.Microsecond)
	f.skipped += d
}
