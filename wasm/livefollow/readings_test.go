package livefollow

import (
	"slices"
	"strings"
	"testing"

	"lockstep/server/testing/coursetest"
	"lockstep/sim/analysis/livereading"
	"lockstep/sim/trace"
	"lockstep/web/picture/still"
	"lockstep/web/playback/pacing"
	"lockstep/web/playback/walltime"
	"lockstep/web/wire"
)

// demoPage follows a live demo in which A holds the lock.
type demoPage struct {
	Follower
	start trace.Time
	at    walltime.Span
	seq   int
	key   string
}

func joinDemo(t *testing.T, scenario string) *demoPage {
	events := play(t, scenario)
	events = events[:slices.IndexFunc(events, func(e trace.Event) bool { return e.Kind == trace.Hold })+1]
	events[0].Engine = ""
	p := &demoPage{start: events[len(events)-1].T, seq: len(events), key: events[0].Clients[0].Key}
	p.Telling, p.Say = pacing.ByBeats, coursetest.Phrases(t, "en")
	p.Receive(&wire.Live{Base: fold(events), Now: p.start, Running: true}, 0)
	return p
}

func (p *demoPage) send(events ...trace.Event) {
	for i := range events {
		events[i].Seq, events[i].T = p.seq, p.start+trace.Time(p.at)+trace.Time(i)
		p.seq++
	}
	p.Receive(&wire.Live{Events: events, Now: events[len(events)-1].T, Running: true}, p.at)
}

func (p *demoPage) changeKey(node string, kind livereading.Kind, command string, ttl trace.Duration) {
	key := trace.Key{Name: p.key, Value: p.State.Client("A").Belief.Token, PTTL: ttl}
	p.send(kind.Event(node, command), trace.Event{Kind: trace.Exec, Who: trace.Operator, Node: trace.NodeID(node), Cmd: []string{"GET", p.key}, Keys: []trace.Key{key}})
}

func (p *demoPage) wait(d walltime.Span) {
	const frame = 20 * walltime.Millisecond
	for end := p.at + d; p.at < end; {
		p.at += frame
		p.Player.Tick(frame)
		p.Advance(p.at)
	}
}

func (p *demoPage) picture() string {
	return string(still.Draw(p.Player.State(), p.Player.Time(), still.Options{Layout: still.Stage, Detail: still.DetailKeys, Words: p.Say, Lang: "en"}).SVG())
}

func TestTTLCountsDuringACaption(t *testing.T) {
	p := joinDemo(t, "failover")
	p.changeKey("n1", livereading.TTLExtended, "PEXPIRE", 900*trace.Second)
	p.wait(1500 * walltime.Millisecond)
	n := p.Player.State().Node("n1")
	if left := n.Left(n.Key(p.key), p.Player.Time()); !p.Player.Playing() || left > 898_600*trace.Millisecond || left < 898_400*trace.Millisecond {
		t.Errorf("after 1.5 s, %v are left; the caption is still being read: %t", left, p.Player.Playing())
	}
	if want := "PEXPIRE extends the key’s TTL on n1."; p.Caption != want {
		t.Errorf("the caption is %q, want %q", p.Caption, want)
	}
}

func TestOutsideChangesAppearTogether(t *testing.T) {
	p := joinDemo(t, "paused-redlock")
	for _, node := range []string{"n1", "n2", "n3"} {
		p.changeKey(node, livereading.KeyRemoved, "DEL", trace.Gone)
		p.wait(400 * walltime.Millisecond)
	}
	p.changeKey("n4", livereading.TTLRemoved, "PERSIST", trace.NoExpiry)
	p.wait(200 * walltime.Millisecond)
	if s := p.Player.State(); s.Node("n3").Key(p.key) != nil || !s.Node("n4").Key(p.key).Stays {
		t.Error("the last changes have not appeared")
	}
	if want := "DEL removes the key from n1, n2 and n3."; p.Caption != want {
		t.Errorf("the caption is %q, want %q", p.Caption, want)
	}
	if p.wait(5 * walltime.Second); !strings.HasPrefix(p.Caption, "PERSIST") {
		t.Errorf("the last caption is %q", p.Caption)
	}
}

func TestReadingsAreDrawnAndCaptioned(t *testing.T) {
	p := joinDemo(t, "failover")
	for _, step := range []struct {
		events                  []trace.Event
		caption, shown, omitted string
	}{
		{[]trace.Event{livereading.LinkDown.Event("n2", "n1")}, "n2 reports that its link to n1 is down.", "wire faulty", "wire replication"},
		{[]trace.Event{livereading.LinkUp.Event("n2", "n1")}, "link to n1 is up", "wire replication", "wire faulty"},
		{[]trace.Event{livereading.Unreadable.Event("n1", "NOAUTH <b>")}, "n1 cannot be read: NOAUTH <b>", ">unknown<", "<b>"},
		{[]trace.Event{livereading.Readable.Event("n1", "")}, "n1 can be read again.", "replica", "unknown"},
		{[]trace.Event{livereading.KeyRestored.Event("n1", "SWAPDB")}, "SWAPDB puts the key back on n1.", "replica", "unknown"},
		{[]trace.Event{livereading.Tilt.Event("s1", ""), livereading.Tilt.Event("s2", "")}, "s1 and s2 enter TILT", ">TILT<", "unknown"},
		{
			[]trace.Event{{Kind: trace.Promote, Who: trace.Operator, Node: "n2", From: "n1"}, livereading.Detached.Event("n2", "n1")},
			"n2 has stopped following", "detached", "old primary",
		},
		{[]trace.Event{{Kind: trace.Demote, Node: "n2", From: "n1"}, livereading.Follows.Event("n2", "n1")}, "n2 now follows n1.", "wire replication", "detached"},
	} {
		p.send(step.events...)
		p.wait(7 * walltime.Second)
		if svg := p.picture(); !strings.Contains(p.Caption, step.caption) || !strings.Contains(svg, step.shown) || strings.Contains(svg, step.omitted) {
			t.Errorf("want the caption %q, and %q without %q; got %q and\n%s", step.caption, step.shown, step.omitted, p.Caption, svg)
		}
	}
}

// A primary restarts at once, and its replica copies the empty data set.
func TestQuickRestartIsCaptionedOnce(t *testing.T) {
	for _, reducedMotion := range []bool{false, true} {
		for gap := 200 * walltime.Millisecond; gap < 3*walltime.Second; gap += 800 * walltime.Millisecond {
			p := joinDemo(t, "failover")
			var captions []string
			watch := func(d walltime.Span) {
				for end := p.at + d; p.at < end; {
					p.Player.SetReducedMotion(reducedMotion)
					p.wait(walltime.Millisecond)
					captions = append(captions, p.Caption)
				}
			}
			p.send(trace.Event{Kind: trace.Fault, What: trace.WhatCrash, Who: "n1", Data: trace.DataLose})
			watch(gap)
			p.send(trace.Event{Kind: trace.Heal, What: trace.WhatRestart, Who: "n1", Data: trace.DataLose})
			watch(gap)
			p.send(livereading.Resynced.Event("n2", "n1"), livereading.LinkUp.Event("n2", "n1"))
			watch(8 * walltime.Second)
			want := "n1 crashes.|n1 restarts.|n2 copies the empty n1, and loses the key too."
			if got := strings.Trim(strings.Join(slices.Compact(captions), "|"), "|"); got != want {
				t.Errorf("with reduced motion %t and a gap of %v, the captions are %s", reducedMotion, gap, got)
			}
		}
	}
}
