package narrate

import (
	"slices"
	"strings"

	"lockstep/sim/trace"
	"lockstep/web/phrase"
	"lockstep/web/words"
)

// Failure returns the sentence for a Failure event.
func Failure(c phrase.Catalog, e *trace.Event) string {
	return seen(c.Say("program.failure."+e.What, "who", e.Who, "line", words.SourceLine(e.File, e.Line), "error", strings.TrimSuffix(ErrorText(e.Detail), ".")))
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

func (t teller) isProgram(who string) bool {
	c := t.st.Client(trace.ClientID(who))
	return c != nil && c.Lock == trace.LockProgram
}

// program narrates what a user's program does. The sentences for built-in locks describe
// their logic, such as jitter or a token check, which a program may not have. It returns
// "" where the usual sentence is true of any client.
func (t teller) program() string {
	switch e := t.e; {
	case e.Kind == trace.Start:
		return t.programStart()
	case e.Kind == trace.Log && e.What == trace.LevelNote:
		return Note(t.c, e)
	case e.Kind == trace.Log:
		return t.c.Say("program.log", "who", e.Who, "text", oneLine(e.Detail))
	case e.Kind == trace.Failure:
		return Failure(t.c, e)
	case e.Kind == trace.Send && t.isProgram(e.From):
		if name, _ := trace.ParseMsg(e.Msg); name.Copy == 0 && (e.Purpose == trace.ToRelease || e.Purpose == trace.ToExtend) {
			return t.c.Say("event.send.request", "who", e.From, "node", e.To, "cmd", t.command(e.Cmd))
		}
	case !t.isProgram(e.Who):
	case e.Kind == trace.Violation: // a program states no guarantees
		return strings.TrimSpace(t.c.Say("event.violation", "what", t.rule(), "promise", ""))
	case e.Kind == trace.Phase && t.c.Has("program.phase."+e.Phase):
		key := "program.phase." + e.Phase
		if e.Lasts > 0 {
			key = t.form(key, ".for")
		}
		return t.c.Say(key, "who", e.Who, "for", t.rounded(e.Lasts))
	case e.Kind == trace.Hold || e.Kind == trace.Extend:
		return t.programLease()
	case e.Kind == trace.Lost && e.Why == trace.WhyExited:
		return t.c.Say("program.unreleased", "who", e.Who, "key", e.Key)
	case e.Kind == trace.Exec && !isError(e.Reply) && e.Purpose != trace.ToLocate:
		ran := t.c.Say("event.exec", "node", string(e.Node), "who", e.Who, "cmd", t.command(e.Cmd), "reply", t.reply(e.Reply))
		return t.sentences(ran, t.lockEffect())
	case e.Kind == trace.Deliver:
		m, c := t.st.Message(e.Msg), t.st.Client(trace.ClientID(e.Who))
		if m != nil && (m.Purpose == trace.ToAcquire && !c.Awaits(e.Msg) || m.Purpose == trace.ToExtend && !m.OK) {
			return t.c.Say("event.deliver.reply", "node", m.From, "who", e.Who, "reply", t.reply(m.Reply), "way", t.rounded(e.T.Sub(m.Sent)))
		}
	}
	return ""
}

func (t teller) programStart() string {
	var programs []string
	for _, c := range t.e.Clients {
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
	others := slices.DeleteFunc(t.troupes(), func(one troupe) bool { return one.lock == trace.LockProgram })
	return t.sentences(t.c.Say(key, "clients", t.list(programs)), t.mixed(others, t.machines()))
}

func (t teller) programLease() string {
	key := "program." + t.e.Kind.String()
	switch {
	case t.e.Until >= trace.Forever:
		key = "program.hold.forever"
	case t.e.Until <= t.e.At.Local:
		key = "program.hold.late"
	}
	return t.c.Say(key, "who", t.e.Who, "key", t.e.Key, "until", t.until())
}

// lockEffect says what a program's command did to its lock key.
func (t teller) lockEffect() []string {
	e := t.e
	key := t.lockKey()
	owner, existed := t.owner(e.Node, key)
	effect := "program.effect." + string(e.Purpose)
	switch {
	case !t.c.Has(effect), !e.OK && !existed:
		return nil
	case !e.OK:
		effect = "program.effect.none"
	}
	return []string{t.c.Say(effect, "who", e.Who, "key", key, "owner", t.name(owner))}
}
