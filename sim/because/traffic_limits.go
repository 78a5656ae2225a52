package because

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/admission"
	"lockstep/sim/trace"
)

// Findings about a rate limiter.
const (
	LimitLocal      = "limit.local"      // a call was admitted and ran its query (Event) without using Redis
	LimitPerPod     = "limit.per-pod"    // two clients counted in different keys (Event and Other)
	LimitRace       = "limit.race"       // another call updated Key between this call's read (Event) and its update (Other)
	LimitUnrecorded = "limit.unrecorded" // a command (Event) admitted Count calls without changing Key
	LimitNewWindow  = "limit.new-window" // a command (Event) started a new count in Key
	LimitBurst      = "limit.burst"      // a command (Event) admitted all the calls

	LimitNoExpire  = "limit.no-expire" // a client created Key (Event) and crashed (Other)
	LimitRenewed   = "limit.renewed"   // a command (Event) renewed the TTL of the counter Key, Count times
	LimitLogged    = "limit.logged"    // a command (Event) added Count refused calls to Key
	LimitRefused   = "limit.refused"   // a command (Event) refused a call when Count had been admitted in the window
	LimitUnchecked = "limit.unasked"   // a call was answered (Event) without a command or a query
)

func (d *Diagnosis) overLimit() {
	l, v := d.log, d.Violation
	d.Subject = l.queryByMsg[v.Msg].arrival
	calls := admission.Of(l.events)
	queryOf := func(r *requestLog) *queryLog { return l.queryByMsg[calls.Call(r.arrival.Request).Query.Msg] }
	admitted := filter(l.requests, func(r *requestLog) bool {
		c := calls.Call(r.arrival.Request)
		return c != nil && c.User() == v.Key && c.Query != nil && c.Query.T >= v.Since
	})
	start := admitted[0].arrival
	var uses []*keyUse // the key uses that precede each call's query
	for _, r := range admitted {
		own := filter(r.uses, func(u *keyUse) bool { return u.Seq < queryOf(r).send.Seq })
		if len(own) == 0 {
			d.addFault(l.outage(r.arrival.Who, r.arrival, d.Subject))
			d.add(Finding{Kind: LimitLocal, Event: queryOf(r).arrival})
			return
		}
		uses = append(uses, own...)
	}
	slices.SortStableFunc(uses, func(a, b *keyUse) int { return a.Seq - b.Seq })
	latest := uses[len(uses)-1]
	if loss := l.dataLoss(start, d.Subject); loss != nil {
		d.addFault(loss)
		d.add(Finding{Kind: LimitBurst, Event: latest.Event})
		return
	}
	if clock := l.skewedClock(latest.Event); clock != nil {
		d.add(Finding{Kind: FindClock, Event: latest.Event, Other: clock})
		return
	}
	unrecorded := filter(admitted, func(r *requestLog) bool { return first(r.uses, (*keyUse).stored) == nil })
	restart := first(uses, func(u *keyUse) bool {
		return u.created() && slices.ContainsFunc(uses, func(p *keyUse) bool { return p.stored() && p.Seq < u.Seq && p.request != u.request })
	})
	switch a, b := l.separateKeys(uses); {
	case a != nil:
		d.add(Finding{Kind: LimitPerPod, Event: a.Event, Other: b.Event, Key: a.key.Name})
	case d.checkThenUpdate(admitted):
	case len(unrecorded) > 0:
		u := unrecorded[0].uses[len(unrecorded[0].uses)-1]
		d.add(Finding{Kind: LimitUnrecorded, Event: u.Event, Key: u.key.Name, Count: len(unrecorded)})
	case restart != nil:
		d.add(Finding{Kind: LimitNewWindow, Event: restart.Event, Key: restart.key.Name})
	default:
		d.add(Finding{Kind: LimitBurst, Event: latest.Event})
	}
}

// separateKeys returns one key use from each of two clients, if several clients kept counters and
// none shared a key.
func (l *trafficLog) separateKeys(uses []*keyUse) (a, b *keyUse) {
	for _, u := range uses {
		if slices.ContainsFunc(l.keys[u.key.Name], func(p *keyUse) bool { return p.request != nil && p.Who != u.Who }) {
			return nil, nil
		}
	}
	if b = first(uses, func(u *keyUse) bool { return u.Who != uses[0].Who }); b == nil {
		return nil, nil
	}
	return uses[0], b
}

