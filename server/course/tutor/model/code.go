package model

import (
	"context"
	"errors"
	"strings"

	"lockstep/server/course/exercise"
	"lockstep/server/course/tutor"
	"lockstep/sim/causality"
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// compileScenario is any scenario that takes a program.
const compileScenario = "first-lock"

// checkCode makes the page's code and run fit for the model, and returns why the code does not run, or "".
// It removes code that does not compile, whose strings cannot be told from its names. A compiler's message can
// quote the code, so the result has only the error's kind and line.
func (s Site) checkCode(ctx context.Context, req *request, page *tutor.Context) (problem string) {
	if page.Code == "" {
		return ""
	}
	err := s.runEditedCode(ctx, req, page)
	if compileErr := s.compile(ctx, page.Code); compileErr != nil {
		req.OtherCode = append(req.OtherCode, page.Code)
		page.Code = ""
		return "The code is withheld, because it does not compile" + kindAndLine(compileErr)
	}
	if err != nil {
		return "The code does not run" + kindAndLine(err)
	}
	return ""
}

func kindAndLine(err error) string {
	failed, isInProgram := errors.AsType[*run.ProgramError](err)
	switch {
	case !isInProgram:
		return "."
	case failed.Line == 0:
		return ": " + failed.Kind + " error."
	}
	return ": " + failed.Kind + " error at line " + trace.SourceLine(failed.File, failed.Line) + "."
}

// compile returns why code does not compile. Only a worker may compile a user's code, so it plays a run that
// ends at its first statement. The export makes the code a module, in which <!-- starts no comment.
func (s Site) compile(ctx context.Context, code string) error {
	if rest, hasShebang := strings.CutPrefix(code, "#!"); hasShebang {
		code = "//" + rest
	}
	probe := exercise.WithProgram(run.Run{Scenario: compileScenario}, "export {}; throw 0; "+code)
	if _, err := s.Runs.Trace(ctx, s.Library.Link(&probe)); err != nil {
		return s.hideInternal(err)
	}
	return nil
}

// runEditedCode replaces the page's run if the learner has edited the code since running
// it, so that events and experiments match the code that the model reads.
func (s Site) runEditedCode(ctx context.Context, req *request, page *tutor.Context) error {
	if page.Run == nil || page.Code == page.Run.Program() {
		return nil
	}
	req.edited = page.Check != nil
	edited := exercise.WithProgram(*page.Run, page.Code)

	// The old run no longer applies, even if the new code does not run.
	page.Run = nil
	page.Events = nil
	page.Selected = nil

	played, err := s.Runs.Trace(ctx, s.Library.Link(&edited))
	if err != nil {
		return s.hideInternal(err)
	}
	page.Run = &edited
	page.Events = causality.Pointers(played.Events)
	return nil
}
