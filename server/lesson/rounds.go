package lesson

import (
	"io/fs"
	"strings"

	"github.com/yuin/goldmark/ast"

	"lockstep/server/internal/course/section"
	"lockstep/server/playground"
	"lockstep/sim/strictyaml"
)

// roundsIn returns the slug that a tree's playground file names as its rounds, or "". Package
// playground reports that file's mistakes.
func roundsIn(fsys fs.FS) string {
	if fsys == nil {
		return ""
	}
	root, err := strictyaml.ReadFile(fsys, playground.File)
	if err != nil {
		return ""
	}
	v, ok := root.Get("rounds")
	if !ok {
		return ""
	}
	slug, _ := v.Text()
	return slug
}

// Rounds returns the slug of the lesson that a first visit to the playground plays, or "".
func (c *Course) Rounds() string { return c.rounds }

// listSections records the document's top-level sections, and where they have text.
func (c *compiler) listSections(doc *ast.Document) {
	sections := []section.Section{{Title: c.lesson.Title}}
	for _, n := range children(doc) {
		if _, isBlock := n.(*blockNode); startsSection(n) {
			sections = append(sections, section.Section{Title: strings.TrimSpace(c.textOf(n)), Anchor: idOf(n.(*ast.Heading)), Line: c.at(n).line})
		} else if last := &sections[len(sections)-1]; !isBlock && !isFigure(n) && n.Kind() != ast.KindHTMLBlock && n.Kind() != ast.KindLinkReferenceDefinition {
			last.Text = append(last.Text, c.at(n).line)
		}
	}
	c.lesson.Sections = sections
}
