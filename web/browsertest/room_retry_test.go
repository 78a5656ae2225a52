package browsertest

import (
	"fmt"
	"testing"

	"lockstep/server/real"
	"lockstep/server/real/realtest"
)

// stallingSocket lets a test drop a room page's commands and move its clock. From the
// first command on, long timers fire only in advance(), all at once as in a throttled tab.
const stallingSocket = `{
  const { send } = WebSocket.prototype;
  const schedule = setTimeout;
  let sockets = [], timers = [], now = 0;
  WebSocket = class extends WebSocket {
    constructor(url) {
      super(url);
      if (String(url).includes("/room/")) sockets.push(this);
    }
    send(data) {
      if (!this.stalled) send.call(this, data);
    }
  };
  addEventListener("room", ({ detail }) => { window.roomState = detail; });
  window.hear = () => sockets.at(-1).onmessage({ data: "{}" });
  window.command = (stalled) => {
    performance.now = () => now;
    setTimeout = (f, ms) => (ms >= 6000 ? void timers.push({ f, due: now + ms }) : schedule(f, ms));
    hear();
    sockets.at(-1).stalled = stalled;
    return roomState.act({ do: "lost", on: true });
  };
  window.advance = (seconds) => {
    now += seconds * 1000;
    const due = timers.filter((timer) => timer.due <= now);
    timers = timers.filter((timer) => timer.due > now);
    due.forEach(({ f }) => f());
    return sockets.length;
  };
}`

func TestRoomRedialsAStalledSocket(t *testing.T) {
	t.Parallel()
	needBrowser(t)
	c := teach(t, serve(t), "en/lesson/how-long")
	viewer := blank(t, phone)
	viewer.beforehand(stallingSocket)
	viewer.show(c.f.address + "en/room/" + c.code)
	for _, step := range []struct {
		name, script string
		sockets      int
	}{
		{"an answered command", `await command(false); return advance(13)`, 1},
		{"a late reply behind other frames", `command(true); command(true); advance(10); hear(); return advance(3)`, 1},
		{"silence after those frames", `return advance(13)`, 2},
		{"a slow link gets more time", `command(true); return advance(13)`, 2},
		{"a throttled tab redials once", `command(true); return advance(600)`, 3},
		{"nothing is pending", `await command(false); return advance(49)`, 3},
	} {
		viewer.wait(`window.roomState?.status === "open"`)
		if got := eval[int](viewer, fmt.Sprintf("(async () => { %s })()", step.script)); got != step.sockets {
			t.Fatalf("%s: %d sockets so far, want %d", step.name, got, step.sockets)
		}
	}
}

func TestReconnectingPageUnderAPathPrefix(t *testing.T) {
	t.Parallel()
	needBrowser(t)
	settings := real.Settings{Config: []string{"dir", t.TempDir(), "appendonly", "yes", "appendfsync", "always"}}
	redis := realtest.Server(t, settings)
	c := teach(t, serveBelow(t, "/school/locks/", "--redis", "redis://"+redis.Addr()), "en/lesson/how-long")
	redis.Kill()
	viewer := blank(t, phone)
	for b, page := range map[*tab]string{viewer: "zh/room/" + c.code + "#fragment", c.desk.tab: "ms/room/" + c.code + "/drive"} {
		b.tolerate("503")
		b.show(c.f.address + page)
		b.wait(`document.querySelector("script[src*=room-retry]")`)
	}

	settings.Port = redis.Port()
	realtest.Server(t, settings)
	viewer.waitAcrossReloads(inStep)
	c.desk.waitAcrossReloads(inStep)
}
