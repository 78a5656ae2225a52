package narrate

import (
	"slices"
	"strings"

	"lockstep/internal/analysis/exitcall"
	"lockstep/internal/analysis/refusal"
	"lockstep/sim/trace"
	"lockstep/web/phrase"
	"lockstep/web/words"
)

// Failure returns the sentence for a Failure event.
func Failure(c phrase.Catalog, e *trace.Event) string {
	kind, text := e.What, ErrorText(e.Detail)
	if refusal.Ended(e) { // the program threw nothing, and may even have tried to catch it
		kind, text = "refused", strings.TrimPrefix(text, "Error: ")
	} else if exitcall.Ended(e) {
		kind = "exit"
	}
	return escapeInvisible(c.Say("program.failure."+kind, "who", e.Who, "line", words.SourceLine(e.File, e.Line), "error", strings.TrimSuffix(text, ".")))
}

// maxMultilineError is how many characters of an error with several lines are shown.
const maxMultilineError = 100

// ErrorText returns a program's error as one line. A message with several lines is usually a
// dump of data, so it keeps only its beginning.
func ErrorText(detail string) string {
	if !strings.Contains(strings.TrimSpace(detail), "\n") {
		return oneLine(detail)
	}
	text := strings.Join(strings.Fields(detail), " ")
	if runes := []rune(text); len(runes) > maxMultilineError {
		text = string(runes[:maxMultilineError]) + "…"
	}
	return oneLine(text)
}

func (nr narrator) isProgram(who string) bool {
	c := nr.before.Client(trace.ClientID(who))
	return c != nil && c.Lock == trace.LockProgram
}

// program narrates what a user's program does. The sentences for built-in locks describe their
// logic, such as jitter or a token check, which a program may not have. It returns "" if the
// default sentence applies to any client.
func (nr narrator) program() string {
	switch e := nr.e; {
	case e.Kind == trace.Start:
		return nr.programStart()
	case e.Kind == trace.Log && e.What == trace.LevelNote:
		return Note(nr.phrases, e)
	case e.Kind == trace.Log:
		return nr.phrases.Say("program.log", "who", e.Who, "text", oneLine(e.Detail))
	case e.Kind == trace.Failure:
		return Failure(nr.phrases, e)
	case e.Kind == trace.Send && nr.isProgram(e.From):
		if name, _ := trace.ParseMsg(e.Msg); name.Copy == 0 && (e.Purpose == trace.ToRelease || e.Purpose == trace.ToExtend) {
			return nr.phrases.Say("event.send.request", "who", e.From, "node", e.To, "cmd", nr.command(e.Cmd))
		}
	case !nr.isProgram(e.Who):
	case e.Kind == trace.Violation: // a program states no guarantees
		return strings.TrimSpace(nr.phrases.Say("event.violation", "what", nr.rule(), "promise", ""))
	case e.Kind == trace.Phase && nr.phrases.Has("program.phase."+e.Phase):
		key := "program.phase." + e.Phase
		if e.Lasts > 0 {
			key = nr.variant(key, ".for")
		}
		return nr.phrases.Say(key, "who", e.Who, "for", nr.rounded(e.Lasts))
	case e.Kind == trace.Hold || e.Kind == trace.Extend:
		return nr.programLease()
	case e.Kind == trace.Lost && e.Why == trace.WhyExited:
		return nr.phrases.Say("program.unreleased", "who", e.Who, "key", e.Key)
	case e.Kind == trace.Exec && !isError(e.Reply) && e.Purpose != trace.ToLocate:
		ran := nr.phrases.Say("event.exec", "node", string(e.Node), "who", e.Who, "cmd", nr.command(e.Cmd), "reply", nr.reply(e.Reply))
		return nr.sentences(ran, nr.lockEffect())
	case e.Kind == trace.Deliver:
		m, c := nr.before.Message(e.Msg), nr.before.Client(trace.ClientID(e.Who))
		if m != nil && ((m.Purpose == trace.ToAcquire && !c.Awaits(e.Msg)) || (m.Purpose == trace.ToExtend && !m.OK)) {
			return nr.phrases.Say("event.deliver.reply", "node", m.From, "who", e.Who, "reply", nr.reply(m.Reply), "way", nr.rounded(e.T.Sub(m.Sent)))
		}
	}
	return ""
}

func (nr narrator) programStart() string {
	var programs []string
	for _, c := range nr.e.Clients {
		if c.Lock == trace.LockProgram {
			programs = append(programs, string(c.ID))
		}
	}
	if len(programs) == 0 {
		return ""
	}
	key := "program.start"
	if len(programs) == 1 {
		key += ".one"
	}
	others := slices.DeleteFunc(nr.clientGroups(), func(group clientGroup) bool { return group.lock == trace.LockProgram })
	return nr.sentences(nr.phrases.Say(key, "clients", nr.list(programs)), nr.describeGroups(others, nr.nodeArgs()))
}

func (nr narrator) programLease() string {
	key := "program." + nr.e.Kind.String()
	switch {
	case nr.e.Until >= trace.Forever:
		key = "program.hold.forever"
	case nr.e.Until <= nr.e.At.Local:
		key = "program.hold.late"
	}
	return nr.phrases.Say(key, "who", nr.e.Who, "key", nr.e.Key, "until", nr.until())
}

// lockEffect says what a program's command did to its lock key.
func (nr narrator) lockEffect() []string {
	e := nr.e
	key := nr.lockKey()
	owner, existed := nr.owner(e.Node, key)
	effect := "program.effect." + string(e.Purpose)
	switch {
	case !nr.phrases.Has(effect), !e.OK && !existed:
		return nil
	case !e.OK:
		effect = "program.effect.none"
	}
	return []string{nr.phrases.Say(effect, "who", e.Who, "key", key, "owner", nr.name(owner))}
}
