//go:build redis && unix

package cli

import (
	"syscall"
	"testing"

	"lockstep/server/real/realtest"
)

// A write to a closed socket raises SIGPIPE, for example when a viewer leaves.
func TestDemoSurvivesSIGPIPE(t *testing.T) {
	for _, name := range []string{"failover", "redlock"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := startLockstepWith(t, []string{"demo", name})
			p.readUntil("127.0.0.1:")
			realtest.Must(t, p.cmd.Process.Signal(syscall.SIGPIPE))
			p.readUntil("")
			p.wantExit(exitOK)
		})
	}
}
