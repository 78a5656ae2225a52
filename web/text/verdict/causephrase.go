package verdict

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/analysis/availability"
	"lockstep/sim/analysis/diagnosis"
	"lockstep/sim/analysis/history"
	"lockstep/sim/analysis/lockloss"
	"lockstep/sim/causality"
	"lockstep/sim/redis/resp"
	"lockstep/sim/trace"
	"lockstep/web/text/words"
)

// describeCause returns the sentence for a cause, such as "The clock on n3 jumped +20 s at 2 s, so A’s
// key expired early."
//
// The phrase key is "verdict.cause." and the cause's kind, followed by suffixes that select more
// specific wording. Some kinds of cause have no event. The code for a single kind reads cause.Event
// without a check if package causality always sets it for that kind.
func (w *wording) describeCause(cause *causality.Cause) string {
	return w.describeCauseAfter(nil, cause)
}

// describeCauseAfter is describeCause for a sentence that follows one about the previous event, which may be nil.
func (w *wording) describeCauseAfter(previous *trace.Event, cause *causality.Cause) string {
	key := w.withCircumstances(w.kindKey(previous, cause), cause)
	args := slices.Concat(w.kindArgs(cause), w.commonArgs(cause), w.eventArgs(cause.Event))
	return w.phrases.Say(key, args...)
}

// explainedErrors are the error codes of Redis that have a phrase of their own.
var explainedErrors = []string{"READONLY", "MOVED", "CROSSSLOT", "CLUSTERDOWN", "NOREPLICAS"}

// kindKey returns the phrase key for a cause, with the suffix that is particular to its kind.
func (w *wording) kindKey(previous *trace.Event, cause *causality.Cause) string {
	key := "verdict.cause." + cause.Kind
	e := cause.Event

	switch cause.Kind {
	case causality.MessageFault:
		return key + "." + e.What
	case causality.PausedInSection, causality.PausedWithKey:
		return w.form(key, "."+e.What)
	case causality.TooLate:
		if trace.ExpiredAfterGrant(e) {
			return "verdict.cause.too-late.expired"
		}
	case causality.CounterLost, availability.TooFewReplicas:
		return w.form(key, "."+e.Kind.String(), "."+e.What)
	case causality.HolderCrashed, causality.EntryExpired, causality.ReleaseLost:
		return w.form(key, w.holdingSuffix(cause.Who))
	case causality.Rejected:
		code, _, _ := strings.Cut(causality.ErrorReply(e), " ")
		if slices.Contains(explainedErrors, code) {
			return key + "." + strings.ToLower(code)
		}
	case causality.NodeDown:
		if previous != nil && previous.T < e.T {
			return key + ".later" // the usual "had crashed" would put the crash first
		}
	case causality.NodeClock:
		if cause.Gone == nil {
			return key + ".earlier" // does not say that a key expired
		}
	case causality.WorkOverran:
		if e != nil {
			return key + ".wrote"
		}
	case availability.FailedElection:
		if cause.Gone != nil {
			return key + ".ended"
		}
	case diagnosis.DataKey:
		if ttlOf(e, cause.Key) == trace.NoExpiry {
			return key + ".ever"
		}
	}
	return key
}

// withCircumstances extends a phrase key with each suffix that applies to the cause and has a phrase.
// The catalog's keys have their suffixes in this order.
func (w *wording) withCircumstances(key string, cause *causality.Cause) string {
	if w.isProgramCommand(cause.Event) {
		key = w.form(key, ".program")
	}
	if len(cause.Nodes) > 1 {
		key = w.form(key, ".many")
	}
	if primaryFault := cause.Away; primaryFault != nil {
		key = w.form(key, "."+primaryFault.What)
	}

	if cause.Kind == causality.OrphanedByCrash {
		if crash := w.crashOf(cause); crash != nil {
			key = w.form(key, "."+crash.Data) // the signal, if one killed the client
		}
	}
	orphaned := cause.Kind == causality.OrphanedByCrash || cause.Kind == causality.Orphaned
	if orphaned && w.firstViolation(trace.RuleDeadlock) != nil {
		key = w.form(key, ".ever")
	}
	return key
}

// isProgramCommand reports whether e, which may be nil, executes a command from a user's program.
func (w *wording) isProgramCommand(e *trace.Event) bool {
	return e != nil && e.Kind == trace.Exec && causality.IsProgram(w.events[0], e.Who)
}

// crashOf returns the crash of a cause's client at the time of the cause's event, or nil.
func (w *wording) crashOf(cause *causality.Cause) *trace.Event {
	return w.first(func(e *trace.Event) bool {
		return e.What == trace.WhatCrash && e.Who == cause.Who && e.T == cause.Event.T
	})
}

