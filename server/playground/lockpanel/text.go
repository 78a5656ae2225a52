package lockpanel

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/server/playground/lockterms"
	"lockstep/sim/lock"
	"lockstep/sim/trace"
	"lockstep/web/text/phrase"
	"lockstep/web/text/words"
)

// Text is the wording of a row.
type Text struct {
	Title  string `json:"title"`
	Result string `json:"result"`
	Wait   string `json:"wait,omitempty"`   // how long the others wait
	Note   string `json:"note,omitempty"`   // a second line
	Detail string `json:"detail,omitempty"` // for the open row

	Conditions string `json:"conditions,omitempty"` // what the remedy needs, or what it costs
	Follows    string `json:"follows,omitempty"`    // what the wait for a failover assumes of the client
}

// Describe words one of the setup's rows.
func (s *Setup) Describe(say phrase.Catalog, row *Row) Text {
	if row.refusesSetup() {
		return Text{
			Title:  say.Say("rows.unchecked.limit"),
			Result: say.Say("rows.unchecked"),
			Note:   s.howToShorten(say, row),
		}
	}

	args := []string{
		"length", about(say, row.Length),
		"ttl", words.Rounded(say, s.first().Lock.TTL),
		"work", about(say, row.LongerWork),
		"wait", about(say, row.Wait.Length),
		"failover", about(say, row.Wait.Failover),
		"held", strconv.Itoa(row.BareMajority),
		"nodes", strconv.Itoa(len(s.first().Lock.Nodes)),
		"shorter", words.Rounded(say, row.ShorterWork),
	}
	sentence := func(key string) string { return words.Unbroken(say.Say(key, args...)) }

	t := Text{Title: lockterms.FaultName(say, string(row.Fault)), Result: sentence(s.resultKey(row))}
	if key := waitKey(row); key != "" {
		t.Wait = sentence("rows.wait." + key)
	}
	if key := s.noteKey(row); key != "" {
		t.Note = sentence(key)
	}
	for _, key := range s.detailKeys(row) {
		t.Detail = then(say, t.Detail, sentence("rows.detail."+key))
	}

	if len(row.Remedies) > 0 && row.Remedies[0] != "fencing" { // the panel states fencing's conditions once
		t.Conditions = say.Say("rows.condition." + row.Remedies[0])
	}
	if w := &row.Wait; row.Fault == Down && w.Checked && w.Failover > 0 && !w.Open {
		t.Follows = say.Say("rows.wait.follows")
	}
	return t
}

// howToShorten says what to enter instead of a setup that is too long to simulate, if anything helps.
func (s *Setup) howToShorten(say phrase.Catalog, row *Row) string {
	switch {
	case slices.ContainsFunc(s.config.Clients, takesTooLong):
		ttl := words.Rounded(say, longest("ttl"))
		work := words.Rounded(say, longest("work"))
		return words.Unbroken(say.Say("rows.note.shorten", "ttl", ttl, "work", work))
	case row.ShorterWork > 0:
		return words.Unbroken(say.Say("rows.note.shorten.work", "work", words.Rounded(say, row.ShorterWork)))
	}
	return ""
}

// then appends a sentence to a text.
func then(say phrase.Catalog, text, sentence string) string {
	if text == "" {
		return sentence
	}
	return say.Say("rows.sentences", "first", text, "second", sentence)
}

func about(say phrase.Catalog, d trace.Duration) string { return words.Rounded(say, About(d)) }

// About rounds a duration as the rows do: to two digits, or to a second if that is closer.
func About(d trace.Duration) trace.Duration {
	unit := trace.Millisecond
	for d >= 100*unit && unit < trace.Second {
		unit *= 10
	}
	return (d + unit/2) / unit * unit
}

