package cli

import (
	"path"
	"strings"
	"testing"
)

func TestReleasedRoomMovesOnAndKeepsItsVotes(t *testing.T) {
	dir, rooms := releasedData(t)
	s, open := serveWithoutExpiry(t, dir), rooms["open"]
	at := "/en/room/" + open.Code
	before := s.expect(t, 200, at+"/answers.csv", open.cookie(), "")

	s.expect(t, 403, at+"/move", "", "scene=shop")
	s.expect(t, 409, at+"/move", open.cookie(), "lesson=missing")
	s.expect(t, 204, at+"/move", open.cookie(), "lesson=locks-in-ten-minutes")
	if page := s.expect(t, 200, at, "", ""); !strings.Contains(page, "Which lock do you need?") || strings.Contains(page, "slide-notes") {
		t.Error("a viewer's page lacks the overview's slides, or has the presenter's notes")
	}
	if reply := s.roomCommand(t, open.Code, open.cookie(), `{"n":1,"do":"start-over"}`); reply["ack"] == nil {
		t.Errorf("starting over: %v", reply)
	}
	if after := s.expect(t, 200, at+"/answers.csv", open.cookie(), ""); after != before || strings.Count(after, "\n") < 2 {
		t.Errorf("the votes were\n%s\nand are now\n%s", before, after)
	}
}

func TestClassLeadsItsMembersToItsRoom(t *testing.T) {
	s := serve(t)
	class := createClass(t, s, "title=Locks")
	token := class.join(t, s, "Mei")
	wantRoom := func(want string) {
		t.Helper()
		if got := postJSON[fields](t, s, 200, "/en/classwork/room", "", fields{"token": token})["room"]; got != want {
			t.Errorf("the class leads to %q, want %q", got, want)
		}
	}
	form := "scene=failover&on=true&class=" + class.code
	wantRoom(path.Dir(s.expect(t, 303, "/en/room/open", class.cookie, form)))
	classwork(t, s, 410, "room", fields{"token": class.code + ".stranger"})

	code, owner := s.openLessonRoom(t, "releasing-safely")
	s.expect(t, 409, "/en/room/"+code+"/class", owner, form) // without the class's key
	s.expect(t, 204, "/en/room/"+code+"/class", owner+"; "+class.cookie, form)
	wantRoom(code)
	s.roomCommand(t, code, owner, `{"n":1,"do":"end"}`)
	wantRoom("")
}

func TestPresentingNoSceneAndTooMany(t *testing.T) {
	s := serve(t, "--data", writeProject(t, map[string]string{
		"lessons/plain.en.md": "# Plain notes\n\n## One\n\n- A list\n",
		"lessons/huge.en.md":  "# Huge\n\n" + strings.Repeat("```scene\nscenario: first-lock\ntitle: Again\n```\n\n", 101),
	}))
	if page := s.expect(t, 200, "/en/lesson/plain", "", ""); !strings.Contains(page, `form="room:open"`) {
		t.Error("a lesson without a scene has no Present button")
	}
	code, owner := s.openLessonRoom(t, "plain")
	if page := s.expect(t, 200, "/en/room/"+code+"/drive", owner, ""); !strings.Contains(page, "<li>A list") || strings.Contains(page, `data-room-do="scene"`) {
		t.Error("its room lacks its slide, or lists a scene")
	}
	if page := s.expect(t, 422, "/en/room/open", "", "lesson=huge"); !strings.Contains(page, "at most 100 scenes") {
		t.Error("the page does not name the limit")
	}
}
