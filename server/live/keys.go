package live

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/lock"
	"lockstep/sim/trace"
)

// keyTracker tracks which of the clients' keys exist or may exist on each node. A reply
// shows what a command did; without one, the effect is unknown. The recorder's lock guards
// it.
type keyTracker map[location]*keyState

// location identifies a key on a node.
type location struct {
	node trace.NodeID
	key  string
}

// keyState lists the tokens that a key may hold, in the order they were first sent.
type keyState struct {
	location
	tokens []tokenState
}

// tokenState is the evidence that a key holds one token.
type tokenState struct {
	token           string
	owner           *process
	pendingSets     int  // commands that may set or extend the key and have no reply yet
	uncertain       bool // such a command may have run, but its effect is unknown
	confirmed       bool // a reply showed that the key exists, and no later reply showed that it is gone
	pendingReleases int  // release commands that have no reply, and may never get one

	value      string // as shown in the trace
	persistent bool
	expiresAt  trace.Time // the latest possible expiry; valid only for a confirmed key with a TTL
}

// commandInfo holds the parts of a command that identify a key and its owner.
type commandInfo struct {
	verb  string
	key   string
	token string // "" if the command names none
}

// parseCommand understands only the commands that package lock sends.
func parseCommand(cmd []string) (a commandInfo) {
	a.verb = cmd[0]
	switch {
	case (a.verb == "SET" || a.verb == "SETNX") && len(cmd) > 2:
		a.key, a.token = cmd[1], cmd[2]
	case a.verb == "DELEX" && len(cmd) > 3:
		a.key, a.token = cmd[1], cmd[3]
	case a.verb == "EVAL" && len(cmd) > 4:
		keys, _ := strconv.Atoi(cmd[2])
		a.key, a.token = cmd[3], cmd[3+keys]
	case a.verb != "WAIT" && a.verb != "INFO" && a.verb != "SENTINEL" && len(cmd) > 1: // DEL, PEXPIRE, PEXPIREAT, INCR
		a.key = cmd[1]
	}
	return a
}

// onSend records that a request is being sent.
func (m keyTracker) onSend(q *request) {
	at := location{q.node.id, q.batch.command.key}
	if q.key == nil || q.key.location != at { // otherwise reuse the previous state
		q.key = m.at(at)
	}
	switch {
	case q.setsOrExtends():
		if token := q.batch.command.token; token != "" && !q.key.has(token) {
			q.key.tokens = append(q.key.tokens, tokenState{token: token, owner: q.batch.a.p})
		}
		q.updateTokens(func(f *tokenState) { f.pendingSets++ })
	case q.batch.question.Purpose == trace.ToRelease:
		q.updateTokens(func(f *tokenState) { f.pendingReleases++ })
	}
}

// at returns the state of a key, creating it if necessary.
func (m keyTracker) at(at location) *keyState {
	if m[at] == nil {
		m[at] = &keyState{location: at}
	}
	return m[at]
}

// affects reports whether a request applies to a token. A request that names no token
// applies to every token if it deletes the key, and to its own client's tokens if it
// extends the key.
func (q *request) affects(f *tokenState) bool {
	if q.batch.command.token != "" {
		return f.token == q.batch.command.token
	}
	return f.owner == q.batch.a.p || !q.setsOrExtends()
}

// updateTokens calls do for each token that the request affects, and then forgets the
// tokens that are certainly absent.
func (q *request) updateTokens(do func(*tokenState)) {
	tokens := q.key.tokens
	for i := range tokens {
		if q.affects(&tokens[i]) {
			do(&tokens[i])
		}
	}
	q.key.tokens = slices.DeleteFunc(tokens, tokenState.isAbsent)
}

func (f tokenState) isAbsent() bool {
	return !f.confirmed && !f.uncertain && f.pendingSets == 0 && f.pendingReleases == 0
}

// setsOrExtends reports whether the request acquires or extends a lock.
func (q *request) setsOrExtends() bool {
	return q.batch.question.Purpose == trace.ToAcquire || q.batch.question.Purpose == trace.ToExtend
}

// trackFailure records that a request will get no reply. If it was sent, it may have run.
func (q *request) trackFailure(sent bool) {
	switch {
	case q.setsOrExtends():
		q.updateTokens(func(f *tokenState) { f.pendingSets, f.uncertain = max(0, f.pendingSets-1), f.uncertain || sent })
	case q.batch.question.Purpose == trace.ToRelease && !sent:
		q.updateTokens(func(f *tokenState) { f.pendingReleases = max(0, f.pendingReleases-1) })
	}
}

// trackReply records a reply and returns the key changes that it implies, if any. A
// refusal does not reveal the conflicting key.
func (q *request) trackReply(text string, ok bool, at trace.Time) []trace.Key {
	switch q.batch.question.Purpose {
	case trace.ToAcquire, trace.ToExtend:
		return q.trackSet(text, ok, at)
	case trace.ToRelease:
		return q.trackRelease(text, ok, at)
	case trace.ToNumber:
		if digits, isInt := strings.CutPrefix(text, "(integer) "); isInt && q.batch.command.verb == "INCR" {
			return []trace.Key{{Name: q.batch.command.key, Value: digits, PTTL: trace.NoExpiry}}
		}
	}
	return nil
}

