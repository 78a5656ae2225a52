//go:build redis

package cli

import "testing"

func TestReleased64b5267Redis(t *testing.T) {
	t.Parallel()
	s := serveReleasedRedis(t, secondRelease)
	checkStoredData(t, s, secondRelease, releasedJSON[map[string]storedData](t, secondRelease+"held.json")["redis"])
}
