package jsruntime

import (
	"slices"

	"github.com/grafana/sobek"
	"github.com/grafana/sobek/ast"
	"github.com/grafana/sobek/file"

	"lockstep/server/javascript/bundle"
	"lockstep/server/javascript/coverage"
)

// readCoverage answers the bundle's request for coverage, if it has one. The arguments are those of
// [compiled.markSites].
func (c *compiled) readCoverage(tree *ast.Program, wrapped bool, written []ast.Statement) {
	if c.project == nil || c.project.Coverage == nil {
		return
	}
	c.coverage = coverage.Read(c.project.Coverage, *topLevel(tree, wrapped), written, func(at file.Idx) (string, int) {
		name, line := c.locate(c.of(placeOf(tree, at)))
		if name == bundle.DriverFile {
			return "", 0
		}
		return name, line
	})
}

// startCoverage logs the marks that are known at the start, and defines the markers.
func (p *process) startCoverage() {
	answer := p.code.coverage
	if answer == nil {
		return
	}
	log := func(text string) {
		defer p.resume()
		p.client.Annotate(coverage.LogLevel, text)
	}

	for _, text := range answer.AtStart {
		log(text)
	}
	if answer.Returned != "" {
		p.defineMarker(coverage.ReturnMarker, func() { log(answer.Returned) })
	}

	for chunk := range slices.Chunk([]byte(answer.LockCalls), outlineChunk) {
		p.client.Annotate(coverage.CallsLogLevel, string(chunk))
		p.resume()
	}

	define := func(marker string, marks []string) {
		logged := make(map[string]bool) // by text, because the calls on one line may share a mark
		p.defineMarker(marker, func(call sobek.FunctionCall) sobek.Value {
			i := call.Argument(0).ToInteger()
			isMark := i >= 0 && i < int64(len(marks))
			if isMark && !logged[marks[i]] && len(logged) < coverage.MaxEvidence {
				logged[marks[i]] = true
				log(marks[i])
			}
			return p.vm.NewArray()
		})
	}
	define(coverage.Marker, answer.Reached)
	define(coverage.CallMarker, answer.Called)
}
