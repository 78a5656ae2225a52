package classpages

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"html/template"
	"strconv"
	"strings"

	"lockstep/server/course/deck"
	"lockstep/server/course/lesson"
	"lockstep/server/site"
	"lockstep/sim/truncate"
)

// A roomSlide is a row of the outline, the list that a presenter steps through. Most rows are a
// screen of text or a figure. The owner's pages also have a row for each poll and each demo.
//
// A room always shows one of its scenes, and a screen of text covers that scene. A slide with too much
// text for one screen has several rows: the keys for the slide "scene-1+4" are "scene-1+4",
// "scene-1+4.2" and so on.
type roomSlide struct {
	deck.Slide // the slide that the row comes from; its rows all share its ID

	Key   string // identifies the row within the outline; for a poll, the question's ID
	Mark  string // a digest of the content, if an edit of the lesson can change Key; see markOf
	Name  string // what the room stores while this screen covers the scene; empty for a figure
	Scene int    // the index of the row's own scene, or of the one that it covers

	Title string // the row's label in the outline
	Body  template.HTML
	Shown bool // the row is on screen as the page loads

	// The handout, which only the owner's pages have.
	Printed []printedPage
	Answer  template.HTML // a poll's correct answer

	// A live demo; see placeDemos.
	Demo        string        // its name
	Earlier     template.HTML // a stored run of it, which makes the row a screen of text too
	Optional    bool          // the presenter has to add it to the talk
	Unavailable bool          // the page cannot start it

	// SimulatedHeading is set if the demo would start on simulated servers. The author's heading then
	// suits only the earlier run, because it may promise real Redis.
	SimulatedHeading string
}

// IsText reports whether the row is a screen that covers the scene.
func (s roomSlide) IsText() bool { return len(s.Pages) > 0 }

// IsTitle reports whether the row is the title slide of a lesson or a talk.
func (s roomSlide) IsTitle() bool { return s.Kind == deck.Title }

// CoversScene reports whether the row has a screen of its own: text, or a demo's stored run.
func (s roomSlide) CoversScene() bool { return s.IsText() || s.Earlier != "" }

// CanBeShown is false for a demo that cannot start and has no stored run.
func (s roomSlide) CanBeShown() bool { return !s.Unavailable || s.Earlier != "" }

// ScreenTitle returns the heading above the row's screen and its printed page.
func (s roomSlide) ScreenTitle() string {
	switch s.Kind {
	case deck.Figure:
		return s.Title
	case deck.Heading:
		return "" // the heading is the slide's body
	case deck.Demo:
		return cmp.Or(s.Heading, s.Title)
	}
	return s.Heading
}

// LiveHeading returns the heading of a demo that is about to start.
func (s roomSlide) LiveHeading() string { return cmp.Or(s.SimulatedHeading, s.ScreenTitle()) }

// Excerpt returns the start of a screen's text, which tells it from others under the same heading.
func (s roomSlide) Excerpt() string {
	const maxRunes = 100
	if s.Kind == deck.Heading {
		return ""
	}

	return truncate.Runes(lesson.OneLine(site.StripTags(string(s.Body))), maxRunes)
}

// markOf returns a language and a digest of a slide's content in that language. Most slides are numbered
// by their position, so inserting one changes the keys of the later ones. Rooms and browsers therefore
// store KEY@MARK, and the mark finds the slide again after such an edit.
func markOf(lang, content string) string {
	sum := sha256.Sum256([]byte(lesson.OneLine(content)))
	return lang + hex.EncodeToString(sum[:4])
}

// addSlides adds the outline of the room's current topic to a page, as every visitor gets it.
func (c *roomContent) addSlides(req *roomRequest, page *roomData) {
	rows, changed := c.slides(req, page.Root)
	rows = c.placeDemos(req, rows, nil)
	for i := range rows {
		row := &rows[i]
		row.Notes = rebaseSlideLinks(row.Notes, page.Root)

		isCurrent := req.slide == row.Key || req.slide == row.Key+"@"+row.Mark
		row.Shown = isCurrent && row.Name != ""
	}
	c.addTalkTitle(req, rows)

	page.Room.roomTopicView = roomTopicView{
		Topic:   req.topic,
		Slug:    req.lesson(),
		Slides:  rows,
		Slide:   req.slide,
		Changed: changed,
	}
	if l, ok := c.course.Lesson(req.lang, req.lesson()); ok {
		page.Room.TopicTitle = l.Title
	}
	page.Room.PublicTalk = c.publicTalk(req)
	c.addLesson(req, page)
}

// textSlides returns a row for each screen of a slide's text, so none for a figure. The screens cover
// the given scene. root is the site's address, relative to the room's page.
func textSlides(slide deck.Slide, scene int, root string) []roomSlide {
	var rows []roomSlide
	for i, body := range slide.Pages {
		key := slide.ID
		if i > 0 {
			key += "." + strconv.Itoa(i+1)
		}

		body = template.HTML(strings.ReplaceAll(string(body), ` src="../../media/`, ` src="`+root+"media/"))
		body = rebaseSlideLinks(body, root)

		row := roomSlide{Slide: slide, Key: key, Name: key, Scene: scene, Title: slide.Heading, Body: body}
		if i < len(slide.Pages)-1 {
			row.Quizzes = nil // they follow the last screen
		}
		rows = append(rows, row)
	}
	return rows
}

// rebaseSlideLinks makes a talk's links to this site work on a room's page.
func rebaseSlideLinks(text template.HTML, root string) template.HTML {
	return template.HTML(strings.ReplaceAll(string(text), `<a href="../../`, `<a href="`+root))
}

// completeAddresses gives a talk's links to this site an address that the audience can type, which
// starts with site.
func completeAddresses(text template.HTML, site string) template.HTML {
	const start = `<span data-address="`
	return template.HTML(strings.ReplaceAll(string(text), start+"../..", start+template.HTMLEscapeString(site)))
}
