//go:build long

package experimenttest

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/trace"
)

// forever is later than any event.
const forever = trace.Time(math.MaxInt64)

// An oracle counts facts from one trace, and records the claims that contradict them.
type oracle struct {
	events []*trace.Event
	faults map[string]string // an example of each kind of false claim
}

func (o *oracle) fail(kind, format string, args ...any) {
	o.faults[kind] = fmt.Sprintf(format, args...)
}

// A match selects events.
type match func(*trace.Event) bool

func is(kind trace.Kind, who string) match {
	return func(e *trace.Event) bool { return e.Kind == kind && e.Who == who }
}

// suffers matches a machine's fault that took effect.
func suffers(who, what string) match {
	return func(e *trace.Event) bool {
		return e.Kind == trace.Fault && e.Who == who && e.What == what && e.Why == ""
	}
}

func isApplied(e *trace.Event) bool { return e.Kind == trace.Write && e.OK && e.Why == "" }

func isRejected(e *trace.Event) bool { return (e.Kind == trace.Write || e.Kind == trace.Read) && !e.OK }

// between returns the matching events from one time up to and including another.
func (o *oracle) between(from, to trace.Time, m match) (events []*trace.Event) {
	for _, e := range o.events {
		if from <= e.T && e.T <= to && m(e) {
			events = append(events, e)
		}
	}
	return events
}

// last returns the last matching event up to and including a time, or nil.
func (o *oracle) last(until trace.Time, m match) *trace.Event {
	for _, e := range slices.Backward(o.events) {
		if e.T <= until && m(e) {
			return e
		}
	}
	return nil
}

// at returns the last matching event of an instant, or nil.
func (o *oracle) at(t trace.Time, m match) *trace.Event {
	if e := o.last(t, m); e != nil && e.T == t {
		return e
	}
	return nil
}

// writes returns the charges or sales up to and including a time.
func (o *oracle) writes(until trace.Time) []*trace.Event { return o.between(0, until, isApplied) }

func (o *oracle) hasInvoice() bool { return o.events[0].Resources[0].Kind == "ledger" }

// undone reports whether nobody wrote, and nobody found the invoice paid or the stock sold out.
func (o *oracle) undone() bool {
	findsDone := func(e *trace.Event) bool {
		return e.Kind == trace.Read && e.OK && (e.Value == "paid" || e.Value == "0")
	}
	return len(o.writes(forever)) == 0 && o.last(forever, findsDone) == nil
}

// damaged reports whether the customer was charged again, or a sale did not lower the stock by one.
func (o *oracle) damaged() bool {
	writes := o.writes(forever)
	if o.hasInvoice() {
		return len(writes) > 1
	}
	for i, sale := range writes {
		if number(sale.Value) != number(o.events[0].Resources[0].Value)-i-1 {
			return true
		}
	}
	return false
}

// stockAt returns the number that the shop stores at a time.
func (o *oracle) stockAt(t trace.Time) int {
	if sale := o.last(t, isApplied); sale != nil {
		return number(sale.Value)
	}
	return number(o.events[0].Resources[0].Value)
}

// writesInSection returns the applied writes of the critical section that a client leaves at a time.
func (o *oracle) writesInSection(who string, left trace.Time) []*trace.Event {
	entered := o.last(left, is(trace.Enter, who))
	return o.between(entered.T, left, func(e *trace.Event) bool { return isApplied(e) && e.Who == who })
}

// tookTooLong reports whether a failed attempt had lasted as long as a text says at one of its steps, and
// whether that has used up the TTL.
func (o *oracle) tookTooLong(decision *trace.Event, text string) bool {
	ownStep := func(e *trace.Event) bool {
		return e.Who == decision.Who && e.Activity == "" && (e.Kind == trace.Phase || e == decision)
	}
	began := o.last(decision.T-1, func(e *trace.Event) bool { return ownStep(e) && e.Phase == trace.PhaseReadClock })

	return slices.ContainsFunc(o.between(began.T, decision.T, ownStep), func(e *trace.Event) bool {
		took := e.T.Sub(began.T)
		return rounds(text, took) && took >= o.events[0].Clients[0].TTL-decision.Drift
	})
}

func number(text string) int {
	n, _ := strconv.Atoi(text)
	return n
}

// rounds reports whether a text such as "9.8 s" gives a duration to within 5%, or to the nearest millisecond.
func rounds(text string, d trace.Duration) bool {
	value, unit, _ := strings.Cut(text, " ")
	n, _ := strconv.ParseFloat(value, 64)
	units := map[string]trace.Duration{"µs": 1, "ms": trace.Millisecond, "s": trace.Second, "min": trace.Minute}
	return math.Abs(n*float64(units[unit])-float64(d)) <= float64(max(d/20, trace.Millisecond/2))
}
