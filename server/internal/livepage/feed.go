package livepage

import (
	"slices"
	"sync"
	"time"

	"lockstep/server/internal/lockwatch"
	"lockstep/sim/trace"
)

const (
	segmentEntries = 512
	clientBytes    = 256       // an estimate
	maxFeedBytes   = 128 << 20 // beyond this, the oldest segments are dropped

	maxViolations      = 8
	maxHistory         = 16
	maxResourceHistory = 1024 // the picture of a resource is computed from past writes
)

// Feed holds the events of a session in a form that can be rewound. It is safe for
// concurrent use.
type Feed struct {
	// InferExpiry adds an Expire event when a key's TTL has elapsed, for sources that
	// cannot observe expiry. Set it before the first event.
	InferExpiry bool

	mu       sync.Mutex
	began    time.Time
	state    trace.State
	segments []segment
	encoder  trace.Encoder
	watcher  lockwatch.Watcher
	steps    int
	size     int
	maxSize  int
	full     bool
	outdated bool
}

// segment is a run of encoded events and the state that precedes them.
type segment struct {
	base  *trace.State // immutable
	steps int          // the number of steps before this segment
	data  []byte
	casts []castChange

	entries, size int
}

// castChange is the list of clients from the event numbered seq onward.
type castChange struct {
	seq     int
	clients []trace.ClientInfo
}

// NewFeed returns an empty feed.
func NewFeed() *Feed {
	f := &Feed{maxSize: maxFeedBytes, began: time.Now()}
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
	setClients(&f.state, clients)
	last := &f.segments[len(f.segments)-1]
	last.casts = append(last.casts, castChange{f.state.Seq, clients})
	f.grow(len(clients) * clientBytes)
}

func setClients(s *trace.State, clients []trace.ClientInfo) {
	states := make([]trace.ClientState, len(clients))
	for i, info := range clients {
		if known := s.Client(info.ID); known != nil {
			states[i] = *known
		} else {
			states[i].Votes = make([]trace.Vote, len(s.Nodes))
		}
		states[i].ClientInfo = info
	}
	s.Clients = states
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
	f.state.Apply(&e)
	f.watcher.Add(&e)
	if isStep(&e) {
		f.steps++
	}
	last := &f.segments[len(f.segments)-1]
	before := len(last.data)
	last.data = f.encoder.Append(last.data, &e)
	f.grow(len(last.data) - before)
}

// grow accounts for one more event or cast change in the last segment.
func (f *Feed) grow(size int) {
	last := &f.segments[len(f.segments)-1]
	last.size += size
	f.size += size
	if last.entries++; last.entries == segmentEntries {
		f.startSegment()
	}
}

// expire removes the keys whose TTL has elapsed by now, earliest first.
func (f *Feed) expire(now trace.Time) {
	if !f.InferExpiry {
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
	s, keep := &f.state, maxHistory
	if len(s.Resources) > 0 {
		keep = maxResourceHistory
	}
	if extra := len(s.History) - keep; extra > 0 {
		s.History = slices.Delete(s.History, 1, 1+extra) // keep the Start event
	}
	s.Broken = s.Broken[max(0, len(s.Broken)-maxViolations):]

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

// isStep reports whether e gets a line in the event list and a stop on the timeline.
func isStep(e *trace.Event) bool {
	switch e.Kind {
	case trace.Phase, trace.Send, trace.Deliver, trace.Enter, trace.Leave:
		return false
	}
	return true
}
