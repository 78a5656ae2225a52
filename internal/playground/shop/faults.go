package shop

import (
	"slices"

	"lockstep/sim/run"
)

// Servers returns the names of the setup's nodes and sentinels.
func (s Setup) Servers() []string {
	switch s {
	case Sentinel:
		return []string{"n1", "n2", "s1", "s2", "s3"}
	case Redlock:
		return []string{"n1", "n2", "n3", "n4", "n5"}
	}
	return []string{"n1"}
}

// carryOver returns the faults of another setup that also apply to s.
func (s Setup) carryOver(actions []run.Action) (kept []run.Action) {
	for _, a := range actions {
		a.Cut, a.Heal.Cut.Cut = s.recut(a.Cut), s.recut(a.Heal.Cut.Cut)
		if s.admits(&a) {
			kept = append(kept, a)
		}
	}
	return kept
}

// recut keeps a client that was cut off from every server of a setup cut off from those of s.
func (s Setup) recut(groups [][]string) [][]string {
	for _, from := range Setups {
		if len(groups) == 2 && slices.Equal(groups[1], from.Servers()) && !slices.ContainsFunc(groups[0], isServer) {
			return [][]string{groups[0], s.Servers()}
		}
	}
	return groups
}

// admits reports whether s has everything that an action names. Each setup sends other messages,
// and only Sentinel's servers have links to each other.
func (s Setup) admits(a *run.Action) bool {
	names := []string{a.Target}
	for _, groups := range [...][][]string{a.Cut, a.Heal.Cut.Cut, {a.Link[:], a.Heal.Slow.Link[:], a.Heal.Lose.Link[:]}} {
		for _, group := range groups {
			names = append(names, group...)
		}
	}
	servers, others := 0, 0
	for _, name := range names {
		switch {
		case slices.Contains(s.Servers(), name):
			servers++
		case isServer(name):
			return false
		case name != "":
			others++
		}
	}
	betweenServers := servers > 1 && others == 0
	return a.Msg == "" && (!betweenServers || s == Sentinel)
}

func isServer(name string) bool {
	return slices.Contains(Sentinel.Servers(), name) || slices.Contains(Redlock.Servers(), name)
}
