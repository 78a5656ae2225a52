package backup

import (
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"lockstep/server/connections/errno"
	"lockstep/server/storage/sqlitestore"
)

// A source is a folder of lessons to copy.
type source struct {
	path  string
	place string // in a restored data folder, with slashes

	rememberedAs string // its path in the database's record; empty if --lessons has not named it

	// whole is set for the data folder's own lessons. A folder that --lessons has named may be a whole
	// project, so only the kinds of file that Lockstep loads are copied from it.
	whole bool

	skipped []string // the author's other files and folders, by their names in the source
}

// isGone reports whether a folder is known not to exist any more.
func isGone(folder string) bool {
	info, err := os.Stat(folder)
	if err != nil {
		return errors.Is(err, fs.ErrNotExist) || errno.Is(err, syscall.ENOTDIR)
	}
	return !info.IsDir()
}

// whyMissing returns the state of a remembered folder that cannot be listed, or "".
func whyMissing(folder string) (state string) {
	if isGone(folder) {
		return "gone"
	}
	if _, err := os.ReadDir(folder); err != nil {
		return "unreadable (" + sqlitestore.OmissionOf(folder, err).Reason + ")"
	}
	return ""
}

// findSources returns the folders of lessons of a data folder, each once, and omits those that cannot be listed.
func (l *listing) findSources(dir string, remembered sqlitestore.LessonsFolders) []*source {
	var sources []*source
	own := filepath.Join(dir, lessonsFolder)
	if exists(own) {
		sources = append(sources, &source{path: own, whole: true})
	}

	others := filepath.Join(dir, othersFolder)
	entries, err := os.ReadDir(others)
	if err != nil && exists(others) {
		l.omit(others, err)
	}
	for _, entry := range entries {
		name := entry.Name()
		sources = append(sources, &source{path: filepath.Join(others, name), place: path.Join(othersFolder, name), whole: true})
	}

	for _, folder := range remembered.All {
		if state := whyMissing(folder); state != "" {
			l.omitted = append(l.omitted, sqlitestore.MissingFolder(folder, state))
		} else if same := find(sources, folder); same != nil {
			same.rememberedAs = folder
		} else {
			sources = append(sources, &source{path: folder, rememberedAs: folder})
		}
	}

	loaded := remembered.InUse
	if loaded == "" {
		loaded = own
	}
	if s := find(sources, loaded); s != nil {
		s.place = lessonsFolder
	}
	for _, s := range sources {
		if s.place == "" {
			s.place = freePlace(sources, s.path)
		}
	}
	return sources
}

// exists reports whether a path exists or might, if only as a broken link.
func exists(path string) bool {
	_, err := os.Lstat(path)
	return !errors.Is(err, fs.ErrNotExist)
}

// find returns the source that is the given folder, under any name, or nil.
func find(sources []*source, folder string) *source {
	wanted, err := os.Stat(folder)
	if err != nil {
		return nil
	}
	for _, s := range sources {
		if info, err := os.Stat(s.path); err == nil && os.SameFile(info, wanted) {
			return s
		}
	}
	return nil
}

// freePlace names a folder that the server did not load last. Both autumn and autumn/lessons become
// other-lessons/autumn, or other-lessons/autumn-2 if that is taken.
func freePlace(sources []*source, folder string) string {
	if absolute, err := filepath.Abs(folder); err == nil {
		folder = absolute
	}
	if filepath.Base(folder) == lessonsFolder {
		folder = filepath.Dir(folder)
	}
	name := filepath.Base(folder)
	if !filepath.IsLocal(name) { // the root of a disk
		name = "course"
	}

	first := path.Join(othersFolder, name)
	place := first
	isTaken := func(s *source) bool { return strings.EqualFold(s.place, place) } // some disks ignore case
	for n := 2; slices.ContainsFunc(sources, isTaken); n++ {
		place = first + "-" + strconv.Itoa(n)
	}
	return place
}
