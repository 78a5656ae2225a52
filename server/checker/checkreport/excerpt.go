package checkreport

import (
	"fmt"
	"strings"

	"lockstep/sim/truncate"
)

const excerptWidth = 120 // characters

// Excerpt returns one line of a source, counted from 1, without its indentation or passwords. It returns ""
// if there is no such line. The lines around it are left out, because they may hold any secret.
func Excerpt(lines []string, line int) string {
	if line < 1 || line > len(lines) {
		return ""
	}
	return strings.TrimSpace(HidePasswords(lines[line-1]))
}

// excerpt draws a finding's source line, if it has one.
func (t Text) excerpt(f *Finding, color style) []string {
	if f.excerpt == "" {
		return nil
	}
	code := truncate.Runes(strings.ReplaceAll(f.excerpt, "\t", "  "), excerptWidth)
	return []string{"  " + t.paint(color, fmt.Sprintf("> %d |", f.Line)) + " " + t.paint(bold, code)}
}
