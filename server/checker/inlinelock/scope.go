package inlinelock

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"lockstep/server/javascript/awaitsites"
	"lockstep/server/javascript/vocabulary"
	"lockstep/sim/filter"
	"lockstep/sim/trace"
)

// callers returns, for each key, the awaits of the entry file that were under way when the client asked
// for it, outermost first.
func (l *timeline) callers() map[string][]Site {
	callers := make(map[string][]Site)
	for _, h := range l.holds() {
		callers[h.Name] = each(l.callsAt(h.acquire.sent), (*span).site)
	}
	return callers
}

// standInNames returns the names of the stand-ins that became a text or a number, by that text. It leaves
// out a text that two of them share.
func (l *timeline) standInNames() map[string]string {
	names := make(map[string]string)
	var shared []string
	for _, n := range l.notesOf(awaitsites.Converted) {
		if other, seen := names[n.Text]; seen && other != n.Label {
			shared = append(shared, n.Text)
		}
		if len(n.Text) >= minStandInDigits {
			names[n.Text] = n.Label
		}
	}
	for _, text := range shared {
		delete(names, text)
	}

	written := make(map[string]string)
	for text, name := range names {
		name = itemIndex.ReplaceAllString(name, "[$1]")
		written[text] = name
		if url, isPath := strings.CutSuffix(name, ".path"); isPath {
			written[standInOrigin+text] = url
		}
	}
	return written
}

// standInOrigin starts the text of a stand-in such as req.url. The text of req.url.path follows it.
const standInOrigin = "https://app.example/"

// itemIndex matches the ".0" in orders.0.id, which is the name of the stand-in for orders[0].id.
var itemIndex = regexp.MustCompile(`\.(\d+)\b`)

// sourceSection says where the client held the lock around some work.
func (s *section) sourceSection(work *span) awaitsites.Section {
	labels := func(spans []*span) []string { return each(spans, func(a *span) string { return a.label }) }

	around := filter.All(s.callsAt(work.began), func(a *span) bool { return a != work })
	section := awaitsites.Section{
		Acquisition: labels(s.callsAt(s.acquire.sent)),
		Work:        labels(append(around, work)),
	}
	if s.release != nil && s.release.File == trace.ProgramFile {
		section.ReleaseLine = s.release.Line
	}
	for _, a := range s.spans {
		if a.File != trace.ProgramFile || !s.covers(a.began) {
			continue
		}

		// A slow call of the user's may be under way during a renewal or the release too.
		sendsAtOnce := s.sends(a.began, min(a.evaluated, s.end(a)), s.locking)
		if (sendsAtOnce || (a.InFinally && !a.Callback)) && a.began > work.began && a.during(s.until()) {
			section.Release = append(section.Release, a.label)
		}
		isLockCall := sendsAtOnce && a != work && !a.Callback
		if isLockCall && !slices.Contains(section.LockCalls, a.label) {
			section.LockCalls = append(section.LockCalls, a.label)
		}
	}

	for _, c := range s.commands {
		if c.File == trace.ProgramFile && s.locking(c) && !slices.Contains(section.LockLines, c.Line) {
			section.LockLines = append(section.LockLines, c.Line)
		}
	}
	return section
}

// refusalSites returns the labels of the sites that the rival reached between asking for the lock and getting
// any key, and that a holder may not reach.
func (a *attempt) refusalSites(solo *attempt) (labels []string) {
	requests := a.rivalRequests()
	if len(requests) == 0 {
		return nil
	}
	granted := never
	if h := filter.First(a.rival.holds(), func(h *hold) bool { return h.acquire.sent >= requests[0].sent && h.conditional }); h != nil {
		granted = h.acquire.sent
	}

	for _, s := range a.rival.spans {
		isShared := a.holder.surelyReaches(s.label, a.rival) || solo.holder.surelyReaches(s.label, a.rival)
		if requests[0].ran < s.began && s.began < granted && !isShared && !slices.Contains(labels, s.label) {
			labels = append(labels, s.label)
		}
	}
	return labels
}

// surelyReaches reports whether a holder reached a site, other than through a guess that its rival did not
// need. In if (!(await withLock(key, fn))) retry(), the result of fn is made up, but a refusal is real.
func (l *timeline) surelyReaches(label string, rival *timeline) bool {
	s := filter.First(l.spans, func(s *span) bool { return s.label == label })
	if s == nil {
		return false
	}

	return !slices.ContainsFunc(l.notesOf(awaitsites.Guessed), func(n note) bool {
		leadsThere := n.at < s.began && (n.Condition.Exits || s.Branch != 0)
		isReleased := !slices.ContainsFunc(l.holds(), func(h *hold) bool { return h.conditional && n.at < h.until() })
		rivalGuesses := slices.ContainsFunc(rival.notesOf(awaitsites.Guessed), func(other note) bool { return other.Label == n.Label })
		return leadsThere && isReleased && !rivalGuesses
	})
}

// repeatedCalls returns the calls that a refused client may make although the holder makes them too.
func repeatedCalls(outside []awaitsites.Call) []awaitsites.Call {
	return filter.All(outside, func(call awaitsites.Call) bool {
		onlyReports := responds.MatchString(call.Text) || formats.MatchString(call.Text) || vocabulary.Telemetry.Matches(call.Text)
		return call.Repeats > 0 && !onlyReports
	})
}

// readSource lists the calls under the lock and around it, and gives the calls that messages quote their
// written names. In a trial, a default import such as db is called __default.
func (s *search) readSource(r *Result, a, solo *attempt, work *span) error {
	lock := solo.section
	quoted := []*Site{&r.Work}
	if r.EarlyRead != nil {
		quoted = append(quoted, &r.EarlyRead.Call)
	}
	if r.EarlierWork != nil {
		quoted = append(quoted, &r.EarlierWork.Site)
	}
	for i := range r.Readings {
		quoted = append(quoted, &r.Readings[i].Site)
	}

	section := lock.sourceSection(work)
	section.Refusal = a.refusalSites(solo)
	if r.Choices.Before { // the work ends where the release begins
		section.Release = append(section.Release, work.label)
	}
	for _, site := range quoted {
		var label string
		if a := filter.First(lock.spans, func(a *span) bool { return a.site() == *site }); a != nil {
			label = a.label
		}
		section.Quoted = append(section.Quoted, label)
	}

	source, err := s.ReadWork(section)
	if err != nil {
		return err
	}
	for i, site := range quoted {
		site.Text = cmp.Or(source.Texts[section.Quoted[i]], site.Text)
	}
	r.OwnWork = source.Calls
	r.OtherWork = source.Outside
	r.Repeated = repeatedCalls(source.Outside)
	isListed := slices.ContainsFunc(source.Outside, func(call awaitsites.Call) bool { return call.Line == r.Work.Line })
	if r.OwnWork == nil && !isListed && !r.Choices.Before && r.Work.File == trace.ProgramFile {
		r.OwnWork = []awaitsites.Call{{Line: r.Work.Line, Text: r.Work.Text}} // such as a built-in's sleep
	}
	return nil
}
