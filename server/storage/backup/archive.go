package backup

import (
	"context"
	"fmt"
	"io"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"lockstep/server/storage/sqlitestore"
)

// An archive is a backup that has been checked. Earlier releases put the lessons in folders beside the file.
type archive struct {
	*sqlitestore.BackupReader
	file   string
	beside map[string]string // the paths of those folders' files, by name
}

// FoldersBeside returns the folders that are restored with a file that holds no lessons itself.
func FoldersBeside(file string) []string { return []string{file + ".lessons", file + ".other-lessons"} }

func openArchive(ctx context.Context, file string) (*archive, error) {
	reader, err := sqlitestore.OpenBackup(ctx, file)
	if err != nil {
		return nil, err
	}

	b := &archive{BackupReader: reader, file: file, beside: make(map[string]string)}
	if len(reader.Names) == 0 {
		err = b.listBeside(ctx)
	} else {
		err = b.checkNames()
	}
	if err != nil {
		b.Close()
		return nil, err
	}
	return b, nil
}

// checkNames refuses a backup with a file that would not be restored into a folder of lessons.
func (b *archive) checkNames() error {
	for _, name := range b.Names {
		isPlain := name == path.Clean(name) && filepath.IsLocal(name)
		isLesson := strings.HasPrefix(name, lessonsFolder+"/") || strings.HasPrefix(name, othersFolder+"/")
		if !isPlain || !isLesson {
			return fmt.Errorf("%s has a file named %q, which cannot be restored into a folder of lessons. Use another backup", b.file, name)
		}
	}
	return nil
}

func (b *archive) listBeside(ctx context.Context) error {
	var list listing
	places := []string{lessonsFolder, path.Join(othersFolder, "earlier")}
	for i, folder := range FoldersBeside(b.file) {
		if !exists(folder) {
			continue
		}
		if isGone(folder) {
			return fmt.Errorf("%s belongs to the backup, but is not a folder. Copy it again", folder)
		}
		if err := list.add(ctx, &source{path: folder, place: places[i], whole: true}); err != nil {
			return err
		}
	}

	if len(list.omitted) > 0 {
		first := list.omitted[0]
		return fmt.Errorf("cannot read %s, which belongs to the backup: %s", first.Path, first.Reason)
	}
	for _, f := range list.files {
		b.beside[f.Name] = f.Path
	}
	return nil
}

func (b *archive) names() []string {
	return slices.Concat(b.Names, slices.Sorted(maps.Keys(b.beside)))
}

// lacksFolders reports whether the backup names folders of lessons, but was copied without those beside it.
func (b *archive) lacksFolders() bool {
	return len(b.Folders.All) > 0 && !exists(FoldersBeside(b.file)[0])
}

// omitted returns what the backup is known to lack.
func (b *archive) omitted() []Omission {
	omitted := slices.Clone(b.Omitted)
	if b.lacksFolders() {
		reason := "its copy should be in " + FoldersBeside(b.file)[0] + ", which does not exist"
		for _, folder := range b.Folders.All {
			omitted = append(omitted, Omission{Path: folder, Reason: reason})
		}
	}
	return omitted
}

// writeDatabase writes the database into dir. It remembers only the folders of lessons that are not restored
// with it, which may still be on this machine.
func (b *archive) writeDatabase(ctx context.Context, dir string) error {
	return b.WriteDatabase(ctx, dir, b.lacksFolders())
}

func (b *archive) copyFile(ctx context.Context, name string, w io.Writer) error {
	onDisk, isBeside := b.beside[name]
	if !isBeside {
		return b.CopyFile(ctx, name, w)
	}

	file, err := os.Open(onDisk)
	if err != nil {
		return err
	}
	defer file.Close()
	_, err = io.Copy(w, file)
	return err
}
