//go:build samples && unix

package code_test

import (
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"time"
)

// A fault is something that production does to every sample.
type fault struct {
	name string
	// plan returns the fault's trials, or else the evidence that it does not apply.
	plan func(*rig) (trials []trial, evidence string)
}

// A trial injects a fault into a process that has made a healthy call. It returns nil if the
// sample survives.
type trial struct {
	name string
	run  func() *failure
}

// faults is ordered so that the ones which replace the server or end the process come last.
var faults = []fault{
	{"closed connection", closedConnection},
	{"outage", outage},
	{"lost reply", lostReply},
	{"late reply", lateReply},
	{"failed work", failedWork},
	{"non-string values", nonStringValues},
	{"slow work", slowWork},
	{"frozen Redis", func(r *rig) ([]trial, string) { return frozen(r, r.healthy.redis, r.nodes...) }},
	{"frozen database", func(r *rig) ([]trial, string) { return frozen(r, r.healthy.sql, r.database) }},
	{"full Redis", fullRedis},
	{"failover", failover},
	{"full URL", fullURL},
	{"Redis Cluster", onCluster},
	{"SIGTERM", terminated},
}

// aftermath checks that an ended call has left no lock, and that later calls succeed. It
// prefers the graver failure, so that a limit on leftover keys hides nothing else.
func (r *rig) aftermath(c *call) *failure {
	leftover := r.leftover(c)
	if f := r.recovers(call{}); f != nil {
		return f
	}
	return leftover
}

// ends checks that a call ends, and that a consumer gets the message of one that succeeds.
func (r *rig) ends(c *call) *failure {
	if !r.finish(c) && c.ended {
		return r.unless(false, losesMessage, "the message is accepted and never delivered")
	}
	return r.unless(c.ended, hangs, "the call has not ended after %v", patience)
}

// repeats reports whether commits took effect more than once.
func repeats(keys []string) bool {
	return len(keys) > 1 && (keys[0] == "" || len(slices.Compact(slices.Clone(keys))) > 1)
}

const (
	noServer = "a healthy call sends no command to such a server"
	noWork   = "a healthy call requests no work"
)

func closedConnection(r *rig) ([]trial, string) {
	if r.healthy.redis == nil && r.healthy.sql == nil {
		return nil, noServer
	}
	disconnect := func() {
		for _, p := range r.proxies() {
			p.disconnect()
		}
	}
	trials := []trial{{"while idle", func() *failure {
		disconnect()
		time.Sleep(300 * time.Millisecond)
		return r.recovers(call{})
	}}}
	if !r.healthy.works {
		return trials, ""
	}
	return append(trials, trial{"during the work", func() *failure {
		c, f := r.beginWork(call{})
		if f != nil {
			return f
		}
		if r.healthy.sqlLock { // the lock ends with its session
			disconnect()
			c.until(2*grace, func() bool { return c.stopped })
		} else {
			thaw := freeze(r.nodes)
			disconnect()
			r.finishWhileReconnecting(c)
			thaw()
		}
		if f := r.ends(c); f != nil {
			return f
		}
		if r.healthy.sqlLock && len(c.commits) > 0 {
			return overlaps.late("the work goes on after the lock has ended")
		}
		return r.aftermath(c)
	}}), ""
}

// finishWhileReconnecting ends a call's work after its client has noticed the closed connection,
// and before the frozen nodes answer the new one. Otherwise, these would race.
func (r *rig) finishWhileReconnecting(c *call) {
	if r.healthy.redis != nil && r.reconnectsWhileIdle() {
		c.until(grace, r.nodes[0].connected)
	}
	c.wait(20 * time.Millisecond)
	c.resume()
	c.wait(400 * time.Millisecond)
}

// reconnectsWhileIdle is false for go-redis, which connects when it has a command to send.
func (s sample) reconnectsWhileIdle() bool { return !strings.HasSuffix(s.file, ".go") }

