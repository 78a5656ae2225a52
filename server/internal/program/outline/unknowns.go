package outline

import (
	"cmp"
	"slices"

	"github.com/grafana/sobek/ast"
	"github.com/grafana/sobek/token"

	"lockstep/server/internal/program/astwalk"
	"lockstep/server/internal/program/syntax"
)

// unknowns returns the names that the file does not define, the modules that it cannot load, and
// the environment variables that it reads.
func (r *reader) unknowns() (undefined, imports, variables []*Value) {
	u := r.newUsage()
	environment := &Value{}
	u.roots["process.env"] = environment
	u.followModules(&imports, func(specifier string) bool { return !r.HasModule(specifier) })
	global := make(map[string]bool)
	for _, name := range r.top.order {
		global[name] = true
	}
	for _, statement := range r.statements {
		for _, b := range syntax.Bindings(statement) {
			for _, name := range bound(b.Target) {
				global[name] = true
			}
		}
		if n, ok := statement.(*ast.ImportDeclaration); ok {
			for _, name := range u.bindImport(n) {
				global[name], r.imported = true, append(r.imported, name)
			}
		}
	}
	for _, statement := range r.statements {
		for _, name := range freeNames(statement) {
			if !global[name] && u.roots[name] == nil && !r.HasGlobal(name) && !syntax.IsHelper(name) {
				u.roots[name] = &Value{Name: name}
				undefined = append(undefined, u.roots[name])
			}
		}
	}
	u.read(r.statements)
	u.read(r.statements) // a function may precede the variable that it uses
	return undefined, imports, environment.Members
}

// neighbors returns the project's files that the file imports, and the globals that they may set.
func (r *reader) neighbors() (found, globals []*Value) {
	u, global := r.newUsage(), &Value{}
	u.roots["global"], u.roots["globalThis"] = global, global
	u.followModules(&found, r.IsOwnFile)
	for _, statement := range r.statements {
		if n, ok := statement.(*ast.ImportDeclaration); ok {
			u.bindImport(n)
		}
	}
	u.read(r.statements)
	u.read(r.statements)
	return found, global.Members
}

// followModules records the uses of the wanted modules in a list.
func (u *usage) followModules(list *[]*Value, wanted func(specifier string) bool) {
	u.modules = func(specifier string) *Value {
		if !wanted(specifier) {
			return nil
		}
		if i := slices.IndexFunc(*list, func(v *Value) bool { return v.Name == specifier }); i >= 0 {
			return (*list)[i]
		}
		v := &Value{Name: specifier}
		*list = append(*list, v)
		return v
	}
}

// bindImport follows the names that a declaration imports from a followed module, and returns all its names.
func (u *usage) bindImport(n *ast.ImportDeclaration) (locals []string) {
	specifier := n.ModuleSpecifier
	if n.FromClause != nil {
		specifier = n.FromClause.ModuleSpecifier
	}
	module, line := u.modules(specifier.String()), u.Line(n.Idx)
	if module != nil {
		module.Line = line
	}
	bind := func(local *ast.Identifier, v *Value) {
		locals = append(locals, local.Name.String())
		u.bind(local, v)
	}
	clause := n.ImportClause
	if clause == nil {
		return nil
	}
	if clause.ImportedDefaultBinding != nil {
		bind(clause.ImportedDefaultBinding, u.member(module, "default"))
	}
	if clause.NameSpaceImport != nil {
		bind(&ast.Identifier{Name: clause.NameSpaceImport.ImportedBinding}, module)
	}
	if clause.NamedImports != nil {
		for _, s := range clause.NamedImports.ImportsList {
			bind(&ast.Identifier{Name: cmp.Or(s.Alias, s.IdentifierName)}, u.member(module, s.IdentifierName.String()))
		}
	}
	return locals
}

// freeNames returns the variables that a statement reads but never declares, assigns or tests
// with typeof.
func freeNames(statement ast.Statement) []string {
	var read []string
	known := []string{"arguments"}
	astwalk.Pre(statement, func(node any) bool {
		switch n := node.(type) {
		case *ast.Identifier:
			read = append(read, n.Name.String())
		case *ast.PropertyShort:
			read = append(read, n.Name.Name.String())
		case *ast.Binding:
			known = append(known, bound(n.Target)...)
		case *ast.ParameterList:
			known = append(known, bound(n.Rest)...)
		case *ast.ForDeclaration:
			known = append(known, bound(n.Target)...)
		case *ast.CatchStatement:
			known = append(known, bound(n.Parameter)...)
		case *ast.AssignExpression:
			known = append(known, bound(n.Left)...)
		case *ast.LabelledStatement:
			known = append(known, n.Label.Name.String())
		case *ast.FunctionLiteral:
			if n.Name != nil {
				known = append(known, n.Name.Name.String())
			}
		case *ast.ClassLiteral:
			if n.Name != nil {
				known = append(known, n.Name.Name.String())
			}
		case *ast.UnaryExpression:
			if n.Operator == token.TYPEOF {
				known = append(known, syntax.Path(n.Operand))
			}
		case *ast.MetaProperty:
			return false
		}
		return true
	})
	slices.Sort(known)
	return slices.DeleteFunc(read, func(name string) bool {
		_, found := slices.BinarySearch(known, name)
		return found
	})
}
