package jobqueue

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

// search runs an optional job that takes a second. If it is canceled, it still claims a result.
func (h *hall) search(ctx context.Context) (string, error) {
	return DoIfSpare(ctx, h.Queue, NewKey("search"), func(ctx context.Context) (string, bool, error) {
		select {
		case <-time.After(time.Second):
			return "found", true, nil
		case <-ctx.Done():
			return "partial", true, nil
		}
	})
}

func TestOptionalJobsGiveWay(t *testing.T) {
	for name, c := range map[string]struct {
		before, during int // the class's jobs
		address        string
		want           error
	}{
		"beside running jobs":       {before: 2, during: 1, address: "class"},
		"without a free slot":       {before: 4, address: "class", want: ErrSkipped},
		"while others wait":         {before: 5, address: "home", want: ErrSkipped},
		"when others start to wait": {during: 4, address: "class", want: ErrSkipped},
	} {
		t.Run(name, func(t *testing.T) {
			inHall(t, func(t *testing.T, h *hall) {
				me := from(t.Context(), c.address, -1)
				for i := range c.before + c.during {
					h.Go(func() {
						if i >= c.before {
							time.Sleep(time.Millisecond)
						}
						h.check(from(t.Context(), "class", i), "flaky", time.Minute)
					})
				}
				synctest.Wait()
				start := time.Now()
				if _, err := h.search(me); !errors.Is(err, c.want) || (err != nil && time.Since(start) > time.Millisecond) {
					t.Errorf("got %v after %v, want %v", err, time.Since(start), c.want)
				}
				h.Wait()
				start = time.Now()
				got, err := h.search(me)
				if cached := time.Since(start) == 0; got != "found" || cached != (c.want == nil) {
					t.Errorf("the next search gave %q, %v; cached: %t", got, err, cached)
				}
			})
		})
	}
}
