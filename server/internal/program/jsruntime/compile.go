package jsruntime

import (
	"errors"
	"slices"
	"strings"
	"sync"

	"github.com/grafana/sobek"
	"github.com/grafana/sobek/ast"
	"github.com/grafana/sobek/file"
	"github.com/grafana/sobek/parser"

	"lockstep/server/internal/program/bundle"
	"lockstep/server/internal/program/coverage"
	"lockstep/server/internal/program/outline"
	"lockstep/sim/run"
)

// compiled is an ES module, or else a CommonJS script, or else the reason why it is neither.
type compiled struct {
	record *sobek.SourceTextModuleRecord
	script *sobek.Program
	err    error

	setup   *sobek.Program                  // the part of a driver that runs first, or nil
	outline func(*process) *outline.Outline // if set, it is printed and nothing runs
	inline  inlineCode
	regexps []*sobek.Program // see [compiled.shareRegexps]

	coverage *coverage.Answer // nil unless the bundle asks for it

	positions
	text      string         // the source of the user's own files, as written
	redlock   func() string  // the version that "redlock" means unless a copy is installed
	project   *bundle.Bundle // says which versions of the Redis clients the program uses
	callsWork bool           // the user's files use work() or enter() from the lockstep module

	missing       []string // the imported modules that Lockstep lacks
	extraMembers  []string // see [mentionedMembers]
	brokenAliases []string // see [bundle.Bundle]
}

// compileProgram compiles the value of a program parameter. A single file that the
// interpreter understands runs as written; anything else goes through esbuild.
func (e *Engine) compileProgram(program string) (*compiled, error) {
	files, err := bundle.Decode(program)
	if err != nil {
		return nil, err
	}
	if err := files.CheckNesting(); err != nil {
		return nil, err
	}
	switch {
	case files.Outline:
		return compileOutline(files)
	case files.Driver() != "":
		return e.compileDriven(files)
	}
	return compileFiles(files, files.UserSource(), nil)
}

// compileFiles compiles a bundle. text is the source of the user's own files. The driven
// parameter is nil if there is no driver.
func compileFiles(files *bundle.Bundle, text string, driven *bundle.Driven) (*compiled, error) {
	redlock := sync.OnceValue(func() string { return chooseRedlock(text) })
	if len(files.Files) == 1 && !files.DefineFields && !bundle.HasTypeArguments(files.Files[0].Source) {
		code := &compiled{text: text, redlock: redlock, project: files, brokenAliases: files.BrokenAliases, positions: unmappedPositions()}
		code.addDriver(driven)
		if code.compile(bundle.Normalize(files.Files[0].Source)) == nil {
			return code, nil
		}
	}
	output, err := files.Compile()
	if err != nil {
		return nil, err
	}
	code := &compiled{text: text, redlock: redlock, project: files, brokenAliases: files.BrokenAliases}
	if code.positions, err = mappedPositions(files, output); err != nil {
		return nil, err
	}
	code.addDriver(driven)
	if err := code.compile(output.Code); err != nil {
		return nil, code.syntaxError(err)
	}
	return code, nil
}

func (c *compiled) compile(javaScript string) error {
	tree, err := sobek.Parse(c.name, javaScript, parser.WithDisableSourceMaps, parser.IsModule)
	if err != nil || !tree.HasTLA && len(tree.ImportEntries)+len(tree.ExportEntries) == 0 {
		// CommonJS allows sloppy mode and a top-level return. On failure, the module's error is reported.
		if script, err := parseCommonJS(c.name, "", javaScript); err == nil {
			c.rewrite(script, true)
			if c.script, err = sobek.CompileAST(script, false); err == nil {
				return nil
			}
		}
	}
	if err != nil {
		return err
	}
	c.rewrite(tree, false)
	c.record, err = sobek.ModuleFromAST(tree, func(any, string) (sobek.ModuleRecord, error) {
		return nil, errors.New("an import was not rewritten")
	})
	if err != nil {
		return err
	}
	err = c.record.Link()
	*tree = ast.Program{} // the record keeps the tree, which is larger than the code and is not read again
	return err
}

func (c *compiled) rewrite(tree *ast.Program, wrapped bool) {
	tree.File.SetSourceMap(c.sourceMap)
	c.start = tree.File.Position(0)
	c.markSites(tree, wrapped, func() {
		if c.driven != nil && c.driven.HasCalls {
			c.removeDemonstrations(tree, wrapped)
		}
		c.readCoverage(tree)
	})
	own := func(at file.Idx) bool { return c.of(tree.File.Position(int(at)-tree.File.Base())) > 0 }
	mentionsLockstep := func(f bundle.File) bool { return !f.Library() && bundle.MentionsLockstep(f.Source) }
	c.callsWork = c.driven != nil || slices.ContainsFunc(c.project.Files, mentionsLockstep) && callsWork(tree, own)
	standIns := c.project.UsesStandIns()
	if standIns {
		c.guardLoading(tree, wrapped)
	}
	c.missing = c.linkImports(tree, own, standIns)
	if len(c.missing) > 0 || standIns {
		guardDecisions(tree, own, func(at file.Idx) bool { return tree.File.Position(int(at)-tree.File.Base()).Filename == generatedFile }, standIns)
	}
	c.extraMembers = mentionedMembers(tree.File.Source(), standIns)
	if tree.HasTLA {
		markReady(tree)
	}
	if strings.Contains(tree.File.Source(), "**") {
		rewritePowers(tree)
	}
	if c.coverage != nil {
		c.coverage.Instrument()
	}
	if standIns {
		c.shareRegexps(tree)
	}
	instrument(tree, own)
	if c.project.PrintCaught {
		markCaught(tree, own)
	}
	lowerChains(tree)
}

func parseCommonJS(file, parameters, source string) (*ast.Program, error) {
	return sobek.Parse(file, "(function ("+parameters+") {"+source+"\n})", parser.WithDisableSourceMaps)
}

// compileCommonJS compiles an embedded module, with [guardDecisions] if guarded is set.
func compileCommonJS(name, parameters, source string, guarded bool) (*sobek.Program, error) {
	tree, err := parseCommonJS(name, parameters, source)
	if err != nil {
		return nil, err
	}
	if guarded {
		never := func(file.Idx) bool { return false }
		guardDecisions(tree, never, never, false)
	}
	lowerChains(tree)
	return sobek.CompileAST(tree, false)
}

func (c *compiled) syntaxError(err error) *run.ProgramError {
	result := &run.ProgramError{Kind: run.ProgramSyntax, Message: err.Error()}
	if syntax, ok := errors.AsType[*sobek.CompilerSyntaxError](err); ok {
		result.Message = "SyntaxError: " + syntax.Message
		if syntax.File != nil {
			syntax.File.SetSourceMap(c.sourceMap)
			position := syntax.File.Position(syntax.Offset)
			if at := c.of(position); at > 0 {
				result.File, result.Line = c.locate(at)
				result.Column = position.Column
			} else if strings.HasPrefix(position.Filename, "node_modules/") {
				result.Message += " in " + position.Filename
			}
		}
	}
	return result
}
