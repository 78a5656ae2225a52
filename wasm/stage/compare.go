package stage

import (
	"strconv"

	"lockstep/sim/trace"
	"lockstep/wasm/link"
	"lockstep/wasm/viewer"
	"lockstep/web/thing"
	"lockstep/web/tree"
	"lockstep/web/wall"
	"lockstep/web/wire"
	"lockstep/web/words"
)

// comparison holds the state of the side-by-side view of two branches.
type comparison struct {
	run     *loadedRun // the other branch's run
	key     comparisonKey
	request wire.Compare
	call    *link.Comparing
	result  *wire.Comparison // nil until the server replies
	partial wire.Comparison  // displayed while result is nil

	drawn bool // whether the second picture is up to date with the time and sequence number below
	at    trace.Time
	seq   int
}

// comparisonKey identifies the inputs of a comparison: two runs and the branch slice that
// names them. See branchTabs for why a pointer identifies the slice.
type comparisonKey struct {
	other, shown *loadedRun
	first        *tree.Branch
}

// openCompare asks which branch to compare with, unless there is only one other.
func (s *Stage) openCompare(arg string) {
	if s.playback.deferUntilShown(s.openCompare, arg) {
		return
	}
	all := s.history.tree.Branches()
	if len(all) == 2 {
		s.compareTo(strconv.Itoa(1 - s.history.tree.Current()))
		return
	}
	if len(all) < 2 {
		s.figure.SetError(s.phrases.Say("viewer.compare.none"))
		return
	}
	s.dialogs.open(Menu)
	s.dialog.target, s.dialog.offers = thing.Thing{}, nil
	var h html
	h.write(`<ul class="offers">`)
	for i := range all {
		if i != s.history.tree.Current() {
			h.offer(s.branchName(i), "compare-to", strconv.Itoa(i))
		}
	}
	h.write(`</ul>`)
	s.dialogs.fillMenu(s.phrases.Say("viewer.compare.with", "name", s.branchName(s.history.tree.Current())), h)
}

// compareTo starts a comparison with the branch at index arg.
func (s *Stage) compareTo(arg string) {
	s.dialogs.close()
	if i := parseIndex(arg); i >= 0 && i < len(s.history.tree.Branches()) && i != s.history.tree.Current() {
		s.history.compared = s.history.tree.Branches()[i].Link
		s.address.write(false)
		s.drawComparison()
		s.view.Focus(Compare) // scrolls it into view
	}
}

func (s *Stage) endCompare(string) {
	s.clearComparison()
	s.address.write(false)
	s.view.Focus(CompareButton)
}

// seekDifference moves the playhead to the first event that differs.
func (s *Stage) seekDifference(string) {
	if c := &s.compare; c.result != nil {
		s.playback.pauseAtEvent(min(c.result.Same, len(s.playback.shown.events)-1))
	}
}

// drawComparison updates the comparison, requesting a new one if either run or the branches
// have changed.
func (s *Stage) drawComparison() {
	c := &s.compare
	i := s.history.comparedIndex()
	if i < 0 || i == s.history.tree.Current() {
		s.clearComparison()
		return
	}
	b := &s.history.tree.Branches()[i]
	if c.run == nil || c.run.link != b.Link {
		c.run = s.cache.load(b, s.playback.shown)
		s.cache.pinned = c.run
	}
	if key := (comparisonKey{c.run, s.playback.shown, &s.history.tree.Branches()[0]}); c.key != key && s.playback.incoming == nil {
		c.key = key
		s.requestComparison(wire.Compare{
			A: c.run.link, NameA: s.branchName(i), B: s.playback.shown.link, NameB: s.branchName(s.history.tree.Current()),
			Lang: s.figure.Scene().Lang,
		})
	}
	if c.result == nil {
		if partial := s.partialComparison(); c.partial != partial {
			c.partial = partial
			s.drawComparisonResult()
		}
	}
	s.drawOther()
}

// requestComparison asks the server to compare two runs, canceling any earlier request.
func (s *Stage) requestComparison(request wire.Compare) {
	c := &s.compare
	if c.request == request {
		return
	}
	if c.call != nil {
		c.call.Cancel()
	}
	c.request, c.result = request, nil
	c.call = s.link.Compare(request, func(result *wire.Comparison) {
		c.result = result
		s.drawComparisonResult()
		s.figure.Update()
	})
	c.partial = s.partialComparison()
	s.drawComparisonResult()
}

