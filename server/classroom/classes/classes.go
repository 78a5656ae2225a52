// Package classes manages classes, their learners and the exercise results of rooms:
// credentials, limits, concurrent updates and recovery from a Redis failover.
// Keys and tokens are stored as hashes.
//
// A class is a roster with a row for each learner. A failover can roll back a write that Redis has
// acknowledged, so there are two copies to restore it from: the server's journal, and a signed
// receipt that the learner's browser sends with later requests.
package classes

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"errors"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"lockstep/server/classroom/room"
	"lockstep/server/classroom/roster"
	"lockstep/server/connections/ratelimit"
	"lockstep/server/connections/redisconn"
	"lockstep/server/course/progress"
	"lockstep/sim/invisible"
)

// Limits, which the manual lists.
const (
	MaxLearners = 500
	MaxTitle    = 80 // characters
	MaxNickname = 40
	Retention   = 365 * 24 * time.Hour // after a class's last use

	maxRecordBytes = 64 << 10
)

// A whole school may share one address, so the rates per address allow large bursts.
var (
	createRate   = ratelimit.Rate{Each: 30 * time.Minute, Burst: 20}        // per address
	guessRate    = ratelimit.Rate{Each: 2 * time.Second, Burst: 100}        // per address
	joinRate     = ratelimit.Rate{Each: 10 * time.Second, Burst: 2000}      // new rows per address
	badTokenRate = ratelimit.Rate{Each: 2 * time.Second, Burst: 2000}       // tokens without a row, per address
	writeRate    = ratelimit.Rate{Each: 500 * time.Millisecond, Burst: 200} // per row
)

// Refusal is why a request was refused. Pages show the phrase site.class.error.REFUSAL.
type Refusal string

func (r Refusal) Error() string { return "classes: refused: " + string(r) }

// The refusals.
const (
	BadCode     Refusal = "code"
	BadTitle    Refusal = "title"
	BadNickname Refusal = "nickname"
	BadKey      Refusal = "key"
	NoClass     Refusal = "unknown" // this server does not know the class; another one may
	NoRow       Refusal = "gone"    // the row or its class was deleted
	NameTaken   Refusal = "taken"
	ClassFull   Refusal = "full"
	ServerFull  Refusal = "server-full"
	TooLarge    Refusal = "too-large"
	TooOften    Refusal = "slow"
)

// Service is safe for concurrent use. Several servers can share one store.
type Service struct {
	store                                      roster.Store
	maxClasses                                 int
	creates, guesses, badTokens, joins, writes *ratelimit.Limiter

	// Set by Recover.
	journal    *redisconn.Journal[write]
	receiptKey func() []byte
}

// New returns a service. With a Redis client, which may be nil, servers share rate limits.
func New(store roster.Store, client *redisconn.Client, maxClasses int) *Service {
	return &Service{
		store:      store,
		maxClasses: maxClasses,
		creates:    ratelimit.New(client, "class-create", createRate),
		guesses:    ratelimit.New(client, "class-guess", guessRate),
		badTokens:  ratelimit.New(client, "class-token", badTokenRate),
		joins:      ratelimit.New(client, "class-join", joinRate),
		writes:     ratelimit.New(client, "class-write", writeRate),
	}
}

// Class is a class as its learners may see it.
type Class struct {
	Code    room.Code
	Title   string
	Expires time.Time
}

func classOf(r roster.Roster) Class { return Class{room.Code(r.ID), r.Title, r.Expires} }

// Create creates a class and returns the instructor's key, which newKey makes from its code. The rate
// limit applies to address, which is empty for an instructor who has presented the server's token.
func (s *Service) Create(ctx context.Context, address, title string, newKey func(room.Code) string) (_ Class, key string, _ error) {
	title, ok := cleanText(title, MaxTitle)
	if !ok {
		return Class{}, "", BadTitle
	}
	if address != "" && s.creates.Take(ctx, address) > 0 {
		return Class{}, "", TooOften
	}

	for {
		code, err := room.NewCode(rand.Reader)
		if err != nil {
			return Class{}, "", err
		}
		deleted, err := s.isDeleted(ctx, string(code))
		if err != nil {
			return Class{}, "", err
		}
		if deleted {
			continue
		}

		key = newKey(code)
		r := roster.Roster{
			ID:      string(code),
			Kind:    roster.Class,
			Title:   title,
			KeyHash: progress.HashSecret(key),
			Expires: time.Now().Add(Retention),
		}
		err = s.store.Create(ctx, r, s.maxClasses)
		switch {
		case errors.Is(err, roster.ErrConflict):
			continue // the code is in use
		case errors.Is(err, roster.ErrFull):
			return Class{}, "", ServerFull
		case err != nil:
			return Class{}, "", err
		}
		s.keep(write{roster: r})
		return classOf(r), key, nil
	}
}