// checkThenUpdate looks for a check-then-act race: another call wrote the key between one
// call's check and its update. It adds the finding and reports whether there was one.
func (d *Diagnosis) checkThenUpdate(admitted []*requestLog) bool {
	for _, r := range slices.Backward(admitted) {
		update := last(r.uses, func(u *keyUse) bool { return u.stored() || isCommand(u.Event, "SET", "HSET") })
		if update == nil {
			continue
		}
		check := last(r.uses, func(u *keyUse) bool { return u.key.Name == update.key.Name && u.Seq < update.Seq && !u.stored() })
		if check == nil {
			continue
		}
		if rival := first(d.log.keys[update.key.Name], func(u *keyUse) bool {
			return u.stored() && u.request != r && between(u.Event, check.Event, update.Event)
		}); rival != nil {
			d.add(Finding{Kind: LimitRace, Event: check.Event, Other: update.Event, Key: update.key.Name, Context: []*trace.Event{rival.Event}})
			return true
		}
	}
	return false
}

func (d *Diagnosis) underLimit() {
	l := d.log
	refused := filter(l.requests, func(r *requestLog) bool {
		return r.arrival.Op == trace.OpCall && r.answer != nil && len(r.queries) == 0 && r.arrival.T >= d.Violation.Since
	})
	if len(refused) == 0 {
		return
	}
	// The clearest example is the refusal with the fewest admitted calls in its window.
	counts := make([]int, len(refused))
	for i, r := range refused {
		counts[i] = l.recentlyAdmitted(r)
	}
	r := refused[slices.Index(counts, slices.Min(counts))]
	d.Subject = r.answer
	use := cmp.Or(last(r.uses, (*keyUse).exists), last(r.uses, func(*keyUse) bool { return true }))
	if use == nil {
		d.addFault(l.outage(r.arrival.Who, r.arrival, r.answer))
		d.add(Finding{Kind: LimitUnchecked, Event: r.answer})
		return
	}
	key := use.key.Name
	creation := last(l.keys[key], func(u *keyUse) bool { return u.Seq <= use.Seq && u.created() })
	life := filter(l.keys[key], func(u *keyUse) bool { return creation != nil && u.Seq > creation.Seq && u.Seq <= use.Seq })
	renewals := filter(life, func(u *keyUse) bool { return u.renewed })
	logged := filter(life, func(u *keyUse) bool {
		return slices.Contains(refused, u.request) && u.stored() && u.previous.exists() && addsMember(u)
	})
	counter := use.exists() && strings.Trim(use.key.Value, "-0123456789") == ""
	switch clock := l.skewedClock(use.Event); {
	case counter && use.persistent():
		if crash := l.crash(creation.Who, cmp.Or(l.sends[creation.Msg], creation.Event), use.Event); crash != nil {
			d.add(Finding{Kind: LimitNoExpire, Event: creation.Event, Other: crash, Key: key})
		}
		d.add(Finding{Kind: FindNoTTL, Event: creation.Event, Key: key})
	case counter && len(renewals) > 0:
		d.add(Finding{Kind: LimitRenewed, Event: renewals[0].Event, Key: key, Count: len(renewals)})
	case len(logged) > 0:
		d.add(Finding{Kind: LimitLogged, Event: logged[0].Event, Key: key, Count: len(logged)})
	case clock != nil:
		d.add(Finding{Kind: FindClock, Event: use.Event, Other: clock})
	default:
		d.add(Finding{Kind: LimitRefused, Event: use.Event, Key: key, Count: l.recentlyAdmitted(r), Span: l.window()})
	}
}

// addsMember reports whether a collection, which traces show as a list, became longer.
func addsMember(u *keyUse) bool {
	return strings.HasPrefix(u.key.Value, "[") && strings.Count(u.key.Value, ", ") > strings.Count(u.previous.key.Value, ", ")
}

// window returns the length of the limiter's window, or a second if the scenario has none.
func (l *trafficLog) window() trace.Duration {
	if rule := l.events[0].Declared(trace.RuleOverLimit); rule != nil {
		return rule.Per
	}
	return trace.Second
}

// recentlyAdmitted counts the user's calls that were admitted in the window before a call's answer.
func (l *trafficLog) recentlyAdmitted(call *requestLog) (n int) {
	user, t := call.arrival.Key, call.answer.T
	from := t.Add(-l.window())
	for _, r := range l.requests {
		if len(r.queries) > 0 && r.arrival.Key == user && r.arrival.T > from && r.arrival.T <= t {
			n++
		}
	}
	return n
}
