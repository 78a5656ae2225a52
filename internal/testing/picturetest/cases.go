// Package picturetest builds the traces that the tests of pictures draw.
package picturetest

import (
	"testing"

	"lockstep/sim/trace"
)

// Case is one instant of a constructed trace. Its description heads its golden files.
type Case struct {
	Name        string
	Description string
	At          trace.Time
	Build       func() *Builder
}

func Cases() []Case {
	return append(redlockCases[:len(redlockCases):len(redlockCases)], topologyCases...)
}

// redlockCases use independent Redis nodes.
var redlockCases = []Case{
	{"before", "Five empty nodes, and two clients that have not started.", 0, func() *Builder { return NewTrace(5, 2) }},

	{"asking", "A has two votes. One request is lost at the crashed n1, and two messages are in flight.", 220 * ms, func() *Builder {
		s := NewTrace(5, 2)
		s.fault(100*ms, "crash", "n1", "lose", 0)
		s.Phase(210*ms, "A", "read-clock", 1, 0)
		s.Phase(210*ms, "A", "ask", 1, 0)
		arrive := []trace.Time{0, 0, 212 * ms, 213 * ms, 217 * ms, 226 * ms}
		for n := 1; n <= 5; n++ {
			s.Request(210*ms, "A", 1, "set", n, arrive[n])
		}
		s.Drop(214*ms, Message("A", 1, "set", 1, false), "n1", "node down", "")
		s.serve(212*ms, "A", 1, "set", 2, "OK", 10*trace.Second, 215*ms)
		s.serve(213*ms, "A", 1, "set", 3, "OK", 10*trace.Second, 216*ms)
		s.deliverReply(215*ms, "A", 1, "set", 2)
		s.deliverReply(216*ms, "A", 1, "set", 3)
		s.serve(217*ms, "A", 1, "set", 4, "OK", 10*trace.Second, 223*ms)
		return s
	}},

	{"held", "A holds the lock on five nodes, and B waits to retry.", 640 * ms, func() *Builder {
		s := NewTrace(5, 2)
		s.acquire(200*ms, "A", 1, 5, 1, 2, 3, 4, 5)
		s.acquire(300*ms, "B", 1, 5)
		s.Phase(306*ms, "B", "let-go", 1, 0)
		s.Phase(340*ms, "B", "wait", 1, 480*trace.Millisecond)
		return s
	}},

	{"refused", "B has three refusals. A fourth is in flight, and the fifth is late.", 352 * ms, func() *Builder {
		s := NewTrace(5, 2)
		s.acquire(200*ms, "A", 1, 5, 1, 2, 3, 4, 5)
		s.Phase(300*ms, "B", "read-clock", 1, 0)
		s.Phase(300*ms, "B", "ask", 1, 0)
		for n := 1; n <= 5; n++ {
			s.Request(300*ms, "B", 1, "set", n, 302*ms)
		}
		for n := 1; n <= 3; n++ {
			s.serve(302*ms, "B", 1, "set", n, "(nil)", 0, 306*ms)
		}
		s.serve(302*ms, "B", 1, "set", 4, "(nil)", 0, 380*ms)
		s.serve(302*ms, "B", 1, "set", 5, "(nil)", 0, 420*ms)
		for n := 1; n <= 3; n++ {
			s.deliverReply(306*ms, "B", 1, "set", n)
		}
		s.Timeout(350*ms, "B", 1, 5)
		return s
	}},

	{"releasing", "A releases the lock, and one DEL is lost.", 704 * ms, func() *Builder {
		s := NewTrace(5, 2)
		s.acquire(200*ms, "A", 1, 5, 1, 2, 3, 4, 5)
		s.leave(700*ms, "A")
		s.Phase(700*ms, "A", "give-back", 1, 0)
		s.Add(700*ms, trace.Event{Kind: trace.Release, Who: "A", Key: LockKey, Token: token("A", 1)})
		for n := 1; n <= 5; n++ {
			s.Request(700*ms, "A", 1, "del", n, 700*ms+trace.Time(n)*1500)
		}
		s.serve(701500, "A", 1, "del", 1, "(integer) 1", 0, 706*ms)
		s.serve(703*ms, "A", 1, "del", 2, "(integer) 1", 0, 708*ms)
		s.Drop(703500, Message("A", 1, "del", 4, false), "n4", "lost", "")
		return s
	}},

	{"parted", "A still believes it holds the lock, after a clock jump and a crash.", 3 * sec, func() *Builder {
		s := NewTrace(5, 2)
		s.acquire(200*ms, "A", 1, 5, 1, 2, 3)
		s.Add(2600*ms, trace.Event{Kind: trace.ClockSet, Who: "n3", Offset: 10 * trace.Second, Rate: trace.Million})
		s.Add(2600*ms, trace.Event{Kind: trace.Expire, Node: "n3", Key: LockKey})
		s.fault(2700*ms, "crash", "n2", "keep", 0)
		return s
	}},

	{"broken", "A's key expired early on n3, so A and B are both in the critical section.", 4 * sec, func() *Builder {
		s := NewTrace(5, 2)
		s.acquire(200*ms, "A", 1, 5, 1, 2, 3)
		s.Add(2600*ms, trace.Event{Kind: trace.ClockSet, Who: "n3", Offset: 10 * trace.Second, Rate: trace.Million})
		s.Add(2600*ms, trace.Event{Kind: trace.Expire, Node: "n3", Key: LockKey})
		s.acquire(3900*ms, "B", 1, 5, 3, 4, 5)
		s.Add(3906*ms, trace.Event{Kind: trace.Violation, Rule: "mutual-exclusion", Who: "B", Detail: "A and B"})
		return s
	}},

	{"paused", "A is paused while it holds the lock.", 4 * sec, func() *Builder {
		s := NewTrace(5, 2)
		s.acquire(200*ms, "A", 1, 5, 1, 2, 3, 4, 5)
		s.fault(2*sec, "pause", "A", "", 12*trace.Second)
		return s
	}},

	{"crashed", "A crashed and its keys remain. B has given up.", 2 * sec, func() *Builder {
		s := NewTrace(5, 2)
		s.acquire(200*ms, "A", 1, 5, 1, 2, 3, 4, 5)
		s.fault(1*sec, "crash", "A", "", 0)
		s.acquire(1500*ms, "B", 3, 5)
		s.Phase(1506*ms, "B", "let-go", 3, 0)
		s.Phase(1540*ms, "B", "gave-up", 3, 0)
		return s
	}},

	{"too-late", "A has every vote, but they took longer than the TTL.", 35 * sec, func() *Builder {
		s := NewTrace(3, 1)
		s.Phase(0, "A", "read-clock", 1, 0)
		s.Phase(0, "A", "ask", 1, 0)
		from := trace.Time(0)
		for n, lasts := range []trace.Time{15 * sec, 10 * sec, 10 * sec} {
			s.Request(from, "A", 1, "set", n+1, from+lasts/2)
			s.serve(from+lasts/2, "A", 1, "set", n+1, "OK", 30*trace.Second, from+lasts)
			s.deliverReply(from+lasts, "A", 1, "set", n+1)
			from += lasts
		}
		s.Phase(35*sec, "A", "read-clock-again", 1, 0)
		s.Phase(35*sec, "A", "count", 1, 0)
		s.Decide(35*sec, "A", 1, "too late", 2, 1, 2, 3)
		s.Phase(35*sec, "A", "let-go", 1, 0)
		return s
	}},

	{"three", "A has lost its quorum while B acquires and C releases.", 3 * sec, func() *Builder {
		s := NewTrace(5, 3)
		s.acquire(200*ms, "A", 1, 5, 1, 2, 3)
		s.acquire(210*ms, "C", 1, 5, 4, 5)
		s.Add(2600*ms, trace.Event{Kind: trace.ClockSet, Who: "n3", Offset: 10 * trace.Second, Rate: trace.Million})
		s.Add(2600*ms, trace.Event{Kind: trace.Expire, Node: "n3", Key: LockKey})
		s.fault(2700*ms, "crash", "n2", "keep", 0)
		s.Phase(2990*ms, "B", "read-clock", 1, 0)
		s.Phase(2990*ms, "B", "ask", 1, 0)
		for n := 1; n <= 5; n++ {
			arrive := 2990*ms + trace.Time(n)*4*ms
			if n == 4 {
				arrive += 30 * sec
			}
			s.Request(2990*ms, "B", 1, "set", n, arrive)
		}
		s.Drop(2992*ms, Message("B", 1, "set", 2, false), "n2", "node down", "scenario")
		s.Phase(2993*ms, "C", "give-back", 1, 0)
		for n := 4; n <= 5; n++ {
			s.Request(2993*ms, "C", 1, "del", n, 3004*ms)
		}
		s.Drop(2996*ms, Message("C", 1, "del", 5, false), "n5", "lost", "")
		return s
	}},

	{"crowd", "Nine nodes and six clients.", 320 * ms, func() *Builder {
		s := NewTrace(9, 6)
		s.acquire(200*ms, "A", 1, 9, 1, 2, 3, 4, 5)
		s.acquire(300*ms, "C", 1, 9, 6, 7, 8)
		s.Phase(306*ms, "C", "wait", 1, 300*trace.Millisecond)
		s.Phase(310*ms, "B", "read-clock", 1, 0)
		s.Phase(310*ms, "B", "ask", 1, 0)
		for n := 1; n <= 9; n++ {
			s.Request(310*ms, "B", 1, "set", n, 310*ms+trace.Time(n)*3*ms)
		}
		s.fault(315*ms, "crash", "E", "", 0)
		s.fault(315*ms, "crash", "n9", "lose", 0)
		return s
	}},

	{"multitude", "Nine nodes and 24 clients.", 320 * ms, func() *Builder {
		s := NewTrace(9, 24)
		s.acquire(200*ms, "A", 1, 9, 1, 2, 3, 4, 5, 6)
		for _, who := range []string{"G", "M", "X"} {
			s.Phase(300*ms, who, "read-clock", 1, 0)
			s.Phase(300*ms, who, "ask", 1, 0)
			for n := 1; n <= 9; n++ {
				s.Request(310*ms, who, 1, "set", n, 310*ms+trace.Time(n)*3*ms)
			}
		}
		return s
	}},
}

// Named returns one of the cases.
func Named(t testing.TB, name string) (c Case) {
	t.Helper()
	for _, c := range Cases() {
		if c.Name == name {
			return c
		}
	}
	t.Fatalf("there is no case %q", name)
	return c
}
