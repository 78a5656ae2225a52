package sqlitestore

import (
	"context"
	"database/sql"
	"errors"
	"time"

	"lockstep/server/classroom/roster"
)

// Rosters returns the part of the store that holds classes and rooms' exercise results.
func (s *Store) Rosters() roster.Store { return rosterStore{s} }

// rosterStore implements [roster.Store] with the roster and roster_row tables. Writes join the
// store's group commit. Reads skip expired rosters and ignore cancellation; see [progressStore.first].
type rosterStore struct{ store *Store }

// purgeRosters deletes expired rosters with their rows, and returns the number of rosters deleted.
func purgeRosters(tx *sql.Tx) (int64, error) {
	result, err := tx.Exec(`DELETE FROM roster_row WHERE roster IN (SELECT id FROM roster WHERE expires <= ?1);
		DELETE FROM roster WHERE expires <= ?1`, time.Now().UnixMilli())
	if err != nil {
		return 0, err
	}
	return result.RowsAffected()
}

// write purges expired rosters and runs change in the next group commit. A refusal, such as
// [roster.ErrFull], is returned to the caller only, whereas an error rolls back the whole batch.
func (s rosterStore) write(ctx context.Context, change func(tx *sql.Tx) (refusal, err error)) error {
	var refusal error
	done := make(chan error, 1)
	s.store.submit(false, func(tx *sql.Tx) error {
		expired, err := purgeRosters(tx)
		if err != nil {
			return err
		}
		if expired > 0 {
			s.store.logHasDeleted = true
		}
		refusal, err = change(tx)
		return err
	}, func(err error) { done <- err })

	select {
	case <-ctx.Done():
		return ctx.Err()
	case err := <-done:
		if err != nil {
			return err
		}
		return refusal
	}
}

// erase runs a deletion and empties the write-ahead log before it returns.
func (s rosterStore) erase(ctx context.Context, query string, args ...any) error {
	return s.write(ctx, func(tx *sql.Tx) (refusal, err error) {
		result, err := tx.Exec(query, args...)
		if err != nil {
			return nil, err
		}
		n, err := result.RowsAffected()
		if n > 0 {
			s.store.logHasDeleted = true
		}
		return nil, err
	})
}

func (s rosterStore) Create(ctx context.Context, r roster.Roster, limit int) error {
	return s.write(ctx, func(tx *sql.Tx) (refusal, err error) {
		var exists bool
		var count int
		const query = "SELECT EXISTS (SELECT 1 FROM roster WHERE id = ?), (SELECT count(*) FROM roster WHERE kind = ?)"
		err = tx.QueryRow(query, r.ID, r.Kind).Scan(&exists, &count)
		switch {
		case err != nil:
			return nil, err
		case exists:
			return roster.ErrConflict, nil
		case count >= limit:
			return roster.ErrFull, nil
		}

		const insert = "INSERT INTO roster VALUES (?, ?, ?, ?, ?)"
		_, err = tx.Exec(insert, r.ID, r.Kind, r.Title, r.KeyHash, r.Expires.UnixMilli())
		return nil, err
	})
}

func (s rosterStore) Get(_ context.Context, id string) (roster.Roster, error) {
	return only(s.rosters("id = ?", id))
}

func (s rosterStore) List(_ context.Context, kind roster.Kind) ([]roster.Roster, error) {
	return s.rosters("kind = ?", kind)
}

// rosters returns the unexpired rosters that match an SQL condition with one parameter.
func (s rosterStore) rosters(condition string, arg any) (list []roster.Roster, err error) {
	query := "SELECT id, kind, title, key_hash, expires FROM roster WHERE " + condition + " AND expires > ?"
	rows, err := s.store.db.Query(query, arg, time.Now().UnixMilli())
	if err != nil {
		return nil, err
	}
	defer rows.Close()

	for rows.Next() {
		var r roster.Roster
		var expires int64
		if err := rows.Scan(&r.ID, &r.Kind, &r.Title, &r.KeyHash, &expires); err != nil {
			return nil, err
		}
		r.Expires = time.UnixMilli(expires)
		list = append(list, r)
	}
	return list, rows.Err()
}

