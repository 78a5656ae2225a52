package classpages

import (
	"errors"
	"net/http"
	"slices"
	"strconv"

	"lockstep/server/classroom/room"
	"lockstep/server/course/lesson"
	"lockstep/server/course/rounds"
)

// topicChoice is a lesson or a scenario in a menu.
type topicChoice struct{ Slug, Title string }

// presentableLessons lists the lessons, starting with the overview.
func presentableLessons(course *lesson.Course, lang string) (list []topicChoice) {
	if l, ok := course.Lesson(lang, lesson.OverviewSlug); ok {
		list = append(list, topicChoice{l.Slug, l.Title})
	}
	for i, l := range course.Lessons(lang) {
		list = append(list, topicChoice{l.Slug, strconv.Itoa(i+1) + ". " + l.Title})
	}
	if game := rounds.Front(course, lang); game != nil {
		list = append(list, topicChoice{game.Lesson.Slug, game.Lesson.Title})
	}
	return list
}

// lessonsOf lists the lessons that a room can move to. It starts with those of its own that the course
// does not list, such as a talk.
func (c *roomContent) lessonsOf(v *roomRequest) []topicChoice {
	list := presentableLessons(c.course, v.lang)
	for _, scene := range slices.Backward(v.scenes) {
		if slices.ContainsFunc(list, func(t topicChoice) bool { return t.Slug == scene.Lesson }) {
			continue
		}
		if l, ok := c.course.Lesson(v.lang, scene.Lesson); ok {
			list = slices.Insert(list, 0, topicChoice{scene.Lesson, l.Title})
		}
	}
	return list
}

// ownerCommand returns a handler for a form that the presenter's script posts. If the command
// fails, the body is NAME, and the page shows the phrase room.refused.NAME.
func (a *roomActions) ownerCommand(do func(*roomRequest) error) http.HandlerFunc {
	return a.loader.withRoom(func(v *roomRequest) {
		if !v.owner {
			http.Error(v.w, string(room.NotOwner), http.StatusForbidden)
			return
		}
		v.r.Body = http.MaxBytesReader(v.w, v.r.Body, maxKeyForm)
		err := do(v)
		switch refusal, refused := errors.AsType[room.Refusal](err); {
		case refusal == talkIsPrivate:
			http.Error(v.w, string(refusal), http.StatusForbidden)
		case refused:
			http.Error(v.w, string(refusal), http.StatusConflict)
		case err != nil:
			a.loader.log.Error("site: cannot change room", "room", v.code.Redacted(), "err", err)
			http.Error(v.w, string(room.NotStored), http.StatusServiceUnavailable)
		default:
			v.w.WriteHeader(http.StatusNoContent)
		}
	})
}

// move presents the lesson or the scenario that the form names. With prepare, it only adds it to the room.
func (a *roomActions) move(v *roomRequest) error {
	slug := v.r.PostFormValue("lesson")
	if !a.mayContinueWith(v, slug) {
		return talkIsPrivate
	}

	topic, ok := a.content.topic(v.roomLang, v.r.PostFormValue("scene"), "", slug)
	if !ok {
		return room.NoScene
	}
	topic.Prepared = v.r.PostFormValue("prepare") != ""
	return v.room.MoveTo(topic)
}

// talkIsPrivate refuses a presenter who may not read the talk's notes.
const talkIsPrivate room.Refusal = "private-talk"

// mayContinueWith reports whether a room's presenter may move it to a lesson. A private talk needs an
// instructor, unless the room has it already.
func (a *roomActions) mayContinueWith(v *roomRequest, slug string) bool {
	isInRoom := slices.ContainsFunc(v.scenes, func(s room.Scene) bool { return s.Lesson == slug })
	if isInRoom || !a.private.isPrivateFile(v.roomLang, slug) {
		return true
	}
	_, err := a.private.gate.admitToTalk(v.w, v.r)
	return err == nil
}
