package scenario_test

import (
	"slices"
	"strings"
	"sync"
	"testing"

	"lockstep/lessons"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/sim/world"
)

// openLibrary loads the course scenarios once for all tests.
var openLibrary = sync.OnceValues(func() (*scenario.Library, error) { return scenario.Open(lessons.FS) })

func playProvider(t *testing.T, id string, params ...string) ([]trace.Event, error) {
	t.Helper()
	library, err := openLibrary()
	if err != nil {
		t.Fatal(err)
	}
	r := run.Run{Scenario: id}
	for _, p := range params {
		name, value, _ := strings.Cut(p, "=")
		r.Params = append(r.Params, run.Param{Name: name, Value: value})
	}
	engine := world.NewEngine()
	defer engine.Close()
	return library.Play(engine, &r, 0)
}

func TestProviderHonorsOnlyIdempotencyKeys(t *testing.T) {
	for _, tt := range []struct {
		name, scenario string
		params         []string
		charges        int64
		tokens         bool
	}{
		{"stale fencing token", "provider-fenced", nil, 2, true},
		{"the same token at a ledger", "provider-fenced", []string{"resources.card-42={kind: ledger, guard: fencing}"}, 1, true},
		{"fencing switch", "provider-fenced", []string{"lock.fence=none", "fencing=on"}, 2, true},
		{"shared key", "provider-shared-key", nil, 1, false},
		{"shared key with the fencing switch", "provider-shared-key", []string{"fencing=on"}, 1, true},
		{"different keys", "provider-shared-key", []string{"clients.B.work.idempotency_key=other"}, 2, false},
		{"no support for keys", "provider-shared-key", []string{"resources.card-42.guard=none"}, 2, false},
		{"forgotten key", "provider-forgets", nil, 2, false},
		{"retained key", "provider-forgets", []string{"resources.card-42.forget_keys_after=26h"}, 1, false},
	} {
		t.Run(tt.name, func(t *testing.T) {
			events, err := playProvider(t, tt.scenario, tt.params...)
			if err != nil {
				t.Fatal(err)
			}
			writes := slices.DeleteFunc(events, func(e trace.Event) bool { return e.Kind != trace.Write })
			if len(writes) != 2 {
				t.Fatalf("%d requests arrived, want 2", len(writes))
			}
			if last := writes[1]; last.Version != tt.charges || (last.Fence > 0) != tt.tokens {
				t.Errorf("%d charges, token %d; want %d charges, a token: %t", last.Version, last.Fence, tt.charges, tt.tokens)
			}
		})
	}
}

func TestProviderRefusesWhatItCannotHonor(t *testing.T) {
	for _, tt := range []struct{ param, want string }{
		{"resources.card-42.guard=fencing", "cannot have the guard fencing"},
		{"resources.card-42.guard=compare-and-set", "cannot have the guard compare-and-set"},
		{"resources.card-42.guard=unique-constraint", "cannot have the guard unique-constraint"},
		{"resources.card-42.guard=conditional-update", "only a stock"},
		{"lock.fence=resource", "does not issue fencing tokens"},
		{"resources.card-42.kind=ledger", "only a provider forgets"},
		{"clients.A.work.idempotency_key=" + strings.Repeat("k", 256), "255"},
	} {
		if _, err := playProvider(t, "provider-forgets", tt.param); err == nil || !strings.Contains(err.Error(), tt.want) {
			t.Errorf("%s: got %v, want %q", tt.param, err, tt.want)
		}
	}
}
