package lesson

import (
	"bytes"
	"cmp"
	"errors"
	"html/template"
	"io/fs"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	extast "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"

	"lockstep/web/phrase"
)

// render parses a document and fills in its lesson. Code samples are read from fsys.
func (ld *loader) render(fsys fs.FS, d *document) error {
	if d.err != nil {
		return d.err
	}
	l := d.lesson
	c := &compiler{
		loader: ld, lesson: l, phrases: ld.options.Phrases[l.Lang], source: d.body, fsys: fsys, defaultTitle: d.defaultTitle,
		ids:     map[string]bool{"lesson": true, "phrases": true}, // the ids of the page's main element and of its scripts' phrase catalog
		renamed: make(map[string]bool),
	}
	md := newMarkdown([]parser.Option{
		parser.WithBlockParsers(
			util.Prioritized(foldParser{}, 100),
			// Each precedes the default parser that it wraps.
			util.Prioritized(headingParser{parser.NewSetextHeadingParser()}, 99),
			util.Prioritized(headingParser{parser.NewATXHeadingParser()}, 599),
		),
		parser.WithInlineParsers(util.Prioritized(attachedURL{}, 999)),
		// Goldmark collects footnotes at priority 999.
		parser.WithASTTransformers(util.Prioritized(unusedFootnotes{c}, 998), util.Prioritized(c, 1000)),
	}, renderer.WithNodeRenderers(util.Prioritized(c, 100)))
	extension.Footnote.Extend(md)
	extension.TaskList.Extend(md)
	extension.Linkify.Extend(md)
	var out bytes.Buffer
	err := md.Convert(d.body, &out)
	if problems := errors.Join(c.problems...); problems != nil {
		return problems
	}
	l.Body, l.Edition = template.HTML(out.String()), l.edition()
	return err
}

// compiler converts one lesson's syntax tree to HTML. It is both a goldmark AST transformer
// and a node renderer.
type compiler struct {
	*loader
	lesson   *Lesson
	phrases  phrase.Catalog
	source   []byte
	fsys     fs.FS // the lessons folder, for code samples
	problems []error

	figures    []*figure
	contents   []Heading       // the headings that start a chapter
	codeBlocks int             // numbers the code blocks
	ids        map[string]bool // element ids in use on the page
	renamed    map[string]bool // heading ids that were given renamedSuffix
	fold       *fold           // the open fold, or nil

	defaultTitle string
	titleID      string   // id of the heading that became the title
	titleBlock   ast.Node // HTML block whose h1 became the title
	remoteImages bool     // a warning about remote images has been given
	sceneFailed  bool     // a block that may be a scene is invalid, which has been reported
}

func (c *compiler) report(err error) {
	if err != nil && !errors.Is(err, errSceneFailed) {
		c.problems = append(c.problems, err)
	}
}

// Transform validates the tree, converts fenced blocks and lists of steps, and lays out the
// page. It implements [parser.ASTTransformer].
func (c *compiler) Transform(doc *ast.Document, r text.Reader, _ parser.Context) {
	l := c.lesson
	c.convertAdmonitions(doc)
	c.prepare(doc)
	mergeTexts(doc)
	c.checkImageSpaces(doc)

	headings := descendants[*ast.Heading](doc)
	c.claimExplicitIDs(headings)
	for _, n := range children(doc) {
		switch n := n.(type) {
		case *ast.FencedCodeBlock:
			c.compileBlock(doc, n)
		case *fold:
			c.markFold(n)
		}
	}
	for _, f := range c.figures {
		c.bindSteps(f)
	}
	c.generateIDs(headings)
	c.takeTitle(doc)
	c.listHeadings(descendants[*ast.Heading](doc))
	l.Title, l.Summary = cmp.Or(l.Title, c.defaultTitle), cmp.Or(l.Summary, c.excerpt(doc))

	c.groupFolds(doc)
	l.Duration = c.duration(doc)
	normalizeSoftBreaks(doc, c.source)
	c.resolveChildren(doc, false)
	slices.SortStableFunc(l.Links, func(a, b Link) int { return a.Line - b.Line })
	if !c.textOnly && !l.IsRounds && l.Talk == nil {
		c.linkTerms(doc)
	}
	c.layOut(doc)
}

// prepare checks and converts individual nodes. Client badges and lists of steps apply
// only to files written for Lockstep; in ordinary Markdown the same syntax is just text.
func (c *compiler) prepare(doc *ast.Document) {
	native := c.lesson.fullFrontMatter || c.lesson.Talk != nil || slices.ContainsFunc(descendants[*ast.FencedCodeBlock](doc), c.isBlock)
	for _, n := range descendants[ast.Node](doc) {
		switch n := n.(type) {
		case *clientName:
			if !native {
				name := n.FirstChild().(*ast.Text).Segment
				replace(n, ast.NewTextSegment(name.WithStart(name.Start-len("@"))))
			}
		case *ast.List:
			if native {
				markSteps(n)
			}
		case *ast.Paragraph:
			c.checkMarkers(n)
		case *ast.Blockquote:
			c.convertAlert(n)
		case *extast.Table:
			wrapTable(n)
		case *extast.TableRow:
			c.checkRow(n)
		case *extast.TaskCheckBox:
			c.labelTask(n)
		case *fold:
			if n.Parent() != ast.Node(doc) {
				c.report(c.at(n).errorf("a fold marker cannot be inside a list or quotation; start it in column 1"))
			}
		case *ast.FencedCodeBlock:
			if n.Parent() != ast.Node(doc) && c.isBlock(n) {
				c.report(c.at(n).errorf("a %s block cannot be inside a list, quotation or alert; move it to the top level", n.Language(c.source)))
			}
		}
	}
}

// plainText returns the text of a node without its markup.
func plainText(n ast.Node, source []byte) string {
	var b strings.Builder
	for child := n.FirstChild(); child != nil; child = child.NextSibling() {
		if t, ok := child.(*ast.Text); ok {
			b.Write(t.Segment.Value(source))
			continue
		}
		b.WriteString(plainText(child, source))
	}
	return b.String()
}

// at returns the location where a node begins.
func (c *compiler) at(n ast.Node) location {
	offset := min(max(0, n.Pos()), len(c.source))
	switch {
	case n.Kind() == ast.KindFencedCodeBlock && n.(*ast.FencedCodeBlock).Info != nil:
		offset = n.(*ast.FencedCodeBlock).Info.Segment.Start
	case n.Kind() == ast.KindRawHTML:
		offset = n.(*ast.RawHTML).Segments.At(0).Start
	case n.Type() == ast.TypeBlock && n.Lines().Len() > 0:
		offset = n.Lines().At(0).Start
	}
	return location{c.lesson.File, 1 + bytes.Count(c.source[:offset], []byte("\n"))}
}

// RegisterFuncs implements [renderer.NodeRenderer].
func (c *compiler) RegisterFuncs(r renderer.NodeRendererFuncRegisterer) {
	r.Register(kindChapter, renderChapter)
	r.Register(kindProse, c.renderProse)
	r.Register(kindFold, c.renderFold)
	r.Register(kindFigure, c.renderFigure)
	r.Register(kindBlock, c.renderBlock)
	r.Register(kindTableScroller, renderTableScroller)
	r.Register(kindStepName, renderStepName)
	r.Register(kindStepText, renderStepText)
	r.Register(ast.KindFencedCodeBlock, c.renderCode)
	r.Register(ast.KindCodeBlock, c.renderCode)
	r.Register(kindMarkup, renderMarkup)
}
