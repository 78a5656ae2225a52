package coverage

import (
	"slices"

	"github.com/grafana/sobek/ast"

	"lockstep/server/internal/program/astwalk"
	"lockstep/server/internal/program/syntax"
	"lockstep/sim/trace"
)

// entries marks the entry file's functions that lead to acquiring the lock, and their watchdogs. Such
// functions share their Redis calls, so a call that ran does not show which of them ran.
func (u *lockUse) entries(r Request) (marks []Mark) {
	acquires := u.leadingTo(func(s *call) bool {
		grants := s.effects != 0 && slices.Contains(r.Grants, Place{File: s.File, Line: s.Line})
		isWrapped := slices.ContainsFunc(u.sites, func(other *call) bool { return slices.Contains(other.wraps, s.in) })
		return (grants || s.effects&Acquires != 0) && u.functions[s.in] && !isWrapped && !s.in.isDataMethod()
	})
	renews := u.leadingTo(func(s *call) bool {
		return slices.Contains(r.Renewers, s.Name) || (s.effects == Renews && u.concerns(s))
	})
	var ticks []*call
	for _, repeater := range u.repeaters {
		inside := u.callsIn(repeater)
		if !slices.ContainsFunc(inside, acquires) { // otherwise it retries
			ticks = append(ticks, inside...)
		}
	}
	watches := u.leadingTo(func(s *call) bool { return slices.Contains(ticks, s) && renews(s) })
	for _, s := range u.calls {
		if s.File == trace.ProgramFile && acquires(s) {
			for f := s.in; f.parent != nil; f = f.parent {
				marks = union(marks, []Mark{{Kind: Entry, Function: f.name}})
			}
		}
	}
	for _, s := range u.calls {
		if s.File == trace.ProgramFile && watches(s) && !acquires(s) && slices.Contains(marks, Mark{Kind: Entry, Function: s.in.name}) {
			marks = append(marks, Mark{Place: s.Place, Kind: Watchdog, Function: s.in.name})
		}
	}
	return marks
}

// leadingTo returns a test for the calls that match, and for those that lead to one that does.
func (c *code) leadingTo(matches func(*call) bool) func(*call) bool {
	found := slices.DeleteFunc(slices.Clone(c.calls), func(s *call) bool { return !matches(s) })
	names := make(map[string]bool)
	for _, f := range c.withCallers(found) {
		names[syntax.WrittenName(f.name)] = f.name != ""
	}
	return func(s *call) bool {
		name := s.Name
		if s.isTimer() {
			_, name = callee(s.node.ArgumentList[0])
		}
		return slices.Contains(found, s) || names[syntax.WrittenName(name)]
	}
}

func (s *call) isTimer() bool {
	return (s.Name == "setInterval" || s.Name == "setTimeout") && len(s.node.ArgumentList) > 0
}

// callsIn returns the calls in a syntax node, including the node itself.
func (c *code) callsIn(root any) (calls []*call) {
	astwalk.Post(root, func(node any) {
		if n, ok := node.(*ast.CallExpression); ok && c.callAt[n] != nil {
			calls = append(calls, c.callAt[n])
		}
	})
	return calls
}
