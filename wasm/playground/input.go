package playground

import (
	"math"
	"strings"

	"lockstep/sim/trace"
)

// commands maps data-do attributes to handlers. The figure handles its own commands.
var commands = [...]struct {
	name string
	do   func(s *Stage, arg string)
}{
	{"event", func(s *Stage, arg string) { s.events.goToEvent(arg) }},
	{"earlier", func(s *Stage, _ string) { s.events.showEarlier() }},
	{"verdict", func(s *Stage, _ string) { s.verdict.seek() }},
	{"evidence", func(s *Stage, arg string) { s.verdict.seekEvidence(parseIndex(arg)) }},
	{"zoom-in", func(s *Stage, _ string) { s.diagram.zoomAtPlayhead(zoomInPercent) }},
	{"zoom-out", func(s *Stage, _ string) { s.diagram.zoomAtPlayhead(zoomOutPercent) }},
	{"fit", func(s *Stage, _ string) { s.diagram.fit() }},
	{"fold", func(s *Stage, _ string) { s.diagram.toggleFold() }},
	{"pan", func(s *Stage, arg string) { s.diagram.panStep(arg) }},
	{"middle", func(s *Stage, _ string) { s.diagram.seekMiddle() }},
	{"hands", func(s *Stage, arg string) { s.faults.openTargetList(arg) }},
	{"thing", func(s *Stage, arg string) { s.faults.openTarget(arg) }},
	{"offer", func(s *Stage, arg string) { s.faults.choose(arg) }},
	{"amount", func(s *Stage, arg string) { s.faults.choosePreset(arg) }},
	{"other", func(s *Stage, arg string) { s.faults.openAmountDialog(arg) }},
	{"menu-back", func(s *Stage, _ string) { s.faults.back() }},
	{"branch", func(s *Stage, arg string) { s.branches.choose(arg) }},
	{"branch-menu", func(s *Stage, arg string) { s.branches.openMenu(arg) }},
	{"rename", func(s *Stage, _ string) { s.branches.openRenameDialog() }},
	{"delete", func(s *Stage, _ string) { s.branches.delete() }},
	{"undo", func(s *Stage, _ string) { s.branches.undo() }},
	{"redo", func(s *Stage, _ string) { s.branches.redo() }},
	{"compare", func(s *Stage, arg string) { s.compare.openMenu(arg) }},
	{"compare-to", func(s *Stage, arg string) { s.compare.start(parseIndex(arg)) }},
	{"compare-end", func(s *Stage, _ string) { s.compare.end() }},
	{"difference", func(s *Stage, _ string) { s.compare.seekDifference() }},
	{"share", func(s *Stage, _ string) { s.share.open() }},
	{"copy", func(s *Stage, _ string) { s.share.copyLink() }},
	{"params", func(s *Stage, arg string) { s.params.open(arg) }},
	{"seed", func(s *Stage, _ string) { s.params.newSeed() }},
	{"tab", func(s *Stage, arg string) { s.tabs.choose(arg); s.address.write(false) }},
	{"view", func(s *Stage, arg string) { s.tabs.open(arg); s.address.write(false) }},
	{"tab-step", func(s *Stage, arg string) { s.tabs.step(arg); s.address.write(false) }},
	{"waypoint", func(s *Stage, arg string) { s.stepper.move(arg) }},
	{"console", func(s *Stage, _ string) { s.terminal.open("") }},
	{"console-close", func(s *Stage, _ string) { s.terminal.close() }},
	{"console-choose", func(s *Stage, arg string) { s.console.choose(arg) }},
	{"console-suggested", func(s *Stage, _ string) { s.console.chooseSuggested() }},
	{"console-node", func(s *Stage, arg string) { s.console.stayAt(arg) }},
	{"console-emptied", func(s *Stage, _ string) { s.console.forgetHeld() }},
	{"console-cancel", func(s *Stage, _ string) { s.console.cancelQuestion() }},
	{"console-address", func(s *Stage, arg string) { s.console.askAgain(arg) }},
	{"keys", func(s *Stage, _ string) { s.openKeys() }},
	{"failure", func(s *Stage, arg string) { s.experiments.showFailure(arg) }},
	{"start-over", func(s *Stage, _ string) { s.startOver() }},
	{"experiment", func(s *Stage, arg string) { s.experiments.start(arg) }},
	{"fencing", func(s *Stage, arg string) { s.experiments.toggleFencing(arg) }},
	{"remove-fault", func(s *Stage, arg string) { s.faultList.remove(arg) }},
	{"tap", func(s *Stage, arg string) { s.taps.tap(arg) }},
	{"lock", func(s *Stage, arg string) { s.lock.showLock(arg) }},
	{"linked-lock", func(s *Stage, arg string) { s.lock.showLinkedLock(arg) }},
	{"row", func(s *Stage, arg string) { s.lock.showRow(arg) }},
	{"watch-row", func(s *Stage, _ string) { s.lock.watchRow() }},
	{"play-step", func(s *Stage, arg string) { s.reporter.presentStep(parseIndex(arg), true) }},
	{"show-step", func(s *Stage, arg string) { s.reporter.presentStep(parseIndex(arg), false) }},
	{"reopen", func(s *Stage, _ string) { s.shop.reopen() }},
}

