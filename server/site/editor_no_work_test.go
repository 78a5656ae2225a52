package site

import (
	"strings"
	"testing"
)

func TestEditorAsksForWorkOnlyIfItIsMissing(t *testing.T) {
	s := newProgramSite(t)
	const imports = "import { work } from 'lockstep';\n"
	for source, want := range map[string]string{
		imports + "// await work()":                                         "call await work()",
		imports + "try { nope; await work() } catch (e) { console.log(e) }": "A printed an error at line 2: ReferenceError: nope is not defined",
	} {
		p := postProgram(t, s, source, "").Problem
		if p == nil || !strings.Contains(p.Advice, want) || strings.Contains(p.Advice, "work()") != strings.Contains(want, "work()") {
			t.Errorf("%s: got %+v, want the advice %q", source, p, want)
		}
	}
}
