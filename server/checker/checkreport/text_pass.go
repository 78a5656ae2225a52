package checkreport

import (
	"slices"
	"strings"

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
	return slices.Concat(t.indented(1, pass.Keys...), t.uncheckedList(1, pass.Unchecked))
}

// briefPass is like [Text.pass], for a file of a folder. It leaves the rest to [Text.folderPass].
func (t Text) briefPass(r *Result) []string {
	w := t.wording()
	unchecked := w.work(r)
	if !t.defersUnrun(r) {
		unchecked = append(w.unrunCalls(r), unchecked...)
	}

	var ids []string
	for _, skipped := range filter.All(r.NotChecked, NotChecked.applies) {
		ids = append(ids, string(skipped.ID))
	}
	if ids != nil {
		unchecked = append(unchecked, strings.Join(ids, ", "))
	}
	return slices.Concat(t.indented(1, w.keys(r)...), t.uncheckedList(1, unchecked))
}

// defersUnrun reports whether [Text.folderPass] lists a file's unrun calls. The check of a caller may yet
// make a call that the lock's own check did not.
func (t Text) defersUnrun(r *Result) bool { return r.HasCallers || t.isCounted(r) }

// folderPass completes the passes that were shown briefly or only counted.
func (t Text) folderPass(results []*Result) []string {
	passes := filter.All(results, func(r *Result) bool { return r.IsPass() && t.isBrief(r) })
	if len(passes) == 0 {
		return nil
	}

	w := t.wording()
	var all, ofCallers []TestedCall
	for _, r := range passes {
		all = append(all, r.TestedCalls...)
		if t.isCounted(r) {
			ofCallers = append(ofCallers, r.TestedCalls...)
		}
	}
	keys := listed(w, ofCallers, maxListedInFolder, "check-output.pass.more-keys", func(call TestedCall) string {
		return w.keyAt(call, t.at(call.Position))
	})

	unrun := callsFromOtherFiles(results).unrun(filter.All(passes, t.defersUnrun)...)
	unchecked := listed(w, unrun, maxListedInFolder, "check-output.pass.more-unrun", func(call UnrunCall) string {
		return w.unrunCall(call, t.at(call.Position))
	})
	if files := t.unreachedCallers(results); files != "" {
		unchecked = append(unchecked, t.Phrases.Say("check-output.pass.unreached-callers", "files", files))
	}
	if calls := t.unawaitedCalls(filter.All(passes, t.isCounted)); calls != "" {
		unchecked = append(unchecked, t.Phrases.Say("check-output.pass.work.callers.unawaited", "calls", calls))
	}
	if len(ofCallers) > 0 {
		unchecked = append(unchecked, t.Phrases.Say("check-output.pass.work.callers"))
	}
	unchecked = append(unchecked, w.longerWork(passes...)...)

	return slices.Concat(t.indented(1, keys...), t.indented(0, w.sameKey()), t.uncheckedList(0, unchecked), t.guide(0, w.limit(all)))
}

// unawaitedCalls names the calls that some files make under the lock without await, or returns "".
func (t Text) unawaitedCalls(results []*Result) string {
	var calls []Work
	for _, r := range results {
		calls = append(calls, filter.All(r.Work, func(call Work) bool { return call.Unawaited })...)
	}
	names := listed(t.wording(), calls, maxListedNames, "check-output.pass.more-names", func(call Work) string {
		return call.Function + " (" + call.Position.String() + ")"
	})
	return strings.Join(names, t.Phrases.Say("list.comma"))
}

// at returns "at orders.js:12".
func (t Text) at(position Position) string {
	return t.Phrases.Say("check-output.pass.position", "position", position.String())
}

// unreachedCallers names the callers that got no verdict and have no line of their own, or returns "".
func (t Text) unreachedCallers(results []*Result) string {
	unreached := filter.All(results, func(r *Result) bool { return t.isCounted(r) && !r.NoLock && r.Unanswered() })
	files := listed(t.wording(), unreached, maxListedNames, "check-output.pass.more-names", func(r *Result) string { return r.File })
	return strings.Join(files, t.Phrases.Say("list.comma"))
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

// guide states the limit of a correct lock, and leads to the guide. It returns nil if there is no such limit.
func (t Text) guide(depth int, limit string) []string {
	if limit == "" {
		return nil
	}
	key := "check-output.pass.guide.unserved"
	if t.Serving {
		key = "check-output.pass.guide"
	}
	return append(t.indented(depth, limit), t.indented(depth+1, t.Phrases.Say(key, "url", t.Site+"lesson/"+Guide))...)
}
