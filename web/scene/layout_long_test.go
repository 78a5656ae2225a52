//go:build long

package scene_test

import (
	"bytes"
	"testing"

	"lockstep/sim/trace"
	"lockstep/web/draw"
	"lockstep/web/scene"
)

// topologies returns combinations of independent or replicated nodes, sentinels, members of a
// lock service, clients and resources, up to their limits.
func topologies() (all []topology) {
	for _, data := range [][]trace.NodeInfo{
		nil, makeNodes("n", 1, ""), makeNodes("n", 5, ""), makeNodes("n", 9, ""), replicated(1), replicated(4), replicated(8),
	} {
		for _, sentinels := range []int{0, 1, 3, 5} {
			for _, members := range []int{0, 1, 3, 5} {
				for _, clients := range []int{0, 1, 2, 3, 4, 8, 9, 24} {
					for _, resources := range []int{0, 1, 2, 3, 8} {
						w := largestTopology()
						w.nodes = concat(data, makeNodes("s", sentinels, trace.RoleSentinel), makeNodes("c", members, trace.RoleConsensus))
						w.clients, w.resources = w.clients[:clients], w.resources[:resources]
						all = append(all, w)
					}
				}
			}
		}
	}
	return all
}

func TestCardsDoNotOverlap(t *testing.T) {
	w := words(t, "en")
	p := new(draw.Picture)
	for _, topo := range topologies() {
		st := trace.Fold(topo.start().events, 0)
		for _, layout := range layouts {
			scene.Redraw(p, st, 0, scene.Options{Words: w, Layout: layout})
			svg := p.SVG()
			checkNoOverlap(t, p, svg, topo)
			for kind, want := range map[string]int{"client-": len(topo.clients), "node-": len(topo.nodes), "resource-": len(topo.resources)} {
				if got := bytes.Count(svg, []byte(`data-part="`+kind)); got != want {
					t.Errorf("%v: %d parts %q, want %d", topologySize(topo), got, kind, want)
				}
			}
		}
	}
}

func TestMessagesStayInThePicture(t *testing.T) {
	w := words(t, "en")
	for _, layout := range layouts {
		for _, clients := range []int{2, 3, 24} {
			topo := largestTopology()
			topo.clients = topo.clients[:clients]
			s := topo.start()
			send := func(from, to string, p trace.Purpose) {
				s.add(ms, trace.Event{Kind: trace.Send, Msg: from + "/1/x>" + to, From: from, To: to, Cmd: []string{"PEXPIRE", lockKey}, Purpose: p, Arrive: 11 * ms})
			}
			for _, c := range topo.clients {
				for _, n := range topo.nodes {
					send(string(c.ID), string(n.ID), trace.ToAcquire)
				}
				send(string(c.ID), c.Resource, trace.ToWrite)
			}
			for _, a := range topo.nodes {
				for _, b := range topo.nodes {
					if a.ID != b.ID {
						send(string(a.ID), string(b.ID), trace.ToVote)
					}
				}
			}
			sent := len(s.events) - 1
			st := trace.Fold(s.events, ms)
			for at := ms; at < 11*ms; at += ms {
				svg := scene.Draw(st, at, scene.Options{Words: w, Layout: layout})
				if got := bytes.Count(svg.SVG(), []byte(`data-part="msg-`)); got != sent {
					t.Fatalf("%d clients: %d messages are drawn of %d", clients, got, sent)
				}
				for _, m := range movePattern.FindAllSubmatch(svg.SVG(), -1) {
					x, y := number(t, string(m[1])), number(t, string(m[2]))
					if x < 0 || y < 0 || x > float64(svg.Width) || y > float64(svg.Height) {
						t.Errorf("%d clients: a message is at %v, %v of %d by %d", clients, x, y, svg.Width, svg.Height)
					}
				}
			}
		}
	}
}

