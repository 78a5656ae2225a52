package model

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"lockstep/server/course/tutor"
	"lockstep/sim/trace"
	"lockstep/web/text/phrase"
)

// A program can log or throw a secret in any encoding, so no search could find it there. The model therefore
// gets none of that text. This file removes it from the two places that have it: a run's events, and the
// page's messages.

var (
	errorKind = regexp.MustCompile(`(Type|Reference|Range|Syntax|URI|Aggregate)?Error\b`)
	thrownAt  = regexp.MustCompile(` \(line \d{1,5}\)`) // the console appends this to an error
)

// summarize reduces a text that a program has logged or thrown to the kind and the line of its error, if it
// has one. For example, "TypeError: bad key c2tfbGl2ZQ (line 6)" becomes "TypeError: *** (line 6)".
func summarize(text string) string {
	summary := hidden + thrownAt.FindString(text)
	if kind := errorKind.FindString(text); kind != "" {
		return kind + ": " + summary
	}
	return summary
}

// summarizeDetail is like [summarize] for the detail of an event other than a note. It keeps the constants
// by which a verdict tells a failure's cause.
func summarizeDetail(e *trace.Event) string {
	switch {
	case slices.Contains([]string{"", trace.DetailCallsWork, trace.DetailNoHandler, trace.DetailNotReady}, e.Detail):
		return e.Detail
	case trace.EndedByExit(e):
		return trace.DetailExitPrefix + hidden + ")"
	case trace.CauseOf(e.Detail) == trace.CauseNeedsCluster:
		return hidden + " " + trace.NeedsCluster
	case trace.Unsupported(e.Detail):
		return summarize(e.Detail) + " " + trace.NotSupported
	case e.Kind == trace.Log && e.File == trace.ProgramFile && !thrownAt.MatchString(e.Detail):
		return summarize(e.Detail) + " (line " + strconv.Itoa(e.Line) + ")"
	}
	return summarize(e.Detail)
}

// otherOutputPlaceholders has the phrases that quote a program's output under another name than {error} or
// {output}. Authors' own phrases use these names, so they cannot change.
var otherOutputPlaceholders = map[string]string{
	"program.log":            "{text}",
	"feedback.printed":       "{text}",
	"verdict.skipped.output": "{text}",
	"note.replaced":          "{call}",
}

// leadInOf returns the part of a phrase before its quote of a program's output, and reports whether it has one.
// In a phrase that names a command, the error is Redis's reply instead.
func leadInOf(key, text string) (leadIn string, quotes bool) {
	if strings.Contains(text, "{command}") || strings.Contains(text, "{cmd}") {
		return "", false
	}
	for _, placeholder := range []string{"{error}", "{output}", otherOutputPlaceholders[key]} {
		if leadIn, _, found := strings.Cut(text, placeholder); found && placeholder != "" {
			return leadIn, true
		}
	}
	return "", false
}

// placeholder also matches the 行 after a line number, because a file's name can come between it and the rest.
var placeholder = regexp.MustCompile(`\{[^}]*\}( 行)?`)

// outputLeadIns returns a pattern for the words with which any phrase introduces a program's output, such as
// "A printed “".
func outputLeadIns(say phrase.Catalog) *regexp.Regexp {
	const anySpace = `[\s\p{Z}]*` // a page changes the spaces between words, and Chinese drops some
	var patterns []string
	for key, text := range say {
		leadIn, quotes := leadInOf(key, text)
		if !quotes {
			continue
		}

		var parts []string
		for _, literal := range placeholder.Split(leadIn, -1) {
			if words := strings.Fields(regexp.QuoteMeta(literal)); len(words) > 0 {
				parts = append(parts, strings.Join(words, anySpace))
			}
		}
		patterns = append(patterns, strings.Join(parts, ".*?"))
	}
	slices.Sort(patterns)
	return regexp.MustCompile("(?i:" + strings.Join(patterns, "|") + ")" + anySpace)
}

// withoutQuotedOutput returns a copy of a page whose messages quote no program's output. The page may have
// shortened a quote, so its end is unknown, and the rest of that message goes with it.
func withoutQuotedOutput(page *tutor.Context, say phrase.Catalog) *tutor.Context {
	leadIns := outputLeadIns(say)
	cut := func(message string) string {
		leadIn := leadIns.FindStringIndex(message)
		if leadIn == nil {
			return message
		}
		start := leadIn[1]
		return message[:start] + summarize(message[start:])
	}

	redacted := *page
	if page.Task != nil {
		task := *page.Task
		if task.Kind == tutor.LockCheck { // any other task's text is the author's
			task.Text = cut(task.Text)
		}
		task.Feedback = nil
		for _, message := range page.Task.Feedback {
			task.Feedback = append(task.Feedback, cut(message))
		}
		redacted.Task = &task
	}

	if page.Check != nil {
		check := *page.Check
		check.Name = cut(check.Name)
		check.Actual = cut(check.Actual)
		check.Cause = cut(check.Cause)
		if check.Message != "" {
			check.Message = summarize(check.Message)
		}
		redacted.Check = &check
	}
	return &redacted
}
