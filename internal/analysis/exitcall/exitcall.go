// Package exitcall recognizes a program's call of process.exit. The browser needs it without the
// regular expressions of package diagnosis.
package exitcall

import (
	"strings"

	"lockstep/sim/trace"
)

// Ended reports whether a program failed by exiting with an error status, which a trace records
// as an exception.
func Ended(failure *trace.Event) bool {
	return failure.What == trace.FailException && strings.HasPrefix(failure.Detail, "process.exit(")
}
