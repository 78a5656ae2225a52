package because

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/analysis/admission"
	"lockstep/internal/analysis/history"
	"lockstep/sim/trace"
)

// Findings about a rate limiter.
const (
	LimitLocal      = "limit.local"      // a call was admitted and ran its query (Event) without using Redis
	LimitPerPod     = "limit.per-pod"    // two clients counted in different keys (Event and Other)
	LimitRace       = "limit.race"       // another call updated Key between this call's read (Event) and its update (Other)
	LimitUnrecorded = "limit.unrecorded" // a command (Event) admitted Count calls without adding to the collection Key
	LimitNewWindow  = "limit.new-window" // a command (Event) started a new count in Key
	LimitBurst      = "limit.burst"      // a command (Event) recorded every call in Key; the trace shows no cause

	limitFailed    = "limit.failed"     // a call was admitted although its command (Event) had failed
	limitLostCount = "limit.lost-count" // a command (Event) ran after a fault had changed Key
	limitDeferred  = "limit.deferred"   // Count calls sent their query a long time (Span) after their last command (Event)
	limitUnchanged = "limit.unchanged"  // a command (Event) admitted Count calls without changing Key
	limitIgnored   = "limit.ignored"    // a call ran its query (Event) although a script (Other) had refused to count it in Key

	LimitNoExpire  = "limit.no-expire" // a client created Key (Event) and crashed (Other)
	LimitRenewed   = "limit.renewed"   // a command (Event) renewed the TTL of the counter Key, Count times
	LimitLogged    = "limit.logged"    // a command (Event) added Count refused calls to Key
	LimitRefused   = "limit.refused"   // a call made no query after a command (Event), when Count had been admitted in the window
	LimitUnchecked = "limit.unasked"   // a call was answered (Event) without a command or a query

	limitFailedClosed = "limit.failed-closed" // a call made no query after its last command (Event) had failed
	limitCrowded      = "limit.crowded"       // Count calls added to Key (Event) before the first of them counted it (Other)
	limitShared       = "limit.shared"        // a command (Event) counts the calls of Count users in Key
	limitNoQuery      = "limit.no-query"      // calls were answered (Event), but the program never queried the table
)

// admittedCall is a call that the rate limiter let through. Its query to the table is the evidence
// that it was admitted.
type admittedCall struct {
	*history.Request
	query  *history.Query
	checks []*history.Effect // what its Redis commands did before that query
}

// decisive returns the check that most likely decided to admit the call. That is the last one that
// stored a value or, failing that, the last one that was not an EXPIRE command, or simply the last.
func (c *admittedCall) decisive() *history.Effect {
	return cmp.Or(last(c.checks, (*history.Effect).Stored),
		last(c.checks, func(u *history.Effect) bool { return !u.Command.Is("EXPIRE", "PEXPIRE", "EXPIREAT", "PEXPIREAT") }),
		c.checks[len(c.checks)-1])
}

// burstOf returns the calls that an over-limit violation counts.
func (l *trafficLog) burstOf(v *trace.Event) (burst []*admittedCall) {
	calls := admission.Of(l.events)
	for _, c := range calls.BurstAt(calls.Call(v.Request), v.Lasts).Calls {
		r, q := l.Request(c.Arrival.Request), l.Query(c.Query.Msg)
		burst = append(burst, &admittedCall{r, q, filter(r.Effects, func(u *history.Effect) bool { return u.Seq < q.Send.Seq })})
	}
	return burst
}

