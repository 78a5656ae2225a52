package jobqueue

import (
	"context"
	"errors"

	"lockstep/server/internal/caller"
)

// ErrSkipped means that an optional job gave way to jobs that were waiting.
var ErrSkipped = errors.New("other requests are waiting")

// DoIfSpare is like [Do], for a job that nobody should wait for. The job starts only if it can do so at
// once and the line is empty, and it is canceled as soon as another job has to wait. In both
// cases, DoIfSpare returns [ErrSkipped] and caches nothing.
func DoIfSpare[T any](ctx context.Context, q *Queue, key Key, job Job[T]) (T, error) {
	var zero T
	if result, ok := q.cache.get(key).(T); ok {
		return result, nil
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	t := q.enterIfSpare(caller.From(ctx), cancel)
	if t == nil {
		return zero, ErrSkipped
	}
	defer q.leave(t)
	result, err := runAdmitted(ctx, q, key, job)
	if errors.Is(context.Cause(ctx), ErrSkipped) {
		return zero, ErrSkipped
	}
	return result, err
}

// enterIfSpare returns an admitted ticket, or nil.
func (q *Queue) enterIfSpare(from caller.ID, cancel context.CancelCauseFunc) *ticket {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.waiting) > 0 {
		return nil
	}
	t := &ticket{from: from, ready: make(chan error, 1)}
	q.waiting = append(q.waiting, t)
	q.dispatch()
	if len(q.waiting) > 0 {
		q.waiting = nil
		return nil
	}
	q.optional[t] = cancel
	return t
}
