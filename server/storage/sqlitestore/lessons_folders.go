package sqlitestore

import (
	"context"
	"database/sql"
	"path/filepath"
	"slices"
)

// LessonsFolders are the folders of lessons that servers were given in place of their data folder's. Backups
// need them. The paths are absolute.
type LessonsFolders struct {
	All   []string // sorted
	InUse string   // the one that the latest server was given, or ""
}

// The table lessons_folder has only the folder that was given last, and named_folder has them all. The second
// is created on demand instead of by a migration, so that every release with schema 6 opens the database.
const createNamedFolder = `CREATE TABLE IF NOT EXISTS named_folder (path TEXT PRIMARY KEY);
	INSERT OR IGNORE INTO named_folder SELECT path FROM lessons_folder`

// RememberLessons records a starting server's folder of lessons, which is "" if it reads its data folder's.
// It keeps the earlier folders, whose talks the classes may still need.
func (s *Store) RememberLessons(path string) error {
	folders, err := readLessonsFolders(context.Background(), s.db)
	if err != nil {
		return explain(s.path, err)
	}
	if path == "" && len(folders.All) == 0 {
		return nil
	}

	return s.transactOrRetry(func(tx *sql.Tx) error {
		if _, err := tx.Exec(createNamedFolder); err != nil {
			return err
		}
		if path == "" {
			_, err := tx.Exec("UPDATE lessons_folder SET in_use = 0")
			return err
		}
		_, err := tx.Exec("REPLACE INTO lessons_folder VALUES (1, ?1, 1); REPLACE INTO named_folder VALUES (?1)", path)
		return err
	})
}

// ForgetLessons removes a folder from the record in dir, which must have it. A server may be running.
func ForgetLessons(ctx context.Context, dir, folder string) error {
	db, err := openBesideServer(ctx, dir)
	if err != nil {
		return err
	}
	defer db.Close()

	const forget = "BEGIN IMMEDIATE; " + createNamedFolder + `;
		DELETE FROM named_folder WHERE path = ?1; DELETE FROM lessons_folder WHERE path = ?1; COMMIT`
	if _, err := db.ExecContext(ctx, forget, folder); err != nil {
		return explain(filepath.Join(dir, fileName), err)
	}
	return nil
}

// RememberedLessons returns what [Store.RememberLessons] has recorded in dir. A server may be running.
func RememberedLessons(ctx context.Context, dir string) (LessonsFolders, error) {
	db, err := openBesideServer(ctx, dir)
	if err != nil {
		return LessonsFolders{}, err
	}
	defer db.Close()

	folders, err := readLessonsFolders(ctx, db)
	if err != nil {
		return folders, explain(filepath.Join(dir, fileName), err)
	}
	return folders, nil
}

func readLessonsFolders(ctx context.Context, db *sql.DB) (folders LessonsFolders, err error) {
	add := func(rows *sql.Rows) error {
		var path string
		var inUse bool
		if err := rows.Scan(&path, &inUse); err != nil {
			return err
		}
		folders.All = append(folders.All, path)
		if inUse {
			folders.InUse = path
		}
		return nil
	}
	if err := readTable(ctx, db, "lessons_folder", "SELECT path, in_use FROM lessons_folder", add); err != nil {
		return folders, err
	}
	if err := readTable(ctx, db, "named_folder", "SELECT path, 0 FROM named_folder", add); err != nil {
		return folders, err
	}

	slices.Sort(folders.All)
	folders.All = slices.Compact(folders.All)
	return folders, nil
}

// forgetLessonsFolders empties the record in a copy of a database, which may have any schema.
func forgetLessonsFolders(ctx context.Context, db *sql.DB) error {
	exists, err := hasTable(db, "lessons_folder")
	if err != nil || !exists {
		return err
	}
	_, err = db.ExecContext(ctx, "DELETE FROM lessons_folder; DROP TABLE IF EXISTS named_folder")
	return err
}

// rememberMissingFolders adds the folders that a backup lacks to the record in a copy of its database, so that
// the backups of a restored server still ask for them.
func rememberMissingFolders(ctx context.Context, db *sql.DB, omitted []Omission) error {
	for _, o := range omitted {
		if !o.IsMissingFolder() {
			continue
		}
		if _, err := db.ExecContext(ctx, createNamedFolder+"; REPLACE INTO named_folder VALUES (?)", o.Path); err != nil {
			return err
		}
	}
	return nil
}
