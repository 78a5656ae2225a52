package livepage

import (
	"bytes"
	"embed"
	"encoding/json"
	"errors"
	"fmt"
	"html/template"
	"math"
	"slices"
	"strings"

	"lockstep/server/course/demolist"
	"lockstep/server/live/redislog"
	"lockstep/sim/trace"
	"lockstep/sim/trace/tracejson"
	"lockstep/web/picture/still"
	"lockstep/web/text/phrase"
	"lockstep/web/text/words"
)

//go:embed earlier
var earlierRuns embed.FS

// pictureHeight makes a narrow picture about square, so that it fills half of a slide.
const pictureHeight = 400

// An EarlierRun is a finished demo on real Redis, which stands in for one that cannot start. It holds
// only what happened, so its picture and its words are today's.
type EarlierRun struct {
	Version string           // of the servers
	Outcome string           // the verdict
	Skipped trace.Duration   `json:",omitempty"` // the time that the presenter took off the keys' TTL
	Notes   []redislog.Entry // the entries of the log that no event describes

	events []trace.Event
	demo   demolist.Demo
}

// Record returns the run of a source whose script has finished.
func (s *Source) Record() *EarlierRun {
	r := &EarlierRun{Version: s.Version, Outcome: s.Outcome(), demo: demolist.Demo{Change: s.Change}}

	s.Feed.mu.Lock()
	defer s.Feed.mu.Unlock()
	r.events = slices.Collect(events(s.Feed.segments))
	r.Skipped = s.Feed.skipped
	entries := s.Feed.log.Until(math.MaxInt, math.MaxInt)
	r.Notes = slices.DeleteFunc(entries, func(e redislog.Entry) bool { return e.Kind == redislog.Command })
	return r
}

// Encode returns the run as JSON lines: its exported fields, and then its events.
func (r *EarlierRun) Encode() []byte {
	text, _ := json.Marshal(r) // plain data always encodes
	for i := range r.events {
		text = r.events[i].AppendJSON(append(text, '\n'))
	}
	return append(text, '\n')
}

// EarlierRunFile returns the path of a demo's stored run, relative to this package.
func EarlierRunFile(demo string) string { return "earlier/" + demo + ".jsonl" }

// LoadEarlierRun returns the stored run of a scripted demo.
func LoadEarlierRun(demo string) (*EarlierRun, error) {
	text, err := earlierRuns.ReadFile(EarlierRunFile(demo))
	if err != nil {
		return nil, err
	}

	header, lines, _ := bytes.Cut(text, []byte("\n"))
	described, _ := demolist.Find(demo)
	r := &EarlierRun{demo: described}
	err = json.Unmarshal(header, r)
	for line := range bytes.Lines(lines) {
		e, lineErr := tracejson.Event(line)
		r.events = append(r.events, e)
		err = errors.Join(err, lineErr)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", EarlierRunFile(demo), err)
	}
	return r, nil
}

// replay returns the last state of the run, and the lines of its log that decide the outcome. The
// last holder's release is among them, because the picture no longer has its key.
func (r *EarlierRun) replay(say phrase.Catalog) (*trace.State, []logLine) {
	var s trace.State
	var log redislog.Log
	var lastHold trace.Event
	for i := range r.events {
		e := &r.events[i]
		s.Apply(e)
		log.Add(&s, e)
		if e.Kind == trace.Hold {
			lastHold = *e
		}
		for _, note := range r.Notes {
			if note.Position == s.Seq {
				log.Note(note.Position, note)
			}
		}
	}

	lines := logLines(say, log.Until(math.MaxInt, math.MaxInt), &s)
	lines = slices.DeleteFunc(lines, func(l logLine) bool {
		incidental := l.Rank == redislog.Minor || l.Kind == redislog.Sentinel || l.Is("GET")
		endsLastHold := l.Releases() && l.From == lastHold.Who && l.Position > lastHold.Seq
		return incidental && !l.Explains && !endsLastHold
	})
	return &s, lines
}

// DecidingLines returns the lines of the log that the run's slide shows.
func (r *EarlierRun) DecidingLines(say phrase.Catalog) (lines []string) {
	_, log := r.replay(say)
	for _, l := range log {
		lines = append(lines, strings.TrimSpace(l.Who()+" "+l.Text+" "+l.Reply))
	}
	return lines
}

// Conclude explains the run's outcome.
func (r *EarlierRun) Conclude(say phrase.Catalog) *Conclusion {
	c := Conclude(say, r.events, r.Outcome)
	c.addLimitOfWait(say, r.demo.Change)
	return c
}

// earlierSlide is the data of the template "earlier".
type earlierSlide struct {
	Picture    template.HTML
	Label      string
	Conclusion *Conclusion
	Log        []logLine
	Repeat     string // introduces Command
	Command    string
}

// Slide draws the run's last picture, its conclusion, its log and how to repeat it. id makes the picture's IDs unique.
func (r *EarlierRun) Slide(say phrase.Catalog, lang, id string) template.HTML {
	s, log := r.replay(say)
	label := say.Say("demo.earlier", "version", r.Version)
	if r.Skipped > 0 {
		label = say.Say("demo.earlier.skipped", "version", r.Version, "time", words.Span(say, r.Skipped))
	}

	return template.HTML(render("earlier", earlierSlide{
		Picture:    drawEarlier(s, say, lang, id),
		Label:      label,
		Conclusion: r.Conclude(say),
		Log:        log,
		Repeat:     r.repeatText(say),
		Command:    r.demo.Command(lang),
	}))
}

// repeatText introduces the demo's command. No line of the log shows the proxy that blocked replication.
func (r *EarlierRun) repeatText(say phrase.Catalog) string {
	if slices.ContainsFunc(r.events, func(e trace.Event) bool { return e.What == trace.WhatPartition }) {
		return say.Say("demo.repeat.blocked")
	}
	return say.Say("demo.repeat")
}

// Opening draws the run's first picture, beside which its prediction is asked.
func (r *EarlierRun) Opening(say phrase.Catalog, lang, id string) template.HTML {
	var s trace.State
	s.Apply(&r.events[0])
	return drawEarlier(&s, say, lang, id)
}

func drawEarlier(s *trace.State, say phrase.Catalog, lang, id string) template.HTML {
	options := still.Options{Layout: still.Narrow, Detail: still.DetailKeys, Words: say, Lang: lang, ID: id}
	options.Playback.MaxHeight = pictureHeight
	return template.HTML(still.Draw(s, s.T, options).SVG())
}
