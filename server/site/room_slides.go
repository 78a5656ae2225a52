package site

import (
	"html/template"
	"slices"
	"strconv"

	"lockstep/server/internal/course/deck"
	"lockstep/server/lesson"
)

// roomSlide is one screen of a room's lesson.
type roomSlide struct {
	deck.Slide
	Name  string // its ID in the room's state; empty for a figure
	Scene int    // the index of its own scene, or of the one that it covers
	Title string // its name in the presenter's list
	Body  template.HTML
}

// firstSlide returns the name of the slide of text that a lesson opens with, or "".
func firstSlide(l *lesson.Lesson) string {
	for _, s := range l.Slides.Deck {
		if s.Kind == deck.Figure {
			break
		} else if !s.Folded {
			return s.ID
		}
	}
	return ""
}

// deckOf returns the slides of the room's lesson. The room's language decides which slides there are.
func (c *roomContent) deckOf(v *roomRequest) []deck.Slide {
	original, ok := c.course.Lesson(v.roomLang, v.lesson())
	if !ok {
		return nil
	}
	translated, _ := c.course.Lesson(v.lang, v.lesson())
	return deck.Translate(played(c.log, original).Slides.Deck, played(c.log, translated).Slides.Deck)
}

// slides returns the screens of the room's topic. The lesson may have changed since the room was
// opened: a figure that the room lacks is left out, and a scene that the lesson lacks is kept.
func (c *roomContent) slides(v *roomRequest) (list []roomSlide) {
	var unplaced []int
	for i, scene := range v.scenes {
		if v.scenes[v.topic].SameTopic(scene) {
			unplaced = append(unplaced, i)
		}
	}
	latest, latestUnfolded := v.topic, v.topic
	for _, s := range c.deckOf(v) {
		if !s.Folded {
			latest = latestUnfolded
		}
		list = append(list, textSlides(s, latest)...)
		at := slices.IndexFunc(unplaced, func(i int) bool { return s.Kind == deck.Figure && c.figureOf(v, i) == s.ID })
		if at < 0 {
			continue
		}
		latest = unplaced[at]
		unplaced = slices.Delete(unplaced, at, at+1)
		if !s.Folded {
			latestUnfolded = latest
		}
		list = append(list, roomSlide{Slide: s, Scene: latest, Title: c.sceneTitle(v.lang, &v.scenes[latest])})
	}
	for _, i := range unplaced {
		at := slices.IndexFunc(list, func(s roomSlide) bool { return s.Scene >= i })
		if at < 0 {
			at = len(list)
		}
		title := c.sceneTitle(v.lang, &v.scenes[i])
		list = slices.Insert(list, at, roomSlide{Slide: deck.Slide{Kind: deck.Figure, Heading: title}, Scene: i, Title: title})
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

// textSlides returns a screen for each page of s.
func textSlides(s deck.Slide, scene int) (list []roomSlide) {
	for i, body := range s.Pages {
		page := roomSlide{Slide: s, Name: s.ID, Scene: scene, Title: s.Heading, Body: body}
		if i > 0 {
			page.Name += "." + strconv.Itoa(i+1)
		}
		if i < len(s.Pages)-1 {
			page.Quizzes = nil
		}
		list = append(list, page)
	}
	return list
}
