//go:build long

package classpages

import (
	"testing"

	"lockstep/lessons"
	"lockstep/server/classroom/room"
	"lockstep/server/runs"
	"lockstep/server/runs/editions"
	"lockstep/server/site"
	"lockstep/sim/scenario"
)

// editionsOf554cbdc lists the scenarios whose programs have been reworded since that release.
var editionsOf554cbdc = map[string]uint32{
	"stampede": 0xa8e4a376, "stampede-soft": 0x8edf1ba9, "stampede-xfetch": 0x768b8750, "cache-penetration": 0x3d2a1562,
	"retry-storm": 0xf8e17a0f, "crashed-writer": 0xed6e155e, "stale-set": 0x0b714825, "two-writers": 0xb9d9f191,
	"missed-messages": 0x3cc121f0, "order-queue": 0xa9b636b4, "redelivered-order": 0x0a1404b0, "limiter-crash": 0x1564f34d,
	"steady-calls": 0x1ab0766a, "window-boundary": 0xc15616e3, "slow-commit": 0x3ebc40d4, "slow-waiters": 0x4a1ad6b8,
}

func TestStoredRoomKeepsFiguresWhoseProgramsWereReworded(t *testing.T) {
	c := newCourseRooms(t).site.config
	library, err := scenario.Open(lessons.FS)
	if err != nil {
		t.Fatal(err)
	}
	editions.Attach(library)
	pool := runs.NewLibraryPool(1, 1<<24, library)
	defer pool.Close(t.Context())
	c.Runs = pool
	content := newRoomContent(&c, buildSite(t, c).shared)
	for _, slug := range []string{"cache-aside", "write-through", "cache-stampede", "thundering-herds", "streams", "rate-limiting"} {
		l, _ := c.Course.Lesson("en", slug)
		for _, scene := range site.PlayedLesson(c.Log, l).Scenes {
			stored := scene.Run
			stored.Edition = editionsOf554cbdc[stored.Scenario]
			if _, got := content.sceneIn("en", &room.Scene{Lesson: slug, Of: scene.ID, Run: c.Library.Link(&stored)}); got != scene {
				t.Errorf("%s: a stored room has lost the figure %s", slug, scene.ID)
			}
		}
	}
}
