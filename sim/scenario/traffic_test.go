package scenario_test

import (
	"strings"
	"testing"

	"lockstep/sim/run"
	"lockstep/sim/scenario"
)

const trafficFile = `
id: load
title: Load
cluster: {single: {}}
clients: [{id: A}]
table: {rows: {1..3: 100}}
traffic: {requests: [{op: read, key: 1..3}]}
`

// A wrong parameter must be reported as such, and not make a request handler look like a lock.
func TestHasTrafficDespiteAMistake(t *testing.T) {
	s, err := scenario.Parse("load.yaml", []byte(trafficFile))
	if err != nil {
		t.Fatal(err)
	}
	var library scenario.Library
	if err := library.Add(s); err != nil {
		t.Fatal(err)
	}
	for _, p := range []run.Param{{Name: "traffic.requests.0.rat", Value: "3"}, {Name: "traffic.requests.0.count", Value: "2000"}} {
		r := &run.Run{Scenario: "load", Params: []run.Param{p}}
		if _, err := s.Compile(r.Params); err == nil || !library.HasTraffic(r) {
			t.Errorf("%s: got the error %v, and HasTraffic %t", p.Name, err, library.HasTraffic(r))
		}
	}
}

func TestTrafficMistakes(t *testing.T) {
	s, err := scenario.Parse("load.yaml", []byte(trafficFile))
	if err != nil {
		t.Fatal(err)
	}
	for change, want := range map[string]string{
		"traffic.requests=[]":                                     "at least one request",
		"traffic.requests.0={op: call, for: 11s, rate: 100}":      "this makes 1100 requests",
		"traffic.requests.0={op: call, for: 1s, count: 2}":        `either "count" or "for"`,
		"traffic.requests.0={op: call, rate: 1, every: 1s}":       `either "rate" or "every"`,
		"traffic.requests.0={op: call, count: 50, every: 1h}":     "after 48 virtual hours",
		"traffic.requests.0={op: write, key: 1}":                  `a write needs a "value"`,
		"traffic.requests.0={op: read}":                           `needs the "key"`,
		"traffic.requests.0={op: call, key: a, rate: 5}":          "need an end",
		"traffic.requests.0.arrivals=poisson":                     "need a pace",
		"traffic.requests.0.value=1":                              `a read has no "value"`,
		"traffic.requests.0.to=[A, Z]":                            `unknown client "Z"`,
		"traffic.requests.0.key=9..1":                             "lower bound first",
		"traffic.requests.0.key=1..999999999":                     "at most 1000 values",
		"traffic.requests.0.key=[1..900, 1..900]":                 "at most 1000 values",
		"traffic.requests.0.key=" + strings.Repeat("k", 201):      "1 to 200 bytes",
		"traffic.drain=0s":                                        "at least 1ms",
		"table.name=n1":                                           "a table name must",
		"table.query=9ms..5ms":                                    "at least 9ms",
		"table.connections=0":                                     "from 1 to 10000",
		"table.rows.2=5":                                          "listed twice",
		"table.rows={1..1000: 1, extra: 1}":                       "at most 1000 rows",
		"fencing=on":                                              "applies to locks",
		"lock.kind=token":                                         "does not apply to a scenario with traffic",
		"clients.A.work={on: db, takes: 1s}":                      "has no work",
		"clients.A.process.calls=2":                               "has no calls",
		"faults=[{at: 1s, flush: {node: db}}]":                    `unknown node "db"`,
		"faults=[{at: 1s, crash: {node: db, data: lose}}]":        "keeps its committed rows",
		"faults=[{at: 1s, drop: {msg: A/1/query>somethingelse}}]": "unknown addressee",
	} {
		name, value, _ := strings.Cut(change, "=")
		if _, err := s.Compile([]run.Param{{Name: name, Value: value}}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", change, err, want)
		}
	}
	for section, want := range map[string]string{"table": `needs a "table"`, "traffic": `needs a "traffic"`, "cluster": `"cluster" is missing`} {
		text := strings.Replace(trafficFile, "\n"+section, "\n# ", 1)
		if _, err := scenario.Parse("load.yaml", []byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("without %s: got %v, want %q", section, err, want)
		}
	}
}
