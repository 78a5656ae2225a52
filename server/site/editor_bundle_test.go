package site

import (
	"testing"

	"lockstep/sim/run"
)

func TestEditorKeepsImportedFiles(t *testing.T) {
	const imports = `{"files": [{"imports": {"./a": 1}}, {"name": "./a.ts", "source": "\nexport function f(): never { throw new Error('x') }"}]}`
	shared := run.Run{Scenario: "redlock", Params: []run.Param{{Name: run.ProgramParam, Value: run.JoinBundle("", imports)}}}
	const source = "import {f} from './a'\n\nf()"
	reply := postProgram(t, newProgramSite(t), source, shared.Link())
	if p := reply.Problem; reply.Source != source || p == nil || p.Message != "a.ts:2: Error: x" || p.Line != 0 {
		t.Errorf("got source %q and %+v, want an error in a.ts that marks no line of the editor", reply.Source, p)
	}
}
