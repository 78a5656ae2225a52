package drivergen

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"lockstep/server/checker/inlinelock"
	"lockstep/server/javascript/awaitsites"
	"lockstep/server/javascript/vocabulary"
)

// A Gap is something that a driver or a stand-in decided in place of the real program. The
// requirements that rest on it are not checked.
type Gap struct {
	Decides Aspect
	Reason  string // names the message
	Subject string // the argument, stand-in or variable
	awaitsites.Place

	Arbitrary bool // the value may be far from the real one, so it also explains any finding
	Delegated bool // the lock leaves it to its callers, so the requirements do not apply

	Program string // replaces [Result.Program] to decide it the other way, or is ""
}

// An Aspect is a part of a lock's behavior.
type Aspect int

// The aspects that a [Gap] can decide.
const (
	Key Aspect = iota
	Token
	TTL       // its value
	TTLUnit   // what a caller means by that value
	EndOfWork // whether anything goes on after the release
	Release   // whether it follows successful work
	Unlock    // what the release does in Redis
	Cleanup   // whether it follows failed work
	WorkTime  // how long the work takes
	Outage    // what happens when Redis fails
	Renewal   // how callers extend the lock
	Fence     // whether a number is a fencing token
	Success   // how callers tell it from a refusal
)

var (
	// sharedName matches the names of things that make many requests.
	sharedName = lastWord(`(user|customer|account|member|tenant|org|organization|team|workspace|agent|player|buyer|admin|session|order|product|seat)( id| name)?|username|email|phone`)

	// callerName matches the names of what tells the callers of a lock apart.
	callerName = lastWord(`(client|owner|holder|request|worker|instance|process) id|owner|holder`)

	// ownEntropy matches what may be a random or a time-based part of a token.
	ownEntropy = regexp.MustCompile(`[0-9a-zA-Z_]{6,}\d|\d[0-9a-zA-Z_]{6,}|[a-zA-Z]{20}`)
)

// gaps returns the gaps of a lock that is called with generated arguments.
func (c *candidate) gaps() []Gap {
	gaps := c.setupGaps()
	if hook := c.closingHook(); hook != nil {
		gaps = append(gaps, Gap{Decides: Cleanup, Reason: "closing-hook", Subject: hook.Name + "()"})
	}

	if r := c.renewal; r.futile {
		gaps = append(gaps, Gap{Decides: Renewal, Reason: "futile-renewal", Subject: r.code})
	} else if r.renamed {
		gaps = append(gaps, Gap{Decides: Renewal, Reason: "renamed-renewal", Subject: r.code})
	}
	if c.style == pairStyle && c.rivalRefused && !c.guess.result.truthy() && !c.rivalResult.truthy() {
		gaps = append(gaps, Gap{Decides: Success, Reason: "falsy-success", Subject: c.test})
	}

	if c.invented != "" {
		gaps = append(gaps, Gap{Decides: Token, Reason: "unknown-token", Subject: c.invented})
	}
	for _, name := range c.constants {
		if callerName.Matches(name) && strings.Contains(c.key, c.constantText(name)) {
			gaps = append(gaps, Gap{Decides: Key, Reason: "owner-in-key", Subject: name})
		}
	}
	return append(gaps, c.tokenGaps()...)
}

// tokenGaps returns a gap if the key's value is unique only because the driver passed random tokens.
func (c *candidate) tokenGaps() []Gap {
	var given []string // the tokens in the value
	rest := c.value    // the value without them
	for _, name := range c.tokens {
		_, length := c.randomToken(name)
		if before, after, found := strings.Cut(rest, c.prefix(name)); found && len(after) >= length {
			given = append(given, name)
			rest = before + " " + after[length:]
		}
	}
	if len(given) == 0 || ownEntropy.MatchString(rest) {
		return nil
	}

	gap := Gap{Decides: Token, Reason: "unknown-token", Subject: strings.Join(given, ", ")}
	if !allShared(given) {
		gap.Reason = "token-parameter"
		gap.Delegated = true
	}
	return []Gap{gap}
}

// guesses returns [Result.Guesses].
func (c *candidate) guesses() map[Aspect]Text {
	questions := make(map[Aspect]Text)
	if c.renewal.guessed {
		questions[Renewal] = text("question.renewal", "call", c.renewal.code)
	}
	if c.guessesFence() {
		questions[Fence] = text("question.fence")
	}
	return questions
}

