package site

import (
	"log/slog"

	"lockstep/server/internal/course/deck"
	"lockstep/server/internal/course/rounds"
	"lockstep/server/internal/course/talks"
	"lockstep/server/lesson"
	"lockstep/server/room"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/web/phrase"
	"lockstep/web/tree"
)

// roomContent looks up the lessons and scenarios that rooms present.
type roomContent struct {
	course  *lesson.Course
	talks   []*talks.Talk
	library *scenario.Library
	phrases map[string]phrase.Catalog
	stage   *stageBuilder
	log     *slog.Logger
}

// topic returns what a room presents: the lesson with the given slug, or else one scenario with
// the branches in a playground link's fragment. ok is false if there is nothing to present.
func (c *roomContent) topic(lang, scene, fragment, slug string) (_ room.Topic, ok bool) {
	if slug != "" {
		l, ok := c.course.Lesson(lang, slug)
		if !ok {
			return room.Topic{}, false
		}
		if game := rounds.Of(l); game != nil {
			return c.roundsTopic(game), true
		}
		l = played(c.log, l)
		var scenes []room.Scene
		for _, x := range l.Scenes {
			scenes = append(scenes, room.Scene{Slug: x.Run.Scenario, Lesson: slug, Of: x.ID, Run: x.Link, Start: x.Opening()})
		}
		if len(scenes) == 0 {
			scenes = []room.Scene{{Slug: backdropScenario, Lesson: slug, Of: backdropID, Run: c.library.Link(&run.Run{Scenario: backdropScenario})}}
		}
		return room.Topic{Scenes: scenes, Questions: withSavedAnswers(l, c.lessonQuestions(l)), Slide: deck.TitleID}, true
	}
	start := &run.Run{Scenario: scene}
	if t, _, err := tree.Parse(fragment); err == nil {
		// A room opened from an old link keeps that link's version of the scenario.
		saved := c.library.Pin(t.Branches()[t.Current()].Run)
		if _, err := c.library.Resolve(saved); err == nil && saved.Scenario == scene {
			start.Edition = saved.Edition
			if saved.Program() != "" && c.library.ProgramsEnabled() {
				start.Params = saved.Params // so that the code view shows the program
			}
		}
	}
	definition, err := c.library.Resolve(start)
	if err != nil {
		return room.Topic{}, false
	}
	return room.Topic{Scenes: []room.Scene{{Slug: definition.ID, Run: c.library.Link(start), Fragment: fragment}}}, true
}

// sceneIn returns the lesson and the scene that a room's scene came from. Either may be nil.
func (c *roomContent) sceneIn(lang string, x *room.Scene) (*lesson.Lesson, *lesson.Scene) {
	l, ok := c.course.Lesson(lang, x.Lesson)
	if x.Lesson == "" || !ok {
		return nil, nil
	}
	l = played(c.log, l)
	// The lesson may have been rewritten since the room was opened, so match on the run.
	var match *lesson.Scene
	for _, scene := range l.Scenes {
		if sameRun(scene.Link, x.Run) && (match == nil || scene.ID == x.Of) {
			match = scene
		}
	}
	return l, match
}

// sceneTitle returns the translated title of a room's scene.
func (c *roomContent) sceneTitle(lang string, x *room.Scene) string {
	if x.Offered {
		return c.phrases[lang].Say("room.task.offered")
	}
	if l, scene := c.sceneIn(lang, x); scene != nil {
		return scene.Title
	} else if l != nil && x.Of == backdropID {
		return l.Title
	}
	if l, _ := c.challengeIn(lang, x); l != nil {
		return l.Title
	}
	if definition, ok := c.library.Get(x.Slug); ok {
		return definition.Title(lang)
	}
	return x.Slug
}
