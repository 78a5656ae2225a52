package stage

import (
	"lockstep/web/tree"
	"lockstep/web/wall"
)

// addressWriteDelay is the minimum interval between URL updates during playback. Browsers
// throttle pages that update the URL too often.
const addressWriteDelay = 500 * wall.Millisecond

// addressBar writes the stage's state to the URL fragment. The navigation type reads it back.
type addressBar struct {
	view     View
	page     Page
	playback *playback
	history  *history
	tabs     *tabs
	diagram  *diagram

	fragment       string // the fragment that is in the URL
	push           bool   // the next write adds a browser history entry
	writeScheduled bool

	// A fragment that cannot be shown stays in the URL until the user changes something, so
	// that a reload shows the error again.
	invalid  bool   // the fragment cannot be shown, and fallback is not yet set
	fallback string // the fragment of the state shown in its place
}

// record notes the fragment that is in the URL, and whether it cannot be shown.
func (a *addressBar) record(fragment string, invalid bool) {
	a.fragment, a.invalid, a.fallback = fragment, invalid, ""
}

// encode returns the fragment for the stage's state. While a run is loading, it encodes the
// state that will be shown.
func (a *addressBar) encode() string {
	p := a.playback
	v := tree.View{
		At: p.now(), Happened: p.shown.player.Happened(),
		Tab: a.tabs.selected, Compared: a.history.comparedIndex(), Window: a.diagram.window(),
	}
	if p.incoming != nil {
		v.At, v.Happened = p.transition.at, p.transition.happened
		if p.transition.view != nil {
			v.Window = p.transition.view.Window
		}
	}
	return a.history.tree.Fragment(v)
}

// write stores the stage's state in the URL, as a new history entry if push is set. If the
// browser refuses, it tries again later.
func (a *addressBar) write(push bool) {
	p := a.playback
	if !p.shown.player.Ready() {
		return
	}
	if p.incoming != nil && p.transition.push {
		push, p.transition.push = true, false
	}
	a.push = a.push || push
	f := a.encode()
	if a.invalid && p.incoming == nil && !a.push {
		a.invalid, a.fallback = false, f
	}
	if f == a.fragment || f == a.fallback {
		a.push = false
	} else if a.page.SetAddress(f, a.push && !showsShop(a.view, p)) { // Back leaves the shop, which has Undo
		a.record(f, false)
		a.push = false
	} else {
		a.scheduleWrite()
	}
}

// overwrite stores the stage's state in the URL, even over a fragment that cannot be shown.
func (a *addressBar) overwrite() {
	a.invalid, a.fallback = false, ""
	a.write(false)
}

// scheduleWrite updates the URL after addressWriteDelay, unless a write is already scheduled or
// a run is loading.
func (a *addressBar) scheduleWrite() {
	if a.writeScheduled || a.playback.incoming != nil {
		return
	}
	a.writeScheduled = true
	a.page.Later(addressWriteDelay, func() {
		a.writeScheduled = false
		if a.playback.incoming == nil {
			a.write(false)
		}
	})
}
