package code_test

import (
	"context"
	"runtime"
	"sync"
	"testing"

	charge "lockstep/lessons/code/why-a-distributed-lock"
)

// fakeBackend is the database and payment provider that the pods share.
type fakeBackend struct {
	mu          sync.Mutex
	status      map[string]string
	statusReads int // number of Status calls
	charges     int
	// beforeCharge is called at the start of each charge.
	beforeCharge func()
}

func (b *fakeBackend) Status(_ context.Context, id string) (string, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.statusReads++
	return b.status[id], nil
}

func (b *fakeBackend) SetStatus(_ context.Context, id, status string) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.status[id] = status
	return nil
}

func (b *fakeBackend) Charge(context.Context, string) error {
	b.beforeCharge()
	b.mu.Lock()
	defer b.mu.Unlock()
	b.charges++
	return nil
}

func chargeBoth(t *testing.T, pods ...*charge.Pod) {
	t.Helper()
	var wg sync.WaitGroup
	for _, pod := range pods {
		wg.Go(func() {
			if err := pod.Charge(t.Context(), "42"); err != nil {
				t.Error(err)
			}
		})
	}
	wg.Wait()
}

// Within one process, the mutex prevents a double charge.
func TestOneProcessChargesOnce(t *testing.T) {
	t.Parallel()
	b := &fakeBackend{status: map[string]string{"42": "unpaid"}, beforeCharge: func() {
		for range 1000 { // give the other goroutine a chance to enter
			runtime.Gosched()
		}
	}}
	pod := &charge.Pod{Invoices: b, Provider: b}
	chargeBoth(t, pod, pod)
	if b.charges != 1 || b.statusReads != 2 || b.status["42"] != "paid" {
		t.Errorf("%d charges, %d status reads, status %s; want 1, 2, paid", b.charges, b.statusReads, b.status["42"])
	}
}

// Two processes have separate mutexes. A barrier blocks each one in the provider call until
// the other makes the same call.
func TestTwoProcessesChargeTwice(t *testing.T) {
	t.Parallel()
	var barrier sync.WaitGroup
	barrier.Add(2)
	b := &fakeBackend{status: map[string]string{"42": "unpaid"}, beforeCharge: func() { barrier.Done(); barrier.Wait() }}
	chargeBoth(t, &charge.Pod{Invoices: b, Provider: b}, &charge.Pod{Invoices: b, Provider: b})
	if b.charges != 2 {
		t.Errorf("charged %d times", b.charges)
	}
}
