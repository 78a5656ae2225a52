package socket

import (
	"context"
	"errors"
	"fmt"

	"lockstep/server/mistake"
	"lockstep/server/runs"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/web/wire"
)

var (
	// errBusy means that a trace does not fit in the memory budget, or that a tap has waited too long.
	errBusy = errors.New("socket: too much data in flight")

	// errVerdict means that computing a verdict or comparison panicked.
	errVerdict = errors.New("socket: verdict computation failed")
)

func simulationError(err error) error { return fmt.Errorf("socket: simulation failed: %w", err) }

// sendError reports a failed request to the client, unless the request was canceled.
func (c *conn) sendError(ctx context.Context, id uint64, lang string, err error) {
	if ctx.Err() != nil {
		return
	}
	p := c.problemFor(lang, err)
	p.ID = id
	c.sendProblem(ctx, p)
}

// problemFor converts an error to a message for the user. Errors in a run's parameters are
// translated here, because only the server has those phrases.
func (c *conn) problemFor(lang string, err error) (p wire.Problem) {
	var input *scenario.InputError
	var program *run.ProgramError
	switch {
	case errors.Is(err, errBusy):
		p.Reason, p.Text = wire.ReasonBusy, "The server is busy with large runs. Try again in a moment."
	case errors.As(err, &input) && errors.Is(err, scenario.ErrOutdated):
		p.Reason, p.Text = wire.ReasonEngine, input.Error()
	case errors.As(err, &input) && errors.Is(err, scenario.ErrUnknown):
		p.Reason, p.Text = wire.ReasonScenario, input.Error()
	case errors.As(err, &input):
		_, phrases := c.hub.analyzer.Load().catalog(lang)
		p.Reason, p.Text = wire.ReasonInput, mistake.Say(phrases, input)
	case errors.As(err, &program):
		_, phrases := c.hub.analyzer.Load().catalog(lang)
		p.Reason, p.Text = wire.ReasonInput, mistake.Program(phrases, program)
	case errors.Is(err, run.ErrVersion):
		p.Reason, p.Text = wire.ReasonVersion, "This link was created by an incompatible version of Lockstep."
	case errors.Is(err, run.ErrLink):
		p.Reason, p.Text = wire.ReasonLink, "This link is damaged. Check that you copied all of it."
	case errors.Is(err, runs.ErrClosed):
		p.Reason, p.Text = wire.ReasonStopping, stoppingText
	case errors.Is(err, errVerdict):
		c.hub.log.Error("socket: cannot compute verdict", "err", err)
		p.Reason, p.Text = wire.ReasonFault, "The server could not compute a verdict for this run. This is a bug in Lockstep; see the server log."
	default:
		c.hub.log.Error("socket: simulation failed", "err", err)
		p.Reason, p.Text = wire.ReasonFault, "The server could not simulate this run. This is a bug in Lockstep; see the server log."
	}
	return p
}
