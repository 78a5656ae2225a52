package site

import (
	"cmp"
	"context"
	"errors"
	"html/template"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"lockstep/server/checker/exploreapi"
	"lockstep/server/checker/librarycheck"
	"lockstep/server/course/lesson"
	"lockstep/server/course/matrixtext"
	"lockstep/server/course/pitfalls"
	"lockstep/server/runs/paramerror"
	"lockstep/sim/causality"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/web/picture/still"
	"lockstep/web/playground/runtree"
	"lockstep/web/text/phrase"
	"lockstep/web/text/verdict"
	"lockstep/web/text/words"
)

// runPages serves the page of a run link, and its compact form for iframes.
type runPages struct {
	library  *scenario.Library
	runs     Runs
	phrases  map[string]phrase.Catalog
	sources  sourceFiles
	matrix   Matrix
	pitfalls *pitfalls.List      // nil if the files cannot be loaded
	checks   *exploreapi.Handler // nil if the server checks no locks
	layout   *PageLayout
	errors   *ErrorPages
}

// runData is the data for a run's page and its embedded player.
type runData struct {
	*View
	Run *runView
}

var runTemplate = NewPageTemplate[*runData]("run.html")

func (rp *runPages) register(mux *http.ServeMux) {
	for _, lang := range phrase.Languages {
		mux.HandleFunc("GET /"+lang+"/run/{link}", rp.serveRun)
	}
	rp.registerEmbeds(mux)
}

// runView is the data for run.html and embed.html.
type runView struct {
	Title, Summary string
	Scenario       string
	Notice         string         // set if the run is from an earlier engine or scenario version
	Changes        []string       // how the run differs from its scenario
	Outcome        *badge         // nil if no badge is shown
	Cell           []string       // for a matrix cell or a pitfall: the reason, then the notes
	Habit          *anchor        // for a pitfall: its section on the libraries page
	LibraryID      string         // set if the run plays the program of a checked library
	Findings       []shownFinding // set if the run is the replay of a lock check
	Explanation    runExplanation
	Figure         template.HTML
	StepGroups     []stepGroup
	Truncated      string // notice that steps are omitted, if any are
	Verdict        string
	Place          string // the run as a link fragment at time 0, for opening a room
}

// Cause says why the run ended as it did. It adds the guarantee, unless the run has a Cell to explain it.
func (v *runView) Cause() string {
	why, promise := v.Explanation.Why, v.Explanation.Promise
	if why == "" || promise == "" || len(v.Cell) > 0 {
		return why
	}
	return why + " " + promise
}

// CellText returns the reason and the notes of Cell as one paragraph.
func (v *runView) CellText() string { return strings.Join(v.Cell, " ") }

// serveRun serves the page of the run link in the path.
func (rp *runPages) serveRun(w http.ResponseWriter, r *http.Request) {
	if len(r.PathValue("link")) > run.MaxLink {
		limit := rp.phrases[LangOf(r)].Say("site.error.414.text", "limit", strconv.Itoa(run.MaxLink>>10))
		rp.errors.ServeDetail(w, r, http.StatusRequestURITooLong, limit)
		return
	}

	p, err := rp.render(r.Context(), LangOf(r), r.PathValue("link"), r.RemoteAddr)
	rp.servePage(w, r, p, err)
}

// servePage serves the page of a run, or the error page for err.
func (rp *runPages) servePage(w http.ResponseWriter, r *http.Request, p *Page, err error) {
	var input *scenario.InputError
	var program *run.ProgramError
	switch {
	case err == nil:
		p.Serve(w, r)
	case errors.As(err, &program):
		rp.errors.ServeDetail(w, r, http.StatusUnprocessableEntity, paramerror.Program(rp.phrases[LangOf(r)], program))
	case errors.Is(err, run.ErrLink):
		rp.errors.Serve(w, r, http.StatusNotFound)
	case errors.Is(err, run.ErrVersion), errors.As(err, &input):
		rp.errors.Serve(w, r, http.StatusGone)
	case r.Context().Err() != nil: // the client has disconnected
	default:
		rp.errors.serveFailure(w, r, "site: cannot render run", "err", err)
	}
}

// runPath returns the path of a run's page, relative to the language root. It includes the
// engine and scenario versions, so that the link survives an upgrade.
func runPath(library *scenario.Library, r *run.Run) string { return "run/" + library.Link(r) }

// render plays the run of a link, and renders its page. The picture opens at the first finding if the
// run replays a lock check, and otherwise at the key moment.
func (rp *runPages) render(ctx context.Context, lang, link, remoteAddr string) (*Page, error) {
	r, err := run.Parse(link)
	if err != nil {
		return nil, err
	}
	r = rp.library.Pin(r)

	v := &runData{View: rp.layout.View(lang, "run/"+link)}
	shown := &lesson.Scene{
		ID:     "scene-1",
		Run:    *r,
		Link:   rp.library.Link(r),
		Title:  v.Say("site.run.kind"),
		Lang:   lang,
		Beside: true,
		Detail: still.DetailKeys,
	}
	played, err := rp.runs.Trace(ctx, shown.Link)
	if err != nil {
		return nil, err
	}

	shown.Start = KeyMoment(played.Events)
	findings := rp.findingsOf(ctx, v.View, remoteAddr, r)
	if len(findings) > 0 {
		shown.Start = findings[0].At
	}

	if v.Run, err = rp.view(v.View, shown, played.Events); err != nil {
		return nil, err
	}
	v.Run.showFindings(findings, played.Events)

	v.Title = v.Run.Title + " · Lockstep"
	v.Description = v.Run.Summary
	v.Main = "run"
	v.Viewer = rp.layout.viewerIn(lang)
	v.HasAsk = true
	return runTemplate.Render(v)
}