func (s *Stage) startOver() {
	if own, row := s.history.lock(); row != "" {
		s.lock.showLock(own.Link)
	} else if showsShop(s.view, &s.playback) {
		s.shop.reopen()
	} else {
		s.experiments.startOver()
	}
}

// Do runs a button's command and reports whether the stage knows it.
func (s *Stage) Do(name, arg string) bool {
	if !s.runCommand(name, arg) {
		return false
	}
	if name == "start-over" { // whichever part has handled it
		s.console.startOver()
	}
	s.figure.Update()
	return true
}

func (s *Stage) runCommand(name, arg string) bool {
	if s.keepIfEarly(name, arg) || s.doOverride(name, arg) {
		s.Retry()
		return true
	}
	for i := range commands {
		if commands[i].name == name {
			s.Retry()
			commands[i].do(s, arg)
			return true
		}
	}
	return false
}

// doOverride runs a command if a challenge or an empty cluster has its own version, and reports that.
func (s *Stage) doOverride(name, arg string) bool {
	if s.rules.active() {
		return s.moves.do(name, arg)
	}
	return s.playback.shown.isEmptyCluster() && s.cluster.do(name)
}

// Retry implements figures.Companion. Every user action calls it to resend the requests that a
// busy server rejected.
func (s *Stage) Retry() {
	s.cache.retry()
	s.redirect.retry()
	s.compare.retry()
	s.outcome.retry()
}

// Submit handles the submission of the named form.
func (s *Stage) Submit(name string, fields []Field) {
	s.Retry()
	switch name {
	case "console":
		s.console.submit(fieldValue(fields, "node"), fieldValue(fields, "line"))
	case "amount":
		s.faults.submitAmount(fieldValue(fields, "amount"))
	case "name":
		s.branches.rename(fieldValue(fields, "name"))
	case "time":
		s.moves.submitTime(fieldValue(fields, "time"))
	case "params":
		s.params.submit(fields)
	}
	s.figure.Update()
}

// fieldValue returns the trimmed value of the named field, or "" if it is missing.
func fieldValue(fields []Field, name string) string {
	for _, f := range fields {
		if f.Name == name {
			return strings.TrimSpace(f.Value)
		}
	}
	return ""
}

// Closed handles the closing of dialog p by the user or the stage. The browser also reports
// dialogs that the stage closed itself; those late calls are ignored.
func (s *Stage) Closed(p Part) { s.dialogs.closed(p) }

// Zoom multiplies the diagram's scale by percent/100, around the point x pixels from its left
// edge.
func (s *Stage) Zoom(percent, x int) {
	s.diagram.zoom(percent, x)
	s.figure.Update()
}

// Pan scrolls the diagram by a number of pixels. Positive values move to later times.
func (s *Stage) Pan(by int) {
	s.diagram.pan(by)
	s.figure.Update()
}

// SeekAt moves the playhead to the time x pixels from the diagram's left edge.
func (s *Stage) SeekAt(x int) { s.diagram.seekAt(x) }

// direction returns -1 for "back" and 1 otherwise.
func direction(arg string) int {
	if arg == "back" {
		return -1
	}
	return 1
}

// parseIndex parses a button's argument as a non-negative integer. It returns -1 if arg is
// invalid.
func parseIndex(arg string) int {
	n, ok := trace.ParseWhole(arg, math.MaxInt)
	if !ok {
		return -1
	}
	return int(n)
}
