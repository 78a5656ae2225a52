package site

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"html/template"
	"slices"
	"strconv"
	"strings"

	"lockstep/server/internal/course/deck"
)

// roomSlide is a row of a lecture's outline: one screen or, on the owner's pages, a poll or a demo.
type roomSlide struct {
	deck.Slide
	Key   string // its name in the presenter's choice; for a poll, the question's ID
	Name  string // a screen's ID in the room's state, which is empty for a figure
	Scene int    // the index of its own scene, or of the one that it covers
	Title string // its name in the outline
	Body  template.HTML

	Mark    string        // tells it from a slide that has its Key after an edit; see markOf
	Printed []printedPage // only on the owner's pages
	Answer  template.HTML // a poll's, for the handout

	Demo    string        // the name of its demo
	Earlier template.HTML // an earlier run of that demo, which makes the row a screen too

	Shown       bool // it is on screen as the page loads
	Optional    bool // a demo that starts unticked
	Unavailable bool // a demo that this server cannot run
}

// ScreenTitle returns the heading above the row's screen and its printed page.
func (s roomSlide) ScreenTitle() string {
	if s.Kind == deck.Figure {
		return s.Title
	}
	if s.Kind == deck.Heading { // its body has it
		return ""
	}
	if s.Kind == deck.Demo {
		return cmp.Or(s.Heading, s.Title)
	}
	return s.Heading
}

// markOf returns a language and a digest of a slide's content in it. Most slides are numbered by
// their position, so rooms and browsers store KEY@MARK, which finds the slide again after an edit.
func markOf(lang, content string) string {
	sum := sha256.Sum256([]byte(strings.Join(strings.Fields(content), " ")))
	return lang + hex.EncodeToString(sum[:4])
}

// IsText reports whether the row is a screen that covers the scene.
func (s roomSlide) IsText() bool { return len(s.Pages) > 0 }

// Excerpt returns the start of a screen's text, which tells it from others under the same heading.
func (s roomSlide) Excerpt() string {
	const length = 100
	if s.Kind == deck.Heading {
		return ""
	}
	text := []rune(strings.Join(strings.Fields(stripTags(string(s.Body))), " "))
	if len(text) > length {
		return string(text[:length]) + "…"
	}
	return string(text)
}

// A room needs a scene, so a lesson without one gets a backdrop, which its slides always cover.
const (
	backdropID       = "~backdrop"
	backdropScenario = "first-lock"
)

// addSlides adds the slides of the topic v.topic to a room's page.
func (c *roomContent) addSlides(v *roomRequest, page *roomData) {
	x := page.Room
	x.Topic, x.Slug, x.Slide = v.topic, v.lesson(), v.slide
	x.Slides, x.Changed = c.slides(v, page.Root)
	x.Slides = c.placeDemos(v, x.Slides, nil)
	if l, ok := c.course.Lesson(v.lang, x.Slug); ok {
		x.TopicTitle = l.Title
	}
	for i, s := range x.Slides {
		x.Slides[i].Notes = rebaseSlideLinks(s.Notes, page.Root)
		x.Slides[i].Shown = s.Name != "" && (v.slide == s.Key || v.slide == s.Key+"@"+s.Mark)
	}
	c.addTalkTitle(v, x.Slides)
	c.addLesson(v, page)
}

// deckOf returns the slides of the room's lesson, and the marks of those that are numbered. The room's
// language decides both.
func (c *roomContent) deckOf(v *roomRequest) (slides []deck.Slide, marks map[string]string) {
	original, ok := c.course.Lesson(v.roomLang, v.lesson())
	if !ok || original.IsRounds {
		return nil, nil
	}
	original, marks = played(c.log, original), make(map[string]string)
	for _, s := range original.Slides.Deck {
		for _, page := range textSlides(s, 0, "") {
			if page.Key != deck.TitleID && page.Key != deck.SummaryID {
				marks[page.Key] = markOf(original.Lang, cmp.Or(stripTags(string(page.Body)), string(page.Body)))
			}
		}
	}
	for i, scene := range original.Scenes {
		if scene.ID == "scene-"+strconv.Itoa(i+1) {
			marks[scene.ID] = markOf(original.Lang, scene.Title)
		}
	}
	translated, _ := c.course.Lesson(v.lang, v.lesson())
	return c.expandRounds(v.roomLang, deck.Translate(original.Slides.Deck, played(c.log, translated).Slides.Deck)), marks
}

