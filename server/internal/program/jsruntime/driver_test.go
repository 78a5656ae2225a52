package jsruntime

import (
	"testing"

	"github.com/grafana/sobek/file"

	"lockstep/server/internal/program/bundle"
	"lockstep/sim/trace"
)

func TestDriversShareCodeOnlyIfItIsTheSame(t *testing.T) {
	files := &bundle.Bundle{Files: []bundle.File{
		{Name: trace.ProgramFile, Source: "import { ttl } from './config';\nconst lock = () => ttl;", Imports: map[string]int{"./config": 1}},
		{Name: "./config.js", Source: "export const ttl = 1;"},
	}}
	engine := New()
	compile := func(setup, calls string) *compiled {
		return must(engine.compileProgram(files.WithDriver(setup + "\n" + bundle.DriverDivider + "\n" + calls).Program()))
	}
	first, longer := compile("let a;", "lock();"), compile("let a;\nlet b;", "lock();")
	if first.record != longer.record || first.script != longer.script || first.setup == longer.setup {
		t.Error("drivers that differ in their first part must share all other code")
	}
	call := file.Position{Filename: trace.ProgramFile, Line: 4}
	for want, code := range map[int]*compiled{3: first, 4: longer} {
		if name, line := code.locate(code.of(call)); name != bundle.DriverFile || line != want {
			t.Errorf("the call is at %s:%d, want line %d of the driver", name, line, want)
		}
	}
	for name, other := range map[string]*compiled{
		"other calls":       compile("let a;", "lock(1);"),
		"a provided module": compile("provide('./config', {});", "lock();"),
		"inline sites":      compile("require('lockstep/inline');", "lock();"),
	} {
		if other.record == first.record && other.script == first.script {
			t.Errorf("a driver with %s got the first one's code", name)
		}
	}
}
