package code_test

import (
	"context"
	"errors"
	"os"
	"testing"
	"time"

	"lockstep/internal/testenv"
	lease "lockstep/lessons/code/how-long"
	wait "lockstep/lessons/code/one-node-is-not-enough"
	lock "lockstep/lessons/code/the-first-lock"
	"lockstep/server/real"
	"lockstep/server/real/realtest"
)

func TestAcquireGivesUpOnAFrozenServer(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for name, run := range map[string]func(context.Context, string, func(context.Context) error) error{
		"lesson 2": lock.Run, "lesson 4": lease.Run, "lesson 6": wait.Run,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			server := realtest.Server(t, real.Settings{})
			must(t, server.Pause())
			// A client without its own deadline is still waiting when the paused server
			// resumes.
			wake := time.AfterFunc(4500*time.Millisecond, func() { server.Resume() })
			defer wake.Stop()
			defer server.Kill()
			err := run(t.Context(), server.Addr(), func(context.Context) error { return nil })
			if !errors.Is(err, context.DeadlineExceeded) && !errors.Is(err, os.ErrDeadlineExceeded) {
				t.Errorf("got %v, want a timeout", err)
			}
		})
	}
}

func TestFrozenServerInJavaScript(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	runNode(t, "frozen.test.mjs", startServers(t, 1)...)
}