// slides returns the screens of the room's topic. The lesson may have changed since the room was
// opened: a figure that the room lacks is left out, and a scene that the lesson lacks is kept.
// changed reports either.
func (c *roomContent) slides(v *roomRequest, root string) (list []roomSlide, changed bool) {
	var unplaced []int
	for i, scene := range v.scenes {
		if v.scenes[v.topic].SameTopic(scene) && scene.Of != backdropID {
			unplaced = append(unplaced, i)
		}
	}
	latest, latestUnfolded := v.topic, v.topic
	slides, marks := c.deckOf(v)
	if l, ok := c.course.Lesson(v.lang, v.lesson()); ok && l.IsRounds {
		lede := template.HTML(template.HTMLEscapeString(l.Lede))
		list = textSlides(deck.Slide{ID: deck.TitleID, Kind: deck.Title, Heading: l.Title, Pages: []template.HTML{lede}}, v.topic, root)
	}
	for _, s := range slides {
		if !s.Folded {
			latest = latestUnfolded
		}
		if s.Kind == deck.Demo { // placeDemos fills it in
			list = append(list, roomSlide{Slide: s, Key: s.ID, Scene: latest})
		}
		list = append(list, textSlides(s, latest, root)...)
		at := slices.IndexFunc(unplaced, func(i int) bool { return s.Kind == deck.Figure && c.figureOf(v, i) == s.ID })
		if at < 0 {
			changed = changed || s.Kind == deck.Figure
			continue
		}
		latest = unplaced[at]
		unplaced = slices.Delete(unplaced, at, at+1)
		if !s.Folded {
			latestUnfolded = latest
		}
		row := roomSlide{Slide: s, Key: s.ID, Scene: latest, Title: c.sceneTitle(v.lang, &v.scenes[latest])}
		if s.Round != nil {
			row.ID, row.Title, row.Heading = s.Place, s.Heading, row.Title
		}
		list = append(list, row)
	}
	for i := range list {
		list[i].Mark = marks[list[i].Key]
	}
	for _, i := range unplaced {
		changed = changed || slides != nil && c.figureOf(v, i) == ""
		at := slices.IndexFunc(list, func(s roomSlide) bool { return s.Scene >= i && s.Kind != deck.Title })
		if at < 0 {
			at = len(list)
		}
		title := c.sceneTitle(v.lang, &v.scenes[i])
		list = slices.Insert(list, at, roomSlide{Slide: deck.Slide{Kind: deck.Figure, Heading: title}, Key: v.scenes[i].Of, Scene: i, Title: title})
	}
	return list, changed
}

// figureOf returns the ID that one of the room's scenes has in today's lesson, or "".
func (c *roomContent) figureOf(v *roomRequest, index int) string {
	if _, x := c.challengeIn(v.roomLang, &v.scenes[index]); x != nil {
		return v.scenes[index].Of
	}
	if _, scene := c.sceneIn(v.roomLang, &v.scenes[index]); scene != nil {
		return scene.ID
	}
	return ""
}

// textSlides returns a screen for each page of s. root is the site's address, relative to the room's page.
func textSlides(s deck.Slide, scene int, root string) (list []roomSlide) {
	for i, body := range s.Pages {
		body = template.HTML(strings.ReplaceAll(string(body), ` src="../../media/`, ` src="`+root+"media/"))
		body = rebaseSlideLinks(body, root)
		page := roomSlide{Slide: s, Name: s.ID, Scene: scene, Title: s.Heading, Body: body}
		if i > 0 {
			page.Name += "." + strconv.Itoa(i+1)
		}
		if i < len(s.Pages)-1 {
			page.Quizzes = nil
		}
		page.Key = page.Name
		list = append(list, page)
	}
	return list
}

// rebaseSlideLinks makes a talk's links to this site work on a room's page.
func rebaseSlideLinks(text template.HTML, root string) template.HTML {
	return template.HTML(strings.ReplaceAll(string(text), `<a href="../../`, `<a href="`+root))
}

// completeAddresses gives a talk's links to this site an address that the hall can type.
func completeAddresses(text template.HTML, site string) template.HTML {
	const start = `<span data-address="`
	return template.HTML(strings.ReplaceAll(string(text), start+"../..", start+template.HTMLEscapeString(site)))
}