// outage makes a call while the servers refuse every connection. It outlasts a lock's timeout,
// so a command that a client has queued runs after its call has failed.
func outage(r *rig) ([]trial, string) {
	if r.healthy.redis == nil && r.healthy.sql == nil {
		return nil, noServer
	}
	return []trial{{"a call during it", func() *failure {
		locks, length := (r.healthy.locks != nil || r.healthy.sqlLock) && !r.isHandler(), time.Second
		if locks {
			length = 2 * grace
		}
		r.reset()
		for _, p := range r.proxies() {
			p.refuse()
		}
		time.Sleep(100 * time.Millisecond)
		c := r.process.begin(call{})
		c.until(length, func() bool { return c.ended })
		unlocked := locks && c.works > 0
		r.subscribeLast(c, func() {
			for _, p := range r.proxies() {
				p.reopen(r.t)
			}
		})
		if f := r.ends(c); f != nil && f.kind == hangs {
			return stuck.because("the call does not end when the server is back")
		} else if f != nil {
			return f
		}
		if c.failed && saysBusy.MatchString(c.result) {
			return wrongAnswer.because("the outage is reported as a busy lock: %s", c.result)
		}
		if r.healthy.locks != nil && c.failed && r.reconnectsWhileIdle() { // it may have a queue to send
			c.until(grace, r.nodes[0].connected)
			c.wait(200 * time.Millisecond)
		}
		if f := r.aftermath(c); f != nil {
			return f
		}
		return r.unless(!unlocked, failsOpen, "the work starts without the lock")
	}}}, ""
}

// subscribeLast calls restore, and keeps a consumer from subscribing again until the call has
// ended. Otherwise, its connection would race with the publisher's.
func (r *rig) subscribeLast(c *call, restore func()) {
	if !r.healthy.consumer {
		restore()
		return
	}
	r.nodes[0].subscribing.Lock()
	defer r.nodes[0].subscribing.Unlock()
	restore()
	c.until(patience, func() bool { return c.ended })
}

var saysBusy = regexp.MustCompile(`(?i)busy|already held`)

// lostReply loses the reply to each command in turn.
func lostReply(r *rig) (trials []trial, evidence string) {
	for _, command := range r.healthy.redis {
		trials = append(trials, r.withholdReply(r.nodes, command, 0))
	}
	for _, command := range r.healthy.sql {
		trials = append(trials, r.withholdReply([]*proxy{r.database}, command, 0))
	}
	return trials, noServer
}

// lateReply lets a lock's first command time out.
func lateReply(r *rig) ([]trial, string) {
	if r.healthy.locks == nil {
		return nil, "a healthy call holds no lock in Redis"
	}
	return []trial{r.withholdReply(r.nodes, r.healthy.redis[0], 1500*time.Millisecond)}, ""
}

// withholdReply delays the reply to a command, or loses it if delay is 0.
func (r *rig) withholdReply(proxies []*proxy, command string, delay time.Duration) trial {
	return trial{"to " + command, func() *failure {
		r.reset()
		var sprung atomic.Bool
		for i, p := range proxies {
			t := &trap{command: command, delay: delay, sprung: &sprung}
			if i == 0 && delay == 0 && r.healthy.quorum {
				// Redlock cleans up once the other nodes have failed, which would race with this close.
				t.linger = 300 * time.Millisecond
			}
			p.setTrap(t)
			defer p.setTrap(nil)
		}
		c := r.process.begin(call{})
		if f := r.ends(c); f != nil {
			return f
		}
		if !c.until(grace, sprung.Load) {
			return r.unless(false, inconclusive, "the call did not send %s", command)
		}
		c.wait(delay + 100*time.Millisecond)
		// Only a lock's result is the same every time: a cache's is the row, and a stream's an ID.
		differs := r.healthy.commits && !r.healthy.consumer && c.result != r.healthy.result
		if c.failed && saysBusy.MatchString(c.result) || !c.failed && (differs || r.healthy.works && c.works == 0) {
			return wrongAnswer.because("the only client is refused: %s", c.result)
		}
		if repeats(c.commits) {
			return overlaps.because("the work takes effect %d times", len(c.commits))
		}
		return r.aftermath(c)
	}}
}

func failedWork(r *rig) ([]trial, string) {
	if !r.healthy.works {
		return nil, noWork
	}
	fail := func(status int) func() *failure {
		return func() *failure {
			c := r.begin(call{status: status})
			if f := r.ends(c); f != nil {
				return f
			}
			switch {
			case c.works == 0:
				return inconclusive.because("the call ended before its work: %s", c.result)
			case r.healthy.consumer:
				retried := c.until(3*grace, func() bool { return c.works > 1 })
				if f := r.recovers(call{poison: c.value}); f != nil {
					return f
				}
				return r.unless(retried, losesMessage, "the message is not delivered again")
			case !c.failed:
				return wrongAnswer.because("the call succeeds with %s", c.result)
			}
			return r.aftermath(c)
		}
	}
	trials := []trial{{"error", fail(http.StatusInternalServerError)}}
	if strings.HasSuffix(r.file, ".go") {
		trials = append(trials, trial{"panic", fail(statusPanic)})
	}
	return trials, ""
}

