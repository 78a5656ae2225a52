package model

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"lockstep/server/course/tutor"
	"lockstep/server/javascript/bundle"
	"lockstep/sim/redis/resp"
	"lockstep/sim/trace"
	"lockstep/web/text/rediscli"
)

// hidden takes the place of a user's text.
const hidden = "***"

// Sizes in bytes.
const (
	minQuote     = 4 // a shorter string occurs by chance in any message
	fragmentSize = 8 // a message that has this much of a longer string quotes it
	contextSize  = 4 // see [redactor.isWording]
)

// A redactor keeps the strings and comments of a user's code from the model, because any of them may be a
// secret. It exempts the names of modules, Redis's keywords, the run's commands and the exercise's starter.
//
// A result, a stored value or a note can quote a string in part, as in "It returns sk_live_4eC3…", so a
// redactor looks for fragments there. It removes what a program has logged or thrown whole: see [summarize].
type redactor struct {
	code      string          // the program that the model reads, redacted
	public    string          // that code, the run's commands and the starter
	wording   string          // the phrases and the task, which Lockstep has written
	fragments map[string]bool // of the removed texts; a short text is its own fragment
}

// newRedactor prepares for a page. programs holds the user's other code, which a result may quote.
func (s Site) newRedactor(page *tutor.Context, programs []string) *redactor {
	r := &redactor{fragments: make(map[string]bool), wording: s.wording(page)}
	public := commandsOf(page.Events)
	if page.Exercise != nil {
		public += "\n" + page.Exercise.Starter
	}

	var removed []string
	r.code, removed = redactCode(page.Code, public)
	r.public = public + "\n" + r.code
	for _, program := range programs {
		files, err := bundle.Decode(program)
		if err != nil {
			continue // it cannot run, so nothing quotes it
		}
		for _, file := range files.Files {
			if !file.Library() && file.Source != page.Code {
				_, texts := redactCode(file.Source, public)
				removed = append(removed, texts...)
			}
		}
	}

	for _, text := range removed {
		r.addFragments(text)
	}
	return r
}

// wording returns the texts of which a page's messages are made.
func (s Site) wording(page *tutor.Context) string {
	texts := slices.Collect(maps.Values(s.Phrases))
	if page.Task != nil && page.Task.Kind != tutor.LockCheck {
		texts = append(texts, page.Task.Text)
	}
	if page.Exercise != nil {
		for _, check := range page.Exercise.Checks {
			texts = append(texts, string(check.Name))
		}
	}
	return strings.Join(texts, "\x00")
}

// commandsOf returns the distinct arguments and replies of a run's Redis commands, without their passwords.
func commandsOf(events []*trace.Event) string {
	texts := make(map[string]bool)
	for _, e := range events {
		isTarget := func(n trace.NodeInfo) bool { return string(n.ID) == e.To }
		isForRedis := e.Kind == trace.Exec || slices.ContainsFunc(events[0].Nodes, isTarget) // a query has a Cmd too
		if len(e.Cmd) == 0 || !isForRedis || hasCredentials(e.Cmd) {
			continue
		}
		texts[e.Reply] = true
		for _, arg := range e.Cmd {
			texts[arg] = true
		}
	}
	return strings.Join(slices.Collect(maps.Keys(texts)), "\x00")
}

func hasCredentials(command []string) bool {
	redacted := slices.Clone(command)
	rediscli.RedactPasswords(redacted)
	return resp.Is(command, "AUTH") || !slices.Equal(redacted, command)
}

func (r *redactor) addFragments(text string) {
	if len(text) >= minQuote && len(text) < fragmentSize {
		r.fragments[text] = true
	}
	for end := fragmentSize; end <= len(text); end++ {
		r.fragments[text[end-fragmentSize:end]] = true
	}
}

