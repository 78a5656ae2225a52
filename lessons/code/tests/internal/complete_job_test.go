//go:build samples && unix

package code_test

import (
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"lockstep/server/live/realredis"
	"lockstep/server/live/realredis/realtest"
)

const (
	creditedOnce = "1111111111"
	expiringTTL  = 15 * time.Second // for a holder that is stopped until its key expires
)

// TestCompleteJob injects faults into the job of "Before you ship", under Sentinel.
func TestCompleteJob(t *testing.T) {
	t.Parallel()
	pg, healthy := startPostgres(t), startSentinelGroup(t)
	java := archiveClasses(buildJob(t, jobJava).newRun(t, pg, healthy.primary.Addr(), healthy.env()))
	programs := []jobProgram{buildJob(t, jobGo), buildJob(t, jobJS), java}
	var running sync.WaitGroup
	defer running.Wait()

	goRun(&running, t, "killed machine", func(t *testing.T) { loseMachine(t, pg, programs, (*realredis.Process).Kill) })
	goRun(&running, t, "frozen machine", func(t *testing.T) {
		loseMachine(t, pg, programs, func(p *realredis.Process) { must(t, p.Pause()) })
	})
	for _, p := range programs {
		// One fault at a time, because starting many JVMs at once would cause timeouts.
		goRun(&running, t, p.name, func(t *testing.T) {
			for name, inject := range map[string]func(*jobRun){
				"stopped between steps":   stopBetweenSteps,
				"stopped before a commit": stopBeforeCommit,
				"SIGTERM":                 terminateHolder,
				"lost key":                func(r *jobRun) { replaceHolder(r).wantExit("job not done: .*lock lost: stale token") },
			} {
				t.Run(name, func(t *testing.T) {
					r := p.newRun(t, pg, healthy.primary.Addr(), healthy.env())
					inject(r)
					r.wantCredits(creditedOnce)
				})
			}
			t.Run("other runs and jobs", func(t *testing.T) { shareDatabase(p.newRun(t, pg, healthy.primary.Addr(), healthy.env())) })
		})
	}
	withoutSentinel := func(t *testing.T, p jobProgram) *jobRun {
		return p.newRun(t, pg, healthy.primary.Addr(), "REDIS_URL=redis://"+healthy.primary.Addr())
	}
	goRun(&running, t, "edits", func(t *testing.T) {
		for _, p := range programs {
			for name, test := range map[string]func(*jobRun){
				"another order":      reorderSteps,
				"an id listed twice": listTwice,
				"steps that fail":    failSteps,
				"a step that hangs":  hangInStep,
				"no name":            misnameRun,
			} {
				t.Run(p.name+"/"+name, func(t *testing.T) { test(withoutSentinel(t, p)) })
			}
		}
	})
	goRun(&running, t, "ids that are not text", func(t *testing.T) {
		r := withoutSentinel(t, buildJob(t, jobJS))
		r.exec("ALTER TABLE account ALTER id TYPE date USING date '2030-01-01' + id::int")
		for _, query := range []string{everyAccount, "SELECT to_json(account) AS id FROM account", "SELECT id AS other FROM account"} {
			r.with("STEPS=" + query).start(time.Hour).wantExit("job not done: .*must return strings or numbers: select only the key.*::text")
		}
		// East of UTC, toISOString would give the previous day.
		r.with("STEPS=SELECT id::text FROM account", "TZ=Asia/Kuala_Lumpur").start(time.Hour).finish()
		r.wantCredits(creditedOnce)
	})
	goRun(&running, t, "text keys", func(t *testing.T) {
		r := withoutSentinel(t, buildJob(t, jobJS))
		r.exec("ALTER TABLE account ALTER id TYPE text; UPDATE account SET id = id || '/a' WHERE id <> '3'")
		r.hold(time.Hour)
		r.deleteKey()
		r.hold(time.Hour).finish()
		r.wantCredits(creditedOnce)
	})
	goRun(&running, t, "control without the token", func(t *testing.T) {
		r := withoutSentinel(t, buildJob(t, jobJS, "AND fence = $2", "AND $2::bigint > 0"))
		holder, _ := replaceByAnotherRun(r)
		holder.wantExit("job done")
		r.wantCredits("2222222222")
	})
	goRun(&running, t, "control without the key", func(t *testing.T) {
		r := withoutSentinel(t, buildJob(t, jobJS, "ON CONFLICT (job, run, step) DO NOTHING", ""))
		r.exec("ALTER TABLE progress DROP CONSTRAINT progress_pkey")
		r.with("STEPS=" + fifthTwice).start(time.Hour).finish()
		r.wantCredits("1111211111")
	})
}

