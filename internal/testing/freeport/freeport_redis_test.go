//go:build redis

package freeport_test

import (
	"net"
	"strings"
	"testing"

	"lockstep/internal/testing/freeport"
	"lockstep/server/real"
	"lockstep/server/real/realtest"
)

func TestATakenBusPortIsChosenAgain(t *testing.T) {
	var taken string
	node, bus, err := freeport.Start(func(port string) (*real.Process, error) {
		if taken == "" {
			rival, err := net.Listen("tcp", "127.0.0.1:"+port)
			if err != nil {
				return nil, err
			}
			t.Cleanup(func() { rival.Close() })
			taken = port
		}
		return real.Server(t.Context(), real.Settings{Config: []string{"cluster-enabled", "yes", "cluster-port", port}})
	})
	realtest.Must(t, err)
	defer node.Kill()
	if nodes := realtest.Dial(t, node.Addr()).Ask("CLUSTER NODES"); bus == taken || !strings.Contains(nodes, "@"+bus) {
		t.Errorf("port %s was taken, and Start returned %s for the node %s", taken, bus, nodes)
	}
}
