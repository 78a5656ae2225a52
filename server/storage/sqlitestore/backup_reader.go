package sqlitestore

import (
	"bytes"
	"context"
	"crypto/sha256"
	"database/sql"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
)

// A BackupReader reads what [Backup] wrote, in this release or an earlier one.
type BackupReader struct {
	Names   []string // of its files, sorted
	Omitted []Omission
	Folders LessonsFolders // empty unless an earlier release wrote it, which put their files beside it

	db      *sql.DB
	digests map[string][]byte // by name
}

// OpenBackup opens a backup without changing it, and checks its database and each of its files.
func OpenBackup(ctx context.Context, file string) (*BackupReader, error) {
	header, err := readHeader(file)
	if err != nil {
		return nil, fmt.Errorf("cannot read %s: %s", file, OmissionOf(file, err).Reason)
	}
	if header.applicationID != applicationID && header.applicationID != backupApplicationID {
		return nil, fmt.Errorf("%s is not a Lockstep backup. Name a file that lockstep backup wrote", file)
	}

	// The file may be a server's own database, whose log has its latest commits.
	options := "?mode=ro&immutable=1"
	if _, err := os.Lstat(file + "-wal"); err == nil && header.usesWAL {
		options = "?mode=ro&_pragma=busy_timeout(5000)"
	}
	db, err := sql.Open("sqlite", fileURI(file)+options)
	if err != nil {
		return nil, err
	}

	b := &BackupReader{db: db, digests: make(map[string][]byte)}
	err = b.load(ctx, header)
	if err == nil {
		return b, nil
	}
	db.Close()
	if errors.Is(err, errNewer) {
		return nil, fmt.Errorf("%s: %w. Restore it with that release", file, err)
	}
	return nil, fmt.Errorf("%s is damaged: %w. Copy it again, or use another backup", file, err)
}

// load checks the backup, and reads its lists.
func (b *BackupReader) load(ctx context.Context, header fileHeader) (err error) {
	if err := b.checkDatabase(ctx); err != nil {
		return err
	}
	if b.Folders, err = readLessonsFolders(ctx, b.db); err != nil {
		return err
	}

	err = readTable(ctx, b.db, "backup_omission", "SELECT path, reason FROM backup_omission", func(rows *sql.Rows) error {
		var o Omission
		err := rows.Scan(&o.Path, &o.Reason)
		b.Omitted = append(b.Omitted, o)
		return err
	})
	if err != nil {
		return err
	}

	err = readTable(ctx, b.db, "backup_file", "SELECT name, sha256 FROM backup_file ORDER BY name", func(rows *sql.Rows) error {
		var name string
		var digest []byte
		err := rows.Scan(&name, &digest)
		b.Names = append(b.Names, name)
		b.digests[name] = digest
		return err
	})
	if err != nil {
		return err
	}
	if header.applicationID == backupApplicationID && len(b.Names) == 0 {
		return errors.New("its lessons are missing")
	}

	for _, name := range b.Names {
		if err := b.CopyFile(ctx, name, io.Discard); err != nil {
			return err
		}
	}
	return nil
}

func (b *BackupReader) checkDatabase(ctx context.Context) error {
	var version int
	if err := b.db.QueryRowContext(ctx, "PRAGMA user_version").Scan(&version); err != nil {
		return err
	}
	if version > len(migrations) {
		return errNewer
	}

	var result string
	if err := b.db.QueryRowContext(ctx, "PRAGMA integrity_check(1)").Scan(&result); err != nil {
		return err
	}
	if result != "ok" {
		return fmt.Errorf("%w (%s)", errDamaged, result)
	}
	_, err := b.db.ExecContext(ctx, "SELECT 1 FROM room, person, vote LIMIT 0") // every schema has these
	return err
}

// CopyFile writes the contents of one of the backup's files.
func (b *BackupReader) CopyFile(ctx context.Context, name string, w io.Writer) error {
	rows, err := b.db.QueryContext(ctx, "SELECT data FROM backup_chunk WHERE name = ? ORDER BY number", name)
	if err != nil {
		return err
	}
	defer rows.Close()

	hash := sha256.New()
	for rows.Next() {
		var chunk sql.RawBytes
		if err := rows.Scan(&chunk); err != nil {
			return err
		}
		if _, err := io.MultiWriter(hash, w).Write(chunk); err != nil {
			return err
		}
	}
	if err := rows.Err(); err != nil {
		return err
	}
	if !bytes.Equal(hash.Sum(nil), b.digests[name]) {
		return fmt.Errorf("its copy of %q does not match its checksum", name)
	}
	return nil
}

// WriteDatabase writes the backup's database into dir, without its files and in its own schema. Unless
// keepFolders is set, that database remembers only the folders of lessons that the backup lacks.
func (b *BackupReader) WriteDatabase(ctx context.Context, dir string, keepFolders bool) error {
	return createAtomically(filepath.Join(dir, fileName), func(temp string) error {
		if _, err := b.db.ExecContext(ctx, "VACUUM INTO ?", fileURI(temp)); err != nil {
			return err
		}
		db, err := openScratch(temp)
		if err != nil {
			return err
		}
		defer db.Close()

		if !keepFolders {
			if err := forgetLessonsFolders(ctx, db); err != nil {
				return err
			}
		}
		if err := rememberMissingFolders(ctx, db, b.Omitted); err != nil {
			return err
		}
		strip := fmt.Sprintf("%s; PRAGMA application_id = %d; VACUUM", dropBackupTables, applicationID)
		if _, err := db.ExecContext(ctx, strip); err != nil {
			return err
		}
		return db.Close()
	})
}

// Close closes the backup. It may be called again.
func (b *BackupReader) Close() error { return b.db.Close() }

// MisplacedBackup returns the path of the database in dir, and reports whether that is a backup with files.
func MisplacedBackup(dir string) (path string, found bool) {
	path = filepath.Join(dir, fileName)
	header, err := readHeader(path)
	return path, err == nil && header.applicationID == backupApplicationID
}

// fileHeader has two fields of the header of a SQLite file. Reading them directly takes no lock, and creates
// no file. See https://sqlite.org/fileformat.html.
type fileHeader struct {
	usesWAL       bool
	applicationID uint32
}

// readHeader returns the zero header for a file that is too short to have one.
func readHeader(path string) (fileHeader, error) {
	const size, writeVersionAt, applicationIDAt = 100, 18, 68
	file, err := os.Open(path)
	if err != nil {
		return fileHeader{}, err
	}
	defer file.Close()

	data, err := io.ReadAll(io.LimitReader(file, size))
	if err != nil || len(data) < size {
		return fileHeader{}, err
	}
	return fileHeader{usesWAL: data[writeVersionAt] == 2, applicationID: binary.BigEndian.Uint32(data[applicationIDAt:])}, nil
}
