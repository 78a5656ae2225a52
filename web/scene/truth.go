package scene

import (
	"lockstep/sim/trace"
	"lockstep/web/truth"
)

// These methods delegate to package truth, so that all pictures judge beliefs alike.

func (d *drawing) usesNode(c *trace.ClientState, j int) bool { return truth.Participates(d.st, c, j) }
func (d *drawing) usedNodeCount(c *trace.ClientState) int    { return truth.Participants(d.st, c) }
func (d *drawing) holds(c *trace.ClientState, i int) bool    { return truth.Holds(d.st, c, i) }
func (d *drawing) counted(c *trace.ClientState, i int) bool  { return truth.Counted(c, i) }
func (d *drawing) holdingNodeCount(c *trace.ClientState) int { return truth.Count(d.st, c) }
func (d *drawing) quorum(c *trace.ClientState) int           { return truth.Need(d.st, c) }
func (d *drawing) beliefIsTrue(c *trace.ClientState) bool    { return truth.Agrees(d.st, c) }
func (d *drawing) neverHeld(c *trace.ClientState) bool       { return truth.NeverHeld(d.st, c) }

func (d *drawing) lockLostAt(c *trace.ClientState) trace.Time { return truth.FalseSince(d.st, c) }
