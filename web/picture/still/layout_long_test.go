//go:build long

package still_test

import (
	"bytes"
	"regexp"
	"slices"
	"testing"

	"lockstep/server/testing/testenv"
	"lockstep/sim/trace"
	"lockstep/web/picture/picturetest"
	"lockstep/web/picture/still"
)

var movePattern = regexp.MustCompile(`data-slot="move" transform="translate\((-?[0-9.]+) (-?[0-9.]+)\)"`)

func TestMessagesStayInThePicture(t *testing.T) {
	w := words(t, "en")
	for _, layout := range layouts {
		for _, clients := range []int{2, 3, 24} {
			topo := picturetest.LargestTopology()
			topo.Clients = topo.Clients[:clients]
			s := topo.Start()
			send := func(from, to string, p trace.Purpose) {
				s.Add(ms, trace.Event{Kind: trace.Send, Msg: from + "/1/x>" + to, From: from, To: to, Cmd: []string{"PEXPIRE", picturetest.LockKey}, Purpose: p, Arrive: 11 * ms})
			}
			for _, c := range topo.Clients {
				for _, n := range topo.Nodes {
					send(string(c.ID), string(n.ID), trace.ToAcquire)
				}
				send(string(c.ID), c.Resource, trace.ToWrite)
			}
			for _, a := range topo.Nodes {
				for _, b := range topo.Nodes {
					if a.ID != b.ID {
						send(string(a.ID), string(b.ID), trace.ToVote)
					}
				}
			}
			sent := len(s.Events) - 1
			st := trace.Fold(s.Events, ms)
			for at := ms; at < 11*ms; at += ms {
				svg := still.Draw(st, at, still.Options{Words: w, Layout: layout})
				if got := bytes.Count(svg.SVG(), []byte(`data-part="pending-`)); got != sent {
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
			w := picturetest.LargestTopology()
			w.Nodes = slices.Concat(picturetest.Nodes("n", 9, ""), picturetest.Nodes("c", 3, trace.RoleConsensus))
			w.Clients = picturetest.Clients(clients, kind, func(c *trace.ClientInfo) { c.Watchdog = trace.Second })
			for i, phase := range phases {
				s := w.Start()
				s.Phase(100*ms, "A", phase, 12, 12*trace.Second)
				s.Request(100*ms, "A", 12, "set", 1, 0)
				s.Decide(110*ms, "A", 12, whys[i%len(whys)], 5)
				s.Add(120*ms, trace.Event{Kind: trace.Phase, Who: "A", Activity: trace.WatchdogActivity, Phase: []string{trace.PhaseRest, trace.PhaseRenew}[i%2], Lasts: 12 * trace.Second})
				checkTextFits(t, kind+", phase "+phase, trace.Fold(s.Events, 200*ms), 200*ms)
			}
		}
	}
}

// Every rule name fits, with its count of further violations, as does every guard message.
func TestRulesAndGuardsFit(t *testing.T) {
	for _, guard := range []string{"none", "fencing", "compare-and-set", "idempotency-key", "unique-constraint", "conditional-update"} {
		for _, kind := range []trace.ResourceInfo{{Kind: "ledger", Value: "unpaid"}, {Kind: "ledger", Value: "paid"}, {Kind: "stock", Value: "1000000000"}, {Kind: "file", Value: "x\ny\n"}} {
			kind.ID, kind.Guard = "invoice-42", guard
			for _, clients := range []int{1, 2, 3, 5} {
				w := picturetest.Topology{Nodes: picturetest.Nodes("n", 5, ""), Clients: picturetest.Clients(clients, trace.LockRedlock, nil), Resources: []trace.ResourceInfo{kind}}
				s := w.Start()
				for i, rule := range trace.Rules {
					checkTextFits(t, "before "+rule, trace.Fold(s.Events, 9*sec), 9*sec)
					s.Add(sec, trace.Event{Kind: trace.Violation, Rule: rule, Who: "A", With: "B", Node: "n1", Promised: i%2 == 0})
				}
				s.Add(2*sec, trace.Event{Kind: trace.Write, Who: "A", Resource: "invoice-42", Op: "charge", Value: kind.Value, Fence: 1234, OK: true})
				checkTextFits(t, "after a write", trace.Fold(s.Events, 9*sec), 9*sec)
				for _, e := range []trace.Event{{Fence: 999, Why: trace.WhyStaleNumber}, {Why: trace.WhyChanged}, {Why: trace.WhySoldOut}, {OK: true, Why: trace.WhyDoneAlready}} {
					e.Kind, e.Who, e.Resource, e.Value = trace.Write, "A", "invoice-42", kind.Value
					e.Op = "charge"
					s.Add(3*sec, e)
					checkTextFits(t, guard, trace.Fold(s.Events, 9*sec), 9*sec)
				}
			}
		}
	}
}

func TestLabelsStayClearAfterTaps_OtherCases(t *testing.T) {
	checkTappedShops(t, 6, 6+testenv.SampleSize[uint64](84, 4))
}