// replaceHolder returns a holder that continues, unaware that another process has finished its run.
func replaceHolder(r *jobRun) *jobProcess {
	r.exec("UPDATE account SET id = id - 2 WHERE id < 3") // ids need not be positive
	holder := r.hold(time.Hour)
	r.deleteKey()
	r.hold(time.Hour).finish()
	holder.openGate()
	return holder
}

// replaceByAnotherRun returns a holder that continues after another run has had its lock. Its own
// steps are not saved yet, so only the fencing token can stop it.
func replaceByAnotherRun(monday *jobRun) (holder *jobProcess, tuesday jobRun) {
	tuesday = *monday
	tuesday.run = "tuesday"
	holder = monday.hold(time.Hour)
	tuesday.start(time.Hour).wantExit("job not done: lock busy$")
	monday.deleteKey()
	tuesday.hold(time.Hour).finish()
	holder.openGate()
	return holder, tuesday
}

// shareDatabase checks that the runs of one job share its lock and its token, and that no run takes
// the progress of another run or job for its own.
func shareDatabase(monday *jobRun) {
	holder, tuesday := replaceByAnotherRun(monday)
	holder.wantExit("job not done: .*lock lost: stale token")
	monday.wantCredits("2211111111")

	other := tuesday
	other.job += "-other"
	failing := other.hold(time.Hour)
	other.wantCredits("3311111111")
	other.exec("DROP TABLE account")
	failing.openGate()
	failing.wantExit(`job not done: .*"account" does not exist`)
	if other.name != "go" { // whose errors have no stack
		failing.wantExit(`\s+at .*\bsave\b`)
	}
}

func stopBetweenSteps(r *jobRun) {
	holder := r.hold(expiringTTL)
	holder.stop()
	holder.openGate()
	takeOverFrom(holder)
	holder.wantExit("job not done: .*lock lost")
}

// stopBeforeCommit delays step 3's last write with a row lock, and lets it complete only once the
// holder is stopped. The holder's transaction then has the job's row and the account's.
func stopBeforeCommit(r *jobRun) {
	holder := r.hold(expiringTTL)
	r.exec("BEGIN; SELECT FROM account WHERE id = 3 FOR UPDATE")
	holder.openGate()
	holder.await("the write", func() bool {
		return r.query("SELECT count(*)::text FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY(pg_blocking_pids(pid))") != "0"
	})
	holder.stop()
	if r.query("SELECT count(*)::text FROM (SELECT FROM job FOR NO KEY UPDATE SKIP LOCKED) free") != "0" {
		r.t.Errorf("%s: a rival can get a token between the check and the commit", r.name)
	}
	r.exec("ROLLBACK")
	takeOverFrom(holder)
	holder.wantExit("job not done: ")
}

// takeOverFrom finishes the run of a stopped holder after its TTL, and then resumes that holder.
func takeOverFrom(holder *jobProcess) {
	holder.await("the key to expire", func() bool { return !holder.isLocked() })
	holder.hold(time.Hour).finish()
	holder.signal(syscall.SIGCONT)
}

func terminateHolder(r *jobRun) {
	holder := r.hold(time.Hour)
	r.startUntil(time.Hour, "lock busy").wantExit("job not done: lock busy$")
	holder.signal(syscall.SIGTERM)
	holder.wantExit("job not done: .*stopped by")
	holder.await("the release", func() bool { return !r.isLocked() })
	r.wantCredits("1100000000")
	r.hold(time.Hour).finish()
}

