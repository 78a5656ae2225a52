package because

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/history"
	"lockstep/sim/trace"
)

// Findings about an overload. Count is how many queries had that cause.
const (
	LoadStampede    = "load.stampede"     // a query (Event) began while another (Other) was rebuilding the cache entry
	LoadPerPod      = "load.per-pod"      // a stampede in which each client sent only one query
	LoadRefresh     = "load.refresh"      // a stampede of early refreshes, while Key still had a value
	LoadLockExpired = "load.lock-expired" // a lock that was acquired (Event) with a TTL (Span) expired (Other) during a rebuild
	LoadNoReread    = "load.no-reread"    // a request acquired the lock (Other) and ran a query (Event), although Key was cached
	LoadIgnored     = "load.ignored"      // a request ran a query (Event) although its lookup (Other) had found Key
	LoadAbsenceMiss = "load.absence-miss" // a request queried an absent row (Event) although its lookup (Other) had found Key
	LoadNoLookup    = "load.no-lookup"    // a request ran a query (Event) without reading Key
	LoadUncached    = "load.uncached"     // the result of a query (Event) was not cached
	LoadAbsent      = "load.absent"       // a query (Event) found no row, and that result was not cached
	LoadAvalanche   = "load.avalanche"    // keys stored by a command (Event) all expired within a short period (Span)
	LoadExpired     = "load.expired"      // Key was stored (Event) with a TTL (Span), and expired
	LoadDeleted     = "load.deleted"      // a command (Event) deleted Key
	LoadNoRedis     = "load.no-redis"     // a query (Event) followed a failure of Redis
	LoadConflicts   = "load.conflicts"    // a write (Event) failed with a conflict
	LoadCold        = "load.cold"         // a query (Event) was the first for its row

	loadFailed   = "load.failed"   // a query (Event) followed a failed one (Other) for the same row
	loadUnstored = "load.unstored" // a writer's script or transaction (Event) left Key absent

	loadReinserted = "load.reinserted" // an insert (Event) repeated one that had taken effect

	LoadSameTTL    = "load.same-ttl"    // all the expired keys had the same TTL (Span)
	LoadProcessTTL = "load.process-ttl" // each client gave all its keys one TTL
)

// explainOverload finds the commonest cause among the queries that exceeded the threshold.
func (d *Diagnosis) explainOverload() {
	l, v := d.log, d.Violation
	d.Subject = l.Query(v.Msg).Arrival
	counted := filter(l.Queries, func(q *history.Query) bool {
		if v.Why == trace.LoadTotal || v.Why == trace.LoadRate {
			return q.Arrival.T >= v.Since && (v.Lasts == 0 || q.Arrival.T.Sub(v.Since) < v.Lasts)
		}
		return q.Arrival.Why != trace.WhyQueueFull && between(v, q.Arrival, q.Result) || q.Arrival == d.Subject
	})
	var groups [][]Finding
	for _, q := range counted {
		f := l.whyQueried(q)
		if i := slices.IndexFunc(groups, func(g []Finding) bool { return g[0].Kind == f.Kind }); i >= 0 {
			groups[i] = append(groups[i], f)
		} else if f.Kind != "" {
			groups = append(groups, []Finding{f})
		}
	}
	if len(groups) == 0 {
		return
	}
	// Every strategy must load a row once, and again after a write. Such queries are the cause
	// only if they exceed the threshold by themselves.
	weight := func(g []Finding) int {
		if (g[0].Kind == LoadCold || g[0].Kind == LoadDeleted || g[0].Kind == loadUnstored) && len(g) <= v.Need {
			return 0
		}
		return len(g)
	}
	// If several causes are equally common, prefer the cause of the query that exceeded the
	// threshold. MaxFunc returns the first maximum, so move that group to the front.
	if i := slices.IndexFunc(groups, func(g []Finding) bool { return g[0].Event == d.Subject }); i >= 0 && weight(groups[i]) > 0 {
		groups[0], groups[i] = groups[i], groups[0]
	}
	group := slices.MaxFunc(groups, func(a, b []Finding) int { return weight(a) - weight(b) })
	found := group[0]
	found.Count = len(group)
	switch found.Kind {
	case LoadStampede:
		if l.onePerClient(counted, found.Event) {
			found.Kind = LoadPerPod
		}
	case LoadNoRedis:
		d.addFault(found.Other)
	case loadFailed:
		d.addFault(l.outage(found.Other.Who, l.Query(found.Other.Msg).Send, found.Other))
	case LoadExpired:
		if slices.ContainsFunc(group, func(f Finding) bool { return f.Key != found.Key }) {
			d.explainAvalanche(group)
			return
		}
	}
	d.add(found)
}

