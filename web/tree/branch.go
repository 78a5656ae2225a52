package tree

import (
	"errors"
	"slices"
	"strconv"

	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// Errors of Act, Restart and Open, which the page translates. Act can also return the error of
// [run.Action.Check].
var (
	ErrBranches = errors.New("tree: reached the limit of 24 branches; delete one")
	ErrActions  = errors.New("tree: reached the limit of 500 actions per run")
	ErrLong     = errors.New("tree: the run is too large for a link")
)

// Act adds an action 1 µs after now, so that no event already shown changes. It extends the
// current branch if that has a parent and no later actions. Otherwise it starts a new branch,
// which keeps the current branch's earlier actions and those that wait for a trigger.
func (t *Tree) Act(now trace.Time, a run.Action) error {
	a.At = min(max(now, 0)+1, trace.Time(run.TimeLimit))
	if err := a.Check(); err != nil {
		return err
	}
	current := &t.state.branches[t.state.current]
	r := *current.Run
	r.Actions = append(slices.DeleteFunc(slices.Clone(r.Actions), func(old run.Action) bool { return old.At > a.At }), a)
	if len(r.Actions) > run.MaxActions {
		return ErrActions
	}
	extend := current.Parent >= 0 && len(r.Actions) == len(current.Run.Actions)+1
	return t.addRun(&r, extend)
}

// Restart starts a branch with other parameters or another seed. change modifies a copy of the
// current run.
func (t *Tree) Restart(change func(*run.Run)) error {
	return t.addRun(t.changed(change), false)
}

// Revise is like Restart, but successive revisions share one branch: it replaces the current
// branch's run, unless that has a name or no parent. Any change is one undo step.
func (t *Tree) Revise(change func(*run.Run)) error {
	r, current := t.changed(change), &t.state.branches[t.state.current]
	link, replace := r.Link(), current.Parent >= 0 && current.Name == ""
	switch {
	case len(r.Actions) > run.MaxActions:
		return ErrActions
	case t.IndexOf(link) < 0:
		return t.addRun(r, replace)
	case link == current.Link:
	case replace:
		t.Delete(t.state.current)
	default:
		t.commit(t.state)
	}
	t.Choose(t.IndexOf(link))
	return nil
}

// changed returns a changed copy of the current run.
func (t *Tree) changed(change func(*run.Run)) *run.Run {
	r := *t.state.branches[t.state.current].Run
	r.Params, r.Choices, r.Actions = slices.Clone(r.Params), slices.Clone(r.Choices), slices.Clone(r.Actions)
	change(&r)
	return &r
}

// Open adds a run as a named branch without a parent. If a branch already has the run, Open
// selects it instead.
func (t *Tree) Open(r *run.Run, name string) error {
	link, old := r.Link(), t.state.branches
	if i := t.IndexOf(link); i >= 0 {
		t.Choose(i)
		return nil
	}
	if len(old) == maxBranches {
		return ErrBranches
	}
	t.commit(snapshot{append(slices.Clip(old), Branch{Name: cleanName(name), Run: r, Link: link, Parent: -1}), len(old)})
	return nil
}

// addRun selects the branch that has r. If there is none, r replaces the current branch's run
// if extend is set, and otherwise becomes its child.
func (t *Tree) addRun(r *run.Run, extend bool) error {
	link := r.Link()
	old := t.state.branches
	if i := t.IndexOf(link); i >= 0 {
		t.Choose(i)
		return nil
	}
	r, err := run.Parse(link) // makes a deep copy, and checks that the link parses
	if err != nil {
		return ErrLong
	}
	if extend {
		branches := slices.Clone(old)
		at := &branches[t.state.current]
		at.Run, at.Link = r, link
		for i := range branches { // the deltas of its children change too
			if b := &branches[i]; i == t.state.current || b.Parent == t.state.current {
				b.updateDelta(branches)
			}
		}
		t.commit(snapshot{branches, t.state.current})
		return nil
	}
	if len(old) == maxBranches {
		return ErrBranches
	}
	b := Branch{Run: r, Link: link, Parent: t.state.current}
	b.updateDelta(old)
	t.commit(snapshot{append(slices.Clip(old), b), len(old)})
	return nil
}

// updateDelta encodes the branch relative to its parent, if they differ only in their actions.
func (b *Branch) updateDelta(all []Branch) {
	b.delta = ""
	if b.Parent < 0 {
		return
	}
	parent := all[b.Parent].Run
	kept := commonPrefix(b.Run, parent)
	if r, ok := graft(parent, kept, b.Run.Actions[kept:]); ok && r.Link() == b.Link {
		added := run.Run{Actions: b.Run.Actions[kept:]}
		b.delta = strconv.Itoa(kept) + "." + added.Link()
	}
}

// graft returns a copy of parent whose actions are parent.Actions[:kept] followed by the given
// ones. It reports whether kept and the total are within range.
func graft(parent *run.Run, kept int, actions []run.Action) (*run.Run, bool) {
	if kept > len(parent.Actions) {
		return nil, false
	}
	r := *parent
	r.Actions = append(r.Actions[:kept:kept], actions...)
	return &r, len(r.Actions) <= run.MaxActions
}

// commonPrefix returns the number of leading actions that two runs share.
func commonPrefix(a, b *run.Run) int {
	limit := min(len(a.Actions), len(b.Actions))
	for i := range limit {
		if actionKey(a.Actions[i]) != actionKey(b.Actions[i]) {
			return i
		}
	}
	return limit
}

// actionKey returns a string that is equal for equal actions.
func actionKey(a run.Action) string { return (&run.Run{Actions: []run.Action{a}}).Link() }
