package lockcheck

import (
	"cmp"
	"context"
	"slices"

	"lockstep/server/checker/requirements"
	"lockstep/server/javascript/coverage"
	"lockstep/sim/filter"
	"lockstep/sim/trace"
)

// Solo describes a run of one client that finds the lock free.
type Solo struct {
	Acquired bool // it created a lock's key
	Worked   bool
	Ran      []coverage.Place
	Replay   Replay
}

func soloPlan() plan {
	return plan{cluster: cluster{nodes: 5}, roles: []role{{id: clientA}}, until: trace.Time(soloTimes[0])}
}

// PlaySolo plays one such run. Its errors are those of [Check].
func PlaySolo(ctx context.Context, program string, player Player) (*Solo, error) {
	c := newChecker(ctx, program, Options{Coverage: true}, player)
	if err := c.requestCoverage(); err != nil {
		return nil, err
	}
	h := c.play(soloPlan())
	if err := cmp.Or(c.err, c.firstOverrun()); err != nil {
		return nil, err
	}
	solo := &Solo{Acquired: slices.ContainsFunc(h.commands, (*command).acquired), Ran: c.evidence.Ran, Replay: h.replay(h.end)}
	if s := h.section(clientA); s != nil {
		solo.Worked, solo.Replay = true, h.replay(s.enter)
	}
	return solo, nil
}

// LocateBypass plays a program that acquires its lock, and a variant that works without it. It returns the
// branch at which they part: the last that only the program takes on its way to the lock, such as
// if (redis), or else the first that only the variant takes. The position is zero if there is none.
func LocateBypass(ctx context.Context, program, variant string, player Player) (Position, error) {
	usual, err := branchesToLock(ctx, program, player)
	if err != nil {
		return Position{}, err
	}
	bypassing, err := branchesToLock(ctx, variant, player)
	if err != nil {
		return Position{}, err
	}

	for _, place := range slices.Backward(usual) {
		if !slices.Contains(bypassing, place) {
			return Position{place.File, place.Line}, nil
		}
	}
	for _, place := range bypassing {
		if !slices.Contains(usual, place) {
			return Position{place.File, place.Line}, nil
		}
	}
	return Position{}, nil
}

// branchesToLock returns the branches that a lone client takes before it asks for the lock or, if it
// never does, before its work. It leaves out those on the line of the request.
func branchesToLock(ctx context.Context, program string, player Player) ([]coverage.Place, error) {
	marked, err := coverage.Request{Mode: coverage.Branches}.Program(program)
	if err != nil {
		return nil, err
	}
	c := newChecker(ctx, program, Options{}, player)
	h := c.playRun(c.compile(soloPlan()), marked, soloPlan())
	s := h.section(clientA)
	if s == nil {
		return nil, c.err
	}

	end := s.enter
	var request Position
	if grant := filter.First(h.commands, (*command).acquired); grant != nil {
		end = grant.sent
		request = grant.pos
	}
	var taken []coverage.Place
	for _, mark := range h.marks {
		if mark.Before <= end.seq && (Position{mark.File, mark.Line}) != request {
			taken = append(taken, mark.Place)
		}
	}
	return taken, c.err
}

// NeverAcquired returns the report on a call that fails on a free lock, because of its constant arguments
// or because it misreads the grant.
func NeverAcquired(at Position, solo *Solo) *Report {
	kind := "constants"
	if solo.Acquired {
		kind = "granted"
	}
	r := &Report{Stopped: true, Findings: []Finding{fail(requirements.NeverAcquires, kind, at, solo.Replay.finite(true)).reported()}}
	for _, id := range requirements.All {
		r.NotChecked = append(r.NotChecked, *causedBy(id, requirements.NeverAcquires).skipped)
	}
	return r
}
