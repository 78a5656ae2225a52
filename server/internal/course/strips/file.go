package strips

import (
	"regexp"
	"slices"

	"lockstep/internal/picture/timechart"
	"lockstep/sim/unseen"
	"lockstep/web/draw"
	"lockstep/web/style"
)

var (
	rootRule = regexp.MustCompile(`:root \{[^}]*\}`)
	token    = regexp.MustCompile(`(--[\w-]+): ([^;]+);`)
	tokenUse = regexp.MustCompile(`var\((--[\w-]+)\)`)
)

// File returns the table as an SVG file, with the title and the notes that a page has around it.
func (t *Table) File(o draw.Options) []byte {
	const margin, titleSize, tableTop = 16 * px, 18 * px, 50 * px
	layout, l := Layouts["wide"], t.game.Lesson
	room := draw.Unit(layout.Width) * px
	p := new(draw.Picture)
	p.Reset(0, o)
	p.Width, p.Class, p.Label = int((room+2*margin)/px), "strip-table", t.words.Say("challenge.strips.table")
	if t.game.Ending != "" {
		p.Label = l.Sections[len(l.Sections)-1].Title
	}
	y := tableTop + t.draw(p, layout, margin, tableTop)
	p.Begin("words", "", "strip", margin+2*px, 0)
	drawText(p, "strip-title", 0, margin+titleSize/2, shorten(p.Label, titleSize, room))
	for _, note := range append(slices.Clone(t.Notes), t.words.Say("challenge.strips.source", "lesson", l.Title)) {
		y = drawLines(p, "strip-range", 0, y+5*px, timechart.Wrap(unseen.Escape(note), textSize, room))
	}
	p.End()
	p.Height = int((y + margin) / px)
	return standalone(p)
}

// standalone returns a picture as an SVG file in the light theme. It spells out the theme's colors,
// because slide and drawing programs ignore CSS variables.
func standalone(p *draw.Picture) []byte {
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
