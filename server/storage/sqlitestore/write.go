package sqlitestore

import (
	"database/sql"
	"slices"
	"time"

	"lockstep/server/classroom/room"
)

// maxBatchJobs bounds the jobs in one transaction.
const maxBatchJobs = 512

// run commits queued jobs in batches until the store is closed. Failed required jobs are
// retried with the next job, or after retryDelay.
func (s *Store) run() {
	defer close(s.writerDone)
	timer := time.NewTimer(s.retryDelay)
	defer timer.Stop()
	timerArmed := true

	for {
		select {
		case <-s.wake:
		case <-timer.C:
			timerArmed = false
			s.maintain()
		}

		needsMaintenance := s.Err() != nil || s.logHasDeleted
		hadJobs, stop := s.flush()
		if stop {
			return
		}
		if !timerArmed && (needsMaintenance || hadJobs) {
			timerArmed = true
			timer.Reset(s.retryDelay)
		}
	}
}

// flush commits batches until the queue is empty or a batch fails. It reports whether it found
// any jobs, and whether the writer must stop because the store is closed.
func (s *Store) flush() (hadJobs, stop bool) {
	for {
		batch, closed := s.nextBatch()
		if len(batch) == 0 {
			return hadJobs, closed
		}
		hadJobs = true

		if err := s.commit(batch); err != nil {
			s.setErr(err)
			complete(batch, err)
			if closed { // there will be no retry, so the queued jobs fail too
				s.closeErr = err
				complete(s.drain(), err)
			} else {
				s.requeue(jobsToRetry(batch))
			}
			return hadJobs, closed
		}
		s.eraseLog()
		complete(batch, nil)
	}
}

// complete calls the callbacks of a batch. A retried job does not call them again.
func complete(batch []*job, err error) {
	for _, j := range batch {
		for _, done := range j.done {
			done(err)
		}
		j.done = nil
	}
}

// nextBatch removes the oldest jobs from the queue, and reports whether the store is closed.
// The batch's saves can no longer be replaced.
func (s *Store) nextBatch() (batch []*job, closed bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	n := min(len(s.pending), maxBatchJobs)
	batch = slices.Clone(s.pending[:n])
	s.pending = slices.Delete(s.pending, 0, n)
	for _, j := range batch {
		if !j.required {
			s.optionalJobs--
		}
		if queued := s.saves[j.savedRoom]; queued != nil && queued.job == j {
			delete(s.saves, j.savedRoom)
		}
	}
	return batch, s.closed
}

// drain removes and returns all queued jobs.
func (s *Store) drain() []*job {
	s.mu.Lock()
	defer s.mu.Unlock()
	remaining := s.pending
	s.pending = nil
	return remaining
}

// jobsToRetry returns the required jobs of a failed batch, with only each room's latest save.
// They must precede later writes: a vote is meaningless without its poll, and a person without
// a stored number could vote twice. Failed votes are not retried, because they were refused.
func jobsToRetry(batch []*job) []*job {
	last := make(map[room.Code]*job)
	for _, j := range batch {
		if j.savedRoom != "" {
			last[j.savedRoom] = j
		}
	}
	return slices.DeleteFunc(batch, func(j *job) bool {
		superseded := j.savedRoom != "" && last[j.savedRoom] != j
		return !j.required || superseded
	})
}

// requeue puts jobs at the front of the queue.
func (s *Store) requeue(jobs []*job) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.pending = append(jobs, s.pending...)
}

// commit runs a batch in one transaction.
func (s *Store) commit(batch []*job) error {
	return s.transact(func(tx *sql.Tx) error {
		for _, j := range batch {
			if err := j.do(tx); err != nil {
				return err
			}
		}
		return nil
	})
}

func (s *Store) transact(do func(*sql.Tx) error) error {
	tx, err := s.db.Begin()
	if err != nil {
		return explain(s.path, err)
	}
	defer tx.Rollback()
	if err := do(tx); err != nil {
		return explain(s.path, err)
	}
	if err := tx.Commit(); err != nil {
		return explain(s.path, err)
	}
	return nil
}

// transactOrRetry is transact for a write that must not keep a server with a full disk from starting. The
// writer then reports the error and retries.
func (s *Store) transactOrRetry(do func(*sql.Tx) error) error {
	err := s.transact(do)
	if IsDiskFull(err) {
		s.submit(true, do, func(error) {})
		return nil
	}
	return err
}
