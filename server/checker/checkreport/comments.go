package checkreport

import (
	"regexp"
	"slices"
	"strings"

	"lockstep/server/checker/lockcheck"
	"lockstep/server/checker/requirements"
	"lockstep/sim/trace"
)

// allowComment matches "// lockstep-allow ID, ID". A reason may follow the ids.
var allowComment = regexp.MustCompile(`(?://|/\*)\s*lockstep-allow\b:?\s*([\w-]+(?:\s*,\s*[\w-]+)*)?`)

// allowance returns the ids that a comment on a line allows, and the line to which it applies: its
// own, or the next if the comment stands alone. That line is 0 if there is no such comment.
func allowance(lines []string, line int) (ids []string, target int) {
	if line < 1 || line > len(lines) {
		return nil, 0
	}
	text := lines[line-1]
	match := allowComment.FindStringSubmatchIndex(text)
	if match == nil {
		return nil, 0
	}
	if match[2] >= 0 {
		ids = strings.Fields(strings.ReplaceAll(text[match[2]:match[3]], ",", " "))
	}
	_, after, _ := strings.Cut(text[match[0]:], "*/")
	if strings.TrimSpace(text[:match[0]]+after) == "" {
		return ids, line + 1
	}
	return ids, line
}

// allowingComment returns the text of the comment that accepts a finding at a line, with its
// reason, or "" if there is none.
func allowingComment(lines []string, line int, id requirements.ID) string {
	for _, comment := range []int{line, line - 1} {
		if ids, target := allowance(lines, comment); target == line && slices.Contains(ids, string(id)) {
			text := lines[comment-1]
			text, _, _ = strings.Cut(text[allowComment.FindStringIndex(text)[0]+len("//"):], "*/")
			return strings.TrimSpace(text)
		}
	}
	return ""
}

// noteUnusedComments points out the comments in r's own file that allow nothing, so that a typo or
// a comment on the wrong line does not go unnoticed.
func (b *Builder) noteUnusedComments(r *Result) {
	lines := b.lines(trace.ProgramFile)
	for i := range lines {
		ids, target := allowance(lines, i+1)
		note := func(key string, args ...string) {
			r.Notes = append(r.Notes, Note{Position{r.File, i + 1}, b.Phrases.Say("check-output.allow."+key, args...)})
		}
		if target > 0 && ids == nil {
			note("empty")
		}
		for _, name := range ids {
			id := requirements.ID(name)
			failed := func(f Finding) bool { return f.ID == id }
			used := func(f Finding) bool { return f.ID == id && f.Position == Position{r.File, target} }
			acceptsCall := id == requirements.MutualExclusion && r.acceptsUnrun(Position{r.File, target})
			checked := slices.Contains(r.Passed, id) || slices.ContainsFunc(r.Findings, failed)
			switch {
			case !slices.Contains(lockcheck.FindingIDs, id):
				note("unknown", "id", name)
			case checked && !acceptsCall && !slices.ContainsFunc(r.Findings, used):
				note("unused", "id", name)
			}
		}
	}
}

// acceptsUnrun reports whether a comment accepts that the code at a position never ran.
func (r *Result) acceptsUnrun(at Position) bool {
	return slices.ContainsFunc(r.UncheckedCode, func(c UncheckedCode) bool { return c.Allowed && c.Position == at }) ||
		slices.ContainsFunc(r.UnrunCalls, func(c UnrunCall) bool { return c.Allowed && c.Position == at })
}
