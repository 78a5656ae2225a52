package site

import (
	"errors"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"lockstep/server/playground/lockpanel"
	"lockstep/server/playground/lockterms"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/web/text/phrase"
)

// addressNotes holds the little of a playground page that depends on its query.
//
// A query such as ?ttl=10s&row=pause describes a lock, and people write those by hand. The browser opens
// that lock itself (see web/static/panel), so the page is nearly the same for every query. The server only
// checks the query, and names the lock for the preview of a shared link.
type addressNotes struct {
	title   string // of the lock; empty if the query has no key that the panel reads
	link    string // of the lock's run; likewise
	ignored string // a line that names the keys that were not used
}

// namesLock reports whether the query has a key that the panel reads.
func (n addressNotes) namesLock() bool { return n.title != "" }

// key returns the part of a page's cache key that tells different queries apart.
func (n addressNotes) key() string {
	if n == (addressNotes{}) {
		return ""
	}
	return "\n" + n.title + "\n" + n.link + "\n" + n.ignored
}

// Besides the panel's fields, a query can have these keys.
const (
	rowKey    = "row"    // the fault whose row of the panel is open
	lengthKey = "length" // the length of that fault, at which the row's slider starts
)

// These limit how much of a query a page repeats.
const (
	maxQuoted  = 60 // characters of a key, or of a key with its value
	maxIgnored = 5  // keys
)

var (
	lengthPattern    = regexp.MustCompile(`^\d+(\.\d+)?s?$`)
	escapedSeparator = regexp.MustCompile(`(?i)&(amp(;|%3B))+`)
	failoverKey      = regexp.MustCompile(`(^|&)failover=`)

	// unreportedKey matches the page's own keys, and those that other sites add to track a link.
	unreportedKey = regexp.MustCompile(`^(|free|view|edition|resume|ref|igshid|spm|_gl|\w+clid|(utm|mc)_\w+)$`)
)

// addressKeys returns the keys of a query that the panel reads.
func addressKeys() []string { return append(lockpanel.FieldNames(), rowKey, lengthKey) }

// plainQuery undoes the HTML escaping of a raw query, and gives the field "Failover after" its own key.
// It escapes any other semicolon, with which package url would drop the pair that a browser reads.
func plainQuery(raw string) string {
	raw = escapedSeparator.ReplaceAllString(raw, "&")
	raw = failoverKey.ReplaceAllString(raw, "${1}down_after=")
	return strings.ReplaceAll(raw, ";", "%3B")
}

// readAddress checks the query of a playground page whose scenario is that of base. If the lock cannot be
// opened, problem says why in the visitor's language.
func readAddress(library *scenario.Library, lang string, say phrase.Catalog, base run.Run, query url.Values) (_ addressNotes, problem string) {
	address := &lockAddress{say: say, query: query}
	if repeated, ok := address.sortKeys(); !ok {
		return addressNotes{}, describeBadPair(say, query, repeated, say.Say("address.error.repeated"))
	}
	if len(address.known) == 0 {
		return addressNotes{ignored: address.ignoredLine()}, ""
	}

	setup, err := lockpanel.Configure(library, base, address.known)
	if bad, ok := errors.AsType[*lockpanel.FieldError](err); ok {
		return addressNotes{}, address.refuse(bad.Field, bad.Say(say))
	}
	if err != nil { // the page reports what is wrong with its scenario
		return addressNotes{ignored: address.ignoredLine()}, ""
	}

	if absent, ok := address.findAbsent(setup); ok {
		return addressNotes{}, address.refuse(absent, say.Say("address.error.absent"))
	}
	address.ignored = append(address.ignored, address.unusedKeys(setup)...)
	if problem := address.checkRow(); problem != "" {
		return addressNotes{}, problem
	}

	title := setup.Name(lang, say)
	if row := address.known.Get(rowKey); row != "" {
		title = say.Say("address.title", "lock", title, "fault", lockterms.FaultName(say, row))
	}
	return addressNotes{title: title, link: library.Link(&setup.Run), ignored: address.ignoredLine()}, ""
}

// A lockAddress is a query that readAddress is checking.
type lockAddress struct {
	say     phrase.Catalog
	query   url.Values
	known   url.Values // the pairs that the panel reads
	ignored []string   // the keys that have no effect, which the page reports
}

// sortKeys divides the query into known and ignored. It fails on the first known key that is repeated.
func (a *lockAddress) sortKeys() (repeated string, ok bool) {
	keys := addressKeys()
	a.known = url.Values{}

	for _, name := range slices.Sorted(maps.Keys(a.query)) {
		isKnown := slices.Contains(keys, name)
		switch {
		case isKnown && len(a.query[name]) > 1:
			return name, false
		case isKnown:
			a.known[name] = a.query[name]
		case !unreportedKey.MatchString(name):
			a.ignored = append(a.ignored, quotable(name))
		}
	}
	return "", true
}

// findAbsent returns the first known key for which this lock's page has no control.
func (a *lockAddress) findAbsent(setup *lockpanel.Setup) (name string, found bool) {
	hasPanel := len(setup.Fields(a.say)) > 0
	for _, name := range addressKeys() {
		if !a.known.Has(name) {
			continue
		}
		isField := name != rowKey && name != lengthKey
		if !hasPanel || (isField && setup.Lacks(name)) {
			return name, true
		}
	}
	return "", false
}

// unusedKeys returns the known keys that have no value, or no effect on this lock.
func (a *lockAddress) unusedKeys(setup *lockpanel.Setup) []string {
	var unused []string
	for _, name := range addressKeys() {
		if a.known.Has(name) && (a.known.Get(name) == "" || setup.Ignores(name)) {
			unused = append(unused, name)
		}
	}
	return unused
}

// checkRow returns the problem with the keys rowKey and lengthKey, or "".
func (a *lockAddress) checkRow() (problem string) {
	row := lockpanel.Fault(a.known.Get(rowKey))
	if row != "" && !slices.Contains(new(panelView).Rows(), row) {
		return a.refuse(rowKey, a.say.Say("rows.error.option", "options", strings.Join(lockterms.Faults, ", ")))
	}

	isValidLength := row.HasLength() && lengthPattern.MatchString(a.known.Get(lengthKey))
	if a.known.Has(lengthKey) && !isValidLength {
		return a.refuse(lengthKey, a.say.Say("address.error.length"))
	}
	return ""
}

// refuse returns the message for a key that cannot be accepted. It also names the ignored keys, because a
// misspelled one may be the cause.
func (a *lockAddress) refuse(name, reason string) string {
	problem := describeBadPair(a.say, a.query, name, reason)
	if ignored := a.ignoredLine(); ignored != "" {
		return a.say.Say("rows.sentences", "first", problem, "second", ignored)
	}
	return problem
}

// ignoredLine returns the line that names the ignored keys, or "" if there are none.
func (a *lockAddress) ignoredLine() string {
	keys := a.ignored
	if len(keys) == 0 {
		return ""
	}
	if len(keys) > maxIgnored {
		keys = append(slices.Clone(keys[:maxIgnored]), "…")
	}
	return a.say.Say("address.ignored", "keys", strings.Join(keys, a.say.Say("list.comma")))
}

// describeBadPair quotes a key of a query with its value, and says what is wrong with it.
func describeBadPair(say phrase.Catalog, query url.Values, name, reason string) string {
	return say.Say("address.error", "pair", quotable(name+"="+query.Get(name)), "problem", reason)
}

// quotable cuts a part of an address to the length that a page repeats.
func quotable(text string) string {
	runes := []rune(text)
	return string(runes[:min(len(runes), maxQuoted)])
}
