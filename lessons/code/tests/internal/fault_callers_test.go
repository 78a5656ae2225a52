//go:build samples && unix

package code_test

import (
	"bufio"
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/jackc/pgx/v5/stdlib"
	"github.com/redis/go-redis/v9"

	job "lockstep/lessons/code/check-up"
	dblocks "lockstep/lessons/code/database-locks"
	cache "lockstep/lessons/code/do-you-need-redlock"
	report "lockstep/lessons/code/fencing"
	lease "lockstep/lessons/code/how-long"
	"lockstep/lessons/code/internal/fencedrow"
	idempotency "lockstep/lessons/code/locks-and-idempotency"
	wait "lockstep/lessons/code/one-node-is-not-enough"
	clusterlock "lockstep/lessons/code/redis-cluster"
	redlock "lockstep/lessons/code/redlock-in-five-steps"
	release "lockstep/lessons/code/releasing-safely"
	once "lockstep/lessons/code/run-once"
	semaphore "lockstep/lessons/code/shared-locks"
	traced "lockstep/lessons/code/stuck-locks"
	lock "lockstep/lessons/code/the-first-lock"
	watchdog "lockstep/lessons/code/the-watchdog"
	library "lockstep/lessons/code/using-a-library"
	invoice "lockstep/lessons/code/when-redlock-breaks"
)

// goCallerArg makes the test binary act as the caller that the next argument names.
const goCallerArg = "call-sample"

// statusPanic is the reply that makes the work panic.
const statusPanic = http.StatusNotImplemented

func TestMain(m *testing.M) {
	if len(os.Args) == 3 && os.Args[1] == goCallerArg {
		serveCalls(goCallers[os.Args[2]]())
		return
	}
	// The tests name their files relative to lessons/code, where Node.js also finds its packages.
	if err := os.Chdir("../.."); err != nil {
		panic(err)
	}
	// The samples prefer these to the address of a test's server.
	os.Unsetenv("REDIS_URL")
	os.Unsetenv("REDIS_URLS")
	os.Unsetenv("REDIS_SENTINELS")
	m.Run()
}

type goCall = func(context.Context) (any, error)

