package sqlitestore

import (
	"database/sql"

	"lockstep/server/runs/editions"
)

// SyncEditions stores the scenario editions that the archive lacks, then adds every
// stored edition to it. Rooms and links therefore outlive edits to the user's files.
// Call it before serving.
func (s *Store) SyncEditions(archive *editions.Archive) error {
	missing := archive.Missing()
	insert := func(tx *sql.Tx) error {
		for _, e := range missing {
			if _, err := tx.Exec("INSERT INTO scenario VALUES (?, ?, ?) ON CONFLICT DO NOTHING", e.ID, e.Edition, e.Snapshot); err != nil {
				return err
			}
		}
		return nil
	}
	if err := s.transactOrRetry(insert); err != nil {
		return err
	}
	stored, err := s.Editions()
	archive.Add(stored...)
	return err
}

// Editions returns the stored scenario editions.
func (s *Store) Editions() (list []editions.Entry, err error) {
	err = s.transact(func(tx *sql.Tx) error {
		l := loader{tx: tx}
		return l.each("SELECT id, edition, snapshot FROM scenario", func(rows *sql.Rows) error {
			var e editions.Entry
			if err := rows.Scan(&e.ID, &e.Edition, &e.Snapshot); err != nil {
				return err
			}
			list = append(list, e)
			return nil
		})
	})
	return list, err
}