// showFindings adds the findings of a lock check, and removes what would repeat or contradict them.
func (x *runView) showFindings(findings []shownFinding, events []trace.Event) {
	x.Findings = findings
	if len(findings) == 0 {
		return
	}

	x.Changes = nil // the finding already describes these changes
	x.Explanation = runExplanation{Evidence: x.Explanation.Evidence}
	if events[len(events)-1].Verdict == trace.VerdictOK {
		x.Outcome = nil // an "ok" badge would contradict the finding
	}
}

// title names a run after its scenario. A scenario's title describes its own lock, so a run in which
// a program replaces that lock has another.
func (rp *runPages) title(lang string, r *run.Run) string {
	if l, ok := libraryOf(r); ok {
		return strings.TrimSpace(l.Package+" "+l.Version()) + ": " + l.API
	}
	if r.Program() != "" {
		return rp.phrases[lang].Say("site.run.program")
	}
	definition, err := rp.library.Resolve(r)
	if err != nil {
		return r.Scenario
	}
	return definition.Title(lang)
}

// libraryOf returns the library whose program on the libraries page a run plays.
func libraryOf(r *run.Run) (librarycheck.Library, bool) {
	program := r.WholeProgram()
	for _, l := range librarycheck.Libraries {
		if program != "" && l.Program() == program {
			return l, true
		}
	}
	return librarycheck.Library{}, false
}

func (rp *runPages) view(v *View, shown *lesson.Scene, events []trace.Event) (*runView, error) {
	r := &shown.Run
	v.Phrases = words.ForRun(v.Phrases, &events[0]) // for every text of the page
	x := &runView{
		Title:    rp.title(v.Lang, r),
		Scenario: r.Scenario,
		Changes:  runChanges(v.Phrases, r),
		Habit:    pitfallLink(v.Phrases, rp.pitfalls, r),
	}
	if l, ok := libraryOf(r); ok {
		x.LibraryID = l.ID
	}
	x.Place = runtree.New(r).Fragment(runtree.View{Happened: -1, Compared: -1})
	x.Notice = UpgradeNotice(rp.library, v.Phrases, r)

	if definition, err := rp.library.Resolve(r); err == nil {
		x.Summary = definition.Summary(v.Lang)
	}
	if r.Program() != "" {
		x.Summary = "" // the scenario's summary describes the built-in lock
	} else if x.Summary != "" && len(r.Params)+len(r.Actions)+len(r.Choices) > 0 {
		x.Summary = v.Say("site.run.original", "summary", x.Summary)
	}

	x.Outcome = runBadge(v.Phrases, events)
	x.Explanation = explainRun(v.Phrases, v.Lang, causality.Pointers(events))
	if c, ok := rp.matrix.Of(r, events); ok && currentEdition(rp.library, r) {
		result := resultBadge(v.Phrases, nameCell(rp.library, c).result)
		result.Means = x.Outcome.Means // the run's headline
		x.Outcome = &result
		x.Cell = append([]string{matrixtext.Reason(v.Phrases, c)}, cellNotes(v.Lang, v.Phrases, c)...)
	} else if x.Habit != nil {
		c := summarizeRun(r, events)
		x.Cell = append([]string{matrixtext.Reason(v.Phrases, &c.Cell)}, cellNotes(v.Lang, v.Phrases, &c.Cell)...)
	}
	if !trace.IsEmptyCluster(&events[0]) {
		end := &events[len(events)-1]
		x.Verdict = v.Say("site.run.verdict", "outcome", end.Verdict, "hash", end.Hash)
	}

	steps, total := narrateSteps(v.Phrases, events)
	if len(steps) < total {
		x.Truncated = v.Say("site.run.told.cut", "n", strconv.Itoa(len(steps)), "all", strconv.Itoa(total))
	}
	x.StepGroups = groupSteps(v.Phrases, steps)

	var err error
	x.Figure, err = lesson.StandaloneFigure(shown, events, lesson.Options{
		Phrases: rp.phrases,
		Source:  rp.sources.programsOf(r),
	})
	return x, err
}

// KeyMoment returns the time at which a run's picture opens: the decisive event or, failing
// that, the first fault, client failure or entry into the critical section. For a run with
// request traffic, it falls back to the last response.
func KeyMoment(events []trace.Event) trace.Time {
	if still.ChooseDepiction(&events[0], "").Pile {
		return events[len(events)-1].T // open at the end, where the plot is complete
	}

	why := causality.Of(causality.Pointers(events))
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

	byPriority := []func(e *trace.Event) bool{
		func(e *trace.Event) bool { return e.Kind == trace.Fault && e.T > 0 },
		func(e *trace.Event) bool { return e.Kind == trace.Failure },
		func(e *trace.Event) bool { return e.Kind == trace.Enter },
	}
	for _, matches := range byPriority {
		for i := range events {
			if matches(&events[i]) {
				return events[i].T
			}
		}
	}
	return 0
}

// runBadge returns the badge and headline of a finished run.
func runBadge(say phrase.Catalog, events []trace.Event) *badge {
	if trace.IsEmptyCluster(&events[0]) {
		return &badge{Sign: "…", Word: say.Say("rows.unchecked"), Means: verdict.Headline(say, events)}
	}

	result := events[len(events)-1].Verdict
	class := result
	if result == trace.VerdictError {
		class = "failed" // the CSS class "error" belongs to the error page
	}
	why := causality.Of(causality.Pointers(events))
	return &badge{
		Class: class, Sign: cmp.Or(outcomeSymbols[result], "…"),
		Word: verdict.Label(say, result, &why), Means: verdict.Headline(say, events),
	}
}
