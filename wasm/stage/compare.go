package stage

import (
	"strconv"

	"lockstep/sim/trace"
	"lockstep/wasm/link"
	"lockstep/wasm/viewer"
	"lockstep/web/phrase"
	"lockstep/web/wall"
	"lockstep/web/wire"
	"lockstep/web/words"
)

// comparison shows the branch in history.compared beside the current one.
type comparison struct {
	view     View
	phrases  phrase.Catalog
	figure   *viewer.Figure
	link     *link.Link
	playback *playback
	history  *history
	cache    *runCache
	names    *branchNames
	dialogs  *dialogs
	address  *addressBar

	comparisonState
}

// comparisonState lasts from the start of a comparison to its end.
type comparisonState struct {
	other   *loadedRun // the compared branch's run; nil if nothing is compared
	inputs  comparisonInputs
	request wire.Compare
	call    *link.Comparing
	result  *wire.Comparison // nil until the server replies
	partial wire.Comparison  // displayed while result is nil

	drawn    bool // whether the second picture shows drawnAt and drawnSeq
	drawnAt  trace.Time
	drawnSeq int
}

// comparisonInputs identifies the two runs, and the branches that name them.
type comparisonInputs struct {
	other, shown *loadedRun
	branches     branchesID
}

// openMenu asks which branch to compare with, unless there is only one other.
func (c *comparison) openMenu(arg string) {
	if c.playback.deferUntilShown(c.openMenu, arg) {
		return
	}
	count, current := len(c.history.tree.Branches()), c.history.tree.Current()
	if count == 2 {
		c.start(1 - current)
		return
	}
	if count < 2 {
		c.figure.SetError(c.phrases.Say("viewer.compare.none"))
		return
	}
	c.dialogs.open(Menu)
	var h html
	h.write(`<ul class="offers">`)
	for i := range count {
		if i != current {
			h.offer(c.names.of(i), "compare-to", strconv.Itoa(i))
		}
	}
	h.write(`</ul>`)
	c.dialogs.fillMenu(c.phrases.Say("viewer.compare.with", "name", c.names.current()), h)
}

// start starts a comparison with branch i, if that exists and is not the current branch.
func (c *comparison) start(i int) {
	c.dialogs.close()
	if t := c.history.tree; i >= 0 && i < len(t.Branches()) && i != t.Current() {
		c.history.compareWith(i)
		c.address.write(false)
		c.draw()
		c.view.Focus(Compare) // scrolls it into view
	}
}

func (c *comparison) end() {
	c.clear()
	c.address.write(false)
	c.view.Focus(CompareButton)
}

func (c *comparison) clear() {
	c.history.compared = ""
	if c.other == nil {
		return
	}
	if c.call != nil {
		c.call.Cancel()
	}
	c.comparisonState, c.cache.pinned = comparisonState{}, nil
	c.setVisible(false)
	setFlag(c.view, Other, "hidden", true)
	c.view.DrawOther(nil, 0)
}

// setVisible shows either the comparison's text or the verdict.
func (c *comparison) setVisible(visible bool) {
	setFlag(c.view, Compare, "hidden", !visible)
	setFlag(c.view, Verdict, "hidden", visible)
	setFlag(c.view, Whole, "data-comparing", visible)
}

// seekDifference moves the playhead to the first event that differs.
func (c *comparison) seekDifference() {
	if c.result != nil {
		c.playback.pauseAtEvent(min(c.result.Same, len(c.playback.shown.events)-1))
	}
}

// divergence returns the timeline position where the compared runs diverge, or -1.
func (c *comparison) divergence() wall.Span {
	if c.result == nil {
		return -1
	}
	p := c.playback.shown.player
	if step := p.StepOf(c.result.Same); step >= 0 {
		return p.StepPosition(step)
	}
	return -1
}

// retry resends the request if a busy server rejected it.
func (c *comparison) retry() {
	if c.call != nil {
		c.call.Retry()
	}
}

// invalidate makes the next draw redraw the second picture.
func (c *comparison) invalidate() { c.drawn = false }

// draw updates the comparison, requesting a new one if either run or the branches have changed.
func (c *comparison) draw() {
	t, i, shown := c.history.tree, c.history.comparedIndex(), c.playback.shown
	if i < 0 || i == t.Current() {
		c.clear()
		return
	}
	if b := &t.Branches()[i]; c.other == nil || c.other.link != b.Link {
		c.other = c.cache.load(b, shown, wholeRun)
		c.cache.pinned = c.other
	}
	if inputs := (comparisonInputs{c.other, shown, c.history.branchesID()}); c.inputs != inputs && c.playback.incoming == nil {
		c.inputs = inputs
		c.send(wire.Compare{A: c.other.link, NameA: c.names.of(i), B: shown.link, NameB: c.names.current(), Lang: c.figure.Scene().Lang})
	}
	if c.call == nil {
		return // the first request waits until the incoming run is shown
	}
	if c.result == nil {
		if partial := c.partialResult(); c.partial != partial {
			c.partial = partial
			c.drawText()
		}
	}
	c.drawPicture()
}

