package site

import (
	"context"
	"errors"
	"html/template"
	"net/http"
	"slices"
	"strconv"

	"lockstep/server/cells"
	"lockstep/server/lesson"
	"lockstep/server/mistake"
	"lockstep/sim/because"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/web/scene"
	"lockstep/web/tree"
)

// runView is the data for run.html and embed.html.
type runView struct {
	Title, Summary string
	Scenario       string
	Notice         string         // set if the run is from an earlier engine or scenario version
	Changes        []string       // how the run differs from its scenario
	Outcome        *badge         // nil if no badge is shown
	Cell           []string       // for a matrix cell or a pitfall: the reason, then the notes
	Habit          *anchor        // for a pitfall: its section on the libraries page
	Findings       []shownFinding // set if the run is the replay of a lock check
	Figure         template.HTML
	StepGroups     []stepGroup
	Truncated      string // notice that steps are omitted, if any are
	Verdict        string
	Place          string // the run as a link fragment at time 0, for opening a room
}

// serveRun serves the page of the run link in the path.
func (s *Site) serveRun(w http.ResponseWriter, r *http.Request) {
	p, err := s.renderRun(r.Context(), langOf(r), r.PathValue("link"), r.RemoteAddr)
	s.serveRunPage(w, r, p, err)
}

// serveRunPage serves the page of a run, or the error page for err.
func (s *Site) serveRunPage(w http.ResponseWriter, r *http.Request, p *page, err error) {
	var input *scenario.InputError
	var program *run.ProgramError
	switch {
	case err == nil:
		p.serve(w, r)
	case errors.As(err, &program):
		s.errors.serveDetail(w, r, http.StatusUnprocessableEntity, mistake.Program(s.config.Phrases[langOf(r)], program))
	case errors.Is(err, run.ErrLink):
		s.errors.serve(w, r, http.StatusNotFound)
	case errors.Is(err, run.ErrVersion), errors.As(err, &input):
		s.errors.serve(w, r, http.StatusGone)
	case r.Context().Err() != nil: // the client has disconnected
	default:
		s.errors.serveFailure(w, r, "site: cannot render run", "err", err)
	}
}

// runPath returns the path of a run's page, relative to the language root. It includes the
// engine and scenario versions, so that the link survives an upgrade.
func (v *view) runPath(r *run.Run) string { return "run/" + v.library.Link(r) }

func (s *Site) renderRun(ctx context.Context, lang, link, remoteAddr string) (*page, error) {
	r, err := run.Parse(link)
	if err != nil {
		return nil, err
	}
	r = s.config.Library.Pin(r)
	v := s.layout.view(lang, "run/"+link)
	shown := &lesson.Scene{ID: "scene-1", Run: *r, Link: s.config.Library.Link(r), Title: v.Say("site.run.kind"), Lang: lang, Beside: true, Detail: scene.DetailKeys}
	played, err := s.config.Runs.Trace(ctx, shown.Link)
	if err != nil {
		return nil, err
	}
	shown.Start = keyMoment(played.Events)
	findings := s.findingsOf(ctx, v, remoteAddr, r)
	if len(findings) > 0 {
		shown.Start = findings[0].At
	}
	if v.Run, err = s.runView(v, shown, played.Events); err != nil {
		return nil, err
	}
	if v.Run.Findings = findings; len(findings) > 0 {
		v.Run.Changes = nil // the finding already describes these changes
		if played.Events[len(played.Events)-1].Verdict == trace.VerdictOK {
			v.Run.Outcome = nil // an "ok" badge would contradict the finding
		}
	}
	v.Title, v.Description, v.Main = v.Run.Title+" · Lockstep", v.Run.Summary, "run"
	v.Viewer = s.layout.viewerIn(lang)
	return renderPage(s.runTemplate, v)
}

func (s *Site) runView(v *view, shown *lesson.Scene, events []trace.Event) (*runView, error) {
	r := &shown.Run
	x := &runView{Title: r.Scenario, Scenario: r.Scenario, Changes: v.changes(r), Habit: v.pitfallLink(s.config.Habits, r)}
	x.Place = tree.New(r).Fragment(tree.View{Happened: -1, Compared: -1})
	x.Notice = s.upgradeNotice(v.Lang, r)
	if definition, err := s.config.Library.Resolve(r); err == nil {
		x.Title, x.Summary = definition.Title(v.Lang), definition.Summary(v.Lang)
	}
	if r.Program() != "" {
		x.Summary = "" // the scenario's summary describes the built-in lock
	}
	end := &events[len(events)-1]
	x.Outcome = v.runBadge(events)
	if c, ok := s.config.Matrix.Of(r, events); ok && s.currentEdition(r) {
		x.Cell = append([]string{cells.Reason(v.phrases, c)}, v.cellNotes(c)...)
	} else if x.Habit != nil {
		c := summarizeRun(r, events)
		x.Cell = append([]string{cells.Reason(v.phrases, &c.Cell)}, v.cellNotes(&c.Cell)...)
	}
	x.Verdict = v.Say("site.run.verdict", "outcome", end.Verdict, "hash", end.Hash)
	steps, total := v.narrateSteps(events)
	if len(steps) < total {
		x.Truncated = v.Say("site.run.told.cut", "n", strconv.Itoa(len(steps)), "all", strconv.Itoa(total))
	}
	x.StepGroups = v.groupSteps(steps)
	var err error
	x.Figure, err = lesson.StandaloneFigure(shown, events, lesson.Options{Phrases: s.config.Phrases, Source: s.sourcesOf(r)})
	return x, err
}

// keyMoment returns the time at which a run's picture opens: the decisive event or, failing
// that, the first fault, client failure or entry into the critical section. For a run with
// request traffic, it falls back to the last response.
func keyMoment(events []trace.Event) trace.Time {
	if start := &events[0]; start.HasTraffic() && scene.ViewOf(start) == scene.DetailLoad {
		return events[len(events)-1].T // open at the end, where the plot is complete
	}
	why := because.Of(because.Pointers(events))
	if t, ok := why.Deciding(); ok {
		return t
	}
	if events[0].HasTraffic() {
		for _, e := range slices.Backward(events) {
			if e.Kind == trace.Answer {
				return e.T
			}
		}
	}
	for _, matches := range []func(e *trace.Event) bool{
		func(e *trace.Event) bool { return e.Kind == trace.Fault && e.T > 0 },
		func(e *trace.Event) bool { return e.Kind == trace.Failure },
		func(e *trace.Event) bool { return e.Kind == trace.Enter },
	} {
		for i := range events {
			if matches(&events[i]) {
				return events[i].T
			}
		}
	}
	return 0
}
