package releasetest

import "testing"

func TestReleasedD4955e4Data(t *testing.T) {
	t.Parallel()
	s := checkFiles(t, "d4955e4", "profile", "roster")
	held := releasedJSON[storedData](t, "d4955e4/held.json")
	held.Class.expectRows(t, s, held.Class.CSV)
	checkSyncedProfile(t, s, held.Token, releasedJSON[progressEntries](t, "d4955e4/lockstep-progress.json"))

	room := releasedJSON[struct{ Room struct{ Code, Cookie string } }](t, "d4955e4/held.json").Room
	wantContains(t, s.PresenterPage(t, room.Code, room.Cookie), `data-key="choose-ttl~list"`, `data-key="failover-ttl~list"`, `data-key="your-lock~list"`)
}

func TestReleasedD4955e4Commands(t *testing.T) {
	t.Parallel()
	dir := releasedCopy(t, "d4955e4")
	for _, c := range releasedJSON[[]releasedCheck](t, "d4955e4/checks.json") {
		c.repeat(t, dir)
	}
}
