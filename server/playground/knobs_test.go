package playground

import (
	"slices"
	"strings"
	"testing"

	"lockstep/lessons"
	"lockstep/sim/scenario"
)

// Each parameter lists the kinds of lock to which it applies.
func TestKnobsOfOtherKinds(t *testing.T) {
	for _, row := range []struct{ scenario, path, kinds string }{
		{"redlock", "lock.drift", "redlock"},
		{"redlock", "lock.profile", "redlock"},
		{"redlock", "lock.ttl", "setnx-expire setpx token watchdog reentrant redlock consensus getset"},
		{"setnx-crash", "lock.ttl", "setnx-expire setpx token watchdog reentrant redlock consensus getset"},
		{"setnx-crash", "lock.drift", "redlock"},
		{"setnx-crash", "lock.retries", "setnx setnx-expire setpx token watchdog reentrant redlock consensus getset row-lock advisory advisory-xact"},
		{"setnx-crash", "lock.kind", ""},
	} {
		ks := knobsOf(t, row.scenario)
		i := slices.IndexFunc(ks, func(k Knob) bool { return k.Path == row.path })
		if i < 0 {
			t.Errorf("%s has no %s", row.scenario, row.path)
		} else if got := strings.Join(ks[i].Kinds, " "); got != row.kinds {
			t.Errorf("%s of %s applies to %q, want %q", row.path, row.scenario, got, row.kinds)
		}
	}
}

// A parameter lists a library's default only where it differs from the scenario's value.
func TestLibraryDefaults(t *testing.T) {
	for _, row := range []struct{ scenario, path, want string }{
		{"redlock", "lock.ttl", ""}, // set in the scenario, so no profile changes it
		{"clock-jump", "clients.B.lock.retries", "node-redlock=10 redisson-redlock=none redlock-net=2 redlock-py=2 redsync=31 rueidislock=none"},
		{"failover", "lock.node_timeout", "redislock=5s"},
		{"habit-cancelled-cleanup", "lock.drift", "redisson-redlock=0 rueidislock=0"}, // the scenario has a profile of its own
	} {
		var defaults []string
		for _, k := range knobsOf(t, row.scenario) {
			for _, u := range k.Usual {
				if k.Path == row.path {
					defaults = append(defaults, u.Library+"="+u.Value)
				}
			}
		}
		if got := strings.Join(defaults, " "); got != row.want {
			t.Errorf("%s of %s has library defaults %q, want %q", row.path, row.scenario, got, row.want)
		}
	}
}

// For the scenario's own kind of lock, the form has the applicable options only, at the level
// where the file sets them.
func TestKnobsOfAScenario(t *testing.T) {
	for name, want := range map[string]string{
		"redlock": "fencing lock.kind lock.profile lock.ttl lock.node_timeout lock.drift lock.retries lock.retry_delay " +
			"clients.A.work.takes clients.A.work.write_at clients.B.work.takes clients.B.work.write_at resources.invoice-42.guard cluster.independent network.latency",
		"clock-jump": "fencing clients.A.lock.kind clients.A.lock.profile clients.A.lock.ttl clients.A.lock.node_timeout clients.A.lock.drift clients.A.lock.retries clients.A.lock.retry_delay clients.A.work.takes clients.A.work.write_at " +
			"clients.B.lock.kind clients.B.lock.profile clients.B.lock.ttl clients.B.lock.node_timeout clients.B.lock.drift clients.B.lock.retries clients.B.lock.retry_delay clients.B.work.takes clients.B.work.write_at " +
			"resources.invoice-42.guard cluster.independent network.latency",
		"failover": "fencing lock.kind lock.profile lock.ttl lock.node_timeout lock.retries lock.retry_delay " +
			"clients.A.work.takes clients.A.work.write_at clients.B.work.takes clients.B.work.write_at resources.stock-7.guard cluster.replicated.replicas cluster.replicated.lag network.latency",
		"setnx-crash": "fencing lock.kind lock.ttl lock.node_timeout lock.retries lock.retry_delay clients.A.work.takes clients.A.work.write_at clients.B.work.takes clients.B.work.write_at resources.invoice-42.guard network.latency",
	} {
		var paths []string
		all := knobsOf(t, name)
		own := func(k Knob) string { // the kind of k's lock
			i := slices.IndexFunc(all, func(o Knob) bool { return o.Path == strings.TrimSuffix(k.Path, k.Topic)+"kind" })
			return all[max(i, 0)].Default
		}
		for _, k := range all {
			if k.Kinds == nil || slices.Contains(k.Kinds, own(k)) {
				paths = append(paths, k.Path)
			}
		}
		if got := strings.Join(paths, " "); got != want {
			t.Errorf("%s:\ngot  %s\nwant %s", name, got, want)
		}
	}
}

// Bounds and options depend on the rest of the scenario.
func TestBoundsOfAScenario(t *testing.T) {
	for _, row := range []struct{ scenario, path, want string }{
		{"clock-jump", "cluster.independent", "5: 5 to 9"}, // faults name n4 and n5
		{"redlock", "cluster.independent", "5: 1 to 9"},    // no fault names a node
		{"redlock", "clients.A.work.takes", "400ms: 0s to 48h"},
		{"redlock", "clients.A.work.write_at", "300ms: 0s to 48h"},
		{"redlock", "lock.drift", "0.01: 0 to 1"},
		{"consensus", "lock.ttl", "3s: 1.001s to 876000h"}, // it is renewed every second
		{"redlock", "network.latency", "1ms..6ms: 1us to 48h"},
	} {
		ks := knobsOf(t, row.scenario)
		i := slices.IndexFunc(ks, func(k Knob) bool { return k.Path == row.path })
		if i < 0 {
			t.Errorf("%s has no %s", row.scenario, row.path)
			continue
		}
		if k := ks[i]; k.Default+": "+k.Least+" to "+k.Most != row.want {
			t.Errorf("%s of %s: %s: %s to %s, want %s", k.Path, row.scenario, k.Default, k.Least, k.Most, row.want)
		}
	}
	for _, k := range knobsOf(t, "failover") {
		if k.Topic == "kind" && slices.Contains(k.Options, "redlock") {
			t.Error("redlock is offered for a replicated cluster")
		}
	}
}

func knobsOf(t *testing.T, name string) []Knob {
	t.Helper()
	library, err := scenario.Open(lessons.FS)
	if err != nil {
		t.Fatal(err)
	}
	s, _ := library.Get(name)
	list, err := Knobs(s)
	if err != nil {
		t.Fatal(err)
	}
	return list
}
