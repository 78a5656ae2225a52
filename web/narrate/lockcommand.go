package narrate

import (
	"slices"
	"strings"

	"lockstep/sim/trace"
)

// acquire narrates a node executing an acquire command, and names the key's owner if it
// refuses.
func (nr narrator) acquire(args []string) string {
	e := nr.e
	key, _ := lockKey(e.Cmd)
	owner, found := nr.owner(e.Node, key)
	args = append(args, "owner", nr.name(owner))
	switch setNX := isSetNX(e.Cmd); {
	case e.OK && !setNX && owner == e.Who && nr.tokenMatches(key):
		return nr.phrases.Say("event.exec.acquire.own", args...)
	case e.OK:
		return nr.granted(setNX, args)
	case !nr.includesKey(key):
		return nr.phrases.Say(nr.presumedOwnerVariant("event.exec.acquire.in-use", key), args...)
	case !found:
		return nr.phrases.Say("event.exec", args...)
	case owner == e.Who && setNX:
		return nr.phrases.Say("event.exec.set.own", args...)
	case owner == e.Who:
		return nr.phrases.Say("event.exec.acquire.no.own", args...)
	case setNX:
		return nr.phrases.Say("event.exec.set.no", args...)
	case nr.usesQuorum(e.Who) || !nr.believes(owner, key):
		return nr.phrases.Say(nr.leaseVariant("event.exec.acquire.no.key", e.Node), args...)
	}
	return nr.phrases.Say("event.exec.acquire.no", args...)
}

// believes reports whether the client believes it holds the lock on key.
func (nr narrator) believes(who, key string) bool {
	c := nr.before.Client(trace.ClientID(who))
	return c != nil && c.Belief != nil && c.Belief.Key == key
}

// granted narrates a successful acquire command. With Redlock, that is one vote rather than
// the lock, whatever the command.
func (nr narrator) granted(setNX bool, args []string) string {
	key := "event.exec.acquire"
	if setNX || nr.usesQuorum(nr.e.Who) {
		key = "event.exec.set"
	}
	if nr.expiredOnWrite() {
		return nr.phrases.Say("event.exec.set.past", args...)
	}
	if ttl, ok := nr.remainingTTL(); ok && ttl != trace.NoExpiry {
		return nr.phrases.Say(nr.leaseVariant(key+".ok", nr.e.Node), append(args, "ttl", nr.span(ttl))...)
	}
	return nr.phrases.Say(key+".stays", args...)
}

// expiredOnWrite reports whether a command succeeded but left no key, because its expiry time
// had already passed on the node's clock.
func (nr narrator) expiredOnWrite() bool {
	return nr.e.OK && len(nr.e.Keys) > 0 && nr.lockKeyState().PTTL == trace.Gone
}

// lockKeyState returns the state of the command's lock key, or else of the event's first key,
// which must exist. A script may also touch other keys, such as a fencing counter.
func (nr narrator) lockKeyState() *trace.Key {
	name, _ := lockKey(nr.e.Cmd)
	return &nr.e.Keys[max(0, slices.IndexFunc(nr.e.Keys, func(k trace.Key) bool { return k.Name == name }))]
}

// remainingTTL returns the TTL of the command's lock key, or false if the event has no keys.
// Nodes count whole milliseconds, so the TTL can exceed the requested one by up to 1 ms. In
// that case it returns the requested TTL.
func (nr narrator) remainingTTL() (trace.Duration, bool) {
	if len(nr.e.Keys) == 0 {
		return 0, false
	}
	left := nr.lockKeyState().PTTL
	for _, word := range nr.e.Cmd {
		n, ok := trace.ParseWhole(word, uint64(trace.MaxSpan/trace.Millisecond))
		if !ok || n == 0 {
			continue
		}
		for _, unit := range [...]trace.Duration{trace.Millisecond, trace.Second} {
			if excess := left - trace.Duration(n)*unit; 0 <= excess && excess <= trace.Millisecond {
				return trace.Duration(n) * unit, true
			}
		}
	}
	return left, true
}

// leaseVariant returns the variant of a phrase key for a consensus node, which grants leases
// rather than setting keys.
func (nr narrator) leaseVariant(key string, node trace.NodeID) string {
	if n := nr.node(node); n != nil && n.Role == trace.RoleConsensus {
		return nr.variant(key, ".lease")
	}
	return key
}

// reentrantVariant returns the variant of a phrase key for a reentrant lock, if who uses one.
func (nr narrator) reentrantVariant(key, who string) string {
	if c := nr.before.Client(trace.ClientID(who)); c != nil && c.Lock == trace.LockReentrant {
		return nr.variant(key, ".counted")
	}
	return key
}

// isReentering reports whether the client is acquiring a lock that it already holds.
func (nr narrator) isReentering(who, activity string) bool {
	c := nr.before.Client(trace.ClientID(who))
	return c != nil && c.Phase == trace.PhaseEnterAgain && activity == ""
}

