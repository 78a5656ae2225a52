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
	var addrs []string
	for _, addr := range startServers(t, 3) {
		node := startProxy(t, "tcp", addr, func(request string) []string {
			if strings.Contains(request, "hello") {
				time.Sleep(60 * time.Millisecond)
			}
			return nil
		})
		addrs = append(addrs, node.addr())
	}
	must(t, redlock.Run(t.Context(), addrs, func(context.Context) error { return nil }))
}
