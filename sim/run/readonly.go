package run

import (
	"slices"
	"strings"

	"lockstep/sim/redis/resp"
	"lockstep/sim/trace"
)

// ReadOnly reports whether the action is a console command that changes nothing:
// a read, an unknown command or one with the wrong number of arguments. A learner can therefore
// type GET lock, or mistype a command, without using up one of a challenge's actions.
func (a *Action) ReadOnly() bool {
	if a.Verb != Command || len(a.Args) == 0 {
		return false
	}
	if trace.IsFailoverCommand(a.Args) { // no node knows it, but a sentinel does
		return false
	}
	name := resp.Name(a.Args)
	if strings.Contains(name, " ") { // several words in one argument are not classified
		return false
	}
	return slices.Contains(readCommands, name) || !isValidCommand(name, len(a.Args))
}

// Interventions returns the number of actions that count toward a challenge's limit:
// all but the read-only ones.
func (r *Run) Interventions() (n int) {
	for i := range r.Actions {
		if !r.Actions[i].ReadOnly() {
			n++
		}
	}
	return n
}
