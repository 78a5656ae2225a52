// Package dblocks shows locks in PostgreSQL that end with their
// transaction.
package dblocks

// part setup

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
)

// Work must use tx for every query, never the pool.
// Use tx from one goroutine at a time: parallel queries fail, and can
// crash the process.
type Work func(tx pgx.Tx) error

// Transaction runs work and commits unless it fails.
// Create db with pgxpool.New(ctx, os.Getenv("DATABASE_URL")).
// Add target_session_attrs=read-write to the URL, or a failover can
// leave the pool on a read-only standby. It checks only new
// connections: old ones can fail until the pool replaces them.
// PgBouncer can also stay on the old primary after a failover, and
// calls then fail until its server_lifetime ends.
// Behind PgBouncer, add default_query_exec_mode=exec to the URL,
// unless its max_prepared_statements is above 0.
// A failover to an asynchronous standby can undo a commit. At a
// stricter level than READ COMMITTED, retry after error 40001.
// Work that hangs keeps its connection, and can exhaust the pool.
// A running query keeps its locks, even if its process has died.
func Transaction(
	ctx context.Context, db *pgxpool.Pool, work Work,
) error {
	return pgx.BeginFunc(ctx, db, func(tx pgx.Tx) error {
		_, err := tx.Exec(ctx, `SET LOCAL lock_timeout = '10s';
			SET LOCAL idle_in_transaction_session_timeout = '5s'`)
		if err != nil {
			return err
		}
		return work(tx)
	})
}

// end

// part row-lock

// Charge charges an invoice once, and reports whether this call did.
//
// A rollback undoes only what debit did through tx.
// PostgreSQL rolls back a debit that spends 5 s outside SQL. After a
// connection error, the charge may have committed; call it again.
// Limit (frozen database): it waits, unless ctx has a deadline.
func Charge(
	ctx context.Context, db *pgxpool.Pool, id int, debit Work,
) (bool, error) {
	var paid bool
	err := Transaction(ctx, db, func(tx pgx.Tx) error {
		err := tx.QueryRow(ctx,
			"SELECT paid FROM invoices WHERE id = $1 FOR UPDATE",
			id).Scan(&paid)
		if err != nil || paid {
			return err
		}
		if err := debit(tx); err != nil {
			return err
		}
		_, err = tx.Exec(ctx,
			"UPDATE invoices SET paid = true WHERE id = $1", id)
		return err
	})
	return err == nil && !paid, err
}

// end

// part advisory

// TryWithLock runs work unless the lock is held, and reports whether
// it committed that work.
//
// A holder that pauses or vanishes keeps the lock with its connection.
// One that dies during a query keeps it until that query ends.
// Locks are not replicated: if a failover leaves the old primary
// running, each server can have a holder.
// Limit (closed connection): the lock ends, and work is not told. Only
// its writes through tx are safe; use RunJob for anything else.
// An SQL error on tx also ends the lock, even if work catches it.
// So does a query whose context ends: pgx closes the connection.
// Limit (frozen database): it waits, unless ctx has a deadline.
func TryWithLock(
	ctx context.Context, db *pgxpool.Pool, key int64, work Work,
) (bool, error) {
	var locked, standby bool
	err := Transaction(ctx, db, func(tx pgx.Tx) error {
		// A stricter level takes its snapshot before it gets the lock,
		// and can miss what the previous holder wrote.
		_, err := tx.Exec(ctx,
			"SET TRANSACTION ISOLATION LEVEL READ COMMITTED")
		if err != nil {
			return err
		}
		err = tx.QueryRow(ctx, `SELECT pg_try_advisory_xact_lock($1),
			current_setting('transaction_read_only')::bool`,
			key).Scan(&locked, &standby)
		if standby { // it has its own locks, which exclude nobody
			return errors.New("connected to a standby")
		}
		if err != nil || !locked {
			return err
		}
		// The work may spend longer than 5 s outside SQL.
		_, err = tx.Exec(ctx,
			"SET LOCAL idle_in_transaction_session_timeout = 0")
		if err != nil {
			return err
		}
		return work(tx)
	})
	return err == nil && locked, err
}

// end

// part heartbeat

// RunJob runs a job that uses other connections, unless the lock is
// held. A failed heartbeat cancels its context, and the job must then
// return. A closed connection frees the lock up to 1 s before that,
// a silent failover up to 6 s. A pause of 9 s can also lose it.
// If the old primary stays writable, its jobs are never stopped.
// A job that hangs keeps the lock.
// After an error, the job may have run in part or completely.
// A query that the job has sent can outlive a cancellation or a crash,
// and commit without the lock. Make the writes idempotent.
// Each job occupies one connection, so size the pool for that.
//
// Limit (frozen database): it waits, unless ctx has a deadline.
func RunJob(
	ctx context.Context, db *pgxpool.Pool, key int64,
	job func(context.Context) error,
) (bool, error) {
	return TryWithLock(ctx, db, key, func(tx pgx.Tx) error {
		_, err := tx.Exec(ctx,
			"SET LOCAL idle_in_transaction_session_timeout = '10s'")
		if err != nil {
			return err
		}
		jobCtx, stop := context.WithCancelCause(ctx)
		done := make(chan struct{})
		var heartbeat sync.WaitGroup
		defer heartbeat.Wait()
		defer close(done)
		heartbeat.Go(func() { stop(beat(ctx, tx, done)) })
		err = job(jobCtx)
		if cause := context.Cause(jobCtx); cause != nil {
			return errors.Join(cause, err)
		}
		return err
	})
}

func beat(ctx context.Context, tx pgx.Tx, done <-chan struct{}) error {
	for {
		select {
		case <-done:
			return nil
		case <-time.After(time.Second):
		}
		ctx, cancel := context.WithTimeout(
			context.WithoutCancel(ctx), 5*time.Second)
		// A SELECT would keep a snapshot open, for which a job's
		// CREATE INDEX CONCURRENTLY would wait forever.
		var readOnly string
		err := tx.QueryRow(ctx,
			"SHOW default_transaction_read_only").Scan(&readOnly)
		cancel()
		if readOnly == "on" {
			return errors.New("the server is read-only")
		}
		if err != nil {
			return err
		}
	}
}

// end

// part conditional

// Sell sells one item, and reports false if it is sold out or unknown.
//
// It waits for as long as another transaction has locked the row.
// After a timeout or a connection error, the item may have been sold.
// Limit (frozen database): it waits, unless ctx has a deadline.
func Sell(ctx context.Context, db *pgxpool.Pool, id int) (bool, error) {
	tag, err := db.Exec(ctx, `UPDATE stock SET quantity = quantity - 1
		WHERE id = $1 AND quantity > 0`, id)
	return err == nil && tag.RowsAffected() == 1, err
}

// end
