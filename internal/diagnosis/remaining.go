package diagnosis

import (
	"cmp"
	"slices"

	"lockstep/internal/history"
	"lockstep/sim/trace"
)

// TTLSetter returns the effect of the command that last set or removed a lease's TTL, up to an event.
func TTLSetter(lease *history.Lease, at *trace.Event) *history.Effect {
	return cmp.Or(last(lease.TTLs, func(f *history.Effect) bool { return f.Command != nil && f.Seq <= at.Seq }), lease.Start)
}

// WithoutTTL returns the effect that left a lease without a TTL at an event, so that it would
// outlast its owner's crash. It returns nil if the lease has a TTL then.
func WithoutTTL(lease *history.Lease, at *trace.Event) *history.Effect {
	if set := TTLSetter(lease, at); set.PTTL == trace.NoExpiry {
		return set
	}
	return nil
}

// FromFailedAttempt reports whether a lease belongs to an attempt that has not succeeded by an
// event: its owner was told of the grant, but has no quorum and has not entered since. The owner
// should remove such a lease.
func (l *Lock) FromFailedAttempt(lease *history.Lease, at *trace.Event) bool {
	entered := slices.ContainsFunc(l.history.Sections, func(s *history.Section) bool {
		return s.Enter.Who == lease.Owner && lease.Start.Seq < s.Enter.Seq && s.Enter.Seq <= at.Seq
	})
	return !entered && !l.HasQuorum(lease.Owner, at) && lease.Start.Command.Replied != nil
}
