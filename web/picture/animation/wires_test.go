package animation

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/server/testing/coursetest"
	"lockstep/sim/analysis/livereading"
	"lockstep/sim/trace"
	"lockstep/web/picture/draw"
	"lockstep/web/playback/pacing"
)

func TestAQuorumHasOnlyTheWiresThatMatter(t *testing.T) {
	p := load(t, "redlock-steps-pause")
	p.Pause()
	for _, tt := range []struct {
		name           string
		at             trace.Time
		ties, believed int
	}{
		{"before the first request", 0, 0, 0},
		{"A holds the lock", 5000, 5, 0},
		{"A's keys have expired", 10_500, 0, 5},
		{"B owns the nodes", 11_500, 5, 0},
		{"B has released them", 13_500, 0, 0},
	} {
		at := tt.at * trace.Time(trace.Millisecond)
		p.SeekTo(at, -1)
		f := drawState(p.State(), at, Options{Moment: p.Moment()})
		svg := partOf(f, "wires-A") + partOf(f, "wires-B")
		got := [...]int{strings.Count(svg, `"tie"`), strings.Count(svg, `"tie believed"`), strings.Count(svg, `"wire"`)}
		if want := [...]int{tt.ties, tt.believed, len(p.State().Clients)}; got != want {
			t.Errorf("%s: ties, believed ties and wires to the resource are %v, want %v", tt.name, got, want)
		}
	}
}

func TestAWireEndsAboveTheSlotOfItsVote(t *testing.T) {
	f := frameAt(load(t, "redlock"), 0, Options{})
	for i := range f.state.Clients {
		c := &f.state.Clients[i]
		for _, node := range c.Nodes {
			slot, _ := f.slot(c, node)
			if got := f.wire(string(c.ID), string(node))[0].x; got != slot.x {
				t.Errorf("the wire from %s to %s starts at x = %v, want %v", c.ID, node, got, slot.x)
			}
		}
	}
}

func TestACutLinkAndTheSentinelsWiresStayClear(t *testing.T) {
	const at = trace.Time(900 * trace.Millisecond)
	p := load(t, "failover-wait")
	p.SetTelling(pacing.ByAuthor)
	p.SeekTo(at, -1)
	for _, height := range []int{0, 360, 400} {
		f := drawState(p.State(), at, Options{Words: coursetest.Phrases(t, "en"), Moment: p.Moment(), MaxHeight: height})
		label := regexp.MustCompile(`x="([\d.]+)" y="([\d.]+)"[^>]*>link cut<`).FindSubmatch(f.SVG())
		if label == nil {
			t.Fatalf("height %d: no label", height)
		}
		x, _ := strconv.ParseFloat(string(label[1]), 64)
		baseline, _ := strconv.ParseFloat(string(label[2]), 64)
		for id, b := range f.boxes {
			if b.overlaps(centered(point{x, baseline - 4}, TextWidth("strong", "link cut"), 12)) {
				t.Errorf("height %d: the label covers %s", height, id)
			}
		}
		var ports []float64
		for _, s := range f.sentinels {
			ports = append(ports, f.wire(string(s.ID), "n1").at(1).x)
		}
		if !slices.IsSorted(ports) {
			t.Errorf("height %d: the sentinels' wires cross, and end at %v", height, ports)
		}
	}
}

func TestTheMarkOfACutStaysOnItsLink(t *testing.T) {
	const at = trace.Time(900 * trace.Millisecond)
	p := load(t, "failover-wait")
	p.SetTelling(pacing.ByAuthor)
	p.SeekTo(at, -1)
	f := drawState(p.State(), at, Options{Words: coursetest.Phrases(t, "en"), Moment: p.Moment(), MaxHeight: 360, Taps: true})
	_, rect, _ := strings.Cut(string(f.SVG()), `class="slot missing" `)
	var mark box
	if _, err := fmt.Sscanf(rect, `x="%f" y="%f" height="%f" width="%f"`, &mark.x, &mark.y, &mark.h, &mark.w); err != nil {
		t.Fatalf("%v in %.80s", err, rect)
	}
	if !mark.overlaps(centered(f.wire("n1", "n3").at(.5), 1, 1)) {
		t.Errorf("the mark at %v is not between n1 and n3", mark)
	}
	for id, b := range f.boxes {
		if b.overlaps(mark) {
			t.Errorf("the mark covers %s", id)
		}
	}
}

// On real Redis, the sentinels name the old primary for about a second after SENTINEL FAILOVER has promoted its replica.
func TestWiresMoveWhenTheSentinelsAnnounceAPlannedFailover(t *testing.T) {
	start := trace.Event{Kind: trace.Start, Clients: []trace.ClientInfo{{ID: "A", Key: "lock"}}, Nodes: []trace.NodeInfo{
		{ID: "n1", Role: trace.RolePrimary}, {ID: "n2", Role: trace.RoleReplica, Follows: "n1"}, {ID: "s1", Role: trace.RoleSentinel},
	}}
	var s trace.State
	for i, step := range []struct {
		event trace.Event
		named string
	}{
		{start, "n1"},
		{trace.Event{Kind: trace.Fault, What: trace.WhatFailover, Who: "s1"}, "n1"},
		{trace.Event{Kind: trace.Promote, Who: "s1", Node: "n2", From: "n1"}, "n1"},
		{livereading.Announced.Event("n2", ""), "n2"},
	} {
		step.event.Seq, step.event.T = i, trace.Time(i)
		s.Apply(&step.event)
		f := drawState(&s, s.T, Options{Words: coursetest.Phrases(t, "en")})
		svg := string(f.SVG())
		for _, node := range []string{"n1", "n2"} {
			for _, wire := range []curve{f.wire("s1", node), f.wire(node, "A")} {
				if drawn := strings.Contains(svg, pathOf(wire)); drawn != (node == step.named) {
					t.Errorf("after %s, the wire %v of %s is drawn: %t", step.event.Kind, wire, node, drawn)
				}
			}
		}
	}
}

func pathOf(c curve) string {
	var p draw.Picture
	p.Reset(0, draw.Options{})
	p.Begin("wire", "", "", 0, 0)
	pen{Picture: &p}.segment("M", c)
	p.End()
	return regexp.MustCompile(`M[-\d. ]+C[-\d. ]+`).FindString(string(p.AppendParts(nil)))
}
