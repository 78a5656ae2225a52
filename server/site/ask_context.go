package site

import (
	"cmp"
	"context"

	"lockstep/server/internal/tutor"
	"lockstep/sim/because"
	"lockstep/sim/run"
)

// askContext resolves the lesson section, run and event that a request refers to.
func (s *Site) askContext(ctx context.Context, lang string, request tutor.Request) (*tutor.Context, error) {
	c := &tutor.Context{Lang: lang, Code: request.Code}
	if l, ok := s.config.Course.Lesson(lang, request.Lesson); ok {
		section := tutor.FindSection(l, request.Section)
		c.LessonTitle, c.SectionTitle, c.SectionText = l.Title, section.Title, section.Text(request.Answered)
	}
	if request.Run == "" || request.Hidden {
		return c, nil
	}
	linked, err := run.Parse(request.Run)
	if err != nil {
		return nil, err
	}
	c.Run = s.config.Library.Pin(linked)
	c.Code = cmp.Or(c.Code, c.Run.Program())
	played, err := s.config.Runs.Trace(ctx, s.config.Library.Link(c.Run))
	if err != nil {
		return nil, err
	}
	c.Events = because.Pointers(played.Events)
	if c.Selected, err = request.Select(c.Events); err != nil {
		return nil, err
	}
	return c, nil
}