// Result returns a row's result as the other pages have it. The row's text includes its name.
func (s *Setup) Result(row *Row) lockterms.Result {
	switch row.State {
	case Breaks:
		return lockterms.Breaks
	case Conditional:
		return lockterms.AtRisk
	case Fenced:
		if s.checksTokens() {
			return lockterms.Fenced
		}
		return lockterms.Guarded
	case Unchecked:
		return lockterms.Unchecked
	case Blocked:
		blocksAsGiven := row.Fault == NoFault || row.Fault == Own
		waitsWithoutEnd := row.Wait.Forever || (row.Wait.Open && row.Fault != Crash)
		if blocksAsGiven || waitsWithoutEnd || row.Reason == reasonStarved {
			return lockterms.Unavailable
		}
	}
	return lockterms.Intact
}

// resultKey returns the key of the phrase for a row's result.
func (s *Setup) resultKey(row *Row) string {
	switch row.State {
	case Survived:
		return "rows.intact"
	case Blocked:
		return s.blockedKey(row)
	case Fenced:
		if s.checksTokens() {
			return "rows.fenced"
		}
		return "rows.guarded"
	case Conditional:
		return "rows.conditional." + row.Reason
	case Unchecked:
		return "rows.unchecked"
	}

	if detail := howItBreaks(row); detail != "" {
		return "rows.breaks." + detail
	}
	return "rows.breaks"
}

func (s *Setup) blockedKey(row *Row) string {
	switch {
	case row.Reason == reasonStarved:
		return "rows.blocked.starved"
	case row.Fault == NoFault || row.Fault == Own:
		return "rows.blocked." + string(row.Fault)
	case s.Result(row) == lockterms.Unavailable:
		return "rows.unavailable"
	}
	return "rows.intact"
}

// howItBreaks returns the last part of the key for a row that breaks, or "" for the plain phrase. A result
// has room for one detail, so a length or a condition that the damage needs comes before the general reason.
func howItBreaks(row *Row) string {
	switch {
	case row.hasThreshold() && row.Inexact:
		return ""
	case row.lostRenewals() || row.Reason == reasonTimeout:
		return row.Reason
	case row.hasThreshold():
		return string(row.Fault)
	case row.CounterWentBack:
		return "counter"
	case row.LongerWork > 0:
		return "longer-work"
	case row.BareMajority > 0 && row.Fault == Down:
		return "bare-majority.down"
	case row.BareMajority > 0 && row.Reason == reasonPowerCut:
		return "bare-majority.power-cut"
	case row.BareMajority > 0:
		return "bare-majority"
	case row.DuringFailover:
		return "during-failover"
	}
	return row.Reason
}

// waitKey names the phrase for a row's wait, or is "" if the row has none.
func waitKey(row *Row) string {
	switch w := &row.Wait; {
	case row.Fault == NoFault || row.Fault == Own:
		return ""
	case !w.Checked:
		return "unchecked"
	case w.Forever:
		return "forever"
	case w.Open && w.Length > 0 && row.Fault.hitsServers():
		if row.Fault == Split {
			return "after-split"
		}
		return "after-restart"
	case w.Open && row.Fault == Crash:
		return "open." + string(Down)
	case w.Open:
		return "open." + string(row.Fault)
	case w.ForFailover && row.Fault == Down:
		return "failover"
	case w.Length > 0:
		return "expiry"
	}
	return "none"
}

// checksTokens reports whether the guard is fencing. A payment provider has its own guard even then.
func (s *Setup) checksTokens() bool { return s.fenced() && s.first().Job.Kind != "provider" }

// fencesWritesOnly reports whether the resource first learns of a token from a write. One that issues the
// tokens knows each from the start.
func (s *Setup) fencesWritesOnly() bool {
	return !s.fencesReads() && s.first().Lock.Fence != lock.FromResource
}

// tokenIssuer names the source of the fencing tokens, as part of the key of a phrase.
func (s *Setup) tokenIssuer() string {
	source := s.first().Lock.Fence
	if source == lock.FromRedis || source == lock.FromScript {
		return trace.FenceRedis
	}
	return string(source)
}

