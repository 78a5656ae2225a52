package stage

import (
	"strings"

	"lockstep/sim/run"
)

// Challenge asks the learner to change a run until it meets a goal. The zero value means no
// challenge. The stage hides disallowed actions, but the server grades the run and enforces
// the restrictions.
type Challenge struct {
	Name     string // "LESSON-SLUG/ID"
	Allow    string // allowed verbs, separated by spaces
	Most     int    // maximum number of actions; 0 for no limit
	Solution string // link of a sample solution
	NoCode   bool   // the page has no code view
}

// exhausted reports whether r leaves no further action to take.
func (c *Challenge) exhausted(r *run.Run) bool {
	return c.Allow == "" || c.Most > 0 && r.Interventions() >= c.Most
}

// restrictionError is the reason that a challenge rejects an action. Its value is a phrase
// key.
type restrictionError string

func (e restrictionError) Error() string { return "stage: " + string(e) }

const (
	errVerbNotAllowed restrictionError = "viewer.challenge.barred"
	errActionLimit    restrictionError = "viewer.challenge.full"
)

// challengeRules decides which actions the learner may add. Outside a challenge, it allows all
// of them.
type challengeRules struct {
	challenge *Challenge
	playback  *playback
	history   *history
}

// active reports whether the page is a challenge.
func (r *challengeRules) active() bool { return r.challenge.Name != "" }

// allows reports whether the challenge allows actions with verb v.
func (r *challengeRules) allows(v run.Verb) bool {
	return !r.active() || strings.Contains(" "+r.challenge.Allow+" ", " "+v.String()+" ")
}

// atLimit reports whether the challenge's actions are used up at the displayed time.
func (r *challengeRules) atLimit() bool {
	count := 0 // later actions stay on the old branch and do not count
	for _, a := range r.history.current().Run.Actions {
		if a.At <= r.playback.now()+1 && !a.ReadOnly() {
			count++
		}
	}
	return r.challenge.Most > 0 && count >= r.challenge.Most
}

// check returns the reason that the challenge rejects a at the displayed time, or nil.
func (r *challengeRules) check(a *run.Action) error {
	switch {
	case !r.allows(a.Verb):
		return errVerbNotAllowed
	case r.active() && r.atLimit() && !a.ReadOnly():
		return errActionLimit
	}
	return nil
}
