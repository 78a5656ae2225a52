package cli

import (
	"fmt"

	"lockstep/server/course/demolist"
	"lockstep/sim/trace"
)

// demoCommand groups the demos, which run on the installed Redis or else on a simulated one.
type demoCommand struct {
	List     demoListCommand `cmd:"" default:"withargs" hidden:"" help:"List the demos."`
	Failover failoverCommand `cmd:"" help:"Lose a lock in a Sentinel failover. Starts redis-server or valkey-server locally, or simulates Redis if neither is installed."`
	Redlock  redlockCommand  `cmd:"" help:"Reject a stale write with a fencing token, using Redlock on five local Redis nodes."`

	RedlockCrash redlockCrashCommand `cmd:"" help:"Keep a lock through a crash, using Redlock on five local Redis nodes."`
}

type demoListCommand struct {
	Lang string `placeholder:"en|ms|zh" default:"en" help:"Language of the list."`

	dataFlag `embed:""`
}

// Run lists the demos.
func (c *demoListCommand) Run(env *environment) error {
	phrases, err := c.phrases(env.stderr, c.Lang)
	if err != nil {
		return err
	}

	for _, d := range []struct{ name, title, summary string }{
		{"failover", "room.demo.name.failover", "demo.failover.summary"},
		{"redlock", "room.demo.name.redlock", "livepage.intro.redlock"},
		{"redlock-crash", "room.demo.name.redlock-crash", "livepage.intro.redlock-crash"},
	} {
		fmt.Fprintf(env.stdout, "%s\n    %s\n    %s\n", d.name, escape(phrases.Say(d.title)), escape(phrases.Say(d.summary)))
	}
	return nil
}

type failoverCommand struct {
	Linked bool `help:"Keep replication working, so the lock survives the failover."`

	Wait    bool `xor:"change" help:"Confirm each lock with WAIT, so nothing is oversold and nothing is sold."`
	Fencing bool `xor:"change" help:"Check fencing tokens, so the stale write is rejected."`
	Planned bool `xor:"change" help:"Send SENTINEL FAILOVER instead of killing the primary, so both primaries grant the lock."`

	labFlags `embed:""`
}

// presenterTTL is a lock TTL that leaves a presenter time to talk between steps.
const presenterTTL = 10 * trace.Minute

// change returns the variant that the flags choose.
func (c *failoverCommand) change() demolist.Change {
	switch {
	case c.Wait:
		return demolist.Wait
	case c.Fencing:
		return demolist.Fencing
	case c.Planned:
		return demolist.Planned
	}
	return demolist.Unchanged
}

// Run runs the failover demo in the terminal or on a page.
func (c *failoverCommand) Run(env *environment) error {
	run, err := c.prepare(env, "failover")
	if err != nil {
		return err
	}

	run.config.Linked = c.Linked
	run.change = c.change()

	// A pause invites the presenter to intervene, and the lab does not see every change of a setting.
	run.compares = run.change == demolist.Unchanged && !run.config.Simulated && !c.Pause
	return run.perform(run.config.FailoverLab)
}
