package trace

import (
	"slices"
	"testing"
)

func TestProgramWithSeveralKeysAndTasks(t *testing.T) {
	var s State
	s.Apply(&Event{Kind: Start, Clients: []ClientInfo{{ID: "A", Lock: LockProgram, Key: "b"}}})
	for i, step := range []struct {
		e      Event
		held   []string
		inside bool
	}{
		{Event{Kind: Hold, Key: "a"}, []string{"a"}, false},
		{Event{Kind: Hold, Key: "b"}, []string{"a", "b"}, false},
		{Event{Kind: Extend, Key: "b"}, []string{"a", "b"}, false},
		{Event{Kind: Enter}, []string{"a", "b"}, true},
		{Event{Kind: Enter, Task: 2}, []string{"a", "b"}, true},
		{Event{Kind: Leave}, []string{"a", "b"}, true},
		{Event{Kind: Release, Key: "a"}, []string{"b"}, true},
		{Event{Kind: Leave, Task: 2}, []string{"b"}, false},
		{Event{Kind: Lost, Key: "b"}, nil, false},
	} {
		step.e.Who = "A"
		s.Apply(&step.e)
		if c := s.Client("A"); !slices.Equal(c.HeldKeys(), step.held) || c.Inside != step.inside {
			t.Errorf("step %d: holds %q, inside %t", i, c.HeldKeys(), c.Inside)
		}
	}
}
