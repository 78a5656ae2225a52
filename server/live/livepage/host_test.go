package livepage

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"lockstep/server/classroom/room"
	"lockstep/server/classroom/roomserver"
	"lockstep/server/connections/clientaddr"
	"lockstep/server/course/demolist"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/web/text/phrase"
)

// fakeLauncher counts the systems that are running.
type fakeLauncher struct {
	running atomic.Int32
	err     error
}

func (*fakeLauncher) Simulates() bool { return false }

func (l *fakeLauncher) Launch(context.Context, *scenario.Library, demolist.Demo) (Source, func(), error) {
	if l.err != nil {
		return Source{}, nil, l.err
	}
	l.running.Add(1)
	return Source{Feed: started(NewFeed()), Kind: Sandbox, Inject: func(run.Action) error { return nil }}, func() { l.running.Add(-1) }, nil
}

type testHost struct {
	*Host
	t        *testing.T
	launcher *fakeLauncher
}

// withHost runs a test in virtual time.
func withHost(t *testing.T, test func(h testHost)) {
	synctest.Test(t, func(t *testing.T) {
		all, err := roomserver.New(roomserver.Config{Pushes: noPushes{}, Limits: roomserver.DefaultLimits(), Log: slog.New(slog.DiscardHandler)})
		must(t, err)
		launcher := new(fakeLauncher)
		h := testHost{NewHost(all, launcher), t, launcher}
		test(h)
		h.Close()
		h.wantRunning(0)
		must(t, all.Shutdown(context.Background()))
		time.Sleep(time.Second) // the broadcast may be between two frames
	})
}

func (h testHost) openRoom() (room.Code, room.Key) {
	scenes := []room.Scene{{Slug: "redlock", Run: (&run.Run{Scenario: "redlock"}).Link()}}
	opened, key, err := h.rooms.Open(new(http.Request), "en", scenes, nil)
	must(h.t, err)
	return opened.Code(), key
}

func (h testHost) start(code room.Code) error {
	return h.Start(Request{Room: code, Catalogs: map[string]phrase.Catalog{}})
}

func (h testHost) wantRunning(n int32) {
	h.t.Helper()
	if got := h.launcher.running.Load(); got != n {
		h.t.Errorf("%d demos are running, want %d", got, n)
	}
}

func (h testHost) shows(code room.Code) (demo bool) {
	r, err := h.rooms.Find(new(http.Request), string(code))
	must(h.t, err)
	must(h.t, r.Inspect(context.Background(), func(state *room.Room, _ time.Time) { demo = state.Demo() != nil }))
	return demo
}

func TestHostRunsOneDemoAtATime(t *testing.T) {
	withHost(t, func(h testHost) {
		first, _ := h.openRoom()
		second, _ := h.openRoom()
		must(h.t, h.start(first))
		must(h.t, h.start(first)) // replaces it
		h.Stop(second)
		if err := h.start(second); !errors.Is(err, ErrBusy) || !h.shows(first) || h.shows(second) {
			h.t.Errorf("starting a demo in a second room: %v", err)
		}
		h.wantRunning(1)
		h.Stop(first)
		h.wantRunning(0)
		must(h.t, h.start(second))
		if h.shows(first) || !h.shows(second) {
			h.t.Error("the demo did not move to the second room")
		}
		h.Close()
		if h.start(second) == nil {
			h.t.Error("a closed host started a demo")
		}
	})
}

func TestAbandonedRoomEndsItsDemo(t *testing.T) {
	withHost(t, func(h testHost) {
		code, _ := h.openRoom()
		must(h.t, h.start(code))
		time.Sleep(20 * time.Second)
		h.wantRunning(1)
		time.Sleep(20 * time.Second)
		h.wantRunning(0)
		if h.shows(code) {
			h.t.Error("the room still shows the demo")
		}
	})
}

func TestFailedStartLeavesNothingBehind(t *testing.T) {
	withHost(t, func(h testHost) {
		code, _ := h.openRoom()
		if err := h.start("222222"); !errors.Is(err, roomserver.ErrNoRoom) {
			h.t.Errorf("starting in a room that does not exist: %v", err)
		}
		h.launcher.err = errors.New("no free port")
		if err := h.start(code); !errors.Is(err, h.launcher.err) || h.shows(code) {
			h.t.Errorf("a failed launch: %v", err)
		}
		h.wantRunning(0)
		h.launcher.err = nil
		must(h.t, h.start(code))
	})
}

func TestOnlyItsOwnPresenterControlsAHostedDemo(t *testing.T) {
	withHost(t, func(h testHost) {
		code, key := h.openRoom()
		other, otherKey := h.openRoom()
		must(h.t, h.start(code))
		crash := func(in room.Code, cookie *http.Cookie) int {
			r, w := httptest.NewRequest("POST", "/", strings.NewReader(crashCommand)), httptest.NewRecorder()
			r.AddCookie(cookie)
			if !h.Serve(w, r, in, "en", "command") {
				return http.StatusNotFound
			}
			return w.Code
		}
		own, foreign := roomserver.OwnerCookie(code, key, false), roomserver.OwnerCookie(other, otherKey, false)
		got := [...]int{crash(code, own), crash(code, clientaddr.NewPersonCookie(false)), crash(code, foreign), crash(other, foreign)}
		if want := [...]int{200, 403, 403, 404}; got != want {
			h.t.Errorf("the presenter, a viewer and another room's presenter got %v, want %v", got, want)
		}
	})
}
