// Package roster defines how classes, and the exercise results of rooms, are stored.
// Packages sqlitestore (SQLite) and redisstore implement it.
package roster

import (
	"context"
	"errors"
	"time"
)

// Errors that a [Store] returns.
var (
	ErrNotFound  = errors.New("roster: not found")
	ErrConflict  = errors.New("roster: conflicting write")
	ErrFull      = errors.New("roster: limit reached")
	ErrNameTaken = errors.New("roster: name is in use")
)

// Kind says what a roster belongs to. Each kind has its own limit.
type Kind string

// The kinds of roster.
const (
	Class Kind = "class"
	Room  Kind = "room"

	Marker Kind = "marker" // records that a class, or rows of a class, were erased
)

// DeletedID names the marker of a deleted class.
func DeletedID(class string) string { return "deleted-" + class }

// Roster is a group of learners. Only its expiry and its key change after it is created.
type Roster struct {
	ID      string    `json:"id"`
	Kind    Kind      `json:"kind"`
	Title   string    `json:"title"`
	KeyHash string    `json:"keyHash"` // the hash of the instructor's key
	Expires time.Time `json:"expires"` // stored to the millisecond
}

// Row is one learner's entry in a roster.
type Row struct {
	ID      string
	Name    string // unique within the roster, unless empty; set when the row is added
	Version int64  // 0 until it is first stored
	Data    []byte
}

// Store holds rosters and their rows. It is safe for concurrent use, and a write returns
// only once it is committed. An expired roster and its rows count as absent.
type Store interface {
	// Create adds a roster. It returns ErrConflict if the ID is in use, and ErrFull if
	// there are already limit rosters of its kind.
	Create(ctx context.Context, r Roster, limit int) error
	// Get returns a roster, or ErrNotFound.
	Get(ctx context.Context, id string) (Roster, error)
	// List returns the rosters of a kind, in any order.
	List(ctx context.Context, kind Kind) ([]Roster, error)
	// Renew postpones the expiry of a roster and its rows, if it exists and would expire earlier.
	Renew(ctx context.Context, id string, expires time.Time) error
	// SetKeyHash replaces the hash of a roster's key, or returns ErrNotFound.
	SetKeyHash(ctx context.Context, id, hash string) error
	// Delete erases a roster and its rows, if it exists.
	Delete(ctx context.Context, id string) error

	// PutRow stores row as version row.Version+1 if the stored version is row.Version
	// (0 for none), and returns ErrConflict otherwise. It returns ErrNotFound without the
	// roster. Adding a row can also fail with ErrNameTaken, or with ErrFull if the roster
	// already has limit rows.
	PutRow(ctx context.Context, id string, row Row, limit int) error
	// Row returns a row, or ErrNotFound.
	Row(ctx context.Context, id, rowID string) (Row, error)
	// Rows returns a roster's rows, in any order.
	Rows(ctx context.Context, id string) ([]Row, error)
	// DeleteRow erases a row, if it exists, and frees its name.
	DeleteRow(ctx context.Context, id, rowID string) error
}
