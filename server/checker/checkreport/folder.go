package checkreport

import (
	"path/filepath"
	"slices"
	"strconv"

	"lockstep/sim/filter"
)

// isBrief reports whether a file of a folder gets no more than its findings and a short conclusion.
func (t Text) isBrief(r *Result) bool {
	lacksVerdict := (r.Unanswered() && !r.Tolerated) || len(r.UnrunAcquisitions()) > 0
	explainsFailure := lacksVerdict || (t.Strict && FailStrictly(r))
	return r.Found && !t.detailed() && !explainsFailure
}

// isCounted reports whether [Text.Overview] stands for a file's own line.
func (t Text) isCounted(r *Result) bool { return t.isBrief(r) && ((r.Caller && !r.NoWork) || r.NoLock) }

// briefly completes the lines of a file's findings, each of which ends with an empty line.
func (t Text) briefly(r *Result, findings []string) []string {
	notes := filter.All(r.Notes, func(n Note) bool { return n.File == r.File || !r.Caller })
	lines := append(findings, t.noteLines(r, notes)...)
	elsewhere := func(f Finding) bool { return !f.repeated && f.File != r.File }
	if !t.isCounted(r) || slices.ContainsFunc(r.Findings, elsewhere) { // nothing else would name that caller
		lines = append(lines, t.summary(r))
		if r.IsPass() && !t.isCounted(r) {
			lines = append(lines, t.briefPass(r)...)
		}
		return lines
	}
	if n := len(lines); n > 0 && lines[n-1] == "" {
		return lines[:n-1]
	}
	return lines
}

// Overview counts the files that have no line of their own, and states what all the passes share.
func (t Text) Overview(results, dismissed []*Result) (lines []string) {
	if t.Verbose {
		for _, r := range dismissed {
			at, message := t.refusal(r)
			lines = append(lines, t.diagnostic(at, "note", cyan, message))
		}
		return lines
	}

	var clean, partial, unreached int
	noLock := len(dismissed)
	made := callsFromOtherFiles(results)
	for _, r := range results {
		hasFindings := countFindings([]*Result{r}) != tally{}
		if !t.isCounted(r) || hasFindings {
			continue
		}
		switch {
		case r.NoLock:
			noLock++
		case r.Unanswered():
			unreached++
		case made.checkedInPart(r):
			partial++
		default:
			clean++
		}
	}

	if clean+partial+unreached+noLock > 0 {
		counts := t.say("others", "clean", strconv.Itoa(clean), "partial", strconv.Itoa(partial),
			"unreached", strconv.Itoa(unreached), "none", strconv.Itoa(noLock))
		lines = append(lines, t.paint(plain, counts))
	} else if slices.ContainsFunc(results, func(r *Result) bool { return t.isBrief(r) && r.Incomplete() }) {
		lines = append(lines, t.Hint("reasons-hint"))
	}
	return append(lines, t.folderPass(results)...)
}

// madeCalls holds the calls of a lock that ran in the check of a file other than their own.
type madeCalls map[Position]bool

func callsFromOtherFiles(results []*Result) madeCalls {
	made := make(madeCalls)
	for _, r := range results {
		for _, at := range r.ranCalls {
			if at := at.cleaned(); at.File != filepath.Clean(r.File) { // a file's own list has allowed for its own
				made[at] = true
			}
		}
	}
	return made
}

// unrun returns the calls of some results that no file's check has made.
func (m madeCalls) unrun(results ...*Result) (unrun []UnrunCall) {
	for _, r := range results {
		unrun = append(unrun, filter.All(r.UnrunCalls, func(call UnrunCall) bool { return !m[call.cleaned()] })...)
	}
	return unrun
}

// missed is like [madeCalls.unrun], for the calls that keep their file from passing.
func (m madeCalls) missed(results ...*Result) []UnrunCall {
	return filter.All(m.unrun(results...), UnrunCall.preventsPass)
}

// checkedInPart is like [Result.Incomplete], but includes every function and call that never ran.
func (m madeCalls) checkedInPart(r *Result) bool {
	return r.hasGaps() || len(r.entryNotes) > 0 || len(m.unrun(r)) > 0
}
