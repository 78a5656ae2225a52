package lesson

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/microcosm-cc/bluemonday"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/util"
	"golang.org/x/net/html"
)

var (
	allowedTags = strings.Fields(`a abbr b blockquote br caption cite code col colgroup dd del details dfn dl dt em
		figcaption figure h2 h3 h4 h5 h6 hr i img ins kbd li mark ol p pre q rp rt ruby s samp section small span
		strong sub summary sup table tbody td tfoot th thead tr u ul var wbr`)
	// A div becomes a section, so that a misnested one cannot close a div of the page.
	renamedTags = map[string]string{
		"div": "section", "center": "section", "article": "section", "aside": "section", "h1": "h2",
		"font": "span", "big": "span", "nobr": "span", "picture": "span", "tt": "code", "strike": "s",
	}
	voidTags        = strings.Fields("br col hr img wbr")
	optionalEndTags = strings.Fields("dd dt li p td th tr")
	activeTags      = strings.Fields("audio base button embed form iframe input link math meta object script style svg textarea video")
	tagName         = regexp.MustCompile(`^</?([A-Za-z][^\s/>]*)`)
)

var sanitizer = sync.OnceValue(func() *bluemonday.Policy {
	p := bluemonday.NewPolicy()
	p.AllowNoAttrs().OnElements(allowedTags...)
	p.AllowAttrs("id", "title", "lang", "dir", "align").Globally()
	p.AllowAttrs("href", "rel").OnElements("a")
	p.AllowAttrs("src", "alt").OnElements("img")
	p.AllowAttrs("width", "height").Matching(regexp.MustCompile(`^\d+(?:%|px)?$`)).OnElements("img", "td", "th")
	p.AllowAttrs("colspan", "rowspan", "start").Matching(bluemonday.Integer).OnElements("td", "th", "ol")
	p.AllowAttrs("open").OnElements("details")
	p.AllowRelativeURLs(true)
	p.AllowURLSchemes("http", "https", "ftp", "mailto", "tel")
	p.AllowDataURIImages()
	return p
})

// isLiteralTag reports whether a tag is shown as text: an unsupported one such as
// <script>, or text that only resembles one, such as List<S> and a<b and c>d.
func (c *compiler) isLiteralTag(raw string) bool {
	m := tagName.FindStringSubmatch(raw)
	if m == nil {
		return false
	}
	name := strings.ToLower(m[1])
	switch {
	case renamedTags[name] == "" && !slices.Contains(allowedTags, name):
		return true
	case strings.ContainsAny(raw, "=/"), slices.Contains(voidTags, name), slices.Contains(optionalEndTags, m[1]):
		return false
	}
	return !bytes.Contains(c.source, []byte("</"+m[1]+">"))
}

// rawSource returns the source of a raw HTML node, or "" for any other node.
func (c *compiler) rawSource(n ast.Node) string {
	switch n := n.(type) {
	case *ast.RawHTML:
		return string(n.Segments.Value(c.source))
	case *ast.HTMLBlock:
		raw := string(n.Lines().Value(c.source))
		if n.HasClosure() {
			raw += string(n.ClosureLine.Value(c.source))
		}
		return raw
	}
	return ""
}

// resolveChildren sanitizes the raw HTML among a node's children and resolves the rest.
// Markdown between a start tag and its end tag is grouped with them, so that the layout
// cannot separate the tags. An element ends with its parent at the latest.
func (c *compiler) resolveChildren(parent ast.Node, inLink bool) {
	f := htmlFilter{compiler: c, insideLink: inLink}
	var group *markup
	for _, n := range children(parent) {
		raw := c.rawSource(n)
		if raw == "" {
			if group != nil {
				group.AppendChild(group, n)
			}
			c.resolveNode(n, f.inLink())
			continue
		}
		if clean := f.filter(n, raw); strings.TrimSpace(clean) != "" {
			if group == nil {
				group = &markup{authored: true}
				group.SetPos(n.Pos())
				if n.Kind() == ast.KindHTMLBlock {
					group.before, group.after = `<div class="authored">`, "</div>\n"
				}
				parent.InsertBefore(parent, n, group)
			}
			group.AppendChild(group, &markup{before: clean})
		}
		parent.RemoveChild(parent, n)
		if len(f.open) == 0 {
			group = nil
		}
	}
	if group != nil {
		group.after = f.closeFrom(0) + group.after
	}
}

// htmlFilter sanitizes and balances the fragments of raw HTML in one Markdown container.
// Everything it returns is escaped text, the sanitizer's output or its own markup.
type htmlFilter struct {
	*compiler
	insideLink bool
	open       []string // names of unclosed elements
	line       int
}

func (f *htmlFilter) inLink() bool { return f.insideLink || slices.Contains(f.open, "a") }

