package outline

import "strings"

// maxDeclarationTokens bounds the search for the end of a declaration or of its line.
const maxDeclarationTokens = 64

// gapBefore returns the spaces and comments before a token, or before the end of the file.
func (a *annotations) gapBefore(at int) string {
	switch {
	case at < 0 || at > len(a.tokens):
		return ""
	case at == len(a.tokens):
		return a.source[a.tokens.At(at-1).End():] + "\n"
	}
	return a.source[a.tokens.At(at-1).End():a.tokens[at].Offset]
}

// commentBefore returns the comments that introduce a token, from the last JSDoc comment on if
// there is one. A comment at the end of the previous line of code belongs to that line.
func (a *annotations) commentBefore(at int) string {
	gap := a.gapBefore(at)
	if _, rest, found := strings.Cut(gap, "\n"); found && at > 0 {
		gap = rest
	}
	return strings.TrimSpace(gap[max(0, strings.LastIndex(gap, "/**")):])
}

// startOfLine returns the index of the first token on a token's line.
func (a *annotations) startOfLine(at int) int {
	first := at
	for first > max(0, at-maxDeclarationTokens) && !strings.Contains(a.gapBefore(first), "\n") {
		first--
	}
	return first
}

// endOfLine returns the comment at the end of a token's line, and the index of the next line's
// first token. The index is -1 if the line is too long.
func (a *annotations) endOfLine(at int) (comment string, next int) {
	for next = at + 1; next <= at+maxDeclarationTokens; next++ {
		if comment, _, found := strings.Cut(a.gapBefore(next), "\n"); found {
			return strings.TrimSpace(comment), next
		}
	}
	return "", -1
}

// commentsOn returns the comments before and after the parameter or member whose name is at an
// index. The comment at the end of a line counts only if the line declares nothing else.
func (a *annotations) commentsOn(name int) (before, after string) {
	before = a.commentBefore(name)
	trailing, nextLine := a.endOfLine(name)
	end := name + 1
	for ; end < nextLine && a.tokens[end].Nesting() >= 0 && !a.tokens.Match(end, ",") && !a.tokens.Match(end, ";"); end++ {
		end = a.tokens.Closing(end)
	}
	if end < nextLine {
		after = strings.TrimSpace(a.gapBefore(end))
	}
	if end >= nextLine-1 && strings.Contains(a.gapBefore(name), "\n") {
		after += trailing
	}
	return before, after
}
