package because

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/admission"
	"lockstep/internal/history"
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
	d.Subject = l.Query(v.Msg).Arrival
	calls := admission.Of(l.events)
	queryOf := func(r *history.Request) *history.Query { return l.Query(calls.Call(r.Arrival.Request).Query.Msg) }
	admitted := filter(l.Requests, func(r *history.Request) bool {
		c := calls.Call(r.Arrival.Request)
		return c != nil && c.User() == v.Key && c.Query != nil && c.Query.T >= v.Since
	})
	start := admitted[0].Arrival
	var uses []*history.Effect // the key uses that precede each call's query
	for _, r := range admitted {
		own := filter(r.Effects, func(u *history.Effect) bool { return u.Seq < queryOf(r).Send.Seq })
		if len(own) == 0 {
			d.addFault(l.outage(r.Arrival.Who, r.Arrival, d.Subject))
			d.add(Finding{Kind: LimitLocal, Event: queryOf(r).Arrival})
			return
		}
		uses = append(uses, own...)
	}
	slices.SortStableFunc(uses, func(a, b *history.Effect) int { return a.Seq - b.Seq })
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
	unrecorded := filter(admitted, func(r *history.Request) bool { return first(r.Effects, (*history.Effect).Stored) == nil })
	restart := first(uses, func(u *history.Effect) bool {
		return u.Created() && slices.ContainsFunc(uses, func(p *history.Effect) bool { return p.Stored() && p.Seq < u.Seq && p.Request != u.Request })
	})
	switch a, b := l.separateKeys(uses); {
	case a != nil:
		d.add(Finding{Kind: LimitPerPod, Event: a.Event, Other: b.Event, Key: a.After.Name})
	case d.checkThenUpdate(admitted):
	case len(unrecorded) > 0:
		u := unrecorded[0].Effects[len(unrecorded[0].Effects)-1]
		d.add(Finding{Kind: LimitUnrecorded, Event: u.Event, Key: u.After.Name, Count: len(unrecorded)})
	case restart != nil:
		d.add(Finding{Kind: LimitNewWindow, Event: restart.Event, Key: restart.After.Name})
	default:
		d.add(Finding{Kind: LimitBurst, Event: latest.Event})
	}
}

// separateKeys returns one key use from each of two clients, if several clients kept counters and
// none shared a key.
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

// checkThenUpdate looks for a check-then-act race: another call wrote the key between one
// call's check and its update. It adds the finding and reports whether there was one.
func (d *Diagnosis) checkThenUpdate(admitted []*history.Request) bool {
	for _, r := range slices.Backward(admitted) {
		update := last(r.Effects, func(u *history.Effect) bool { return u.Stored() || isCommand(u.Event, "SET", "HSET") })
		if update == nil {
			continue
		}
		check := last(r.Effects, func(u *history.Effect) bool {
			return u.After.Name == update.After.Name && u.Seq < update.Seq && !u.Stored()
		})
		if check == nil {
			continue
		}
		if rival := first(d.log.keys[update.After.Name], func(u *history.Effect) bool {
			return u.Stored() && u.Request != r && between(u.Event, check.Event, update.Event)
		}); rival != nil {
			d.add(Finding{Kind: LimitRace, Event: check.Event, Other: update.Event, Key: update.After.Name, Context: []*trace.Event{rival.Event}})
			return true
		}
	}
	return false
}

func (d *Diagnosis) underLimit() {
	l := d.log
	refused := filter(l.Requests, func(r *history.Request) bool {
		return r.Arrival.Op == trace.OpCall && r.Answer != nil && len(r.Queries) == 0 && r.Arrival.T >= d.Violation.Since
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
	d.Subject = r.Answer
	use := cmp.Or(last(r.Effects, (*history.Effect).Exists), last(r.Effects, func(*history.Effect) bool { return true }))
	if use == nil {
		d.addFault(l.outage(r.Arrival.Who, r.Arrival, r.Answer))
		d.add(Finding{Kind: LimitUnchecked, Event: r.Answer})
		return
	}
	key := use.After.Name
	creation := last(l.keys[key], func(u *history.Effect) bool { return u.Seq <= use.Seq && u.Created() })
	life := filter(l.keys[key], func(u *history.Effect) bool { return creation != nil && u.Seq > creation.Seq && u.Seq <= use.Seq })
	renewals := filter(life, func(u *history.Effect) bool { return renews(u) })
	logged := filter(life, func(u *history.Effect) bool {
		return slices.Contains(refused, u.Request) && u.Step > 0 && !u.Counted
	})
	counter := use.Exists() && strings.Trim(use.After.Value, "-0123456789") == ""
	switch clock := l.skewedClock(use.Event); {
	case counter && use.After.Persistent():
		if crash := l.crash(creation.Who, cmp.Or(l.Send(creation.Msg), creation.Event), use.Event); crash != nil {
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

// window returns the length of the limiter's window, or a second if the scenario has none.
func (l *trafficLog) window() trace.Duration {
	if rule := l.events[0].Declared(trace.RuleOverLimit); rule != nil {
		return rule.Per
	}
	return trace.Second
}

// recentlyAdmitted counts the user's calls that were admitted in the window before a call's answer.
func (l *trafficLog) recentlyAdmitted(call *history.Request) (n int) {
	user, t := call.Arrival.Key, call.Answer.T
	from := t.Add(-l.window())
	for _, r := range l.Requests {
		if len(r.Queries) > 0 && r.Arrival.Key == user && r.Arrival.T > from && r.Arrival.T <= t {
			n++
		}
	}
	return n
}
