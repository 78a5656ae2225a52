package classpages

import (
	"context"
	"log/slog"
	"sync"

	"lockstep/server/classroom/ballot"
	"lockstep/server/classroom/room"
	"lockstep/server/course/deck"
	"lockstep/server/course/lesson"
	"lockstep/server/course/rounds"
	"lockstep/server/course/talks"
	"lockstep/server/site"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/web/playground/runtree"
	"lockstep/web/text/phrase"
)

// roomContent connects rooms to the course. A room stores only a topic: the links of its scenes, and its
// questions. roomContent makes that topic from a lesson or a scenario when the room opens. Later it finds
// the lesson again, for the titles, slides and captions that the room does not store.
type roomContent struct {
	course  *lesson.Course
	talks   []*talks.Talk
	private *privateTalks
	library *scenario.Library
	phrases map[string]phrase.Catalog
	runs    site.Runs
	stage   *site.StageBuilder
	ballots *ballot.Book
	log     *slog.Logger

	sameEditions sync.Map // of showsSameFigure, which takes runs to compute
}

func newRoomContent(c *site.Config, shared site.Shared) *roomContent {
	content := &roomContent{
		course:  c.Course,
		talks:   c.Talks,
		private: newPrivateTalks(c, shared.Layout, shared.Errors),
		library: c.Library,
		phrases: c.Phrases,
		runs:    c.Runs,
		stage:   shared.Stage,
		log:     c.Log,
	}
	content.ballots = &ballot.Book{
		Course:  c.Course,
		Library: c.Library,
		Phrases: c.Phrases,
		Play: func(ctx context.Context, link string) ([]trace.Event, error) {
			played, err := c.Runs.Trace(ctx, link)
			return played.Events, err
		},
		Cards: content.cards,
	}
	return content
}

// A room needs a scene, so a lesson without one gets a backdrop, which its slides always cover.
const (
	backdropID       = "~backdrop"
	backdropScenario = "first-lock"
)

// topic returns the topic that a form asks for: the lesson with the given slug or, without a slug, a
// scenario with the branches in a playground link's fragment. ok is false if there is nothing to present.
func (c *roomContent) topic(lang, scenarioID, fragment, slug string) (_ room.Topic, ok bool) {
	if slug == "" {
		return c.scenarioTopic(scenarioID, fragment)
	}

	l, ok := c.course.Lesson(lang, slug)
	if !ok {
		return room.Topic{}, false
	}
	return c.topicOf(lang, l), true
}

// topicOf presents a lesson, a talk or the rounds.
func (c *roomContent) topicOf(lang string, l *lesson.Lesson) room.Topic {
	if game := rounds.Of(l); game != nil {
		return c.roundsTopic(game)
	}
	return c.lessonTopic(lang, site.PlayedLesson(c.log, l))
}

// scenarioTopic presents one scenario. ok is false if it is unknown, or has no clients.
func (c *roomContent) scenarioTopic(id, fragment string) (_ room.Topic, ok bool) {
	start := c.startingRun(id, fragment)
	definition, err := c.library.Resolve(start)
	if err != nil || definition.IsEmptyCluster() {
		return room.Topic{}, false
	}

	scene := room.Scene{Slug: definition.ID, Run: c.library.Link(start), Fragment: fragment}
	return room.Topic{Scenes: []room.Scene{scene}}, true
}

// startingRun returns the run with which a room opens a scenario. A room that is opened from an old
// playground link keeps that link's edition of the scenario.
func (c *roomContent) startingRun(id, fragment string) *run.Run {
	start := &run.Run{Scenario: id}
	saved, _, err := runtree.Parse(fragment)
	if err != nil {
		return start
	}

	linked := c.library.Pin(saved.Branches()[saved.Current()].Run)
	if _, err := c.library.Resolve(linked); err != nil || linked.Scenario != id {
		return start
	}

	start.Edition = linked.Edition
	if linked.Program() != "" && c.library.ProgramsEnabled() {
		start.Params = linked.Params // so that the code view shows the program
	}
	return start
}

