package jobqueue

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"lockstep/server/internal/caller"
)

// Limits, which docs/editor.md and docs/hosting.md list.
const (
	minRunningPerAddress = 4
	busyAddresses        = 4        // this many can run their full share at once
	maxWaiting           = 1024     // in units
	unitBytes            = 64 << 10 // a request counts as one unit for each of these, or part of one
	jobTimeout           = 2 * time.Minute
	reportInterval       = time.Second
)

// ErrFull means that the queue is full, and that the caller had the largest share of it.
var ErrFull = errors.New("too many requests are waiting")

// Queue is safe for concurrent use.
type Queue struct {
	// NewestFirst gives a browser's place to its newest job instead of its oldest. Set it before use.
	NewestFirst bool

	cache                            *cache
	maxRunningPerAddress, maxRunning int

	mu        sync.Mutex
	waiting   []*ticket // in line
	browsers  map[caller.ID]bool
	addresses map[string]int // the number of running jobs
	placed    time.Time      // when the tickets' places were assigned
}

type ticket struct {
	from  caller.ID
	units int
	place int
	ready chan error // buffered; nil admits the job
}

// New returns an empty queue with an empty cache. A job uses one worker at a time, so one address,
// which may be a whole class, can run enough jobs to occupy all the workers.
func New(workers int) *Queue {
	share := max(workers, minRunningPerAddress)
	return newQueue(newCache(), share, busyAddresses*share)
}

// NewSerial returns another queue, which runs one job at a time and shares only q's cache. However
// many jobs it has, they occupy one worker and none of q's places.
func (q *Queue) NewSerial() *Queue { return newQueue(q.cache, 1, 1) }

func newQueue(results *cache, perAddress, total int) *Queue {
	return &Queue{
		cache: results, maxRunningPerAddress: perAddress, maxRunning: total,
		browsers: make(map[caller.ID]bool), addresses: make(map[string]int),
	}
}

type admittedKey struct{}

// Admitted reports whether ctx belongs to a job that has had its turn in a queue.
func Admitted(ctx context.Context) bool { return ctx.Value(admittedKey{}) != nil }

// Job computes a result, and reports whether the same job would give it again.
type Job[T any] func(ctx context.Context) (result T, repeatable bool, err error)

// Cached returns the result of a finished job, if the cache has it. It neither waits nor starts a job.
func Cached[T any](q *Queue, key Key) (result T, ok bool) {
	result, ok = q.cache.get(key).(T)
	return result, ok
}

// Do returns the cached result for key, or waits for the turn of the context's caller and runs
// job. Results are shared and must not be modified. Besides the errors of job, it returns
// [ErrFull] and the context's.
func Do[T any](ctx context.Context, q *Queue, key Key, job Job[T]) (result T, err error) {
	cached := func() (ok bool) {
		result, ok = Cached[T](q, key)
		return ok
	}
	if cached() {
		return result, nil
	}
	done, err := q.Take(ctx, cached)
	if err != nil {
		return result, err
	}
	defer done()
	if cached() { // an identical job was ahead
		return result, nil
	}
	ctx, cancel := context.WithTimeout(context.WithValue(ctx, admittedKey{}, true), jobTimeout)
	defer cancel()
	result, repeatable, err := job(ctx)
	if repeatable && err == nil && ctx.Err() == nil { // an interrupted job may have left out a step
		q.cache.put(key, result)
	}
	return result, err
}

// Take waits for the turn of the context's caller, which lasts until done is called. It stops waiting
// early if answered reports that the job is no longer needed. It returns [ErrFull] or the context's error.
func (q *Queue) Take(ctx context.Context, answered func() bool) (done func(), err error) {
	out := responseFrom(ctx)
	t := q.enter(caller.From(ctx), out.units())
	done = func() { q.leave(t) }
	ticker := time.NewTicker(reportInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			done()
			return nil, ctx.Err()
		case <-ticker.C:
			if answered() {
				return done, nil
			}
			out.reportPlace(q.place(t))
		case err = <-t.ready:
			t.ready <- err // for leave
			if err != nil && !answered() {
				out.reportFull()
				return nil, err
			}
			out.reportStart()
			return done, nil
		}
	}
}

