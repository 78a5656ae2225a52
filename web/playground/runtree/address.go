package runtree

import "slices"

// An Address records which server the console's user means by a name in a tutorial.
type Address struct {
	Name string // such as "127.0.0.1:6380", "redis-replica:6379" or the label "master"
	Node int    // an index among the Redis nodes, or among the sentinels. A link may have one that the run lacks.

	Sentinel bool
}

// Addresses returns the console's addresses, oldest first. The caller must not modify them.
func (t *Tree) Addresses() []Address { return t.state.addresses }

// SetAddress adds an address, or replaces the one with its name. Undo and Redo keep it.
func (t *Tree) SetAddress(a Address) {
	t.state.setAddress(a)
	for i := range t.undo {
		t.undo[i].setAddress(a)
	}
	for i := range t.redo {
		t.redo[i].setAddress(a)
	}
}

// ClearAddresses removes all addresses. It adds no undo step, so Undo reverts it with the last change.
func (t *Tree) ClearAddresses() { t.state.addresses = nil }

func (s *snapshot) setAddress(a Address) {
	s.addresses = slices.Clone(s.addresses) // snapshots share them
	for i := range s.addresses {
		if s.addresses[i].Name == a.Name {
			s.addresses[i] = a
			return
		}
	}
	s.addresses = append(s.addresses, a)
}