// lessonTopic presents a lesson or a talk.
//
// A prediction is asked on its own scene, and a quiz on the last scene before it. By default the presenter
// skips the blocks of "Going deeper" sections, so a quiz that is shown passes over the scenes that are not.
func (c *roomContent) lessonTopic(lang string, l *lesson.Lesson) room.Topic {
	topic := room.Topic{Slide: deck.TitleID}
	translations := c.pollTranslations(l)
	sceneIndex := make(map[*lesson.Scene]int)
	lastShownScene := 0

	for _, block := range l.Blocks {
		shownByDefault := !block.Folded || deck.KeepsTick(l.Slides.Deck, block.ID)
		scenesBefore := len(topic.Scenes)

		question := room.Question{Scene: lastShownScene}
		if !shownByDefault {
			question.Scene = max(scenesBefore-1, 0)
		}

		switch part := block.Part.(type) {
		case *lesson.Scene:
			sceneIndex[part] = scenesBefore
			scene := room.Scene{Slug: part.Run.Scenario, Lesson: l.Slug, Of: part.ID, Run: part.Link, Start: part.Opening()}
			topic.Scenes = append(topic.Scenes, scene)
		case *deck.RoundBlock:
			for _, challenges := range c.placedPages(lang, part) {
				c.addRoundScene(&topic, l.Slug, challenges[0].Name(), challenges)
			}
		case *lesson.Predict:
			question = room.Question{Predict: true, Scene: sceneIndex[part.Scene], At: part.At}
		}
		if shownByDefault && len(topic.Scenes) > scenesBefore {
			lastShownScene = len(topic.Scenes) - 1
		}

		for _, poll := range blockPolls(c.phrases[l.Lang], block) {
			question.ID = l.Slug + "/" + poll.id
			topic.Questions = append(topic.Questions, poll.question(question, translations))
		}
	}

	if len(topic.Scenes) == 0 {
		link := c.library.Link(&run.Run{Scenario: backdropScenario})
		topic.Scenes = []room.Scene{{Slug: backdropScenario, Lesson: l.Slug, Of: backdropID, Run: link}}
	}
	addSavedAnswers(l, topic.Questions)
	return topic
}

// sceneIn returns the lesson and the figure that a room's scene came from. Either may be nil.
func (c *roomContent) sceneIn(lang string, stored *room.Scene) (*lesson.Lesson, *lesson.Scene) {
	l, ok := c.course.Lesson(lang, stored.Lesson)
	if stored.Lesson == "" || !ok {
		return nil, nil
	}
	l = site.PlayedLesson(c.log, l)
	if isPlacedRound(stored) {
		return l, nil
	}

	// The lesson may have been rewritten since the room was opened, so match on the run. The ID only
	// chooses among the figures that show the same run.
	var match *lesson.Scene
	for _, figure := range l.Scenes {
		isCandidate := match == nil || figure.ID == stored.Of
		if isCandidate && c.showsSameFigure(figure.Link, stored.Run) {
			match = figure
		}
	}
	return l, match
}

// sceneTitle returns the translated title of a room's scene.
func (c *roomContent) sceneTitle(lang string, stored *room.Scene) string {
	if stored.Offered {
		if c.isSampleRun(lang, stored.Run) {
			return c.phrases[lang].Say("room.task.sample")
		}
		return c.phrases[lang].Say("room.task.offered")
	}

	l, figure := c.sceneIn(lang, stored)
	if figure != nil {
		return figure.Title
	}
	if l != nil && stored.Of == backdropID {
		return l.Title
	}
	if game, _ := c.challengeIn(lang, stored); game != nil {
		return game.Title
	}
	if definition, ok := c.library.Get(stored.Slug); ok {
		return definition.Title(lang)
	}
	return stored.Slug
}
