//go:build redis

package redisstore

import (
	"testing"

	"lockstep/server/internal/classroom/roster/rostertest"
	"lockstep/server/internal/redisconn/redistest"
)

func TestRosterContract(t *testing.T) {
	rostertest.Run(t, Rosters(redistest.Start(t).Client(t)))
}
