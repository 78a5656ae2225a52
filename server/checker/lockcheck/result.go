package lockcheck

import (
	"cmp"
	"slices"

	"lockstep/server/checker/requirements"
	"lockstep/sim/filter"
	"lockstep/sim/trace"
)

// A result is one probe's judgment of one requirement, or a limit that it found.
type result struct {
	id      requirements.ID
	role    lockRole // set for a reader only
	probe   *probe   // nil for a run that measures the lock
	finding *Finding // its Severity is empty unless it differs from the requirement's
	skipped *Skipped
	trivial bool // it passes because the lock lacks the feature
	limit   *Limit
	note    *Note

	stops    bool // the finding ends the check, although its requirement is not fundamental
	isolated bool // the finding leaves other results valid, although its requirement is fundamental
}

// reported returns the result's finding with its severity.
func (r result) reported() Finding {
	f := *r.finding
	f.Severity = cmp.Or(f.Severity, requirementOf(r.id).severity)
	return f
}

func (r result) isError() bool { return r.finding != nil && r.reported().Severity == Error }

func (r result) isWarning() bool { return r.finding != nil && !r.isError() }

func pass(id requirements.ID) result { return result{id: id} }

func passTrivially(id requirements.ID) result { return result{id: id, trivial: true} }

func skip(id requirements.ID, reason Text) result {
	return result{id: id, skipped: &Skipped{ID: id, Reason: reason}}
}

func causedBy(id, cause requirements.ID) result {
	r := skip(id, text("skip.caused", "id", cause))
	r.skipped.Cause = cause
	return r
}

func inapplicable(id requirements.ID, reason Text) result {
	return result{id: id, skipped: &Skipped{ID: id, Reason: reason, Inapplicable: true}}
}

// confirm passes a requirement if its probe reached the state that the phrase
// check.state.STATE describes.
func confirm(id requirements.ID, reached bool, state string) result {
	if reached {
		return pass(id)
	}
	return skip(id, text("skip.missed", "state", text("state."+state)))
}

// fail reports a violation with the phrases check.ID.KIND.headline, .story and .fix. The last
// falls back to check.ID.fix.
func fail(id requirements.ID, kind string, pos Position, replay Replay, args ...any) result {
	key := string(id) + "." + kind
	fix := text(key+".fix", args...)
	fix.fallback = "check." + string(id) + ".fix"
	return result{
		id: id,
		finding: &Finding{
			ID: id, Position: pos, Replay: replay,
			Headline: text(key+".headline", args...), Story: text(key+".story", args...), Fix: fix,
		},
	}
}

// warn is like [fail], but reports a warning, which does not end the check.
func warn(id requirements.ID, kind string, pos Position, replay Replay, args ...any) result {
	r := fail(id, kind, pos, replay, args...)
	r.finding.Severity = Warning
	return r
}

// stopper returns the first result that ends a check, or nil.
func stopper(results []result) *result {
	stops := func(r result) bool { return r.stops || (r.isError() && requirementOf(r.id).fundamental && !r.isolated) }
	if i := slices.IndexFunc(results, stops); i >= 0 {
		return &results[i]
	}
	return nil
}

// about returns the results about one requirement.
func about(results []result, id requirements.ID) []result {
	return filter.All(results, func(r result) bool { return r.id == id })
}

// failed reports whether any result is a finding, even a warning.
func failed(results []result) bool {
	return slices.ContainsFunc(results, func(r result) bool { return r.finding != nil })
}

// weight orders the results about one requirement. The one with the highest weight is
// reported.
func (r result) weight() int {
	switch {
	case r.isError():
		return 4
	case r.finding != nil:
		return 3
	case r.skipped != nil:
		return 2
	case !r.trivial:
		return 1
	}
	return 0
}

// heaviest returns the result to report for a requirement, and reports whether there is one.
func heaviest(results []result, id requirements.ID) (result, bool) {
	candidates := about(results, id)
	if len(candidates) == 0 {
		return result{}, false
	}
	slices.SortStableFunc(candidates, byPrecedence)
	return slices.MaxFunc(candidates, func(a, b result) int { return cmp.Compare(a.weight(), b.weight()) }), true
}

// report turns the results of all probes into one verdict for each requirement.
func (c *checker) report(results []result) *Report {
	report := c.describeLock()

	unprobed := Skipped{Reason: text("skip.no-key")}
	if stop := stopper(results); stop != nil {
		report.Stopped = true
		unprobed = Skipped{Reason: text("skip.stopped", "id", stop.id), Cause: stop.id}
		results = []result{*stop}
	} else if c.section.held == 0 && c.permits == 0 {
		results = nil
	}

	for _, id := range c.reportedIDs(results) {
		r, judged := heaviest(results, id)
		switch {
		case !judged:
			unprobed.ID = id
			report.NotChecked = append(report.NotChecked, unprobed)
		case r.finding != nil:
			report.Findings = append(report.Findings, c.completeFinding(r, report.Notes))
		default:
			report.addPassOrSkip(r)
		}
	}

	for _, r := range results {
		if r.note != nil {
			report.Notes = append(report.Notes, *r.note)
		}
		if r.limit != nil && len(c.options.Only) == 0 && !report.OutOfRuns {
			limit := *r.limit
			limit.Replay = limit.Replay.finite(c.neverExits() || c.permits > 0)
			report.Limits = append(report.Limits, limit)
		}
	}
	return report
}

