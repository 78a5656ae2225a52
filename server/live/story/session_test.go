package story_test

import (
	"bytes"
	"encoding/json"
	"os"
	"testing"

	"lockstep/server/course/demolist"
	"lockstep/server/live/livepage"
	"lockstep/server/live/redislog"
	"lockstep/sim/trace"
	"lockstep/sim/trace/tracejson"
)

// A session is a demo that ran on real Redis. Its file has these fields on the first line, and then its events.
type session struct {
	Kind    livepage.Kind
	Change  demolist.Change `json:",omitempty"`
	Version string
	Servers []livepage.Server
	Outcome string
	Impasse *livepage.Impasse
	Notes   []redislog.Entry // the entries of the log that no event describes

	events []trace.Event
}

func sessionFile(name string) string { return "testdata/" + name + ".jsonl" }

func loadSession(t *testing.T, name string) *session {
	t.Helper()
	text, err := os.ReadFile(sessionFile(name))
	if err != nil {
		t.Fatal(err)
	}

	header, events, _ := bytes.Cut(text, []byte("\n"))
	s := new(session)
	if err := json.Unmarshal(header, s); err != nil {
		t.Fatal(err)
	}
	for line := range bytes.Lines(events) {
		e, err := tracejson.Event(line)
		if err != nil {
			t.Fatal(err)
		}
		s.events = append(s.events, e)
	}
	return s
}

// source returns a source whose feed is still empty.
func (s *session) source() livepage.Source {
	feed := livepage.NewFeed()
	feed.Real = true
	return livepage.Source{
		Feed:    feed,
		Kind:    s.Kind,
		Change:  s.Change,
		Version: s.Version,
		Servers: s.Servers,
		Outcome: func() string { return s.Outcome },
		Impasse: func() *livepage.Impasse { return s.Impasse },
	}
}

// replay fills a feed, and calls changed after each event and note.
func (s *session) replay(feed *livepage.Feed, changed func()) {
	for _, e := range s.events {
		if e.Kind != trace.Expire { // the feed adds those itself
			feed.Append(&e)
			changed()
		}
		for _, note := range s.Notes {
			if note.Position == e.Seq+1 {
				feed.Note(note)
				changed()
			}
		}
	}
}
