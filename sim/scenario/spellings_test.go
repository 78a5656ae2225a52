package scenario_test

import (
	"reflect"
	"strings"
	"testing"

	"lockstep/sim/run"
	"lockstep/sim/scenario"
)

const plainScenario = `id: mine
title: {en: Two workers}
cluster: {independent: 3}
network: {latency: 1ms..4ms}
lock: {kind: redlock, ttl: 90s, elapsed_check: true, node_timeout: ttl-500ms}
clients:
  - {id: A, work: {on: invoice, takes: 1s}}
  - {id: B, work: {on: invoice, takes: 1s}, lock: {key: "lock:invoice"}}
resources: {invoice: {kind: ledger}}
faults:
  - {at: 61s, partition: {cut: [[A], [n1]], oneway: true}}
  - {at: 2s, evict: {node: n2, key: 'lock:invoice'}}
`

func respelled(pairs ...string) (*scenario.Scenario, error) {
	return scenario.Parse("mine.yaml", []byte(strings.NewReplacer(pairs...).Replace(plainScenario)))
}

func TestSpellingsGiveTheSameWorld(t *testing.T) {
	plain, err := respelled()
	if err != nil {
		t.Fatal(err)
	}
	want, _ := plain.Compile(nil)
	for _, pair := range [][]string{
		{"90s", "90 s"}, {"90s", "1m30s"}, {"90s", "1 min 30\u00a0s"}, {"90s", "90 秒"}, {"61s", "1m 1s"},
		{"1ms..4ms", "1 ms .. 4 ms"}, {"ttl-500ms", "ttl - 500 ms"},
		{"true", "True"}, {"true", "TRUE"}, {"true", "yes"}, {`"lock:invoice"`, "lock:invoice"},
		{"{en: Two workers}", "Two workers"}, {"{en:", "{zh:"},
	} {
		s, err := respelled(pair...)
		if err != nil {
			t.Errorf("%q: %v", pair[1], err)
		} else if got, _ := s.Compile(nil); !reflect.DeepEqual(got, want) || s.Title("ms") != "Two workers" {
			t.Errorf("%q changes the scenario", pair[1])
		}
	}
	got, err := plain.Compile([]run.Param{{Name: "lock.ttl", Value: "1m 30 s"}, {Name: "lock.elapsed_check", Value: "True"}})
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("parameters change the scenario: %v", err)
	}

	aliased, err := respelled("id: mine", "x-job: &job {on: invoice, takes: 1s}\nid: mine", "{on: invoice, takes: 1s}", "*job")
	if err != nil || aliased.Edition != plain.Edition {
		t.Fatalf("aliases change the edition: %v", err)
	}
	got, err = aliased.Compile([]run.Param{{Name: "clients.A.work.takes", Value: "2s"}})
	if err != nil || !reflect.DeepEqual(got.Clients[1], want.Clients[1]) {
		t.Errorf("a parameter for A changes B through their shared anchor: %v", err)
	}
}

func TestTyposAreNamed(t *testing.T) {
	for _, tt := range [][4]string{
		{`"lock:invoice"`, "“lock:invoice”", ":8:", "typographic quote"},
		{`"lock:invoice"`, `"lock：invoice"`, ":8:", "full-width"},
		{`"lock:invoice"`, "lock:in\u200bvoice", ":8:", "invisible"},
		{`'lock:invoice'`, "lock：invoice", ":12:", "full-width"},
		{"node: n2", "node: “n2”", ":12:", "typographic quote"},
		{"61s", "６１s", ":11:", "full-width"},
		{"1ms..4ms", "1ms-4ms", ":4:", "1ms..4ms"},
		{"90s", "30s1m", ":5:", "expected a duration"},
		{"90s", "1m30", ":5:", "expected a duration"},
		{"{en: Two workers}", "\n  en：Two workers", ":3:", "full-width"},
	} {
		if _, err := respelled(tt[0], tt[1]); err == nil || !strings.Contains(err.Error(), tt[2]) || !strings.Contains(err.Error(), tt[3]) {
			t.Errorf("%q: got %v, want %s and %q", tt[1], err, tt[2], tt[3])
		}
	}
	if _, err := respelled("lock:invoice", "锁：发票"); err != nil {
		t.Errorf("a consistently spelled Chinese key is rejected: %v", err)
	}
}

type oneSnapshot string

func (s oneSnapshot) Snapshot(string, uint32) (string, bool) { return string(s), true }
func (oneSnapshot) Implied(string) uint32                    { return 0 }

func TestArchivedEditionKeepsLookalikeKey(t *testing.T) {
	plain, err := respelled()
	if err != nil {
		t.Fatal(err)
	}
	var library scenario.Library
	library.SetArchive(oneSnapshot(strings.ReplaceAll(plain.Snapshot(), "lock:invoice", "“lock:invoice”")))
	s, err := library.Resolve(&run.Run{Scenario: "mine", Edition: 1})
	if err == nil {
		_, err = s.Compile([]run.Param{{Name: "lock.ttl", Value: "5s"}})
	}
	if err != nil {
		t.Error(err)
	}
}
