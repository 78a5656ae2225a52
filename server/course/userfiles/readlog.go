package userfiles

import (
	"io/fs"
	"maps"
	"slices"
	"sync"
)

// A ReadLog finds the files of a folder that the loaders need, such as a lesson's images but not the PDF
// beside them. It is safe for concurrent use.
type ReadLog struct {
	mu    sync.Mutex
	names map[string]bool
}

// Record returns a view of disk that logs each file from which something reads. Listing a file, or asking for
// its size, does not count.
func (l *ReadLog) Record(disk fs.FS) fs.FS { return loggedFS{disk, l} }

// Names returns the files that have been read, in order.
func (l *ReadLog) Names() []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Sorted(maps.Keys(l.names))
}

func (l *ReadLog) add(name string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.names == nil {
		l.names = make(map[string]bool)
	}
	l.names[name] = true
}

type loggedFS struct {
	disk fs.FS
	log  *ReadLog
}

func (f loggedFS) Open(name string) (fs.File, error) {
	file, err := f.disk.Open(name)
	if err != nil {
		return nil, err
	}
	if info, err := file.Stat(); err == nil && info.IsDir() {
		return file, nil
	}
	return loggedFile{file, name, f.log}, nil
}

type loggedFile struct {
	fs.File
	name string
	log  *ReadLog
}

func (f loggedFile) Read(p []byte) (int, error) {
	f.log.add(f.name)
	return f.File.Read(p)
}
