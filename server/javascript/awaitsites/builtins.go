package awaitsites

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"github.com/grafana/sobek"
	"github.com/grafana/sobek/ast"

	"lockstep/server/javascript/syntax"
)

// localModules are the modules of Node.js that reach nothing outside the process.
var localModules = strings.Fields("assert buffer crypto os path perf_hooks querystring timers url util")

// valueMethods returns the methods of strings, numbers, arrays, dates and patterns.
var valueMethods = sync.OnceValue(func() (names []string) {
	vm := sobek.New()
	for _, class := range []string{"String", "Number", "Array", "Date", "RegExp"} {
		prototype := vm.Get(class).ToObject(vm).Get("prototype").ToObject(vm)
		names = append(names, prototype.GetOwnPropertyNames()...)
	}
	return names
})

// builtIns recognizes the calls of the language and of Node.js, which are not the user's work.
type builtIns struct {
	hasGlobal func(name string) bool
	declared  map[string]bool // true for a name that only ever holds a built-in, as in const seen = new Set()
	imported  map[string]bool // the names that hold other modules
}

func findBuiltIns(statements []ast.Statement, hasGlobal func(string) bool) builtIns {
	b := builtIns{hasGlobal: hasGlobal, declared: make(map[string]bool), imported: make(map[string]bool)}
	declare := func(names []string, isBuiltIn bool) {
		for _, name := range names {
			was, seen := b.declared[name]
			b.declared[name] = isBuiltIn && (was || !seen)
		}
	}
	load := func(names []string, specifier string) {
		module, _, _ := strings.Cut(strings.TrimPrefix(specifier, "node:"), "/")
		declare(names, slices.Contains(localModules, module))
		for _, name := range names {
			b.imported[name] = true
		}
	}

	syntax.WalkPre(statements, func(node any) bool {
		switch n := node.(type) {
		case *ast.ImportDeclaration:
			if n.FromClause != nil && n.ImportClause != nil {
				load(importedNames(n.ImportClause), n.FromClause.ModuleSpecifier.String())
			}
		case *ast.FunctionDeclaration:
			name, _ := syntax.Definition(n.Function)
			declare([]string{name}, false)
		case *ast.Binding:
			if specifier := requiredModule(n.Initializer); specifier != "" {
				load(assignedNames(n), specifier)
			} else {
				declare(assignedNames(n), b.isValue(n.Initializer))
			}
		}
		return true
	})
	return b
}

func importedNames(clause *ast.ImportClause) (names []string) {
	if clause.ImportedDefaultBinding != nil {
		names = append(names, clause.ImportedDefaultBinding.Name.String())
	}
	if clause.NameSpaceImport != nil {
		names = append(names, clause.NameSpaceImport.ImportedBinding.String())
	}
	if clause.NamedImports != nil {
		for _, specifier := range clause.NamedImports.ImportsList {
			names = append(names, cmp.Or(specifier.Alias, specifier.IdentifierName).String())
		}
	}
	return names
}

// requiredModule returns "path" for require('path') and require('path').join, and otherwise "".
func requiredModule(e ast.Expression) string {
	for _, call := range links(e) {
		if syntax.Name(call.Callee) == "require" && len(call.ArgumentList) == 1 {
			return syntax.Name(call.ArgumentList[0])
		}
	}
	return ""
}

// isValue reports whether an expression makes a built-in object, such as an array or a Map.
func (b builtIns) isValue(e ast.Expression) bool {
	switch n := e.(type) {
	case *ast.ArrayLiteral, *ast.StringLiteral, *ast.TemplateLiteral, *ast.RegExpLiteral:
		return true
	case *ast.NewExpression:
		return b.isName(syntax.Name(n.Callee))
	}
	return false
}

// isName reports whether a variable holds a built-in. A call of fetch() is work, although it is one.
func (b builtIns) isName(name string) bool {
	if isBuiltIn, declared := b.declared[name]; declared {
		return isBuiltIn
	}
	return name != "fetch" && b.hasGlobal(name)
}

// has reports whether a call is of a built-in. A method such as find() may be an array's or a database's,
// so it counts only if it is not awaited, and its object comes from neither a module nor this.
func (b builtIns) has(call sourceCall) bool {
	first := root(call.Callee)
	name := syntax.Name(first)
	chained, _ := syntax.Chained(call.CallExpression)
	_, imports := call.Callee.(*ast.DynamicImportExpression)
	if chained != "" || imports || syntax.IsHelper(name) || syntax.IsFunction(first) {
		return true
	}
	if b.isValue(first) || b.isName(name) {
		return true
	}

	object, method := syntax.Member(syntax.Bare(call.Callee))
	_, isOfThis := first.(*ast.ThisExpression)
	mayBeService := isOfThis || b.imported[name] || isAwaitedDirectly(call)
	return object != nil && !mayBeService && slices.Contains(valueMethods(), method)
}
