package sqlitestore

import (
	"context"
	"database/sql"
	"fmt"
	"path/filepath"
)

// EachLearner calls visit with the data of each row of each class in dir. A server may be running.
func EachLearner(ctx context.Context, dir string, visit func(data []byte) error) error {
	const query = `SELECT data FROM roster_row JOIN roster ON roster.id = roster_row.roster
		WHERE kind = 'class' AND expires > 1000 * unixepoch()`
	db, err := openBesideServer(ctx, dir)
	if err != nil {
		return err
	}
	defer db.Close()

	err = readTable(ctx, db, "roster", query, func(rows *sql.Rows) error {
		var data []byte
		if err := rows.Scan(&data); err != nil {
			return err
		}
		return visit(data)
	})
	if err != nil {
		return explain(filepath.Join(dir, fileName), err)
	}
	return nil
}

// CheckRooms returns an error if the state of a room in dir cannot be read. A server may be running.
func CheckRooms(ctx context.Context, dir string) error {
	db, err := openBesideServer(ctx, dir)
	if err != nil {
		return err
	}
	defer db.Close()

	return readTable(ctx, db, "room", "SELECT state FROM room", func(rows *sql.Rows) error {
		var state []byte
		if err := rows.Scan(&state); err != nil {
			return err
		}
		_, err := decodeState(state)
		return err
	})
}

// readTable calls scan for each row of a query. The database may not have been migrated, so a missing
// table counts as an empty one.
func readTable(ctx context.Context, db *sql.DB, table, query string, scan func(*sql.Rows) error) error {
	exists, err := hasTable(db, table)
	if err != nil || !exists {
		return err
	}

	rows, err := db.QueryContext(ctx, query)
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		if err := scan(rows); err != nil {
			return err
		}
	}
	return rows.Err()
}

// openBesideServer opens the database in dir without the folder's lock, which a server may hold.
func openBesideServer(ctx context.Context, dir string) (*sql.DB, error) {
	path := filepath.Join(dir, fileName)
	// Unlike mode=ro, mode=rw removes the -wal and -shm files if no server is running.
	db, err := sql.Open("sqlite", fileURI(path)+"?mode=rw&_pragma=busy_timeout(5000)&"+durable)
	if err != nil {
		return nil, explain(path, err)
	}

	var id int
	err = db.QueryRowContext(ctx, "PRAGMA application_id").Scan(&id)
	if err == nil && id != applicationID {
		err = errForeign
	}
	if err == nil {
		return db, nil
	}

	db.Close()
	if isReadOnly(err) { // SQLite's immutable mode could read it, but would miss the write-ahead log
		return nil, fmt.Errorf("cannot open %s: %w. A backup needs write access to the folder and its files. Run it as their owner, or stop the server, copy the whole folder to a writable place and back up the copy", path, err)
	}
	return nil, explain(path, err)
}
