package livepage

import (
	"errors"
	"html/template"
	"strconv"

	"lockstep/sim/trace"
	"lockstep/web/text/phrase"
)

// A Closing follows the result of one run of a standalone failover demo, because that result alone would
// mislead. For example, WAIT protects the demo's stock, so its closing plays a figure in which WAIT fails.
type Closing struct {
	Slides map[string][]ClosingSlide // for every language, and all of one length
}

// A ClosingSlide holds the content for one press of the clicker.
type ClosingSlide struct {
	Heading string
	Body    template.HTML
	Notes   template.HTML // for the presenter

	// Stop is nil if the slide is text. Otherwise Body is the stop's caption.
	Stop *FigureStop
}

// A FigureStop is a moment of a simulated run, which the room plays in place of the demo's own events.
type FigureStop struct {
	feed *Feed
	step int
}

// FigureStops returns a run's stops at the given times, which are in order.
func FigureStops(events []trace.Event, times []trace.Time) (stops []*FigureStop) {
	feed := NewFeed()
	feed.Real = true // for the log of commands

	for _, at := range times {
		for len(events) > 0 && events[0].T <= at && events[0].Kind != trace.End {
			feed.Append(&events[0])
			events = events[1:]
		}
		stops = append(stops, &FigureStop{feed, feed.steps})
	}
	return stops
}

// verbShowSlide shows the closing slide that its target numbers, from 1. The target 0 returns to the result.
const verbShowSlide = "show-slide"

func slideButton(number int, label string) button {
	return command{Control: &Control{Verb: verbShowSlide, Target: strconv.Itoa(number)}}.button(label)
}

// showSlide performs [verbShowSlide].
func (r *roomSession) showSlide(target, lang string) error {
	source := r.source()
	closing := r.closings[source.Change]
	number, err := strconv.Atoi(target)
	if err != nil || closing == nil || number < 0 || number > len(closing.Slides[lang]) {
		return errors.New("this demo has no such slide")
	}
	if number == 0 {
		r.showSource()
		return nil
	}

	at := playhead{feed: source.Feed, closing: closing, slide: number, stop: closing.Slides[lang][number-1].Stop}
	if at.showsFigure() {
		at.feed = at.stop.feed
	}
	at.step = at.present()
	r.show(at)
	return nil
}

// offerClosing adds the button that leads from a result to its closing, if it has one.
func (r *roomSession) offerClosing(g *guide, lang string) {
	if closing := r.closings[r.source().Change]; closing != nil {
		g.Onward = slideButton(1, closing.Slides[lang][0].Heading)
	}
}

// renderClosing replaces the parts of a panel that describe the demo with those of a closing slide.
func (r *roomSession) renderClosing(p *panel, at *playhead, lang string, owner bool) {
	say := r.catalogs[lang]
	slides := at.closing.Slides[lang]
	slide := slides[at.slide-1]
	buttons := r.closingButtons(say, slides, at)

	if owner {
		p.Parts["notes"] = string(slide.Notes)
		p.Parts["remedy"] = ""
	}

	if !at.showsFigure() {
		p.render("guide", guide{})
		p.render("closing", struct {
			ClosingSlide
			Buttons guide
		}{slide, buttons})
		return
	}

	p.Status = say.Say("demo.figure")
	p.render("version", slide.Heading)
	p.render("guide", buttons)
	p.Parts["servers"] = ""
	if p.Mode == modeLive {
		p.Parts["conclusion"] = render("caption", slide.Body)
	}
}

// closingButtons returns the ways on and back from a closing slide. The last one leads to the sequel, if any.
func (r *roomSession) closingButtons(say phrase.Catalog, slides []ClosingSlide, at *playhead) guide {
	g := guide{Back: slideButton(at.slide-1, say.Say("room.desk.previous"))}
	sequel, hasSequel := sequels[r.source().Change]

	switch {
	case at.slide < len(slides) && at.showsFigure() && slides[at.slide].Stop != nil:
		g.Onward = slideButton(at.slide+1, say.Say("room.next.step"))
	case at.slide < len(slides):
		g.Onward = slideButton(at.slide+1, slides[at.slide].Heading)
	case hasSequel:
		start := command{Control: &Control{Verb: verbWhatIf, Target: sequel.Name()}}
		g.Onward = start.button(say.Say("room.demo.name." + sequel.Name()))
	}
	return g
}