// extend narrates a node executing a renewal.
func (nr narrator) extend(args []string) string {
	e := nr.e
	name, compares := lockKey(e.Cmd)
	owner, found := nr.owner(e.Node, name)
	left, known := nr.remainingTTL()
	args = append(args, "owner", nr.name(owner), "ttl", nr.span(left), "key", name)
	switch {
	case !e.OK:
		return nr.phrases.Say(nr.renewalRefusalKey(name, compares, found), args...)
	case nr.isReentering(e.Who, e.Activity):
		return nr.phrases.Say("event.exec.extend.again", args...)
	case nr.expiredOnWrite() && found:
		return nr.phrases.Say("event.exec.extend.past", args...)
	case nr.expiredOnWrite():
		return nr.phrases.Say("event.exec.set.past", args...)
	case !known:
		return nr.phrases.Say("event.exec", args...)
	case recreatesKey(e.Cmd) && nr.isRealServer() && (!found || nr.hasExpired(name)):
		return nr.phrases.Say("event.exec.extend.either", args...)
	case recreatesKey(e.Cmd) && !found:
		return nr.phrases.Say("event.exec.extend.recreated", args...)
	case !compares:
		return nr.phrases.Say("event.exec.extend.plain", args...)
	}
	return nr.phrases.Say(nr.leaseVariant("event.exec.extend", e.Node), args...)
}

// renewalRefusalKey returns the phrase key for a refused renewal.
func (nr narrator) renewalRefusalKey(key string, compares, found bool) string {
	switch {
	case nr.includesKey(key) && found:
		return "event.exec.extend.no"
	case nr.includesKey(key), !compares: // without a token check, only a missing key causes a refusal
		return nr.leaseVariant("event.exec.extend.gone", nr.e.Node)
	case recreatesKey(nr.e.Cmd):
		return "event.exec.extend.in-use"
	}
	return "event.exec.lacks"
}

// recreatesKey reports whether cmd is a renewal script that sets the key again if it is
// missing. Such a script checks only that there is no other owner.
func recreatesKey(cmd []string) bool {
	return isScript(cmd) && strings.Contains(cmd[1], "if owner and owner ~= ARGV[1]")
}

// recreateVariant returns the variant of a phrase key for a renewal that recreates a missing
// key.
func (nr narrator) recreateVariant(key string) string {
	if recreatesKey(nr.e.Cmd) {
		return nr.variant(key, ".recreate")
	}
	return key
}

// isSetNX reports whether cmd is SETNX or SET with NX. The sentences about NX do not apply to
// other commands.
func isSetNX(cmd []string) bool {
	if len(cmd) < 3 || !isAny(cmd[0], "SET") {
		return len(cmd) == 3 && isAny(cmd[0], "SETNX")
	}
	for _, w := range cmd[3:] {
		if isAny(w, "NX") {
			return true
		}
	}
	return false
}

// lockKey returns the key of a lock command, and whether the command checks its owner.
func lockKey(cmd []string) (key string, compares bool) {
	switch {
	case isScript(cmd) && len(cmd) > 4:
		return cmd[3], true
	case len(cmd) > 1:
		return cmd[1], len(cmd) > 2 && isAny(cmd[0], "DELEX", "KEEPALIVE", "RELEASE")
	}
	return "", false
}

// comparedToken returns the key and token of a command that acts only if the token matches: a
// script, or DELEX with IFEQ.
func comparedToken(cmd []string) (key, token string, ok bool) {
	switch {
	case isScript(cmd) && len(cmd) > 4:
		return cmd[3], cmd[4], true
	case len(cmd) == 4 && isAny(cmd[0], "DELEX"):
		return cmd[1], cmd[3], true
	}
	return "", "", false
}

// release narrates a node executing a release, with or without a token check.
func (nr narrator) release(args []string) string {
	e := nr.e
	key, compares := lockKey(e.Cmd)
	if !compares && !isAny(e.Cmd[0], "DEL") {
		return nr.phrases.Say("event.exec", args...)
	}
	owner, found := nr.owner(e.Node, key)
	left, known := nr.remainingTTL()
	args = append(args, "owner", nr.name(owner), "key", key)
	switch {
	case !e.OK && compares && !nr.includesKey(key):
		return nr.phrases.Say("event.exec.lacks", args...)
	case !e.OK && (!found || !compares):
		return nr.phrases.Say(nr.leaseVariant("event.exec.del.none", e.Node), args...)
	case !e.OK && owner == e.Who:
		return nr.phrases.Say("event.exec.del.kept.own", args...)
	case !e.OK:
		return nr.phrases.Say("event.exec.del.kept", args...)
	case known && left != trace.Gone:
		return nr.phrases.Say("event.exec.del.less", args...)
	case compares:
		return nr.phrases.Say(nr.reentrantVariant(nr.leaseVariant("event.exec.del.ok", e.Node), e.Who), args...)
	case !known || !found || nr.hasExpired(key), owner == e.Who && nr.isRealServer():
		return nr.phrases.Say("event.exec.del.whose", args...)
	case owner != e.Who:
		return nr.phrases.Say("event.exec.del.foreign", args...)
	}
	return nr.phrases.Say("event.exec.del.plain", args...)
}
