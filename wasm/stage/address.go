package stage

import (
	"errors"
	"strings"

	"lockstep/sim/trace"
	"lockstep/wasm/link"
	"lockstep/web/tree"
	"lockstep/web/wall"
)

// addressWriteDelay is the minimum interval between URL updates during playback. Browsers
// throttle pages that update the URL too often.
const addressWriteDelay = 500 * wall.Millisecond

// probeScenario is the scenario of a lock check's replays, which every editor page shows.
const probeScenario = "check"

// addressState tracks the page's URL fragment.
type addressState struct {
	fragment       string
	push           bool // the next write adds a history entry
	writeScheduled bool

	// A fragment that cannot be shown stays in the URL until the user changes something, so
	// that a reload shows the error again.
	invalid  bool   // the fragment cannot be shown, and fallback is not yet set
	fallback string // the fragment of the state shown in its place

	redirect *link.Feed // a run of another scenario, which must load before the page redirects; or nil
}

// set records the fragment that is in the URL.
func (a *addressState) set(fragment string, invalid bool) {
	a.fragment, a.invalid, a.fallback = fragment, invalid, ""
}

func fragmentOf(address string) string {
	_, fragment, _ := strings.Cut(address, "#")
	return fragment
}

// fragment encodes the stage's state. While a run is loading, it encodes the state that will
// be shown.
func (s *Stage) fragment() string {
	v := tree.View{
		At: s.playback.now(), Happened: s.playback.shown.player.Happened(), Tab: s.tabs.selected, Compared: s.history.comparedIndex(), Window: s.diagram.window(),
	}
	if s.playback.incoming != nil {
		v.At, v.Happened = s.playback.transition.at, s.playback.transition.happened
		if s.playback.transition.view != nil {
			v.Window = s.playback.transition.view.Window
		}
	}
	return s.history.tree.Fragment(v)
}

// writeAddress stores the stage's state in the URL, as a new history entry if push is set. If
// the browser refuses, it tries again later.
func (s *Stage) writeAddress(push bool) {
	if !s.playback.shown.player.Ready() {
		return
	}
	if s.playback.incoming != nil && s.playback.transition.push {
		push, s.playback.transition.push = true, false
	}
	a := &s.address
	a.push = a.push || push
	f := s.fragment()
	if a.invalid && s.playback.incoming == nil && !a.push {
		a.invalid, a.fallback = false, f
	}
	if f == a.fragment || f == a.fallback {
		a.push = false
	} else if s.page.SetAddress(f, a.push) {
		a.set(f, false)
		a.push = false
	} else {
		s.scheduleAddressWrite()
	}
}

// scheduleAddressWrite updates the URL after addressWriteDelay, unless a write is already
// scheduled or a run is loading.
func (s *Stage) scheduleAddressWrite() {
	if s.address.writeScheduled || s.playback.incoming != nil {
		return
	}
	s.address.writeScheduled = true
	s.page.Later(addressWriteDelay, func() {
		s.address.writeScheduled = false
		if s.playback.incoming == nil {
			s.writeAddress(false)
		}
	})
}

// Restore shows the state in the URL after the user has edited it or navigated back or
// forward.
func (s *Stage) Restore() {
	f := fragmentOf(s.page.Address())
	if f == s.address.fragment {
		return
	}
	if f != "" && !strings.Contains(f, "=") { // an in-page anchor
		s.address.set(f, false)
		s.writeAddress(false)
		return
	}
	parsed := s.parseFragment(f)
	s.address.set(f, parsed.problem != "" || parsed.redirectURL != "")
	if parsed.redirectURL != "" {
		s.startRedirect(parsed)
		return
	}
	s.cancelRedirect()
	s.closeDialog()
	if !s.history.tree.Recall(parsed.tree) {
		s.history.tree = parsed.tree
	}
	s.applyView(parsed.view)
	s.outcome.before = nil
	s.history.forgetEdits()
	s.figure.SetError(s.orUpgradeNotice(parsed.problem))
	if s.history.current().Link != s.playback.shown.link || s.playback.incoming != nil {
		s.show(transition{at: parsed.view.At, happened: parsed.view.Happened, problem: parsed.problem, view: &parsed.view})
		return
	}
	s.history.commit()
	s.playback.shown.player.SeekTo(parsed.view.At, parsed.view.Happened)
	s.diagram.restore(&parsed.view)
	s.figure.Refresh("")
}