// kindArgs returns the phrase arguments that are particular to a cause's kind.
func (w *wording) kindArgs(cause *causality.Cause) []string {
	e := cause.Event
	switch cause.Kind {
	case causality.MessageFault:
		return []string{"message", w.describeMessage(e, cause.Nodes)}
	case causality.Rejected:
		return []string{"command", quoted(resp.Name(e.Cmd))}
	case causality.ConsoleSet:
		return []string{"command", quoted(strings.Join(e.Cmd, " "))}
	case causality.TickKeys:
		return []string{"other", quoted(e.Key)}
	case string(diagnosis.RenewalRefused):
		return []string{"reply", quoted(e.Reply)}
	case string(diagnosis.RenewalShortened):
		renewal := history.Change{PTTL: ttlOf(e, cause.Key)}
		return []string{"ttl", words.Rounded(w.phrases, renewal.TTL())}
	case availability.TooFewNodes:
		client := causality.Client(w.events[0], cause.Who)
		lock := lockloss.LockOf(w.events, availability.Read(w.events), client)
		return []string{
			"n", strconv.Itoa(len(cause.Nodes)),
			"total", strconv.Itoa(len(lock.Nodes)),
			"need", strconv.Itoa(lock.Need),
		}
	}
	return nil
}

// commonArgs returns the arguments that the phrase for any kind of cause may use.
func (w *wording) commonArgs(cause *causality.Cause) []string {
	args := []string{"who", cause.Who, "with", cause.With, "nodes", w.nodeList(cause.Nodes), "key", quoted(cause.Key)}
	if client := causality.Client(w.events[0], cause.Who); client != nil {
		args = append(args, "patience", words.Span(w.phrases, client.NodeTimeout))
	}
	if keyLoss := cause.Gone; keyLoss != nil {
		args = append(args, "gone", w.time(lockloss.TimeOf(w.events, keyLoss)))
	}
	if primaryFault := cause.Away; primaryFault != nil {
		args = append(args, "away", w.time(primaryFault.T))
	}
	return args
}

// eventArgs returns the phrase arguments that describe a cause's event, which may be nil.
func (w *wording) eventArgs(e *trace.Event) []string {
	if e == nil {
		return nil
	}

	args := []string{
		"t", w.time(e.T),
		"for", words.Rounded(w.phrases, e.Lasts),
		"offset", words.Signed(w.phrases, e.Offset),
		"rate", words.Ratio(e.Rate),
		"elapsed", words.Rounded(w.phrases, e.Elapsed),
		"k", strconv.Itoa(len(e.Acks)),
		"from", e.From,
		"error", quoted(causality.ErrorReply(e)),
	}
	if w.isProgramCommand(e) {
		source := cmp.Or(causality.SendOf(w.events, e.Msg), e)
		args = append(args, "cmd", w.operation(e, source))
	}
	if e.Why == trace.WhyNotCopied {
		attempts, alike := w.countAttempts(e)
		args = append(args, "n", strconv.Itoa(alike), "attempts", strconv.Itoa(attempts))
	}
	return args
}

// countAttempts returns how many attempts a client made, and how many of them ended like the given one.
func (w *wording) countAttempts(decision *trace.Event) (attempts, alike int) {
	for _, e := range w.events {
		if e.Kind != trace.Decide || e.Who != decision.Who || e.Activity != "" {
			continue
		}
		attempts++
		if e.Why == decision.Why {
			alike++
		}
	}
	return attempts, alike
}

// describeMessage names the request or reply that a fault hit.
func (w *wording) describeMessage(fault *trace.Event, nodes []trace.NodeID) string {
	key := "verdict.message"
	if sent := causality.SendOf(w.events, fault.Msg); sent != nil && sent.Purpose != "" {
		key = w.form(key, "."+string(sent.Purpose))
	}

	name, _ := trace.ParseMsg(fault.Msg)
	command := strings.ToUpper(name.Question().Step)
	request := w.phrases.Say(key, "who", string(name.Client), "nodes", w.nodeList(nodes), "command", command)
	if name.Reply {
		return w.phrases.Say("verdict.message.reply", "request", request)
	}
	return request
}

// ttlOf returns the remaining TTL of a key after a command.
func ttlOf(e *trace.Event, key string) trace.Duration {
	if i := slices.IndexFunc(e.Keys, func(k trace.Key) bool { return k.Name == key }); i >= 0 {
		return e.Keys[i].PTTL
	}
	return trace.Gone
}
