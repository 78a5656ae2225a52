package scenario

import (
	"slices"

	"lockstep/sim/lock"
	"lockstep/sim/run"
	"lockstep/sim/strictyaml"
	"lockstep/sim/trace"
	"lockstep/sim/world"
)

// readRepeat reads how a client repeats its jobs. v is zero for a client that works once.
func readRepeat(v strictyaml.Value, c *world.Client, jobs []lock.Job) error {
	if v.IsZero() {
		return nil
	}
	err := v.Fields(map[string]strictyaml.Reader{
		"after": strictyaml.Into(&c.RepeatAfter, durationIn(trace.Millisecond, run.TimeLimit)),
		"until": strictyaml.Into(&c.RepeatUntil, parseTime),
	}, "after", "until")
	switch {
	case err != nil:
		return err
	case c.RepeatUntil <= c.Start:
		return v.Errorf("until must be later than the client's start at %v", trace.Duration(c.Start))
	case slices.ContainsFunc(jobs, func(job lock.Job) bool { return job.Kind == trace.ResourceCron }):
		return v.Errorf("a client runs only one tick of a cron resource; remove repeat, and add a client for each tick")
	}
	return nil
}
