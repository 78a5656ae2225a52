package lockpanel

import (
	"strconv"
	"strings"

	"lockstep/sim/lock"
	"lockstep/sim/trace"
	"lockstep/web/phrase"
	"lockstep/web/words"
)

// Text is the wording of a row.
type Text struct {
	Title  string `json:"title"`
	Result string `json:"result"`
	Note   string `json:"note,omitempty"`   // a second line
	Detail string `json:"detail,omitempty"` // for the open row
}

// Describe words one of the setup's rows.
func (s *Setup) Describe(say phrase.Catalog, row *Row) Text {
	if row.refusesSetup() {
		return Text{Title: say.Say("rows.unchecked.limit"), Result: say.Say("rows.unchecked"), Note: say.Say("rows.note.shorten")}
	}
	title := "rows.title." + string(row.Fault)
	if !s.usesRedis() {
		title = words.Form(say, title, ".server")
	}
	o := &s.first().Lock
	args := []string{
		"length", about(say, row.Length), "outage", about(say, row.OutageLength), "ttl", words.Rounded(say, o.TTL),
		"work", about(say, row.LongerWork), "held", strconv.Itoa(row.BareMajority), "nodes", strconv.Itoa(len(o.Nodes)),
	}
	t := Text{Title: say.Say(title), Result: words.Unbroken(say.Say(s.resultKey(row), args...))}
	if key := s.noteKey(row); key != "" {
		t.Note = words.Unbroken(say.Say(key, args...))
	}
	for _, key := range s.detailKeys(row) {
		t.Detail = then(say, t.Detail, words.Unbroken(say.Say("rows.detail."+key, args...)))
	}
	return t
}

// then appends a sentence to a text.
func then(say phrase.Catalog, text, sentence string) string {
	return either(text == "", sentence, say.Say("rows.sentences", "first", text, "second", sentence))
}

// about rounds a duration to two digits, or to a second if that is closer.
func about(say phrase.Catalog, d trace.Duration) string {
	unit := trace.Millisecond
	for d >= 100*unit && unit < trace.Second {
		unit *= 10
	}
	return words.Rounded(say, (d+unit/2)/unit*unit)
}

func (r *Row) isDelay() bool { return r.Fault == Pause || r.Fault == Slow }

func (r *Row) outageKey() string {
	if r.Outage == UntilFailover {
		return "rows.outage.failover"
	}
	return "rows.outage." + string(r.Outage) + "." + string(r.Fault)
}

func (s *Setup) resultKey(row *Row) string {
	key := "rows." + string(row.State)
	switch {
	case row.State == Blocked:
		return row.outageKey()
	case row.State == Fenced:
		return either(s.checksTokens(), key, "rows.guarded")
	case row.State == Unchecked:
		return key
	case row.isDelay() && !row.Inexact:
		return key + "." + string(row.Fault)
	case row.LongerWork > 0:
		return key + ".longer-work"
	case row.BareMajority > 0:
		return key + ".bare-majority"
	case row.DuringFailover:
		return key + ".during-failover"
	case row.Reason != "":
		return key + "." + row.Reason
	}
	return key
}

// checksTokens reports whether the guard is fencing. A payment provider has its own guard even then.
func (s *Setup) checksTokens() bool { return s.fenced() && s.first().Job.Kind != "provider" }

// tokenIssuer names the source of the fencing tokens, as part of the key of a phrase.
func (s *Setup) tokenIssuer() string {
	source := s.first().Lock.Fence
	return either(source == lock.FromRedis || source == lock.FromScript, trace.FenceRedis, string(source))
}

func (s *Setup) noteKey(row *Row) string {
	switch {
	case row.State == Unchecked:
		return "rows.unchecked." + row.Reason
	case row.State == Blocked:
		return "rows.note.intact"
	case row.Outage != "":
		return row.outageKey()
	case row.State == Survived && row.isDelay():
		return "rows.note.others-wait"
	case s.checksTokens() && !s.first().Lock.FenceOnRead:
		return "rows.note.unchecked-reads"
	case row.State == Fenced:
		return "rows.note.two-holders"
	}
	return ""
}

