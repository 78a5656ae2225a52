package livepage

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"lockstep/server/course/demolist"
	"lockstep/server/live/redislog"
	"lockstep/sim/trace"
)

func realSource(kind Kind) Source {
	feed := NewFeed()
	feed.Real = true
	return Source{Feed: started(feed), Kind: kind, Version: "Redis <7>", Servers: []Server{{"n1", "node-address:7001"}}}
}

func (p *testPage) use(source Source) {
	p.current.Store(&source)
	p.showSource()
}

func TestViewersSeeOnlyThePortsOfADemo(t *testing.T) {
	p, source := newTestPage(t, "http://room.test"), realSource(Live)
	p.use(source)
	if frame := p.expect(http.StatusOK, p.code, "GET frame", ""); strings.Contains(frame, "7001") || strings.Contains(frame, "node-address") {
		t.Errorf("a viewer sees the user's server: %s", frame)
	}
	if menu := p.expect(http.StatusOK, p.token, "GET menu?of=node:n1", ""); strings.Contains(menu, "data-command") || strings.Contains(menu, "7001") {
		t.Errorf("the menu of the user's server is %s", menu)
	}
	source.Kind = Failover
	p.use(source)
	if parts := p.viewerFrame().Parts; !strings.Contains(parts["servers"], "n1 :7001") || parts["version"] != "Redis &lt;7&gt;" {
		t.Errorf("a demo shows %s and %s", parts["version"], parts["servers"])
	}
}

func TestLogIsTextAndFollowsThePlayhead(t *testing.T) {
	p, source := newTestPage(t, "http://room.test"), realSource(Failover)
	p.use(source)
	set(source.Feed, 1, "k", "<i>", trace.NoExpiry)
	source.Feed.Note(redislog.Entry{Servers: []string{"n1"}, Words: []string{"GET", "<i>"}, Replies: []redislog.Reply{{Server: "n1", Text: "<i>"}}})
	if log := p.viewerFrame().Parts["log"]; strings.Count(log, "&lt;i&gt;") != 2 {
		t.Errorf("the log is %s", log)
	}
	p.expect(http.StatusOK, p.token, "POST seek?to=1", "")
	if log := p.viewerFrame().Parts["log"]; log != "" {
		t.Errorf("at the start, the log is %s", log)
	}
}

func TestOnlyThePresenterStartsAgain(t *testing.T) {
	p, source := newTestPage(t, "http://room.test"), realSource(Failover)
	body := command{Control: &again}.button("").Command
	p.expect(http.StatusBadRequest, p.token, "POST command", body) // a sandbox cannot
	source.Again = func() (Source, error) { return realSource(Failover), nil }
	p.use(source)
	p.expect(http.StatusForbidden, p.code, "POST command", body)
	p.expect(http.StatusOK, p.token, "POST command", body)
	if p.playhead.Load().feed == source.Feed || p.viewerFrame().Mode != modeLive {
		t.Error("the room does not show the new demo")
	}
}

func TestAFinishedFailoverOffersItsVariants(t *testing.T) {
	p := newTestPage(t, "http://room.test")
	var start func(demolist.Change) (Source, error)
	start = func(change demolist.Change) (Source, error) {
		source := realSource(Failover)
		source.Change, source.WhatIf = change, start
		source.Again = func() (Source, error) { return start(change) }
		source.Next = func() (string, *Control) { return "done", nil }
		source.Outcome = func() string { return trace.VerdictOK }
		return source, nil
	}
	source, _ := start(demolist.Unchanged)
	p.use(source)
	body := func(name string) string { return command{Control: &Control{verbWhatIf, name}}.button("").Command }
	p.expect(http.StatusForbidden, p.code, "POST command", body("failover-wait"))
	p.expect(http.StatusBadRequest, p.token, "POST command", body("redlock"))
	p.expect(http.StatusOK, p.token, "POST command", body("failover-wait"))
	frame := p.viewerFrame()
	labels := regexp.MustCompile(`>([^<]+)</button>`).FindAllStringSubmatch(frame.Parts["guide"], -1)
	var got []string
	for _, label := range labels {
		got = append(got, label[1])
	}
	if strings.Join(got, ", ") != "Fencing, Planned failover, No change, Start again" || p.source().Change != demolist.Wait {
		t.Errorf("the variant %q offers %q", p.source().Change, got)
	}
	if !strings.Contains(frame.Parts["intro"], "WAIT") {
		t.Errorf("the variant opens with %q", frame.Parts["intro"])
	}
	for _, name := range []string{"failover-planned", "failover"} {
		p.expect(http.StatusOK, p.token, "POST command", body(name))
		at := p.playhead.Load()
		if hidden := p.panel(at, at.feed.view(at.step), "en", true).WhatIf; hidden != (name != "failover") {
			t.Errorf("%s hides the talk's notes: %t", name, hidden)
		}
	}
}

func TestLogRanksTheDecidingLines(t *testing.T) {
	p, source := newTestPage(t, "http://room.test"), realSource(Failover)
	attempt := func(client, reply string) redislog.Entry {
		return redislog.Entry{From: client, Purpose: trace.ToAcquire, Servers: []string{"n1"}, Replies: []redislog.Reply{{Server: "n1", Text: reply}}}
	}
	for _, entry := range []redislog.Entry{
		attempt("A", "OK"), {Kind: redislog.Process}, {Kind: redislog.Sentinel}, {Kind: redislog.Reading, Words: []string{"GET"}},
		attempt("B", "(nil)"), attempt("B", "(nil)"),
	} {
		source.Feed.Note(entry)
	}
	p.use(source)
	ranks := regexp.MustCompile(`grant|deciding|minor`).FindAllString(p.viewerFrame().Parts["log"], -1)
	if got, want := strings.Join(ranks, " "), "grant deciding minor deciding minor deciding"; got != want {
		t.Errorf("the ranks are %q, want %q", got, want)
	}
}