// goCallers has a caller for each Go sample. It connects as the sample says, and returns the call.
var goCallers = map[string]func() goCall{
	"the-first-lock/lock.go":         runs(lock.Run),
	"releasing-safely/release.go":    runs(release.Run),
	"how-long/two.go":                runs(lease.Run),
	"the-watchdog/watchdog.go":       runs(watchdog.Run),
	"one-node-is-not-enough/wait.go": runs(wait.Run),
	"run-once/once.go":               runs(once.Run),
	"redlock-in-five-steps/lock.go": func() goCall {
		return func(ctx context.Context) (any, error) { return nil, redlock.Run(ctx, []string{noAddr}, workAndCommit) }
	},
	"run-once/once.shutdown.go": func() goCall {
		rdb := deadlineClient()
		return func(ctx context.Context) (any, error) {
			return nil, once.RunLocked(ctx, rdb, "lock:report", workAndCommit)
		}
	},
	"shared-locks/semaphore.go": func() goCall {
		rdb := deadlineClient()
		return func(ctx context.Context) (any, error) {
			return nil, semaphore.Run(ctx, rdb, func() error { return workAndCommit(ctx) })
		}
	},
	"stuck-locks/traced.go": func() goCall {
		rdb := orPanic(traced.Connect())
		return func(ctx context.Context) (any, error) {
			return traced.WithLock(ctx, rdb, "lock:job", 5*time.Second, workAndCommit)
		}
	},
	"do-you-need-redlock/cache.go": func() goCall {
		rdb := cache.NewClient(noAddr)
		return func(ctx context.Context) (any, error) {
			return cache.Refresh(ctx, rdb, "page", "stale", func(ctx context.Context) (string, error) {
				return "fresh", workAndCommit(ctx)
			})
		}
	},
	"using-a-library/charge.go": func() goCall {
		rs := library.NewRedsync([]string{noAddr})
		return func(ctx context.Context) (any, error) {
			return nil, library.Charge(ctx, library.NewMutex(rs, "lock:invoice-42"), callerBilling{}, "42", time.Second)
		}
	},
	"using-a-library/using.go": func() goCall {
		rs := library.NewRedsync([]string{noAddr})
		return func(ctx context.Context) (any, error) { return nil, library.Debit(ctx, rs, callerBilling{}, "42") }
	},
	"check-up/job.go": func() goCall {
		rs := job.NewRedsync([]string{noAddr})
		j := job.Job{
			ID:      "1",
			Prepare: func(ctx context.Context) (string, error) { return "", doWork(ctx) },
			Send:    func(_ context.Context, key, _ string) error { return commit(key) },
		}
		return func(ctx context.Context) (any, error) { return nil, job.Run(ctx, rs, j, 10*time.Second) }
	},
	"fencing/report.go": func() goCall {
		rdb := report.NewClient(noAddr)
		rdb.AddHook(workBefore("a line\n"))
		return func(ctx context.Context) (any, error) {
			if err := report.Append(ctx, rdb, "a line"); err != nil {
				return nil, err
			}
			return nil, commit("")
		}
	},
	"internal/fencedrow/fencedrow.go": func() goCall {
		os.Setenv("DATABASE_URL", unpreparedURL())
		rdb, db, err := fencedrow.Connect(context.Background())
		if err != nil {
			panic(err)
		}
		return func(ctx context.Context) (any, error) {
			if err := fencedrow.Update(ctx, rdb, db, 7, func(body string) (string, error) { return body + "line\n", doWork(ctx) }); err != nil {
				return nil, err
			}
			return nil, commit("")
		}
	},
	"when-redlock-breaks/invoice.go": func() goCall {
		rdb, i := invoice.NewClient(noAddr), invoice.Invoice{Account: "7", ID: "42"}
		return func(ctx context.Context) (any, error) {
			token := rand.Text()
			if _, err := i.Enter(ctx, rdb, token); err != nil {
				return nil, err
			}
			if err := doWork(ctx); err != nil {
				return nil, err
			}
			if err := i.Charge(ctx, rdb, token, 1999); err != nil {
				return nil, err
			}
			return nil, commit("")
		}
	},
	"locks-and-idempotency/charge.go": func() goCall {
		worker := idempotency.Worker{Redis: idempotency.NewClient(noAddr), Provider: callerProvider{}}
		if inSuite() {
			worker.DB = stdlib.OpenDBFromPool(sqlPool())
		} else { // every client of lockstep check must find the invoice unpaid
			worker.DB = orPanic(sql.Open("sqlite", ":memory:"))
			orPanic(worker.DB.Exec(sample{file: "locks-and-idempotency/charge.go"}.fixture("schema.sql")))
		}
		return func(ctx context.Context) (any, error) { return nil, worker.Charge(ctx, "42", 4900) }
	},
	"locks-and-idempotency/stock.go": func() goCall {
		rdb := idempotency.NewClient(noAddr)
		return func(ctx context.Context) (any, error) { return nil, idempotency.Sell(ctx, rdb, "stock-7") }
	},
	"redis-cluster/lock.go": func() goCall {
		rdb := clusterlock.NewClient(noAddr)
		return func(ctx context.Context) (any, error) {
			fence, release, err := clusterlock.Acquire(ctx, rdb, "42", 10*time.Second)
			if err != nil {
				return nil, err
			}
			defer release(ctx)
			return fence, workAndCommit(ctx)
		}
	},
	"database-locks/locks.row-lock.go": func() goCall {
		db := sqlPool()
		return func(ctx context.Context) (any, error) {
			charged, err := dblocks.Charge(ctx, db, 42, func(pgx.Tx) error { return doWork(ctx) })
			if charged {
				commit("")
			}
			return charged, err
		}
	},
	"database-locks/locks.advisory.go": func() goCall {
		db := sqlPool()
		return func(ctx context.Context) (any, error) {
			return dblocks.TryWithLock(ctx, db, 42, func(pgx.Tx) error { return workAndCommit(ctx) })
		}
	},
	"database-locks/locks.heartbeat.go": func() goCall {
		db := sqlPool()
		return func(ctx context.Context) (any, error) { return dblocks.RunJob(ctx, db, 42, workAndCommit) }
	},
	"database-locks/locks.go": func() goCall {
		db := sqlPool()
		return func(ctx context.Context) (any, error) { return dblocks.PlaceOrder(ctx, db, 7, 1) }
	},
}

