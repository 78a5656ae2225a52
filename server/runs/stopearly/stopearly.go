// Package stopearly ends a simulation once the rest of it cannot change the result. A caller opts in
// by giving the simulation pool a [Rule].
//
// A tap is a fault that a visitor injects by clicking the picture of the playground's shop. The answer
// is the page's explanation of that fault. [AfterAnswer] plays a tapped shop far enough for the answer
// to be the same as in the complete run.
//
// A shop is routine if no client can lose its lock unless a fault occurs. Its answer is settled once
// every action has been applied and either of these holds:
//
//   - Damage has followed the last action. The first damage is the answer.
//   - Nothing unusual has happened for so long that every order, key and election from before has
//     ended, and a client has acquired the lock since. The rest of the run repeats such orders.
//
// Every other run is completed, as is one with an outage or with a fault that taps do not cause.
package stopearly

import (
	"reflect"
	"slices"
	"strings"

	"lockstep/sim/causality"
	"lockstep/sim/lock"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/sim/world"
	"lockstep/web/playground/shop"
)

// Func is a horizon, the argument of [world.Engine.StopEarly]. It returns now to stop the run, a later
// time to be called again then, or [world.TimeLimit] to play the run to its end.
type Func = func(c *world.Config, events []trace.Event, now trace.Time) trace.Time

// A Rule returns the horizon of a run, or nil if the run must be completed.
type Rule func(*run.Run) Func

// Always returns the rule that gives every run the same horizon, such as [AfterWrites] or [AfterClients].
func Always(horizon Func) Rule {
	return func(*run.Run) Func { return horizon }
}

// AfterAnswer returns the rule that stops a run once its answer is settled, but not before a time.
func AfterAnswer(minimum trace.Time) Rule {
	return func(r *run.Run) Func {
		if len(r.Actions) == 0 || len(r.Choices) > 0 {
			return nil
		}
		return func(c *world.Config, events []trace.Event, now trace.Time) trace.Time {
			if !shop.Is(&events[0]) || !isRoutine(c) || !allTaps(c, r.Actions) {
				return world.TimeLimit
			}
			if now < minimum {
				return minimum
			}
			return nextLook(c, len(r.Actions), events, now)
		}
	}
}

// Stopped reports whether a trace that was played with a horizon ends there.
func Stopped(events []trace.Event) bool {
	return len(events) > 0 && events[len(events)-1].Why == trace.EndAsked
}

// recheck is the longest time between two looks at a run whose answer may be settled at any moment.
const recheck = 2 * trace.Second

// nextLook returns now if the answer is settled, and otherwise the time at which to look again.
func nextLook(c *world.Config, actions int, events []trace.Event, now trace.Time) trace.Time {
	s := summarize(c, events)
	soon := now.Add(recheck)
	if s.actionsApplied < actions {
		return soon
	}

	if s.newDamage && now >= s.quietSince { // a timed restart would be a later action
		return now
	}
	if now <= s.quietSince && !s.newDamage {
		return soon
	}
	if settled := s.quietSince.Add(settlingTime(c)); now < settled {
		return min(settled, soon)
	}
	if s.lastAcquired <= s.quietSince {
		return soon
	}

	// A run that reaches the limit of events has no answer. A quarter is added for uneven rates.
	remaining := int64(s.quietEvents) * int64(closingTime(c).Sub(now)) / int64(now.Sub(s.quietSince))
	if int64(len(events))+remaining*5/4 >= world.MaxEvents {
		return world.TimeLimit
	}
	return now
}

// A summary holds what [nextLook] needs to know about the events so far.
type summary struct {
	actionsApplied int
	newDamage      bool // damage has followed the last action
	lastAcquired   trace.Time

	// quietSince is the time of the last unusual event, or the end of a timed fault, which may be in the future.
	quietSince  trace.Time
	quietEvents int // the number of events after quietSince
}

func summarize(c *world.Config, events []trace.Event) summary {
	var s summary
	for i := range c.Clients {
		s.quietSince = max(s.quietSince, c.Clients[i].Start)
	}

	applied := make(map[string]bool)
	anyDamage := false
	for i := range events {
		e := &events[i]
		switch e.Kind {
		case trace.Hold:
			s.lastAcquired = e.T
		case trace.Fault, trace.Heal, trace.SDown, trace.ODown, trace.Promote, trace.Demote, trace.Lost, trace.Violation:
			s.quietSince = max(s.quietSince, e.T.Add(e.Lasts))
			if strings.HasPrefix(e.By, trace.ByAction) {
				applied[e.By] = true
				endsSuspension := e.Kind == trace.Heal && isSuspension(e)
				if !endsSuspension && e.Why == "" {
					s.newDamage = false
				}
			} else if e.Kind == trace.Violation && causality.IsDamage(e) {
				revealsEarlierDamage := anyDamage && e.Rule == trace.RuleOversold
				s.newDamage = s.newDamage || !revealsEarlierDamage
				anyDamage = true
			}
		}

		if e.T > s.quietSince {
			s.quietEvents++
		} else {
			s.quietEvents = 0
		}
	}
	s.actionsApplied = len(applied)
	return s
}

// settlingTime returns how long the effects of an event can last: an order ends, its key expires,
// and the next client tries again. A sentinel can also hold another election.
func settlingTime(c *world.Config) trace.Duration {
	var longest trace.Duration
	for i := range c.Clients {
		client := &c.Clients[i]
		o := &client.Lock
		nextAttempt := max(client.RepeatAfter, o.RetryDelay+o.RetryJitter)
		longest = max(longest, client.Job.Takes+o.TTL+nextAttempt+overhead(c, o))
	}

	if hasSentinels(c) {
		r := &c.Replication
		longest = max(longest, r.Lag+r.DownAfter+2*r.FailoverTimeout+recheck)
	}
	return longest
}

