package lockpanel

import (
	"net/url"
	"slices"
	"strconv"

	"lockstep/sim/lock"
	"lockstep/sim/trace"
	"lockstep/sim/world"
)

// Advice is the kind of a conclusion, such as keeping or lengthening the TTL.
type Advice string

// The kinds of advice.
const (
	Keep        Advice = "keep"
	StillBreaks Advice = "breaks" // the TTL fits, but some faults damage the data
	Longer      Advice = "longer"
	Shorter     Advice = "shorter"
	AddWatchdog Advice = "watchdog"
	RenewSooner Advice = "renewal"
	RaiseQuorum Advice = "quorum"
)

// The limits of the rule, which README.md states.
const (
	minMargin       = 2 * trace.Second  // between the work, or a renewal, and the expiry
	minRenewedTTL   = 5 * trace.Second  // with a watchdog
	usualRenewedTTL = 30 * trace.Second // Redisson's default
	longTTL         = 5 * trace.Minute  // no shorter TTL is called long, because it may have a reason
	longWork        = 10 * trace.Minute // from here, a watchdog is better than a TTL that fits

	failoversPerTTL = 4  // a renewed TTL should be this many times the down-after time
	worksPerOffer   = 3  // an offered TTL is this many times the work
	maxWorksPerTTL  = 10 // a TTL is too long only beyond this many times the work
)

// A Conclusion says whether the quorum and the TTL are right, and then what still breaks, in no particular language.
type Conclusion struct {
	Advice  Advice
	TTL     trace.Duration // the one to try; 0 if the lock's own will do
	Renewal trace.Duration // the interval to try with it; 0 if the lock's own will do

	Broken  int  // for StillBreaks, the number of rows in which the lock breaks
	Fencing bool // for StillBreaks: fencing is the remedy of at least one of them
}

// Follow returns the fields that follow a conclusion's advice, and change nothing else.
func (s *Setup) Follow(c *Conclusion) url.Values {
	fields := url.Values{}
	if c.TTL > 0 {
		fields.Set("ttl", c.TTL.String())
		if s.inheritsAnyTiming() { // a typed TTL would replace these
			fields.Set(keepField.name, timingsField.name)
		}
	}
	if c.Renewal > 0 {
		fields.Set("renewal", c.Renewal.String())
	}
	if c.Advice == AddWatchdog {
		fields.Set("watchdog", "on")
	}
	if c.Fencing {
		fields.Set("fencing", "on")
	}
	if c.Advice == RaiseQuorum {
		fields.Set("quorum", strconv.Itoa(s.majority()))
	}
	return fields
}

// Conclude judges the quorum and then the TTL, given all of the setup's rows. It simulates nothing.
// The result is nil if the rule is not made for this lock, or if its problem is another.
func (s *Setup) Conclude(rows []Row) *Conclusion {
	if s.config == nil || !s.isShop() {
		return nil
	}
	if quorum := s.first().Lock.Quorum; s.independent() && quorum > 0 && quorum < s.majority() {
		return &Conclusion{Advice: RaiseQuorum}
	}
	if !s.ruleApplies() || slices.ContainsFunc(rows, nobodyAcquires) {
		return nil
	}
	if s.renews() {
		return s.concludeRenewed(rows)
	}

	ttl := s.first().Lock.TTL
	work := s.first().Job.Takes
	short := ttl < max(2*work, work+minMargin)
	switch {
	case short && work >= longWork:
		return &Conclusion{Advice: AddWatchdog, TTL: roundOffer(s.renewedTTL())}
	case short:
		return &Conclusion{Advice: Longer, TTL: roundOffer(worksPerOffer * work)}
	case ttl > max(longTTL, maxWorksPerTTL*work):
		return &Conclusion{Advice: Shorter, TTL: roundOffer(max(worksPerOffer*work, longTTL))}
	}
	return concludeFitting(rows)
}

// HasShopsTimes reports whether the TTL and the work are still the shop's own. They are close together, so
// that a short fault breaks the lock.
func (s *Setup) HasShopsTimes() bool {
	original, _ := s.scenario.Compile(nil) // a shop has clients, so only parameters can fail
	own := &original.Clients[0]
	return s.first().Lock.TTL == own.Lock.TTL && s.first().Job.Takes == own.Job.Takes
}