func (q *Queue) enter(from caller.ID, units int) *ticket {
	q.mu.Lock()
	defer q.mu.Unlock()
	t := &ticket{from: from, units: units, ready: make(chan error, 1)}
	at := len(q.waiting)
	if first := slices.IndexFunc(q.waiting, t.sameBrowser); q.NewestFirst && first >= 0 {
		at = first
	}
	q.waiting = slices.Insert(q.waiting, at, t)
	q.dispatch()
	for i := q.excess(); i >= 0; i = q.excess() {
		q.decide(i, ErrFull)
	}
	return t
}

// leave removes a ticket, whether it is waiting, running or refused.
func (q *Queue) leave(t *ticket) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if i := slices.Index(q.waiting, t); i >= 0 {
		q.waiting = slices.Delete(q.waiting, i, i+1)
	} else if <-t.ready == nil {
		delete(q.browsers, t.from)
		if q.addresses[t.from.Client]--; q.addresses[t.from.Client] == 0 {
			delete(q.addresses, t.from.Client)
		}
		q.sendToBack(t.sameBrowser)
		if q.maxRunning == 1 { // no job is left running, so only the order can make addresses take turns
			q.sendToBack(t.sameAddress)
		}
		q.dispatch()
	}
}

func (t *ticket) sameBrowser(other *ticket) bool { return t.from == other.from }
func (t *ticket) sameAddress(other *ticket) bool { return t.from.Client == other.from.Client }

// sendToBack moves the other jobs of a caller that has had its turn behind everyone else's, so that it
// holds one place in line however many it has sent.
func (q *Queue) sendToBack(served func(*ticket) bool) {
	var others []*ticket
	for _, t := range q.waiting {
		if served(t) {
			others = append(others, t)
		}
	}
	q.waiting = append(slices.DeleteFunc(q.waiting, served), others...)
}

func (q *Queue) decide(i int, err error) {
	q.waiting[i].ready <- err
	q.waiting = slices.Delete(q.waiting, i, i+1)
}

// dispatch admits the first jobs of the addresses that are running the fewest.
func (q *Queue) dispatch() {
	for len(q.browsers) < q.maxRunning {
		next, fewest := -1, q.maxRunningPerAddress
		for i, t := range q.waiting {
			if running := q.addresses[t.from.Client]; running < fewest && !q.browsers[t.from] {
				next, fewest = i, running
			}
		}
		if next < 0 {
			return
		}
		from := q.waiting[next].from
		q.browsers[from] = true
		q.addresses[from.Client]++
		q.decide(next, nil)
	}
}

// excess returns the index of a ticket to refuse, or -1 if the queue is within its limit. It
// chooses the busiest address, then that address's busiest browser, and then that browser's last
// ticket. A client that floods the queue therefore loses its own tickets first.
func (q *Queue) excess() int {
	total := 0
	for _, t := range q.waiting {
		total += t.units
	}
	if total <= maxWaiting {
		return -1
	}
	addresses, browsers := make(map[string]int), make(map[caller.ID]int)
	for _, t := range q.waiting {
		addresses[t.from.Client] += t.units
		browsers[t.from] += t.units
	}
	heaviest := 0
	for i, t := range q.waiting {
		best := q.waiting[heaviest].from
		if more := addresses[t.from.Client] - addresses[best.Client]; more > 0 || more == 0 && browsers[t.from] >= browsers[best] {
			heaviest = i
		}
	}
	return heaviest
}

// place returns a ticket's recent place in line, from 1.
func (q *Queue) place(t *ticket) int {
	q.mu.Lock()
	defer q.mu.Unlock()
	if time.Since(q.placed) >= reportInterval/2 {
		q.assignPlaces()
	}
	return max(t.place, 1)
}

// assignPlaces counts each browser ahead of a ticket once, and those at other addresses only while
// they compete for the same slots.
func (q *Queue) assignPlaces() {
	q.placed = time.Now()
	seen, atAddress := make(map[caller.ID]bool), make(map[string]int)
	byRunning := make([]int, q.maxRunningPerAddress+1) // the browsers ahead, by the jobs that their address runs
	for _, t := range q.waiting {
		running := q.addresses[t.from.Client]
		t.place = 1
		if len(q.browsers) < q.maxRunning {
			t.place += atAddress[t.from.Client]
		} else {
			for _, ahead := range byRunning[:running+1] {
				t.place += ahead
			}
		}
		if !seen[t.from] {
			seen[t.from] = true
			atAddress[t.from.Client]++
			byRunning[running]++
		}
	}
}