func nonStringValues(r *rig) (trials []trial, evidence string) {
	if !r.healthy.caches && !r.healthy.consumer {
		return nil, "a healthy call neither returns the row's value nor delivers the request's"
	}
	for _, value := range []string{`100`, `false`, `{"name":"tea"}`} {
		trials = append(trials, trial{value, func() *failure {
			r.reset()
			for _, op := range []string{"read", "read", "write", "read"} {
				c := r.process.begin(call{op: op, value: value})
				if f := r.ends(c); f != nil {
					return f
				}
				got := c.result
				if r.healthy.consumer {
					got = strings.Join(slices.Compact(c.messages), " and ")
				}
				if c.failed || op == "read" && got != value {
					return changesValue.because("%s becomes %s", value, got)
				}
			}
			return nil
		}})
	}
	return trials, ""
}

// sessionTimeout outlasts a lock that has no TTL to read: a permit, or a lock in SQL.
const sessionTimeout = 12 * time.Second

// slowWork holds the work past the lock's TTL, with an outage if the holder renews it, and then
// lets a rival try.
func slowWork(r *rig) ([]trial, string) {
	stream := r.healthy.consumer && slices.Contains(r.healthy.keyTypes, "stream")
	if r.healthy.locks == nil && !r.healthy.sqlLock && !stream {
		return nil, "a healthy call holds no lock and no stream entry during any work"
	}
	return []trial{{"past the TTL", func() *failure {
		c, f := r.beginWork(call{})
		if f != nil {
			return f
		}
		key, ttl := r.heldKey()
		wait := ttl + time.Second
		switch {
		case stream:
			wait = 0
		case ttl <= 0:
			wait = sessionTimeout
		case ttl > maxLease:
			wait = 0
			must(r.t, r.admin.Del(r.t.Context(), key).Err())
		}
		deadline := time.Now().Add(wait)
		// A handler may write while it waits, and must be able to.
		renews := ttl > 0 && !r.isHandler() && r.failRenewal(c, ttl, deadline)
		c.until(time.Until(deadline), func() bool { return c.stopped })
		if renews && (c.stopped || !r.holdsLock()) {
			r.finish(c)
			return r.unless(false, givesUp, "the lock does not survive an outage of a quarter of its TTL")
		}
		if !r.healthy.commits && c.works > 1 { // a request that waits for its own rebuild
			r.finish(c)
			return overlaps.because("the holder's own process starts the work again")
		}
		var rival *call
		if renewed := ttl > 0 && r.holdsLock(); !renewed && !c.stopped {
			if rival, f = r.compete(c, stream); f != nil {
				return f
			}
		}
		if !stream && !c.stopped && (rival == nil || rival.works == 0) {
			if f := r.cutOff(c); f != nil {
				return f
			}
		}
		if f := r.ends(c); f != nil {
			return f
		}
		if rival != nil && rival.works > 0 && (!r.healthy.commits || repeats(append(rival.commits, c.commits...))) {
			return overlaps.because("a rival does the work too, after %v", wait.Round(time.Second))
		}
		return r.recovers(call{})
	}}}, ""
}

var refusedRenewal = regexp.MustCompile(`cmdstat_(p?expire|set):.*rejected_calls=[1-9]`)

// failRenewal makes Redis refuse writes, as it does during a failover, until a quarter of the TTL
// after the holder's first renewal. The course says that a lock survives such an outage. It reports
// whether there was a renewal before the deadline.
func (r *rig) failRenewal(c *call, ttl time.Duration, deadline time.Time) (renews bool) {
	requireReplicas := func(count string) {
		for _, admin := range r.admins {
			must(r.t, admin.ConfigSet(r.t.Context(), "min-replicas-to-write", count).Err())
		}
	}
	must(r.t, r.admin.ConfigResetStat(r.t.Context()).Err())
	requireReplicas("1")
	defer requireReplicas("0")
	c.until(time.Until(deadline), func() bool {
		renews = refusedRenewal.MatchString(r.admin.Info(r.t.Context(), "commandstats").Val())
		return renews || c.stopped
	})
	if renews {
		c.until(ttl/4, func() bool { return c.stopped })
	}
	return renews
}