// concludeRenewed judges the TTL and the renewal interval of a lock with a watchdog.
func (s *Setup) concludeRenewed(rows []Row) *Conclusion {
	o := &s.first().Lock
	offer := roundOffer(s.renewedTTL())
	switch {
	case o.TTL < minRenewedTTL || s.expiresInFailover():
		return s.offerRenewedTTL(Longer, offer)
	case o.TTL > max(longTTL, offer):
		return s.offerRenewedTTL(Shorter, offer)
	case s.first().Job.Takes >= o.TTL && 2*o.Watchdog >= o.TTL: // no second renewal would be in time
		return &Conclusion{Advice: RenewSooner, Renewal: About(o.TTL / 3)}
	case s.margin() < minMargin: // the interval is the problem
		return nil
	}
	return concludeFitting(rows)
}

// offerRenewedTTL offers a TTL, with a new renewal interval if the typed one would be too long for it.
func (s *Setup) offerRenewedTTL(advice Advice, ttl trace.Duration) *Conclusion {
	c := &Conclusion{Advice: advice, TTL: ttl}
	o := &s.first().Lock
	followsTTL := o.Watchdog == o.TTL/3
	if !followsTTL && o.Watchdog > ttl/3 {
		c.Renewal = About(ttl / 3)
	}
	return c
}

// concludeFitting counts what still breaks a lock whose TTL the rule accepts. It returns nil if the lock fails
// without a fault, or expires during a failover.
func concludeFitting(rows []Row) *Conclusion {
	refutes := func(r Row) bool {
		return r.Reason == reasonUnrenewed || (r.Fault == NoFault && r.State != Unchecked)
	}
	if slices.ContainsFunc(rows, refutes) {
		return nil
	}

	c := &Conclusion{Advice: Keep}
	for _, r := range rows {
		if r.State == Breaks {
			c.Advice = StillBreaks
			c.Broken++
			c.Fencing = c.Fencing || slices.Contains(r.Remedies, "fencing")
		}
	}
	return c
}

func nobodyAcquires(r Row) bool {
	return r.Fault == NoFault && r.State == Blocked && r.Reason != reasonStarved
}

// ruleApplies reports whether the lock's TTL, work and watchdog say all that
// matters about its expiry. The form Parameters can also make others.
func (s *Setup) ruleApplies() bool {
	first := s.first()
	differs := func(c world.Client) bool {
		return c.Lock.TTL != first.Lock.TTL || c.Lock.Watchdog != first.Lock.Watchdog || c.Job.Takes != first.Job.Takes
	}
	o := &first.Lock
	checksOwner := slices.Contains([]string{trace.LockToken, trace.LockWatchdog, trace.LockRedlock}, o.Kind)
	renewsToTheEnd := !s.renews() || o.MaxExtensions == lock.NoLimit
	clientsAlike := !slices.ContainsFunc(s.config.Clients, differs)
	return checksOwner && renewsToTheEnd && clientsAlike && first.Job.Takes <= maxDuration
}

// margin is the least of the TTL that is left while the holder works.
func (s *Setup) margin() trace.Duration {
	o := &s.first().Lock
	work := s.first().Job.Takes
	if s.renews() {
		return o.TTL - min(work, o.Watchdog)
	}
	return o.TTL - work
}

// renewedTTL is the TTL that suits a watchdog, which cannot renew during a failover.
func (s *Setup) renewedTTL() trace.Duration {
	if !s.replicated() {
		return usualRenewedTTL
	}
	return max(usualRenewedTTL, failoversPerTTL*s.config.Replication.DownAfter)
}

// expiresInFailover reports whether the work depends on renewals that a failover could keep out.
func (s *Setup) expiresInFailover() bool {
	ttl := s.first().Lock.TTL
	return s.renews() && s.replicated() && s.first().Job.Takes >= ttl && ttl < s.renewedTTL()
}

// roundOffer rounds a TTL up to one that a person would choose.
func roundOffer(d trace.Duration) trace.Duration {
	for _, seconds := range []trace.Duration{5, 10, 15, 20, 30, 45, 60, 90} {
		if d <= seconds*trace.Second {
			return seconds * trace.Second
		}
	}
	return (d + trace.Minute - 1) / trace.Minute * trace.Minute
}
