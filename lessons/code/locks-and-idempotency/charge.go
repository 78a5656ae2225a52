// Package idempotency keeps data correct when a lock fails, with an idempotency
// key or with compare-and-set.
package idempotency

// part setup

import (
	"cmp"
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"time"

	"github.com/redis/go-redis/v9"
)

// NewClient connects to REDIS_URL, or else to addr (host:port).
func NewClient(addr string) *redis.Client {
	// The URL must follow the primary. With Sentinel, use
	// redis.NewFailoverClient. Neither client supports Redis Cluster.
	// Open connections stay on an old primary that is not demoted.
	// Calls then fail, or each server has a holder.
	url := cmp.Or(os.Getenv("REDIS_URL"), "redis://"+addr)
	options, err := redis.ParseURL(url)
	if err != nil { // it can quote the password
		panic(err) // call this at start-up
	}
	// No retries: a command whose reply was lost may already have run.
	options.MaxRetries = -1
	options.ContextTimeoutEnabled = true
	return redis.NewClient(options)
}

var releaseScript = redis.NewScript(`
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`)

// release runs even if ctx was canceled, and logs a failure.
func release(
	ctx context.Context, rdb *redis.Client, key, token string,
) {
	ctx, cancel := context.WithTimeout(
		context.WithoutCancel(ctx), time.Second)
	defer cancel()
	n, err := releaseScript.Run(ctx, rdb, []string{key}, token).Int()
	if n == 0 {
		slog.Warn("lock expired or release failed", "err", err)
	}
}

// end

// part payments

// The no-op update makes a conflict return the existing row.
const beginSQL = `
INSERT INTO payments (id, invoice_id, cents, created_ms)
SELECT $1, id, $3, $4 FROM invoices
 WHERE id = $2 AND status = 'unpaid'
    ON CONFLICT (invoice_id) WHERE status <> 'declined'
    DO UPDATE SET invoice_id = excluded.invoice_id
RETURNING id, cents, status, created_ms`

const findSQL = "SELECT id FROM invoices WHERE id = $1"

type payment struct {
	id, status string
	cents      int
	createdMS  int64
}

// begin returns the invoice's payment, or sql.ErrNoRows if the
// invoice is not unpaid. Each statement commits by itself.
func begin(
	ctx context.Context, db *sql.DB, invoice string, cents int,
) (p payment, err error) {
	err = db.QueryRowContext(ctx, beginSQL,
		rand.Text(), invoice, cents, time.Now().UnixMilli(),
	).Scan(&p.id, &p.cents, &p.status, &p.createdMS)
	return p, err
}

func record(ctx context.Context, db *sql.DB, id, status string) error {
	_, err := db.ExecContext(ctx,
		"UPDATE payments SET status = $2 WHERE id = $1", id, status)
	return err
}

func markPaid(ctx context.Context, db *sql.DB, invoice string) error {
	_, err := db.ExecContext(ctx,
		"UPDATE invoices SET status = 'paid' WHERE id = $1", invoice)
	return err
}

// end

// part charge

// Errors returned by Worker.Charge.
var (
	ErrBusy       = errors.New("another worker has this invoice")
	ErrDeclined   = errors.New("declined")
	ErrUnresolved = errors.New("look up the payment at the provider")
)

// Stay well within the time for which the provider keeps its keys.
const retryWindow = 12 * time.Hour

// Charge is a request to the payment provider.
type Charge struct {
	Invoice        string
	Cents          int
	IdempotencyKey string
}

// Worker charges invoices to cards.
// With pgx behind PgBouncer, add default_query_exec_mode=exec to the
// URL of DB, unless max_prepared_statements is above 0.
// Add target_session_attrs=read-write to the URL, or a failover can
// leave the pool on a read-only standby. It checks only new
// connections: old ones can fail until the pool replaces them.
// PgBouncer can also stay on the old primary after a failover, and
// calls then fail until its server_lifetime ends.
type Worker struct {
	Redis *redis.Client
	DB    *sql.DB
	// Any error but ErrDeclined means that the result is unknown,
	// and the payment then stays pending.
	// It also keeps its amount, so report a rejected one as declined.
	Provider interface {
		Charge(ctx context.Context, c Charge) error
	}
}

func (w *Worker) pay(
	ctx context.Context, invoice string, cents int,
) error {
	p, err := begin(ctx, w.DB, invoice, cents)
	if errors.Is(err, sql.ErrNoRows) {
		// Nothing is due. This fails if the invoice does not exist.
		return w.DB.QueryRowContext(ctx, findSQL, invoice).Scan(&invoice)
	} else if err != nil {
		return err
	}
	if p.status == "pending" {
		if time.Since(time.UnixMilli(p.createdMS)) > retryWindow {
			return fmt.Errorf("%w: %s", ErrUnresolved, p.id)
		}
		err := w.Provider.Charge(ctx, Charge{
			Invoice: invoice, Cents: p.cents,
			IdempotencyKey: p.id, // the same for every worker
		})
		if errors.Is(err, ErrDeclined) {
			return errors.Join(err, record(ctx, w.DB, p.id, "declined"))
		} else if err != nil {
			return err
		}
		if err := record(ctx, w.DB, p.id, "succeeded"); err != nil {
			return err
		}
	} else if p.status != "succeeded" {
		return fmt.Errorf("%w: %s is %s", ErrUnresolved, p.id, p.status)
	}
	return markPaid(ctx, w.DB, invoice)
}

// Charge charges an invoice once. The lock only saves work.
// Even so, no charge starts while Redis is failing.
// After an error or a crash, the card may be charged; call it again.
//
// A database failover that loses the payment's row loses its
// idempotency key and can charge twice, so replicate synchronously.
// Even then, a query that is canceled while it waits for the standby
// reports success, and its row can be lost.
// Never change, cancel or reopen an invoice that has a payment: this
// code would mark it paid with that payment, or never resolve it.
// Limit (lost reply, SIGTERM): the key stays until its TTL ends.
// Any other error, cancellation or crash can have the same effect.
// Limit (frozen database): it waits, unless ctx has a deadline.
func (w *Worker) Charge(
	ctx context.Context, invoice string, cents int,
) error {
	key, token := "lock:invoice-"+invoice, rand.Text()
	ok, err := w.Redis.SetNX(ctx, key, token, 10*time.Second).Result()
	if err != nil {
		return err
	}
	if !ok {
		return ErrBusy
	}
	defer release(ctx, w.Redis, key, token)
	return w.pay(ctx, invoice, cents)
}

// end
