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
	Headline  string      `json:"-"` // it applies only if the result has no findings
	Keys      []string    `json:"keys"`
	Work      []WorkGroup `json:"work"`
	Unchecked []string    `json:"unchecked"` // code and work, but not requirements; each continues "Not checked:"
	Guide     bool        `json:"guide"`     // [Guide] applies
}

// A WorkGroup names the user's calls that stand in one place, such as after the release.
type WorkGroup struct {
	Label string `json:"label"`
	Calls string `json:"calls"`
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
	Brief   bool // the lists of work are cut too, as for a file of a folder
	Editor  bool // the reader has no --verbose
}

// Pass words a result for which [Result.IsPass] is true.
func (w Wording) Pass(r *Result) Pass {
	return Pass{
		Headline:  w.headline(r),
		Keys:      w.keys(r),
		Work:      w.work(r),
		Unchecked: slices.Concat(w.unrunCalls(r), w.uncheckedWork(r)),
		Guide:     r.needsGuide(),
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
			return w.Phrases.Say("check-output.pass.key.at", "where", w.lines(call.Line), "key", w.key(call), "ttl", w.ttl(call))
		}
		return w.Phrases.Say("check-output.pass.key", "key", w.key(call), "ttl", w.ttl(call))
	})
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

// work lists the user's calls by where they stand. Lockstep cannot know which of them needs the lock, but
// their author can see that one is outside it.
func (w Wording) work(r *Result) (groups []WorkGroup) {
	add := func(label string, names []string) {
		if w.Brief {
			names = listed(w, names, maxListedNames, "check-output.pass.more-names", strings.Clone)
		}
		if len(names) > 0 {
			groups = append(groups, WorkGroup{w.Phrases.Say(label), strings.Join(names, w.Phrases.Say("list.comma"))})
		}
	}

	// Under the lock, the calls that are not awaited come first, because they may outlast it.
	unawaited := filter.All(r.Work, func(call Work) bool { return call.Unawaited })
	awaited := filter.All(r.Work, func(call Work) bool { return !call.Unawaited })
	add("check-output.pass.before", w.group(r.WorkBefore))
	add("check-output.pass.under", slices.Concat(w.calls("check-output.pass.call.unawaited", unawaited), w.group(awaited)))
	add("check-output.pass.after", w.group(r.WorkAfter))
	add("check-output.pass.refused", w.group(r.WorkRefused))
	add("check-output.pass.unplaced", w.group(r.WorkUnplaced))
	return groups
}

// group words some calls. Those that acquire the lock again come first, because they divide the work under it.
func (w Wording) group(calls []Work) []string {
	relocks := filter.All(calls, func(call Work) bool { return call.relocks })
	others := filter.All(calls, func(call Work) bool { return !call.relocks })
	return slices.Concat(w.calls("check-output.pass.call.relocks", relocks), w.calls("check-output.pass.call", others))
}

// calls words each function of some calls with a phrase, which names its lines.
func (w Wording) calls(key string, calls []Work) (texts []string) {
	var functions []string
	lines := make(map[string][]int)
	for _, call := range calls {
		if lines[call.Function] == nil {
			functions = append(functions, call.Function)
		}
		lines[call.Function] = append(lines[call.Function], call.Line)
	}

	w.Full = w.Full || !w.Brief
	for _, function := range functions {
		texts = append(texts, w.Phrases.Say(key, "function", function, "where", w.lines(lines[function]...)))
	}
	return texts
}

// uncheckedWork keeps a pass of the lock from being taken for a pass of the user's work. It returns nil if
// there is nothing to say.
func (w Wording) uncheckedWork(r *Result) []string {
	var parts []string
	if slices.ContainsFunc(r.TestedCalls, func(call TestedCall) bool { return !call.hasWork }) {
		parts = append(parts, w.Phrases.Say("check-output.pass.work.unnamed"))
	} else if len(r.Work)+len(r.WorkUnplaced) > 0 {
		parts = append(parts, w.Phrases.Say("check-output.pass.work"))
	}
	if fits := w.fitsInTTL(r); fits != "" {
		parts = append(parts, fits)
	}

	switch len(parts) {
	case 0:
		return nil
	case 1:
		return []string{w.Phrases.Say("check-output.pass.one-gap", "gap", parts[0])}
	}
	return []string{w.Phrases.Say("check-output.pass.two-gaps", "first", parts[0], "second", parts[1])}
}

// fitsInTTL questions a TTL that has passed only for short work, or returns "". A lock that renews itself
// has had long work too.
func (w Wording) fitsInTTL(r *Result) string {
	passed := slices.Contains(r.Passed, requirements.TTLCoversWork) && !slices.Contains(r.Trivial, requirements.TTLCoversWork)
	fixed := filter.All(r.TestedCalls, func(call TestedCall) bool { return !call.renewed })
	if !passed || len(fixed) == 0 {
		return ""
	}

	ttl := fixed[0].TTL
	if ttl == 0 || slices.ContainsFunc(fixed, func(call TestedCall) bool { return call.TTL != ttl || call.AssumedTTL }) {
		return w.Phrases.Say("check-output.pass.fits.any-ttl")
	}
	return w.Phrases.Say("check-output.pass.fits", "ttl", lockcheck.Duration(w.Phrases, ttl))
}
