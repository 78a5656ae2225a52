// Package goalanswer fits the answer to a run to a challenge: its headline says whether the goal is
// met, and it is due as soon as that is decided.
package goalanswer

import (
	"slices"
	"sort"
	"strings"

	"lockstep/internal/faultanswer"
	"lockstep/internal/playground/movecount"
	"lockstep/server/internal/course/goaltext"
	"lockstep/server/internal/course/handover"
	"lockstep/server/lesson"
	"lockstep/sim/because"
	"lockstep/sim/goal"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/phrase"
	"lockstep/web/verdict"
	"lockstep/web/wire"
	"lockstep/web/words"
)

// Of returns the answer to run r as an attempt at x. general is the answer that the playground
// gives to the same run.
func Of(c phrase.Catalog, x *lesson.Challenge, r *run.Run, events []trace.Event, grade wire.Attempt, general wire.Explanation) wire.Explanation {
	a := wire.Explanation{Class: general.Class, Headline: general.Headline, Reason: general.Reason, Rests: true, Faults: general.Faults}
	met := x.Goal.Met(events)
	decided := decidedAt(x.Goal, events, met)
	a.Seq = max(general.Seq, decided)
	if grade.Met {
		if !isHarm(general) || x.Kind == lesson.ChallengeRepair {
			a.Headline = ""
		}
		if decided >= 0 && a.Headline == "" { // a rejected write is worth waiting for
			a.Seq = max(decided, slices.IndexFunc(events, isRejectedWrite))
		}
		a.Headline, a.Reason = verdict.Join(c, c.Say("challenge.won."+x.Kind), a.Headline), "" // the author gives the reason
		return unbroken(a)
	}
	if met || breaksRules(x, r, events) {
		return Refused(c, grade, a.Seq)
	}
	if reason := sliderReason(c, x, events); reason != "" {
		a.Reason = reason
		if events[len(events)-1].Verdict == trace.VerdictStuck && !isHarm(general) { // "No damage" would play down the wait
			a.Headline = verdict.Headline(c, events)
		}
	} else if !explainsMiss(x, general, decided) {
		a.Reason = task(c, x, events)
	} else if holder := liveVictim(x, events); holder != "" && general.Class == faultanswer.Damaged {
		a.Reason = c.Say("challenge.handover.unaware", "name", holder)
	}
	if len(r.Actions) > 0 || !slices.Equal(r.Params, x.Run.Params) {
		a.Headline = verdict.Join(c, c.Say("challenge.lost"), a.Headline)
	}
	return unbroken(a)
}

// HasReason reports whether the answer to r, which does not solve x, says why. Otherwise it only
// repeats the goal.
func HasReason(c phrase.Catalog, x *lesson.Challenge, r *run.Run, events []trace.Event) bool {
	if x.Goal.Met(events) || breaksRules(x, r, events) || sliderReason(c, x, events) != "" {
		return true
	}
	pointers := because.Pointers(events)
	general := faultanswer.OrVerdict(c, pointers, verdict.Judge(c, pointers))
	return explainsMiss(x, general, decidedAt(x.Goal, events, false))
}

func breaksRules(x *lesson.Challenge, r *run.Run, events []trace.Event) bool {
	return x.Breach(movecount.Counted(r, because.Pointers(events))) != nil
}

// sliderReason returns the numbers that a learner needs to choose the next setting of x's sliders, or "".
func sliderReason(c phrase.Catalog, x *lesson.Challenge, events []trace.Event) string {
	if len(x.Sliders) == 0 {
		return ""
	}
	return missedSetting(c, x.Goal, events)
}

// explainsMiss reports whether the general reason is about what went wrong in a repair, or about
// why a fault did no damage. decided is the result of decidedAt.
func explainsMiss(x *lesson.Challenge, general wire.Explanation, decided int) bool {
	switch {
	case general.Reason == "":
		return false
	case x.Kind == lesson.ChallengeBreak:
		return general.Class != "" && general.Class != faultanswer.Damaged
	}
	return isHarm(general) || decided >= 0
}

func isHarm(general wire.Explanation) bool {
	return general.Class == faultanswer.Damaged || general.Class == faultanswer.Stopped
}

// task asks for the first condition that a run lacks. The goal must not be met.
func task(c phrase.Catalog, x *lesson.Challenge, events []trace.Event) string {
	key, parts := "challenge.needed", x.Goal.Parts()
	if x.Kind == lesson.ChallengeBreak {
		key = "challenge.needed.break"
	}
	unmet := parts[slices.IndexFunc(parts, func(p goal.Part) bool { return !p.Met(events) })]
	return c.Say(key, "missing", unmet.Describe(goaltext.Words(c)))
}

// liveVictim returns the holder that the learner had to stop before changing its key, or "".
func liveVictim(x *lesson.Challenge, events []trace.Event) string {
	if victim := handover.Victim(events, x.NextHolder); victim != x.NextHolder {
		return victim
	}
	return ""
}

// Refused returns an answer that only gives the reason for a failing grade, at event seq.
func Refused(c phrase.Catalog, grade wire.Attempt, seq int) wire.Explanation {
	reason := strings.TrimSpace(strings.TrimPrefix(grade.Judge, c.Say("card.missed"))) // the headline says that
	return wire.Explanation{Headline: c.Say("challenge.lost"), Reason: reason, Seq: seq, Rests: true}
}

func unbroken(a wire.Explanation) wire.Explanation {
	a.Headline, a.Reason = words.Unbroken(a.Headline), words.Unbroken(a.Reason)
	return a
}

func isRejectedWrite(e trace.Event) bool { return e.Kind == trace.Write && !e.OK }

// decidedAt returns the event that completes a goal that is met, or that rules out one that is
// not. It returns -1 if only the end of the run shows the result.
func decidedAt(g *goal.Goal, events []trace.Event, met bool) int {
	decided := -1
	for _, part := range g.Parts() {
		if part.Met(events) != met || part.Met(events[:1]) == met {
			continue
		}
		seq := sort.Search(len(events), func(i int) bool { return part.Met(events[:i+1]) == met })
		if seq < len(events)-1 && (decided < 0 || met == (seq > decided)) {
			decided = seq
		}
	}
	return decided
}
