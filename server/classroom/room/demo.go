package room

import (
	"slices"
	"time"
)

// Demo is a running system that a room shows in place of its current scene. Its processes do
// not outlive the server, so it is not part of the [State]: a stored room holds only the polls
// that asked its question.
type Demo struct {
	ID       string    `json:"id"`             // unique to this start of the system
	Kind     string    `json:"kind"`           // selects the page's title and introduction
	Name     string    `json:"name,omitempty"` // its name in the presenter's menu
	Question *Question `json:"question,omitempty"`

	Simulated bool `json:"simulated,omitempty"` // a scripted demo's servers are not real Redis

	// Pinned means that the room was opened for this system, and never shows anything else.
	Pinned  bool `json:"pinned,omitempty"`
	Private bool `json:"private,omitempty"` // only the owner is admitted

	FirstPoll int `json:"firstPoll,omitempty"` // the number of polls before it started; set by ShowDemo
}

// Demo returns the system that the room shows, or nil. The caller must not modify it.
func (r *Room) Demo() *Demo {
	if r.demo == nil {
		return nil
	}
	if r.state.Ended && !r.demo.Pinned {
		return nil // only a pinned demo stays on screen after the room ends
	}
	return r.demo
}

// ShowDemo shows a running system until the room moves on to a scene, the summary or a task.
// It is not a command, because only the server may start one.
func (r *Room) ShowDemo(now time.Time, d Demo) (Result, error) {
	if r.state.Ended {
		return Result{}, RoomEnded
	}
	changed := r.leaveDemo() | ScreenChanged | HeadMoved

	if d.Question != nil {
		question := *d.Question // a copy, to leave the caller's unchanged
		question.Scene = r.state.Scene
		d.Question = &question
	}
	d.FirstPoll = len(r.state.Polls)
	r.demo = &d

	// The demo pauses playback, and replaces the summary or the task.
	r.head = timedHead{head: r.head.pausedAt(now), since: now}
	r.state.Summary = false
	r.state.Task = ""
	r.state.Used = now
	return Result{Changed: changed}, nil
}

// EndDemo returns to the current scene, if the room still shows the demo with that ID.
func (r *Room) EndDemo(id string) Part {
	if r.demo == nil || r.demo.ID != id {
		return 0
	}
	return r.leaveDemo()
}

// leaveDemo ends the demo and its poll, unless it is pinned, and returns what changed.
func (r *Room) leaveDemo() Part {
	if r.demo == nil || r.demo.Pinned {
		return 0
	}
	r.demo = nil
	return ScreenChanged | r.closeDemoPoll()
}

// closeDemoPoll closes the current poll if a demo asked it, and returns what changed.
func (r *Room) closeDemoPoll() Part {
	poll := r.Poll()
	if poll == nil || !r.isDemoQuestion(poll.Question.ID) {
		return 0
	}
	poll.Phase = Closed
	r.state.Asked = false
	return PollChanged
}

// isDemoQuestion reports whether a poll's question came from a demo. That is so unless it is
// a custom question, which has no ID, or one of the room's own, whole or in part.
func (r *Room) isDemoQuestion(id string) bool {
	if id == "" {
		return false
	}
	own := slices.Concat(r.state.Questions, r.state.WholeQuestions())
	return !slices.ContainsFunc(own, func(q Question) bool { return q.ID == id })
}

// asks reports whether d, which may be nil, has the question with that ID.
func (d *Demo) asks(id string) bool { return d != nil && d.Question != nil && d.Question.ID == id }

// demoID returns the ID that tells a page which demo to load, or "" if it needs none.
func (r *Room) demoID() string {
	if d := r.Demo(); d != nil && !d.Pinned {
		return d.ID
	}
	return ""
}
