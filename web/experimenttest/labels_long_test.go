//go:build long

package experimenttest

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"lockstep/sim/trace"
	"lockstep/web/picture/timechart"
)

// A claim is a label, with the parts of its text that a rule has captured.
type claim struct {
	timechart.Label
	who, time, n string // who is the lane, unless the text names a machine
}

func (c claim) length() trace.Duration { return c.To.Sub(c.From) }

// A rule says when the labels that match a pattern are true.
type rule struct {
	kind    string
	pattern *regexp.Regexp
	holds   func(*oracle, claim) bool
}

var placeholders = strings.NewReplacer("WHO", `(?P<who>\w+)`, "TIME", `(?P<time>[\d.]+ [µmins]+)`, "NUMBER", `(?P<n>\d+)`)

// newRule returns the rule for a whole label, which may begin with the name of its machine.
func newRule(kind, pattern string, holds func(*oracle, claim) bool) rule {
	return rule{kind, regexp.MustCompile(`^(?:earlier: )?(?:(?P<named>\w\d?): )?(?:` + placeholders.Replace(pattern) + `)$`), holds}
}

const (
	falseWrite    = "a label denies or invents a write"
	falseDuration = "a label has a false duration"
)

var rules = []rule{
	newRule(falseWrite, `stops after writing`, func(o *oracle, c claim) bool { return len(o.writesInSection(c.who, c.From)) > 0 }),
	newRule(falseWrite, `stops.*|WHO stops without writing`, func(o *oracle, c claim) bool {
		return len(o.writesInSection(c.who, c.From)) == 0
	}),
	newRule(falseWrite, `WHO is rejected.*|rejected.*`, func(o *oracle, c claim) bool {
		return o.at(c.From, func(e *trace.Event) bool { return isRejected(e) && e.Who == c.who }) != nil
	}),
	newRule(falseWrite, `unpaid`, func(o *oracle, c claim) bool { return len(o.writes(c.To-1)) == 0 }),
	newRule(falseWrite, `still unpaid.*`, func(o *oracle, _ claim) bool { return len(o.writes(forever)) == 0 }),
	newRule(falseWrite, `charged once`, func(o *oracle, _ claim) bool { return len(o.writes(forever)) == 1 }),
	newRule(falseWrite, `charged twice`, func(o *oracle, _ claim) bool { return len(o.writes(forever)) == 2 }),
	newRule(falseWrite, `stock: \d+ → NUMBER`, func(o *oracle, c claim) bool {
		sale := o.at(c.From, func(e *trace.Event) bool { return isApplied(e) && e.Who == c.who })
		return sale != nil && sale.Value == c.n
	}),
	newRule(falseWrite, `NUMBER sold \+ \d+ left.*`, func(o *oracle, c claim) bool {
		left := strings.Fields(c.Text)[3]
		return number(c.n) == len(o.writes(c.To)) && number(left) == o.stockAt(c.To)
	}),

	newRule(falseDuration, `TIME TTL.*`, func(o *oracle, c claim) bool { return rounds(c.time, o.events[0].Clients[0].TTL) }),
	newRule(falseDuration, `(?:paused|stalled|slow work) TIME(?:, \D.*)?`, func(_ *oracle, c claim) bool { return rounds(c.time, c.length()) }),
	newRule(falseDuration, `(?:waits|acquiring takes|gives up after) TIME`, func(o *oracle, c claim) bool {
		asks := func(e *trace.Event) bool {
			return e.Kind == trace.Send && e.From == c.who && e.Purpose == trace.ToAcquire
		}
		stops := func(e *trace.Event) bool {
			return e.Who == c.who && (e.Kind == trace.Hold || e.Phase == trace.PhaseGaveUp)
		}
		return o.at(c.From, asks) != nil && o.at(c.To, stops) != nil && rounds(c.time, c.length())
	}),
	newRule(falseDuration, `valid for TIME`, func(o *oracle, c claim) bool {
		hold := o.at(c.From, is(trace.Hold, c.who))
		return hold != nil && rounds(c.time, trace.Time(hold.Until).Sub(c.From)) // no client's clock is wrong
	}),
	newRule(falseDuration, `too late: took TIME, TTL is .*`, func(o *oracle, c claim) bool {
		late := func(e *trace.Event) bool {
			return e.Kind == trace.Decide && e.Who == c.who && e.Why == trace.WhyTooLate
		}
		return o.tookTooLong(o.between(c.From, forever, late)[0], c.time)
	}),
	newRule(falseDuration, `its lock expired during the pause`, func(o *oracle, c claim) bool {
		pauses := o.between(c.From, c.To, suffers(c.who, trace.WhatPause))
		expiry := c.From.Add(o.events[0].Clients[0].TTL)
		return slices.ContainsFunc(pauses, func(e *trace.Event) bool { return e.T <= expiry && expiry < e.T.Add(e.Lasts) })
	}),
	newRule(falseDuration, `clock jumps \+TIME`, func(o *oracle, c claim) bool {
		jump := o.at(c.From, suffers(c.who, trace.WhatClock))
		return jump != nil && rounds(c.time, jump.Offset)
	}),
	newRule(falseDuration, `renews every TIME`, func(o *oracle, c claim) bool {
		return rounds(c.time, o.events[0].Clients[0].Watchdog)
	}),
}

// needsRule matches the words of a label that must not go unchecked.
var needsRule = regexp.MustCompile(`\d (µs|ms|s|min)\b|writ|charge|paid|sold|stock|reject|\bstops\b`)

// checkLabels checks what labels say about writes and durations.
func (o *oracle) checkLabels(labels []timechart.Label) {
	for _, label := range labels {
		label.Text = plain(label.Text)
		i := slices.IndexFunc(rules, func(r rule) bool { return r.pattern.MatchString(label.Text) })
		if i < 0 && needsRule.MatchString(label.Text) {
			o.fail("no rule checks a label", "%+v", label)
		}
		if i >= 0 && !rules[i].holds(o, rules[i].read(label)) {
			o.fail(rules[i].kind, "%+v", label)
		}
		if label.Good && o.undone() {
			o.fail("a label is green, but the work is undone", "%+v", label)
		}
	}
}

func (r rule) read(label timechart.Label) claim {
	m := r.pattern.FindStringSubmatch(label.Text)
	part := func(name string) string {
		if i := r.pattern.SubexpIndex(name); i >= 0 {
			return m[i]
		}
		return ""
	}
	return claim{label, cmp.Or(part("who"), part("named"), label.Lane), part("time"), part("n")}
}
