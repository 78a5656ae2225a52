package tutor

import (
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"lockstep/server/lesson"
)

// Section is the prose from one heading of a lesson to the next. It omits scenes,
// questions, challenges, exercises and code samples, all of which contain answers.
type Section struct {
	ID    string // empty for the introduction
	Title string

	paragraphs []paragraph
	code       []string              // the text of its samples
	folds      []string              // the titles of collapsible sections
	blocks     map[string]*html.Node // the blocks omitted from the text, by id
	follows    string                // SLUG/ID of a prediction that ends the previous section
}

type paragraph struct {
	text       string
	row        bool   // it is a row of a table, which means little alone
	step       bool   // it is a step of a scene's program, which is often wrong on purpose
	prediction string // SLUG/ID of the preceding prediction, whose answer the paragraph may reveal
}

func (p paragraph) visible(answered []string) bool {
	return p.prediction == "" || slices.Contains(answered, p.prediction)
}

// Text returns the paragraphs that do not follow an unanswered prediction.
func (s *Section) Text(answered []string) string {
	var texts []string
	for _, p := range s.paragraphs {
		if p.visible(answered) {
			texts = append(texts, p.text)
		}
	}
	return strings.Join(texts, "\n")
}

// FindSection returns the section with the given heading or block, or else the introduction.
// An exercise or challenge is a section of its own that holds only the task.
func FindSection(l *lesson.Lesson, id string) *Section {
	all := sections(l)
	s := all[max(0, slices.IndexFunc(all, func(s *Section) bool { return s.ID == id || s.blocks[id] != nil }))]
	if block := s.blocks[id]; block != nil && hasClass(block, "exercise", "challenge") {
		return task(id, block)
	}
	return s
}

func task(id string, block *html.Node) *Section {
	s := &Section{ID: id}
	for n := range block.ChildNodes() {
		switch {
		case n.DataAtom == atom.H3:
			s.Title = plainText(n)
		case n.DataAtom == atom.Dl, n.DataAtom == atom.P && attribute(n, "class") == "":
			s.paragraphs = append(s.paragraphs, paragraph{text: plainText(n)})
		}
	}
	return s
}

// sections reads the rendered lesson, so it sees the same text and anchors as the learner.
func sections(l *lesson.Lesson) []*Section {
	r := sectionReader{slug: l.Slug}
	r.start("", l.Title)
	// Parsing fails only on extreme nesting. Such a lesson is still found by its title.
	if root, err := html.Parse(strings.NewReader(string(l.Body))); err == nil {
		r.read(root)
	}
	return r.sections
}

type sectionReader struct {
	slug       string
	sections   []*Section
	current    *Section
	prediction string
}

func (r *sectionReader) start(id, title string) {
	next := &Section{ID: id, Title: title, blocks: map[string]*html.Node{}}
	if r.prediction != "" && !slices.ContainsFunc(r.current.paragraphs, func(p paragraph) bool { return p.prediction == r.prediction }) {
		next.follows = r.prediction
	}
	r.current, r.prediction = next, ""
	r.sections = append(r.sections, r.current)
}

func (r *sectionReader) read(n *html.Node) {
	id, block := attribute(n, "id"), attribute(n, "data-block")
	if block == "predict" {
		r.prediction = r.slug + "/" + id
	}
	if block != "" && block != "note" && block != "decision" || hasClass(n, "player", "sample", "duration", "block-kind") {
		r.current.blocks[id] = n
		if block == "code" {
			r.current.code = append(r.current.code, sampleText(n))
		}
		return
	}
	switch n.DataAtom {
	case atom.H1, atom.H2, atom.H3, atom.H4, atom.H5, atom.H6:
		if id != "" && !hasClass(n.Parent, "node") { // a decision tree shows one node at a time
			r.start(id, plainText(n))
		}
	case atom.Summary:
		r.current.folds = append(r.current.folds, plainText(n))
	case atom.P, atom.Li, atom.Tr, atom.Pre, atom.Dt, atom.Dd:
		if text := plainText(n); text != "" {
			r.current.paragraphs = append(r.current.paragraphs, paragraph{text: text, row: n.DataAtom == atom.Tr, step: hasClass(n.Parent, "steps"), prediction: r.prediction})
		}
	default:
		for child := range n.ChildNodes() {
			r.read(child)
		}
	}
}

// sampleText returns the code in a sample's block, without its buttons.
func sampleText(block *html.Node) (text string) {
	for n := range block.Descendants() {
		if n.DataAtom == atom.Pre {
			text += plainText(n) + "\n"
		}
	}
	return text
}

func plainText(n *html.Node) string {
	var b strings.Builder
	for d := range n.Descendants() {
		switch {
		case d.Type == html.TextNode && attribute(d.Parent, "aria-hidden") != "true":
			b.WriteString(d.Data)
		case d.DataAtom == atom.Td || d.DataAtom == atom.Th || d.DataAtom == atom.Dd || d.DataAtom == atom.Li:
			b.WriteString(" · ")
		}
	}
	return strings.Trim(strings.Join(strings.Fields(b.String()), " "), "· ")
}

func attribute(n *html.Node, name string) string {
	for _, a := range n.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}

func hasClass(n *html.Node, names ...string) bool {
	return slices.ContainsFunc(strings.Fields(attribute(n, "class")), func(class string) bool { return slices.Contains(names, class) })
}
