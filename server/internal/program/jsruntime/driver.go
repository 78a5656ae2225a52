package jsruntime

import (
	"errors"
	"slices"

	"github.com/grafana/sobek/ast"

	"lockstep/server/internal/program/bundle"
	"lockstep/server/internal/program/outline"
	"lockstep/sim/run"
)

// driverModule provides a driver's stand-ins. Other programs cannot import it.
const driverModule = "lockstep/driver"

// compileDriven compiles a program that has a driver.
func compileDriven(files *bundle.Bundle) (*compiled, error) {
	driven := files.Drive()
	driven.Provide(driven.Setup)
	code, err := compileFiles(driven.Bundle, files.WithDriver("").UserSource(), driven)
	if syntax, ok := errors.AsType[*run.ProgramError](err); ok && syntax.File == files.Files[0].Name && syntax.Line > driven.EntryLines {
		syntax.File, syntax.Line = bundle.DriverFile, driven.DriverLine(syntax.Line)
	}
	if err != nil {
		return nil, err
	}
	code.callsWork = true
	if code.setup, err = compileCommonJS(bundle.DriverFile, "", driven.Setup, false); err != nil {
		return nil, &run.ProgramError{Kind: run.ProgramSyntax, File: bundle.DriverFile, Line: 1,
			Message: "the part of the driver before your code must be plain JavaScript, without import or await: " + err.Error()}
	}
	return code, nil
}

// addDriver attributes the lines appended to the entry file to the driver.
func (p *positions) addDriver(driven *bundle.Driven) {
	if p.driven = driven; driven != nil {
		p.indexes[bundle.DriverFile] = len(p.fileNames)
		p.fileNames = append(p.fileNames, bundle.DriverFile)
	}
}

// removeDemonstrations drops the entry file's own top-level uses of the lock.
func (c *compiled) removeDemonstrations(tree *ast.Program, wrapped bool) {
	statements := topLevel(tree, wrapped)
	demos := outline.Demonstrations(*statements)
	*statements = slices.DeleteFunc(*statements, func(statement ast.Statement) bool {
		if !slices.Contains(demos, statement) {
			return false
		}
		position := c.of(tree.File.Position(int(outline.Start(statement)) - tree.File.Base()))
		return position > 0 && position <= maxLine
	})
}

// topLevel returns the statements of a file. wrapped says that [parseCommonJS] parsed it.
func topLevel(tree *ast.Program, wrapped bool) *[]ast.Statement {
	if wrapped {
		if statement, ok := tree.Body[0].(*ast.ExpressionStatement); ok {
			if wrapper, ok := statement.Expression.(*ast.FunctionLiteral); ok {
				return &wrapper.Body.List
			}
		}
	}
	return &tree.Body
}

// setUpDriver runs the part of the driver that precedes the program.
func (p *process) setUpDriver() {
	p.setUpInline()
	helpers := p.load("lib/driver.cjs")
	p.provide(driverModule, helpers)
	assign(helpers, member{"provide", p.provide})
	must(p.call(must(p.vm.RunProgram(p.code.setup))))
}
