//go:build long

package experimenttest

import (
	"regexp"
	"slices"
	"strings"

	"lockstep/sim/trace"
)

// plain replaces the spaces that keep a number with its unit.
var plain = strings.NewReplacer("\u00a0", " ", "\u202f", " ").Replace

// counts has, at each index, the words with which an ending claims that many charges or sales.
var counts = [...]*regexp.Regexp{
	regexp.MustCompile(`is unpaid|Nothing was written|No work was done|[Nn]othing was sold`),
	regexp.MustCompile(`pays once|paid once|charged exactly once`),
	regexp.MustCompile(`pays twice|charged twice`),
}

var (
	claimsSales    = regexp.MustCompile(`(\d+) sold from`)
	claimsIntact   = regexp.MustCompile(`No damage|data is intact|not oversold`)
	claimsDamage   = regexp.MustCompile(`sold twice|both wrote|earlier damage|was oversold|update was lost`)
	claimsAttempt  = regexp.MustCompile(`(\w) spent ([\d.]+ \S+) acquiring`)
	claimsTakeover = regexp.MustCompile(`(\w+) took over before \w’s key was copied`)
	claimsCrash    = regexp.MustCompile(`(\w+) crashed before \w’s key was copied`)
)

// checkAnswer checks the ending of a tapped run, which must say how often an invoice was charged.
func (o *oracle) checkAnswer(text string, green bool) {
	o.checkEnding("the answer", text)
	if green && o.undone() {
		o.fail("the answer is green, but the work is undone", "%s", text)
	}
	if charges := len(o.writes(forever)); o.hasInvoice() && charges > 0 && !counts[charges].MatchString(text) {
		o.fail("the answer lacks the number of charges", "%s", text)
	}
}

func (o *oracle) checkVerdict(text string) { o.checkEnding("the verdict", text) }

// checkEnding checks the claims that an answer and a verdict have in common.
func (o *oracle) checkEnding(name, text string) {
	text = plain(text)
	writes := len(o.writes(forever))
	for n, claim := range counts {
		if claim.MatchString(text) && n != writes {
			o.fail(name+" miscounts", "%d writes: %s", writes, text)
		}
	}
	if m := claimsSales.FindStringSubmatch(text); m != nil && number(m[1]) != writes {
		o.fail(name+" miscounts", "%d sales: %s", writes, text)
	}

	if o.undone() && !counts[0].MatchString(text) {
		o.fail(name+" hides undone work", "%s", text)
	}
	if claimsIntact.MatchString(text) && o.damaged() {
		o.fail(name+" denies damage", "%s", text)
	}
	if claimsDamage.MatchString(text) && !o.damaged() {
		o.fail(name+" invents damage", "%s", text)
	}

	if m := claimsAttempt.FindStringSubmatch(text); m != nil {
		tookThatLong := func(e *trace.Event) bool {
			return e.Kind == trace.Decide && e.Who == m[1] && !e.OK && o.tookTooLong(e, m[2])
		}
		if !slices.ContainsFunc(o.events, tookThatLong) {
			o.fail(name+" has a false duration", "%s", text)
		}
	}
	if !o.explainsLostCopy(text) {
		o.fail(name+" blames the wrong event for a lost copy", "%s", text)
	}
}

// explainsLostCopy reports whether a text names what kept a key from its replica. If the primary has crashed,
// the takeover came too late to matter.
func (o *oracle) explainsLostCopy(text string) bool {
	if m := claimsTakeover.FindStringSubmatch(text); m != nil {
		return slices.ContainsFunc(o.events, func(e *trace.Event) bool {
			return e.Kind == trace.Promote && string(e.Node) == m[1] && o.last(e.T, suffers(e.From, trace.WhatCrash)) == nil
		})
	}
	if m := claimsCrash.FindStringSubmatch(text); m != nil {
		return o.last(forever, suffers(m[1], trace.WhatCrash)) != nil
	}
	return true
}
