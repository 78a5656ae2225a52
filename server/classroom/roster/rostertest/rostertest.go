// Package rostertest is the contract test of [roster.Store].
package rostertest

import (
	"errors"
	"fmt"
	"reflect"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"lockstep/server/classroom/roster"
)

// Run tests a store that has no rosters yet.
func Run(t *testing.T, s roster.Store) {
	t.Run("rosters", func(t *testing.T) { testRosters(t, s) })
	t.Run("rows", func(t *testing.T) { testRows(t, s) })
	t.Run("races", func(t *testing.T) { testRaces(t, s) })
	t.Run("renewal", func(t *testing.T) { testRenewal(t, s) })
	t.Run("keys", func(t *testing.T) { testKeys(t, s) })
	t.Run("expiry", func(t *testing.T) { testExpiry(t, s) })
}

const noLimit = 1000

func class(id string) roster.Roster {
	expires := time.UnixMilli(time.Now().Add(time.Hour).UnixMilli())
	return roster.Roster{ID: id, Kind: roster.Class, Title: "分布式 101", KeyHash: "hash", Expires: expires}
}

func want(t *testing.T, err, expected error) {
	t.Helper()
	if !errors.Is(err, expected) {
		t.Fatalf("error = %v, want %v", err, expected)
	}
}

func wantRows(t *testing.T, s roster.Store, id string, n int) {
	t.Helper()
	if rows, err := s.Rows(t.Context(), id); err != nil || len(rows) != n {
		t.Fatalf("%s has %d rows (%v), want %d", id, len(rows), err, n)
	}
}

func testRosters(t *testing.T, s roster.Store) {
	ctx, first, room := t.Context(), class("first"), class("room")
	room.Kind = roster.Room
	_, err := s.Get(ctx, first.ID)
	want(t, err, roster.ErrNotFound)
	want(t, s.Create(ctx, first, 1), nil)
	want(t, s.Create(ctx, first, 1), roster.ErrConflict)
	want(t, s.Create(ctx, class("second"), 1), roster.ErrFull)
	want(t, s.Create(ctx, room, 1), nil)

	got, err := s.Get(ctx, first.ID)
	if err != nil || !got.Expires.Equal(first.Expires) {
		t.Fatalf("Get = %v, %v", got, err)
	}
	got.Expires = first.Expires
	if got != first {
		t.Errorf("Get = %v, want %v", got, first)
	}
	if list, err := s.List(ctx, roster.Class); err != nil || len(list) != 1 || list[0].ID != first.ID {
		t.Errorf("List = %v, %v", list, err)
	}

	want(t, s.PutRow(ctx, first.ID, roster.Row{ID: "a", Data: []byte("a")}, 1), nil)
	want(t, s.Delete(ctx, first.ID), nil)
	want(t, s.Delete(ctx, first.ID), nil)
	want(t, s.PutRow(ctx, first.ID, roster.Row{ID: "b", Data: []byte("b")}, 2), roster.ErrNotFound)
	want(t, s.Create(ctx, first, 1), nil)
	wantRows(t, s, first.ID, 0)
}

func testRows(t *testing.T, s roster.Store) {
	ctx, id := t.Context(), "rows"
	put := func(rowID, name string, version int64) error {
		return s.PutRow(ctx, id, roster.Row{ID: rowID, Name: name, Version: version, Data: fmt.Append(nil, rowID, version)}, 3)
	}
	want(t, s.Create(ctx, class(id), noLimit), nil)
	want(t, put("a", "mei", 0), nil)
	want(t, put("a", "mei", 0), roster.ErrConflict)
	want(t, put("b", "mei", 0), roster.ErrNameTaken)
	want(t, put("b", "", 0), nil)
	want(t, put("c", "", 0), nil)
	want(t, put("d", "ali", 0), roster.ErrFull)
	want(t, put("a", "mei", 1), nil) // a full roster still accepts updates
	want(t, put("a", "mei", 1), roster.ErrConflict)
	expected := roster.Row{ID: "a", Name: "mei", Version: 2, Data: []byte("a1")}
	if got, err := s.Row(ctx, id, "a"); err != nil || !reflect.DeepEqual(got, expected) {
		t.Errorf("Row = %v, %v, want %v", got, err, expected)
	}
	wantRows(t, s, id, 3)

	want(t, s.DeleteRow(ctx, id, "a"), nil)
	want(t, s.DeleteRow(ctx, id, "a"), nil)
	want(t, s.DeleteRow(ctx, "missing", "a"), nil)
	_, err := s.Row(ctx, id, "a")
	want(t, err, roster.ErrNotFound)
	want(t, put("a", "mei", 2), roster.ErrConflict) // a late write does not bring the row back
	want(t, put("d", "mei", 0), nil)
	want(t, put("e", "", 0), roster.ErrFull)
}

