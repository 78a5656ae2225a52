package sqlitestore

import (
	"context"
	"crypto/sha256"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// A backup is a copy of the database, in whatever schema that has, with up to three more tables. A file is
// stored in chunks, so that none has to fit in memory.
const (
	createFileTables = `CREATE TABLE backup_file (name TEXT PRIMARY KEY, sha256 BLOB NOT NULL);
		CREATE TABLE backup_chunk (name TEXT, number INTEGER, data BLOB NOT NULL, PRIMARY KEY (name, number))`
	createOmissionTable = "CREATE TABLE backup_omission (path TEXT NOT NULL, reason TEXT NOT NULL)"
	dropBackupTables    = "DROP TABLE IF EXISTS backup_file; DROP TABLE IF EXISTS backup_chunk; DROP TABLE IF EXISTS backup_omission"

	chunkSize = 1 << 20
)

// backupApplicationID marks a backup that has files. It is "LckB" in ASCII. No release opens such a file as
// a data folder's database, which would serve the classes without their lessons.
const backupApplicationID = 0x4c636b42

// A File is a file to put in a backup.
type File struct {
	Name string // in the backup, with slashes
	Path string // on disk
}

// An Omission is a file or a folder that a backup should have, and lacks.
type Omission struct{ Path, Reason string }

// missingFolderPrefix starts the reason for omitting a whole remembered folder. Backups store it.
const missingFolderPrefix = "the folder is "

// MissingFolder describes a remembered folder of which nothing could be copied, in a state such as "gone".
func MissingFolder(path, state string) Omission { return Omission{path, missingFolderPrefix + state} }

// IsMissingFolder reports whether o comes from [MissingFolder].
func (o Omission) IsMissingFolder() bool { return strings.HasPrefix(o.Reason, missingFolderPrefix) }

// OmissionOf describes a path that could not be read.
func OmissionOf(path string, err error) Omission {
	if failed, ok := errors.AsType[*fs.PathError](err); ok {
		err = failed.Err
	}
	return Omission{path, err.Error()}
}

// Backup copies the database in dir and some files to a new file, consistently even while a server is
// writing. The backup appears only once it is finished. If it already exists, the error wraps [fs.ErrExist].
//
// The backup records what it lacks, and Backup returns that list: the given omissions, followed by the
// files that could not be read.
func Backup(ctx context.Context, dir, file string, files []File, omitted []Omission) ([]Omission, error) {
	if _, err := os.Lstat(file); err == nil {
		return nil, fmt.Errorf("%s: %w", file, fs.ErrExist)
	}
	db, err := openBesideServer(ctx, dir)
	if err != nil {
		return nil, err
	}
	defer db.Close()

	err = createAtomically(file, func(temp string) (err error) {
		if _, err := db.ExecContext(ctx, "VACUUM INTO ?", fileURI(temp)); err != nil {
			return err
		}
		omitted, err = addFiles(ctx, temp, files, omitted)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("cannot back up to %s: %w", file, err)
	}
	return omitted, nil
}

// tempPrefix starts the name of a backup that is not finished.
const tempPrefix = ".lockstep-backup-"

// UnfinishedBackups returns the files in a folder that a backup is writing, or was writing when it was killed.
func UnfinishedBackups(folder string) (paths []string) {
	names, _ := fs.Glob(os.DirFS(folder), tempPrefix+"*") // fails only for a bad pattern
	for _, name := range names {
		paths = append(paths, filepath.Join(folder, name))
	}
	return paths
}

// createAtomically has fill write an empty temporary file, and then gives it its name.
func createAtomically(file string, fill func(temp string) error) error {
	temp, err := os.CreateTemp(filepath.Dir(file), tempPrefix+"*")
	if err != nil {
		return err
	}
	defer os.Remove(temp.Name())

	if err := errors.Join(fill(temp.Name()), temp.Sync(), temp.Close()); err != nil {
		return err
	}
	if err := os.Rename(temp.Name(), file); err != nil {
		return err
	}
	return syncDir(filepath.Dir(file))
}

// openScratch opens a database for [createAtomically], which syncs it, or discards it after a failure.
func openScratch(path string) (*sql.DB, error) {
	return sql.Open("sqlite", fileURI(path)+"?_pragma=journal_mode(OFF)&_pragma=synchronous(OFF)")
}

// addFiles turns a copy of the database into a backup, and returns all its omissions.
func addFiles(ctx context.Context, path string, files []File, omitted []Omission) ([]Omission, error) {
	db, err := openScratch(path)
	if err != nil {
		return nil, err
	}
	defer db.Close()

	// The folders' files or omissions replace their paths, which mean nothing on another machine.
	if err := forgetLessonsFolders(ctx, db); err != nil {
		return nil, err
	}
	// The database may itself be a backup with omissions, which was copied by hand.
	if _, err := db.ExecContext(ctx, dropBackupTables); err != nil {
		return nil, err
	}

	unread, err := insertFiles(ctx, db, files)
	if err != nil {
		return nil, err
	}
	omitted = append(omitted, unread...)
	if err := insertOmissions(ctx, db, omitted); err != nil {
		return nil, err
	}
	return omitted, db.Close()
}

// insertFiles stores the files, except those that it cannot read.
func insertFiles(ctx context.Context, db *sql.DB, files []File) (unread []Omission, err error) {
	if len(files) == 0 {
		return nil, nil
	}
	if _, err := db.ExecContext(ctx, createFileTables); err != nil {
		return nil, err
	}

	buffer := make([]byte, chunkSize)
	for _, file := range files {
		err := insertFile(ctx, db, file, buffer)
		if _, isUnreadable := errors.AsType[*fs.PathError](err); isUnreadable {
			unread = append(unread, OmissionOf(file.Path, err))
			_, err = db.ExecContext(ctx, "DELETE FROM backup_chunk WHERE name = ?", file.Name)
		}
		if err != nil {
			return nil, err
		}
	}

	if len(unread) == len(files) {
		_, err = db.ExecContext(ctx, dropBackupTables)
	} else {
		_, err = db.ExecContext(ctx, fmt.Sprintf("PRAGMA application_id = %d", backupApplicationID))
	}
	return unread, err
}

func insertFile(ctx context.Context, db *sql.DB, file File, buffer []byte) error {
	source, err := os.Open(file.Path)
	if err != nil {
		return err
	}
	defer source.Close()

	hash := sha256.New()
	for number := 0; ; number++ {
		n, err := io.ReadFull(source, buffer)
		if err == io.EOF {
			break
		}
		if err != nil && err != io.ErrUnexpectedEOF {
			return err
		}

		hash.Write(buffer[:n])
		if _, err := db.ExecContext(ctx, "INSERT INTO backup_chunk VALUES (?, ?, ?)", file.Name, number, buffer[:n]); err != nil {
			return err
		}
	}
	_, err = db.ExecContext(ctx, "INSERT INTO backup_file VALUES (?, ?)", file.Name, hash.Sum(nil))
	return err
}

func insertOmissions(ctx context.Context, db *sql.DB, omitted []Omission) error {
	if len(omitted) == 0 {
		return nil
	}
	if _, err := db.ExecContext(ctx, createOmissionTable); err != nil {
		return err
	}
	for _, o := range omitted {
		if _, err := db.ExecContext(ctx, "INSERT INTO backup_omission VALUES (?, ?)", o.Path, o.Reason); err != nil {
			return err
		}
	}
	return nil
}
