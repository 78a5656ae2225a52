package stage

import (
	"strconv"

	"lockstep/web/narrate"
	"lockstep/web/thing"
	"lockstep/web/tree"
)

// branchTabs records what the row of branch buttons shows. A tree replaces its branch slice
// instead of mutating it, so the address of the first element identifies the slice.
type branchTabs struct {
	first      *tree.Branch
	n, current int
	enabled    bool
}

// branchNames caches the names of a branch slice, before duplicates are numbered. Deriving a
// name is slow for runs with many actions.
type branchNames struct {
	first *tree.Branch
	base  []string
}

// branchName returns the name that the user gave branch i, or else a description of how it
// differs from its parent. Duplicate descriptions are numbered from the second on.
func (s *Stage) branchName(i int) string {
	base := s.baseNames()
	name, count := base[i], 1
	for _, other := range base[:i] {
		if other == name {
			count++
		}
	}
	if count == 1 || s.history.tree.Branches()[i].Name != "" {
		return name
	}
	return s.phrases.Say("stage.branch.again", "name", name, "n", strconv.Itoa(count))
}

func (s *Stage) baseNames() []string {
	all, cache := s.history.tree.Branches(), &s.names
	if cache.first != &all[0] || len(cache.base) != len(all) {
		*cache = branchNames{first: &all[0]}
		for i := range all {
			cache.base = append(cache.base, s.baseName(i))
		}
	}
	return cache.base
}

func (s *Stage) baseName(i int) string {
	all := s.history.tree.Branches()
	b := all[i]
	switch {
	case b.Name != "":
		return b.Name
	case b.Link == s.figure.Scene().Run:
		return s.phrases.Say("stage.branch.first")
	case b.Parent < 0:
		return narrate.Changed(s.phrases, s.history.defaultRun, b.Run)
	}
	return narrate.Changed(s.phrases, all[b.Parent].Run, b.Run)
}

// branchAnnouncement returns the screen reader text for switching to branch i.
func (s *Stage) branchAnnouncement(i int) string {
	return s.phrases.Say("viewer.branch.shown", "name", s.branchName(i))
}

const forkIcon = `<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d="M4 4.5v7M4 11.5a4 4 0 0 0 4-3.5 4 4 0 0 1 4-3.5V4"/><circle cx="4" cy="3" r="1.5"/><circle cx="4" cy="13" r="1.5"/><circle cx="12" cy="3" r="1.5"/></svg>`

// drawBranches updates the branch buttons, the undo, redo and compare buttons, and the seed.
func (s *Stage) drawBranches() {
	all, current := s.history.tree.Branches(), s.history.tree.Current()
	now := branchTabs{&all[0], len(all), current, s.enabled}
	if s.branches == now {
		return
	}
	s.branches = now
	var h html
	for i, b := range all {
		if i == current { // the current branch's button opens its menu
			h.write(`<button type="button" class="btn" data-do="branch-menu" data-arg="%" aria-pressed="true" aria-haspopup="dialog" title="%">`, strconv.Itoa(i), s.phrases.Say("stage.branch.menu"))
		} else {
			h.write(`<button type="button" class="btn" data-do="branch" data-arg="%" aria-pressed="false">`, strconv.Itoa(i))
		}
		if b.Parent >= 0 {
			h.write(forkIcon)
		}
		h.write(`<span class="text">%</span></button>`, s.branchName(i))
	}
	s.view.SetHTML(Branches, h)
	s.setEnabled(UndoButton, s.history.tree.CanUndo())
	s.setEnabled(RedoButton, s.history.tree.CanRedo())
	s.setEnabled(CompareButton, len(all) > 1)
	s.view.SetText(Seed, s.phrases.Say("stage.seed", "seed", seedOf(all[current].Run)))
}

func (s *Stage) setEnabled(p Part, enabled bool) {
	if enabled {
		s.view.DropAttr(p, "disabled")
	} else {
		s.view.SetAttr(p, "disabled", "")
	}
}

func (s *Stage) chooseBranch(arg string) {
	i := parseIndex(arg)
	if i < 0 || i >= len(s.history.tree.Branches()) || i == s.history.tree.Current() && s.playback.incoming == nil {
		return
	}
	s.history.editBranch(i, (*tree.Tree).Choose)
	s.editor.showEdit(&transition{at: s.playback.now(), happened: s.playback.shown.player.Happened(), announcement: s.branchAnnouncement(i), push: true})
}

// openBranchMenu offers to rename or delete the current branch.
func (s *Stage) openBranchMenu(arg string) {
	if s.playback.deferUntilShown(s.openBranchMenu, arg) {
		return
	}
	i := s.history.tree.Current()
	s.dialogs.open(Menu)
	s.dialog.target, s.dialog.offers, s.dialog.branch = thing.Thing{}, nil, s.history.current().Link
	var h html
	h.write(`<ul class="offers">`)
	h.offer(s.phrases.Say("play.do.rename"), "rename", "")
	if len(s.history.tree.Branches()) > 1 {
		h.offer(s.phrases.Say("viewer.branch.delete"), "delete", "")
	}
	h.write(`</ul>`)
	s.dialogs.fillMenu(s.branchName(i), h)
}

func (s *Stage) openRenameDialog(string) {
	i := s.history.tree.IndexOf(s.dialog.branch)
	if i < 0 {
		return
	}
	s.dialogs.open(Name)
	s.view.SetValue(NameValue, s.branchName(i))
	s.view.Focus(NameValue)
}

func (s *Stage) submitName(fields []Field) {
	name := fieldValue(fields, "name")
	if i := s.history.tree.IndexOf(s.dialog.branch); i >= 0 && name != s.branchName(i) {
		s.history.editBranch(i, func(t *tree.Tree, i int) { t.Rename(i, name) })
		s.editor.showEdit(&transition{push: true})
	}
	s.dialogs.close()
}

// deleteBranch deletes the branch whose menu is open.
func (s *Stage) deleteBranch(string) {
	i := s.history.tree.IndexOf(s.dialog.branch)
	if s.dialogs.current != Menu || i < 0 {
		return
	}
	s.history.editBranch(i, (*tree.Tree).Delete)
	s.history.compared = ""
	s.dialogs.close()
	s.editor.showEdit(&transition{at: s.playback.now(), happened: s.playback.shown.player.Happened(), push: true})
}

func (s *Stage) undo(string) { s.stepHistory(s.history.tree.CanUndo(), (*tree.Tree).Undo) }

func (s *Stage) redo(string) { s.stepHistory(s.history.tree.CanRedo(), (*tree.Tree).Redo) }

// stepHistory applies an undo or redo and shows the result. It replaces the browser's history
// entry, so that undoing and redoing does not fill the history.
func (s *Stage) stepHistory(enabled bool, undo func(*tree.Tree) bool) {
	if !enabled {
		return
	}
	s.history.edit(func(t *tree.Tree) error { undo(t); return nil })
	s.editor.showEdit(&transition{at: s.playback.now(), happened: s.playback.shown.player.Happened(), announcement: s.branchAnnouncement(s.history.tree.Current())})
}
