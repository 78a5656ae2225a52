package editions

import (
	"io/fs"
	"slices"
	"strings"
	"sync"

	"lockstep/lessons"
	"lockstep/sim/matrix"
	"lockstep/sim/scenario"
)

// OpenBuiltin returns a library with the built-in scenario or matrix cell of that id,
// reading only the files it needs. It reports false if there is none. The library also has any
// further scenarios that are named.
func OpenBuiltin(id string, further ...string) (*scenario.Library, bool) {
	library, err := scenario.Open(fewListed{lessons.FS, append([]string{id}, further...)})
	if row, _, isCell := strings.Cut(id, "."); err == nil && isCell {
		_, err = matrix.LoadBuiltIn(fewListed{lessons.FS, []string{row}}, library, sync.OnceValue)
	}
	if err != nil {
		return nil, false
	}
	_, ok := library.Get(id)
	return library, ok
}

// fewListed is a tree whose folders list only NAME.yaml for each name. Other files can still be opened.
type fewListed struct {
	fs.FS
	names []string
}

func (o fewListed) ReadDir(folder string) ([]fs.DirEntry, error) {
	entries, err := fs.ReadDir(o.FS, folder)
	return slices.DeleteFunc(entries, func(e fs.DirEntry) bool {
		return !slices.ContainsFunc(o.names, func(name string) bool { return e.Name() == name+".yaml" })
	}), err
}
