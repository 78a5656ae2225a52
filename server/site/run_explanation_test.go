package site

import (
	"net/http"
	"strings"
	"testing"

	"lockstep/sim/run"
	"lockstep/sim/scenario"
)

// newLocklessSite serves a scenario that has no lock, so it runs only with a program or a parameter.
func newLocklessSite(t *testing.T) *testSite {
	s := newProgramSite(t)
	world, err := scenario.Parse("dead-holder.yaml", []byte(`id: dead-holder
title: The holder crashes
cluster: {single: {}}
clients: [{id: A, work: {on: log, takes: 3s}}, {id: B, start: 500ms, work: {on: log, takes: 1s}}]
resources: {log: {kind: file}}
faults: [{at: 1s, crash: {client: A}}]`))
	if err != nil {
		t.Fatal(err)
	}
	if err := s.config.Library.Add(world); err != nil {
		t.Fatal(err)
	}
	return s
}

func TestRunPageOpensOnItsExplanation(t *testing.T) {
	const source = `import Redis from 'ioredis';
import { work } from 'lockstep';
const redis = new Redis();
while (!(await redis.set('lock', 'mine', 'PX', 9000, 'NX'))) await new Promise((r) => setTimeout(r, 500));
await work();
await redis.del('lock');`
	s := newLocklessSite(t)
	for _, c := range []struct {
		param run.Param
		want  string
	}{
		{run.Param{Name: "lock", Value: "{kind: token}"}, `class="run-story"><svg`},
		{run.Param{Name: run.ProgramParam, Value: source}, "<code>SET lock mine"},
	} {
		link := s.config.Library.Link(&run.Run{Scenario: "dead-holder", Params: []run.Param{c.param}})
		top, _, _ := strings.Cut(get(s, "/en/run/"+link).Body.String(), "<figure")
		for _, want := range []string{`class="run-cause">A crashed at 1`, c.want} {
			if !strings.Contains(top, want) {
				t.Errorf("with a %s, %s is missing above the picture", c.param.Name, want)
			}
			if strings.Index(top, `class="changed"`) < strings.Index(top, want) {
				t.Errorf("with a %s, the list of changes does not follow %s", c.param.Name, want)
			}
		}
	}
}

func TestPlaygroundOfAScenarioWithoutALock(t *testing.T) {
	w := get(newLocklessSite(t), "/en/play/dead-holder")
	_, detail, _ := strings.Cut(w.Body.String(), "its file lacks something.")
	if detail, _, _ = strings.Cut(detail, "<a "); w.Code != http.StatusConflict || !strings.Contains(detail, "lock") {
		t.Errorf("status %d, and the page says %q", w.Code, detail)
	}
}
