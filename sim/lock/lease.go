package lock

import "lockstep/sim/trace"

// lease is the lock that a client believes it holds. The worker and the watchdog share it.
type lease struct {
	key   string
	token string
	until trace.Local // expiry by Options.Clock, or trace.Forever
	fence int64       // the fencing token, or 0

	decision trace.Event // the Decide event that granted it; only textbookRedlock sets this

	session string // the database connection that holds it, if any

	lostReason   string // set once the client knows that the lock is lost
	lossReported bool   // the watchdog has reported the Lost event

	acquiredAt trace.Local // when it was acquired, by the monotonic clock; set only with a minimum hold
	released   bool
}

func (l *lease) hasExpiry() bool { return l.until != trace.Forever }

// checkLost reports whether the lock is known to be lost. It reads the clock and marks the
// lease as lost if its validity has ended.
func (l *lease) checkLost(env Env, o *Options) bool {
	if l.lostReason == "" && l.hasExpiry() && o.now(env) >= l.until {
		l.lostReason = trace.WhyValidityEnded
	}
	return l.lostReason != ""
}

func (l *lease) event(k trace.Kind) trace.Event {
	return trace.Event{Kind: k, Key: l.key, Token: l.token, Until: l.until, Fence: l.fence}
}

func (l *lease) lostEvent() trace.Event {
	e := l.event(trace.Lost)
	e.Why = l.lostReason
	return e
}
