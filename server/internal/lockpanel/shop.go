package lockpanel

import (
	"lockstep/internal/playground/shop"
	"lockstep/sim/redis"
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// The live shop is slowed down so that a person can tap in time. Its rows assume these values instead.
var (
	assumedReplicas  = run.Param{Name: "cluster.replicated.replicas", Value: "2"}
	assumedLag       = run.Param{Name: "cluster.replicated.lag", Value: "10ms"}
	assumedDownAfter = run.Param{Name: "cluster.replicated.down_after", Value: "5s"}
)

const usualRenewal = "ttl/3"

func (s *Setup) isShop() bool { return s.Run.Scenario == shop.Scenario }

// withAssumptions returns a copy of s with the values that the rows assume where the user has set none.
func (s *Setup) withAssumptions() *Setup {
	c := s.clone()
	if !s.isShop() {
		return c
	}
	for _, p := range [...]run.Param{assumedReplicas, assumedLag, assumedDownAfter} {
		c.assume(p)
	}
	var live run.Run
	shop.Watchdog.Set(&live, true)
	if slowed := live.Params[0]; s.has(slowed.Name, slowed.Value) {
		c.set(slowed.Name, usualRenewal)
	}
	return c
}

// assume sets a value of the shop's replication, unless the user has set it.
func (s *Setup) assume(p run.Param) {
	if s.isShop() && !s.overrides(p.Name) && within(s.clusterPath("lag"), "cluster.replicated") {
		s.set(p.Name, p.Value)
	}
}

func (s *Setup) shopSetup() shop.Setup {
	switch {
	case s.first().Lock.Kind == trace.LockRedlock:
		return shop.Redlock
	case s.replicated():
		return shop.Sentinel
	}
	return shop.Single
}

func (s *Setup) setShopSetup(to shop.Setup) {
	to.Apply(&s.Run)
	s.unset("lock.wait")
	s.unset("lock.quorum")
	if policy := s.persistence(); policy != redis.Never {
		s.set(s.clusterPath("persistence"), policies[policy])
	}
}

// fitShop keeps the live shop open until a lock can expire, without filling the run with retries.
func (s *Setup) fitShop(ttl, work trace.Duration) {
	if !s.isShop() {
		return
	}
	original, _ := s.scenario.Compile(nil) // only parameters can fail
	atLeast := func(path string, d, minimum trace.Duration) {
		if s.unset(path); d > minimum {
			s.set(path, d.String())
		}
	}
	span := max(ttl, work)
	atLeast("lock.retry_delay", span/10, original.Clients[0].Lock.RetryDelay)
	for _, c := range s.config.Clients {
		if c.RepeatUntil > 0 {
			atLeast(clientPath(c.ID, "repeat.until"), 4*span, trace.Duration(original.Clients[0].RepeatUntil))
		}
	}
}