// explainAvalanche describes the expiry of several keys.
func (d *Diagnosis) explainAvalanche(expired []Finding) {
	found := expired[0]
	from, to := found.Other.T, found.Other.T
	for _, f := range expired {
		from, to = min(from, f.Other.T), max(to, f.Other.T)
	}
	d.add(Finding{Kind: LoadAvalanche, Event: found.Event, Other: found.Other, Count: len(expired), Span: to.Sub(from)})
	// If each client has its own TTL, another client's keys may expire outside this overload.
	var all []Finding
	for _, q := range d.log.Queries {
		if f := d.log.whyQueried(q); f.Kind == LoadExpired {
			all = append(all, f)
		}
	}
	if ttlPerClient(expired) || ttlPerClient(all) {
		d.add(Finding{Kind: LoadProcessTTL, Event: found.Event})
	} else if sameTTL(expired) {
		d.add(Finding{Kind: LoadSameTTL, Event: found.Event, Span: found.Span})
	}
}

// sameTTL reports whether all the expired keys had one TTL.
func sameTTL(expired []Finding) bool {
	return !slices.ContainsFunc(expired, func(f Finding) bool { return !almostEqual(f.Span, expired[0].Span) })
}

// ttlPerClient reports whether the TTLs of the expired keys differ, but only between clients.
func ttlPerClient(expired []Finding) bool {
	ttls := make(map[string]trace.Duration)
	for _, f := range expired {
		ttls[f.Event.Who] = cmp.Or(ttls[f.Event.Who], f.Span)
		if !almostEqual(f.Span, ttls[f.Event.Who]) {
			return false
		}
	}
	return !sameTTL(expired) && len(expired) >= 2*len(ttls)
}

// almostEqual compares TTLs, which Redis keeps in whole milliseconds.
func almostEqual(a, b trace.Duration) bool { return max(a-b, b-a) <= trace.Millisecond }

// onePerClient reports whether each client merged its concurrent requests for a row into one query,
// as singleflight does. That is so if no client had two queries for the row in flight, and some
// request was answered without a query of its own while its client's query ran.
func (l *trafficLog) onePerClient(queries []*history.Query, example *trace.Event) bool {
	running := make(map[string]*history.Query)
	shared := false
	for _, q := range queries {
		if q.Arrival.Key != example.Key {
			continue
		}
		if p := running[q.Arrival.Who]; p != nil && (p.Result == nil || p.Result.Seq > q.Send.Seq) {
			return false
		}
		running[q.Arrival.Who] = q
		shared = shared || slices.ContainsFunc(l.Requests, func(r *history.Request) bool {
			joined := r.Answer != nil && len(r.Queries) == 0 && between(r.Arrival, q.Send, q.Result)
			return joined && r.Arrival.Who == q.Arrival.Who && r.Arrival.Key == example.Key
		})
	}
	return shared
}

