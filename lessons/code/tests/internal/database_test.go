//go:build samples && unix

package code_test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	dblocks "lockstep/lessons/code/database-locks"
)

func TestDatabaseLocks(t *testing.T) {
	t.Parallel()
	p := startPostgres(t)
	p.startStandby(t)
	t.Run("standby", func(t *testing.T) {
		t.Parallel()
		db, err := pgxpool.New(t.Context(), p.url(standbyPort, "postgres"))
		must(t, err)
		defer db.Close()
		ran, err := dblocks.TryWithLock(t.Context(), db, 42, func(pgx.Tx) error { return nil })
		if ran || !strings.Contains(fmt.Sprint(err), "connected to a standby") {
			t.Errorf("advisory lock on a standby: %v, %v", ran, err)
		}
		runNodeWith(t, "tests/js/standby.test.mjs", "DATABASE_URL="+p.url(standbyPort, "postgres"))
	})
	for name, port := range map[string]int{"direct": postgresPort, "pooled": poolerPort} {
		t.Run("Go "+name, func(t *testing.T) {
			t.Parallel()
			p.create(t, "go_"+name)
			db, err := pgxpool.New(t.Context(), p.url(port, "go_"+name))
			must(t, err)
			defer db.Close()
			testSQLSamples(t, db)
			testOrders(t, db)
		})
		t.Run("JavaScript "+name, func(t *testing.T) {
			t.Parallel()
			p.create(t, "js_"+name)
			runNodeWith(t, "tests/js/database.test.mjs", "DATABASE_URL="+p.url(port, "js_"+name))
		})
	}
	t.Run("repeatable read by default", func(t *testing.T) {
		t.Parallel()
		p.create(t, "snapshots")
		other := p.connect(t, postgresPort, "snapshots")
		defer other.Close(t.Context())
		_, err := other.Exec(t.Context(), "ALTER DATABASE snapshots SET default_transaction_isolation = 'repeatable read'")
		must(t, err)
		db, err := pgxpool.New(t.Context(), p.url(postgresPort, "snapshots"))
		must(t, err)
		defer db.Close()
		var seen int
		_, err = dblocks.TryWithLock(t.Context(), db, 42, func(tx pgx.Tx) error {
			if _, err := other.Exec(t.Context(), "INSERT INTO debits VALUES (1)"); err != nil {
				return err
			}
			return tx.QueryRow(t.Context(), "SELECT count(*) FROM debits").Scan(&seen)
		})
		if err != nil || seen != 1 {
			t.Errorf("the work sees %d rows committed after the locking statement began, want 1: %v", seen, err)
		}
		runNodeWith(t, "tests/js/isolation.test.mjs", "DATABASE_URL="+p.url(postgresPort, "snapshots"))
	})
	t.Run("session advisory lock", func(t *testing.T) {
		t.Parallel()
		testSessionAdvisoryLock(t, p)
	})
}

// successes makes eight concurrent calls and counts those that report true.
func successes(t *testing.T, call func() (bool, error)) int32 {
	var n atomic.Int32
	var calls sync.WaitGroup
	for range 8 {
		calls.Go(func() {
			if ok, err := call(); err != nil {
				t.Error(err)
			} else if ok {
				n.Add(1)
			}
		})
	}
	calls.Wait()
	return n.Load()
}

func testSQLSamples(t *testing.T, db *pgxpool.Pool) {
	ctx := t.Context()
	debit := func(invoice int) dblocks.Work {
		return func(tx pgx.Tx) error {
			_, err := tx.Exec(ctx, "INSERT INTO debits VALUES ($1)", invoice)
			return err
		}
	}
	if n := successes(t, func() (bool, error) { return dblocks.Charge(ctx, db, 1, debit(1)) }); n != 1 {
		t.Errorf("%d calls charged the invoice, want 1", n)
	}
	if n := successes(t, func() (bool, error) { return dblocks.Sell(ctx, db, 7) }); n != 3 {
		t.Errorf("sold %d of 3 items", n)
	}

	// A's transaction stays idle until B has charged, which requires A's session to time out.
	var byB bool
	byA, err := dblocks.Charge(ctx, db, 2, func(tx pgx.Tx) error {
		must(t, debit(2)(tx))
		_, err := tx.Exec(ctx, "SET LOCAL idle_in_transaction_session_timeout = '100ms'")
		must(t, err)
		byB, err = dblocks.Charge(ctx, db, 2, debit(2))
		must(t, err)
		return nil
	})
	if byA || err == nil || !byB {
		t.Errorf("stale holder: A charged %v (%v), B charged %v; want only B", byA, err, byB)
	}
	var debits int
	must(t, db.QueryRow(ctx, "SELECT count(*) FROM debits").Scan(&debits))
	if debits != 2 {
		t.Errorf("%d debits for 2 invoices", debits)
	}

	for range 2 { // the commit releases the lock for the next round
		var inner bool
		outer, err := dblocks.TryWithLock(ctx, db, 42, func(pgx.Tx) (err error) {
			inner, err = dblocks.TryWithLock(ctx, db, 42, debit(3))
			return err
		})
		if err != nil || !outer || inner {
			t.Errorf("advisory lock: first caller ran %v, second %v, error %v", outer, inner, err)
		}
	}
}