func (f *htmlFilter) filter(n ast.Node, source string) string {
	var out strings.Builder
	f.line = f.at(n).line
	z, inTitle := html.NewTokenizer(strings.NewReader(source)), false
	for {
		kind := z.Next()
		raw := string(z.Raw())
		t := z.Token()
		switch {
		case kind == html.ErrorToken:
			return out.String() + html.EscapeString(raw)
		case kind == html.TextToken:
			if !inTitle || f.inLink() {
				out.WriteString(html.EscapeString(t.Data))
			}
		case strings.HasPrefix(raw, "<!--"):
			if !strings.HasSuffix(raw, "-->") {
				f.report(location{f.lesson.File, f.line}.errorf("unclosed comment; end it with -->"))
			}
		case t.Data == "source" && strings.Contains(raw, "srcset"): // dropped: the img inside the picture element is shown instead
		case t.Data == "h1" && n == f.titleBlock:
			if inTitle = kind == html.StartTagToken; !inTitle {
				f.titleBlock = nil
			}
		case kind == html.CommentToken, kind == html.DoctypeToken, f.isLiteralTag(raw):
			if kind != html.EndTagToken && slices.Contains(activeTags, t.Data) {
				f.lesson.warnf(f.line, "<%s> is not supported and is shown as text", t.Data)
			}
			out.WriteString(html.EscapeString(raw))
		default:
			out.WriteString(f.element(t))
		}
		f.line += strings.Count(raw, "\n")
	}
}

// element returns the sanitized form of an allowed start or end tag.
func (f *htmlFilter) element(t html.Token) string {
	if t.Data == "center" {
		setAttribute(&t, "align", "center")
	}
	if name := renamedTags[t.Data]; name != "" {
		t.Data = name
	}
	if t.Type == html.EndTagToken && t.Data != "br" { // browsers read </br> as <br>
		for i, name := range slices.Backward(f.open) {
			if name == t.Data {
				inner := f.closeFrom(i + 1)
				f.open = f.open[:i]
				return inner + "</" + name + ">"
			}
		}
		return ""
	}
	if substitute := f.resolveAttributes(&t); substitute != "" {
		return substitute
	}
	selfClosing := t.Type == html.SelfClosingTagToken
	t.Type = html.StartTagToken
	clean := sanitizer().Sanitize(t.String())
	switch {
	case slices.Contains(voidTags, t.Data):
	case selfClosing:
		clean += "</" + t.Data + ">"
	default:
		f.open = append(f.open, t.Data)
	}
	return clean
}

// resolveAttributes rewrites a tag's id and URL. It returns the substitute for an image
// that cannot be shown.
func (f *htmlFilter) resolveAttributes(t *html.Token) (substitute string) {
	id := takeAttribute(t, "id")
	if id == "" && t.Data == "a" {
		id = takeAttribute(t, "name")
	}
	if id != "" && !f.usedByPage(id) && f.claim(id) == "" {
		setAttribute(t, "id", id)
	}
	takeURL := func(name string) []byte { return util.URLEscape([]byte(takeAttribute(t, name)), false) }
	switch t.Data {
	case "img":
		alt := takeAttribute(t, "alt")
		src, substitute := f.resolveImage(string(takeURL("src")), alt, f.line, f.inLink())
		setAttribute(t, "src", src)
		setAttribute(t, "alt", alt)
		return substitute
	case "a":
		href := takeURL("href")
		takeAttribute(t, "rel")
		if err := checkScheme(href); err != nil {
			f.lesson.warnf(f.line, "%v", err)
		} else if len(href) > 0 {
			setAttribute(t, "href", f.resolveLink(string(href), f.line))
			setAttribute(t, "rel", "noopener noreferrer")
		}
	}
	return ""
}

// closeFrom closes the open elements from index i on.
func (f *htmlFilter) closeFrom(i int) string {
	var out strings.Builder
	for _, name := range slices.Backward(f.open[i:]) {
		if !slices.Contains(optionalEndTags, name) {
			out.WriteString("</" + name + ">")
		}
	}
	f.open = f.open[:i]
	return out.String()
}

// takeAttribute removes every occurrence of an attribute and returns the first value.
func takeAttribute(t *html.Token, name string) (value string) {
	matches := func(a html.Attribute) bool { return a.Key == name }
	if i := slices.IndexFunc(t.Attr, matches); i >= 0 {
		value = strings.TrimSpace(t.Attr[i].Val)
	}
	t.Attr = slices.DeleteFunc(t.Attr, matches)
	return value
}

func setAttribute(t *html.Token, name, value string) {
	t.Attr = append(t.Attr, html.Attribute{Key: name, Val: value})
}
