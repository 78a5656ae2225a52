package jsruntime

import (
	"fmt"
	"slices"
	"strings"

	"github.com/grafana/sobek"
	"github.com/grafana/sobek/ast"

	"lockstep/sim/run"
)

// must panics on an error. Inside a host function, that rethrows a JavaScript exception.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// require is the program's require. A missing export is a function that throws an error
// with its name, which destructuring would otherwise lose.
func (p *process) require(name string) sobek.Value {
	file, err := p.engine.moduleFile(name)
	if err != nil {
		p.throw(err.Error())
	}
	return p.vm.ToValue(p.vm.NewProxy(p.load(file), &sobek.ProxyTrapConfig{
		Get: func(exports *sobek.Object, property string, _ sobek.Value) sobek.Value {
			if value := exports.Get(property); value != nil {
				return value
			}
			if slices.Contains([]string{"then", "default", "__esModule", "toJSON"}, property) {
				return sobek.Undefined() // probed by promises and by interop code
			}
			return p.vm.ToValue(func(sobek.ConstructorCall) *sobek.Object {
				p.throw(unsupportedExport(name, property))
				return nil
			})
		},
	}))
}

func unsupportedExport(module, name string) string {
	return fmt.Sprintf("%s.%s is not supported in Lockstep", module, name)
}

// facade is an ES module that re-exports a CommonJS module.
type facade struct {
	record *sobek.SourceTextModuleRecord
	names  []string
}

func (p *process) facade(name string) (*facade, error) {
	file, err := p.engine.moduleFile(name)
	if err != nil {
		return nil, err
	}
	if f, ok := p.engine.facades[name]; ok {
		return f, nil
	}
	// The facade outlives this run, so it takes its names from a runtime that the program cannot have changed.
	f := &facade{names: newProcess(p.engine, p.client).load(file).Keys()}
	f.names = slices.DeleteFunc(f.names, func(name string) bool { return name == "default" })
	source := fmt.Sprintf("const m = require(%q); export default m.default ?? m; export const {%s} = m;", name, strings.Join(f.names, ", "))
	f.record = must(sobek.ParseModule(name, source, nil))
	p.engine.facades[name] = f
	return f, nil
}

func (e *Engine) importRecord(name string) (sobek.ModuleRecord, error) {
	f, ok := e.facades[name]
	if !ok {
		return nil, fmt.Errorf("cannot resolve module %q", name)
	}
	return f.record, nil
}

// link resolves a module's imports. It needs a process because exports are only known
// once a CommonJS module has run.
func (p *process) link(code *compiled) *run.ProgramError {
	for _, entry := range code.module.ImportEntries {
		if message := p.checkImport(entry); message != "" {
			position := code.module.File.Position(int(entry.Idx) - code.module.File.Base())
			return &run.ProgramError{Kind: run.ProgramSyntax, Line: position.Line, Column: position.Column, Message: message}
		}
	}
	for _, name := range code.record.RequestedModules() { // includes re-exports
		if _, err := p.facade(name); err != nil {
			return syntaxError(err)
		}
	}
	if err := code.record.Link(); err != nil {
		return syntaxError(err)
	}
	return nil
}

// checkImport returns what is wrong with an import declaration, or "".
func (p *process) checkImport(entry *ast.ImportDeclaration) string {
	module := entry.ModuleSpecifier.String()
	if entry.FromClause != nil {
		module = entry.FromClause.ModuleSpecifier.String()
	}
	f, err := p.facade(module)
	if err != nil {
		return err.Error()
	}
	if entry.ImportClause == nil || entry.ImportClause.NamedImports == nil {
		return ""
	}
	for _, specifier := range entry.ImportClause.NamedImports.ImportsList {
		if name := specifier.IdentifierName.String(); name != "default" && !slices.Contains(f.names, name) {
			return unsupportedExport(module, name)
		}
	}
	return ""
}

func (p *process) importDynamically(referrer any, name sobek.Value, promise any) {
	if f, err := p.facade(name.String()); err != nil {
		p.vm.FinishLoadingImportModule(referrer, name, promise, nil, p.newError(err.Error()))
	} else {
		p.vm.FinishLoadingImportModule(referrer, name, promise, f.record, nil)
	}
}
