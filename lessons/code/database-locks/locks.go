// Package dblocks shows locks in PostgreSQL that end with their
// transaction. It needs these tables:
//
//	CREATE TABLE invoices (id int PRIMARY KEY, paid boolean NOT NULL);
//	CREATE TABLE stock (id int PRIMARY KEY, quantity int NOT NULL);
//	CREATE TABLE orders (id serial, item int, quantity int);
//	INSERT INTO invoices (id, paid) VALUES (42, false);
//	INSERT INTO stock (id, quantity) VALUES (7, 3);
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
type Work func(tx pgx.Tx) error

// Transaction runs work and commits unless it fails.
// Create db with pgxpool.New(ctx, os.Getenv("DATABASE_URL")).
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
func TryWithLock(
	ctx context.Context, db *pgxpool.Pool, key int64, work Work,
) (bool, error) {
	var locked bool
	err := Transaction(ctx, db, func(tx pgx.Tx) error {
		if err := prepareToLock(ctx, tx); err != nil {
			return err
		}
		err := tx.QueryRow(ctx,
			"SELECT pg_try_advisory_xact_lock($1)", key).Scan(&locked)
		if err != nil || !locked {
			return err
		}
		return work(tx)
	})
	return err == nil && locked, err
}

// end

func prepareToLock(ctx context.Context, tx pgx.Tx) error {
	// A stricter level could miss what the previous holder wrote, and
	// the work may spend longer than 5 s outside SQL.
	_, err := tx.Exec(ctx, `
		SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
		SET LOCAL idle_in_transaction_session_timeout = 0`)
	if err != nil {
		return err
	}
	var readOnly string
	err = tx.QueryRow(ctx, "SHOW transaction_read_only").Scan(&readOnly)
	if readOnly == "on" { // it has its own locks, which exclude nobody
		return errors.New("connected to a standby")
	}
	return err
}

// part heartbeat

// RunJob runs a job that uses other connections, unless the lock is
// held. A failed heartbeat cancels its context.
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

// end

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

// part conditional

// Sell sells one item, and reports false if it is sold out or unknown.
func Sell(ctx context.Context, db *pgxpool.Pool, id int) (bool, error) {
	tag, err := db.Exec(ctx, `UPDATE stock SET quantity = quantity - 1
		WHERE id = $1 AND quantity > 0`, id)
	return err == nil && tag.RowsAffected() == 1, err
}

// end

// part order

// PlaceOrder sells n of an item, and reports false if too few are left.
func PlaceOrder(
	ctx context.Context, db *pgxpool.Pool, item, n int,
) (sold bool, err error) {
	if n <= 0 {
		return false, errors.New("n must be positive")
	}
	err = Transaction(ctx, db, func(tx pgx.Tx) error {
		tag, err := tx.Exec(ctx, `
			UPDATE stock SET quantity = quantity - $2
			WHERE id = $1 AND quantity >= $2`, item, n)
		if err != nil || tag.RowsAffected() == 0 {
			return err
		}
		sold = true
		// Replace this with your own order, and keep it on tx.
		_, err = tx.Exec(ctx, `INSERT INTO orders (item, quantity)
			VALUES ($1, $2)`, item, n)
		return err
	})
	return err == nil && sold, err
}

// end
