package livepage

import "html/template"

// A ClosingSlide follows the last run of a standalone failover demo, so that the class leaves with
// a choice of locks, and not with one run's result.
type ClosingSlide struct {
	Heading string
	Body    template.HTML
}

// The controls that show the closing slide, and return from it to the result.
var (
	showClosing = Control{Verb: "show-closing"}
	hideClosing = Control{Verb: "hide-closing"}
)

// offerClosing adds the closing slide to the panel of a finished run, or the button that leads to it.
// The slide follows each variant that has no sequel.
func (r *roomSession) offerClosing(p *panel, g *guide, lang string) {
	slide, ok := r.closingSlides[lang]
	_, hasSequel := sequels[r.source().Change]
	if !ok || hasSequel {
		return
	}

	if r.showsClosing.Load() {
		p.render("closing", struct {
			ClosingSlide
			Back button
		}{slide, hideClosing.button(r.catalogs[lang])})
		return
	}
	g.Closing = command{Control: &showClosing}.button(slide.Heading)
}