// allShared reports whether two requests can agree on all the values with these names.
func allShared(names []string) bool {
	return !slices.ContainsFunc(names, func(name string) bool { return !sharedName.Matches(name) })
}

// setupGaps returns the gaps that come from a driver's variables and connection.
func (d *draft) setupGaps() []Gap {
	gaps := d.ttlGaps()
	if d.plainClient {
		gaps = append(gaps, Gap{Decides: Outage, Reason: "plain-client", Subject: strings.Join(d.replacedNames(), ", ")})
	}
	return gaps
}

// ttlGaps returns the variables of a driver that may give the lock another timing than it has in
// production. Even the magnitude is unknown if their names state no unit, or if the project has
// values for them that cannot load.
func (s *surroundings) ttlGaps() (gaps []Gap) {
	for _, name := range slices.Sorted(maps.Keys(s.env)) {
		unknown := (!secondsName.Matches(name) && !millisName.Matches(name)) || s.noSettings || slices.Contains(s.madeUp, name)
		isTTL := ttlName.Matches(name) && !delayName.Matches(name) || name == s.ttlVariable
		isPeriod := vocabulary.Renew.Matches(name) && delayName.Matches(name)
		if isTTL || isPeriod {
			gaps = append(gaps, Gap{Decides: TTL, Reason: "unknown-ttl", Subject: name, Arbitrary: unknown || isPeriod})
		}
	}
	return gaps
}

// gaps returns the gaps of an inline lock.
func (s *inlineSearch) gaps(r *inlinelock.Result, w *inlineWriter) []Gap {
	gaps := w.setupGaps()
	if len(r.TTLSources) > 0 {
		gaps = append(gaps, Gap{Decides: TTL, Reason: "stand-in-ttl", Subject: strings.Join(r.TTLSources, ", ")})
	}
	if r.Choices.Before {
		gaps = append(gaps, awaitlessGaps(r)...)
	}

	if r.SameToken != nil {
		gap := Gap{Decides: Token, Reason: "unknown-token", Subject: strings.Join(r.Choices.Unique, ", "), Place: r.At}
		if allShared(r.Choices.Unique) {
			gap.Reason = "shared-token"
			gap.Program = w.program(*r.SameToken)
		}
		gaps = append(gaps, gap)
	}

	for _, leak := range r.Leaks {
		gaps = append(gaps, Gap{Decides: Release, Reason: "early-return", Place: leak.Place, Program: w.program(leak.Choices)})
	}
	if script := r.LostScript; script != nil {
		gaps = append(gaps, Gap{
			Decides:   Unlock,
			Reason:    "lost-script",
			Subject:   script.Text,
			Place:     script.Place,
			Arbitrary: true,
		})
	}

	// Work that may go on after the release.
	if r.Nested != nil {
		gaps = append(gaps, Gap{Decides: EndOfWork, Reason: "nested-call", Place: r.Nested.Place})
	}
	if at := r.Uncommitted; at != nil {
		gaps = append(gaps, Gap{Decides: EndOfWork, Reason: "uncommitted", Place: at.Place})
	}
	if at := r.Parallel; at != nil && r.Released {
		gaps = append(gaps, Gap{Decides: EndOfWork, Reason: "parallel-work", Place: at.Place})
	}
	for _, call := range r.Unawaited {
		gaps = append(gaps, Gap{Decides: EndOfWork, Reason: "unawaited-call", Place: call.Place})
	}
	return gaps
}

// awaitlessGaps returns the gaps of a function that awaits nothing under its lock. A missing service's call
// looks the same whether it is synchronous or lacks an await, so the last such call is named.
func awaitlessGaps(r *inlinelock.Result) (gaps []Gap) {
	gap := Gap{Reason: "synchronous", Place: r.Work.Place}
	if n := len(r.UnknownCalls); n > 0 {
		call := r.UnknownCalls[n-1]
		gap = Gap{Reason: "unawaited-work", Subject: call.Text, Place: call.Place}
	} else if r.Guard != nil {
		gap = Gap{Reason: "early-exit", Place: r.Guard.Place}
	}

	for _, aspect := range []Aspect{EndOfWork, Release, Cleanup, WorkTime} {
		gap.Decides = aspect
		gap.Arbitrary = aspect == WorkTime
		gaps = append(gaps, gap)
	}
	return gaps
}
