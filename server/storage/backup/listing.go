package backup

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"

	"lockstep/server/course/userfiles"
	"lockstep/server/storage/sqlitestore"
)

// A listing holds the files to copy from some sources, and what could not be listed.
//
// It has the target of a symbolic link instead of the link, which may lead nowhere on the machine that restores
// the backup. It skips what has no contents of its own: pipes, devices and links to an enclosing folder.
type listing struct {
	files   []listedFile
	omitted []Omission
}

type listedFile struct {
	sqlitestore.File
	source *source
	size   int64
}

func (l *listing) omit(path string, err error) {
	l.omitted = append(l.omitted, sqlitestore.OmissionOf(path, err))
}

// add lists a source. It fails only if ctx ends. A remembered folder with nothing to copy is an omission,
// because the mount point of an unplugged drive looks like that.
func (l *listing) add(ctx context.Context, s *source) error {
	before := len(l.files) + len(l.omitted)
	l.addPath(ctx, s, ".", nil)
	if s.rememberedAs != "" && len(l.files)+len(l.omitted) == before {
		l.omitted = append(l.omitted, sqlitestore.MissingFolder(s.rememberedAs, "empty, or has no file that Lockstep loads"))
	}
	return ctx.Err()
}

// addPath lists a file or a folder, whose name is relative to the source. parents are the folders above it.
func (l *listing) addPath(ctx context.Context, s *source, name string, parents []fs.FileInfo) {
	onDisk := filepath.Join(s.path, filepath.FromSlash(name))
	info, err := os.Stat(onDisk)
	if err != nil {
		// An editor's files come and go, and Emacs locks a file with a link that leads nowhere.
		isTransient := name != "." && errors.Is(err, fs.ErrNotExist) && userfiles.Ignored(path.Base(name))
		if !isTransient {
			l.omit(onDisk, err)
		}
		return
	}

	if info.Mode().IsRegular() && (s.whole || userfiles.IsLoadable(name)) {
		file := sqlitestore.File{Name: path.Join(s.place, name), Path: onDisk}
		l.files = append(l.files, listedFile{file, s, info.Size()})
	}
	isLoop := slices.ContainsFunc(parents, func(parent fs.FileInfo) bool { return os.SameFile(info, parent) })
	if !info.IsDir() || isLoop || ctx.Err() != nil {
		return
	}

	entries, err := os.ReadDir(onDisk)
	if err != nil {
		l.omit(onDisk, err)
	}
	for _, entry := range entries {
		child := path.Join(name, entry.Name())
		if s.whole || isCourseContent(child, entry) {
			l.addPath(ctx, s, child, append(parents, info))
		} else if !userfiles.Ignored(entry.Name()) {
			s.skipped = append(s.skipped, child)
		}
	}
}

// isCourseContent reports whether an entry of a folder that --lessons has named may be, or may hold, a file to copy.
func isCourseContent(name string, entry fs.DirEntry) bool {
	switch {
	case userfiles.Ignored(entry.Name()), entry.Name() == "_drafts":
		return false
	case entry.Type()&fs.ModeSymlink != 0:
		return userfiles.FollowsLink(name)
	}
	return entry.IsDir() || userfiles.IsLoadable(name)
}
