package timechart

import (
	"cmp"

	"lockstep/sim/trace"
)

// A level is the value of a count from a time until its next change.
type level struct {
	at trace.Time
	n  int
}

// intervals collects half-open periods, as a step up at each start and a step down at each end.
type intervals []level

func (list *intervals) add(from, to trace.Time) {
	if from < to {
		*list = append(*list, level{from, 1}, level{to, -1})
	}
}

// levels returns how many of the periods are open at each time.
func (list intervals) levels() (levels []level) {
	sortStable(list, func(a, b level) int { return cmp.Or(cmp.Compare(a.at, b.at), a.n-b.n) })
	n := 0
	for _, step := range list {
		n += step.n
		if step.at != never {
			levels = append(levels, level{step.at, n})
		}
	}
	return levels
}

// peak returns the first of the highest levels from one time to another.
func peak(levels []level, from, to trace.Time) (top level) {
	for _, l := range levels {
		if from <= l.at && l.at <= to && l.n > top.n {
			top = l
		}
	}
	return top
}

// levelAt returns the level at t.
func levelAt(levels []level, t trace.Time) (n int) {
	for _, l := range levels {
		if l.at > t {
			break
		}
		n = l.n
	}
	return n
}
