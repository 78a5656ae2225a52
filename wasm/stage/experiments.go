package stage

import (
	"slices"
	"strconv"

	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/experiment"
)

// fencingParam is scenario.FencingParam. The viewer does not link the simulator.
const fencingParam = "fencing"

// drawExperiments shows the experiments and the fencing switch for the displayed run.
func (s *Stage) drawExperiments() {
	if !s.view.Has(Experiments) {
		return
	}
	var h html
	for _, x := range experiment.For(s.phrases, s.playback.shown.events) {
		active := slices.ContainsFunc(s.playback.shown.run.Actions, func(a run.Action) bool {
			return a.Verb == x.Action.Verb && a.Target == x.Action.Target && a.For == x.Action.For && a.Jump == x.Action.Jump
		})
		h.write(`<button type="button" class="btn btn-line" data-do="experiment" data-arg="%" aria-current="%" title="%"><b>%</b><small>%</small></button>`,
			x.Name(), strconv.FormatBool(active), x.Detail, x.Label, x.Detail)
	}
	if len(h) == 0 {
		h.write(`<p class="hint">%</p>`, s.phrases.Say("experiment.none"))
	}
	s.view.SetHTML(Experiments, h)
	s.view.SetAttr(FencingSwitch, "aria-checked", strconv.FormatBool(s.fenced()))
}

// runExperiment injects the named experiment's fault and plays the result.
func (s *Stage) runExperiment(name string) {
	if s.playback.deferUntilShown(s.runExperiment, name) {
		return
	}
	for _, x := range experiment.For(s.phrases, s.playback.shown.events) {
		if x.Name() == name {
			s.changeAndPlay(x.Acquired, x.Apply)
		}
	}
}

// fenced reports whether every client has a fencing token and every resource that
// can check it does.
func (s *Stage) fenced() bool {
	state := s.playback.shown.player.State()
	return !slices.ContainsFunc(state.Clients, func(c trace.ClientState) bool { return c.Fence == "" }) &&
		!slices.ContainsFunc(state.Resources, func(r trace.ResourceState) bool { return r.Kind != "provider" && r.Guard != "fencing" })
}

// toggleFencing replays the same faults with fencing switched. The argument is the
// scenario's own setting, "on" or "off".
func (s *Stage) toggleFencing(original string) {
	if s.playback.deferUntilShown(s.toggleFencing, original) {
		return
	}
	want := "on"
	if s.fenced() {
		want = "off"
	}
	s.changeAndPlay(0, func(r *run.Run) {
		before := len(r.Params)
		r.Params = slices.DeleteFunc(r.Params, func(p run.Param) bool { return p.Name == fencingParam })
		if want != original || len(r.Params) == before {
			r.Params = append(r.Params, run.Param{Name: fencingParam, Value: want})
		}
	})
}

// changeAndPlay branches from the current run and plays the result from the given time.
func (s *Stage) changeAndPlay(from trace.Time, change func(*run.Run)) {
	if err := s.history.restart(change); err != nil {
		s.editor.showError(err)
		return
	}
	s.editor.showNewBranch(&transition{at: from, happened: -1})
	s.replay.request(s.history.current().Link, from, true)
}
