package sqlitestore

import (
	"crypto/rand"
	"database/sql"
	"errors"
)

// Secret returns a random value that outlives restarts, for signing cookies. Call it once, before serving.
func (s *Store) Secret() ([]byte, error) {
	var secret string
	err := s.db.QueryRow("SELECT value FROM secret").Scan(&secret)
	if err == nil {
		return []byte(secret), nil
	}
	if !errors.Is(err, sql.ErrNoRows) {
		return nil, explain(s.path, err)
	}

	secret = rand.Text()
	return []byte(secret), s.transactOrRetry(func(tx *sql.Tx) error {
		_, err := tx.Exec("REPLACE INTO secret VALUES (1, ?)", secret)
		return err
	})
}

// A LessonsFolder is the last folder of lessons that a server was given in place of its data folder's.
type LessonsFolder struct {
	Path  string // absolute; empty if no server was given one
	InUse bool   // the latest server was given it too
}

// RememberLessons records a starting server's folder of lessons, for backups. An empty path keeps the earlier
// folder, whose talks the classes may still need, and marks it as unused.
func (s *Store) RememberLessons(path string) error {
	return s.transactOrRetry(func(tx *sql.Tx) (err error) {
		if path == "" {
			_, err = tx.Exec("UPDATE lessons_folder SET in_use = 0 WHERE in_use")
		} else {
			_, err = tx.Exec("REPLACE INTO lessons_folder VALUES (1, ?, 1)", path)
		}
		return err
	})
}
