package checkreport

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/server/checker/filecheck"
	"lockstep/server/checker/lockcheck"
	"lockstep/server/checker/requirements"
	"lockstep/server/javascript/jsscan"
	"lockstep/sim/filter"
	"lockstep/web/text/phrase"
	"lockstep/web/text/words"
)

// Pass is the account of a pass, for the terminal and for the editor. Its texts quote the program.
type Pass struct {
	Headline  string   `json:"-"` // it applies only if the result has no findings
	Keys      []string `json:"keys"`
	Unchecked []string `json:"unchecked"` // code and work, but not requirements; each continues "Not checked:"
	Limit     string   `json:"limit"`     // what a correct lock does not prevent; "" for a semaphore
}

// The number of items that a short list shows.
const (
	maxListedCalls = 3
	maxListedNames = 6 // of lines or functions, within one sentence
)

// Wording words the parts of a pass.
type Wording struct {
	Phrases phrase.Catalog
	Full    bool // no list is cut
	Editor  bool // the reader has no --verbose
}

// Pass words a result for which [Result.IsPass] is true.
func (w Wording) Pass(r *Result) Pass {
	keys := w.keys(r)
	if len(keys) == 1 {
		keys[0] = w.Phrases.Say("sentence.and", "sentence", keys[0], "more", w.sameKey())
	} else {
		keys = append(keys, w.sameKey())
	}

	return Pass{
		Headline:  w.headline(r),
		Keys:      keys,
		Unchecked: slices.Concat(w.unrunCalls(r), w.work(r), w.longerWork(r)),
		Limit:     w.limit(r.TestedCalls),
	}
}

// shown returns how many items of a list are shown. A count never replaces a single item.
func (w Wording) shown(items, limit int) int {
	if w.Full || items <= limit+1 {
		return items
	}
	return limit
}

// listed words the first items of a list, and counts the rest with a phrase.
func listed[T any](w Wording, items []T, limit int, moreKey string, word func(T) string) (texts []string) {
	shown := w.shown(len(items), limit)
	for _, item := range items[:shown] {
		texts = append(texts, word(item))
	}
	if shown < len(items) {
		texts = append(texts, w.Phrases.Say(moreKey, "n", strconv.Itoa(len(items)-shown)))
	}
	return texts
}

// moreKeys returns the phrase that counts the tested calls of a list that was cut.
func (w Wording) moreKeys() string {
	if w.Editor {
		return "editor.report.more-keys"
	}
	return "check-output.pass.more-keys"
}

// moreUnrun is like [Wording.moreKeys], for the calls that never ran.
func (w Wording) moreUnrun() string {
	if w.Editor {
		return "editor.report.more-unrun"
	}
	return "check-output.pass.more-unrun"
}

// lines returns "on line 3" or "on lines 3 and 5", for lines in ascending order.
func (w Wording) lines(lines ...int) string {
	lines = slices.Compact(slices.Clone(lines))
	if len(lines) == 1 {
		return w.Phrases.Say("check-output.pass.line", "line", strconv.Itoa(lines[0]))
	}
	if len(lines) > maxListedNames && !w.Full {
		return w.Phrases.Say("check-output.pass.many-lines", "n", strconv.Itoa(len(lines)),
			"first", strconv.Itoa(lines[0]), "last", strconv.Itoa(lines[len(lines)-1]))
	}

	var numbers []string
	for _, line := range lines {
		numbers = append(numbers, strconv.Itoa(line))
	}
	return w.Phrases.Say("check-output.pass.lines", "lines", words.List(w.Phrases, numbers))
}

func (w Wording) headline(r *Result) string {
	var lines []int
	var callers []string
	for _, call := range r.TestedCalls {
		if call.Line > 0 {
			lines = append(lines, call.Line)
		} else if caller := w.Phrases.Say(callerPhrases[call.Caller]); !slices.Contains(callers, caller) {
			callers = append(callers, caller)
		}
	}
	if len(lines) > 0 {
		callers = slices.Insert(callers, 0, w.lines(lines...))
	}

	if r.Incomplete() {
		return w.Phrases.Say("check-output.pass.incomplete", "where", words.List(w.Phrases, callers))
	}
	return w.Phrases.Say("check-output.pass", "where", words.List(w.Phrases, callers))
}

// callerPhrases say who made a call that has no line.
var callerPhrases = map[filecheck.Caller]string{
	filecheck.ByProgram:   "check-output.pass.by-program",
	filecheck.ByGenerated: "check-output.pass.by-generated",
	filecheck.ByOwnDriver: "check-output.pass.by-own",
}

// keys returns a sentence for each tested call. It repeats the line unless the headline has just that one.
func (w Wording) keys(r *Result) []string {
	headlineHasLine := len(r.TestedCalls) == 1 && len(r.Findings) == 0
	return listed(w, r.TestedCalls, maxListedCalls, w.moreKeys(), func(call TestedCall) string {
		switch {
		case call.Function != "":
			return w.Phrases.Say("check-output.pass.key.of", "function", call.Function, "key", w.key(call), "ttl", w.ttl(call))
		case call.Line > 0 && !headlineHasLine:
			return w.keyAt(call, w.lines(call.Line))
		}
		return w.Phrases.Say("check-output.pass.key", "key", w.key(call), "ttl", w.ttl(call))
	})
}

