package trace

import (
	"strconv"
	"strings"
)

// Precedes reports whether a happened, and b did so later or never. An event that is nil never happens.
func Precedes(a, b *Event) bool { return a != nil && (b == nil || a.Seq < b.Seq) }

// IsCrash reports whether e is a crash that took effect. It may be nil.
func IsCrash(e *Event) bool { return e != nil && e.Kind == Fault && e.What == WhatCrash && e.Why == "" }

// IssuedFence returns the fencing token that e sends in reply to a request for one, or 0.
func (e *Event) IssuedFence() int64 {
	if e.Kind != Send || e.Purpose != ToNumber || !e.OK {
		return 0
	}
	token, _ := strconv.ParseInt(strings.TrimPrefix(e.Reply, "(integer) "), 10, 64)
	return token
}

// ExpiredAfterGrant reports whether e is the Decide event with which a client gives up a lock that has expired
// while it obtained its fencing token. Elapsed and Validity are then those of the grant, and do not explain e.
func ExpiredAfterGrant(e *Event) bool {
	return e.Kind == Decide && e.Why == WhyTooLate && e.Validity > 0 && e.Activity == ""
}