// describeLock returns a report with what was measured, and without verdicts.
func (c *checker) describeLock() *Report {
	report := &Report{
		Runs:        c.runs,
		OutOfRuns:   c.exhausted,
		Notes:       c.notes(),
		Assumptions: c.assumptions(),
		Evidence:    c.sortedEvidence(),
		Lock: Lock{
			Permits:  c.permits,
			TTL:      c.ttl,
			Nodes:    len(c.nodes),
			Sentinel: c.cluster.sentinel,
			Cluster:  c.cluster.shards > 0,
			Renews:   c.renews,
			Fenced:   c.section.fence != 0,
		},
	}
	if len(c.keys) > 0 {
		report.Lock.Key = c.keys[0]
	}

	lastBeforeWork := filter.Last(c.solo.commands, func(cmd *command) bool { return cmd.sent.precedes(c.section.enter) })
	if request := cmp.Or(c.section.grant, c.solo.arrival(c.subject), lastBeforeWork); request != nil {
		report.Acquires = request.pos
	}
	watch := filter.First(c.solo.commands, func(cmd *command) bool {
		return cmd.name == "WATCH" && c.section.leave.precedes(cmd.sent)
	})
	if watch != nil {
		report.Watch = watch.pos
	}
	return report
}

// neverExits reports whether the solo run went on until it was stopped.
func (c *checker) neverExits() bool { return c.solo.endedBy == trace.EndAsked }

// completeFinding returns a result's finding, worded for its role and with a replay that ends.
func (c *checker) completeFinding(r result, notes []Note) Finding {
	f := explained(r.reported(), notes)
	f.Doubt = c.doubt(f)
	f.role = max(c.role, r.role)
	f.setSuffix(f.role.phraseSuffix())

	mayNotEnd := r.id == requirements.RenewalStops || r.id == requirements.ReleaseOnError
	f.Replay = f.Replay.finite(c.neverExits() || f.role != asHolder || mayNotEnd)
	return f
}

// setSuffix makes the finding prefer the variants of its phrases that have a suffix.
func (f *Finding) setSuffix(suffix string) {
	f.Headline.suffix = suffix
	f.Story.suffix = suffix
	f.Fix.suffix = suffix
}

// addPassOrSkip records a result that has no finding.
func (r *Report) addPassOrSkip(verdict result) {
	if verdict.skipped != nil {
		r.NotChecked = append(r.NotChecked, *verdict.skipped)
		return
	}
	r.Passed = append(r.Passed, verdict.id)
	if verdict.trivial {
		r.Trivial = append(r.Trivial, verdict.id)
	}
}

// reportedIDs returns the chosen requirements, and those whose violation kept one of them from
// being checked.
func (c *checker) reportedIDs(results []result) []requirements.ID {
	var ids []requirements.ID
	if stop := stopper(results); stop != nil {
		ids = append(ids, stop.id)
	}
	for _, chosen := range c.chosen() {
		if r, _ := heaviest(results, chosen.id); r.skipped != nil {
			if cause, _ := heaviest(results, r.skipped.Cause); cause.finding != nil {
				ids = append(ids, cause.id)
			}
		}
		ids = append(ids, chosen.id)
	}
	return filter.All(requirements.All, func(id requirements.ID) bool { return slices.Contains(ids, id) })
}

// notes returns the notes of the runs that cover the program's ordinary paths, one per line.
func (c *checker) notes() (notes []Note) {
	for _, h := range c.ordinaryRuns() {
		for _, n := range h.allNotes() {
			if !slices.ContainsFunc(notes, func(other Note) bool { return other.Position == n.Position }) {
				notes = append(notes, n)
			}
		}
	}
	return notes
}

// explained replaces the general fix of a finding with a note about its line, if there is one.
func explained(f Finding, notes []Note) Finding {
	if i := slices.IndexFunc(notes, func(n Note) bool { return n.Position == f.Position }); i >= 0 {
		f.Fix = notes[i].Text
	}
	return f
}

// withoutRelease replaces the results about releasing, apart from those about a release after failed work.
func withoutRelease(results []result) []result {
	onError, judged := heaviest(results, requirements.ReleaseOnError)
	releasesOnError := judged && onError.finding == nil && onError.skipped == nil

	for _, id := range filter.All(requirements.All, func(id requirements.ID) bool { return requirementOf(id).needsRelease }) {
		// A holder that leaves its key to expire may still lose it to a client that was refused.
		if id == requirements.OwnerOnlyRelease && (releasesOnError || failed(about(results, id))) {
			continue
		}
		if id == requirements.ReleaseOnError && releasesOnError {
			continue
		}
		results = slices.DeleteFunc(results, func(r result) bool { return r.id == id })
		results = append(results, inapplicable(id, text("skip.no-release")))
	}
	return results
}

// withoutPasses skips every requirement that has no finding.
func withoutPasses(results []result, reason Text) []result {
	results = filter.All(results, func(r result) bool { return r.finding != nil })
	for _, id := range requirements.All {
		results = append(results, skip(id, reason))
	}
	return results
}
