package releasetest

import "testing"

func TestReleasedDadbb33Data(t *testing.T) {
	t.Parallel()
	checkOwnedRooms(t, checkFiles(t, "dadbb33"), "dadbb33", "sqlite")
}

// checkOwnedRooms opens each room of one store with its owner's cookie.
func checkOwnedRooms(t *testing.T, s *testServer, release, store string) {
	rooms := releasedJSON[map[string][]struct{ Code, Cookie, Shows string }](t, release+"/rooms.json")[store]
	if len(rooms) == 0 {
		t.Fatalf("the fixture has no rooms on %s", store)
	}
	for _, room := range rooms {
		wantContains(t, s.PresenterPage(t, room.Code, room.Cookie), room.Shows)
	}
}
