package cli

import (
	"context"

	"lockstep/server/course/demolist"
	"lockstep/server/live/demo"
	"lockstep/sim/trace"
)

type redlockCommand struct {
	Ttl       string `placeholder:"8s" help:"TTL of the lock: 1s to 10m with --web (default 8s), otherwise 1s to 20s (default 5s)."`
	NoFencing bool   `help:"Use no fencing tokens, so the stale write is accepted."`

	labFlags `embed:""`
}

// redlockPageTTL is the default TTL of the Redlock demo on a page.
const redlockPageTTL = 8 * trace.Second

// Run starts the Redlock demo.
func (c *redlockCommand) Run(env *environment) error {
	ttl, err := c.lockTTL()
	if err != nil {
		return err
	}
	run, err := c.prepare(env, "redlock")
	if err != nil {
		return err
	}

	run.config.Lease = ttl
	return run.perform(func(ctx context.Context, _ demolist.Change, onEvent func(*trace.Event)) (*demo.Lab, error) {
		return run.config.RedlockLab(ctx, !c.NoFencing, onEvent)
	})
}

// lockTTL returns the value of --ttl. Its default and its limit are higher on a page.
func (c *redlockCommand) lockTTL() (trace.Duration, error) {
	defaultTTL, maxTTL := 5*trace.Second, 20*trace.Second
	if c.wantsPage() {
		defaultTTL, maxTTL = redlockPageTTL, presenterTTL
	}
	if c.Ttl == "" {
		return defaultTTL, nil
	}

	ttl, err := trace.ParseDuration(c.Ttl)
	if err != nil || ttl < trace.Second || ttl > maxTTL {
		return 0, usagef("--ttl: %q: expected a duration from 1s to %s", c.Ttl, maxTTL)
	}
	return ttl, nil
}

type redlockCrashCommand struct {
	labFlags `embed:""`
}

// Run starts the demo in which Redlock survives a crash.
func (c *redlockCrashCommand) Run(env *environment) error {
	run, err := c.prepare(env, "redlock-crash")
	if err != nil {
		return err
	}

	return run.perform(func(ctx context.Context, _ demolist.Change, onEvent func(*trace.Event)) (*demo.Lab, error) {
		return run.config.CrashLab(ctx, onEvent)
	})
}
