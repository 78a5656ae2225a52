package site

import (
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
	Name  string // a screen's ID in the room's state, which is empty for a figure, or a demo's name
	Scene int    // the index of its own scene, or of the one that it covers
	Title string // its name in the outline
	Body  template.HTML
}

// IsText reports whether the row is a screen that covers the scene.
func (s roomSlide) IsText() bool { return len(s.Pages) > 0 }

// Excerpt returns the start of a screen's text, which tells it from others under the same heading.
func (s roomSlide) Excerpt() string {
	const length = 100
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

// deckOf returns the slides of the room's lesson. The room's language decides which slides there are.
func (c *roomContent) deckOf(v *roomRequest) []deck.Slide {
	original, ok := c.course.Lesson(v.roomLang, v.lesson())
	if !ok || original.IsRounds {
		return nil
	}
	translated, _ := c.course.Lesson(v.lang, v.lesson())
	return deck.Translate(played(c.log, original).Slides.Deck, played(c.log, translated).Slides.Deck)
}

// slides returns the screens of the room's topic. The lesson may have changed since the room was
// opened: a figure that the room lacks is left out, and a scene that the lesson lacks is kept.
func (c *roomContent) slides(v *roomRequest, root string) (list []roomSlide) {
	var unplaced []int
	for i, scene := range v.scenes {
		if v.scenes[v.topic].SameTopic(scene) && scene.Of != backdropID {
			unplaced = append(unplaced, i)
		}
	}
	latest, latestUnfolded := v.topic, v.topic
	for _, s := range c.deckOf(v) {
		if !s.Folded {
			latest = latestUnfolded
		}
		list = append(list, textSlides(s, latest, root)...)
		at := slices.IndexFunc(unplaced, func(i int) bool { return s.Kind == deck.Figure && c.figureOf(v, i) == s.ID })
		if at < 0 {
			continue
		}
		latest = unplaced[at]
		unplaced = slices.Delete(unplaced, at, at+1)
		if !s.Folded {
			latestUnfolded = latest
		}
		list = append(list, roomSlide{Slide: s, Key: s.ID, Scene: latest, Title: c.sceneTitle(v.lang, &v.scenes[latest])})
	}
	for _, i := range unplaced {
		at := slices.IndexFunc(list, func(s roomSlide) bool { return s.Scene >= i && s.Kind != deck.Title })
		if at < 0 {
			at = len(list)
		}
		title := c.sceneTitle(v.lang, &v.scenes[i])
		list = slices.Insert(list, at, roomSlide{Slide: deck.Slide{Kind: deck.Figure, Heading: title}, Key: v.scenes[i].Of, Scene: i, Title: title})
	}
	return list
}

// figureOf returns the ID that one of the room's scenes has in today's lesson, or "".
func (c *roomContent) figureOf(v *roomRequest, index int) string {
	if _, scene := c.sceneIn(v.roomLang, &v.scenes[index]); scene != nil {
		return scene.ID
	}
	return ""
}

// textSlides returns a screen for each page of s. root is the site's address, relative to the room's page.
func textSlides(s deck.Slide, scene int, root string) (list []roomSlide) {
	for i, body := range s.Pages {
		body = template.HTML(strings.ReplaceAll(string(body), ` src="../../media/`, ` src="`+root+"media/"))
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