func testRaces(t *testing.T, s roster.Store) {
	ctx, id := t.Context(), "races"
	want(t, s.Create(ctx, class(id), noLimit), nil)
	winners := func(row func(i string) roster.Row) int32 {
		var won atomic.Int32
		var group sync.WaitGroup
		for i := range 12 {
			group.Go(func() {
				r := row(fmt.Sprint(i))
				r.Data = []byte("data")
				if s.PutRow(ctx, id, r, 5) == nil {
					won.Add(1)
				}
			})
		}
		group.Wait()
		return won.Load()
	}
	got := []int32{
		winners(func(i string) roster.Row { return roster.Row{ID: "named" + i, Name: "same"} }),
		winners(func(string) roster.Row { return roster.Row{ID: "shared"} }),
		winners(func(string) roster.Row { return roster.Row{ID: "shared", Version: 1} }),
		winners(func(i string) roster.Row { return roster.Row{ID: i} }),
	}
	if expected := []int32{1, 1, 1, 3}; !reflect.DeepEqual(got, expected) {
		t.Errorf("winners of a name, a row, a version and the free places = %v, want %v", got, expected)
	}
}

func testRenewal(t *testing.T, s roster.Store) {
	ctx, r := t.Context(), class("renewed")
	later := r.Expires.Add(time.Hour)
	want(t, s.Create(ctx, r, noLimit), nil)
	want(t, s.PutRow(ctx, r.ID, roster.Row{ID: "a", Data: []byte("a")}, 1), nil)

	want(t, s.Renew(ctx, r.ID, later), nil)
	want(t, s.Renew(ctx, r.ID, r.Expires), nil) // an earlier time changes nothing
	got, err := s.Get(ctx, r.ID)
	want(t, err, nil)
	if !got.Expires.Equal(later) {
		t.Errorf("the roster expires at %v, want %v", got.Expires, later)
	}
	wantRows(t, s, r.ID, 1)

	want(t, s.Renew(ctx, "missing", later), nil)
	_, err = s.Get(ctx, "missing")
	want(t, err, roster.ErrNotFound)
}

func testExpiry(t *testing.T, s roster.Store) {
	ctx, brief := t.Context(), class("brief")
	before, err := s.List(ctx, roster.Class)
	want(t, err, nil)
	brief.Expires = time.Now().Add(time.Second)
	want(t, s.Create(ctx, brief, noLimit), nil)
	if err := s.PutRow(ctx, brief.ID, roster.Row{ID: "a", Data: []byte("a")}, 1); err != nil && time.Now().Before(brief.Expires) {
		t.Fatal(err)
	}
	time.Sleep(time.Until(brief.Expires) + 5*time.Millisecond)

	_, err = s.Get(ctx, brief.ID)
	want(t, err, roster.ErrNotFound)
	_, err = s.Row(ctx, brief.ID, "a")
	want(t, err, roster.ErrNotFound)
	wantRows(t, s, brief.ID, 0)
	want(t, s.Create(ctx, class(brief.ID), len(before)+1), nil) // its ID is free, and it no longer counts towards the limit
	wantRows(t, s, brief.ID, 0)
}

// testKeys replaces a key while the roster is renewed, and expects both changes.
func testKeys(t *testing.T, s roster.Store) {
	ctx := t.Context()
	r := class("keys")
	want(t, s.SetKeyHash(ctx, r.ID, "new"), roster.ErrNotFound)
	want(t, s.Create(ctx, r, noLimit), nil)
	want(t, s.PutRow(ctx, r.ID, roster.Row{ID: "a", Data: []byte("a")}, 1), nil)

	later := r.Expires.Add(time.Hour)
	renewed := make(chan error, 1)
	go func() { renewed <- s.Renew(ctx, r.ID, later) }()
	want(t, s.SetKeyHash(ctx, r.ID, "new"), nil)
	want(t, <-renewed, nil)

	got, err := s.Get(ctx, r.ID)
	want(t, err, nil)
	if got.KeyHash != "new" {
		t.Errorf("the hash is %q, want the new one", got.KeyHash)
	}
	if !got.Expires.Equal(later) {
		t.Errorf("the roster expires at %v, want %v", got.Expires, later)
	}
	wantRows(t, s, r.ID, 1)
	want(t, s.Delete(ctx, r.ID), nil)
}
