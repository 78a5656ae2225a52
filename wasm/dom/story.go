//go:build js

package dom

import (
	"math"

	"lockstep/internal/picture/timechart"
	"lockstep/sim/trace"
	"lockstep/web/draw"
)

// The size of a saved story.
const savedWidth, savedHeight = 420, 330

// storyAside is a stage's story, and the hidden picture of it that Share saves.
type storyAside struct {
	picture

	story, drawn *timechart.Story
	whole        bool
}

// SetStory makes the picture's lanes a story, or ordinary lanes again if s is nil.
func (b *stageView) SetStory(s *timechart.Story, whole bool) { b.aside.story, b.aside.whole = s, whole }

// DrawStoryToSave draws the story in a hidden place, or clears that place.
func (b *stageView) DrawStoryToSave(t trace.Time, wanted bool) {
	a, o := &b.aside, &b.figure.topology.options
	if a.story == nil || !wanted {
		if a.drawn != nil {
			a.drawn = nil
			a.clear(b.changes())
		}
		return
	}
	if a.whole {
		t = math.MaxInt64 - 1
	}
	same := a.drawn == a.story
	a.drawn = a.story
	a.show(b.changes(), same, t, func(p *draw.Picture) {
		a.story.Redraw(p, savedWidth, savedHeight, t, draw.Options{Lang: o.Lang, ID: o.ID + "-story"})
	})
}

// Repair reports whether a challenge is a repair, and returns the name of its card with a link, if any.
func (b *stageView) Repair(challenge, link string) (card string, ok bool) {
	root := b.figure.root
	if name := root.Call("querySelector", `[data-card="`+link+`"] b`); !name.IsNull() {
		card = name.Get("textContent").String()
	}
	goals := root.Call("querySelectorAll", `.goal[data-kind="repair"]`)
	for i := range goals.Length() {
		ok = ok || data(goals.Index(i), "for") == challenge
	}
	return card, ok
}

// HasStrips reports whether the page compares a challenge's cards by their strips.
func (b *stageView) HasStrips(challenge string) bool {
	return !b.figure.root.Call("querySelector", `[data-strips][data-for="`+challenge+`"]`).IsNull()
}
