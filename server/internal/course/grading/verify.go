package grading

import (
	"cmp"
	"fmt"

	"lockstep/server/lesson"
	"lockstep/sim/run"
)

// Verify runs the programs of a lesson block, if it has any. A sample must run, a solution
// must pass and a starter must fail. For a scene, it plays every position of the control.
func Verify(play Player, b lesson.Block) error {
	switch part := b.Part.(type) {
	case *lesson.Code:
		return verifySample(play, part.Program)
	case *lesson.Scene:
		return part.VerifyControl(play)
	case *lesson.Exercise:
		return verifyExercise(play, part)
	}
	return nil
}

func verifySample(play Player, p *lesson.Program) error {
	if p == nil {
		return nil
	}
	result, err := Play(play, WithProgram(p.Run, p.Source))
	if result.Problem != nil {
		return fmt.Errorf("%s fails with its driver: %s", p.File, problemText(result.Problem))
	}
	return err
}

func verifyExercise(play Player, x *lesson.Exercise) error {
	results, err := Grade(play, x.Checks, x.Solution)
	if err != nil {
		return err
	}
	if i := FirstFailure(results); i >= 0 {
		if p := results[i].Problem; p != nil {
			return fmt.Errorf("the solution fails check %d: %s", i+1, problemText(p))
		}
		return fmt.Errorf("the solution fails check %d: it does not meet the goal %s", i+1, x.Checks[i].Goal)
	}
	for i, check := range x.Checks {
		if check.Sweep != nil && results[i].Swept == 0 {
			return fmt.Errorf("the sweep of check %d finds no command of the solution to inject a fault at; change its clients or faults", i+1)
		}
	}
	results, err = Grade(play, x.Checks, x.Starter)
	if err == nil && FirstFailure(results) < 0 {
		return fmt.Errorf("the starter code of %s already passes every check; add a check that it fails", x.ID)
	}
	return err
}

func problemText(p *Problem) string {
	return (&run.ProgramError{Line: p.Line, Message: cmp.Or(p.Message, p.Kind)}).Error()
}
