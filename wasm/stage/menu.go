package stage

import (
	"slices"
	"strconv"

	"lockstep/sim/run"
	"lockstep/wasm/hands"
	"lockstep/web/thing"
	"lockstep/web/words"
)

// dialogState holds the state of the open menu or dialog.
type dialogState struct {
	target     thing.Thing
	verbFilter run.Verb // if valid, the menus offer only this action
	offers     []hands.Offer
	path       []int        // indexes of the open submenus, outermost first
	amount     *hands.Offer // the offer whose duration is being entered
}

// openTargetList lists the objects that a fault can target.
func (s *Stage) openTargetList(arg string) {
	if !s.playback.shown.player.Ready() || s.playback.deferUntilShown(s.openTargetList, arg) {
		return
	}
	s.dialogs.open(Menu)
	s.dialog.target, s.dialog.offers, s.dialog.path = thing.Thing{}, nil, nil
	var h html
	for _, group := range hands.All(s.phrases, s.playback.shown.player.State()) {
		group.Things = slices.DeleteFunc(group.Things, func(t hands.Named) bool { return !s.isTarget(t.Thing) })
		if len(group.Things) == 0 {
			continue
		}
		h.write(`<h3>%</h3><ul class="things">`, group.Label)
		for _, t := range group.Things {
			h.write(`<li><button type="button" class="btn" data-do="thing" data-arg="%">%</button></li>`, t.Thing.String(), t.Label)
		}
		h.write(`</ul>`)
	}
	if s.rules.atLimit() {
		h.write(`<p>%</p>`, s.phrases.Say(string(errActionLimit)))
	} else if len(h) == 0 {
		h.write(`<p>%</p>`, s.phrases.Say("card.no-target"))
	}
	title := "viewer.hands"
	if s.dialog.verbFilter.Valid() {
		title = "card.do." + s.dialog.verbFilter.String()
	}
	s.dialogs.fillMenu(s.phrases.Say(title), h)
}

// openTargetMenu shows the actions available for the named object at the displayed time.
func (s *Stage) openTargetMenu(name string) {
	t, ok := thing.Parse(name)
	if !ok || !s.playback.shown.player.Ready() || s.playback.deferUntilShown(s.openTargetMenu, name) {
		return
	}
	s.dialogs.open(Menu)
	s.dialog.target, s.dialog.path = t, nil
	s.dialog.offers = s.offersFor(t)
	s.view.Hold(t)
	if s.dialog.verbFilter == run.Command {
		s.openConsole(t.Name)
		return
	}
	s.drawMenu()
}

// menu returns the title and offers of the innermost open menu.
func (s *Stage) menu() (title string, offers []hands.Offer) {
	title, offers = hands.Called(s.phrases, s.playback.shown.player.State(), s.dialog.target), s.dialog.offers
	for _, i := range s.dialog.path {
		title, offers = offers[i].Label, offers[i].More
	}
	return title, offers
}

func (s *Stage) drawMenu() {
	title, offers := s.menu()
	var h html
	h.write(`<ul class="offers">`)
	for i := range offers {
		s.appendOffer(&h, &offers[i], strconv.Itoa(i))
	}
	if len(offers) == 0 {
		h.write(`<li class="why">%</li>`, s.phrases.Say("viewer.hands.none"))
	}
	if len(s.dialog.path) > 0 {
		h.write(`<li><button type="button" class="offer back" data-do="menu-back">%</button></li>`, s.phrases.Say("viewer.back"))
	}
	h.write(`</ul>`)
	s.dialogs.fillMenu(title, h)
}

// appendOffer appends a menu item. A blocked offer is disabled and shows the reason.
func (s *Stage) appendOffer(h *html, o *hands.Offer, index string) {
	switch {
	case o.Blocked != "":
		h.write(`<li><button type="button" class="offer" aria-disabled="true"><span>%</span><span class="why">%</span></button></li>`, o.Label, o.Blocked)
	case len(o.More) > 0:
		h.write(`<li><button type="button" class="offer deeper" data-do="offer" data-arg="%">%</button></li>`, index, o.Label)
	case o.Amount == nil:
		h.offer(o.Label, "offer", index)
	default:
		h.write(`<li><span class="offer">%</span><span class="amounts">`, o.Label)
		for i, d := range o.Amount.Presets {
			amountButton(h, o, "amount", index+" "+strconv.Itoa(i), words.Span(s.phrases, d))
		}
		amountButton(h, o, "other", index, s.phrases.Say("viewer.amount.other"))
		h.write(`</span></li>`)
	}
}

// amountButton appends a button that selects a duration for o.
func amountButton(h *html, o *hands.Offer, do, arg, amount string) {
	h.write(`<button type="button" class="btn btn-line" data-do="%" data-arg="%" aria-label="% %">%</button>`, do, arg, o.Label, amount, amount)
}

// offer returns the open menu's offer at index, or nil if it is missing or blocked.
func (s *Stage) offer(index int) *hands.Offer {
	_, offers := s.menu()
	if s.dialogs.current != Menu || index < 0 || index >= len(offers) || offers[index].Blocked != "" {
		return nil
	}
	return &offers[index]
}

// chooseOffer handles a click on the menu item at index arg.
func (s *Stage) chooseOffer(arg string) {
	o := s.offer(parseIndex(arg))
	switch {
	case o == nil:
	case len(o.More) > 0:
		s.dialog.path = append(s.dialog.path, parseIndex(arg))
		s.drawMenu()
	case o.Console:
		s.openConsole(s.dialog.target.Name)
	case o.Amount == nil: // offers with a duration have their own buttons
		s.act(o.Action)
	}
}

func (s *Stage) menuBack(string) {
	if n := len(s.dialog.path); n > 0 {
		s.dialog.path = s.dialog.path[:n-1]
		s.drawMenu()
	}
}

// act adds an action at the displayed time and shows the resulting branch.
func (s *Stage) act(a run.Action) {
	wasPlaying := s.dialogs.wasPlaying
	if err := s.editor.addAction(a); err != nil {
		s.dialogs.close() // the dialog would cover the error message
		s.editor.showError(err)
		return
	}
	s.editor.showNewBranch(&transition{at: s.history.lastActionTime(), happened: -1, play: wasPlaying})
	s.dialogs.close()
}
