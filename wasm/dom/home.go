//go:build js

package dom

import (
	"strconv"
	"syscall/js"

	"lockstep/internal/picture/pacing"
	"lockstep/sim/trace"
	"lockstep/wasm/internal/tour"
	"lockstep/wasm/link"
	"lockstep/wasm/viewer"
	"lockstep/web/player"
	"lockstep/web/scene"
	"lockstep/web/wall"
)

// homeScene binds the home page's scene to a tour. It implements viewer.Companion.
type homeScene struct {
	figure *figure
	tour   *tour.Tour
	timer  timer
	runs   [2]tour.Run
	feeds  [2]*link.Feed

	toggle, fencing, announcement element
	captions                      [2]element // the handle of each run's first caption
	texts                         [2][]string
	dots                          element // the handle of the first dot

	shown *tour.State
	used  bool // captions are only announced after the user has operated the scene
}

func newHomeScene(f *figure, reducedMotion bool) *homeScene {
	p := f.page
	find := func(selector string) element { return p.host.first(f.root, selector) }
	h := &homeScene{
		figure: f, toggle: find("[data-do=toggle]"), fencing: find("[data-do=fencing]"),
		dots: find("[data-do=seek]"), announcement: find("[data-part=announcement]"),
	}
	f.timeline.off = true
	f.controller = p.viewer.AddWithCompanion(f, viewer.Scene{Guided: true}, h)
	f.controller.SetTelling(pacing.ByAuthor, false)
	lists := f.root.Call("querySelectorAll", "ol[data-run]")
	for i := range h.runs {
		h.load(i, lists.Index(i))
	}
	h.timer.init(p.window)
	h.tour = tour.New(h.runs, func(d wall.Span, call func()) {
		h.timer.after(d, func() {
			call()
			f.controller.Update()
		})
	}, reducedMotion)
	h.showRun()
	h.resize(f.container.Get("clientWidth").Int())
	return h
}

// load reads the captions of run i from list and requests its events.
func (h *homeScene) load(i int, list js.Value) {
	p, r, items := h.figure.page, &h.runs[i], list.Get("children")
	for k := range items.Length() {
		r.Stops = append(r.Stops, trace.Time(number(items.Index(k).Get("dataset").Get("at"))))
		h.texts[i] = append(h.texts[i], items.Index(k).Get("textContent").String())
	}
	r.Player = player.New(0, 0)
	h.captions[i] = p.host.first(list, "li")
	h.feeds[i] = p.viewer.Link().Follow(data(list, "run"), func(events []trace.Event, complete bool) {
		r.Player.Add(events, complete)
		p.RequestFrame()
	})
}

func (h *homeScene) showRun() {
	i := h.tour.Frame().Run
	h.figure.controller.Show(h.runs[i].Player, h.feeds[i], "")
}

func (h *homeScene) resize(width int) {
	h.figure.measureHeight()
	h.figure.topology.options.Layout = scene.Figure
	if width >= minWidePicture {
		h.figure.topology.options.Layout = scene.Stage
	}
	h.figure.controller.Redraw()
}

// handle reports whether it used the input. Keys keep scrolling the page.
func (h *homeScene) handle(_ int, message any) bool {
	switch m := message.(type) {
	case nudgeMsg:
		h.figure.page.viewer.Link().Nudge()
	case reducedMotionMsg:
		h.tour.SetReducedMotion(m.on)
		h.figure.controller.Update()
	case widthMsg:
		h.resize(m.pixels)
	case actionMsg:
		h.used = true
		switch m.action {
		case "toggle":
			h.tour.Toggle()
		case "seek":
			h.tour.Seek(parseCount(m.arg))
		case "fencing":
			h.tour.Switch()
			h.showRun()
		}
		h.figure.controller.Use()
	default:
		return false
	}
	return true
}

func (h *homeScene) Pressed(viewer.Key) bool { return false }

func (h *homeScene) Retry() {
	for _, feed := range h.feeds {
		feed.Retry()
	}
}

func (h *homeScene) Framed() {
	s := h.tour.Frame()
	if !h.tour.Ready() || h.shown != nil && *h.shown == s {
		return
	}
	h.shown = &s
	c := &h.figure.page.changes
	for step := range h.runs[0].Stops {
		dot := h.dots + element(step)
		c.removeAttr(dot, "disabled")
		c.attr(dot, "aria-current", strconv.FormatBool(step == s.Step))
		for run, first := range h.captions {
			c.class(first+element(step), "shown", run == s.Run && step == s.Step)
		}
	}
	c.removeAttr(h.fencing, "disabled")
	c.attr(h.fencing, "aria-checked", strconv.FormatBool(s.Run == 1))
	c.removeAttr(h.toggle, "disabled")
	c.text(h.toggle, h.figure.page.viewer.Phrases().Say(toggleLabel(s)))
	c.flag(h.figure.parts[viewer.Root], "data-finished", s.Finished)
	if h.used {
		c.text(h.announcement, h.texts[s.Run][s.Step])
	}
}

func toggleLabel(s tour.State) string {
	switch {
	case s.Playing:
		return "figure.pause"
	case s.Finished:
		return "guide.replay"
	case s.ReducedMotion:
		return "guide.continue"
	}
	return "figure.play"
}
