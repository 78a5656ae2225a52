package classpages

import (
	"html/template"
	"slices"
	"strings"

	"lockstep/server/classroom/room"
	"lockstep/server/course/deck"
	"lockstep/server/course/demolist"
	"lockstep/server/course/lesson"
	"lockstep/server/course/talks"
)

// A storedOutline is what a room stores about one of its lessons: whether to show each row that departs
// from the default. Its entries have these forms:
//
//	KEY or KEY@MARK  whether the presenter shows the row; see markOf
//	then:SLUG        true; the talk continues with that lesson
//	talk:ID          false, so that no page visits it; the talk that opened the room, in its first lesson
//	speaker:NAME     false; the name that the presenter typed, which web/static/room/speaker.js adds
//	version:ID       false; the edit that the presenter has loaded, which web/static/room/edited-slides.js adds
type storedOutline = map[string]bool

// The prefixes of the entries that the server adds to a storedOutline besides the rows.
const (
	nextLessonPrefix = "then:"
	talkPrefix       = "talk:"
)

// opening holds the initial settings of a new room.
type opening struct {
	room.Topic                       // the scenes and questions of all its lessons
	outlines   map[int]storedOutline // of a talk's lessons, by the index of their first scene
}

// talk returns the opening of a room for a talk, which presents a choice of rows from one or more
// lessons. ok is false if the talk or one of its lessons is unknown.
func (c *roomContent) talk(lang, id string) (_ opening, ok bool) {
	talk := talks.Find(c.talks, id)
	if talk == nil {
		return opening{}, false
	}

	start := opening{outlines: make(map[int]storedOutline)}
	for i, part := range talk.Parts {
		l, ok := c.course.Lesson(lang, part.Lesson)
		if !ok {
			return opening{}, false
		}
		topic := c.topicOf(lang, l)

		outline := c.outlineOf(lang, l, topic, part.Choice(l))
		if i == 0 {
			outline[talkPrefix+talk.ID] = false
			start.Slide = topic.Slide
		}
		if i+1 < len(talk.Parts) {
			outline[nextLessonPrefix+talk.Parts[i+1].Lesson] = true
		}
		start.addLesson(topic, outline)
	}
	return start, true
}

// addLesson puts a lesson's scenes and questions after those that the opening has.
func (o *opening) addLesson(topic room.Topic, outline storedOutline) {
	firstScene := len(o.Scenes)
	o.outlines[firstScene] = outline
	o.Scenes = append(o.Scenes, topic.Scenes...)

	for _, question := range topic.Questions {
		question.Scene += firstScene
		o.Questions = append(o.Questions, question)
	}
}

// outlineOf converts a talk's choice of a lesson's slides, questions and demos to the form that a room stores.
func (c *roomContent) outlineOf(lang string, l *lesson.Lesson, topic room.Topic, choice map[string]bool) storedOutline {
	outline := make(storedOutline)
	storeChoice := func(id string, row roomSlide) {
		shownByDefault := !row.Folded
		if shown, ok := choice[id]; ok && shown != shownByDefault {
			outline[strings.TrimSuffix(row.Key+"@"+row.Mark, "@")] = shown
		}
	}

	// The room does not exist yet, but slides reads only the state that it will have.
	futureRoom := &roomRequest{lang: lang, roomLang: lang, scenes: topic.Scenes, questions: topic.Questions}
	rows, _ := c.slides(futureRoom, "")
	for _, row := range rows {
		storeChoice(row.ID, row)
	}
	for _, question := range wholeQuestions(topic.Questions) {
		storeChoice(blockID(l, &question), pollRow(lang, l, &question))
	}

	// A demo's default depends on the server, so the lesson's own demos are always listed.
	for _, demo := range slices.Concat(demolist.Names(), l.LiveDemos) {
		key := deck.DemoPrefix + demo
		if choice[key] || slices.Contains(l.LiveDemos, demo) {
			outline[key] = choice[key]
		}
	}
	return outline
}

// talkOf returns the talk that a room was opened with, or nil.
func (c *roomContent) talkOf(req *roomRequest) *talks.Talk {
	firstOutline := req.outlines[req.scenes[0].Lesson]
	for _, talk := range c.talks {
		if _, ok := firstOutline[talkPrefix+talk.ID]; ok {
			return talk
		}
	}
	return nil
}

// currentTalk returns the talk that a room presents now, or nil. The room may have left its first talk.
func (c *roomContent) currentTalk(req *roomRequest) *talks.Talk {
	if talk := c.talkOf(req); talk != nil && talk.HasLesson(req.lesson()) {
		return talk
	}
	return c.talkInFile(req.lesson())
}

// publicTalk returns the slug of a room's first talk that has a public page, or "". A talk in talks.yaml has no page.
func (c *roomContent) publicTalk(req *roomRequest) string {
	for _, scene := range req.scenes {
		l, ok := c.course.Lesson(req.lang, scene.Lesson)
		if ok && l.Talk != nil && !c.private.IsPrivate(l) {
			return l.Slug
		}
	}
	return ""
}

// talkInFile returns the talk that is written as a Markdown file with the given slug, or nil. The course
// loads such a file as a lesson.
func (c *roomContent) talkInFile(slug string) *talks.Talk {
	l, ok := c.course.Lesson("en", slug)
	if !ok || l.Talk == nil {
		return nil
	}

	talk := talks.Find(c.talks, l.Talk.ID)
	if talk == nil || !talk.HasLesson(slug) {
		return nil
	}
	return talk
}

// addTalkTitle puts the talk's title on the room's first slide, in place of its first lesson's.
func (c *roomContent) addTalkTitle(req *roomRequest, rows []roomSlide) {
	talk := c.talkOf(req)
	opensRoom := req.topic == 0 && len(rows) > 0 && rows[0].Kind == deck.Title
	if talk == nil || !opensRoom {
		return
	}

	first := &rows[0]
	first.Title = talk.Title.In(req.lang)
	first.Heading = first.Title
	first.Body = template.HTML(template.HTMLEscapeString(talk.About.In(req.lang)))
}

// addTalkNotes puts the talks' notes on a lesson's slides before the lesson's own notes.
func (c *roomContent) addTalkNotes(req *roomRequest, rows []roomSlide) {
	l, ok := c.course.Lesson(req.roomLang, req.lesson())
	if !ok {
		return
	}

	shown := slices.DeleteFunc(slices.Clone(c.talks), func(t *talks.Talk) bool { return !c.private.showsNotesOf(t) })
	given := c.talkOf(req)
	if !slices.Contains(shown, given) {
		given = nil
	}

	notes := talks.Notes(shown, given, l, req.lang)
	for i, row := range rows {
		var paragraphs template.HTML
		for _, text := range notes[row.ID] {
			paragraphs += template.HTML("<p>" + template.HTMLEscapeString(text) + "</p>")
		}
		rows[i].Notes = paragraphs + row.Notes
	}
}
