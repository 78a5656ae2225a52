package site

import (
	"context"
	"slices"

	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// showsSameFigure reports whether a lesson's captions for the current link also describe a room's stored
// one. Even a new comment in a program gives its scenario a new edition, so links that differ only in
// that are compared by what happens in their runs.
func (c *roomContent) showsSameFigure(current, stored string) bool {
	x, errX := run.Parse(current)
	y, errY := run.Parse(stored)
	if errX != nil || errY != nil {
		return false
	}
	sameEdition := x.Edition == y.Edition
	x.Edition = y.Edition
	if sameInput := sameRun(x.UncompressedLink(), stored); sameEdition || !sameInput {
		return sameInput
	}
	key := [2]string{current, stored}
	if same, ok := c.sameEditions.Load(key); ok {
		return same.(bool)
	}
	now, errX := c.stage.runs.Trace(context.Background(), current)
	then, errY := c.stage.runs.Trace(context.Background(), stored)
	if errX != nil || errY != nil {
		return false
	}
	same := slices.EqualFunc(now.Events, then.Events, sameStep)
	c.sameEditions.Store(key, same)
	return same
}

// sameStep ignores how a command is written, such as the text of a script.
func sameStep(a, b trace.Event) bool {
	sameAction := a.Kind == b.Kind && a.T == b.T && a.Who == b.Who
	return sameAction && a.OK == b.OK && a.Value == b.Value && a.Verdict == b.Verdict
}
