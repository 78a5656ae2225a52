package awaitsearch

import (
	"strings"

	"lockstep/server/internal/program/jsscan"
)

// A call is the span, in bytes, of an expression that ends with arguments, such as a.b().c(d).
type call struct {
	start, end int
	chained    bool // a property of its result is read, so an await needs parentheses
}

// keywords may precede a bracket without being called or indexed.
var keywords = strings.Fields("async await case catch const do else for function if in let of return switch throw typeof var void while yield")

// unawaitedCalls lists the calls whose results are not awaited, with the chained ones last. It reads
// tokens, because only a worker may parse a learner's code. Where an await is not allowed, the trial
// simply fails to compile.
func unawaitedCalls(source string) []call {
	const none = -1
	type bracket struct {
		start     int
		arguments bool
		array     bool
	}
	var plain, chained []call
	var open []bracket
	tokens := jsscan.Tokens(source)
	start := none // the first token of the expression that is being read
	for i, t := range tokens {
		switch {
		case t.Nesting() > 0:
			b := bracket{start, t.Text == "(" && start != none, t.Text == "[" && start == none}
			if start == none {
				b.start = i
			}
			open, start = append(open, b), none
		case t.Nesting() < 0 && len(open) > 0:
			b, next := open[len(open)-1], tokens.At(i+1)
			open, start = open[:len(open)-1], b.start
			c := call{tokens[start].Offset, t.End(), next.IsAny(".", "?.", "[")}
			switch {
			case t.Text == "}":
				start = none
			case !b.arguments || next.Text == "{": // a group, or a function's parameters
			case c.chained:
				chained = append(chained, c)
			case len(open) > 0 && open[len(open)-1].array: // an await would defeat Promise.all or Promise.race
			case !tokens.Match(start-1, "await"):
				plain = append(plain, c)
			}
		case t.IsAny(".", "?.") || tokens.IsMember(i) || tokens.Match(i-1, "new"): // the expression goes on
		case t.Kind == jsscan.Name && !t.IsAny(keywords...):
			start = i
		default:
			start = none
		}
	}
	return append(plain, chained...)
}

// awaitIn returns source with the call awaited, and a description of that change.
func (c call) awaitIn(source string) (string, Fix) {
	before, edit, after := source[:c.start], "await ", source[c.start:]
	if c.chained {
		before = strings.TrimSuffix(before, "await ") // in "await get().value", it waits for the wrong value
		edit, after = "(await "+source[c.start:c.end]+")", source[c.end:]
	}
	head := before[strings.LastIndexByte(before, '\n')+1:]
	tail, _, _ := strings.Cut(after, "\n")
	return before + edit + after, Fix{Line: 1 + strings.Count(before, "\n"), Code: strings.TrimSpace(head + edit + tail)}
}
