package faultanswer

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"lockstep/sim/causality"
	"lockstep/sim/trace"
	"lockstep/web/text/phrase"
	"lockstep/web/text/words"
)

// A clause says what one fault did to a hold, or how the hold lost its lock. Several faults can share
// the blame, so a reason joins clauses: "A could not reach n4, and n3 restarted without A’s key".
type clause struct {
	kind    clauseKind
	who     string
	nodes   []trace.NodeID
	seq     int           // the Seq of its event, which orders the clauses
	wording text          // if not nil, it replaces the phrase of its kind
	change  outsideChange // likewise
}

// A clauseKind identifies the meaning of a clause. Its value is the key of its phrase, after "fault-answer.lost."
type clauseKind string

// How a lock was lost.
const (
	expiredInPause            clauseKind = "paused"
	expiredWithWatchdogPaused clauseKind = "paused.watchdog"
	outlastedTTL              clauseKind = "outlasted"
	unrenewedOnVoter          clauseKind = "unrenewed"
	unrenewedByMajority       clauseKind = "unrenewed.majority"
	unrenewedByQuorum         clauseKind = "unrenewed.majority.quorum"
	renewalNotCopied          clauseKind = "renewal-not-copied"
	watchdogStopped           clauseKind = "watchdog-stopped"
	watchdogFailed            clauseKind = "watchdog-failed"
	writeInFlight             clauseKind = "in-flight"
	keyNotCopied              clauseKind = "not-copied"
	crashedBeforeCopy         clauseKind = "not-copied.crashed"
	isolatedBeforeCopy        clauseKind = "not-copied.isolated"
	splitBrain                clauseKind = "old-primary"
	smallQuorum               clauseKind = "small-quorum"
	restartedEmpty            clauseKind = "restarted"
	keyDropped                clauseKind = "dropped"
	expiredByClock            clauseKind = "clock"
	deletedByRival            clauseKind = "deleted"
	removedByCommand          clauseKind = "command"
)

// What else happened.
const (
	clientPaused         clauseKind = trace.WhatPause
	clientStalled        clauseKind = trace.WhatStall
	crashed              clauseKind = "crashed"
	isolated             clauseKind = "isolated"
	linkCut              clauseKind = "cut"
	linkSlow             clauseKind = "slow"
	messageLost          clauseKind = "lossy"
	messageLate          clauseKind = "late"
	writeDelayed         clauseKind = "write-delayed"
	commandRejected      clauseKind = "rejected"
	failoverRequested    clauseKind = "failover"
	failoverWhileRunning clauseKind = "failover.running"
)

func (k clauseKind) isExpiryInPause() bool {
	return k == expiredInPause || k == expiredWithWatchdogPaused
}

func (k clauseKind) isUnrenewed() bool {
	return k == unrenewedOnVoter || k == unrenewedByMajority || k == unrenewedByQuorum
}

// keyLosses has the clause for each kind of cause in which a node loses a key early.
var keyLosses = map[string]clauseKind{
	causality.DataLost:      keyDropped,
	causality.Flushed:       keyDropped,
	causality.Evicted:       keyDropped,
	causality.Resynced:      keyDropped,
	causality.NodeClock:     expiredByClock,
	causality.NodeRate:      expiredByClock,
	causality.ForeignDelete: deletedByRival,
	causality.ConsoleDelete: removedByCommand,
}

// circumstances has the clause for each kind of cause that names a fault, but no loss of a key.
var circumstances = map[string]clauseKind{
	causality.Partitioned:     linkCut,
	causality.Slowed:          linkSlow,
	causality.MessageLost:     messageLost,
	causality.MessageFault:    messageLate,
	causality.WriteDelayed:    writeDelayed,
	causality.NodeDown:        crashed,
	causality.PrimaryChanged:  crashed,
	causality.PausedInSection: clientPaused,
	causality.PausedWithKey:   clientPaused,
	causality.WriterCrashed:   crashed,
}

// joinClauses returns clauses as the beginning of a sentence: "X, Y, and Z".
func joinClauses(r *run, clauses []clause) (joined text) {
	for i, c := range clauses {
		part := c.describe(r, i > 0)
		switch i {
		case 0:
			joined = part
		case len(clauses) - 1:
			joined = say("and", "first", joined, "second", part)
		default:
			joined = say("then", "first", joined, "second", part)
		}
	}
	return joined
}

// describe words a clause. In mid-sentence, its phrase begins in lower case, unless it begins with a name.
func (c clause) describe(r *run, midSentence bool) text {
	if c.change != nil {
		return c.change.describe(midSentence)
	}
	if c.wording != nil {
		return c.wording
	}

	return func(phrases phrase.Catalog) string {
		key := keyPrefix + "lost." + string(c.kind)
		if r.isRedlock() && len(c.nodes) == len(r.lock.Nodes) {
			key = words.Form(phrases, key, ".all")
		}
		said := phrases.Say(key, "who", c.who, "with", r.rivalOf(c.who), "nodes", names(r, c.nodes...).in(phrases),
			"need", strconv.Itoa(r.lock.Need), "total", strconv.Itoa(len(r.lock.Nodes)))

		beginsWithName := strings.HasPrefix(phrases[key], "{")
		if !midSentence || beginsWithName {
			return said
		}
		first, size := utf8.DecodeRuneInString(said)
		return string(unicode.ToLower(first)) + said[size:]
	}
}
