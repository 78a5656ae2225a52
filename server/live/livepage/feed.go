package livepage

import (
	"slices"
	"sync"
	"time"

	"lockstep/server/checker/lockwatch"
	"lockstep/server/live/redislog"
	"lockstep/sim/trace"
	"lockstep/sim/truncate"
	"lockstep/web/playback/liveview"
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
	// Real means that the events come from watching servers, as in [Kind.IsReal]. The feed then keeps a log of their words,
	// and adds an Expire event when a key's TTL has elapsed. Set it before the first event.
	Real bool

	changed chan struct{} // signals new events

	mu      sync.Mutex // guards the fields below
	began   time.Time
	skipped trace.Duration // see [Feed.Skip]

	state   trace.State // after the latest event
	steps   int         // the number of events so far that are steps; see [liveview.IsStep]
	watcher lockwatch.Watcher
	log     redislog.Log

	segments      []segment
	encoder       trace.Encoder // of the last segment
	size, maxSize int           // of the segments, in bytes

	full     bool // see [Feed.MarkFull]
	outdated bool // see [Feed.MarkOutdated]
}

// segment is a sequence of encoded events and the state that precedes them.
type segment struct {
	base  *trace.State // immutable
	steps int          // the number of steps before this segment
	data  []byte

	entries int // the number of events in data
	size    int // of base and data, in bytes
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
	isSandbox := len(f.state.Resources) == 0 // every other source has a resource
	if isSandbox && isHandshake(e) {
		return
	}

	f.expire(e.T)
	f.add(*e)
}

func isHandshake(e *trace.Event) bool {
	m, ok := trace.ParseMsg(e.Msg)
	return ok && slices.Contains(handshake, m.Step)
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

// add numbers an event, applies it and stores it. The caller holds f.mu.
func (f *Feed) add(e trace.Event) {
	e.Seq = f.state.Seq
	e.T = max(e.T, f.state.T)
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

	f.store(shown)
	f.notify()
}

// store encodes an event into the last segment, and starts a new segment once that one is full.
func (f *Feed) store(e *trace.Event) {
	last := &f.segments[len(f.segments)-1]
	before := len(last.data)
	last.data = f.encoder.Append(last.data, e)
	added := len(last.data) - before
	last.size += added
	f.size += added

	last.entries++
	if last.entries == segmentEntries {
		f.startSegment()
	}
}

func (f *Feed) notify() {
	select {
	case f.changed <- struct{}{}:
	default:
	}
}

// shorten cuts the long texts of an event, which every viewer would have to download.
func shorten(e trace.Event) *trace.Event {
	cut := func(text string) string { return truncate.Bytes(text, maxTextBytes) }

	e.Cmd = slices.Clone(e.Cmd[:min(len(e.Cmd), maxArguments)])
	for i := range e.Cmd {
		e.Cmd[i] = cut(e.Cmd[i])
	}
	e.Keys = slices.Clone(e.Keys)
	for i := range e.Keys {
		e.Keys[i].Value = cut(e.Keys[i].Value)
	}
	e.Reply = cut(e.Reply)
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

// startSegment begins a segment at the current state, and drops the oldest ones if the feed is too large.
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
