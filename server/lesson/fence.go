package lesson

import (
	"bytes"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"

	"lockstep/sim/strictyaml"
)

var (
	blockKey     = regexp.MustCompile(`(?m)^\{?(?:id|scenario|title|ask|kind|text|file|js|go|start)\s*[:：]`)
	languageName = regexp.MustCompile(`[\w+#-]+`)
)

func (c *compiler) blockKinds() []string {
	kinds := slices.Concat([]string{"scene", "source"}, slices.Sorted(maps.Keys(blockReaders)))
	if c.lesson.Talk != nil {
		kinds = append(kinds, slices.Sorted(maps.Keys(talkReaders))...)
	}
	return kinds
}

// isBlock reports whether a fence is meant as a Lockstep block, even a misspelt one.
// Names such as "code", "node" and "scheme" also label ordinary code, so the content
// decides in those cases.
func (c *compiler) isBlock(n *ast.FencedCodeBlock) bool {
	kind, content := strings.ToLower(string(n.Language(c.source))), n.Lines().Value(c.source)
	sorted := func(s string) []byte { return slices.Sorted(slices.Values([]byte(s))) }
	switch near := strictyaml.Nearest(kind, c.blockKinds()); {
	case near == "":
		return false
	case blockKey.Match(content), len(content) == 0, talkReaders[near] != nil && talkBlockKey.Match(content):
		return true
	case kind == "code", kind == "source", kind == "note":
		return c.lesson.fullFrontMatter
	default:
		return bytes.Equal(sorted(kind), sorted(near)) // equal, apart from the order of letters
	}
}

// codeLanguage returns the language of a code block, without options such as js{1,3}.
func codeLanguage(n ast.Node, source []byte) string {
	if fenced, ok := n.(*ast.FencedCodeBlock); ok {
		return string(languageName.Find(fenced.Language(source)))
	}
	return ""
}

// innerFence returns the number of the first line of a block that opens another fence, or 0.
func innerFence(content []byte) int {
	return 1 + slices.IndexFunc(bytes.Split(content, []byte("\n")), func(line []byte) bool {
		return bytes.HasPrefix(line, []byte("```"))
	})
}
