//go:build samples && unix

package code_test

import (
	"context"
	"strings"
	"testing"
	"time"

	redlock "lockstep/lessons/code/redlock-in-five-steps"
)

// go-redis discards a connection whose handshake times out, so retries alone would never succeed.
func TestRedlockConnectsBeforeItsTimeoutApplies(t *testing.T) {
	t.Parallel()
	node := startProxy(t, "tcp", startServers(t, 1)[0], func(request string) []string {
		if strings.Contains(request, "hello") {
			time.Sleep(60 * time.Millisecond)
		}
		return nil
	})
	must(t, redlock.Run(t.Context(), []string{node.addr()}, func(context.Context) error { return nil }))
}
