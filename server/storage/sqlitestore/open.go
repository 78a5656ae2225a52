package sqlitestore

import (
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"time"

	"modernc.org/sqlite"
	sqlite3 "modernc.org/sqlite/lib"

	"lockstep/server/classroom/room"
)

// fileName is the name of the database in the data folder.
const fileName = "lockstep.db"

// applicationID marks a SQLite file as Lockstep's. It is "Lock" in ASCII.
const applicationID = 0x4c6f636b

// migrations[i] upgrades the schema from version i to i+1. People and votes have their own
// tables, because a room has thousands and they are written one at a time.
var migrations = []string{`
CREATE TABLE room (code TEXT PRIMARY KEY, state BLOB NOT NULL) WITHOUT ROWID;
CREATE TABLE person (code TEXT, name BLOB, number INTEGER NOT NULL, PRIMARY KEY (code, name)) WITHOUT ROWID;
CREATE TABLE vote (code TEXT, poll TEXT, round INTEGER, person INTEGER, choice INTEGER NOT NULL, PRIMARY KEY (code, poll, round, person)) WITHOUT ROWID;
`, `
-- Lets ended rooms expire without decoding their state. used is in Unix milliseconds.
ALTER TABLE room ADD COLUMN used INTEGER NOT NULL DEFAULT 0;
ALTER TABLE room ADD COLUMN ended INTEGER NOT NULL DEFAULT 0;
UPDATE room SET
  used = ifnull(CAST(1000 * unixepoch(json_extract(CAST(state AS TEXT), '$.used'), 'subsec') AS INTEGER), 0),
  ended = ifnull(json_extract(CAST(state AS TEXT), '$.ended'), 0)
  WHERE json_valid(CAST(state AS TEXT));
`, `
CREATE TABLE scenario (id TEXT, edition INTEGER, snapshot TEXT NOT NULL, PRIMARY KEY (id, edition));
CREATE TABLE probe (id INTEGER PRIMARY KEY, filler BLOB);
`, `
-- Synced progress. Expiry times are Unix milliseconds.
CREATE TABLE profile (id TEXT PRIMARY KEY, version INTEGER NOT NULL, expires INTEGER NOT NULL, data BLOB NOT NULL);
CREATE INDEX profile_expires ON profile (expires);
CREATE TABLE pairing (hash TEXT PRIMARY KEY, profile TEXT NOT NULL, expires INTEGER NOT NULL) WITHOUT ROWID;
CREATE INDEX pairing_expires ON pairing (expires);
`, `
-- Classes, and the exercise results of rooms.
CREATE TABLE roster (id TEXT PRIMARY KEY, kind TEXT NOT NULL, title TEXT NOT NULL, key_hash TEXT NOT NULL, expires INTEGER NOT NULL) WITHOUT ROWID;
CREATE INDEX roster_expires ON roster (expires);
CREATE TABLE roster_row (roster TEXT, id TEXT, name TEXT NOT NULL, version INTEGER NOT NULL, data BLOB NOT NULL, PRIMARY KEY (roster, id));
`, `
-- Each has at most one row.
CREATE TABLE secret (id INTEGER PRIMARY KEY CHECK (id = 1), value TEXT NOT NULL);
CREATE TABLE lessons_folder (id INTEGER PRIMARY KEY CHECK (id = 1), path TEXT NOT NULL, in_use INTEGER NOT NULL);
`}

// lockTimeout is how long a starting server waits for its predecessor to release the folder.
const lockTimeout = 2 * time.Second

// retryDelay is the time until a failed write is retried.
const retryDelay = time.Second

// Open opens the store in dir, creating the folder if necessary. If dir is empty, the store is
// in memory.
func Open(dir string) (*Store, error) { return openWithTimeout(dir, lockTimeout) }

func openWithTimeout(dir string, timeout time.Duration) (_ *Store, err error) {
	unlock := func() {}
	uri := "file::memory:"
	path := "memory"
	if dir != "" {
		path = filepath.Join(dir, fileName)
		if err := createPrivateFile(dir, path); err != nil {
			return nil, fmt.Errorf("cannot store rooms in %s: %w. %s", dir, err, permissionAdvice())
		}
		unlock, err = lockFolder(dir, timeout)
		if err != nil {
			return nil, explain(path, err)
		}
		uri = fileURI(path)
	}
	defer func() {
		if err != nil {
			unlock()
		}
	}()

	c := &connector{uri: uri, timeout: timeout}
	s := &Store{
		db:            sql.OpenDB(c),
		connector:     c,
		unlock:        unlock,
		path:          path,
		wake:          make(chan struct{}, 1),
		retryDelay:    retryDelay,
		saves:         make(map[room.Code]*pendingSave),
		writerDone:    make(chan struct{}),
		logHasDeleted: true, // the last server may have crashed just after a deletion
	}
	s.db.SetMaxOpenConns(1)

	err = prepare(s.db)
	if IsDiskFull(err) {
		err = s.openForReading(err)
	}
	if err != nil {
		s.db.Close()
		return nil, explain(path, err)
	}
	go s.run()
	return s, nil
}

