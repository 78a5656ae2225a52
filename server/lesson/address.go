package lesson

import (
	"fmt"
	"regexp"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/util"
)

// Link is a link or a picture that an author has written, in whatever form.
type Link struct {
	Address string // as it stands in the page: escaped, and without the Markdown's own escapes
	Line    int    // of the file; within a block, the one where its text begins
	Picture bool
}

// away is how an address begins that leads away from the server of the page.
var away = regexp.MustCompile(`^(?:[A-Za-z][A-Za-z0-9+.-]*:|//)`)

// rendered is an address as it will stand in the page: the Markdown may write any
// of its letters by number. What browsers would take for something else, such as \
// for /, is escaped.
func rendered(destination []byte) []byte { return util.URLEscape(destination, true) }

// destination is where a link leads, of whatever form it is; ok tells whether n is one.
func destination(n ast.Node, source []byte) (to []byte, ok bool) {
	switch n := n.(type) {
	case *ast.Link:
		return n.Destination, true
	case *ast.AutoLink:
		to = n.URL(source)
		if n.AutoLinkType == ast.AutoLinkEmail && !away.Match(to) {
			to = append([]byte("mailto:"), to...)
		}
		return to, true
	}
	return nil, false
}

// link checks, enters and marks a link that stands in that line of the file.
func (c *compiler) link(n ast.Node, destination []byte, line int) error {
	if err := leadsSomewhere(destination); err != nil {
		return err
	}
	written := string(rendered(destination))
	address := c.resolveLink(written, line)
	if link, ok := n.(*ast.Link); ok && address != written {
		link.Destination = []byte(address)
	}
	markForeign(n, destination)
	return nil
}

// leadsSomewhere refuses what does something instead of leading somewhere. Goldmark would
// leave its address out, and so make it a link to the page itself.
func leadsSomewhere(destination []byte) error {
	if html.IsDangerousURL(destination) || html.IsDangerousURL(rendered(destination)) {
		return fmt.Errorf("the link %.80q uses an unsafe scheme; use an https URL or a relative link, such as fencing", destination)
	}
	return nil
}

// markForeign has a link that leads away tell nothing of the page it is on.
func markForeign(n ast.Node, destination []byte) {
	if away.Match(rendered(destination)) {
		n.SetAttributeString("rel", []byte("noopener noreferrer"))
	}
}
