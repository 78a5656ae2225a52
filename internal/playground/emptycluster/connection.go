package emptycluster

import (
	"strings"

	"lockstep/internal/playground/rediscli"
	"lockstep/sim/trace"
)

// A connection is the state of the console's connection to one node.
type connection struct {
	subscribed    bool
	inTransaction bool
	queued        [][]string
}

// exec updates c after a command, and returns the commands that have run: none if it was refused or
// queued, and the whole transaction for EXEC.
func (c *connection) exec(e *trace.Event) [][]string {
	switch name := strings.ToUpper(e.Cmd[0]); {
	case name == "EXEC" && c.inTransaction:
		queued := c.queued
		*c = connection{}
		if strings.HasPrefix(e.Reply, "[") { // otherwise it was aborted
			return queued
		}
	case rediscli.IsError(e.Reply):
	case name == "DISCARD", name == "RESET", name == "QUIT":
		*c = connection{}
	case c.inTransaction:
		c.queued = append(c.queued, e.Cmd)
	case name == "MULTI":
		c.inTransaction = true
	case strings.HasSuffix(name, "SUBSCRIBE"): // the reply ends with the number of subscriptions
		c.subscribed = !strings.HasSuffix(e.Reply, "(integer) 0]")
	default:
		return [][]string{e.Cmd}
	}
	return nil
}