func (d *Diagnosis) explainOverLimit() {
	l, v := d.log, d.Violation
	d.Subject = l.Query(v.Msg).Arrival
	burst := l.burstOf(v)
	if d.findUncountedCall(burst) || d.findDeferredCalls(burst) {
		return
	}
	var checks []*history.Effect
	for _, c := range burst {
		checks = append(checks, c.checks...)
	}
	slices.SortStableFunc(checks, func(a, b *history.Effect) int { return a.Seq - b.Seq })
	latest := burst[len(burst)-1].decisive()
	if loss := l.dataLoss(checks[0].Event, latest.Event, latest.After.Name); loss != nil {
		d.addFault(loss)
		d.add(Finding{Kind: limitLostCount, Event: latest.Event, Key: latest.After.Name})
		return
	}
	if clock := l.skewedClock(latest.Event); clock != nil {
		d.add(Finding{Kind: FindClock, Event: latest.Event, Other: clock})
		return
	}
	unrecorded := filter(burst, func(c *admittedCall) bool { return first(c.Effects, (*history.Effect).Stored) == nil })
	switch a, b := l.separateKeys(checks); {
	case a != nil:
		d.add(Finding{Kind: LimitPerPod, Event: a.Event, Other: b.Event, Key: a.After.Name})
	case d.findCheckThenActRace(burst):
	case len(unrecorded) > 0 && l.scriptRefused(unrecorded[0].decisive(), v.Need):
		u := unrecorded[0].decisive()
		d.add(Finding{Kind: limitIgnored, Event: unrecorded[0].query.Arrival, Other: u.Event, Key: u.After.Name})
	case len(unrecorded) > 0:
		u, kind := unrecorded[0].decisive(), limitUnchanged
		if history.IsCollection(u.After.Value) && u.Command.Is("ZADD", "SADD", "EXEC", "EVAL", "EVALSHA") {
			kind = LimitUnrecorded
		}
		d.add(Finding{Kind: kind, Event: u.Event, Key: u.After.Name, Count: len(unrecorded)})
	case d.findNewCount(burst):
	default:
		d.add(Finding{Kind: LimitBurst, Event: latest.Event, Key: latest.After.Name})
	}
}

// scriptRefused reports whether a script that left its key unchanged refused a call: it had already
// counted as many calls as the limit allows, and gave this one a reply that none of those got.
func (l *trafficLog) scriptRefused(u *history.Effect, limit int) bool {
	counted := filter(l.keys[u.After.Name], func(p *history.Effect) bool { return p.Seq < u.Seq && p.Stored() && isScript(p.Event) })
	sameReply := func(p *history.Effect) bool { return p.Reply == u.Reply }
	return isScript(u.Event) && len(counted) >= limit && !slices.ContainsFunc(counted, sameReply)
}

// findUncountedCall looks for a call that was admitted without any count from Redis. It adds the finding
// and reports whether there was such a call.
func (d *Diagnosis) findUncountedCall(burst []*admittedCall) bool {
	l := d.log
	for _, c := range burst {
		failed := last(c.Commands, func(e *trace.Event) bool { return e.Seq < c.query.Send.Seq && ErrorReply(e) != "" })
		switch {
		case failed != nil && first(c.checks, func(u *history.Effect) bool { return u.Seq > failed.Seq || u.Seq < failed.Seq && u.Stored() }) == nil:
			d.addFault(l.outage(c.Arrival.Who, c.Arrival, failed))
			d.add(Finding{Kind: limitFailed, Event: failed})
			return true
		case len(c.checks) == 0:
			d.addFault(l.outage(c.Arrival.Who, c.Arrival, d.Subject))
			d.add(Finding{Kind: LimitLocal, Event: c.query.Arrival})
			return true
		}
	}
	return false
}

// findDeferredCalls looks for calls that passed the limiter but sent their query at least half a window
// later, so that they were counted in a later burst. They explain the violation only if the other
// calls of the burst are within the limit. It adds the finding and reports whether they do.
func (d *Diagnosis) findDeferredCalls(burst []*admittedCall) bool {
	delay := func(c *admittedCall) trace.Duration { return c.query.Send.T.Sub(c.checks[len(c.checks)-1].T) }
	late := filter(burst, func(c *admittedCall) bool { return delay(c) >= d.Violation.Lasts/2 })
	if len(late) == 0 || len(burst)-len(late) > d.Violation.Need {
		return false
	}
	shortest := slices.MinFunc(late, func(a, b *admittedCall) int { return cmp.Compare(delay(a), delay(b)) })
	d.add(Finding{Kind: limitDeferred, Event: shortest.decisive().Event, Count: len(late), Span: delay(shortest)})
	return true
}

// findNewCount looks for a call that created a key instead of updating one in which earlier calls of
// the burst were counted. It adds the finding and reports whether there was one.
func (d *Diagnosis) findNewCount(burst []*admittedCall) bool {
	var restart *history.Effect
	for _, c := range burst {
		u := first(c.checks, (*history.Effect).Created)
		if u == nil || slices.ContainsFunc(c.checks, func(p *history.Effect) bool { return p.Modified() && p.After.Name != u.After.Name }) {
			continue
		}
		counted := slices.ContainsFunc(burst, func(other *admittedCall) bool {
			return other != c && slices.ContainsFunc(other.checks, func(p *history.Effect) bool { return p.Stored() && p.Seq < u.Seq })
		})
		if counted && (restart == nil || u.Seq < restart.Seq) {
			restart = u
		}
	}
	if restart != nil {
		d.add(Finding{Kind: LimitNewWindow, Event: restart.Event, Key: restart.After.Name})
	}
	return restart != nil
}