func (w Wording) keyAt(call TestedCall, where string) string {
	return w.Phrases.Say("check-output.pass.key.at", "where", where, "key", w.key(call), "ttl", w.ttl(call))
}

func (w Wording) key(call TestedCall) string {
	if call.Key == "" {
		return w.Phrases.Say("check-output.pass.key.chosen")
	}
	return call.Key
}

func (w Wording) ttl(call TestedCall) string {
	ttl := lockcheck.Duration(w.Phrases, call.TTL)
	switch {
	case call.TTL == 0 && call.permits: // a permit may expire by a deadline of its own
		return w.Phrases.Say("check-output.pass.ttl.unmeasured")
	case call.TTL == 0:
		return w.Phrases.Say("check-output.pass.ttl.none")
	case call.AssumedTTL:
		return w.Phrases.Say("check-output.pass.ttl.assumed", "ttl", ttl)
	case call.renewed:
		return w.Phrases.Say("check-output.pass.ttl.renewed", "ttl", ttl)
	}
	return w.Phrases.Say("check-output.pass.ttl", "ttl", ttl)
}

func (w Wording) sameKey() string { return w.Phrases.Say("check-output.pass.same-key") }

func (w Wording) unrunCalls(r *Result) []string {
	// A list that is cut keeps the calls that prevent a pass.
	others := slices.DeleteFunc(slices.Clone(r.UnrunCalls), UnrunCall.preventsPass)
	calls := slices.Concat(filter.All(r.UnrunCalls, UnrunCall.preventsPass), others)
	return listed(w, calls, maxListedCalls, w.moreUnrun(), func(call UnrunCall) string {
		return w.unrunCall(call, w.lines(call.Line))
	})
}

func (w Wording) unrunCall(call UnrunCall, where string) string {
	text := w.Phrases.Say("check-output.pass.unrun", "function", call.Function, "where", where)
	switch {
	case jsscan.IsIdentifier(call.Key):
		return w.Phrases.Say("check-output.pass.unrun.key-variable", "call", text, "name", call.Key)
	case call.Key != "":
		return w.Phrases.Say("check-output.pass.unrun.key", "call", text, "key", call.Key)
	case call.KeyParts != nil:
		return w.Phrases.Say("check-output.pass.unrun.key-parts", "call", text, "parts", words.List(w.Phrases, call.KeyParts))
	}
	return text
}

// work names the user's work, so that nobody takes a pass of the lock for a pass of that work.
// The calls that are not awaited come first, because they may outlast the lock.
func (w Wording) work(r *Result) []string {
	texts := slices.Concat(
		w.calls("check-output.pass.work.unawaited", filter.All(r.Work, func(call Work) bool { return call.Unawaited })),
		w.calls("check-output.pass.work", filter.All(r.Work, func(call Work) bool { return !call.Unawaited })),
	)

	if slices.ContainsFunc(r.TestedCalls, func(call TestedCall) bool { return !call.hasWork }) {
		key := "check-output.pass.work.unnamed"
		if len(r.Work) > 0 {
			key = "check-output.pass.work.other"
		}
		texts = append(texts, w.Phrases.Say(key))
	}
	return texts
}

// calls names some of the work with a phrase. It returns nil if there is none.
func (w Wording) calls(key string, calls []Work) []string {
	if len(calls) == 0 {
		return nil
	}

	var lines []int
	var names []string
	for _, call := range calls {
		lines = append(lines, call.Line)
		if !slices.Contains(names, call.Function) {
			names = append(names, call.Function)
		}
	}
	names = listed(w, names, maxListedNames, "check-output.pass.more-names", strings.Clone)
	return []string{w.Phrases.Say(key, "where", w.lines(lines...), "calls", strings.Join(names, w.Phrases.Say("list.comma")))}
}

// longerWork says for how short a work a TTL has passed. A lock that renews itself has had long work too.
func (w Wording) longerWork(results ...*Result) []string {
	for _, r := range results {
		passed := slices.Contains(r.Passed, requirements.TTLCoversWork) && !slices.Contains(r.Trivial, requirements.TTLCoversWork)
		if passed && slices.ContainsFunc(r.TestedCalls, func(call TestedCall) bool { return !call.renewed }) {
			work := lockcheck.Duration(w.Phrases, lockcheck.TriedWorkTime)
			return []string{w.Phrases.Say("check-output.pass.longer-work", "work", work)}
		}
	}
	return nil
}

// limit says what a correct lock does not prevent. It gives the TTL only if the locks agree on a real one.
func (w Wording) limit(calls []TestedCall) string {
	locks := filter.All(calls, func(call TestedCall) bool { return !call.permits })
	if len(locks) == 0 {
		return ""
	}

	ttl := locks[0].TTL
	switch {
	case slices.ContainsFunc(locks, func(call TestedCall) bool { return call.TTL != ttl || call.AssumedTTL }):
		return w.Phrases.Say("check-output.pass.limit.any-ttl")
	case ttl == 0:
		return w.Phrases.Say("check-output.pass.limit.no-ttl")
	}
	return w.Phrases.Say("check-output.pass.limit", "ttl", lockcheck.Duration(w.Phrases, ttl))
}
