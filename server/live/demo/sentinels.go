package demo

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/redis/go-redis/v9"

	"lockstep/sim/trace"
)

// sentinelWatcher converts the sentinels' Pub/Sub messages to trace events. For example,
// "+sdown master lock 127.0.0.1 6379" from s1 becomes the event "s1 marks n1 SDOWN".
type sentinelWatcher struct {
	lab          *Lab
	sentinels    []*watchedSentinel
	running      sync.WaitGroup // one goroutine for each sentinel
	switchLogged atomic.Bool    // the log has a +switch-master

	// The lab's pollers find some of the same changes as the messages. So mu stays held while such an
	// event is emitted, and whoever comes second finds the change in the trace already.
	mu         sync.Mutex
	selected   *trace.Event              // the Promote event of the failover in progress, or nil
	publishers map[string][]trace.NodeID // by message, the sentinels that have published it since it was logged
}

// watchedSentinel is a subscription to one sentinel.
type watchedSentinel struct {
	*conn
	watcher *sentinelWatcher
	name    trace.NodeID // s1, s2 and so on
	addr    string
	id      string // its Sentinel ID
	sub     *redis.PubSub

	// These belong to the goroutine that handles its messages.
	odown     bool     // it has marked the primary ODOWN
	requested bool     // its last failover was started by SENTINEL FAILOVER
	votes     []string // the sentinels that elected this one

	sdown []trace.NodeID // the nodes that it has marked SDOWN; guarded by watcher.mu
}

// watchSentinels subscribes to the sentinels until close is called.
func watchSentinels(ctx context.Context, l *Lab, d *deployment) (*sentinelWatcher, error) {
	w := &sentinelWatcher{lab: l, publishers: make(map[string][]trace.NodeID)}
	for i, m := range d.sentinels {
		s := &watchedSentinel{conn: d.dial(m), watcher: w, name: trace.NodeID("s" + strconv.Itoa(i+1)), addr: m.addr()}
		id := redis.NewStringCmd(ctx, "SENTINEL", "MYID")
		if err := s.sentinel.Process(ctx, id); err != nil {
			return nil, fmt.Errorf("get the ID of sentinel %s: %w", s.name, err)
		}
		s.id = id.Val()
		w.sentinels = append(w.sentinels, s)
	}

	for _, s := range w.sentinels {
		s.sub = s.sentinel.PSubscribe(ctx, "*")
		if _, err := s.sub.Receive(ctx); err != nil { // wait for the subscription to be confirmed
			w.close()
			return nil, fmt.Errorf("subscribe to sentinel %s: %w", s.name, err)
		}
	}
	return w, nil
}

// listen starts handling the messages.
func (w *sentinelWatcher) listen(ctx context.Context) {
	for _, s := range w.sentinels {
		w.running.Go(func() {
			for received := range s.sub.Channel() {
				m := sentinelMessage{channel: received.Channel, payload: strings.Fields(received.Payload)}
				s.handleMessage(ctx, m)
				s.logMessage(m)
			}
		})
	}
}

func (w *sentinelWatcher) close() {
	for _, s := range w.sentinels {
		if s.sub != nil {
			s.sub.Close()
		}
	}
	w.running.Wait()
}

// ids returns the sentinels' names in the lab.
func (w *sentinelWatcher) ids() (ids []string) {
	for _, s := range w.sentinels {
		ids = append(ids, string(s.name))
	}
	return ids
}

func (w *sentinelWatcher) named(id string) *watchedSentinel {
	return w.sentinels[slices.Index(w.ids(), id)]
}

// nodeAt returns the lab's node at an address, or "".
func (w *sentinelWatcher) nodeAt(host, port string) trace.NodeID {
	number, _ := strconv.Atoi(port)
	return trace.NodeID(w.lab.serverAt(host, number))
}

// recordSDown sets or clears the sentinel's SDOWN mark for a node, if that is a change. After a
// failover, a sentinel treats the old primary as a new replica and marks it down again.
func (s *watchedSentinel) recordSDown(node trace.NodeID, down bool) {
	s.watcher.mu.Lock()
	defer s.watcher.mu.Unlock()
	if wasDown := slices.Contains(s.sdown, node); down == wasDown {
		return
	}

	if down {
		s.sdown = append(s.sdown, node)
	} else {
		s.sdown = slices.DeleteFunc(s.sdown, func(n trace.NodeID) bool { return n == node })
	}
	s.watcher.lab.session.Emit(trace.Event{Kind: trace.SDown, Who: string(s.name), Node: node, OK: !down})
}

// recordSelection keeps the Promote event of a replica that the leader has selected, until the promotion happens.
func (w *sentinelWatcher) recordSelection(promotion trace.Event) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.selected = &promotion
}

// recordPromotion records that the selected replica has become the primary, which the node shows
// up to a second before its sentinel says so. It does nothing if the node is not selected.
func (w *sentinelWatcher) recordPromotion(node trace.NodeID) (selected bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.selected == nil || w.selected.Node != node {
		return false
	}

	w.lab.session.Emit(*w.selected)
	w.selected = nil
	return true
}

// recordSwitch records that the sentinels name another primary, if no message has announced it. The
// leader is then unknown, so the event names the first readable sentinel.
func (w *sentinelWatcher) recordSwitch(node trace.NodeID) {
	w.mu.Lock()
	defer w.mu.Unlock()

	witness := firstMatch(w.ids(), w.lab.isReadable)
	former := w.lab.currentPrimary()
	if former != string(node) && witness != "" {
		w.lab.session.Emit(trace.Event{Kind: trace.Promote, Who: witness, Node: node, From: former})
	}
}

// recordAbort records that the failover in progress will promote no replica.
func (w *sentinelWatcher) recordAbort() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.selected = nil
}