func runs(run func(context.Context, string, func(context.Context) error) error) func() goCall {
	return func() goCall {
		return func(ctx context.Context) (any, error) { return nil, run(ctx, noAddr, workAndCommit) }
	}
}

func orPanic[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func inSuite() bool { return os.Getenv("FAULT_SUITE") != "" }

// noAddr is an address that cannot be reached, so a sample has to use REDIS_URL or REDIS_URLS.
const noAddr = "127.0.0.1:0"

func deadlineClient() *redis.Client {
	options := orPanic(redis.ParseURL(os.Getenv("REDIS_URL")))
	options.ContextTimeoutEnabled = true
	return redis.NewClient(options)
}

// unpreparedURL prepares no statements, because the suite recreates the tables and reads the queries.
func unpreparedURL() string { return os.Getenv("DATABASE_URL") + "&default_query_exec_mode=exec" }

func sqlPool() *pgxpool.Pool { return orPanic(pgxpool.New(context.Background(), unpreparedURL())) }

type callerBilling struct{}

func (callerBilling) Prepare(ctx context.Context, _ string) (int, error)          { return 1, doWork(ctx) }
func (callerBilling) Charge(_ context.Context, _ string, _ int, key string) error { return commit(key) }
func (callerBilling) DebitIfUnpaid(context.Context, string, int) error            { return commit("") }

type callerProvider struct{}

func (callerProvider) Charge(ctx context.Context, c idempotency.Charge) error {
	if err := doWork(ctx); err != nil {
		return err
	}
	return commit(c.IdempotencyKey)
}

// workBefore is a hook that does the work before a script whose last argument ends in this text.
type workBefore string

func (workBefore) DialHook(next redis.DialHook) redis.DialHook { return next }
func (workBefore) ProcessPipelineHook(next redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	return next
}

func (text workBefore) ProcessHook(next redis.ProcessHook) redis.ProcessHook {
	return func(ctx context.Context, cmd redis.Cmder) error {
		if args := cmd.Args(); cmd.Name() == "evalsha" && strings.HasSuffix(fmt.Sprint(args[len(args)-1]), string(text)) {
			if err := doWork(ctx); err != nil {
				return err
			}
		}
		return next(ctx, cmd)
	}
}

// workClient does not reuse connections, because it would then repeat a request that fails.
var workClient = http.Client{Transport: &http.Transport{DisableKeepAlives: true}}

func doWork(ctx context.Context) error {
	url := os.Getenv("LOCKSTEP_WORK_URL")
	response, err := workClient.Do(orPanic(http.NewRequestWithContext(ctx, http.MethodGet, url, nil)))
	if err != nil {
		if ctx.Err() != nil && inSuite() {
			orPanic(workClient.Get(url + "?stopping=1")).Body.Close()
		}
		return err
	}
	response.Body.Close()
	if response.StatusCode == statusPanic {
		panic("the work panicked")
	} else if response.StatusCode >= http.StatusMultipleChoices {
		return errors.New("the work failed")
	}
	return nil
}

func commit(key string) error {
	_, err := fmt.Println("@commit", key)
	return err
}

func workAndCommit(ctx context.Context) error {
	if err := doWork(ctx); err != nil {
		return err
	}
	return commit("")
}

func serveCalls(call goCall) {
	callOnce := func() {
		defer func() { // as net/http does for a handler
			if cause := recover(); cause != nil {
				fmt.Println("@error", cause)
			}
		}()
		if result, err := call(context.Background()); err != nil {
			fmt.Printf("@error %q\n", err)
		} else {
			fmt.Println("@ok", result)
		}
	}
	if !inSuite() {
		callOnce()
		return
	}
	fmt.Println("@ready")
	for requests := bufio.NewScanner(os.Stdin); requests.Scan(); {
		callOnce()
	}
}
