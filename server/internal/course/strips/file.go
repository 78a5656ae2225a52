package strips

import (
	"regexp"

	"lockstep/web/draw"
	"lockstep/web/style"
)

var (
	rootRule = regexp.MustCompile(`:root \{[^}]*\}`)
	token    = regexp.MustCompile(`(--[\w-]+): ([^;]+);`)
	tokenUse = regexp.MustCompile(`var\((--[\w-]+)\)`)
)

// File returns a picture as an SVG file in the light theme. It spells out the theme's colors,
// because slide and drawing programs ignore CSS variables.
func File(p *draw.Picture) []byte {
	css, values := style.Scene(), make(map[string]string)
	for _, m := range token.FindAllStringSubmatch(rootRule.FindString(css), -1) {
		values["var("+m[1]+")"] = m[2]
	}
	return p.Standalone(tokenUse.ReplaceAllStringFunc(css, func(use string) string {
		if value, ok := values[use]; ok {
			return value
		}
		return use
	}))
}