// trackSet handles the reply to a command that sets or extends a key.
func (q *request) trackSet(text string, ok bool, at trace.Time) (keys []trace.Key) {
	a := q.batch.command
	o := &q.batch.a.p.client.Lock
	if ok && q.batch.question.Purpose == trace.ToAcquire {
		q.clearOtherOwners()
	}
	q.updateTokens(func(f *tokenState) {
		f.pendingSets = max(0, f.pendingSets-1)
		if isError(text) && a.verb == "EVAL" {
			f.uncertain = true // a script can fail halfway
		}
		if !ok || a.token == "" && !f.confirmed {
			return
		}
		f.confirmed = true
		switch count, isInt := strings.CutPrefix(text, "(integer) "); {
		case o.Kind != trace.LockReentrant:
			f.value = cmp.Or(a.token, f.value)
		case isInt && q.batch.question.Step == "set": // a renewal does not return the hold count
			f.value = hashValue(a.token, count)
		}
		ttl := trace.NoExpiry
		if f.persistent = a.verb == "SETNX"; !f.persistent {
			ttl = q.ttl()
			f.expiresAt = at.Add(ttl)
		}
		keys = append(q.changeBuf[:0], trace.Key{Name: a.key, Value: f.value, PTTL: ttl})
	})
	return keys
}

// clearOtherOwners records that the other tokens have expired, since q acquired the key.
func (q *request) clearOtherOwners() {
	tokens := q.key.tokens
	for i := range tokens {
		if f := &tokens[i]; f.token != q.batch.command.token && repliesAreOrdered(f.owner, q.batch.a.p) {
			f.confirmed = false
		}
	}
	q.key.tokens = slices.DeleteFunc(tokens, tokenState.isAbsent)
}

// repliesAreOrdered reports whether the replies to two clients arrive in execution order.
// That is guaranteed only on a single connection.
func repliesAreOrdered(p, other *process) bool {
	return p == other || !p.needsOwnPipe() && !other.needsOwnPipe()
}

// trackRelease handles the reply to a command that releases a key.
func (q *request) trackRelease(text string, ok bool, at trace.Time) (keys []trace.Key) {
	a := q.batch.command
	remaining, isInt := strings.CutPrefix(text, "(integer) ")
	q.updateTokens(func(f *tokenState) {
		f.pendingReleases = max(0, f.pendingReleases-1)
		switch {
		case isError(text), f.owner != q.batch.a.p && q.mayBeReordered():
		case f.owner.client.Lock.Kind == trace.LockReentrant && isInt && remaining != "0":
			f.value = hashValue(a.token, remaining)
			keys = append(q.changeBuf[:0], trace.Key{Name: a.key, Value: f.value, PTTL: max(0, f.expiresAt.Sub(at))})
		default:
			f.confirmed = false
		}
	})
	if ok && keys == nil && !q.mayBeReordered() {
		keys = append(q.changeBuf[:0], trace.Key{Name: a.key, PTTL: trace.Gone})
	}
	return keys
}

// mayBeReordered reports whether a plain DEL may have run before another client set the
// key, even though that client's reply arrived first.
func (q *request) mayBeReordered() bool {
	return q.batch.command.token == "" && slices.ContainsFunc(q.key.tokens, func(f tokenState) bool { return !repliesAreOrdered(f.owner, q.batch.a.p) })
}

func isError(text string) bool { return strings.HasPrefix(text, "(error) ") }

// ttl returns the key's remaining lifetime. An absolute expiry is measured against this
// machine's wall clock.
func (q *request) ttl() trace.Duration {
	o, cmd := &q.batch.a.p.client.Lock, q.batch.question.Cmd
	if o.Expiry == lock.Absolute {
		if ms, err := strconv.ParseInt(cmd[len(cmd)-1], 10, 64); err == nil {
			return max(0, trace.Duration(ms)*trace.Millisecond-trace.Duration(q.batch.a.p.s.rec.wall()))
		}
	}
	return o.TTL
}

// hashValue formats a one-field hash as the simulator's nodes do.
func hashValue(token, count string) string {
	return "[" + strconv.Quote(token) + ", " + strconv.Quote(count) + "]"
}

// has reports whether the key may hold token. The receiver may be nil.
func (at *keyState) has(token string) bool {
	return at != nil && slices.ContainsFunc(at.tokens, func(f tokenState) bool { return f.token == token })
}

// isConfirmed reports whether a client's key is known to exist: a reply confirmed it, and
// no release has completed or is in flight.
func (m keyTracker) isConfirmed(node trace.NodeID, key, client string) bool {
	at := m[location{node, key}]
	return at != nil && slices.ContainsFunc(at.tokens, func(f tokenState) bool {
		return string(f.owner.client.ID) == client && f.confirmed && f.pendingReleases == 0
	})
}