// whyQueried returns the reason for one query. For an ordinary write, the finding's Kind is empty.
func (l *trafficLog) whyQueried(q *history.Query) Finding {
	row := q.Arrival.Key
	f := Finding{Event: q.Arrival, Key: l.cacheKeys[row]}
	conflict := func(p *history.Query) bool { return p.Result != nil && p.Result.Why == trace.WhyChanged }
	if q.Request != nil {
		if p := first(q.Request.Queries, conflict); p != nil {
			return Finding{Kind: LoadConflicts, Event: p.Result}
		}
	}
	if q.Arrival.Op == trace.OpInsert && q.Request == nil && slices.ContainsFunc(l.Queries, func(p *history.Query) bool {
		applied := p.Result != nil && p.Result.OK && p.Result.Seq < q.Arrival.Seq
		return applied && p.Arrival.Op == trace.OpInsert && p.Arrival.Value == q.Arrival.Value
	}) {
		return Finding{Kind: loadReinserted, Event: q.Arrival}
	}
	if q.Arrival.Op != trace.OpGet || q.Request != nil && q.Request.Arrival.Op != trace.OpRead {
		return Finding{}
	}
	var own []*history.Effect
	if q.Request != nil {
		own = filter(q.Request.Effects, func(u *history.Effect) bool { return u.Seq < q.Send.Seq })
	}
	if len(own) == 0 && q.Request != nil {
		if f.Other = l.outage(q.Request.Arrival.Who, q.Request.Arrival, q.Send); f.Other != nil && !l.isTable(f.Other.Who) {
			f.Kind = LoadNoRedis
			return f
		}
	}
	if f.Key == "" && len(own) > 0 { // the first rebuild has not stored the cache key yet
		f.Key = own[0].After.Name
	}
	lookup := last(own, func(u *history.Effect) bool { return u.After.Name == f.Key })
	lock := last(own, func(u *history.Effect) bool {
		return u.After.Name != f.Key && u.Created() && (setsIfAbsent(u.Event) || isScript(u.Event))
	})
	earlier := filter(l.Queries, func(p *history.Query) bool {
		return p.Arrival.Op == trace.OpGet && p.Arrival.Key == row && p.Arrival.Seq < q.Arrival.Seq
	})
	looked := cmp.Or(eventOf(lookup), q.Send)
	rebuild := first(earlier, func(p *history.Query) bool { return l.rebuilding(p, looked) })
	cached := l.keyAt(f.Key, q.Send)
	absent := l.isAbsent(row)
	switch {
	case lock != nil && cached.Exists() && cached.Setter.Seq < lock.Seq && (lookup == nil || lookup.Seq < cached.Setter.Seq):
		f.Kind, f.Other, f.Context = LoadNoReread, lock.Event, []*trace.Event{cached.Setter.Event}
	case len(own) == 0 && len(earlier) > 0 && (rebuild == nil || len(l.commands) == 0):
		f.Kind = LoadNoLookup
	case rebuild != nil && lock != nil && lock.Previous != nil && lock.Previous.Setter.Kind == trace.Expire:
		expiry := lock.Previous.Setter
		taken := expiry.Previous.Setter
		return Finding{Kind: LoadLockExpired, Event: taken.Event, Other: expiry.Event, Key: lock.After.Name, Span: taken.TTL(), Context: []*trace.Event{rebuild.Arrival, lock.Event}}
	case rebuild != nil && lookup.Exists() && !absent:
		f.Kind, f.Other = LoadRefresh, rebuild.Arrival
	case lookup.Exists() && !lookup.Changed():
		f.Kind, f.Other = LoadIgnored, lookup.Event
		if absent {
			f.Kind = LoadAbsenceMiss
		}
	case rebuild != nil:
		f.Kind, f.Other = LoadStampede, rebuild.Arrival
		if lookup != nil && lookup.Setter.Kind == trace.Expire {
			f.Context = []*trace.Event{lookup.Setter.Event}
		}
	case len(earlier) > 0 && readFailed(earlier[len(earlier)-1]):
		f.Kind, f.Other = loadFailed, earlier[len(earlier)-1].Result
	case cached != nil && !cached.Exists() && cached.Setter.Changed() && (len(earlier) == 0 || earlier[len(earlier)-1].Send.Seq < cached.Setter.Seq):
		// A removal explains only the first query after it, which could have cached the row again.
		return whyGone(cached.Setter, f)
	case absent && (len(earlier) > 0 || len(own) > 0):
		f.Kind = LoadAbsent
	case len(earlier) > 0:
		f.Kind = LoadUncached
	default:
		f.Kind = LoadCold
		if del := last(l.keys[f.Key], func(u *history.Effect) bool {
			return u.Seq < q.Send.Seq && u.Request != nil && u.Request.Arrival.Op == trace.OpWrite && mayDelete(u)
		}); del != nil {
			f.Kind, f.Event = LoadDeleted, del.Event // the writer could have cached the row
			if !del.Deleted() && !del.Command.Is("DEL", "UNLINK", "GETDEL") {
				f.Kind = loadUnstored
			}
		}
	}
	return f
}

// readFailed reports whether a read ended in an error.
func readFailed(q *history.Query) bool { return q.Result != nil && !q.Result.OK }

// whyGone completes the finding about a query whose key had been removed.
func whyGone(removal *history.Effect, f Finding) Finding {
	switch removal.Kind {
	case trace.Expire:
		store := removal.Previous.Setter
		return Finding{Kind: LoadExpired, Event: store.Event, Other: removal.Event, Key: f.Key, Span: store.TTL()}
	case trace.Exec:
		return Finding{Kind: LoadDeleted, Event: removal.Event, Key: f.Key}
	}
	f.Kind, f.Other = LoadNoRedis, removal.Event
	return f
}

// rebuilding reports whether the query q was still rebuilding the cache entry at e: its result had
// not been cached yet or, if it never was, its request had not finished.
func (l *trafficLog) rebuilding(q *history.Query, e *trace.Event) bool {
	switch {
	case l.cached[q] != nil:
		return l.cached[q].Seq > e.Seq
	case q.Result == nil:
		return q.Arrival.Why != trace.WhyQueueFull
	case q.Request != nil && q.Request.Answer != nil:
		return max(q.Result.Seq, q.Request.Answer.Seq) > e.Seq
	}
	return q.Result.Seq > e.Seq
}

// isAbsent reports whether a row has never existed.
func (l *trafficLog) isAbsent(row string) bool {
	return !slices.ContainsFunc(l.events[0].Tables, func(t trace.TableInfo) bool { return t.Row(row) != nil }) &&
		!slices.ContainsFunc(l.Queries, func(q *history.Query) bool { return q.Arrival.Op == trace.OpSet && q.Arrival.Key == row })
}
