package cli

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestReleased64b5267Data(t *testing.T) {
	t.Parallel()
	s := serveReleasedSQLite(t, secondRelease, "profile")
	checkStoredData(t, s, secondRelease, releasedJSON[map[string]storedData](t, secondRelease+"held.json")["sqlite"])
	runs := releasedJSON[[]releasedRun](t, secondRelease+"runs.json")
	checkReleasedLinks(t, s, slices.DeleteFunc(runs, func(r releasedRun) bool { return r.Link == "" }))
	checkReleasedRoutes(t, s, secondRelease)
	page := s.get(t, "en/lesson/week-1-lock-notes")
	for _, part := range []string{"Notes on locks", `id="why-a-ttl"`, "<table", "<del>Release with DEL", `type="checkbox"`, "Longer than the job.", "/media/"} {
		if !strings.Contains(page, part) {
			t.Errorf("the author's lesson lacks %s", part)
		}
	}
}

func TestReleased64b5267Commands(t *testing.T) {
	t.Parallel()
	dir := releasedCopy(t, secondRelease)
	checkReleasedRuns(t, secondRelease, dir)
	type search struct {
		Args []string
		Exit int
		JSON map[string]any
	}
	for _, want := range releasedJSON[[]search](t, secondRelease+"explore.json") {
		_, got := releasedOutput(t, dir, "explore", want.Args, want.Exit)
		for key, value := range want.JSON { // compare types, since a search may find a different failure
			if fmt.Sprintf("%T", got[key]) != fmt.Sprintf("%T", value) || key == "found" && got[key] != value {
				t.Errorf("explore %q: %s is %v, and was %v", want.Args, key, got[key], value)
			}
		}
	}
}
