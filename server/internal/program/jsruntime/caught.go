package jsruntime

import (
	"fmt"

	"github.com/grafana/sobek"
	"github.com/grafana/sobek/ast"
	"github.com/grafana/sobek/file"

	"lockstep/server/internal/program/astwalk"
	"lockstep/sim/trace"
)

// caughtMarker is the global function that [markCaught] calls. It returns its argument.
const caughtMarker = "<caught>"

// markCaught turns the body B of each of the user's try statements into
// try { B } catch (e) { throw <caught>(e) }.
func markCaught(tree *ast.Program, own func(file.Idx) bool) {
	astwalk.Post(tree.Body, func(node any) {
		n, ok := node.(*ast.TryStatement)
		if !ok || !own(n.Try) {
			return
		}
		block := func(s ast.Statement) *ast.BlockStatement {
			return &ast.BlockStatement{LeftBrace: n.Try, RightBrace: n.Try, List: []ast.Statement{s}}
		}
		e := &ast.Identifier{Name: "e", Idx: n.Try}
		rethrow := &ast.ThrowStatement{Throw: n.Try, Argument: markerCall(caughtMarker, n.Try, e)}
		n.Body = block(&ast.TryStatement{Try: n.Try, Body: n.Body, Catch: &ast.CatchStatement{Catch: n.Try, Parameter: e, Body: block(rethrow)}})
	})
}

// printCaught answers a bundle's PrintCaught. It prints an error as the console does.
func (p *process) printCaught() {
	if p.code.project == nil || !p.code.project.PrintCaught {
		return
	}
	marker := must(p.call(p.load("lib/caught.cjs"), func(thrown sobek.Value) {
		text, at := p.describe(thrown)
		if name, line := p.code.locate(at); name == trace.ProgramFile && line > 0 {
			defer p.resume()
			p.client.Log("error", fmt.Sprintf("%s (line %d)", text, line))
		}
	}))
	must(marker, p.vm.GlobalObject().DefineDataProperty(caughtMarker, marker, sobek.FLAG_FALSE, sobek.FLAG_FALSE, sobek.FLAG_FALSE))
}
