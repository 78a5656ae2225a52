package playground

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/internal/testenv"
	"lockstep/lessons"
	"lockstep/sim/matrix"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/world"
)

// allScenarios returns the built-in scenarios and one row of the matrix.
func allScenarios(t *testing.T) []*scenario.Scenario {
	t.Helper()
	library, err := scenario.Open(lessons.FS)
	if err != nil {
		t.Fatal(err)
	}
	var list []*scenario.Scenario
	for _, name := range library.Names() {
		s, _ := library.Get(name)
		list = append(list, s)
	}
	if _, err := matrix.Load(lessons.FS, library); err != nil {
		t.Fatal(err)
	}
	for _, variant := range []string{"A", "B", "C", "D", "E", "F", "G", "G-", "H", "I", "K", "KF"} {
		if s, ok := library.Get("S12." + variant); ok {
			list = append(list, s)
		}
	}
	return list
}

// Deriving the editable parameters is slow, so one pass over the scenarios checks every
// property.
func TestKnobsOfEveryScenario(t *testing.T) {
	testenv.Long(t)
	for _, s := range allScenarios(t) {
		t.Run(s.ID, func(t *testing.T) {
			base, err := s.Compile(nil)
			if err != nil {
				t.Fatal(err)
			}
			b := newKnobBuilder(s, base, nil)
			b.addAll()
			if *b.budget < compileBudget/2 {
				t.Errorf("%d of the budget of %d is left, want at least half", *b.budget, compileBudget)
			}
			checkOffers(t, s, base, b.knobs)
			checkDefaultsAcrossKinds(t, s, b.knobs)
		})
	}
}

// checkOffers verifies that every offered value compiles, and that setting a parameter to its
// default changes nothing. base is the scenario compiled without parameters.
func checkOffers(t *testing.T, s *scenario.Scenario, base *world.Config, knobs []Knob) {
	for _, k := range knobs {
		values := append(slices.Clone(k.Options), k.Least, k.Most)
		if k.Form == Count {
			values = append(values, "none")
		}
		if k.Form == Integer {
			minimum, _ := strconv.Atoi(k.Least)
			maximum, _ := strconv.Atoi(k.Most)
			for n := minimum; n <= maximum; n++ {
				values = append(values, strconv.Itoa(n))
			}
		}
		params := kindParams(k)
		for _, value := range values {
			if value == "" {
				continue
			}
			if _, err := s.Compile(append(params, run.Param{Name: k.Path, Value: value})); err != nil {
				t.Errorf("%s=%s: %v", k.Path, value, err)
			}
		}
		if k.Form == Choice && !slices.Contains(k.Options, k.Default) {
			t.Errorf("%s: the options %q lack the default %q", k.Path, k.Options, k.Default)
		}
		if k.Default == "" {
			continue // the scenario has no profile, and an empty one cannot be set
		}
		base := base
		if len(params) > 0 {
			base, _ = s.Compile(params)
		}
		same, err := s.Compile(append(params, run.Param{Name: k.Path, Value: k.Default}))
		if err != nil || !reflect.DeepEqual(same, base) {
			t.Errorf("%s=%s is the scenario's own value, but changes it (error %v)", k.Path, k.Default, err)
		}
		for _, u := range k.Usual {
			params := []run.Param{{Name: strings.TrimSuffix(k.Path, k.Topic) + "profile", Value: u.Library}}
			base, err := s.Compile(params)
			same, againErr := s.Compile(append(params, run.Param{Name: k.Path, Value: u.Value}))
			if err != nil || againErr != nil || !reflect.DeepEqual(same, base) {
				t.Errorf("%s=%s is the value with %s, but changes it (errors %v, %v)", k.Path, u.Value, u.Library, err, againErr)
			}
		}
	}
}

// kindParams returns the parameters that select a kind of lock to which k applies.
func kindParams(k Knob) []run.Param {
	if len(k.Kinds) == 0 {
		return nil
	}
	return []run.Param{{Name: strings.TrimSuffix(k.Path, k.Topic) + "kind", Value: k.Kinds[0]}}
}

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

// checkDefaultsAcrossKinds verifies that a parameter has the same default under every kind of
// lock that it applies to, because the form shows only one.
func checkDefaultsAcrossKinds(t *testing.T, s *scenario.Scenario, knobs []Knob) {
	defaults := make(map[run.Param]*world.Config) // by kind
	for _, k := range knobs {
		for _, kind := range k.Kinds {
			params := []run.Param{{Name: strings.TrimSuffix(k.Path, k.Topic) + "kind", Value: kind}}
			if k.Default == "" {
				continue
			}
			base := defaults[params[0]]
			if base == nil {
				var err error
				if base, err = s.Compile(params); err != nil {
					t.Fatal(err)
				}
				defaults[params[0]] = base
			}
			if same, err := s.Compile(append(params, run.Param{Name: k.Path, Value: k.Default})); err != nil || !reflect.DeepEqual(same, base) {
				t.Errorf("%s: with %s, %s is not %s (error %v)", s.ID, kind, k.Path, k.Default, err)
			}
		}
	}
}

// maxClientsScenario returns a scenario with the maximum number of clients, each with its own
// lock and a very short TTL.
func maxClientsScenario(t *testing.T) *scenario.Scenario {
	t.Helper()
	var b strings.Builder
	b.WriteString("id: x\ntitle: {en: X, ms: X, zh: X}\nsummary: {en: X, ms: X, zh: X}\ncluster: {independent: 9}\nclients:\n")
	for i := range world.MaxClients {
		fmt.Fprintf(&b, "  - {id: %c, lock: {kind: redlock, ttl: 1ms}, work: {on: door, takes: 100ms, write_at: 50ms}}\n", 'A'+i)
	}
	b.WriteString("resources: {door: {kind: ledger}}\nexpect: {outcome: ok}\n")
	s, err := scenario.Parse("x.yaml", []byte(b.String()))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// When the compilation budget is spent, the remaining values are offered unverified, so all
// clients have the same options.
func TestBudgetExhaustion(t *testing.T) {
	testenv.Long(t)
	s := maxClientsScenario(t)
	list, err := Knobs(s)
	if err != nil {
		t.Fatal(err)
	}
	byClient := make(map[string][]string)
	for _, k := range list {
		if k.Part == Client {
			byClient[k.Of] = append(byClient[k.Of], k.Topic+": "+strings.Join(k.Options, " "))
		}
	}
	if len(byClient) != world.MaxClients {
		t.Errorf("%d clients have options", len(byClient))
	}
	for id, options := range byClient {
		if !slices.Equal(options, byClient["A"]) {
			t.Errorf("%s has %q, and A has %q", id, options, byClient["A"])
		}
	}
	c, err := s.Compile(nil)
	if err != nil {
		t.Fatal(err)
	}
	x := newKnobBuilder(s, c, nil)
	for x.addLocks(); *x.budget >= 0; {
		x.addLocks()
	}
	before := *x.budget
	if invalid := "no time at all"; !x.compiles("lock.ttl", invalid) || *x.budget >= before {
		t.Errorf("%q was checked although the budget is spent", invalid)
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
