package stage

import (
	"strconv"
	"strings"

	"lockstep/web/board"
	"lockstep/web/icon"
)

// eventListView records what the event list shows: steps first through last, where last is the
// current step.
type eventListView struct {
	drawn       bool
	scrolled    bool // whether the current step has been scrolled into view
	first, last int
	requested   int // capacity requested with the "earlier" button
}

// scrubSteps is the list's capacity during scrubbing: about one screenful.
const scrubSteps = 18

// drawEventList shows at most the given number of steps, ending at the current one.
func (s *Stage) drawEventList(steps int) {
	if !s.view.Has(Events) {
		return
	}
	list, step := &s.eventList, s.playback.shown.player.Shown()
	first := max(step-steps+1, 0)
	switch {
	case list.drawn && list.scrolled && first == list.first && step == list.last:
		return
	case !list.drawn || step < list.first || first > list.last:
		s.rebuildEventList(first, step)
	default:
		s.patchEventList(first, step)
	}
	list.drawn, list.scrolled, list.first, list.last = true, true, first, step
	s.view.Show(Events, headerCount(first)+step-first)
}

func (s *Stage) rebuildEventList(first, last int) {
	var h html
	if first > 0 {
		s.appendEarlier(&h, first)
	}
	for step := first; step <= last; step++ {
		s.appendStep(&h, step, step == last)
	}
	s.view.SetHTML(Events, h)
}

// patchEventList updates the list in place. The old and new ranges must overlap.
func (s *Stage) patchEventList(first, last int) {
	list := &s.eventList
	index := func(step int) int { return headerCount(list.first) + step - list.first }
	for i := list.last; i > last; i-- {
		s.view.Remove(Events, index(i))
	}
	if last > list.last {
		s.view.Replace(Events, index(list.last), s.renderStep(list.last, false))
		for i := list.last + 1; i <= last; i++ {
			s.view.Insert(Events, index(i), s.renderStep(i, i == last))
		}
	} else if last < list.last {
		s.view.Replace(Events, index(last), s.renderStep(last, true))
	}
	for i := list.first; i < first; i++ {
		s.view.Remove(Events, headerCount(list.first))
	}
	for i := list.first - 1; i >= first; i-- {
		s.view.Insert(Events, headerCount(list.first), s.renderStep(i, false))
	}
	s.patchListHeader(first)
}

// headerCount returns the number of items before the first step: 1 if earlier steps are
// omitted, for the button that reveals them, and otherwise 0.
func headerCount(first int) int { return min(first, 1) }

func (s *Stage) patchListHeader(first int) {
	var h html
	s.appendEarlier(&h, first)
	switch prevFirst := s.eventList.first; {
	case prevFirst > 0 && first == 0:
		s.view.Remove(Events, 0)
	case prevFirst == 0 && first > 0:
		s.view.Insert(Events, 0, h)
	case prevFirst != first:
		s.view.Replace(Events, 0, h)
	}
}

// appendEarlier appends the button that reveals earlier steps.
func (s *Stage) appendEarlier(h *html, steps int) {
	h.write(`<li class="earlier"><button type="button" class="btn" data-do="earlier">%</button></li>`, s.phrases.Say("play.events.earlier", "n", strconv.Itoa(steps)))
}

func (s *Stage) renderStep(step int, current bool) []byte {
	var h html
	s.appendStep(&h, step, current)
	return h
}

func (s *Stage) appendStep(h *html, step int, current bool) {
	t := s.playback.shown.narration(s.phrases, step)
	item := `<li>`
	if current {
		item = `<li aria-current="step">`
	}
	h.write(item)
	h.write(`<button type="button" data-do="event" data-arg="%"><span class="num">%</span><span class="sign" aria-hidden="true">`, strconv.Itoa(t.seq), t.time)
	h.write(icon.Of(t.Mark))
	h.write(`</span><span class="text">%`, t.Text)
	if len(t.Changes) > 0 {
		h.write(`<small class="changes">%</small>`, strings.Join(t.Changes, " · "))
	}
	h.write(`</span></button></li>`)
}

// showEarlier extends the list by one page of earlier steps.
func (s *Stage) showEarlier(string) {
	s.eventList.requested = s.eventList.capacity() + board.ListedSteps
}

// capacity returns the maximum number of steps listed, outside scrubbing and fast playback.
func (list *eventListView) capacity() int { return max(list.requested, board.ListedSteps) }

// goToEvent seeks to the event with sequence number arg, if it exists.
func (s *Stage) goToEvent(arg string) {
	if seq := parseIndex(arg); seq >= 0 && seq < len(s.playback.shown.events) {
		s.playback.pauseAtEvent(seq)
	}
}
