package sqlitestore

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"syscall"

	"lockstep/server/connections/errno"
)

// Backup copies the database in dir to a new file, consistently even while a server is
// writing. The file appears only once it is complete. If it already exists, the error
// wraps [fs.ErrExist].
func Backup(ctx context.Context, dir, file string) error {
	if _, err := os.Lstat(file); err == nil {
		return fmt.Errorf("%s: %w", file, fs.ErrExist)
	}
	db, err := openBesideServer(ctx, dir)
	if err != nil {
		return err
	}
	defer db.Close()

	if err := copyTo(ctx, db, file); err != nil {
		return fmt.Errorf("cannot back up to %s: %w", file, err)
	}
	return nil
}

// RememberedLessons returns what [Store.RememberLessons] has recorded in dir. A server may be running.
func RememberedLessons(ctx context.Context, dir string) (folder LessonsFolder, err error) {
	err = readBesideServer(ctx, dir, "lessons_folder", "SELECT path, in_use FROM lessons_folder", func(rows *sql.Rows) error {
		return rows.Scan(&folder.Path, &folder.InUse)
	})
	return folder, err
}

// EachLearner calls visit with the data of each row of each class in dir. A server may be running.
func EachLearner(ctx context.Context, dir string, visit func(data []byte) error) error {
	const query = `SELECT data FROM roster_row JOIN roster ON roster.id = roster_row.roster
		WHERE kind = 'class' AND expires > 1000 * unixepoch()`
	return readBesideServer(ctx, dir, "roster", query, func(rows *sql.Rows) error {
		var data []byte
		if err := rows.Scan(&data); err != nil {
			return err
		}
		return visit(data)
	})
}

// readBesideServer calls scan for each row of a query. It does not migrate the database, so it finds no rows
// in a schema that is older than the table.
func readBesideServer(ctx context.Context, dir, table, query string, scan func(*sql.Rows) error) error {
	db, err := openBesideServer(ctx, dir)
	if err != nil {
		return err
	}
	defer db.Close()

	if err := readTable(ctx, db, table, query, scan); err != nil {
		return explain(filepath.Join(dir, fileName), err)
	}
	return nil
}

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

func copyTo(ctx context.Context, db *sql.DB, file string) error {
	temp, err := os.CreateTemp(filepath.Dir(file), ".lockstep-backup-*")
	if err != nil {
		return err
	}
	defer os.Remove(temp.Name())
	_, err = db.ExecContext(ctx, "VACUUM INTO ?", fileURI(temp.Name()))
	if err := errors.Join(err, temp.Sync(), temp.Close()); err != nil {
		return err
	}
	if err := os.Rename(temp.Name(), file); err != nil {
		return err
	}
	return syncDir(filepath.Dir(file))
}

// syncDir flushes a directory's entries to disk, so that they survive a power cut, on systems
// that support it.
var syncDir = func(path string) error {
	if runtime.GOOS == "windows" {
		return nil
	}
	dir, err := os.Open(path)
	if errors.Is(err, fs.ErrPermission) { // a write-only folder cannot be opened for syncing
		return nil
	} else if err != nil {
		return err
	}
	defer dir.Close()
	if err := dir.Sync(); !errors.Is(err, errors.ErrUnsupported) && !errno.Is(err, syscall.EINVAL) {
		return err
	}
	return nil
}
