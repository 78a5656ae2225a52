package resource

import "lockstep/sim/trace"

// checkGuard returns the reason for refusing a write, or "".
func (r *Resource) checkGuard(client string, req request) string {
	switch r.config.Guard {
	case Fencing:
		if req.fence == 0 {
			return trace.WhyNoFence
		}
		return r.checkFence(client, req.fence)
	case CompareAndSet:
		if req.base != r.version {
			return trace.WhyChanged
		}
	case UniqueConstraint:
		if r.done[r.uniqueKey(req)] {
			return trace.WhyNotUnique
		}
	case ConditionalUpdate:
		if r.value == "0" {
			return trace.WhySoldOut
		}
	}
	return ""
}

// nextFence issues the next fencing token, which shuts out the earlier ones at once.
func (r *Resource) nextFence(client string) int64 {
	r.highest = fencingToken{r.highest.value + 1, client}
	return r.highest.value
}

// checkFence records a fencing token and returns the reason for refusing it, or "".
func (r *Resource) checkFence(client string, token int64) string {
	switch {
	case token > r.highest.value:
		r.highest = fencingToken{token, client}
	case token < r.highest.value:
		return trace.WhyStaleNumber
	case client != r.highest.client:
		return trace.WhyAnothers
	}
	return ""
}

// recordWrite saves what the guard needs to recognize a repeat of an applied write.
func (r *Resource) recordWrite(req request) {
	switch r.config.Guard {
	case IdempotencyKey:
		r.keys[req.key] = keyRecord{r.version, r.now}
	case UniqueConstraint:
		r.done[r.uniqueKey(req)] = true
	}
}

// uniqueKey returns the value that the unique constraint applies to: the invoice, the tick,
// the unit sold or the line's KEY.
func (r *Resource) uniqueKey(req request) string {
	switch r.config.Kind {
	case Ledger:
		return r.config.ID
	case Cron:
		return req.value // the tick
	case Stock:
		// The remaining count identifies the unit: a client that writes 4 has sold unit 5.
		return req.value
	}
	return req.key
}
