package code_test

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	watchdog "lockstep/lessons/code/the-watchdog"
)

// These cases run in virtual time.
func TestKeep(t *testing.T) {
	t.Parallel()
	const ttl = 9 * time.Second
	succeed := func(context.Context) (bool, error) { return true, nil }
	for name, c := range map[string]struct {
		limit    int
		renew    func(context.Context) (bool, error)
		lost     time.Duration // when the work is canceled because the lock is lost; 0 for never
		renewals int
	}{
		"renewed throughout":           {100, succeed, 0, 6},
		"another client holds the key": {100, func(context.Context) (bool, error) { return false, nil }, 3 * time.Second, 1},
		"renewals time out":            {100, func(context.Context) (bool, error) { return false, errors.New("timeout") }, ttl, 3},
		"renewal limit reached":        {2, succeed, 6*time.Second + ttl, 2},
		"no renewal is allowed":        {0, succeed, ttl, 0},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				start, renewals := time.Now(), 0
				w := watchdog.Watchdog{TTL: ttl, Bound: c.limit, Renew: func(ctx context.Context) (bool, error) {
					renewals++
					return c.renew(ctx)
				}}
				err := w.Keep(t.Context(), start.Add(ttl), func(ctx context.Context) error {
					select {
					case <-ctx.Done():
						return context.Cause(ctx)
					case <-time.After(20 * time.Second):
						return nil
					}
				})
				worked := time.Since(start)
				synctest.Wait()
				switch {
				case c.lost == 0 && err != nil, c.lost != 0 && !errors.Is(err, watchdog.ErrLost):
					t.Errorf("after %v: %v", worked, err)
				case c.lost != 0 && worked != c.lost:
					t.Errorf("the work was canceled after %v, want %v", worked, c.lost)
				}
				// The last renewal races with the lock's expiry, so it may not happen.
				if renewals != c.renewals && !(name == "renewals time out" && renewals == c.renewals-1) {
					t.Errorf("%d renewals, want %d", renewals, c.renewals)
				}
				<-time.After(time.Minute)
				if after := renewals; after > c.renewals {
					t.Errorf("%d renewals after the work", after-c.renewals)
				}
			})
		})
	}
}

func TestWatchdogRenewsWhileCanceledWorkStops(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const ttl = 9 * time.Second
		renewals := 0
		w := watchdog.Watchdog{TTL: ttl, Bound: 100, Renew: func(ctx context.Context) (bool, error) {
			renewals++
			return true, ctx.Err()
		}}
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		err := w.Keep(ctx, time.Now().Add(ttl), func(ctx context.Context) error {
			cancel()
			time.Sleep(20 * time.Second)
			return context.Cause(ctx)
		})
		if err != context.Canceled || renewals != 6 {
			t.Errorf("got %v after %d renewals, want a cancellation after 6", err, renewals)
		}
	})
}

func TestKeepReportsALossWhateverTheWorkReturns(t *testing.T) {
	t.Parallel()
	for returned, want := range map[error]string{nil: "lock lost", watchdog.ErrLost: "lock lost", context.Canceled: "lock lost\ncontext canceled"} {
		for _, outage := range []error{nil, errors.New("connection refused")} {
			synctest.Test(t, func(t *testing.T) {
				w := watchdog.Watchdog{TTL: 9 * time.Second, Bound: 100, Renew: func(context.Context) (bool, error) { return false, outage }}
				err := w.Keep(t.Context(), time.Now().Add(w.TTL), func(ctx context.Context) error {
					<-ctx.Done()
					return returned
				})
				if !errors.Is(err, watchdog.ErrLost) || err.Error() != want {
					t.Errorf("the work returns %v: got %q, want %q", returned, err, want)
				}
			})
		}
	}
}
