package drivergen

import (
	"slices"

	"lockstep/server/javascript/awaitsites"
)

// CallersAt returns further paths through the function that has a call of the lock on a line. A plan leaves
// out the functions that only lead to a lock for which it has a path, such as a second caller of withLock().
// Each function is tried only once, and one that cannot be driven has no paths.
func (p *Plan) CallersAt(line int) ([]*Result, error) {
	if p.generator == nil || p.generator.inline == nil {
		return nil, nil
	}
	s := p.generator.inline
	s.plan = &Plan{Paths: slices.Clone(p.Paths)} // whatever else the search learns stays out of p

	for _, t := range s.targetsAt(line) {
		label := t.function().Label
		if !slices.Contains(s.searched, label) && !s.full() {
			s.searched = append(s.searched, label)
			if err := s.search(t); err != nil {
				return nil, err
			}
		}

		paths := slices.Concat(s.plan.Paths[len(p.Paths):], s.repeats[label])
		delete(s.repeats, label)
		if len(paths) > 0 {
			return paths, nil
		}
	}
	return nil, nil
}

// targetsAt returns the functions around a line, innermost first, or else the top-level code.
func (g *generator) targetsAt(line int) []inlineTarget {
	contains := func(f awaitsites.Function) bool { return f.Line <= line && line <= f.End }

	targets := slices.DeleteFunc(g.inlineTargets(), func(t inlineTarget) bool { return !t.isScript() && !contains(*t.function()) })
	slices.SortStableFunc(targets, func(a, b inlineTarget) int { return b.function().Line - a.function().Line })

	// A function that starts on the line may be only an argument of the call.
	if slices.ContainsFunc(g.outline.Inline, func(f awaitsites.Function) bool { return contains(f) && f.Line < line }) {
		return slices.DeleteFunc(targets, inlineTarget.isScript)
	}
	return targets
}
