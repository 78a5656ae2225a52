//go:build redis

package cli

import "testing"

func TestReleased9c785f0Redis(t *testing.T) {
	t.Parallel()
	held := releasedJSON[thirdReleaseData](t, thirdRelease+"held.json")
	checkThirdReleaseData(t, serveReleasedRedis(t, thirdRelease), held.Redis, held.Challenge)
}