// loseMachine fails the primary and the sentinel that the clients use. Every holder must renew its
// lock on the new primary and finish, and a new process must be able to acquire it.
func loseMachine(t *testing.T, pg *postgres, programs []jobProgram, fail func(*realredis.Process)) {
	const ttl = 80 * time.Second // long enough for a slow failover on a busy machine
	g := startSentinelGroup(t)
	var holders []*jobProcess
	for i, p := range programs {
		holder := p.newRun(t, pg, g.primary.Addr(), g.env()).hold(ttl)
		if i == 0 { // go-redis uses the fastest sentinel, and the others start with the first
			holder.await("a subscription", g.putSubscribedFirst)
		}
		holder.primary = dialPatiently(t, g.replica.Addr())
		holder.await("replication", holder.isLocked)
		holders = append(holders, holder)
	}
	fail(g.primary)
	fail(g.sentinels[0])
	g.failOver()

	promoted := time.Now()
	for _, holder := range holders {
		holder.await("a renewal on the new primary", func() bool {
			return time.Now().Add(holder.primary.PTTL(t.Context(), holder.key()).Val()).After(promoted.Add(ttl))
		})
		holder.finish()
		holder.await("the release", func() bool { return !holder.isLocked() })
		holder.startUntil(time.Hour, "steps left: 0").wantExit("job done")
		holder.wantCredits(creditedOnce)
	}
}

// A sentinelGroup is a primary, its replica and three sentinels, which suspect nothing until failOver.
type sentinelGroup struct {
	t                *testing.T
	primary, replica *realredis.Process
	sentinels        []*realredis.Process
}

func startSentinelGroup(t *testing.T) *sentinelGroup {
	g := &sentinelGroup{t: t, primary: realtest.Server(t, realredis.Settings{Config: []string{"repl-diskless-sync", "no"}}), replica: realtest.Server(t, realredis.Settings{})}
	replica := realtest.Dial(t, g.replica.Addr())
	replica.Ask("REPLICAOF " + strings.Replace(g.primary.Addr(), ":", " ", 1))
	replica.Await("INFO replication", "master_link_status:up")
	for range 3 {
		watch := realredis.Watch{Name: "mymaster", Primary: g.primary.Addr(), Quorum: 1, DownAfter: time.Hour}
		g.sentinels = append(g.sentinels, realtest.Sentinel(t, watch, realredis.Settings{}))
	}
	for _, s := range g.sentinels {
		realtest.Dial(t, s.Addr()).Await("INFO sentinel", "slaves=1,sentinels=3")
	}
	return g
}

// env has spaces, as people type lists. They would show only once the first sentinel is lost.
func (g *sentinelGroup) env() string {
	return "REDIS_SENTINELS=" + g.sentinels[0].Addr() + ", " + g.sentinels[1].Addr() + ", " + g.sentinels[2].Addr()
}

// putSubscribedFirst moves the sentinel that has a subscriber to the front, if there is one.
func (g *sentinelGroup) putSubscribedFirst() bool {
	i := slices.IndexFunc(g.sentinels, func(s *realredis.Process) bool {
		return strings.Contains(realtest.Dial(g.t, s.Addr()).Ask("CLIENT LIST"), "flags=P")
	})
	if i >= 0 {
		g.sentinels[0], g.sentinels[i] = g.sentinels[i], g.sentinels[0]
	}
	return i >= 0
}

// failOver lets the last two sentinels notice a failure in turn, so that their vote cannot split.
func (g *sentinelGroup) failOver() {
	for _, s := range g.sentinels[1:] {
		realtest.Dial(g.t, s.Addr()).Ask("SENTINEL SET mymaster down-after-milliseconds 3000")
		for _, survivor := range g.sentinels[1:] {
			realtest.Dial(g.t, survivor.Addr()).Await("INFO sentinel", "address="+g.replica.Addr())
		}
	}
}
