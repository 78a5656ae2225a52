package livepage

import (
	"cmp"
	"slices"

	"lockstep/sim/invisible"
	"lockstep/sim/trace"
	"lockstep/web/playback/keyevents"
	"lockstep/web/playground/faultanswer"
	"lockstep/web/text/phrase"
	"lockstep/web/text/verdict"
	"lockstep/web/text/words"
	"lockstep/web/wire"
)

// maxJudgedEvents is the length of the longest session that gets a conclusion.
const maxJudgedEvents = 20_000

// Conclusion is how a session has turned out.
type Conclusion struct {
	verdict.Verdict

	// Answer says what the session's faults did. If it has no class, it repeats the verdict's headline and first cause.
	Answer wire.Explanation

	HasLimit bool // the answer ends with what the demo's remedy does not prevent, and so needs more room

	outside string // the part of the answer that lists changes from outside
}

// IsLong reports whether the answer needs smaller type to fit on a projector.
func (c *Conclusion) IsLong() bool {
	const maxWords = 26
	return keyevents.CountWords(c.Answer.Headline+" "+c.Answer.Reason) > maxWords
}

// Conclude explains the events so far as if the session ended with an outcome. It returns
// nil without an outcome, or if there are too many.
func (f *Feed) Conclude(say phrase.Catalog, outcome string) *Conclusion {
	f.mu.Lock()
	segments := slices.Clone(f.segments)
	count := f.state.Seq
	f.mu.Unlock()

	droppedEvents := segments[0].base.Seq > 0
	if outcome == "" || count > maxJudgedEvents || droppedEvents {
		return nil
	}
	return Conclude(say, slices.Collect(events(segments)), outcome)
}

// Conclude explains a session's events. Unless the last is an End event, it treats them as a
// complete run with the given outcome.
//
// It starts from the answer that a simulated run would get, and adds what only a real session has,
// such as replication that the presenter blocked, or a change that was made with redis-cli.
func Conclude(say phrase.Catalog, session []trace.Event, outcome string) *Conclusion {
	events := asCompleteRun(session, outcome)

	// Use the event list's times. Rounded to minutes, those of a long session would all be equal.
	c := &Conclusion{Verdict: verdict.JudgeWithClock(say, events, words.Tenths)}
	c.Answer = faultanswer.OrVerdict(say, events, c.Verdict)
	_, changedFromOutside := faultanswer.Outside(say, events, "")
	if changedFromOutside && c.Answer.Class == "" {
		c.Answer.Reason = "" // the verdict knows only the simulator's causes
	}

	if c.isHarmless() {
		reason := cmp.Or(missedWindow(say, events), c.Answer.Reason)
		c.Answer.Reason = explainHarmless(say, events, reason)
	}
	headline, reason := explainUnconfirmed(say, events)
	if reason != "" && c.Answer.Class != faultanswer.Damaged {
		c.setStopped(headline, reason)
	}
	if lostToBlock(events) {
		c.Answer.Reason = verdict.Join(say, say.Say("demo.blocked"), c.Answer.Reason)
	}

	if changedFromOutside {
		c.outside, _ = faultanswer.Outside(say, events, c.Answer.Reason)
		c.Answer.Reason = verdict.Join(say, c.Answer.Reason, c.outside)
		c.Why = c.Answer.Reason
	}
	return c
}

// asCompleteRun returns copies of a session's events in the form of a simulated run: a pause states
// its length, and an End event comes last.
func asCompleteRun(session []trace.Event, outcome string) []*trace.Event {
	var run []*trace.Event
	pauses := make(map[string]*trace.Event) // the latest of each process
	for _, e := range session {
		if e.What == trace.WhatPause {
			if e.Kind == trace.Fault {
				pauses[e.Who] = &e
			} else if pause := pauses[e.Who]; pause != nil {
				pause.Lasts = e.T.Sub(pause.T)
			}
		}
		if e.Kind == trace.Promote && e.Who == trace.Operator {
			e.Kind = trace.Log // clients follow the sentinels, so this node has not taken over
		}
		run = append(run, &e)
	}

	if last := run[len(run)-1]; last.Kind != trace.End {
		end := &trace.Event{Kind: trace.End, Seq: len(run), T: last.T, Why: trace.EndNothingLeft, Verdict: outcome}
		run = append(run, end)
	}
	return run
}

