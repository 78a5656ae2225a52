package lesson

import (
	"cmp"
	"html/template"
	"slices"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/ast"

	"lockstep/server/internal/course/deck"
)

// maxLead is the length of the longest paragraph that a slide shows.
const maxLead = 30 * perWord

// deckBuilder turns a lesson's blocks into slides.
type deckBuilder struct {
	*compiler
	html    func([]ast.Node) template.HTML
	summary []ast.Node // these have their own slide

	slides     []deck.Slide
	introNotes template.HTML // an introduction that has no slide of its own
	figure     string        // the ID of the latest figure
	count      int           // the number of slides since that figure
	end        int           // the number of slides before the summary, if that follows the figure; otherwise 0
}

// slideSection collects the slides under one heading.
type slideSection struct {
	heading string
	folded  bool
	intro   bool       // it precedes the first heading
	latest  int        // the index of its latest slide, or -1
	prose   []ast.Node // the text since that slide
}

// addBlocks adds the slides of the document or of a fold, starting in section s.
func (b *deckBuilder) addBlocks(parent ast.Node, s slideSection) {
	for _, n := range children(parent) {
		switch n := n.(type) {
		case *ast.Heading:
			b.flush(&s)
			s = slideSection{heading: strings.TrimSpace(b.textOf(n)), folded: s.folded, latest: -1}
		case *fold:
			b.flush(&s)
			b.addBlocks(n, slideSection{heading: cmp.Or(n.title, s.heading), folded: true, latest: -1})
		case *figure:
			b.add(&s, deck.Slide{Kind: deck.Figure, ID: n.scene.ID})
		case *blockNode:
			b.addPart(&s, n)
		default:
			b.addText(&s, n)
		}
	}
	b.flush(&s)
}

func (b *deckBuilder) addPart(s *slideSection, n *blockNode) {
	switch part := n.part.(type) {
	case *Code:
		b.addCode(s, deck.Sample, part.Samples[0].Lines)
	case *Note:
		s.prose = append(s.prose, n)
	case *Quiz:
		b.flush(s)
		if last := len(b.slides) - 1; last >= 0 {
			b.slides[last].Quizzes = append(b.slides[last].Quizzes, part.ID)
		}
	}
}

func (b *deckBuilder) addText(s *slideSection, n ast.Node) {
	if slices.Contains(b.summary, n) {
		b.end = len(b.slides)
		return
	}
	switch n.Kind() {
	case ast.KindFencedCodeBlock, ast.KindCodeBlock:
		b.addCode(s, deck.Code, b.splitLines(codeLanguage(n, b.source), string(n.Lines().Value(b.source))))
	case ast.KindList, kindTableScroller:
		b.add(s, deck.Slide{Kind: deck.List, Pages: []template.HTML{b.html([]ast.Node{n})}})
	case ast.KindParagraph, ast.KindBlockquote:
		s.prose = append(s.prose, n)
	case kindMarkup:
		if !n.(*markup).authored { // raw HTML may open an element that a later block closes
			s.prose = append(s.prose, n)
		}
	}
}

func (b *deckBuilder) addCode(s *slideSection, kind deck.Kind, code []Line) {
	var lines []string
	for _, line := range code {
		lines = append(lines, string(wrappable(line)))
	}
	if len(lines) > 0 {
		b.add(s, deck.Slide{Kind: kind, Pages: deck.CodePages(lines)})
	}
}

// add appends a slide. The paragraph before it introduces it, and earlier prose explains the
// section's previous slide, if there is one.
func (b *deckBuilder) add(s *slideSection, slide deck.Slide) {
	if last := len(s.prose) - 1; last >= 0 {
		earlier, intro := b.html(s.prose[:last]), b.html(s.prose[last:])
		if s.latest >= 0 {
			b.slides[s.latest].Notes += earlier
		} else {
			slide.Notes = earlier
		}
		if slide.Kind != deck.Figure && s.prose[last].Kind() == ast.KindParagraph {
			slide.Intro = intro
		}
		if slide.Intro != "" && htmlReadingTime(intro) <= maxLead {
			slide.Lead = intro
		} else {
			slide.Notes += intro
		}
	}
	if slide.Kind == deck.Figure {
		b.figure, b.count, b.end = slide.ID, 0, 0
	} else {
		b.count++
		slide.ID = b.figure + "+" + strconv.Itoa(b.count)
	}
	slide.Heading, slide.Folded = s.heading, s.folded
	s.latest, s.prose = len(b.slides), nil
	b.slides = append(b.slides, slide)
}

// flush adds the pending prose to the notes of the section's latest slide. A section without a
// slide gets one for its heading.
func (b *deckBuilder) flush(s *slideSection) {
	notes := b.html(s.prose)
	s.prose = nil
	switch {
	case notes == "":
	case s.latest >= 0:
		b.slides[s.latest].Notes += notes
	case s.intro:
		b.introNotes += notes
	default:
		b.add(s, deck.Slide{Kind: deck.Heading, Pages: []template.HTML{""}, Notes: notes})
	}
}

// build returns the slides of a document, without any appendix after its summary.
func (b *deckBuilder) build(doc *ast.Document) []deck.Slide {
	b.addBlocks(doc, slideSection{heading: b.lesson.Title, intro: true, latest: -1})
	if len(b.slides) > 0 {
		b.slides[0].Notes = b.introNotes + b.slides[0].Notes
	}
	return b.slides[:cmp.Or(b.end, len(b.slides))]
}
