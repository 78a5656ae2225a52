package stage

import (
	"slices"
	"strings"

	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/wasm/course"
	"lockstep/wasm/hands"
	"lockstep/web/thing"
)

// Challenge asks the learner to change a run until it meets a goal. The zero value means no
// challenge. The stage hides disallowed actions, but the server grades the run and enforces
// the restrictions.
type Challenge struct {
	Name     string // "LESSON-SLUG/ID"
	Allow    string // allowed verbs, separated by spaces
	Most     int    // maximum number of actions; 0 for no limit
	Solution string // link of a sample solution
}

// restrictionError is the reason that a challenge rejects an action. Its value is a phrase
// key.
type restrictionError string

func (b restrictionError) Error() string { return "stage: " + string(b) }

const (
	errVerbNotAllowed restrictionError = "viewer.challenge.barred"
	errActionLimit    restrictionError = "viewer.challenge.full"
)

// checkAllowed returns the reason that the challenge rejects v at the displayed time, or "".
func (s *Stage) checkAllowed(v run.Verb) restrictionError {
	c := &s.challenge
	if c.Name == "" {
		return ""
	}
	if !strings.Contains(" "+c.Allow+" ", " "+v.String()+" ") {
		return errVerbNotAllowed
	}
	if s.atLimit() {
		return errActionLimit
	}
	return ""
}

// atLimit reports whether the challenge's actions are used up at the displayed time.
func (s *Stage) atLimit() bool {
	count := 0 // later actions stay on the old branch and do not count
	for _, a := range s.history.current().Run.Actions {
		if a.At <= s.playback.now()+1 && !a.ReadOnly() {
			count++
		}
	}
	return s.challenge.Most > 0 && count >= s.challenge.Most
}

// offersFor returns the menu for t. A challenge hides the actions that it does not allow, and
// skips submenus that leave no choice.
func (s *Stage) offersFor(t thing.Thing) []hands.Offer {
	offers := hands.Offers(s.phrases, s.playback.shown.player.State(), s.playback.now(), t)
	if s.challenge.Name == "" {
		return offers
	}
	offers = s.allowedOffers(offers)
	for s.dialog.verbFilter.Valid() && len(offers) == 1 && len(offers[0].More) > 0 && offers[0].Blocked == "" {
		offers = offers[0].More
	}
	return s.inlineSubmenus(offers)
}

// maxInlineOffers is the length of a menu that fits a phone without scrolling.
const maxInlineOffers = 6

// inlineSubmenus replaces submenus with their items for as long as the menu stays short, so
// that an action is one tap away from its target.
func (s *Stage) inlineSubmenus(offers []hands.Offer) []hands.Offer {
	var inlined []hands.Offer
	for i, menu := range offers {
		others := len(inlined) + len(offers) - i - 1
		if len(menu.More) == 0 || menu.Blocked != "" || others > 0 && others+len(menu.More) > maxInlineOffers {
			inlined = append(inlined, menu)
			continue
		}
		for _, item := range menu.More {
			item.Label = s.phrases.Say("card.offer", "menu", menu.Label, "item", item.Label)
			inlined = append(inlined, item)
		}
	}
	return inlined
}

// allowedOffers filters offers recursively, and blocks them once the action limit is reached.
func (s *Stage) allowedOffers(offers []hands.Offer) []hands.Offer {
	var allowed []hands.Offer
	for _, o := range offers {
		verb := o.Action.Verb
		if o.Console {
			verb = run.Command
		}
		if len(o.More) > 0 {
			if o.More = s.allowedOffers(o.More); len(o.More) == 0 {
				continue
			}
		} else if !verb.Valid() || s.checkAllowed(verb) == errVerbNotAllowed || s.dialog.verbFilter.Valid() && verb != s.dialog.verbFilter {
			continue
		}
		if s.atLimit() && !o.Console { // the console still takes read-only commands
			o.Blocked = s.phrases.Say(string(errActionLimit))
		}
		allowed = append(allowed, o)
	}
	return allowed
}

// isTarget reports whether the list of fault targets includes t.
func (s *Stage) isTarget(t thing.Thing) bool {
	if s.challenge.Name == "" {
		return true
	}
	// Network links are not listed, because their actions are also in the menus of their two
	// ends.
	return t.Kind != thing.Link && slices.ContainsFunc(s.offersFor(t), func(o hands.Offer) bool { return o.Blocked == "" })
}

// exhausted reports whether r leaves no further action to take.
func (c *Challenge) exhausted(r *run.Run) bool {
	return c.Allow == "" || c.Most > 0 && r.Interventions() >= c.Most
}

// drawAttempt shows whether the displayed run solves the challenge, and saves a success.
// Watching the sample solution does not count.
func (s *Stage) drawAttempt() {
	l, c := s.playback.shown, &s.challenge
	if c.Name == "" {
		return
	}
	status := s.phrases.Say("viewer.challenge.pending")
	if l.verdict != nil {
		status = l.attempt.Judge
	}
	s.view.DropAttr(Attempt, "data-met")
	s.view.DropAttr(Attempt, "data-missed")
	if l.verdict != nil && !l.attempt.Met && l.link != s.figure.Scene().Run && c.exhausted(l.run) {
		s.view.SetAttr(Attempt, "data-missed", "")
	}
	watched := l.link == c.Solution && s.isRootBranch(l.link) && !s.reproduced
	if l.verdict != nil && !watched && l.link != s.figure.Scene().Run {
		s.view.SetAttr(Attempt, "data-graded", l.link)
	}
	if l.attempt.Met {
		s.view.SetAttr(Attempt, "data-met", "")
		if watched {
			s.view.SetAttr(Attempt, "data-met", "watched")
			status = s.phrases.Say("viewer.challenge.watched")
		} else {
			slug, id, _ := strings.Cut(c.Name, "/")
			course.MarkSolved(s.page, slug, id)
		}
	}
	s.view.SetText(AttemptSaid, status)
}

// recordAttempt records that the learner changed the challenge's run. The run is replayed from
// the given time if the change solves the challenge or is the last one allowed.
func (s *Stage) recordAttempt(from trace.Time) {
	c, link := &s.challenge, s.history.current().Link
	if c.Name == "" {
		return
	}
	s.reproduced = s.reproduced || link == c.Solution
	s.replay = replay{link: link, from: from, always: c.exhausted(s.history.current().Run)}
}

// isRootBranch reports whether link belongs to a branch that has no parent.
func (s *Stage) isRootBranch(link string) bool {
	i := s.history.tree.IndexOf(link)
	return i >= 0 && s.history.tree.Branches()[i].Parent < 0
}

// watchSolution opens the sample solution as a separate branch and plays it from just before
// its first action.
func (s *Stage) watchSolution(arg string) {
	if s.playback.deferUntilShown(s.watchSolution, arg) {
		return
	}
	r, err := run.Parse(s.challenge.Solution)
	if err == nil {
		err = s.history.open(r, s.phrases.Say("viewer.challenge.solution"))
	}
	if err != nil {
		s.showError(err)
		return
	}
	var at trace.Time
	if len(r.Actions) > 0 {
		at = max(r.Actions[0].At-1, 0)
	}
	s.showEdit(transition{at: at, happened: -1, play: true, announcement: s.branchAnnouncement(s.history.tree.Current()), push: true})
	s.replay = replay{link: s.history.current().Link, from: at}
}
