package lesson

import (
	"html/template"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"

	"lockstep/server/course/deck"
	"lockstep/server/course/lecture"
)

// Slides holds the prose that a room shows without the lesson's page. It has no footnotes.
// Only Deck has links and images, whose addresses are relative to that page.
type Slides struct {
	Premises map[string]template.HTML // the text that introduces each prediction, by its ID
	Summary  template.HTML            // the body of the last summary section; can be empty

	Deck    []deck.Slide // starts with the title
	Omitted deck.Omissions

	Figures map[string]lecture.Figure // by the scene's ID; only for scenes that have been played
}

// summaryNames are the heading ids and lowercase titles of a summary section.
var summaryNames = []string{"in-short", "summary", "conclusion", "recap", "takeaways", "key takeaways", "ringkasan", "rumusan", "小结", "总结"}

var (
	// pageReferences matches sanitized markup that only works on the lesson's page.
	pageReferences = regexp.MustCompile(`<sup id="fnref.*?</sup>| id="[^"]*"`)
	linkElement    = regexp.MustCompile(`(?s)<a(\s[^>]*)?>(.*?)</a>`)
	linkAddress    = regexp.MustCompile(`\shref="([^"]*)"`)
	imageOrLinkTag = regexp.MustCompile(`<img\s[^>]*>|</?a(\s[^>]*)?>`)
)

// extractSlides fills in the lesson's Slides. It must run before the document is laid out.
func (c *compiler) extractSlides(doc *ast.Document) {
	r := slideRenderer{c}
	summary := c.summaryNodes(doc)

	b := deckBuilder{compiler: c, html: r.html, summary: summary}
	b.build(doc)

	slides := Slides{
		Premises: make(map[string]template.HTML),
		Summary:  r.plainHTML(summary),
		Deck:     b.slides,
		Omitted:  b.omitted,
		Figures:  make(map[string]lecture.Figure),
	}

	for _, block := range descendants[*blockNode](doc) {
		p, ok := block.part.(*Predict)
		if !ok {
			continue
		}
		if !c.isTalk() { // a talk's paragraphs are only spoken
			slides.Premises[p.ID] = r.plainHTML(c.premiseOf(p, block))
		}
	}

	for _, f := range c.figures {
		if len(f.events) > 0 && len(c.problems) == 0 {
			slides.Figures[f.scene.ID] = c.listSteps(f)
		}
	}
	c.lesson.Slides = slides
}

// premiseOf returns the text that introduces a prediction's scene, and then its own block.
func (c *compiler) premiseOf(p *Predict, block *blockNode) []ast.Node {
	for _, f := range c.figures {
		if f.scene == p.Scene {
			return append(leadIn(f), leadIn(block)...)
		}
	}
	return nil
}

// slideRenderer renders parts of a lesson for a room. It renders them as the lesson's page does,
// and then removes what would not work away from that page, such as footnote marks.
type slideRenderer struct{ compiler *compiler }

func (r slideRenderer) html(nodes ...ast.Node) template.HTML {
	c := r.compiler
	var out strings.Builder
	for _, n := range nodes {
		c.report(c.renderer.Render(&out, c.source, n))
	}

	rendered := out.String()
	if strings.Contains(rendered, ` id="`) { // much faster than the pattern, and most passages have none
		rendered = pageReferences.ReplaceAllString(rendered, "")
	}
	return template.HTML(linkElement.ReplaceAllStringFunc(rendered, c.slideLink))
}

// plainHTML is like html, but also removes images and turns links into text.
func (r slideRenderer) plainHTML(nodes []ast.Node) template.HTML {
	return template.HTML(imageOrLinkTag.ReplaceAllString(string(r.html(nodes...)), ""))
}

// slideLink makes a link open beside the room. A lesson's cross-references become plain text, but a
// talk's links to this site are there for the audience.
func (c *compiler) slideLink(element string) string {
	parts := linkElement.FindStringSubmatch(element)
	href, text := linkAddress.FindStringSubmatch(parts[1]), parts[2]
	if href == nil {
		return text
	}

	linkTo := func(address string) string {
		return `<a href="` + address + `" target="_blank" rel="noopener noreferrer">` + text + "</a>"
	}
	address := href[1]
	isFragmentOrRooted := strings.HasPrefix(address, "#") || strings.HasPrefix(address, "/")
	isRelative := !externalURL.MatchString(address) && !isFragmentOrRooted

	switch {
	case webURL.MatchString(address) && text == address:
		return linkTo(address)
	case webURL.MatchString(address):
		return linkTo(address) + `<span data-address="` + address + `"></span>` // for the projector and the handout
	case isRelative && c.isTalk():
		target := "../../" + c.lesson.Lang + "/lesson/" + address
		return linkTo(target) + `<span data-address="` + path.Clean(target) + `"></span>` // the room adds its host
	}
	return text
}

// leadIn returns the paragraph that introduces a block, with any code or bullet list between
// them. It skips lists of steps, which the scene's captions narrate, and code samples, which
// need the page's scripts.
func leadIn(block ast.Node) (nodes []ast.Node) {
	for n := block.PreviousSibling(); n != nil; n = n.PreviousSibling() {
		if isSteps(n) || isSample(n) {
			continue
		}
		if !isSlideText(n) {
			break
		}
		nodes = slices.Insert(nodes, 0, n)
		if n.Kind() == ast.KindParagraph {
			break
		}
	}
	return nodes
}

func isSample(n ast.Node) bool {
	s, ok := n.(*blockNode)
	if !ok {
		return false
	}
	_, ok = s.part.(*Code)
	return ok
}

func isSlideText(n ast.Node) bool {
	return slices.Contains([]ast.NodeKind{ast.KindParagraph, ast.KindList, ast.KindCodeBlock}, n.Kind())
}

// summaryNodes returns the text of the document's last summary section.
func (c *compiler) summaryNodes(doc *ast.Document) []ast.Node {
	var nodes []ast.Node
	inSummary := false
	for _, n := range children(doc) {
		if h, ok := n.(*ast.Heading); ok {
			inSummary = c.headsSummary(h)
			if inSummary {
				nodes = nil
			}
			continue
		}

		isSpoken := c.isTalk() && n.Kind() == ast.KindParagraph
		if inSummary && isSlideText(n) && !isSpoken {
			nodes = append(nodes, n)
		}
	}
	return nodes
}

func (c *compiler) headsSummary(h *ast.Heading) bool {
	title := strings.ToLower(plainText(h, c.source))
	return slices.Contains(summaryNames, idOf(h)) || slices.Contains(summaryNames, title)
}