func (s *Setup) detailKeys(row *Row) (keys []string) {
	if row.State == Unchecked {
		return nil
	}
	add := func(applies bool, key string) {
		if applies {
			keys = append(keys, key)
		}
	}
	o, lockFailed := &s.first().Lock, row.State == Breaks || row.State == Fenced
	add(row.LongerWork > 0, "longer-work")
	add(row.BareMajority > 0, "bare-majority")
	add(row.KeptReplica, "kept-replica")
	add(row.DuringFailover, "during-failover")
	add(row.Reason == reasonEmptyRestart && s.hasSentinels(), "before-failover")
	add(row.Reason == reasonTwoPrimaries && !row.KeptReplica, "old-primary")
	add(row.Fault == Pause && row.State == Breaks && s.expires() && !row.Inexact, "worst-moment")
	add(row.Fault == Slow && row.State == Breaks && s.expires() && !row.Inexact, "whole-work")
	add(row.Fault == Split && !lockFailed && s.expires(), "no-release")
	if lockFailed && s.checksTokens() {
		keys = append(keys, "tokens."+s.tokenIssuer(), either(o.FenceOnRead, "reads", "writes-only"))
	}
	return keys
}

// Assumptions says what the setup's rows take for granted.
func (s *Setup) Assumptions(say phrase.Catalog, rows []Row) string {
	if s.config == nil {
		return ""
	}
	var parts []string
	for _, f := range s.Fields(say) {
		if f.Group == groupAssumption && f.Value != "0" {
			parts = append(parts, say.Say(words.Form(say, "rows.assumes."+f.Name, "."+f.Value), "value", f.Text))
		}
	}
	if interval := s.first().Lock.Watchdog; interval > 0 {
		parts = append(parts, say.Say("rows.assumes.renewal", "value", words.Rounded(say, interval)))
		if !s.first().Lock.StopAtValidity {
			parts = append(parts, say.Say("rows.assumes.keeps-working"))
		}
	}
	if s.checksTokens() {
		parts = append(parts, say.Say("rows.assumes.tokens."+s.tokenIssuer()))
	}
	text := say.Say("rows.no-proof")
	if len(rows) == 0 || len(rows) < len(faults) && rows[0].Fault != NoFault {
		text = say.Say("rows.partial")
	} else if rows[0].refusesSetup() {
		text = ""
	}
	if len(parts) > 0 {
		text = then(say, text, say.Say("rows.assumes", "list", strings.Join(parts, say.Say("list.comma"))))
	}
	return words.Unbroken(text)
}

// Lesson returns the slug of the built-in lesson that teaches a row's result, or "". If the lesson
// begins with another subject, "#" and an anchor follow.
func (s *Setup) Lesson(row *Row) string {
	o := &s.first().Lock
	switch lockFailed := row.State == Breaks || row.State == Fenced; {
	case row.State == Unchecked:
		return ""
	case trace.IsSessionLock(o.Kind):
		return "database-locks"
	case row.State == Fenced && !s.checksTokens():
		return "locks-and-idempotency"
	case lockFailed && (s.fenced() || row.Fault == Pause):
		return "fencing"
	case row.isDelay() || row.Reason == reasonExpired:
		return either(o.Watchdog > 0, "the-watchdog", "how-long")
	case row.Fault == NoFault || !s.usesRedis():
		return ""
	case s.config.Shards() > 0:
		return "redis-cluster"
	case o.Kind == trace.LockRedlock && row.Reason == reasonEmptyRestart:
		return "when-redlock-breaks#restart"
	case o.Kind == trace.LockRedlock:
		return either(lockFailed, "when-redlock-breaks", "redlock-in-five-steps")
	case row.DuringFailover:
		return "one-node-is-not-enough#delay-restart"
	case row.Reason == reasonEmptyRestart:
		return "one-node-is-not-enough#one-node"
	}
	return "one-node-is-not-enough"
}