// overhead bounds the time that an order spends on messages, and the lock's allowance for drift.
func overhead(c *world.Config, o *lock.Options) trace.Duration {
	const messages = 16 // one after another, to look up the primary, acquire, get a token, read and write
	return trace.Duration(len(o.Nodes))*o.NodeTimeout + messages*c.Network.Usual.Max + o.TTL/100 + o.DriftConst
}

// closingTime returns when the last client stops repeating its order, or 0 if no client repeats one.
func closingTime(c *world.Config) (latest trace.Time) {
	for i := range c.Clients {
		latest = max(latest, c.Clients[i].RepeatUntil)
	}
	return latest
}

func hasSentinels(c *world.Config) bool { return len(c.Clients[0].Lock.Sentinels) > 0 }

// maxHeartbeats is a number of heartbeats for each sentinel that stays far below [world.MaxWork].
const maxHeartbeats = 500

// isRoutine reports whether every order keeps its lock, and every request is answered in time, in the
// absence of faults.
func isRoutine(c *world.Config) bool {
	if len(c.Faults) > 0 || !hasReliableNetwork(c) {
		return false
	}
	if len(c.Clients) > 2 || c.Shards() > 0 || c.Replication.MinReplicasToWrite > 0 {
		return false
	}
	if closingTime(c) > world.TimeLimit/2 {
		return false
	}
	if hasSentinels(c) && !hasRoutineSentinels(c) {
		return false
	}

	for i := range c.Clients {
		if !isRoutineClient(c, &c.Clients[i]) {
			return false
		}
	}
	return true
}

// hasReliableNetwork reports whether every link has the usual settings, and loses no messages.
func hasReliableNetwork(c *world.Config) bool {
	return len(c.Network.Links) == 0 && c.Network.Usual.LossPPM <= 0
}

func hasRoutineSentinels(c *world.Config) bool {
	heartbeat := min(c.Replication.DownAfter, trace.Second)
	answeredInTime := heartbeat >= 10*c.Network.Usual.Max
	fewHeartbeats := trace.Duration(closingTime(c)) <= maxHeartbeats*heartbeat
	return c.Replication.FailoverTimeout != 0 && answeredInTime && fewHeartbeats
}

func isRoutineClient(c *world.Config, client *world.Client) bool {
	o := &client.Lock
	job := &client.Job
	writesWithinTTL := job.WriteAt <= job.Takes && job.Takes+overhead(c, o) < o.TTL
	answeredInTime := 2*c.Network.Usual.Max < o.NodeTimeout
	if !writesWithinTTL || !answeredInTime || !isPlain(o) {
		return false
	}
	return !job.Shared && len(client.ExtraJobs) == 0 && client.RepeatUntil == closingTime(c)
}

// isPlain reports whether a lock checks its token, retries without a limit, and has only such options
// as the rule takes into account.
func isPlain(o *lock.Options) bool {
	// Copy the options that may have any value. The others must equal their defaults.
	plain := lock.Defaults(o.Kind)
	plain.Key = o.Key
	plain.Nodes = o.Nodes
	plain.Sentinels = o.Sentinels
	plain.Members = o.Members
	plain.TTL = o.TTL
	plain.NodeTimeout = o.NodeTimeout
	plain.Watchdog = o.Watchdog
	plain.StopAtValidity = o.StopAtValidity
	plain.RetryDelay = o.RetryDelay
	plain.RetryJitter = o.RetryJitter
	if o.Fence == lock.FromResource {
		plain.Fence = o.Fence
		plain.FenceOnRead = o.FenceOnRead
	}
	plain.Retries = lock.NoLimit

	checksToken := o.Kind == trace.LockToken || o.Kind == trace.LockWatchdog || o.Kind == trace.LockRedlock
	return checksToken && reflect.DeepEqual(&plain, o)
}

// allTaps reports whether every action is of a kind that taps cause.
func allTaps(c *world.Config, actions []run.Action) bool {
	return !slices.ContainsFunc(actions, func(a run.Action) bool { return !isTap(c, &a) })
}

func isTap(c *world.Config, a *run.Action) bool {
	switch a.Verb {
	case run.Crash, run.Restart, run.Pause, run.Stall, run.Heal:
		return true
	case run.Partition:
		return isTappedPartition(c, a)
	}
	return false
}

// isTappedPartition reports whether a partition cuts one client from some nodes, or the primary from one
// replica. Other partitions can leave two primaries, or hold back a write.
func isTappedPartition(c *world.Config, a *run.Action) bool {
	if a.OneWay || len(a.Cut) != 2 || len(a.Cut[0]) != 1 {
		return false
	}
	from, to := a.Cut[0][0], a.Cut[1]
	for _, name := range to {
		if findNode(c, name) == nil {
			return false
		}
	}

	if node := findNode(c, from); node != nil {
		return node.Role == trace.RolePrimary && len(to) == 1 && findNode(c, to[0]).Role == trace.RoleReplica
	}
	return slices.ContainsFunc(c.Clients, func(client world.Client) bool { return string(client.ID) == from })
}

// findNode returns the node with a name, or nil.
func findNode(c *world.Config, name string) *world.Node {
	for i := range c.Nodes {
		if string(c.Nodes[i].ID) == name {
			return &c.Nodes[i]
		}
	}
	return nil
}
