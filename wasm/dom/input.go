//go:build js

package dom

import (
	"lockstep/wasm/figures"
	"lockstep/wasm/playground"
)

// dispatch routes a message to the page, a figure or its stage.
func (p *page) dispatch(index int, message any) bool {
	if index == noFigure {
		return p.handle(message)
	}
	f := p.figures[index]
	return f.handle(message) || f.stageView != nil && f.stageView.handle(message)
}

func (p *page) handle(message any) bool {
	switch m := message.(type) {
	case keyMsg:
		visible := make([]*figures.Figure, len(m.visible))
		for i, index := range m.visible {
			visible[i] = p.figures[index].controller
		}
		return p.viewer.Press(nil, m.key, visible)
	case redialMsg:
		p.viewer.Link().Redial()
	case nudgeMsg:
		p.viewer.Link().Nudge()
	case reducedMotionMsg:
		p.viewer.SetReducedMotion(m.on)
	case questionMsg:
		if p.lesson != nil {
			p.lesson.Do(m.id, m.action, m.arg, m.answer)
		}
	case progressMsg:
		if p.lesson != nil {
			p.lesson.Changed()
		}
	case readOnMsg:
		if p.lesson != nil {
			p.lesson.ReadOn()
		}
	case pushedMsg:
		p.viewer.Link().Pushed(m.frame)
	case followMsg:
		p.eachStage(func(s *playground.Stage) { s.Follow(m.to) })
	case addressMsg:
		p.eachStage((*playground.Stage).Restore)
	case leaveMsg:
		if p.lesson != nil {
			p.lesson.Leave(m.heading)
		}
		p.eachStage((*playground.Stage).Leave)
	}
	return true
}

func (p *page) eachStage(visit func(*playground.Stage)) {
	for _, f := range p.figures {
		if f.stageView != nil {
			visit(f.stageView.controller)
		}
	}
}

// handle acts on the messages that every figure accepts, and reports whether it used this one.
func (f *figure) handle(message any) bool {
	switch m := message.(type) {
	case keyMsg:
		return f.page.viewer.Press(f.controller, m.key, nil)
	case variantMsg:
		if f.ask.scene != nil {
			f.ask.scene.ShowVariant(m.run, m.at)
			if data(f.root, "lanes") == "" && !f.topology.options.Detail.Traffic() {
				f.ask.scene.Do("replay-change")
			}
		}
	case goToMsg:
		if f.ask.scene != nil {
			f.ask.scene.GoTo(m.at, m.prediction)
		}
	case compareMsg:
		f.compare(m.changes, m.label, m.otherLabel)
	case widthMsg:
		if f.guide != nil {
			f.guide.choosePicture()
		} else if !f.topology.options.Detail.Simple() {
			f.topology.fitWidth(m.pixels)
		}
		f.controller.Redraw()
	case actionMsg:
		if f.guide != nil && f.guide.scene.Do(m.action) {
			return true
		}
		c := figures.CommandNamed(m.action)
		f.controller.Do(c)
		return c != figures.None
	case scrubMsg:
		f.controller.Scrub(m.value)
	case speedMsg:
		if percent, ok := figures.ParseSpeed(m.factor); ok {
			f.controller.SetSpeed(percent)
		}
	case dropMsg:
		f.controller.EndScrub()
	case selectEventMsg:
		if f.controller.Player().Ready() {
			f.selectEvent(m.seq)
		}
	case readSelectionMsg:
		if f.controller.Player().Ready() {
			f.readSelection(m.result)
		}
	default:
		return false
	}
	return true
}

// handle acts on the messages that only a stage accepts, and reports whether it used this one.
func (b *stageView) handle(message any) bool {
	switch m := message.(type) {
	case actionMsg:
		return b.controller.Do(m.action, m.arg)
	case formMsg:
		b.controller.Submit(m.name, m.fields)
	case closedMsg:
		for part, name := range stageSelectors {
			if name == m.dialog {
				b.controller.Closed(playground.Part(part))
			}
		}
	case resizedMsg:
		b.resized()
	case detailMsg:
		b.figure.topology.options.Detail = m.level
		b.resized()
	case sceneMsg:
		f := b.figure
		f.sources, f.followedLine = nil, noElement
		f.readSources()
		b.controller.SetScene(f.scene())
	case openVariantMsg:
		b.controller.OpenVariant(m.run, m.at)
	case presentMsg:
		b.controller.Present(m.at, m.animate)
	case panMsg:
		b.controller.Pan(m.pixels)
	case zoomMsg:
		b.controller.Zoom(m.percent, m.x)
	case seekMsg:
		b.controller.SeekAt(m.x)
	default:
		return false
	}
	return true
}
