package jsruntime

import (
	"cmp"
	"slices"

	"github.com/grafana/sobek/ast"
	"github.com/grafana/sobek/file"
	"github.com/grafana/sobek/token"
	"github.com/grafana/sobek/unistring"

	"lockstep/server/internal/program/astwalk"
)

// No identifier can shadow these names.
const (
	importMarker        = "<import>"   // returns a module's namespace
	dynamicImportMarker = "<import()>" // returns a promise of it
	eagerMarker         = "<eager>"    // a second argument of require or import()
)

// linkImports replaces import declarations with constants. What is left to import after
// bundling is built in, so it has no live bindings, and a missing name can wait until it
// is used.
//
// A missing module still fails at once if the program imports it only for its effects (unless
// there are stand-ins), or if code tries to load it in order to choose a fallback. The result
// lists the missing modules that the user's own code imports.
func (c *compiled) linkImports(tree *ast.Program, own func(file.Idx) bool, standIns bool) (missing []string) {
	record := func(at file.Idx, name string) {
		if c.isMissing(name) && own(at) {
			missing = append(missing, name)
		}
	}
	var hoisted []ast.Statement
	for _, declaration := range tree.ImportEntries {
		if declaration.FromClause != nil {
			record(declaration.Idx, declaration.FromClause.ModuleSpecifier.String())
		} else if standIns {
			record(declaration.Idx, declaration.ModuleSpecifier.String())
		}
		hoisted = append(hoisted, importStatements(declaration, own(declaration.Idx) && !standIns)...)
	}
	reexport := func(declaration *ast.ExportDeclaration) bool { return declaration.FromClause != nil }
	tree.Body = append(hoisted, slices.DeleteFunc(tree.Body, func(statement ast.Statement) bool {
		_, isImport := statement.(*ast.ImportDeclaration)
		export, isExport := statement.(*ast.ExportDeclaration)
		return isImport || isExport && reexport(export)
	})...)
	tree.ImportEntries, tree.ExportEntries = nil, slices.DeleteFunc(tree.ExportEntries, reexport)

	astwalk.Post(tree.Body, func(node any) {
		switch n := node.(type) {
		case *ast.CallExpression:
			_, dynamic := n.Callee.(*ast.DynamicImportExpression)
			if dynamic || isRequire(n) {
				record(n.LeftParenthesis, specifier(n))
			}
			if dynamic {
				n.Callee = &ast.Identifier{Name: dynamicImportMarker, Idx: n.LeftParenthesis}
				if !own(n.LeftParenthesis) {
					makeEager(n)
				}
			}
		case *ast.ExpressionStatement:
			if call, ok := n.Expression.(*ast.CallExpression); ok && isRequire(call) && own(call.LeftParenthesis) && !standIns {
				makeEager(call)
			}
		case *ast.TryStatement:
			if own(n.Try) && !isProbe(n.Body) {
				return
			}
			astwalk.Post(n.Body, func(node any) {
				if call, ok := node.(*ast.CallExpression); ok && isRequire(call) {
					makeEager(call)
				}
			})
		}
	})
	return missing
}

// isProbe reports whether a try block does no more than load a module.
func isProbe(block *ast.BlockStatement) bool {
	probe := true
	astwalk.Post(block, func(node any) {
		switch n := node.(type) {
		case *ast.CallExpression:
			probe = probe && isRequire(n)
		case *ast.NewExpression, *ast.AwaitExpression:
			probe = false
		}
	})
	return probe
}

func importStatements(declaration *ast.ImportDeclaration, eager bool) []ast.Statement {
	at, clause, name := declaration.Idx, declaration.ImportClause, declaration.ModuleSpecifier
	if declaration.FromClause != nil {
		name = declaration.FromClause.ModuleSpecifier
	}
	namespace := func() ast.Expression { return markerCall(importMarker, at, &ast.StringLiteral{Idx: at, Value: name}) }
	if clause == nil {
		effect := namespace()
		if eager {
			require := &ast.DotExpression{Left: &ast.Identifier{Name: "globalThis", Idx: at}, Identifier: ast.Identifier{Name: "require", Idx: at}}
			call := markerCall("", at, &ast.StringLiteral{Idx: at, Value: name})
			call.Callee = require
			effect = makeEager(call)
		}
		return []ast.Statement{&ast.ExpressionStatement{Expression: effect}}
	}
	var statements []ast.Statement
	bind := func(local unistring.String, value ast.Expression) {
		binding := &ast.Binding{Target: &ast.Identifier{Name: local, Idx: at}, Initializer: value}
		statements = append(statements, &ast.LexicalDeclaration{Idx: at, Token: token.CONST, List: []*ast.Binding{binding}})
	}
	export := func(name unistring.String) ast.Expression {
		return &ast.DotExpression{Left: namespace(), Identifier: ast.Identifier{Name: name, Idx: at}}
	}
	if clause.ImportedDefaultBinding != nil {
		bind(clause.ImportedDefaultBinding.Name, export("default"))
	}
	if clause.NameSpaceImport != nil {
		bind(clause.NameSpaceImport.ImportedBinding, namespace())
	}
	if clause.NamedImports != nil {
		for _, specifier := range clause.NamedImports.ImportsList {
			bind(cmp.Or(specifier.Alias, specifier.IdentifierName), export(specifier.IdentifierName))
		}
	}
	return statements
}

// isRequire also recognizes the name that esbuild gives require in an ES module.
func isRequire(call *ast.CallExpression) bool {
	callee, ok := call.Callee.(*ast.Identifier)
	return ok && (callee.Name == "require" || callee.Name == "__require") && len(call.ArgumentList) > 0
}

func makeEager(require *ast.CallExpression) *ast.CallExpression {
	require.ArgumentList = append(require.ArgumentList[:1], &ast.StringLiteral{Idx: require.LeftParenthesis, Value: eagerMarker})
	return require
}
