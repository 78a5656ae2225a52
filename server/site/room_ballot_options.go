package site

import (
	"cmp"
	"fmt"
	"html"
	"regexp"
	"strings"

	"lockstep/server/room"
	"lockstep/sim/run"
)

// A ballotOption is a move that a room can vote for.
type ballotOption struct {
	// key names the move to web/static/room/ballot-state.js. For a tap, it is the index of the
	// moment and the target, as in "1 node:n1". For a card, it is "card" and its index.
	key    string
	name   string
	detail string // a card's text, or a tap's moment if there are several
	run    run.Run
}

// moveEntry is the entry of an option's [room.Text] that holds its key, beside its label in each language.
const moveEntry = "move"

// label returns the option's HTML. It repeats the key for servers and pages of earlier releases.
func (o ballotOption) label() string {
	text := html.EscapeString(o.name)
	if o.detail != "" {
		text += " <small>(" + html.EscapeString(o.detail) + ")</small>"
	}
	return fmt.Sprintf("<span data-move='%s'>%s</span>", html.EscapeString(o.key), text)
}

var storedLabel = regexp.MustCompile(`(?s)^<span data-move='([^']*)'>(.*?)(?: <small>\((.*)\)</small>)?</span>$`)

// readOption returns a stored option, without its run.
func readOption(text room.Text, lang string) ballotOption {
	m := storedLabel.FindStringSubmatch(cmp.Or(text[lang], text["en"]))
	if m == nil {
		return ballotOption{}
	}
	return ballotOption{key: html.UnescapeString(m[1]), name: html.UnescapeString(m[2]), detail: html.UnescapeString(m[3])}
}

// isBallot reports whether q is a vote on a move.
func isBallot(q *room.Question) bool {
	return q.Right >= 0 && (q.Options[0][moveEntry] != "" || strings.HasPrefix(q.Options[0]["en"], "<span data-move="))
}

func (o ballotOption) isCard() bool { return strings.HasPrefix(o.key, "card ") }

// fullName includes a tap's moment.
func (o ballotOption) fullName() string {
	if o.isCard() || o.detail == "" {
		return o.name
	}
	return o.name + " (" + o.detail + ")"
}

// sameMove reports whether a vote for one option means the other. A key has only the index of a card or
// a moment, so their names must agree too.
func sameMove(a, b ballotOption) bool {
	if a.isCard() {
		return a.key == b.key && a.name == b.name
	}
	return a.key == b.key && a.detail == b.detail
}
