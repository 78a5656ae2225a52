package jsruntime

import (
	"encoding/json"
	"errors"
	"slices"

	"github.com/grafana/sobek"
	"github.com/grafana/sobek/ast"
	"github.com/grafana/sobek/file"
	"github.com/grafana/sobek/parser"

	"lockstep/server/javascript/awaitsites"
	"lockstep/server/javascript/bundle"
	"lockstep/server/javascript/outline"
	"lockstep/sim/run"
)

// outlineChunk fits in one line of console output.
const outlineChunk = 960

// compileOutline returns a program that only prints the outline of the files.
func compileOutline(files *bundle.Bundle) (*compiled, error) {
	if files.Section != "" {
		return compileWork(files)
	}

	whole, err := compileFiles(files, files.UserSource(), nil)
	if err != nil {
		return nil, err
	}
	code := &compiled{project: files, positions: unmappedPositions(), extraMembers: whole.extraMembers}
	if whole.callsWork {
		code.outline = func(*process) *outline.Outline { return &outline.Outline{CallsWork: true} }
		return code, nil
	}

	entry, err := code.parseEntry()
	if err != nil {
		return nil, err
	}

	code.outline = func(p *process) *outline.Outline {
		o := outline.Read(entry.statements, outline.Environment{
			Line:      entry.line,
			Column:    func(at file.Idx) int { return placeOf(entry.tree, at).Column },
			Source:    entry.Source,
			HasGlobal: p.hasGlobal(),
			IsOwnFile: func(specifier string) bool { return files.Neighbor(specifier) != nil },
			HasModule: func(specifier string) bool {
				_, imported := entry.Imports[specifier]
				_, required := entry.Requires[specifier]
				_, err := p.engine.moduleFile(whole.versioned(specifier))
				isEmbedded := !bundle.IsPath(specifier) && (err == nil || errors.Is(err, errNoNPM))
				return imported || required || isEmbedded
			},
		})
		o.Inline = whole.inline.functions
		return o
	}
	return code, nil
}

// compileWork returns a program that only prints the work in a section of the entry file.
func compileWork(files *bundle.Bundle) (*compiled, error) {
	var section awaitsites.Section
	if err := json.Unmarshal([]byte(files.Section), &section); err != nil {
		return nil, &run.ProgramError{Message: "invalid section: " + err.Error()}
	}
	code := &compiled{project: files, positions: unmappedPositions()}
	entry, err := code.parseEntry()
	if err != nil {
		return nil, err
	}

	code.outline = func(p *process) *outline.Outline {
		source := awaitsites.Source{Line: entry.line, Text: entry.Source, HasGlobal: p.hasGlobal()}
		return &outline.Outline{Work: awaitsites.ReadWork(entry.statements, source, section)}
	}
	return code, nil
}

// A parsedEntry is the entry file without its imports, so that its names stay as they are written.
type parsedEntry struct {
	*bundle.File
	tree       *ast.Program
	statements []ast.Statement
	positions  positions
}

func (c *compiled) parseEntry() (*parsedEntry, error) {
	alone := c.project.EntryAlone()
	entry := &parsedEntry{File: &alone.Files[0]}
	entry.Source = bundle.NameDefaultExport(entry.Source)
	output, err := alone.Compile()
	if err != nil {
		return nil, err
	}
	entry.positions, err = mappedPositions(alone, output)
	if err != nil {
		return nil, err
	}

	entry.tree, err = sobek.Parse(entry.positions.name, output.Code, parser.WithDisableSourceMaps, parser.IsModule)
	wrapped := err != nil
	if wrapped {
		if entry.tree, err = parseCommonJS(entry.positions.name, "", output.Code); err != nil {
			return nil, c.syntaxError(err)
		}
	}
	entry.tree.File.SetSourceMap(entry.positions.sourceMap)
	entry.statements = *topLevel(entry.tree, wrapped)
	return entry, nil
}

func (e *parsedEntry) line(at file.Idx) int { return e.positions.of(placeOf(e.tree, at)) }

// hasGlobal returns a function that reports whether a program can use a name without defining it.
func (p *process) hasGlobal() func(name string) bool {
	global := p.vm.GlobalObject() // it inherits Node's globals
	globals := slices.Concat(global.GetOwnPropertyNames(), global.Prototype().Keys(), []string{"undefined", "globalThis"})
	return func(name string) bool { return slices.Contains(globals, name) }
}

func (p *process) printOutline() {
	text := p.code.outline(p).Encode()
	for chunk := range slices.Chunk([]byte(text), outlineChunk) {
		p.client.Log(outline.LogLevel, string(chunk))
	}
}