func fileURI(path string) string {
	return (&url.URL{Scheme: "file", Opaque: (&url.URL{Path: path}).EscapedPath()}).String()
}

// createPrivateFile creates a missing file with mode 0600. SQLite would make it
// world-readable.
func createPrivateFile(dir, path string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	f, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return err
	}
	return f.Close()
}

// Reasons why a file is not a usable store. explain adds the path and the remedy.
var (
	errForeign = errors.New("it belongs to another application")
	errNewer   = errors.New("it was written by a newer Lockstep")
	errDamaged = errors.New("integrity check failed")
)

// checkSchema returns the schema version of a database, or an error if it is not a sound store.
func checkSchema(tx *sql.Tx) (version int, err error) {
	var id, tables int
	if err := tx.QueryRow("PRAGMA application_id").Scan(&id); err != nil {
		return 0, err
	}
	if err := tx.QueryRow("PRAGMA user_version").Scan(&version); err != nil {
		return 0, err
	}
	if err := tx.QueryRow("SELECT count(*) FROM sqlite_master").Scan(&tables); err != nil {
		return 0, err
	}

	blank := id == 0 && version == 0 && tables == 0
	switch {
	case id != applicationID && !blank:
		return 0, errForeign
	case version > len(migrations):
		return 0, errNewer
	}

	var result string
	if err := tx.QueryRow("PRAGMA quick_check(1)").Scan(&result); err != nil {
		return 0, err
	}
	if result != "ok" {
		return 0, fmt.Errorf("%w (%s)", errDamaged, result)
	}
	return version, nil
}

// prepare creates or migrates the tables. It leaves a file that is not a store unchanged.
func prepare(db *sql.DB) error {
	tx, err := db.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback()

	version, err := checkSchema(tx)
	if err != nil {
		return err
	}
	for _, migration := range migrations[version:] {
		if _, err := tx.Exec(migration); err != nil {
			return err
		}
	}

	// Written even if unchanged, so that an unwritable database fails at start-up.
	stamp := fmt.Sprintf("PRAGMA application_id = %d; PRAGMA user_version = %d", applicationID, len(migrations))
	if _, err := tx.Exec(stamp); err != nil {
		return err
	}
	// This query reads no rows, but fails if one of its tables or columns is missing.
	const checkColumns = "SELECT room.used, room.ended, person.number, vote.choice FROM room, person, vote LIMIT 0"
	if _, err := tx.Exec(checkColumns); err != nil {
		return err
	}

	if _, err := purgeProgress(tx); err != nil {
		return err
	}
	if _, err := purgeRosters(tx); err != nil {
		return err
	}
	if err := tx.Commit(); err != nil {
		return err
	}
	_, err = db.Exec("PRAGMA journal_mode = WAL") // WAL mode needs only one fsync per commit
	return err
}

// explain wraps an error with the file's path and advice for the operator.
func explain(path string, err error) error {
	code := resultCode(err)
	switch {
	case errors.Is(err, errNewer):
		return fmt.Errorf("%s: %w. Upgrade Lockstep, or restore a backup made before the upgrade", path, err)
	case errors.Is(err, errForeign), code == sqlite3.SQLITE_NOTADB:
		return fmt.Errorf("%s is not a Lockstep database: %w. Choose another folder, or move the file", path, err)
	case errors.Is(err, errDamaged), code == sqlite3.SQLITE_CORRUPT, code == sqlite3.SQLITE_ERROR: // SQLITE_ERROR means an unexpected schema
		return fmt.Errorf("%s is damaged: %w. Restore a backup, or move the file aside to start with no rooms", path, err)
	case errors.Is(err, errFolderInUse):
		return fmt.Errorf("%s is in use by another Lockstep server. Stop it, or choose another folder with --data or LOCKSTEP_DATA", path)
	case code == sqlite3.SQLITE_BUSY, code == sqlite3.SQLITE_LOCKED:
		return fmt.Errorf("another program has locked %s. Wait until it has finished, or stop it", path)
	case IsDiskFull(err):
		return fmt.Errorf("%s cannot be written: %w. Is the disk full?", path, err)
	case isReadOnly(err), errors.Is(err, fs.ErrPermission):
		return fmt.Errorf("%s cannot be written: %w. %s", path, err, permissionAdvice())
	}
	return fmt.Errorf("%s: %w", path, err)
}

func permissionAdvice() string {
	return "Check the owner and permissions: " + DescribeAccount() + " must be able to write to the folder and its files"
}

// resultCode returns the primary result code of a SQLite error, such as SQLITE_BUSY, or 0 for any
// other error.
func resultCode(err error) int {
	sqliteErr, ok := errors.AsType[*sqlite.Error](err)
	if !ok {
		return 0
	}
	return sqliteErr.Code() & 0xff // the higher bits hold the extended code
}

// isReadOnly reports whether SQLite lacks write access to the database or its folder.
func isReadOnly(err error) bool {
	code := resultCode(err)
	return code == sqlite3.SQLITE_READONLY || code == sqlite3.SQLITE_CANTOPEN || code == sqlite3.SQLITE_PERM
}