func (s rosterStore) Renew(ctx context.Context, id string, expires time.Time) error {
	return s.write(ctx, func(tx *sql.Tx) (refusal, err error) {
		_, err = tx.Exec("UPDATE roster SET expires = max(expires, ?) WHERE id = ?", expires.UnixMilli(), id)
		return nil, err
	})
}

func (s rosterStore) SetKeyHash(ctx context.Context, id, hash string) error {
	return s.write(ctx, func(tx *sql.Tx) (refusal, err error) {
		result, err := tx.Exec("UPDATE roster SET key_hash = ? WHERE id = ?", hash, id)
		if err != nil {
			return nil, err
		}
		changed, err := result.RowsAffected()
		if changed == 0 {
			return roster.ErrNotFound, err
		}
		return nil, err
	})
}

func (s rosterStore) Delete(ctx context.Context, id string) error {
	return s.erase(ctx, "DELETE FROM roster_row WHERE roster = ?1; DELETE FROM roster WHERE id = ?1", id)
}

// PutRow uses optimistic locking: row.Version must equal the stored version, or be 0 for a new row.
func (s rosterStore) PutRow(ctx context.Context, id string, row roster.Row, limit int) error {
	return s.write(ctx, func(tx *sql.Tx) (refusal, err error) {
		// The query yields no result if the roster is missing, and 0 if only the row is.
		const query = `SELECT ifnull((SELECT version FROM roster_row WHERE roster = ?1 AND id = ?2), 0)
			FROM roster WHERE id = ?1`
		var version int64
		err = tx.QueryRow(query, id, row.ID).Scan(&version)
		switch {
		case errors.Is(err, sql.ErrNoRows):
			return roster.ErrNotFound, nil
		case err != nil:
			return nil, err
		case version != row.Version:
			return roster.ErrConflict, nil
		case version == 0:
			return insertRow(tx, id, row, limit)
		}

		const update = "UPDATE roster_row SET version = version + 1, data = ? WHERE roster = ? AND id = ?"
		_, err = tx.Exec(update, row.Data, id, row.ID)
		return nil, err
	})
}

// insertRow adds a row at version 1, unless its nonempty name is taken or the roster is full.
func insertRow(tx *sql.Tx, id string, row roster.Row, limit int) (refusal, err error) {
	const query = "SELECT count(*), count(*) FILTER (WHERE name = ? AND name != '') FROM roster_row WHERE roster = ?"
	var count, sameName int
	err = tx.QueryRow(query, row.Name, id).Scan(&count, &sameName)
	switch {
	case err != nil:
		return nil, err
	case sameName > 0:
		return roster.ErrNameTaken, nil
	case count >= limit:
		return roster.ErrFull, nil
	}

	_, err = tx.Exec("INSERT INTO roster_row VALUES (?, ?, ?, 1, ?)", id, row.ID, row.Name, row.Data)
	return nil, err
}

func (s rosterStore) Row(_ context.Context, id, rowID string) (roster.Row, error) {
	return only(s.rows("roster.id = ? AND r.id = ?", id, rowID))
}

func (s rosterStore) Rows(_ context.Context, id string) ([]roster.Row, error) {
	return s.rows("roster.id = ?", id)
}

// rows returns the rows of unexpired rosters that match an SQL condition, in which r is the row.
func (s rosterStore) rows(condition string, args ...any) (list []roster.Row, err error) {
	query := "SELECT r.id, name, version, data FROM roster_row r JOIN roster ON roster.id = r.roster" +
		" WHERE " + condition + " AND expires > ?"
	rows, err := s.store.db.Query(query, append(args, time.Now().UnixMilli())...)
	if err != nil {
		return nil, err
	}
	defer rows.Close()

	for rows.Next() {
		var row roster.Row
		if err := rows.Scan(&row.ID, &row.Name, &row.Version, &row.Data); err != nil {
			return nil, err
		}
		list = append(list, row)
	}
	return list, rows.Err()
}

func (s rosterStore) DeleteRow(ctx context.Context, id, rowID string) error {
	return s.erase(ctx, "DELETE FROM roster_row WHERE roster = ? AND id = ?", id, rowID)
}

// only returns the result of a query by primary key.
func only[T any](list []T, err error) (item T, _ error) {
	if err != nil {
		return item, err
	}
	if len(list) == 0 {
		return item, roster.ErrNotFound
	}
	return list[0], nil
}