func (c *Conclusion) isHarmless() bool {
	if c.Answer.Class == faultanswer.Protected || c.Answer.Class == faultanswer.Lucky {
		return true
	}
	return c.Answer.Reason == "" && c.Outcome == trace.VerdictOK
}

// setStopped replaces the answer, and the verdict's words, with why the work has stopped.
func (c *Conclusion) setStopped(headline, reason string) {
	c.Answer = wire.Explanation{Class: faultanswer.Stopped, Headline: headline, Reason: reason}
	c.Headline = headline
	c.Why = reason
}

// Conclude returns the conclusion of a demo that has finished or cannot go on, or else nil.
func (s *Source) Conclude(say phrase.Catalog) *Conclusion {
	return s.conclude(say, s.Outcome(), s.impasse(say))
}

// impasseText is an [Impasse] in one language.
type impasseText struct{ headline, reason string }

// impasse says why the source's script cannot go on, or returns the zero value.
func (s *Source) impasse(say phrase.Catalog) impasseText {
	if s.Impasse == nil {
		return impasseText{}
	}
	impasse := s.Impasse()
	if impasse == nil {
		return impasseText{}
	}

	key := "livepage.impasse." + impasse.Reason
	text := impasseText{reason: invisible.Escape(say.Say(key, impasse.Args...))}
	switch {
	case say.Has(key + ".headline"):
		text.headline = say.Say(key+".headline", impasse.Args...)
	case impasse.Transient:
		text.headline = say.Say("livepage.impasse.transient")
	default:
		text.headline = say.Say("livepage.impasse")
	}
	return text
}

func (s *Source) conclude(say phrase.Catalog, outcome string, impasse impasseText) *Conclusion {
	c := s.Feed.Conclude(say, outcome)
	if impasse.reason == "" || outcome == "" {
		c.addLimitOfWait(say, s.Change)
		return c
	}

	if c == nil { // the session is too long to judge
		c = &Conclusion{Outcome: outcome}
	}
	c.setStopped(impasse.headline, verdict.Join(say, impasse.reason, c.outside))
	return c
}

// cachedConclusion is the conclusion on the first seq events of a feed.
type cachedConclusion struct {
	*Conclusion
	feed    *Feed
	seq     int
	impasse impasseText
}

// conclusion returns the conclusion of a demo that has an outcome, or nil.
func (r *roomSession) conclusion(v *view, lang string) *Conclusion {
	source := r.source()
	outcome := source.outcomeAt(v.state)
	if outcome == "" {
		return nil
	}
	say := r.catalogs[lang]
	impasse := source.impasse(say)

	r.mu.Lock()
	defer r.mu.Unlock()
	known := r.conclusions[lang]
	if known.feed == source.Feed && known.seq == v.state.Seq && known.impasse == impasse {
		return known.Conclusion
	}
	c := source.conclude(say, outcome, impasse)
	r.conclusions[lang] = cachedConclusion{Conclusion: c, feed: source.Feed, seq: v.state.Seq, impasse: impasse}
	return c
}

// outcomeAt returns the source's verdict, or "". A demo has one while it runs, and any other source
// once it has stopped.
func (s *Source) outcomeAt(state *trace.State) string {
	isDemo := s.Outcome != nil
	switch {
	case isDemo && state.Stopped == nil: // a demo is stopped only to start again or to exit
		return s.Outcome()
	case !isDemo && state.Stopped != nil:
		return state.Stopped.Verdict
	}
	return ""
}
