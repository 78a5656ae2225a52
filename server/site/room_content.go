package site

import (
	"lockstep/server/room"
	"lockstep/sim/run"
	"lockstep/web/tree"
)

// roomContent returns what a new room presents: the scenes and questions of the lesson with
// the given slug, or else one scenario with the branches in a playground link's fragment. ok
// is false if there is nothing to present.
func (s *Site) roomContent(lang, scene, fragment, slug string) (scenes []room.Scene, questions []room.Question, ok bool) {
	if slug != "" {
		l, ok := s.config.Course.Lesson(lang, slug)
		if !ok {
			return nil, nil, false
		}
		l = played(s.config.Log, l)
		for _, x := range l.Scenes {
			scenes = append(scenes, room.Scene{Slug: x.Run.Scenario, Lesson: slug, Of: x.ID, Run: x.Link, Start: x.Opening()})
		}
		return scenes, withSavedAnswers(l, s.lessonQuestions(l)), len(scenes) > 0
	}
	start := &run.Run{Scenario: scene}
	if t, _, err := tree.Parse(fragment); err == nil {
		// A room opened from an old link keeps that link's version of the scenario.
		saved := s.config.Library.Pin(t.Branches()[t.Current()].Run)
		if _, err := s.config.Library.Resolve(saved); err == nil && saved.Scenario == scene {
			start.Edition = saved.Edition
			if saved.Program() != "" && s.config.Library.ProgramsEnabled() {
				start.Params = saved.Params // so that the code view shows the program
			}
		}
	}
	definition, err := s.config.Library.Resolve(start)
	if err != nil {
		return nil, nil, false
	}
	return []room.Scene{{Slug: definition.ID, Run: s.config.Library.Link(start), Fragment: fragment}}, nil, true
}
