package lesson

import (
	"cmp"
	"html/template"
	"io/fs"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/ast"
	extast "github.com/yuin/goldmark/extension/ast"

	"lockstep/lessons"
	"lockstep/server/internal/course/deck"
)

const (
	maxLead         = 30 * perWord // the longest paragraph that is shown with a list, code or an image
	maxOpening      = 80 * perWord // the same for the lesson's first slide after its title
	maxShortSection = 60 * perWord // the longest section whose paragraphs are all shown
)

// deckBuilder turns a lesson's blocks into slides.
type deckBuilder struct {
	*compiler
	html    func(...ast.Node) template.HTML
	summary []ast.Node // these have their own slide

	slides  []deck.Slide
	omitted deck.Omissions
	figure  string         // the ID of the latest figure
	counts  map[string]int // the slides since that figure, by series
}

// The two series of slide IDs; see [deck.Slide].
const (
	mainSeries  = "+"
	extraSeries = "~"
)

// slideSection collects the slides under one heading.
type slideSection struct {
	heading string
	anchors deck.Section
	folded  bool
	counted bool      // it needs no further ID of the main series
	id      string    // an ID that is reserved for its next slide
	latest  int       // the index of its latest slide, or 0 for none
	prose   []passage // the text since that slide
}

// passage is a paragraph, image, quotation or alert that has yet to be placed.
type passage struct {
	kind deck.Kind // empty if it shows nothing, as an anchor does
	html template.HTML
	line int
	raw  bool // it is a block of HTML
}

func joinPassages(list []passage) template.HTML {
	var b strings.Builder
	for _, p := range list {
		b.WriteString(string(p.html))
	}
	return template.HTML(b.String())
}

// build adds the title and the slides of a document.
func (b *deckBuilder) build(doc *ast.Document) {
	lede := template.HTML(template.HTMLEscapeString(b.lesson.Lede))
	b.slides = []deck.Slide{{ID: deck.TitleID, Kind: deck.Title, Heading: b.lesson.Title, Pages: []template.HTML{lede}}}
	if b.isTalk() {
		b.slides[0].Author = b.lesson.author
	}
	b.counts = make(map[string]int)
	b.addBlocks(doc, slideSection{heading: b.lesson.Title, counted: true})
	deck.SetPlaces(b.slides)
	// An author's edited copy stays positional, because that author's talks count its slides.
	// An unedited one keeps its names, also after an upgrade has changed the built-in lesson.
	// A talk has no released names, so all its slides are named by their places.
	if b.isTalk() || isCopyOf(cmp.Or[fs.FS](b.options.BuiltIn, lessons.FS), b.lesson) || deck.IsReleasedFile(b.lesson.Slug, b.lesson.Digest) {
		deck.KeepReleasedNames(b.lesson.Slug, b.slides)
	}
}

// isTalk reports whether every paragraph is a note.
func (b *deckBuilder) isTalk() bool { return b.lesson.Talk != nil }

