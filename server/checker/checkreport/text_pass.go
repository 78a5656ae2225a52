package checkreport

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"lockstep/sim/filter"
)

// maxListedInFolder is the number of items that a short list shows for a whole folder.
const maxListedInFolder = 10

func (t Text) wording() Wording { return Wording{Phrases: t.Phrases, Full: t.Verbose} }

// pass returns what follows the headline of a pass: what it has tested, and what it has not.
func (t Text) pass(r *Result) []string {
	pass := t.wording().Pass(r)
	for _, group := range groupByReason(filter.All(r.NotChecked, NotChecked.applies)) {
		ids := strings.Join(group.ids, ", ")
		pass.Unchecked = append(pass.Unchecked, t.Phrases.Say("check-output.pass.requirements", "ids", ids, "reason", group.reason))
	}
	return t.passLines(pass)
}

// briefPass is like [Text.pass], for a file of a folder. It gives no reasons.
func (t Text) briefPass(r *Result) []string {
	w := t.wording()
	w.Brief = true
	pass := w.Pass(r)
	if r.HasCallers { // see [Text.unrunInLocks]
		pass.Unchecked = w.uncheckedWork(r)
	}

	var ids []string
	for _, skipped := range filter.All(r.NotChecked, NotChecked.applies) {
		ids = append(ids, string(skipped.ID))
	}
	if ids != nil {
		pass.Unchecked = append(pass.Unchecked, strings.Join(ids, ", "))
	}
	return t.passLines(pass)
}

func (t Text) passLines(pass Pass) []string {
	var widest int
	for _, group := range pass.Work {
		widest = max(widest, utf8.RuneCountInString(group.Label))
	}

	lines := t.indented(1, pass.Keys...)
	for _, group := range pass.Work { // the Chinese labels are equally long, so their wide characters line up too
		lines = append(lines, t.indented(1, fmt.Sprintf("%-*s %s", widest, group.Label, group.Calls))...)
	}
	return append(lines, t.uncheckedList(1, pass.Unchecked)...)
}

// unrunInLocks lists the unrun calls of a folder's locks. That has to wait for their callers, whose checks
// may make a call that the lock's own check did not.
func (t Text) unrunInLocks(results []*Result) []string {
	locks := filter.All(results, func(r *Result) bool { return r.HasCallers && t.isBrief(r) })
	unrun := callsFromOtherFiles(results).unrun(locks...)

	w := t.wording()
	return t.uncheckedList(0, listed(w, unrun, maxListedInFolder, w.moreUnrun(), func(call UnrunCall) string {
		return w.unrunCall(call, t.Phrases.Say("check-output.pass.position", "position", call.Position.String()))
	}))
}

// uncheckedList returns a heading with its items, or one line for a single item.
func (t Text) uncheckedList(depth int, items []string) []string {
	switch len(items) {
	case 0:
		return nil
	case 1:
		return t.indented(depth, t.Phrases.Say("check-output.pass.unchecked.one", "item", items[0]))
	}
	return append(t.indented(depth, t.Phrases.Say("check-output.pass.unchecked")), t.indented(depth+1, items...)...)
}

// NoProof returns the last lines of a check that passed. For a lock, they lead to the guide.
func (t Text) NoProof(results ...*Result) []string {
	if !slices.ContainsFunc(results, (*Result).needsGuide) {
		return []string{t.Hint("no-proof")}
	}

	advice := t.Phrases.Say("check-output.pass.guide.unserved")
	if t.Serving {
		advice = t.Phrases.Say("check-output.pass.guide")
	}
	text := t.Phrases.Say("sentence.and", "sentence", t.say("no-proof"), "more", advice)
	return []string{t.paint(dim, text), t.paint(dim, t.Site+"lesson/"+Guide)}
}