// Leave saves the stage's state when the user may be leaving the page. It updates the URL at
// once. The undo history is too long for a URL, so it goes to session storage.
func (s *Stage) Leave() {
	s.page.Keep(s.undoStorageKey(), s.history.tree.History())
	if s.playback.incoming == nil {
		s.writeAddress(false)
	}
}

// undoStorageKey returns the session storage key of the undo history. A scenario's pages share
// one history across languages; each challenge and room has its own.
func (s *Stage) undoStorageKey() string {
	return "lockstep-past-" + s.history.defaultRun.Scenario + s.challenge.Name + s.room.code
}

// withUndoHistory returns t with the tab's stored undo history if that history contains t.
// Otherwise it returns t unchanged.
func (s *Stage) withUndoHistory(t *tree.Tree) *tree.Tree {
	past, err := tree.ParseHistory(s.page.Kept(s.undoStorageKey()))
	if err != nil || !past.Recall(t) {
		return t
	}
	return past
}

// startRedirect navigates to another scenario's page once the server has confirmed that the
// run exists, so that a bad link does not end on an error page.
func (s *Stage) startRedirect(parsed parsedFragment) {
	s.cancelRedirect()
	link := currentBranch(parsed.tree).Link
	s.address.redirect = s.link.Follow(link, func([]trace.Event, bool) {
		s.cancelRedirect()
		s.page.Visit(parsed.redirectURL)
	})
}

func (s *Stage) cancelRedirect() {
	if a := &s.address; a.redirect != nil {
		s.link.Unfollow(a.redirect)
		a.redirect = nil
	}
}

// applyView restores the selected tab and the comparison.
func (s *Stage) applyView(v tree.View) {
	s.history.compareWith(v.Compared)
	s.tabs.choose(v.Tab)
}

// parsedFragment is the state decoded from a URL fragment.
type parsedFragment struct {
	tree        *tree.Tree
	view        tree.View
	problem     string // why the default run is used instead, or ""
	redirectURL string // the page to visit if the run belongs to another scenario
}

// parseFragment decodes a URL fragment. An invalid one yields the default run and a problem.
func (s *Stage) parseFragment(fragment string) parsedFragment {
	fallback := parsedFragment{tree: tree.New(s.history.defaultRun), view: tree.View{At: s.figure.Scene().Start, Happened: -1, Compared: -1}}
	if !strings.Contains(fragment, "=") { // empty, or an in-page anchor
		return fallback
	}
	t, v, err := tree.Parse(fragment)
	if errors.Is(err, tree.ErrNoRun) && v != (tree.View{Happened: -1, Compared: -1}) { // a time or view without a run refers to the default run
		fallback.view = v
		return fallback
	}
	if err != nil {
		fallback.problem = errorText(s.phrases, err)
		return fallback
	}
	parsed := parsedFragment{tree: s.withUndoHistory(t), view: v}
	page, _, _ := strings.Cut(strings.Replace(s.page.Address(), "?", "#", 1), "#")
	editor := strings.HasSuffix(page, "/code")
	if name := t.Branches()[t.Current()].Run.Scenario; name != s.history.defaultRun.Scenario && !(editor && name == probeScenario) {
		parsed.redirectURL = "../play/" + name + "#" + fragment
		if s.challenge.Name != "" {
			parsed.redirectURL = "../" + parsed.redirectURL // challenge URLs are one level deeper
		} else if editor || strings.HasSuffix(page, "/play") {
			parsed.redirectURL = strings.TrimPrefix(parsed.redirectURL, "../") // these pages are one level up
		}
	}
	return parsed
}