// This covers the phases and failure reasons that the golden cases omit.
func TestPhrasesOfEveryPhaseFit(t *testing.T) {
	phases := []string{
		"", trace.PhaseReadClock, trace.PhaseAsk, trace.PhaseReadClockAgain, trace.PhaseCount, trace.PhaseWork, trace.PhaseLetGo,
		trace.PhaseWait, trace.PhaseGiveBack, trace.PhaseDone, trace.PhaseGaveUp, trace.PhaseLocate, trace.PhaseExpire,
		trace.PhaseConfirm, trace.PhaseNumber, trace.PhaseRead, trace.PhaseWrite, trace.PhaseEnterAgain, trace.PhaseLeaveAgain,
		trace.PhaseUndecided,
	}
	whys := []string{
		trace.WhyNoMajority, trace.WhyTooLate, trace.WhyRefused, trace.WhyNoAnswer, trace.WhyNotCopied, trace.WhyNoNumber, trace.WhyNoPrimary,
	}
	for _, kind := range []string{trace.LockRedlock, trace.LockWatchdog, trace.LockConsensus, trace.LockFencing} {
		for _, clients := range []int{2, 6, 12} {
			w := largestTopology()
			w.nodes = concat(makeNodes("n", 9, ""), makeNodes("c", 3, trace.RoleConsensus))
			w.clients = makeClients(clients, kind, func(c *trace.ClientInfo) { c.Watchdog = trace.Second })
			for i, phase := range phases {
				s := w.start()
				s.phase(100*ms, "A", phase, 12, 12*trace.Second)
				s.request(100*ms, "A", 12, "set", 1, 0)
				s.decide(110*ms, "A", 12, whys[i%len(whys)], 5)
				s.add(120*ms, trace.Event{Kind: trace.Phase, Who: "A", Activity: trace.WatchdogActivity, Phase: []string{trace.PhaseRest, trace.PhaseRenew}[i%2], Lasts: 12 * trace.Second})
				checkTextFits(t, kind+", phase "+phase, trace.Fold(s.events, 200*ms), 200*ms)
			}
		}
	}
}

// Every rule name fits, with its count of further violations, as does every guard message.
func TestRulesAndGuardsFit(t *testing.T) {
	for _, guard := range []string{"none", "fencing", "compare-and-set", "idempotency-key", "unique-constraint"} {
		for _, kind := range []trace.ResourceInfo{{Kind: "ledger", Value: "unpaid"}, {Kind: "ledger", Value: "paid"}, {Kind: "stock", Value: "1000000000"}, {Kind: "file", Value: "x\ny\n"}} {
			for _, clients := range []int{1, 2, 3, 5} {
				kind.ID, kind.Guard = "invoice-42", guard
				w := topology{nodes: makeNodes("n", 5, ""), clients: makeClients(clients, trace.LockRedlock, nil), resources: []trace.ResourceInfo{kind}}
				s := w.start()
				for i, rule := range trace.Rules {
					checkTextFits(t, "before "+rule, trace.Fold(s.events, 9*sec), 9*sec)
					s.add(sec, trace.Event{Kind: trace.Violation, Rule: rule, Who: "A", With: "B", Node: "n1", Promised: i%2 == 0})
				}
				s.add(2*sec, trace.Event{Kind: trace.Write, Who: "A", Resource: "invoice-42", Op: "charge", Value: kind.Value, Fence: 1234, OK: true})
				checkTextFits(t, "after a write", trace.Fold(s.events, 9*sec), 9*sec)
				for _, e := range []trace.Event{{Fence: 999, Why: trace.WhyStaleNumber}, {Why: trace.WhyChanged}, {OK: true, Why: trace.WhyDoneAlready}} {
					e.Kind, e.Who, e.Resource, e.Value = trace.Write, "A", "invoice-42", kind.Value
					s.add(3*sec, e)
					checkTextFits(t, guard, trace.Fold(s.events, 9*sec), 9*sec)
				}
			}
		}
	}
}