func testOrders(t *testing.T, db *pgxpool.Pool) {
	ctx := t.Context()
	for _, n := range []int{-1, 0, 5} { // 5 fails at the insert
		if sold, err := dblocks.PlaceOrder(ctx, db, 8, n); sold || err == nil {
			t.Errorf("an order of %d: got %v, %v; want an error", n, sold, err)
		}
	}
	for _, tt := range []struct{ n, sales, left int }{{3, 3, 1}, {1, 1, 0}} {
		sales := successes(t, func() (bool, error) { return dblocks.PlaceOrder(ctx, db, 8, tt.n) })
		var left, ordered int
		must(t, db.QueryRow(ctx, "SELECT quantity, (SELECT sum(quantity) FROM orders) FROM stock WHERE id = 8").Scan(&left, &ordered))
		if int(sales) != tt.sales || left != tt.left || left+ordered != 10 {
			t.Errorf("%+v: %d sales, with %d items left and %d ordered", tt, sales, left, ordered)
		}
	}
}

// testSessionAdvisoryLock checks the claims of the lesson and the simulator about advisory
// locks behind a connection pooler.
func testSessionAdvisoryLock(t *testing.T, p *postgres) {
	const database, tryLock, unlock = "advisory", "SELECT pg_try_advisory_lock(1)", "SELECT pg_advisory_unlock(1)"
	ctx := t.Context()
	p.create(t, database)
	expect := func(conn *pgx.Conn, sql string, want bool, what string) {
		t.Helper()
		var got bool
		must(t, conn.QueryRow(ctx, sql).Scan(&got))
		if got != want {
			t.Errorf("%s: %s returned %v", what, sql, got)
		}
	}
	holder, direct := p.connect(t, postgresPort, database), p.connect(t, postgresPort, database)
	expect(holder, tryLock, true, "free lock")
	expect(direct, tryLock, false, "another session")
	must(t, holder.Close(ctx))
	_, err := direct.Exec(ctx, "SET lock_timeout = '1min'; SELECT pg_advisory_lock(1)")
	must(t, err) // closing the connection released it
	expect(direct, unlock, true, "own lock")

	a, b := p.connect(t, poolerPort, database), p.connect(t, poolerPort, database)
	expect(a, tryLock, true, "A through the pooler")
	expect(b, tryLock, true, "B in A's server session")

	tx, err := b.Begin(ctx) // occupies the session that holds the lock
	must(t, err)
	expect(a, unlock, false, "A in another server session")
	must(t, tx.Commit(ctx))
	must(t, a.Close(ctx))
	must(t, b.Close(ctx))
	expect(direct, tryLock, false, "after both clients have gone")
	must(t, direct.Close(ctx))
}

// newPostgresPool starts a server for the test and connects to it.
func newPostgresPool(t *testing.T) *pgxpool.Pool {
	db, err := pgxpool.New(t.Context(), startPostgres(t).url(postgresPort, "postgres"))
	must(t, err)
	t.Cleanup(db.Close)
	return db
}

// A switchover can make the old primary read-only and leave its sessions open.
func TestDemotedPrimaryRunsNoJob(t *testing.T) {
	t.Parallel()
	db := newPostgresPool(t)
	ran, err := dblocks.RunJob(t.Context(), db, 42, func(ctx context.Context) error {
		for _, sql := range []string{"ALTER SYSTEM SET default_transaction_read_only = on", "SELECT pg_reload_conf()"} {
			_, err := db.Exec(t.Context(), sql)
			must(t, err)
		}
		select {
		case <-ctx.Done():
		case <-time.After(processTimeout):
		}
		return ctx.Err() // must not hide the cause
	})
	if ran || !strings.Contains(fmt.Sprint(err), "read-only") {
		t.Errorf("the running job: %v, %v", ran, err)
	}
	if ran, err := dblocks.RunJob(t.Context(), db, 42, func(context.Context) error { return nil }); ran || err == nil {
		t.Errorf("the next job: %v, %v", ran, err)
	}
	runNodeWith(t, "tests/js/demotion.test.mjs", "DATABASE_URL="+startPostgres(t).url(postgresPort, "postgres"))
}

func TestJobReturnsFromASilentConnection(t *testing.T) {
	t.Parallel()
	runNodeWith(t, "tests/js/silent-database.test.mjs", "DATABASE_URL="+startPostgres(t).url(postgresPort, "postgres"))
}

func TestHeartbeatDoesNotBlockAMigration(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithTimeout(t.Context(), processTimeout)
	defer cancel()
	db := newPostgresPool(t)
	ran, err := dblocks.RunJob(ctx, db, 42, func(ctx context.Context) error {
		_, err := db.Exec(ctx, "CREATE TABLE items (id int); SELECT pg_sleep(2)") // past the first heartbeat
		must(t, err)
		_, err = db.Exec(ctx, "CREATE INDEX CONCURRENTLY ON items (id)")
		return err
	})
	if !ran || err != nil {
		t.Errorf("the migration: %v, %v", ran, err)
	}
}

func TestHeartbeatWorksInAnyEncoding(t *testing.T) {
	t.Parallel()
	db := newPostgresPool(t)
	_, err := db.Exec(t.Context(), "ALTER DATABASE postgres SET client_encoding = 'LATIN1'")
	must(t, err)
	db.Reset()
	ran, err := dblocks.RunJob(t.Context(), db, 42, func(ctx context.Context) error {
		_, err := db.Exec(ctx, "SELECT pg_sleep(2)") // past the first heartbeat
		return err
	})
	if !ran || err != nil {
		t.Errorf("the job: %v, %v", ran, err)
	}
}

func TestFailedCommitIsNoSale(t *testing.T) {
	t.Parallel()
	db := newPostgresPool(t)
	_, err := db.Exec(t.Context(), `CREATE TABLE stock (id int, quantity int UNIQUE DEFERRABLE INITIALLY DEFERRED);
		INSERT INTO stock VALUES (1, 1), (2, 0)`)
	must(t, err)
	if sold, err := dblocks.Sell(t.Context(), db, 1); sold || err == nil {
		t.Errorf("got %v, %v; want no sale and an error", sold, err)
	}
}
