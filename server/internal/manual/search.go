package manual

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// MaxQuery is the length of the longest query, in characters.
const MaxQuery = 100

// A long line is cut to maxExcerpt characters, of which excerptLead precede the match.
const maxExcerpt, excerptLead = 200, 60

// Section is a heading with the text up to the next one.
type Section struct {
	Page, Heading string
	Address       string   // relative to /docs/
	prose         []string // paragraphs, list items and table rows
	code          []string // the lines of its examples
}

// Hit is a section that matches a query, with one of its lines.
type Hit struct {
	Section
	Excerpt string

	inHeading, inProse int // how many of the query's words are in its heading, and in its best line of prose
}

// Sections splits pages at their headings.
func Sections(pages []Page) ([]Section, error) {
	var sections []Section
	for _, page := range pages {
		root, err := html.Parse(strings.NewReader(string(page.HTML)))
		if err != nil {
			return nil, err
		}
		sections = appendSections(sections, page, root)
	}
	return sections, nil
}

func appendSections(sections []Section, page Page, parent *html.Node) []Section {
	for n := range parent.ChildNodes() {
		switch last := len(sections) - 1; {
		case slices.Contains([]atom.Atom{atom.H1, atom.H2, atom.H3, atom.H4, atom.H5, atom.H6}, n.DataAtom):
			id := n.Attr[0].Val // a heading has no other attribute
			sections = append(sections, Section{Page: page.Title, Heading: textOf(n), Address: "./" + page.Slug + "#" + id})
		case last >= 0 && (n.DataAtom == atom.P || n.DataAtom == atom.Li || n.DataAtom == atom.Tr):
			sections[last].prose = append(sections[last].prose, strings.Join(strings.Fields(textOf(n)), " "))
		case last >= 0 && n.DataAtom == atom.Pre:
			sections[last].code = append(sections[last].code, strings.Split(textOf(n), "\n")...)
		default:
			sections = appendSections(sections, page, n)
		}
	}
	return sections
}

func textOf(parent *html.Node) string {
	var b strings.Builder
	for n := range parent.Descendants() {
		if n.Type == html.TextNode {
			b.WriteString(n.Data)
		} else if n.DataAtom == atom.Td && strings.TrimSpace(b.String()) != "" {
			b.WriteString("· ")
		}
	}
	return b.String()
}

// Search returns the sections that contain every word of the query, ignoring case. Those with
// the most words in their heading come first, and then those with the most in one line of prose,
// because an example uses a setting without explaining it.
func Search(sections []Section, query string) []Hit {
	words := strings.Fields(strings.ToLower(query))
	var hits []Hit
	for _, s := range sections {
		lines := slices.Concat(s.prose, s.code)
		if len(words) == 0 || countWords(s.Heading+"\n"+strings.Join(lines, "\n"), words) < len(words) {
			continue
		}
		hits = append(hits, Hit{
			Section: s, Excerpt: excerpt(bestLine(lines, words), words),
			inHeading: countWords(s.Heading, words), inProse: countWords(bestLine(s.prose, words), words),
		})
	}
	slices.SortStableFunc(hits, func(a, b Hit) int { return cmp.Or(b.inHeading-a.inHeading, b.inProse-a.inProse) })
	return hits
}

// bestLine returns the first of the lines with the most words, or "" if there are no lines.
func bestLine(lines, words []string) string {
	if len(lines) == 0 {
		return ""
	}
	return slices.MaxFunc(lines, func(a, b string) int { return countWords(a, words) - countWords(b, words) })
}

// countWords returns how many of the lower-case words occur in text.
func countWords(text string, words []string) (n int) {
	text = strings.ToLower(text)
	for _, word := range words {
		if strings.Contains(text, word) {
			n++
		}
	}
	return n
}

// excerpt shortens a line to the part around the first of the words that it contains.
func excerpt(line string, words []string) string {
	runes, start := []rune(line), 0
	for _, word := range words {
		if before, _, found := strings.Cut(strings.ToLower(line), word); found {
			start = max(0, min(utf8.RuneCountInString(before)-excerptLead, len(runes)-maxExcerpt))
			break
		}
	}
	end := min(start+maxExcerpt, len(runes))
	text := string(runes[start:end])
	if start > 0 {
		text = "…" + text[strings.IndexByte(text, ' ')+1:]
	}
	if space := strings.LastIndexByte(text, ' '); end < len(runes) && space > 0 {
		text = text[:space] + "…"
	}
	return text
}