// events returns a copy of a page in which the run has no output and quotes no removed text. It changes the
// events and not their sentences, so that a string "acquired" does not hide that word in the narration.
func (r *redactor) events(page *tutor.Context) *tutor.Context {
	if len(programsOf(page.Run)) == 0 {
		return page
	}

	redacted := *page
	redacted.Events = make([]*trace.Event, len(page.Events))
	for i, e := range page.Events {
		redacted.Events[i] = r.event(*e)
		if e == page.Selected {
			redacted.Selected = redacted.Events[i]
		}
	}
	return &redacted
}

// event hides the fields of an event that a program can fill.
func (r *redactor) event(e trace.Event) *trace.Event {
	if note, isNote := e.Note(); isNote {
		if note.Kind == trace.NoteReplaced { // Call may be what the module threw
			note.Call = summarize(note.Call)
		}
		note.Call = r.value(note.Call)
		note.Subject = r.value(note.Subject)
		note.Instead = r.value(note.Instead)
		e.Detail = note.String()
	} else {
		e.Detail = summarizeDetail(&e)
	}
	e.Key = r.value(e.Key)
	e.Value = r.value(e.Value)
	e.Reply = r.value(e.Reply)
	e.Resource = r.value(e.Resource)

	if len(e.Cmd) > 0 && hasCredentials(e.Cmd) {
		e.Cmd = []string{e.Cmd[0], hidden}
	}
	e.Cmd = slices.Clone(e.Cmd)
	for i, arg := range e.Cmd {
		e.Cmd[i] = r.value(arg)
	}
	return &e
}

// value hides the removed texts in what a program has returned, stored or passed to a call.
func (r *redactor) value(text string) string {
	return r.hide(text, func(int, int) bool { return false })
}

// message is like [redactor.value], for a message in which Lockstep's sentences surround such text.
func (r *redactor) message(text string) string {
	return r.hide(text, func(start, end int) bool { return r.isWording(text, start, end) })
}

// isWording reports whether Lockstep has written text[start:end], although the user's code has it too. The text
// on one side must also agree, which tells "the lock is busy" from "It returns busy".
func (r *redactor) isWording(text string, start, end int) bool {
	if start >= contextSize && strings.Contains(r.wording, text[start-contextSize:end]) {
		return true
	}
	return end+contextSize <= len(text) && strings.Contains(r.wording, text[start:end+contextSize])
}

// cutWord matches the end of a shortened text. What is left of a string there can be less than a fragment.
var cutWord = regexp.MustCompile(`[^\s"'“]{1,7}(…|\.\.\.)`)

// hide replaces each stretch of fragments in text, unless it is public or exempt.
func (r *redactor) hide(text string, exempt func(start, end int) bool) string {
	if len(r.fragments) == 0 {
		return text
	}

	var b strings.Builder
	written := 0
	for at := 0; at < len(text); {
		start, end := r.stretchAt(text, at)
		at = max(at+1, end)

		quote := strings.TrimSpace(text[start:end])
		start += strings.Index(text[start:end], quote)
		end = start + len(quote)
		if strings.Contains(r.public, quote) || exempt(start, end) {
			continue
		}
		b.WriteString(text[written:max(written, start)] + hidden)
		written = end
	}
	b.WriteString(text[written:])
	return cutWord.ReplaceAllString(b.String(), "$1")
}

// stretchAt returns the whole characters that overlapping fragments cover from an offset on. It returns an
// empty range if no fragment starts there.
func (r *redactor) stretchAt(text string, at int) (start, end int) {
	start, end = at, at
	for i := at; i == at || i < end; i++ {
		for size := minQuote; size <= fragmentSize && i+size <= len(text); size++ {
			if r.fragments[text[i:i+size]] {
				end = max(end, i+size)
			}
		}
	}
	if end == start {
		return start, end
	}

	for start > 0 && !utf8.RuneStart(text[start]) {
		start--
	}
	for end < len(text) && !utf8.RuneStart(text[end]) {
		end++
	}
	return start, end
}
