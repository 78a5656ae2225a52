package filecheck

import (
	"errors"

	"lockstep/server/internal/checking/lockcheck"
	"lockstep/server/internal/program/bundle"
	"lockstep/server/internal/program/driver"
	"lockstep/sim/trace"
)

// futilePaths returns the calls that can never acquire their lock, with their reports.
//
// A call that fails in a trial may only lack real data. It is at fault if the same driver, with the
// same stand-ins, succeeds once one of the call's own constants has another value.
func (c *checker) futilePaths(files *bundle.Bundle) (paths []*Path, err error) {
	if c.job.Driver != "" || files.Driver() != "" {
		return nil, nil
	}
	for _, zero := range driver.Zeros(files.Files[0].Source) {
		plan, err := c.prepare(zero.As("9", files))
		if isRefusal(err) || concernsProgram(err) {
			continue
		} else if err != nil {
			return nil, err
		}
		for _, result := range plan.Paths {
			raised, err := bundle.Decode(result.Program)
			if err != nil {
				return nil, err
			}
			written := zero.As("0", raised).Program()
			if failure, err := c.failsOnlyAs(written, result.Program); err != nil {
				return nil, err
			} else if failure != nil {
				result.Program = written
				at := lockcheck.Position{File: trace.ProgramFile, Line: zero.Line}
				paths = append(paths, &Path{Result: result, Report: lockcheck.NeverAcquired(at, failure)})
				break
			}
		}
	}
	return paths, nil
}

// failsOnlyAs returns the run in which a lone client of one program gets no lock, if that of the
// other does. Otherwise it returns nil.
func (c *checker) failsOnlyAs(program, other string) (*lockcheck.Solo, error) {
	failure, err := c.playSolo(program)
	if failure == nil || failure.Acquired || failure.Worked {
		return nil, err
	}
	success, err := c.playSolo(other)
	if success == nil || !success.Acquired || !success.Worked {
		return nil, err
	}
	return failure, nil
}

// playSolo returns nil without an error if the program cannot be run, or if no runs are left.
func (c *checker) playSolo(program string) (*lockcheck.Solo, error) {
	if c.runs >= c.budget {
		return nil, nil
	}
	c.runs++
	solo, err := lockcheck.PlaySolo(c.ctx, program, c.player)
	if concernsProgram(err) {
		return nil, nil
	}
	return solo, err
}

func isRefusal(err error) bool { return errors.As(err, new(*driver.Refusal)) }