func (s *Setup) noteKey(row *Row) string {
	switch {
	case row.ShorterWork > 0:
		return "rows.unchecked.limit.work"
	case row.State == Unchecked:
		return "rows.unchecked." + row.Reason
	case row.Fault == Own:
		return "rows.title.own"
	case row.State == Breaks && s.checksTokens() && s.fencesWritesOnly() && !row.CounterWentBack:
		return "rows.note.unchecked-reads"
	}
	return ""
}

// detailKeys names the sentences that an open row shows, in order.
func (s *Setup) detailKeys(row *Row) (keys []string) {
	if row.State == Unchecked || row.Fault == Own {
		return nil
	}
	add := func(applies bool, key string) {
		if applies {
			keys = append(keys, key)
		}
	}
	wait := &row.Wait
	exact := row.State == Breaks && s.expires() && !row.Inexact

	// How the lock was lost, and what else that needed.
	add(row.Reason == reasonStarved, "starved")
	add(row.Reason == reasonSlowFailover, "slow-failover")
	add(row.Reason == reasonUnrenewed, "unrenewed")
	add(row.CounterWentBack, "counter")
	add(row.LongerWork > 0 && row.lockFailed(), "longer-work")
	add(row.BareMajority > 0, "bare-majority")
	add(row.KeptReplica, "kept-replica")
	add(row.DuringFailover, "during-failover")
	add(row.Reason == reasonPowerCut, "power-cut")
	add(row.Reason == reasonEmptyRestart && s.hasSentinels(), "before-failover")
	add(row.Reason == reasonTwoPrimaries && !row.KeptReplica, "old-primary")
	add(row.Reason == reasonLateWrite, "late-write")
	add(row.Reason == reasonLostRenewals, "lost-renewals")
	add(row.Reason == reasonOneRenewal, "one-renewal")
	add(row.Reason == reasonTimeout && exact, "timeout")

	// The fault itself, and the wait that it causes.
	switch row.Fault {
	case Pause:
		add(true, "pause")
		add(exact, "worst-moment")
	case Slow:
		add(exact, "whole-work")
		add(wait.Open && s.renews(), "hung")
		add(row.State == Survived && s.renews(), "blocking")
	case Dead:
		add(row.State != Breaks, "side-effect")
	case Down:
		add(!row.lockFailed() && wait.Failover > 0 && wait.Length > 0 && !wait.ForFailover, "key-outlives-failover")
		add(wait.Failover > 0 && wait.Open && s.expires(), "too-few-replicas")
	case Crash:
		add(row.State == Blocked && wait.Length > 0 && wait.Failover == 0, "key-survives")
	case Split:
		add(!row.lockFailed() && wait.Length > 0, "no-release")
	}

	// What fencing does not prevent.
	if s.checksTokens() {
		add(row.State == Fenced, "two-holders")
		add(row.lockFailed() && !row.CounterWentBack && s.fencesWritesOnly(), "writes-only")
	}
	return keys
}

// Assumptions says what the setup's rows take for granted.
func (s *Setup) Assumptions(say phrase.Catalog, rows []Row) string {
	if s.config == nil {
		return ""
	}
	text := describeCoverage(say, rows)
	if assumed := s.listAssumptions(say); len(assumed) > 0 {
		text = then(say, text, say.Say("rows.assumes", "list", strings.Join(assumed, say.Say("list.comma"))))
	}
	return words.Unbroken(text)
}

// describeCoverage says that the rows are no proof, or that some of the standard rows are missing.
func describeCoverage(say phrase.Catalog, rows []Row) string {
	standard := slices.DeleteFunc(slices.Clone(rows), func(r Row) bool { return r.Fault == Own })
	switch {
	case len(standard) == 0:
		return say.Say("rows.partial")
	case standard[0].refusesSetup():
		return ""
	case standard[0].Fault != NoFault && len(standard) < len(faults):
		return say.Say("rows.partial")
	}
	return say.Say("rows.no-proof")
}

