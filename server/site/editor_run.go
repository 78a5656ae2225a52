package site

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"

	"lockstep/server/checker/drivergen"
	"lockstep/server/checker/exploreapi"
	"lockstep/server/checker/lockcheck"
	"lockstep/server/course/exercise"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/web/text/phrase"
)

// programRunner runs the editor's program in a scenario.
type programRunner struct {
	library *scenario.Library
	runs    Runs
	checks  *exploreapi.Handler // generates drivers; nil for none
	phrases map[string]phrase.Catalog
}

// run runs the request's source code, or the program in its link if it has no source code.
func (pr *programRunner) run(r *http.Request, x *editorView, request programRequest) (ProgramReply, error) {
	base, err := linkedRun(pr.library, x.base, request.Link)
	if err != nil {
		return ProgramReply{}, err
	}
	if request.Source != nil {
		return pr.runSource(r, x, base, request)
	}
	reply, err := pr.play(r.Context(), pr.phrases[LangOf(r)], x, base)
	reply.Driver = pr.linkedDriver(r, &base, request.Known)
	reply.Probe = base.Scenario == lockcheck.Scenario
	return reply, err
}

// linkedRun returns the run of a link, or fallback if the link is empty.
func linkedRun(library *scenario.Library, fallback run.Run, link string) (run.Run, error) {
	if link == "" {
		return fallback, nil
	}
	linked, err := run.Parse(link)
	if err != nil {
		return run.Run{}, err
	}
	return *library.Pin(linked), nil
}

// runSource runs the request's code in the scenario of base, adding a driver if it needs one.
func (pr *programRunner) runSource(r *http.Request, x *editorView, base run.Run, request programRequest) (ProgramReply, error) {
	c := pr.phrases[LangOf(r)]
	job := request.job(r, base, exercise.PermitsOf(pr.library, &base))
	if base.Scenario == lockcheck.Scenario && x.base.Scenario != lockcheck.Scenario {
		// The link replays a check, and its faults were timed for the code that was checked. The
		// edited code runs in the page's own scenario instead.
		base = worldFor(pr.library, x.base, job.Permits)
	}
	if request.Fencing != nil {
		base = withFencing(base, *request.Fencing)
	}

	prepared := &drivergen.Result{Program: job.Program}
	var refusal *drivergen.Refusal
	if pr.checks != nil && !pr.library.HasTraffic(&base) {
		result, err := pr.checks.Prepare(r.Context(), job)
		if err == nil {
			prepared = result
		} else if !errors.As(err, &refusal) || refusal.Kind == drivergen.Handler {
			reply := ProgramReply{Source: *request.Source, Driver: describeDriver(c, nil, job.Driver)}
			err = reply.reject(c, err)
			return reply, err
		}
	}

	base.Params = slices.DeleteFunc(slices.Clone(base.Params), run.Param.IsProgram)
	reply, err := pr.play(r.Context(), c, x, pr.withCluster(r.Context(), exercise.WithProgram(base, prepared.Program)))
	reply.Driver = describeDriver(c, prepared, job.Driver)

	// A program for which no driver could be generated runs without one, to show its console
	// output. If it has no lock, an exception is more informative than the refusal.
	if reply.Problem == nil || refusal == nil {
		return reply, err
	}
	if refusal.Kind != drivergen.NoLock || reply.Problem.kind == trace.FailNoWork {
		reply.Console = append(reply.Console, pr.refusalNotes(r, x, job, refusal)...)
		err = reply.reject(c, refusal)
	}
	return reply, err
}

func (pr *programRunner) play(ctx context.Context, c phrase.Catalog, x *editorView, base run.Run) (ProgramReply, error) {
	result, err := exercise.Play(newPlayer(ctx, pr.library, pr.runs), base)
	if err != nil {
		return ProgramReply{}, err
	}

	reply := describeResult(pr.library, c, &result)
	if x.Exercise == nil && base.Scenario != lockcheck.Scenario && !pr.library.HasTraffic(&base) {
		reply.Fencing = fencingSwitch(newPlayer(ctx, pr.library, pr.runs), &result)
		isFault := func(e trace.Event) bool { return e.Kind == trace.Fault }
		reply.Suspect = verdictOf(result.Events) == trace.VerdictBroken && !slices.ContainsFunc(result.Events, isFault)
	}

	if reply.Run == nil {
		return reply, nil
	}
	if len(base.Actions) > 0 {
		base.Actions = nil
		reply.Run.Parent = pr.library.Link(&base)
	}

	// Besides its faults, a search changes the seed and the clients' start times.
	base.Seed = x.base.Seed
	base.Params = slices.DeleteFunc(slices.Clone(base.Params), func(p run.Param) bool {
		return strings.HasSuffix(p.Name, ".start") && !slices.Contains(x.base.Params, p)
	})
	reply.Run.Search = pr.library.Link(&base)
	return reply, nil
}