// addBlocks adds the slides of the document or of a fold, starting in section s.
func (b *deckBuilder) addBlocks(parent ast.Node, s slideSection) {
	for _, n := range children(parent) {
		switch n := n.(type) {
		case *ast.Heading:
			b.flush(&s)
			s = slideSection{heading: strings.TrimSpace(b.textOf(n)), anchors: s.anchors.Enter(n.Level, idOf(n)), folded: s.folded}
			if next := n.NextSibling(); next == nil || next.Kind() == ast.KindHeading || next.Kind() == extast.KindFootnoteList {
				b.omitted.Headings = append(b.omitted.Headings, b.at(n).line)
			}
		case *fold:
			b.flush(&s)
			b.addBlocks(n, slideSection{heading: cmp.Or(n.title, s.heading), anchors: s.anchors, folded: true})
		case *figure:
			b.addMain(&s, deck.Slide{Kind: deck.Figure, ID: n.scene.ID})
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
		b.addCode(s, deck.Sample, part.slideSample().Lines)
	case *Note:
		s.prose = append(s.prose, passage{kind: deck.Alert, html: b.html(n)})
	case *deck.DemoBlock:
		b.add(s, deck.Slide{Kind: deck.Demo, ID: deck.DemoPrefix + part.Name, NoPoll: !part.Poll}, b.addPassages(s))
	case *deck.RoundBlock:
		b.add(s, deck.Slide{Kind: deck.Round, ID: part.String(), Round: part}, b.addPassages(s))
	case *Challenge, *Exercise:
		if b.isTalk() {
			b.omit(n)
		}
	case *Decision:
		b.omit(n)
	case *Quiz:
		b.flush(s)
		last := &b.slides[len(b.slides)-1]
		last.Quizzes, last.QuizSections = append(last.Quizzes, part.ID), append(last.QuizSections, s.anchors)
		if part.Kind == QuizNumber && len(part.Near) == 0 {
			b.omit(n)
		}
	}
}

func (b *deckBuilder) addText(s *slideSection, n ast.Node) {
	if i := slices.Index(b.summary, n); i >= 0 {
		if i == 0 {
			b.add(s, deck.Slide{Kind: deck.Summary, ID: deck.SummaryID, Whole: b.html(b.summary...)}, nil)
		}
		return
	}
	switch n.Kind() {
	case ast.KindFencedCodeBlock, ast.KindCodeBlock:
		b.addCode(s, deck.Code, b.splitLines(codeLanguage(n, b.source), string(n.Lines().Value(b.source))))
	case ast.KindList, kindTableScroller:
		b.addMain(s, deck.Slide{Kind: deck.List, Whole: b.html(n)})
	case extast.KindFootnoteList:
		for _, note := range children(n) {
			b.omit(note)
		}
	case ast.KindParagraph, ast.KindBlockquote, kindMarkup:
		if len(descendants[*figure](n))+len(descendants[*blockNode](n)) > 0 { // raw HTML around blocks, which need the page's scripts
			b.omit(n)
		} else {
			s.prose = append(s.prose, b.passageOf(n))
		}
	}
}

var listStart = regexp.MustCompile(`<(table|ul|ol|dl|pre)\b`)

func (b *deckBuilder) passageOf(n ast.Node) passage {
	m, isMarkup := n.(*markup)
	p := passage{html: b.html(n), line: b.at(n).line, raw: isMarkup && m.authored}
	switch text := string(p.html); {
	case strings.HasPrefix(text, `<div class="note`):
		p.kind = deck.Alert
	case strings.Contains(text, "<blockquote"):
		p.kind = deck.Quote
	case strings.Contains(text, "<img "):
		p.kind = deck.Image
	case listStart.MatchString(text):
		p.kind = deck.List
	case strings.TrimSpace(htmlTag.ReplaceAllString(text, "")) != "":
		p.kind = deck.Text
	}
	return p
}

func (b *deckBuilder) addCode(s *slideSection, kind deck.Kind, code []Line) {
	var lines []string
	for _, line := range code {
		lines = append(lines, string(wrappable(line)))
	}
	if len(lines) > 0 {
		b.addMain(s, deck.Slide{Kind: kind, Pages: deck.CodePages(lines)})
	}
}

func (b *deckBuilder) nextID(series string) string {
	b.counts[series]++
	return b.figure + series + strconv.Itoa(b.counts[series])
}

// addMain adds a figure, code or a list, after the section's pending prose.
func (b *deckBuilder) addMain(s *slideSection, slide deck.Slide) {
	paragraphs := b.addPassages(s)
	if slide.Kind == deck.Figure {
		b.figure = slide.ID
		clear(b.counts)
	} else {
		slide.ID = b.nextID(mainSeries)
	}
	s.counted = true
	b.add(s, slide, paragraphs)
}

// addPassages gives each pending image, quotation and alert a slide, and returns the paragraphs after the last.
func (b *deckBuilder) addPassages(s *slideSection) (paragraphs []passage) {
	for _, p := range s.prose {
		switch p.kind {
		case deck.Text:
			paragraphs = append(paragraphs, p)
		case deck.Alert: // an aside does not state the section's point
			if !b.isTalk() {
				b.addParagraphs(s, paragraphs)
				paragraphs = nil
			}
			fallthrough
		case deck.Image, deck.Quote, deck.List:
			b.add(s, deck.Slide{Kind: p.kind, Whole: p.html}, paragraphs)
			paragraphs = nil
		}
	}
	s.prose = nil
	return paragraphs
}

// add appends a slide. The last of the paragraphs before it introduces it, and the others explain
// the section's previous slide, if there is one.
func (b *deckBuilder) add(s *slideSection, slide deck.Slide, before []passage) {
	if b.isTalk() {
		slide.Notes = b.addSpoken(s, before)
	} else if last := len(before) - 1; last >= 0 {
		if s.latest > 0 {
			b.addNotes(&b.slides[s.latest], before[:last])
		} else {
			b.addNotes(&slide, before[:last])
		}
		if slide.Kind != deck.Figure {
			slide.Intro = before[last].html
		}
		length := htmlReadingTime(slide.Intro)
		if slide.Intro != "" && (length <= maxLead || (length <= maxOpening && len(b.slides) == 1)) {
			slide.Lead = slide.Intro
		} else {
			b.addNotes(&slide, before[last:])
		}
	}
	if slide.ID = cmp.Or(slide.ID, s.id); slide.ID == "" {
		slide.ID = b.nextID(extraSeries)
	}
	if slide.Whole != "" {
		slide.Pages = deck.TextPages(slide.Whole)
	}
	slide.Heading, slide.Section, slide.Folded = s.heading, s.anchors, s.folded
	s.latest, s.id = len(b.slides), ""
	b.slides = append(b.slides, slide)
}

// flush places the prose at the end of a section.
func (b *deckBuilder) flush(s *slideSection) {
	if !s.counted && slices.ContainsFunc(s.prose, func(p passage) bool { return !p.raw }) {
		s.id, s.counted = b.nextID(mainSeries), true
	}
	b.addParagraphs(s, b.addPassages(s))
}

// addParagraphs places paragraphs that introduce nothing. They are notes, unless the section has no slide yet.
func (b *deckBuilder) addParagraphs(s *slideSection, paragraphs []passage) {
	switch {
	case b.isTalk() && b.awaitsSlide(s):
		b.add(s, deck.Slide{Kind: deck.Heading, Whole: template.HTML("<h2>" + template.HTMLEscapeString(s.heading) + "</h2>")}, paragraphs)
	case b.isTalk():
		b.addSpoken(s, paragraphs)
	case s.latest > 0:
		b.addNotes(&b.slides[s.latest], paragraphs)
	case len(paragraphs) > 0:
		slide := deck.Slide{Kind: deck.Text, Whole: paragraphs[0].html, Intro: joinPassages(paragraphs[1:])}
		if htmlReadingTime(slide.Whole+slide.Intro) <= maxShortSection {
			slide.Lead = slide.Intro
		} else {
			b.addNotes(&slide, paragraphs[1:])
		}
		b.add(s, slide, nil)
	}
}

// awaitsSlide reports whether a section has no slide yet. The opening has the title.
func (b *deckBuilder) awaitsSlide(s *slideSection) bool {
	return s.latest == 0 && (s.folded || s.anchors.Anchor() != "")
}

// addSpoken adds a talk's paragraphs to the notes of the slide above them, which may be the title. It
// returns them instead if they precede their section's first slide.
func (b *deckBuilder) addSpoken(s *slideSection, paragraphs []passage) (unplaced template.HTML) {
	if b.awaitsSlide(s) {
		return joinPassages(paragraphs)
	}
	b.slides[s.latest].Notes += joinPassages(paragraphs)
	return ""
}

func (b *deckBuilder) addNotes(slide *deck.Slide, paragraphs []passage) {
	slide.Notes += joinPassages(paragraphs)
	for _, p := range paragraphs {
		b.omitted.InNotes = append(b.omitted.InNotes, p.line)
	}
}

func (b *deckBuilder) omit(n ast.Node) { b.omitted.Missing = append(b.omitted.Missing, b.at(n).line) }
