package sqlitestore

import (
	"database/sql"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"lockstep/server/connections/errno"
)

// Exists reports whether dir holds a database, or might: it is false only if the file
// is known to be absent.
func Exists(dir string) bool {
	_, err := os.Lstat(filepath.Join(dir, fileName))
	return !errors.Is(err, fs.ErrNotExist) && !errno.Is(err, syscall.ENOTDIR)
}

// IsNew reports whether [Open] would start a new database in dir, as it also does in an empty file.
func IsNew(dir string) bool {
	info, err := os.Stat(filepath.Join(dir, fileName))
	return err != nil || info.Size() == 0
}

// HasData reports whether the database in dir holds a class, a room or a profile, or might: one that
// cannot be read counts. It creates and changes no file, and works while a server is running.
func HasData(dir string) bool {
	if !Exists(dir) {
		return false
	}
	found, err := findData(dir)
	return found || err != nil
}

// dataQueries select what a user would miss, by table. Older schemas lack some of the tables.
var dataQueries = map[string]string{
	"room":    "SELECT 1 FROM room",
	"profile": "SELECT 1 FROM profile WHERE expires > :now",
	"roster":  "SELECT 1 FROM roster WHERE kind = 'class' AND expires > :now",
}

func findData(dir string) (bool, error) {
	// Even a read-only connection would create the write-ahead log and its index. Without a log,
	// the database's file is complete, so SQLite's immutable mode misses nothing.
	options := "?mode=ro&readonly_shm=1&_pragma=busy_timeout(5000)"
	if _, err := os.Lstat(filepath.Join(dir, walName)); errors.Is(err, fs.ErrNotExist) {
		options = "?mode=ro&immutable=1"
	}
	db, err := sql.Open("sqlite", fileURI(filepath.Join(dir, fileName))+options)
	if err != nil {
		return false, err
	}
	defer db.Close()

	now := sql.Named("now", time.Now().UnixMilli())
	for table, query := range dataQueries {
		exists, err := hasTable(db, table)
		if err != nil {
			return false, err
		}
		if !exists {
			continue
		}

		var hasRows bool
		if err := db.QueryRow("SELECT EXISTS ("+query+")", now).Scan(&hasRows); err != nil {
			return false, err
		}
		if hasRows {
			return true, nil
		}
	}
	return false, nil
}

func hasTable(db *sql.DB, name string) (exists bool, err error) {
	err = db.QueryRow("SELECT EXISTS (SELECT 1 FROM sqlite_master WHERE name = ?)", name).Scan(&exists)
	return exists, err
}