func (s *Stage) clearComparison() {
	c := &s.compare
	s.history.compared = ""
	if c.run == nil {
		return
	}
	if c.call != nil {
		c.call.Cancel()
	}
	*c, s.cache.pinned = comparison{}, nil
	s.view.DropAttr(Whole, "data-comparing")
	s.view.SetAttr(Compare, "hidden", "")
	s.view.SetAttr(Other, "hidden", "")
	s.view.DropAttr(Verdict, "hidden")
	s.view.DrawOther(nil, 0)
}

// partialComparison returns what is known before the server's comparison arrives, including
// the error if the request failed.
func (s *Stage) partialComparison() wire.Comparison {
	c := &s.compare
	partial := wire.Comparison{A: s.partialOutcome(c.run), B: s.partialOutcome(s.playback.shown)}
	if c.call.Problem() != "" && c.run.feed.Problem() == "" {
		partial.Changed = s.phrases.Say("status.problem", "problem", viewer.Problem(s.phrases, c.call))
	}
	return partial
}

// partialOutcome returns l's outcome, or a placeholder with its load error or a pending
// notice.
func (s *Stage) partialOutcome(l *loadedRun) wire.Outcome {
	switch {
	case l.verdict != nil:
		return *l.verdict
	case l.feed.Problem() != "":
		return wire.Outcome{Headline: loadErrorText(s.phrases, l.feed)}
	}
	return wire.Outcome{Headline: s.phrases.Say("viewer.pending")}
}

// drawComparisonResult shows both outcomes and the point of divergence, or the partial
// comparison until those are known.
func (s *Stage) drawComparisonResult() {
	f, request, divergence := s.compare.result, &s.compare.request, ""
	known := f != nil
	if !known {
		f = &s.compare.partial
	} else if !identicalRuns(f) {
		divergence = s.phrases.Say("viewer.compare.parts", "t", words.Reading(s.phrases, trace.Local(f.At)), "this", f.FirstB, "that", f.FirstA)
	}
	s.view.SetText(NameThis, request.NameB)
	s.view.SetText(NameThat, request.NameA)
	s.view.SetText(PictureThis, request.NameB)
	s.view.SetText(PictureThat, request.NameA)
	other, changed := f.A, f.Changed
	if known { // do not repeat text that both outcomes share
		if other.Headline == f.B.Headline {
			other.Headline = changed
		}
		if other.Why == f.B.Why {
			other.Why = ""
		}
		changed = ""
	}
	s.view.SetText(VerdictThis, s.outcomeText(&f.B))
	s.view.SetText(VerdictThat, s.outcomeText(&other))
	s.view.SetText(Changed, changed)
	s.view.SetText(Difference, divergence)
	if divergence == "" {
		s.view.SetAttr(DifferenceButton, "hidden", "")
	} else {
		s.view.DropAttr(DifferenceButton, "hidden")
	}
	s.view.DropAttr(Compare, "hidden")
	s.view.SetAttr(Verdict, "hidden", "")
	s.view.SetAttr(Whole, "data-comparing", "")
}

// identicalRuns reports whether the compared runs never diverge.
func identicalRuns(c *wire.Comparison) bool { return c.Same > 0 && c.At == 0 && c.FirstA == c.FirstB }

// outcomeText joins an outcome's headline and explanation.
func (s *Stage) outcomeText(o *wire.Outcome) string {
	if o.Why == "" {
		return o.Headline
	}
	return s.phrases.Say("sentence.and", "sentence", o.Headline, "more", o.Why)
}

// drawOther draws the other branch at the displayed time, or at its end if that is earlier.
// Before the runs diverge it also matches the event count, because several events can share a
// timestamp.
func (s *Stage) drawOther() {
	c, t := &s.compare, s.playback.now()
	if !c.run.player.Ready() || !c.run.player.LoadedThrough(t) {
		return
	}
	happened := s.playback.shown.player.Happened()
	if c.result == nil || happened > c.result.Same {
		happened = -1
	}
	c.run.player.SeekTo(t, happened)
	state, t := c.run.player.State(), c.run.player.Time() // the other run may have ended earlier
	if c.drawn && c.at == t && c.seq == state.Seq {
		return
	}
	if !c.drawn {
		s.view.DropAttr(Other, "hidden")
	}
	c.drawn, c.at, c.seq = true, t, state.Seq
	s.view.DrawOther(state, t)
}

// divergencePosition returns the timeline position where the compared runs diverge, or -1.
func (s *Stage) divergencePosition() wall.Span {
	c := &s.compare
	if c.result == nil {
		return -1
	}
	p := s.playback.shown.player
	if step := p.StepOf(c.result.Same); step >= 0 {
		return p.StepPosition(step)
	}
	return -1
}