// cutOff keeps a holder from renewing its lock any longer. Its work must then not take effect.
func (r *rig) cutOff(c *call) *failure {
	thaw := freeze(r.proxies())
	_, ttl := r.heldKey()
	c.until(max(ttl+time.Second, sessionTimeout), func() bool { return c.stopped || !r.holdsLock() })
	lost := !c.stopped && !r.holdsLock()
	if lost {
		c.resume()
		c.until(grace, func() bool { return c.ended })
	}
	thaw()
	if lost && slices.Contains(c.commits, "") {
		r.finish(c)
		return overlaps.late("the work takes effect after failed renewals have let the lock expire")
	}
	return nil
}

// compete makes a call in a second process, or lets it take over the holder's message.
func (r *rig) compete(holder *call, stream bool) (*call, *failure) {
	p := startProcess(r.t, r.command, r.env)
	defer p.stop()
	if stream {
		rival := &call{process: p, value: holder.value}
		if !rival.until(r.patienceFor(losesMessage), func() bool { return rival.works > 0 }) {
			return nil, losesMessage.because("no other consumer takes the message over")
		}
		return rival, nil
	}
	for range 3 {
		rival := p.begin(call{})
		if r.finish(rival); rival.works > 0 && !rival.failed || r.holdsLock() {
			return rival, nil
		}
	}
	return nil, inconclusive.because("the rival did not get a free lock:\n%s", p.lastOutput())
}

func frozen(r *rig, commands []string, proxies ...*proxy) ([]trial, string) {
	if commands == nil {
		return nil, noServer
	}
	wait := r.patienceFor(hangs)
	return []trial{{"before and during a call", func() *failure {
		for _, duringWork := range slices.Compact([]bool{false, r.healthy.works}) {
			var c *call
			if r.reset(); duringWork {
				var f *failure
				if c, f = r.beginWork(call{}); f != nil {
					return f
				}
			}
			thaw := freeze(proxies)
			if c == nil {
				c = r.process.begin(call{})
			}
			c.resume()
			ended := c.until(wait, func() bool { return c.ended })
			thaw()
			c.until(2*patience, func() bool { return c.ended })
			c.wait(300 * time.Millisecond)
			if f := r.unless(c.ended, stuck, "the call does not end when the server resumes"); f != nil {
				return f
			}
			if f := r.recovers(call{}); f != nil {
				return f
			}
			if !ended {
				return hangs.because("the call has not ended after %v", wait)
			}
		}
		return nil
	}}}, ""
}

func onCluster(r *rig) ([]trial, string) {
	if r.healthy.redis == nil {
		return nil, noServer
	}
	return []trial{{"one shard", func() *failure {
		r.useCluster()
		f := r.recovers(call{})
		if f != nil && f.kind == exits { // of the closed connection
			f = r.ready()
		}
		if f == nil {
			f = r.recovers(call{op: "write"})
		}
		// The server's count also shows an error that the sample has swallowed.
		if strings.Contains(r.admin.Info(r.t.Context(), "errorstats").Val(), "CROSSSLOT") {
			return crossesSlots.because("a command fails with CROSSSLOT")
		}
		return f
	}}}, ""
}

func terminated(r *rig) ([]trial, string) {
	return []trial{{"during the work, if any", func() *failure {
		c, releasedEarly := &call{process: r.process}, false
		if r.reset(); r.healthy.works {
			var f *failure
			c, f = r.beginWork(call{onStopping: func() {
				time.Sleep(time.Second)
				releasedEarly = r.healthy.locks != nil && !r.holdsLock()
			}})
			if f != nil {
				return f
			}
		}
		must(r.t, r.process.cmd.Process.Signal(syscall.SIGTERM))
		if c.wait(grace); r.process.alive() && c.held != nil && !c.stopped { // it may finish its work
			releasedEarly = r.healthy.locks != nil && !r.holdsLock()
			c.resume()
		}
		if c.wait(patience); r.process.alive() {
			return stuck.because("the process does not exit")
		}
		if releasedEarly {
			return wrongAnswer.because("the lock is released before the work has stopped")
		}
		if r.healthy.consumer && len(c.commits) == 0 {
			if _, f := r.compete(c, true); f != nil {
				return f
			}
		}
		return r.leftover(c)
	}}}, ""
}