// separateKeys detects a limiter that counts per client instead of across all clients. If the
// effects come from several clients and none of their keys is shared, it returns one effect from
// each of two clients. Otherwise it returns nil, nil.
func (l *trafficLog) separateKeys(uses []*history.Effect) (a, b *history.Effect) {
	for _, u := range uses {
		if slices.ContainsFunc(l.keys[u.After.Name], func(p *history.Effect) bool { return p.Request != nil && p.Who != u.Who }) {
			return nil, nil
		}
	}
	if b = first(uses, func(u *history.Effect) bool { return u.Who != uses[0].Who }); b == nil {
		return nil, nil
	}
	return uses[0], b
}

// findCheckThenActRace looks for a check-then-act race: another call wrote the key between one
// call's check and its update. It adds the finding and reports whether there was one.
func (d *Diagnosis) findCheckThenActRace(burst []*admittedCall) bool {
	for _, c := range slices.Backward(burst) {
		update := last(c.Effects, func(u *history.Effect) bool { return u.Stored() || isCommand(u.Event, "SET", "HSET") })
		if update == nil {
			continue
		}
		check := last(c.Effects, func(u *history.Effect) bool {
			return u.After.Name == update.After.Name && u.Seq < update.Seq && !u.Stored()
		})
		if check == nil {
			continue
		}
		if rival := first(d.log.keys[update.After.Name], func(u *history.Effect) bool {
			return u.Stored() && u.Request != c.Request && between(u.Event, check.Event, update.Event)
		}); rival != nil {
			d.add(Finding{Kind: LimitRace, Event: check.Event, Other: update.Event, Key: update.After.Name, Context: []*trace.Event{rival.Event}})
			return true
		}
	}
	return false
}

func (d *Diagnosis) explainUnderLimit() {
	l, calls := d.log, admission.Of(d.log.events)
	allRefused := filter(l.Requests, func(r *history.Request) bool {
		c := calls.Call(r.Arrival.Request)
		return c != nil && c.Query == nil && r.Answer != nil
	})
	refused := filter(allRefused, func(r *history.Request) bool { return r.Arrival.T >= d.Violation.Since })
	if len(refused) == 0 {
		return
	}
	// The clearest example is the refusal with the fewest admitted calls in its window.
	counts := make([]int, len(refused))
	for i, r := range refused {
		counts[i] = recentlyAdmitted(calls, r, l.window())
	}
	fewest := slices.Min(counts)
	r := refused[slices.Index(counts, fewest)]
	d.Subject = r.Answer
	use := cmp.Or(last(r.Effects, (*history.Effect).Exists), last(r.Effects, func(*history.Effect) bool { return true }))
	switch {
	case len(r.Commands) == 0:
		d.addFault(l.outage(r.Arrival.Who, r.Arrival, r.Answer))
		d.add(Finding{Kind: LimitUnchecked, Event: r.Answer})
	case ErrorReply(r.Commands[len(r.Commands)-1]) != "":
		d.addFault(l.outage(r.Arrival.Who, r.Arrival, r.Answer))
		d.add(Finding{Kind: limitFailedClosed, Event: r.Commands[len(r.Commands)-1]})
	case len(l.Queries) == 0:
		if !d.findCrowdedCount(l.Requests[0]) {
			d.add(Finding{Kind: limitNoQuery, Event: r.Answer})
		}
	case use == nil:
		d.addFault(l.outage(r.Arrival.Who, r.Arrival, r.Answer))
		d.add(Finding{Kind: LimitRefused, Event: r.Commands[len(r.Commands)-1], Count: fewest, Span: l.window()})
	case d.findSharedQuota(use), d.findCrowdedCount(r):
	case !d.explainStuckCount(use, allRefused):
		d.add(Finding{Kind: LimitRefused, Event: use.Event, Key: use.After.Name, Count: fewest, Span: l.window()})
	}
}

