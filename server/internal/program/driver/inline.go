package driver

import (
	"cmp"
	"slices"

	"lockstep/server/internal/program/outline"
	"lockstep/sim/trace"
)

// maxInlineTargets is the most functions with work of their own that are tried.
const maxInlineTargets = 4

// addInlinePaths drives a script or function whose work is an undefined function. For other code
// that holds a key, it says where to call work().
func (g *generator) addInlinePaths(plan *Plan) error {
	if len(plan.Paths) > 0 {
		return nil
	}
	var targets []target
	if len(g.outline.Demos) > 0 {
		targets = append(targets, target{group: &outline.Group{}})
	}
	targets = append(targets, g.selfContained...)
	for _, t := range targets[:min(len(targets), maxInlineTargets)] {
		t.style, t.named, t.work = inlineStyle, true, g.undefinedWork(t)
		c, err := g.drive(t, guess{})
		switch {
		case err != nil:
			return err
		case c.entered && c.held && t.work != nil:
			w := g.write(t, c.guess, forUsers)
			assumptions := slices.Concat(g.clientAssumptions(w), []Text{text("assume.inline", "name", t.work.Name)}, w.argumentAssumptions())
			plan.Paths = append(plan.Paths, g.result(t.label(), w.source, assumptions))
			return nil
		case c.locked:
			at := cmp.Or(c.workSite, position{c.acquired.file, c.acquired.line + 1})
			reason := text("refuse.no-work", "key", c.key, "line", trace.SourceLine(at.file, at.line))
			plan.Refused = slices.Insert(plan.Refused, 0, &Refusal{Kind: NoWork, File: at.file, Line: at.line, Reason: reason})
			return nil
		}
	}
	return nil
}

// undefinedWork returns the only undefined function that a target calls, or nil.
func (g *generator) undefinedWork(t target) *outline.Value {
	names := g.outline.DemoNames
	if t.acquire != nil {
		names = t.acquire.Reaches
	}
	called := slices.DeleteFunc(slices.Clone(g.outline.Undefined), func(v *outline.Value) bool {
		return !v.Called || !slices.Contains(names, v.Name) || knownStandIn(v) != "" || holdsClient(v) || releaseName.matches(v.Name) || renewName.matches(v.Name)
	})
	if len(called) != 1 {
		return nil
	}
	return called[0]
}
