package diagnosis

import (
	"strings"

	"lockstep/sim/trace"
)

// CalledExit reports whether a program failed by exiting with an error status, which a trace records
// as an exception.
func CalledExit(failure *trace.Event) bool {
	return failure.What == trace.FailException && strings.HasPrefix(failure.Detail, "process.exit(")
}