// findCrowdedCount looks for an add-then-count race: between a call's addition to a key and
// its count, other calls added enough to exceed the limit. It adds the finding and reports whether
// there was one.
func (d *Diagnosis) findCrowdedCount(r *history.Request) bool {
	add := first(r.Effects, func(u *history.Effect) bool { return u.Command.Is("ZADD", "SADD", "LPUSH", "RPUSH", "HSET", "INCR") })
	count := last(r.Effects, func(u *history.Effect) bool {
		return u.Command.Is("ZCARD", "ZCOUNT", "ZRANGE", "ZRANGEBYSCORE", "SCARD", "LLEN", "LRANGE", "HLEN", "GET")
	})
	if add == nil || count == nil || count.After.Name != add.After.Name {
		return false
	}
	rivals := filter(d.log.keys[add.After.Name], func(u *history.Effect) bool {
		return u.Command.Is(add.Command.Name) && between(u.Event, add.Event, count.Event)
	})
	limit := d.Violation.Need
	if rule := d.log.events[0].Declared(trace.RuleOverLimit); rule != nil {
		limit = rule.Calls
	}
	if len(rivals) < limit {
		return false
	}
	d.add(Finding{Kind: limitCrowded, Event: add.Event, Other: count.Event, Key: add.After.Name, Count: len(rivals) + 1})
	return true
}

// findSharedQuota looks for other users' calls that were recently counted in the key that a refused
// call used. It adds the finding and reports whether there were any.
func (d *Diagnosis) findSharedQuota(use *history.Effect) bool {
	users := []string{use.Request.Arrival.Key}
	if slices.ContainsFunc(use.Request.Commands, func(e *trace.Event) bool { return mentions(strings.Join(e.Cmd, " "), users[0]) }) {
		return false // one key may hold a count for each user
	}
	for _, u := range d.log.keys[use.After.Name] {
		recent := u.Seq < use.Seq && use.T.Sub(u.T) <= d.log.window()
		if recent && u.Stored() && u.Request != nil && !slices.Contains(users, u.Request.Arrival.Key) {
			users = append(users, u.Request.Arrival.Key)
		}
	}
	if len(users) > 1 {
		d.add(Finding{Kind: limitShared, Event: use.Event, Key: use.After.Name, Count: len(users)})
	}
	return len(users) > 1
}

// explainStuckCount looks for the reason why the key that a refused call used was still full. It adds
// the findings and reports whether there were any.
func (d *Diagnosis) explainStuckCount(use *history.Effect, refused []*history.Request) bool {
	l, key := d.log, use.After.Name
	creation := last(l.keys[key], func(u *history.Effect) bool { return u.Seq <= use.Seq && u.Created() })
	life := filter(l.keys[key], func(u *history.Effect) bool { return creation != nil && u.Seq > creation.Seq && u.Seq <= use.Seq })
	renewals := filter(life, renews)
	logged := filter(life, func(u *history.Effect) bool {
		return slices.Contains(refused, u.Request) && u.Step > 0 && !u.Counted
	})
	// A counter that is younger than the window is not expected to have reset.
	oldCounter := use.Exists() && strings.Trim(use.After.Value, "-0123456789") == "" && creation != nil && use.T.Sub(creation.T) >= l.window()
	switch clock := l.skewedClock(use.Event); {
	case oldCounter && use.After.Persistent():
		if crash := l.crash(creation.Who, cmp.Or(l.Send(creation.Msg), creation.Event), use.Event); crash != nil {
			d.add(Finding{Kind: LimitNoExpire, Event: creation.Event, Other: crash, Key: key})
		}
		d.add(Finding{Kind: FindNoTTL, Event: creation.Event, Key: key})
	case oldCounter && len(renewals) > 0:
		d.add(Finding{Kind: LimitRenewed, Event: renewals[0].Event, Key: key, Count: len(renewals)})
	case len(logged) > 0:
		d.add(Finding{Kind: LimitLogged, Event: logged[0].Event, Key: key, Count: len(logged)})
	case clock != nil:
		d.add(Finding{Kind: FindClock, Event: use.Event, Other: clock})
	default:
		return false
	}
	return true
}

// window returns the length of the limiter's window, or a second if the scenario has none.
func (l *trafficLog) window() trace.Duration {
	if rule := l.events[0].Declared(trace.RuleOverLimit); rule != nil {
		return rule.Per
	}
	return trace.Second
}

// recentlyAdmitted counts the user's calls that were admitted in the window before a call's answer.
func recentlyAdmitted(calls *admission.Log, call *history.Request, window trace.Duration) int {
	end := call.Answer.T
	return len(filter(calls.Calls, func(c *admission.Call) bool {
		return c.Query != nil && c.User() == call.Arrival.Key && c.Arrival.T > end.Add(-window) && c.Arrival.T <= end
	}))
}