// Find returns the class with a code as it was typed. Wrong codes are rate-limited.
func (s *Service) Find(ctx context.Context, address, typed string) (Class, error) {
	r, err := s.find(ctx, address, typed)
	return classOf(r), err
}

func (s *Service) find(ctx context.Context, address, typed string) (r roster.Roster, err error) {
	code, err := room.ParseCode(typed)
	if err != nil {
		return r, BadCode
	}

	// Every lookup counts as a guess, and is refunded unless the code is unknown.
	if s.guesses.Take(ctx, address) > 0 {
		return r, TooOften
	}
	r, err = s.store.Get(ctx, string(code))
	if errors.Is(err, roster.ErrNotFound) {
		return r, NoClass
	}
	s.guesses.Refund(ctx, address)
	return r, err
}

// Managed is a class that was opened with its instructor's key.
type Managed struct {
	Class
	roster  roster.Roster
	service *Service
}

// Manage opens a class for its instructor. It needs no rate limit, because an unknown
// code and a wrong key give the same error.
func (s *Service) Manage(ctx context.Context, code room.Code, key string) (*Managed, error) {
	r, err := s.store.Get(ctx, string(code))
	if err != nil && !errors.Is(err, roster.ErrNotFound) {
		return nil, err
	}
	if subtle.ConstantTimeCompare([]byte(progress.HashSecret(key)), []byte(r.KeyHash)) != 1 {
		return nil, BadKey
	}
	return &Managed{classOf(r), r, s}, nil
}

// ReplaceKey gives a class a new instructor key, and so revokes the old one. The key is random, because one
// that a browser derives could be the very key to revoke.
func (s *Service) ReplaceKey(ctx context.Context, code room.Code) (string, error) {
	key, err := room.NewKey(rand.Reader)
	if err != nil {
		return "", err
	}

	err = s.store.SetKeyHash(ctx, string(code), progress.HashSecret(string(key)))
	if errors.Is(err, roster.ErrNotFound) {
		return "", NoClass
	}
	return string(key), err
}

// Learners returns the class's learners, sorted by nickname, and extends the class's life.
func (m *Managed) Learners(ctx context.Context) ([]Learner, error) {
	m.renew(ctx)
	return readLearners(ctx, m.service.store, m.roster.ID)
}

// Remove erases a learner's row, if it exists.
func (m *Managed) Remove(ctx context.Context, learnerID string) error {
	if len(learnerID) != hex.EncodedLen(sha256.Size) {
		return nil
	}
	if m.service.writes.Take(ctx, m.roster.ID) > 0 { // each removal takes a place in the journal
		return TooOften
	}
	return m.service.erase(ctx, write{roster: m.roster, rowID: learnerID, erased: true})
}

// Delete erases the class and all its rows.
func (m *Managed) Delete(ctx context.Context) error {
	return m.service.erase(ctx, write{roster: m.roster, erased: true})
}

// erase applies an erasure to the store, and adds it to the journal.
func (s *Service) erase(ctx context.Context, w write) error {
	_, err := s.restore(ctx, w)
	if err == nil {
		s.keep(w)
	}
	return err
}

// cleanText composes accents (NFC) and collapses whitespace and invisible characters into single
// spaces. It reports whether the result is visible and has at most limit characters.
func cleanText(text string, limit int) (string, bool) {
	blank := func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) || invisible.Is(r) || isFiller(r) }
	text = norm.NFC.String(strings.ToValidUTF8(text, ""))
	text = strings.Join(strings.FieldsFunc(text, blank), " ")
	return text, strings.ContainsFunc(text, isVisible) && utf8.RuneCountInString(text) <= limit
}
