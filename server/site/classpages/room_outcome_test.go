package classpages

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/server/classroom/room"
	"lockstep/server/classroom/roomserver"
	"lockstep/server/connections/clientaddr"
	"lockstep/server/live/livepage"
)

// A polledRoom has every feature, and presents the talk week-3.
type polledRoom struct {
	roomSite
	code  string
	owner *http.Cookie
}

func newPolledRoom(t *testing.T) polledRoom {
	c := withClasses(t, newTalkRooms(t).site.config)
	c.Demos = livepage.NewHost(c.Rooms.(*roomserver.Rooms), new(countingLauncher))
	s := roomSite{t, buildSite(t, c)}
	code, owner := s.open(url.Values{"talk": {"week-3"}})
	return polledRoom{s, code, owner}
}

func (p polledRoom) inspect(f func(*room.Room, time.Time)) {
	p.t.Helper()
	found, err := p.site.config.Rooms.Find(httptest.NewRequest("GET", "/", nil), p.code)
	if err != nil {
		p.t.Fatal(err)
	}
	if err := found.Inspect(p.t.Context(), f); err != nil {
		p.t.Fatal(err)
	}
}

func (p polledRoom) command(commands ...room.Command) {
	p.t.Helper()
	p.inspect(func(r *room.Room, now time.Time) {
		for _, c := range commands {
			if _, err := r.Do(now, room.Participant{Owner: true}, &c); err != nil {
				p.t.Errorf("%s: %v", c.Do, err)
			}
		}
	})
}

var askGraded = room.Command{Do: "poll-ask", Predict: "w/why"}

func TestNoRouteOfARoomGivesAwayAnOpenPoll(t *testing.T) {
	// Before you add a route here, make sure that it cannot show the run's outcome or the poll's answer.
	needed := []string{"", "/screen", "/drive", "/claim", "/score", "/task", "/live/{action}"}

	p := newPolledRoom(t)
	p.command(askGraded)
	refused := 0
	for _, pattern := range p.site.routes() {
		_, route, inRoom := strings.Cut(pattern, "/room/{code}")
		if !inRoom || route == "/ws" { // package room tests what the socket sends
			continue
		}

		method, path, _ := strings.Cut(pattern, " ")
		path = strings.NewReplacer("{code}", p.code, "{action}", "frame").Replace(path)
		response := p.do(method, path, nil, clientaddr.NewPersonCookie(false))
		body := readBody(t, response)

		message := p.site.config.Phrases[strings.Split(path, "/")[1]].Say("room.outcome.hidden")
		isRefused := response.StatusCode == http.StatusForbidden && strings.Contains(body, message)
		if want := !slices.Contains(needed, route); isRefused != want {
			t.Errorf("%s is refused: %t, want %t", pattern, isRefused, want)
		}
		if isRefused {
			refused++
		}
		for _, secret := range []string{"Wrong.", "Spoken"} {
			if strings.Contains(body, secret) {
				t.Errorf("%s has %s", pattern, secret)
			}
		}
	}
	if refused == 0 {
		t.Error("no route was found")
	}
}

func TestTheRunOfARoomOpensWhenExploreDoes(t *testing.T) {
	closeVote := room.Command{Do: "poll-close"}
	for _, c := range []struct {
		name     string
		commands []room.Command
		byOwner  bool
		want     int
	}{
		{"no poll", nil, false, http.StatusSeeOther},
		{"an opinion poll", []room.Command{{Do: "poll-ask", Predict: "w/runs"}}, false, http.StatusSeeOther},
		{"an open poll", []room.Command{askGraded}, false, http.StatusForbidden},
		{"an open poll, for its presenter", []room.Command{askGraded}, true, http.StatusSeeOther},
		{"voting has ended", []room.Command{askGraded, closeVote}, false, http.StatusForbidden},
		{"the answer is revealed", []room.Command{askGraded, closeVote, {Do: "poll-reveal", On: true}}, false, http.StatusSeeOther},
		{"the poll is closed", []room.Command{askGraded, {Do: "poll-end"}}, false, http.StatusSeeOther},
		{"the room has ended", []room.Command{askGraded, {Do: "end"}}, false, http.StatusSeeOther},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := newPolledRoom(t)
			p.command(c.commands...)
			cookie := clientaddr.NewPersonCookie(false)
			if c.byOwner {
				cookie = p.owner
			}
			if got := p.do("GET", "/en/room/"+p.code+"/run?scene=1", nil, cookie).StatusCode; got != c.want {
				t.Errorf("status %d, want %d", got, c.want)
			}
		})
	}
}