func (s *Setup) listAssumptions(say phrase.Catalog) []string {
	var assumed []string
	for _, f := range s.Fields(say) {
		if f.Group == groupAssumption && f.Value != "0" {
			key := words.Form(say, "rows.assumes."+f.Name, "."+f.Value)
			assumed = append(assumed, say.Say(key, "value", f.Text))
		}
	}

	options := &s.first().Lock
	if s.waitsForReplicas() {
		replicas := strconv.Itoa(options.Wait.Replicas)
		assumed = append(assumed, say.Say(words.Form(say, "rows.assumes.wait", "."+replicas), "value", replicas))
	}
	if s.renews() {
		assumed = append(assumed, say.Say("rows.assumes.renewal", "value", words.Rounded(say, options.Watchdog)))
		if !options.StopAtValidity {
			assumed = append(assumed, say.Say("rows.assumes.keeps-working"))
		}
	}
	if s.choosesReads() && s.fencesReads() && s.first().Lock.Fence != lock.FromResource {
		assumed = append(assumed, say.Say("rows.assumes.reads"))
	}
	if s.checksTokens() {
		assumed = append(assumed, say.Say("rows.assumes.tokens."+s.tokenIssuer()))
	}
	return assumed
}

// Lesson returns the slug of the built-in lesson that teaches a row's result, or "". If the lesson
// begins with another subject, "#" and an anchor follow.
func (s *Setup) Lesson(row *Row) string {
	if row.State == Unchecked || row.Fault == Own {
		return ""
	}

	// Several lessons can apply. Those about the holder, its kind of lock and the resource's guard come
	// first, and those about the servers last.
	kind := s.first().Lock.Kind
	switch {
	case row.Fault == Dead:
		return "locks-and-idempotency"
	case trace.IsSessionLock(kind):
		return "database-locks"
	case row.Reason == reasonStarved, row.lostRenewals() && !s.fenced():
		return "the-watchdog"
	case row.CounterWentBack:
		return "fencing#origin"
	case row.Fault == Slow && row.Wait.Open && s.renews():
		return "the-watchdog#stuck-worker"
	case row.State == Fenced && !s.checksTokens():
		return "locks-and-idempotency"
	case row.lockFailed() && (s.fenced() || row.Fault == Pause):
		return "fencing"
	case row.Reason == reasonLateWrite, row.Reason == reasonTimeout:
		return "when-redlock-breaks#delayed-packet"
	case kind == trace.LockRedlock && row.Fault == Crash && row.lockFailed():
		if s.fsyncs() {
			return "when-redlock-breaks"
		}
		return "when-redlock-breaks#restart"
	case row.isDelay() || row.Reason == reasonExpired:
		if s.renews() {
			return "the-watchdog"
		}
		return "how-long"
	case row.Fault == NoFault || !s.usesRedis():
		return ""
	}
	return s.serverLesson(row)
}

// serverLesson returns the lesson about a crash or a split of the setup's Redis servers.
func (s *Setup) serverLesson(row *Row) string {
	switch {
	case s.config.Shards() > 0:
		return "redis-cluster"
	case row.Reason == reasonPowerCut:
		return "when-redlock-breaks#restart"
	case s.first().Lock.Kind == trace.LockRedlock:
		if row.lockFailed() {
			return "when-redlock-breaks"
		}
		return "redlock-in-five-steps"
	case row.Reason == reasonSlowFailover, row.Reason == reasonUnrenewed:
		return "one-node-is-not-enough#down-after"
	case row.DuringFailover:
		return "one-node-is-not-enough#delay-restart"
	case row.Reason == reasonEmptyRestart:
		return "one-node-is-not-enough#one-node"
	}
	return "one-node-is-not-enough"
}