// send asks the server to compare two runs, canceling any earlier request.
func (c *comparison) send(request wire.Compare) {
	if c.request == request {
		return
	}
	if c.call != nil {
		c.call.Cancel()
	}
	c.request, c.result = request, nil
	c.call = c.link.Compare(request, func(result *wire.Comparison) {
		c.result = result
		c.drawText()
		c.figure.Update()
	})
	c.partial = c.partialResult()
	c.drawText()
}

// partialResult returns what is known before the server's comparison arrives, including the
// error if the request failed.
func (c *comparison) partialResult() wire.Comparison {
	partial := wire.Comparison{A: c.partialOutcome(c.other), B: c.partialOutcome(c.playback.shown)}
	if c.call.Problem() != "" && c.other.feed.Problem() == "" {
		partial.Changed = c.phrases.Say("status.problem", "problem", viewer.Problem(c.phrases, c.call))
	}
	return partial
}

// partialOutcome returns l's outcome, or a placeholder with its load error or a pending
// notice.
func (c *comparison) partialOutcome(l *loadedRun) wire.Outcome {
	switch {
	case l.verdict != nil:
		return *l.verdict
	case l.feed.Problem() != "":
		return wire.Outcome{Headline: loadErrorText(c.phrases, l.feed)}
	}
	return wire.Outcome{Headline: c.phrases.Say("viewer.pending")}
}

// drawText shows both outcomes and the point of divergence, or the partial result until those
// are known. A is the other run, and B is the shown one.
func (c *comparison) drawText() {
	result := c.result
	if result == nil {
		result = &c.partial
	}
	otherHeadline, otherWhy, changed, divergence := result.A.Headline, result.A.Why, result.Changed, ""
	if c.result != nil {
		// Do not repeat text that both outcomes share.
		if otherHeadline == result.B.Headline {
			otherHeadline = changed
		}
		if otherWhy == result.B.Why {
			otherWhy = ""
		}
		changed = ""
		if !identicalRuns(result) {
			divergence = c.phrases.Say("viewer.compare.parts", "t", words.Reading(c.phrases, trace.Local(result.At)), "this", result.FirstB, "that", result.FirstA)
		}
	}
	view := c.view
	view.SetText(NameThis, c.request.NameB)
	view.SetText(NameThat, c.request.NameA)
	view.SetText(PictureThis, c.request.NameB)
	view.SetText(PictureThat, c.request.NameA)
	view.SetText(VerdictThis, c.outcomeText(result.B.Headline, result.B.Why))
	view.SetText(VerdictThat, c.outcomeText(otherHeadline, otherWhy))
	view.SetText(Changed, changed)
	view.SetText(Difference, divergence)
	setFlag(view, DifferenceButton, "hidden", divergence == "")
	c.setVisible(true)
}

// identicalRuns reports whether the compared runs never diverge.
func identicalRuns(c *wire.Comparison) bool { return c.Same > 0 && c.At == 0 && c.FirstA == c.FirstB }

// outcomeText joins an outcome's headline and explanation.
func (c *comparison) outcomeText(headline, why string) string {
	if why == "" {
		return headline
	}
	return c.phrases.Say("sentence.and", "sentence", headline, "more", why)
}

// drawPicture draws the other branch at the displayed time, or at its end if that is earlier.
// Before the runs diverge it also matches the event count, because several events can share a
// timestamp.
func (c *comparison) drawPicture() {
	other, t := c.other.player, c.playback.now()
	if !other.Ready() || !other.LoadedThrough(t) {
		return
	}
	happened := c.playback.shown.player.Happened()
	if c.result == nil || happened > c.result.Same {
		happened = -1
	}
	other.SeekTo(t, happened)
	state, t := other.State(), other.Time() // the other run may have ended earlier
	if c.drawn && c.drawnAt == t && c.drawnSeq == state.Seq {
		return
	}
	if !c.drawn {
		c.view.DropAttr(Other, "hidden")
	}
	c.drawn, c.drawnAt, c.drawnSeq = true, t, state.Seq
	c.view.DrawOther(state, t)
}
