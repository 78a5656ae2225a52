package coverage

import (
	"crypto/sha1"
	"fmt"
	"slices"
)

// A script is a literal that holds Lua code.
type script struct {
	Place
	text shape
}

// ScriptHash returns the name under which Redis knows a script.
func ScriptHash(source string) string { return fmt.Sprintf("%x", sha1.Sum([]byte(source))) }

func (c *code) noteScript(literal value) {
	if s := (script{text: c.shapeOf(literal)}); s.text.isScript() {
		if s.File, s.Line = c.locate(literal.Idx0()); s.Line > 0 {
			c.scripts = append(c.scripts, s)
		}
	}
}

// unsentScripts returns the scripts that the lock may choose at run time, as in eval(SCRIPTS[mode]),
// but that no run sent. That such a call ran says nothing about them.
func (u *lockUse) unsentScripts(sent []string, ran map[Place]bool) (marks []Mark) {
	chooses := func(s *call) bool { return s.script && s.effects == unknown && ran[s.Place] && u.functions[s.in] }
	if !slices.ContainsFunc(u.sites, chooses) {
		return nil
	}
	covered := make(map[shape]bool) // sent, or named by a call that is judged by itself
	for _, s := range u.sites {
		for _, arg := range s.node.ArgumentList {
			covered[u.shapeOf(value{arg, s.scope})] = true
		}
	}
	lockFiles := make(map[string]bool)
	assembled := slices.Clone(sent) // the scripts that are no literal
	for _, s := range u.scripts {
		if hash := ScriptHash(string(s.text)); slices.Contains(sent, hash) {
			covered[s.text], lockFiles[s.File] = true, true
			assembled = slices.DeleteFunc(assembled, func(other string) bool { return other == hash })
		}
	}
	if len(assembled) > 0 {
		return nil // any literal may have been sent as a part of those
	}
	for _, s := range u.scripts {
		if effects := scriptEffects(s.text); effects != 0 && lockFiles[s.File] && !covered[s.text] {
			marks = append(marks, Mark{Place: s.Place, Kind: Script, Effects: effects, Direct: true})
		}
	}
	return marks
}
