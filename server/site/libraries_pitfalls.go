package site

import (
	"context"
	"slices"

	"lockstep/server/cells"
	"lockstep/server/habits"
	"lockstep/sim/because"
	"lockstep/sim/matrix"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/phrase"
	"lockstep/web/words"
)

// pitfallResult holds the runs of a library pitfall, with and without its fix.
type pitfallResult struct {
	*habits.Habit
	original, fixed runSummary
	err             error // set if either run could not be simulated
}

// runSummary is the outcome of a run, in the form of a matrix cell.
type runSummary struct {
	matrix.Cell
	otherViolations []*trace.Event // the first violation of each rule that the cell's reason omits
}

// playPitfalls simulates every pitfall in turn, which also caches the traces for visitors who
// open them. complete is false if any simulation failed.
func (p *librariesPage) playPitfalls(ctx context.Context) (all []pitfallResult, complete bool) {
	complete = true
	if p.pitfalls == nil {
		return nil, complete
	}
	for _, h := range p.pitfalls.Habits {
		x := pitfallResult{Habit: h}
		if x.err = p.playPitfall(ctx, &x); x.err != nil {
			p.log.Error("site: cannot simulate pitfall", "habit", h.ID, "err", x.err)
			complete = false
		}
		all = append(all, x)
	}
	return all, complete
}

func (p *librariesPage) playPitfall(ctx context.Context, x *pitfallResult) error {
	for _, target := range []struct {
		to *runSummary
		r  *run.Run
	}{{&x.original, x.Run()}, {&x.fixed, x.Cured()}} {
		played, err := p.runs.Trace(ctx, p.library.ShortLink(target.r))
		if err != nil {
			return err
		}
		*target.to = summarizeRun(target.r, played.Events)
	}
	return nil
}

func summarizeRun(r *run.Run, events []trace.Event) runSummary {
	x := runSummary{Cell: matrix.Cell{Run: *r, Outcome: events[len(events)-1].Verdict, Why: because.Of(because.Pointers(events))}}
	x.Promised = slices.ContainsFunc(x.Why.Events, func(e *trace.Event) bool { return e.Promised })
	covered := explainedRules(x.Outcome)
	for i := range events {
		if e := &events[i]; e.Kind == trace.Violation && !slices.Contains(covered, e.Rule) {
			covered = append(covered, e.Rule)
			x.otherViolations = append(x.otherViolations, e)
		}
	}
	return x
}

// explainedRules returns the rules that the explanation of an outcome mentions or implies.
func explainedRules(outcome string) []string {
	if outcome != trace.VerdictBroken && outcome != trace.VerdictGuarded {
		return nil
	}
	return []string{
		trace.RuleMutualExclusion, trace.RuleForeignRelease, trace.RuleTwoBelievers, trace.RuleStaleWrite,
		trace.RuleDoubleCharge, trace.RuleOversold, trace.RuleLostUpdate,
	}
}

type pitfallView struct {
	ID, Title             string
	Libraries             []libraryRef
	Text, Right, Releases string
	Runs                  []pitfallRunView // without and with the fix
	Problem               string           // set if the runs could not be simulated
}

// libraryRef names a library profile.
type libraryRef struct{ ID, Name string }

// pitfallRunView shows the outcome of one of a pitfall's runs.
type pitfallRunView struct {
	badge
	Head            string
	Run             string // relative URL of the run's page
	Label           string // accessible name of that link
	Reason          string
	More            []string
	OtherViolations []narratedStep
	Changes         []string
}

func (b librariesViewBuilder) pitfallView(h *pitfallResult) pitfallView {
	x := pitfallView{
		ID: h.ID, Title: h.Title(b.lang), Text: h.Text(b.lang), Right: h.Right(b.lang), Releases: h.Releases(b.lang),
		Problem: publicError(h.err, h.Scenario),
	}
	if h.err == nil {
		x.Runs = []pitfallRunView{b.pitfallRunView(h, "run", &h.original), b.pitfallRunView(h, "cured", &h.fixed)}
	}
	for _, p := range h.Profiles {
		x.Libraries = append(x.Libraries, libraryRef{p.ID, p.Name})
	}
	return x
}

func (b librariesViewBuilder) pitfallRunView(h *pitfallResult, which string, r *runSummary) pitfallRunView {
	x := pitfallRunView{
		badge:  cellBadge(b.say, &r.Cell),
		Head:   b.say.Say("site.libraries.habit." + which),
		Run:    runPath(b.library, &r.Run),
		Label:  b.say.Say("site.libraries.habit.open."+which, "title", h.Title(b.lang)),
		Reason: cells.Reason(b.say, &r.Cell), More: cellNotes(b.lang, b.say, &r.Cell), Changes: runChanges(b.say, &r.Run),
	}
	for _, e := range r.otherViolations {
		x.OtherViolations = append(x.OtherViolations, narratedStep{Time: words.Clocked(e.T), Text: violationText(b.say, e)})
	}
	return x
}

// violationText describes a violation event.
func violationText(say phrase.Catalog, e *trace.Event) string {
	key := "rule." + e.Rule
	if with := key + ".with"; e.With != "" && say.Has(with) {
		key = with
	}
	return say.Say(key, "who", e.Who, "with", e.With, "resource", e.Resource, "node", string(e.Node), "key", e.Key)
}

// pitfallLink returns the anchor of the pitfall that has the same scenario as r, whatever r's
// parameters, or nil.
func pitfallLink(say phrase.Catalog, list *habits.List, r *run.Run) *anchor {
	if list == nil {
		return nil
	}
	for _, h := range list.Habits {
		if h.Scenario == r.Scenario {
			return &anchor{h.ID, say.Say("site.libraries.habit.of", "library", h.Profiles[0].Name)}
		}
	}
	return nil
}
