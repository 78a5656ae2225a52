package lesson

import (
	"cmp"
	"errors"
	"path"
	"slices"
	"strings"

	"lockstep/internal/picture/depiction"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/strictyaml"
	"lockstep/sim/trace"
	"lockstep/web/scene"
)

// Comparison is a second run that a scene plots beside its own.
type Comparison struct {
	Labels  [2]string // labels of the scene's own run and of the second run
	Link    string    // link to the second run
	Changes string    // a link with only the parameters that differ in the second run

	params []run.Param
	source strictyaml.Value
	events []trace.Event // only in the result of [Scene.ComparedWith]
}

func parseView(text string) (scene.Detail, error) {
	if view := scene.Detail(text); view.Traffic() {
		return view, nil
	}
	return "", errors.New("must be race or load")
}

func (s *Scene) readComparison(v strictyaml.Value) error {
	x := &Comparison{source: v}
	var labels []string
	err := v.Fields(map[string]strictyaml.Reader{
		"labels": func(v strictyaml.Value) error { return v.Each("[No protection, With a lock]", appendText(&labels)) },
		"params": readParams(&x.params),
	}, "labels", "params")
	switch {
	case err != nil:
		return err
	case len(labels) != 2 || slices.Contains(labels, ""):
		return v.Errorf("labels must name the scene's own run and the other, such as [No protection, With a lock]")
	case len(x.params) == 0:
		return v.Errorf("params must change the run, such as {program_file: cache-stampede/lock.mjs}")
	}
	x.Labels, s.Compare = [2]string(labels), x
	return nil
}

// prepareTraffic chooses the picture of a scene with request traffic, and simulates the run
// that it is compared with.
func (c *compiler) prepareTraffic(f *figure) error {
	s, x := f.scene, f.scene.Compare
	switch {
	case !f.events[0].HasTraffic() && (s.view != "" || x != nil):
		return s.at.errorf("view and compare need a scenario with traffic, which %s lacks; use detail", s.Run.Scenario)
	case !f.events[0].HasTraffic():
		return nil
	case x == nil && !depiction.Choose(&f.events[0], string(s.view)).Charted:
		s.Detail = scene.DetailKeys
		return nil
	case x == nil:
		s.Detail = cmp.Or(s.view, scene.ViewOf(&f.events[0]))
		return nil
	case s.view == scene.DetailRace:
		return x.source.Errorf("only piles can be compared; remove view: race, or use a control with a switch")
	}
	for _, p := range x.params {
		if s.Control != nil && s.Control.sets(p.Name) {
			return x.source.Errorf("the control and compare both set %s; remove it from one of them", p.Name)
		}
	}
	other := s.Run
	other.Params = slices.Concat(other.Params, x.params)
	s.Detail, x.Link = scene.DetailLoad, c.options.Link(&other)
	x.Changes = (&run.Run{Scenario: other.Scenario, Params: x.params}).Link()
	var err error
	if f.compared, err = c.traces.get(&other); err != nil {
		return x.source.Errorf("%v", err)
	}
	return nil
}

// sets reports whether any position of the control sets the parameter.
func (x *Control) sets(name string) bool {
	return x.slider != nil && slices.Contains(x.slider.params, name) || slices.ContainsFunc(x.toggles, func(t toggle) bool {
		return slices.ContainsFunc(t.params, func(p run.Param) bool { return p.Name == name })
	})
}

// ComparedWith returns a copy of the scene that can draw its comparison, given the whole
// trace of Compare.Link. A course does not keep traces, which are large.
func (s *Scene) ComparedWith(events []trace.Event) *Scene {
	if s.Compare == nil {
		return s
	}
	loaded, comparison := *s, *s.Compare
	loaded.Compare, comparison.events = &comparison, events
	return &loaded
}

// ComparisonAt returns the second run at t, or nil unless s came from [Scene.ComparedWith].
func (s *Scene) ComparisonAt(t trace.Time) *scene.Comparison {
	if s.Compare == nil || s.Compare.events == nil {
		return nil
	}
	return &scene.Comparison{Labels: s.Compare.Labels, Other: trace.Fold(s.Compare.events, t)}
}

// trafficInstant returns the time that best shows the outcome of a run with request traffic.
// For the race picture, that is the last violation, or else the last response or result.
// Otherwise it is the end of the run.
func (s *Scene) trafficInstant(events []trace.Event) trace.Time {
	if s.Detail == scene.DetailRace {
		for _, kinds := range [][]trace.Kind{{trace.Violation}, {trace.Answer, trace.Result}} {
			for _, e := range slices.Backward(events) {
				if slices.Contains(kinds, e.Kind) {
					return e.T
				}
			}
		}
	}
	return events[len(events)-1].T
}

// programSource reads the program that a source block names.
func (c *compiler) programSource(at location, name string) (*Source, error) {
	code, err := c.readProgram(name)
	if err != nil {
		return nil, at.errorf("file: %w", err)
	}
	return &Source{File: trace.ProgramFile, Lines: c.splitLines(strings.TrimPrefix(path.Ext(trace.ProgramFile), "."), code), path: name}, nil
}

// checkProgramSource rejects a program that the scene evidently does not run.
func (f *figure) checkProgramSource(at location, src *Source) error {
	if src.path == "" || len(f.events) == 0 {
		return nil
	}
	if !slices.Contains(sourceFiles(f.events), trace.ProgramFile) {
		return at.errorf("the preceding scene runs no program; name a file in sim/lock, such as redlock.go")
	}
	for _, p := range f.scene.Run.Params {
		if p.Name == scenario.ProgramFileParam && p.Value != src.path {
			return at.errorf("the preceding scene runs %s, not %s", p.Value, src.path)
		}
	}
	return nil
}

// trafficSigns are the legend entries of a run with request traffic.
var trafficSigns = []Sign{
	{Name: "request-dot", Drawing: `<circle class="fill-who" cx="8" cy="8" r="3"/><circle class="gone" cx="22" cy="8" r="4"/>`},
	{Name: "threshold", Drawing: `<path class="threshold" d="M1 8H29"/>`},
	{Name: "violation", Drawing: `<path class="broken-line" d="M1 8H29"/>`},
	{Name: "hash", Text: "cf8a5768"},
}
