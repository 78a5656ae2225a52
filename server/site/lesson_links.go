package site

import (
	"html/template"
	"regexp"
	"strings"
)

// relativeLink matches the start of a link whose address has no scheme and no leading slash.
var relativeLink = regexp.MustCompile(`(<a [^>]*?\bhref=")([^"/:?#]+[/?#"]|#)`)

// rebaseLinks adapts the links in a lesson's text to another page. dir leads from that page to the
// folder of the lessons, and ends in a slash.
func rebaseLinks(text template.HTML, dir, slug string) template.HTML {
	return template.HTML(relativeLink.ReplaceAllStringFunc(string(text), func(link string) string {
		parts := relativeLink.FindStringSubmatch(link)
		if strings.HasPrefix(parts[2], "#") {
			return parts[1] + dir + slug + parts[2]
		}
		return parts[1] + dir + parts[2]
	}))
}
