package roomserver

import (
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"errors"
	"net/http"
	"sync"
	"time"

	"lockstep/server/connections/fairqueue"
	"lockstep/server/connections/ratelimit"
	"lockstep/server/connections/redisconn"
)

// ErrToken means that the instructor token is missing or wrong.
var ErrToken = errors.New("rooms: missing or incorrect instructor token")

var wrongTokenRate = ratelimit.Rate{Each: 2 * time.Second, Burst: 10}

// instructorKey marks the context of a request that carried the right token.
type instructorKey struct{}

// TokenGate checks the instructor token and rate-limits wrong ones per address.
type TokenGate struct {
	token       string
	wrongTokens *ratelimit.Limiter
	waiting     sync.Map // addresses with a delayed attempt on this server
}

// NewTokenGate returns a gate for the token. With an empty token it admits everyone.
// With a Redis client, which may be nil, all servers share the rate limit.
func NewTokenGate(token string, client *redisconn.Client) *TokenGate {
	return &TokenGate{token: token, wrongTokens: ratelimit.New(client, "wrong-tokens", wrongTokenRate)}
}

// Admit returns the request to pass to [Rooms.Open], which does not throttle instructors,
// or [ErrToken] or [ErrTooOften].
//
// An address over its limit gets one delayed attempt at a time. Rejecting it outright
// would let a student's guesses lock out the instructor on the same network; accepting
// the right token immediately would leave guessing unlimited.
func (g *TokenGate) Admit(r *http.Request, token string) (*http.Request, error) {
	if g.token == "" {
		return r, nil
	}
	if token == "" {
		return nil, ErrToken
	}
	got, want := sha256.Sum256([]byte(token)), sha256.Sum256([]byte(g.token))
	address, refusal := fairqueue.ClientID(r.RemoteAddr), ErrToken
	if _, busy := g.waiting.Load(address); busy {
		return nil, ErrTooOften
	}
	if delay := g.wrongTokens.Take(r.Context(), address); delay > 0 {
		refusal = ErrTooOften
		if !g.takeAfter(r.Context(), address, delay) {
			return nil, refusal
		}
	}
	if subtle.ConstantTimeCompare(got[:], want[:]) != 1 {
		return nil, refusal
	}
	g.wrongTokens.Refund(r.Context(), address)
	return AsInstructor(r), nil
}

// AsInstructor marks a request as an instructor's, which [Rooms.Open] does not throttle.
func AsInstructor(r *http.Request) *http.Request {
	return r.WithContext(context.WithValue(r.Context(), instructorKey{}, true))
}

// takeAfter waits for the address's next attempt and reports whether this request got it.
func (g *TokenGate) takeAfter(ctx context.Context, address string, delay time.Duration) bool {
	if _, busy := g.waiting.LoadOrStore(address, true); busy {
		return false
	}
	defer g.waiting.Delete(address)
	<-time.After(delay)
	return g.wrongTokens.Take(ctx, address) == 0
}
