// Package deck describes the slides that a room makes from a lesson's Markdown.
package deck

import (
	"html/template"
	"slices"
	"strings"
)

// Kind says what a slide shows.
type Kind string

// The kinds of slide.
const (
	Figure  Kind = "figure"
	Code    Kind = "code"    // a block in the lesson's text
	Sample  Kind = "sample"  // an excerpt from a file, in the programming language that the lesson shows first
	List    Kind = "list"    // a list or a table
	Heading Kind = "heading" // stands for a section that has only prose
)

// Slide is one figure, excerpt or list, under its section's heading.
type Slide struct {
	ID      string // a figure's is its scene's; any other counts from the figure before it
	Kind    Kind
	Heading string
	Intro   template.HTML   // the paragraph that introduces it
	Lead    template.HTML   // the Intro, if it is short enough to be shown; otherwise the notes have it
	Pages   []template.HTML // its content, which takes several screens if it is long code; none for a figure
	Notes   template.HTML   // the prose around it, for the presenter
	Quizzes []string        // the IDs of the quizzes between it and the next slide
	Folded  bool            // it is in a "Going deeper" section
}

// Translate returns the slides with the texts of their counterparts in another language. A slide
// without one keeps its text, so that every screen shows the same thing.
func Translate(slides, translation []Slide) []Slide {
	slides = slices.Clone(slides)
	for i := range slides {
		s := &slides[i]
		j := slices.IndexFunc(translation, func(t Slide) bool { return t.ID == s.ID && t.Kind == s.Kind })
		if j < 0 {
			continue
		}
		t := translation[j]
		s.Heading, s.Intro, s.Notes = t.Heading, t.Intro, t.Notes
		if s.Lead != "" { // however long the translation is
			s.Lead = t.Intro
		} else {
			s.Notes = t.Lead + t.Notes
		}
		if s.Kind != Sample && len(t.Pages) == len(s.Pages) {
			s.Pages = t.Pages
		}
	}
	return slides
}

// maxLines is the most code that can be read on a projector.
const maxLines = 24

// CodePages divides highlighted lines into pages of similar length, at blank lines if possible.
func CodePages(lines []string) (pages []template.HTML) {
	for len(lines) > 0 {
		n := pageLength(lines)
		code := strings.Trim(strings.Join(lines[:n], "\n"), "\n")
		pages = append(pages, template.HTML(`<div class="code"><pre><code>`+code+"</code></pre></div>"))
		lines = lines[n:]
	}
	return pages
}

func pageLength(lines []string) int {
	if len(lines) <= maxLines {
		return len(lines)
	}
	even := len(lines) / ((len(lines) + maxLines - 1) / maxLines)
	for distance := range even / 2 {
		for _, n := range []int{even + distance, even - distance} {
			if n <= maxLines && lines[n] == "" {
				return n
			}
		}
	}
	return even
}
