//go:build samples && unix

package code_test

import (
	"fmt"
	"maps"
	"path"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

// attempts is how often a trial may time out, because a busy machine can exceed a sample's timeouts.
const attempts = 3

// slots limits how many of something run at once.
type slots chan struct{}

func newSlots(perProcessor int) slots { return make(slots, perProcessor*runtime.GOMAXPROCS(0)) }

func (s slots) acquire() (release func()) {
	s <- struct{}{}
	return func() { <-s }
}

// TestFaults puts every sample that a lesson shows through every fault, on real servers, and
// through lockstep check. With -v, it lists each result. See .ci/README.md.
func TestFaults(t *testing.T) {
	t.Parallel()
	pg, checker := startPostgres(t), newChecker(t)
	byLanguage := map[string][]sample{}
	for _, s := range findSamples(t) {
		byLanguage[path.Ext(s.file)] = append(byLanguage[path.Ext(s.file)], s)
	}
	// The samples mostly wait, so they have a higher limit than parallel tests do.
	var languages sync.WaitGroup
	defer languages.Wait()
	for _, ext := range slices.Sorted(maps.Keys(byLanguage)) {
		goRun(&languages, t, ext[1:], func(t *testing.T) {
			if launchers[ext] == nil {
				t.Fatalf("add %s to launchers", ext)
			}
			samples := byLanguage[ext]
			launch := launchers[ext](t, samples)
			var running sync.WaitGroup
			defer running.Wait()
			rigs := newSlots(4)
			for _, s := range samples {
				goRun(&running, t, s.name, func(t *testing.T) {
					command := launch(t, s)
					var checking sync.WaitGroup
					defer checking.Wait()
					defer rigs.acquire()()
					injectAll(t, s, command, pg, func(healthy behavior, cluster bool) {
						goRun(&checking, t, "check", func(t *testing.T) { checker.check(t, s, command, healthy, cluster, pg) })
					})
				})
			}
			for _, c := range controls {
				if path.Ext(c.sample) == ext {
					goRun(&running, t, "control/"+c.name, func(t *testing.T) { c.test(t, samples, launch, pg, checker, rigs) })
				}
			}
		})
	}
}

func goRun(wg *sync.WaitGroup, t *testing.T, name string, test func(*testing.T)) {
	wg.Go(func() { t.Run(name, test) })
}

// injectAll tells observed what a healthy call does, and then injects every fault. It is a subtest,
// so that the sample's servers stop without waiting for lockstep check.
func injectAll(t *testing.T, s sample, command []string, pg *postgres, observed func(healthy behavior, cluster bool)) {
	t.Run("faults", func(t *testing.T) {
		r := observedRig(t, s, command, pg)
		observed(r.healthy, r.cluster)
		for _, f := range faults {
			unexpected, outdated := r.compare(f)
			for _, failure := range unexpected {
				t.Errorf("%s: %s: %s\nFix the sample, or add it to expectations.", f.name, failure.kind.name, failure.text)
			}
			for _, e := range outdated {
				t.Errorf("%s: %s no longer happens. Remove the sample from expectations.", f.name, e.kind.name)
			}
		}
	})
}

func observedRig(t *testing.T, s sample, command []string, pg *postgres) *rig {
	r := newRig(t, s, command, pg)
	if r.mustObserve(); r.healthy.locks != nil {
		// A watchdog's renewal can fall into any call, so keep only the commands that two calls send.
		first := r.healthy.redis
		r.mustObserve()
		r.healthy.redis = slices.DeleteFunc(r.healthy.redis, func(command string) bool { return !slices.Contains(first, command) })
	}
	return r
}

func (r *rig) mustObserve() {
	var f *failure
	for range 2 * attempts {
		if f = r.observe(); f == nil {
			return
		}
		r.t.Log("repeated: " + f.text)
		r.kill()
	}
	r.t.Fatal(f.text)
}

// compare injects a fault, and returns the differences from the sample's expectations. A busy
// machine can hide a failure, so an expectation is outdated only if it is missed repeatedly.
func (r *rig) compare(f fault) (unexpected []*failure, outdated []expectation) {
	outdated = slices.DeleteFunc(slices.Clone(r.expected), func(e expectation) bool { return e.fault != f.name })
	for range 2 * attempts {
		for _, failure := range r.inject(f, attempts) {
			if !r.expects(f.name, failure.kind) {
				unexpected = append(unexpected, failure)
			}
			outdated = slices.DeleteFunc(outdated, func(e expectation) bool { return e.kind == failure.kind })
		}
		if len(outdated) == 0 || unexpected != nil {
			break
		}
		r.t.Logf("%s: repeated, because %s did not happen", f.name, outdated[0].kind.name)
	}
	return unexpected, outdated
}

func TestOutdatedExpectationIsAnError(t *testing.T) {
	t.Parallel()
	samples := findSamples(t)
	s := samples[slices.IndexFunc(samples, func(s sample) bool { return s.name == "releasing-safely/release.mjs" })]
	s.expected = []expectation{{fault: "failed work", kind: exits}}
	r := observedRig(t, s, prepareJavaScript(t, nil)(t, s), nil)
	if _, outdated := r.compare(fault{"failed work", failedWork}); len(outdated) != 1 {
		t.Errorf("outdated = %v, want %v", outdated, s.expected)
	}
}

func TestOnlyTimeoutsAreRepeated(t *testing.T) {
	t.Parallel()
	samples := findSamples(t)
	s := samples[slices.IndexFunc(samples, func(s sample) bool { return s.name == "releasing-safely/release.mjs" })]
	r := observedRig(t, s, prepareJavaScript(t, nil)(t, s), nil)
	for k, want := range map[*kind]int{wrongAnswer: 1, overlaps: 1, hangs: 0} {
		next := k.because("only the first time")
		once := trial{"once", func() (f *failure) {
			f, next = next, nil
			return f
		}}
		unexpected, _ := r.compare(fault{"intermittent", func(*rig) ([]trial, string) { return []trial{once}, "" }})
		if len(unexpected) != want {
			t.Errorf("%s: got %d failures, want %d", k.name, len(unexpected), want)
		}
	}
}

// This test is not parallel, so that no other trial holds or waits for runningTrials.
func TestTheLastAttemptRunsAlone(t *testing.T) {
	samples := findSamples(t)
	s := samples[slices.IndexFunc(samples, func(s sample) bool { return s.name == "releasing-safely/release.mjs" })]
	r := observedRig(t, s, prepareJavaScript(t, nil)(t, s), nil)

	var admitsOthers []bool
	stuck := trial{"stuck", func() *failure {
		admitted := runningTrials.TryRLock()
		if admitted {
			runningTrials.RUnlock()
		}
		admitsOthers = append(admitsOthers, admitted)
		return hangs.because("every time")
	}}
	unexpected, _ := r.compare(fault{"lasting", func(*rig) ([]trial, string) { return []trial{stuck}, "" }})

	if want := []bool{true, true, false}; !slices.Equal(admitsOthers, want) {
		t.Errorf("other trials could run beside each attempt: %v, want %v", admitsOthers, want)
	}
	if len(unexpected) != 1 {
		t.Errorf("got %d failures, want 1", len(unexpected))
	}
}

// inject runs a fault's trials and returns their failures. It repeats a trial that times out unexpectedly.
func (r *rig) inject(f fault, attempts int) (failures []*failure) {
	r.fault = f.name
	trials, evidence := f.plan(r)
	if trials == nil {
		r.t.Logf("%s: does not apply, because %s", f.name, evidence)
	}
	for _, trial := range trials {
		for attempt := 1; ; attempt++ {
			start := time.Now()
			isLastRetry := attempt > 1 && attempt == attempts
			failure := r.attempt(trial, isLastRetry)
			label := fmt.Sprintf("%s, %s (%.0f s)", f.name, trial.name, time.Since(start).Seconds())
			if failure == nil {
				r.t.Logf("%s: survives", label)
				break
			}
			expected := r.expects(f.name, failure.kind)
			if !expected || failure.kind == losesMessage {
				r.kill()
			}
			if expected || !failure.timeout || attempt >= attempts {
				r.t.Logf("%s: %s: %s", label, failure.kind.name, strings.SplitN(failure.text, "\n", 2)[0])
				failures = append(failures, failure.kind.because("%s: %s", trial.name, failure.text))
				break
			}
			r.t.Logf("%s: repeated: %s: %s", label, failure.kind.name, failure.text)
		}
	}
	return failures
}

// runningTrials lets any number of trials run together, or one alone.
var runningTrials sync.RWMutex

// attempt runs a trial once. Running it alone shows whether the other samples' load caused a timeout: on slow
// cores, a new JVM can need longer than its sample's 3 s for a TLS handshake.
func (r *rig) attempt(trial trial, alone bool) *failure {
	turn := runningTrials.RLocker()
	if alone {
		turn = &runningTrials
	}
	turn.Lock()
	defer turn.Unlock()

	if failure := r.ready(); failure != nil {
		return failure
	}
	return trial.run()
}

// A control is a sample with a bug put back, which the suite must catch. It has no expectations.
type control struct {
	name, sample string
	old, new     string
	fault        string // or a requirement of lockstep check, if want is nil
	want         *kind
}

var controls = []control{
	{"no error listener", "cache-stampede/xfetch.mjs", `redis.on("error", console.error);`, "", "closed connection", exits},
	{"no heartbeat", "database-locks/locks.heartbeat.mjs", "await tx.query(query);", "{ rows: [{}] };", "closed connection", overlaps},
	{"own key is busy", "redis-cluster/lock.mjs", `return tonumber(redis.call("get", KEYS[2]))`, "", "lost reply", wrongAnswer},
	{"no release on error", "redlock-in-five-steps/lock.mjs", "} finally {\n  if (lock)", "} finally {} {\n  if (lock)", "failed work", leavesLock},
	{"acknowledges failures", "streams/idempotent.mjs", "< MAX_DELIVERIES) return;", "< 0) return;", "failed work", losesMessage},
	{"hit is a string", "write-through/versioned.mjs", "JSON.parse(cached)", "cached", "non-string values", changesValue},
	{"no renewal or guard", "the-watchdog/watchdog.mjs", "lease, limit, async (assertHeld) =>", "lease, 0, async (_, assertHeld = () => {}) =>", "slow work", overlaps},
	{"ignores failed renewals", "using-a-library/mutex.mjs", "lost.abort(err)", "{}", "slow work", overlaps},
	{"no retry of a renewal", "using-a-library/mutex.mjs", `console.warn("renewal failed:", String(err));`, "return false;", "slow work", givesUp},
	{"renews too late to retry", "using-a-library/using.mjs", "ttl, early,", "ttl,", "slow work", givesUp},
	{"no unique ID", "streams/idempotent.mjs", ", { unique: order }", "", "slow work", overlaps},
	{"no timeout", "rate-limiting/atomic.mjs", "TIMEOUT_MS = 100", "TIMEOUT_MS = 1e9", "frozen Redis", hangs},
	{"no hash tag", "cache-aside/lease.mjs", "{${key}}", "${key}", "Redis Cluster", crossesSlots},
	{"swallows SIGTERM", "run-once/once.shutdown.mjs", "process.exit(143);", "", "SIGTERM", stuck},
	{"releases early", "run-once/once.shutdown.mjs", "stopping = true;", `client.del("lock:report");`, "SIGTERM", wrongAnswer},
	{"drops the database", "rate-limiting/atomic.mjs", "REDIS_URL,", `REDIS_URL.replace(/\/3$/, ""),`, "full URL", wrongAnswer},
	{"falls back to database 0", "stuck-locks/traced.mjs", "client.disconnect(true)", "", "full URL", usesDefaultDB},
	{"no release after a late SET", "stuck-locks/traced.mjs", "await redis.eval(RELEASE, 1, key, token).catch(() => {});", "", "outage", leavesLock},
	{"stays on a replica", "stuck-locks/traced.mjs", `"READONLY"`, `"never"`, "failover", needsRestart},
	{"keeps a silent connection", "do-you-need-redlock/cache.mjs", "socketTimeout: 3000,", "", "failover", needsRestart},
	{"cannot drain a full Redis", "streams/idempotent.mjs", "BUSYGROUP|OOM", "BUSYGROUP", "full Redis", stuck},
	{"plain DEL", "how-long/two.mjs", `redis.call("get", KEYS[1]) == ARGV[1]`, "true", "owner-only-release", nil},

	{"unexpected fail-open", "do-you-need-redlock/cache.go", "", "", failClosed, nil},

	{"own key is busy", "releasing-safely/SafeRelease.java", "|| token.equals(values.get(key))", "", "lost reply", wrongAnswer},
	{"no unlock on error", "redisson/Locks.java", "} finally {\n      failure = unlock(lock, owner);", "failure = unlock(lock, owner); } finally {", "failed work", leavesLock},
}

func (c control) test(t *testing.T, samples []sample, launch launcher, pg *postgres, checker *checker, rigs slots) {
	i := slices.IndexFunc(samples, func(s sample) bool { return s.name == c.sample })
	if i < 0 || !strings.Contains(samples[i].source, c.old) {
		t.Fatalf("%s no longer has %q", c.sample, c.old)
	}
	s := samples[i]
	s.source, s.expected = strings.ReplaceAll(s.source, c.old, c.new), nil
	if c.want == nil {
		if report := checker.run(t, s, launch(t, s), nil); !slices.Contains(report.errors(s), c.fault) {
			t.Errorf("lockstep check does not find %s:\n%s", c.fault, report.output)
		}
		return
	}
	t.Cleanup(rigs.acquire())
	r := newRig(t, s, launch(t, s), pg)
	f := faults[slices.IndexFunc(faults, func(f fault) bool { return f.name == c.fault })]
	for range 2 * attempts {
		if r.observe() == nil && slices.ContainsFunc(r.inject(f, 1), func(f *failure) bool { return f.kind == c.want }) {
			return
		}
		r.kill()
	}
	t.Errorf("the fault %q does not catch it", c.fault)
}
