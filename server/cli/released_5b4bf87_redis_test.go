//go:build redis

package cli

import "testing"

func TestReleased5b4bf87Redis(t *testing.T) {
	t.Parallel()
	held := releasedJSON[eighthReleaseData](t, eighthRelease+"held.json")
	s := serveReleasedRedis(t, eighthRelease)
	held.Talk["redis"].checkTalk(t, s)
	held.Ballot["redis"].checkBallot(t, s)
}
