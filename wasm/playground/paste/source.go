package paste

import (
	"slices"
	"strings"
)

// A Source is a text, with the way in which each of its lines was read. That can depend on the other lines: "set -e"
// is a command, unless the text starts with "#!/bin/sh". So when the reader sends the second half of a text again, its
// lines must keep their meaning without the first half.
type Source struct {
	Text  string // it may have passwords
	lines []*line
}

// restoreReadings reads each line that s has too as it was read there, if only the other lines make the difference.
func (s Source) restoreReadings(lines []*line) {
	unmatched := slices.Clone(s.lines)
	for _, l := range lines {
		i := slices.IndexFunc(unmatched, func(old *line) bool { return old.source == l.source })
		if i < 0 {
			continue
		}
		old := *unmatched[i]
		unmatched = slices.Delete(unmatched, i, i+1)

		if dependsOnOtherLines(old.omitted) || dependsOnOtherLines(l.omitted) {
			old.number = l.number
			old.end = l.end
			*l = old
		}
		l.confirmed = l.confirmed || old.runs()
	}
}

func dependsOnOtherLines(r Reason) bool { return r == NoPrompt || r == CommentedOut || r == PlainText }

// after returns the part of s below a row.
func (s Source) after(row int) Source {
	rows := slices.Collect(strings.Lines(s.Text))
	return Source{
		Text:  strings.TrimSpace(strings.Join(rows[row:], "")),
		lines: slices.DeleteFunc(slices.Clone(s.lines), func(l *line) bool { return l.number <= row }),
	}
}

// A Stop is the place where a text is cut: after a shell's line such as "docker stop redis-1", and any others before
// the next command.
type Stop struct {
	At   Omission // the first of those lines
	Row  int      // the last row before the cut
	Rest Source   // what follows the cut

	Unreached Source // what follows the last command before the cut, including Rest
}

// CutBefore returns the part of p up to its first stop, if that is above a row. Otherwise it returns p and nil.
func (p Paste) CutBefore(row int) (Paste, *Stop) {
	lines := p.Source.lines
	first := slices.IndexFunc(lines, (*line).acts)
	if first < 0 || lines[first].number >= row {
		return p, nil
	}

	last := first
	for i := first; i < len(lines) && !lines[i].runs(); i++ {
		if lines[i].acts() || lines[i].omitted == HereDocument {
			last = i
		}
	}
	unreached := first
	for unreached > 0 && !lines[unreached-1].runs() {
		unreached--
	}

	stop := &Stop{
		At:        lines[first].omission(),
		Row:       lines[last].end.row,
		Rest:      p.Source.after(lines[last].end.row),
		Unreached: p.Source.after(lines[unreached].number - 1),
	}
	head := Paste{
		Commands:  slices.DeleteFunc(slices.Clone(p.Commands), func(c Command) bool { return c.Line > stop.Row }),
		Omissions: slices.DeleteFunc(slices.Clone(p.Omissions), func(o Omission) bool { return o.Line > stop.Row }),
	}
	head.endAfter(lines[:last+1])
	return head, stop
}
