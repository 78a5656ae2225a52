package playground

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/playground/faultmenu"
	"lockstep/web/text/phrase"
)

// fencingParam is scenario.FencingParam. The viewer does not link the simulator.
const fencingParam = "fencing"

// experiments makes the changes that take one click: the faults and the fencing switch of a
// scenario without the lock panel, and the result of a failure search.
type experiments struct {
	view     View
	phrases  phrase.Catalog
	playback *playback
	history  *history
	names    *branchNames
	editor   *editor
	replay   *replay

	drawn   *loadedRun             // the run that the card describes
	offered []faultmenu.Experiment // every experiment that the card has shown
}

// draw shows the experiments and the fencing switch once the shown run has loaded. An
// experiment that no longer applies keeps its place, disabled.
func (e *experiments) draw() {
	l := e.playback.shown
	if e.drawn == l || !l.complete || !e.view.Has(Experiments) {
		return
	}
	e.drawn = l
	available := faultmenu.Experiments(e.phrases, l.events)
	for _, x := range available {
		if indexOfExperiment(e.offered, x.Name()) < 0 {
			e.offered = append(e.offered, x)
		}
	}
	var h html
	for _, x := range e.offered {
		i := indexOfExperiment(available, x.Name())
		if i >= 0 {
			x = available[i]
		} else {
			x.Detail = e.phrases.Say("experiment.unavailable")
		}
		h.write(`<button type="button" class="btn btn-line" data-do="experiment" data-arg="%" aria-current="%" aria-disabled="%" title="%">`,
			x.Name(), strconv.FormatBool(hasFault(l.run, &x.Action)), strconv.FormatBool(i < 0), x.Detail)
		h.write(`<svg class="emblem" aria-hidden="true"><use href="#emblem-%"/></svg><b>%</b><small>%</small></button>`, x.Name(), x.Label, x.Detail)
	}
	if len(h) == 0 {
		h.write(`<p class="hint">%</p>`, e.phrases.Say("experiment.none"))
	}
	e.view.SetHTML(Experiments, h)
	e.view.SetAttr(FencingSwitch, "aria-checked", strconv.FormatBool(e.fenced()))
}

func indexOfExperiment(list []faultmenu.Experiment, name string) int {
	return slices.IndexFunc(list, func(x faultmenu.Experiment) bool { return x.Name() == name })
}

// hasFault reports whether r injects the fault at its time.
func hasFault(r *run.Run, fault *run.Action) bool {
	for i := range r.Actions {
		if a := &r.Actions[i]; a.At == fault.At && a.Verb == fault.Verb && a.Target == fault.Target && a.For == fault.For && a.Jump == fault.Jump {
			return true
		}
	}
	return false
}

// start injects the named experiment's fault and plays the result.
func (e *experiments) start(name string) {
	if e.playback.deferUntilShown(e.start, name) {
		return
	}
	for _, x := range faultmenu.Experiments(e.phrases, e.playback.shown.events) {
		if x.Name() == name {
			e.changeAndPlay(x.Acquired, e.playback.shown.keepingSleepEnds(x.Apply))
		}
	}
}

// fenced reports whether every client has a fencing token and every resource that can check it
// does.
func (e *experiments) fenced() bool {
	state := e.playback.shown.player.State()
	for i := range state.Clients {
		if state.Clients[i].Fence == "" {
			return false
		}
	}
	for i := range state.Resources {
		if r := &state.Resources[i]; r.Kind != "provider" && r.Guard != "fencing" {
			return false
		}
	}
	return true
}

// toggleFencing replays the same faults with fencing switched. The argument is the scenario's
// own setting, "on" or "off".
func (e *experiments) toggleFencing(original string) {
	if e.playback.deferUntilShown(e.toggleFencing, original) {
		return
	}
	want := "on"
	if e.fenced() {
		want = "off"
	}
	e.changeAndPlay(beforeFirstWrite(e.playback.shown.events), func(r *run.Run) {
		before := len(r.Params)
		r.Params = slices.DeleteFunc(r.Params, func(p run.Param) bool { return p.Name == fencingParam })
		if want != original || len(r.Params) == before {
			r.Params = append(r.Params, run.Param{Name: fencingParam, Value: want})
		}
	})
}

// addFencing shows the same faults with fencing on, as a new branch, and then calls onShown.
func (e *experiments) addFencing(onShown func()) {
	err := e.history.restart(func(r *run.Run) { setParam(r, run.Param{Name: fencingParam, Value: "on"}) })
	if err != nil {
		e.editor.showError(err)
		return
	}
	e.editor.showNewBranch(&transition{happened: allEvents, onShown: onShown})
}

// beforeFirstWrite returns the time from which fencing makes a difference, or 0 if nobody writes.
func beforeFirstWrite(events []*trace.Event) trace.Time {
	const margin = 100 * trace.Millisecond // getting a token shifts the writes a little
	for _, e := range events {
		if e.Kind == trace.Send && e.Purpose == trace.ToWrite {
			return max(e.T-trace.Time(margin), 0)
		}
	}
	return 0
}

// changeAndPlay branches from the current run and plays the result from the given time.
func (e *experiments) changeAndPlay(from trace.Time, change func(*run.Run)) {
	if err := e.history.restart(change); err != nil {
		e.editor.showError(err)
		return
	}
	e.editor.showNewBranch(&transition{at: from, happened: allEvents})
	e.replay.request(e.history.current().Link, from)
}

// showFailure adds the result of a failure search as a branch. arg holds the time of the
// failure and the run's link, separated by a space.
func (e *experiments) showFailure(arg string) {
	if e.playback.deferUntilShown(e.showFailure, arg) {
		return
	}
	microseconds, link, _ := strings.Cut(arg, " ")
	at, _ := strconv.ParseInt(microseconds, 10, 64)
	if link == e.history.current().Link {
		e.playback.pauseAt(trace.Time(at))
		return
	}
	e.playback.shown.player.Pause() // otherwise the failure would play behind the dialog
	found, err := run.Parse(link)
	if err == nil {
		err = e.history.restart(func(r *run.Run) { *r = *found })
	}
	if err != nil {
		e.editor.showError(err)
		return
	}
	e.editor.showNewBranch(&transition{at: trace.Time(at), happened: allEvents, announcement: e.names.announcement()})
}

// startOver returns to the page's original run. Other branches are kept.
func (e *experiments) startOver() {
	if err := e.history.open(e.history.defaultRun, ""); err != nil {
		e.editor.showError(err)
		return
	}
	start := e.playback.figure.Scene().Start
	e.replay.cancel()
	e.playback.pauseAt(start)
	e.editor.showEdit(&transition{at: start, happened: allEvents, push: true})
}
