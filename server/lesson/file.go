package lesson

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"regexp"
)

// The bounds of a lesson's file in one language, in bytes. Markdown is read in a time that
// grows with a line's square: 200 KiB of [a]( take half a minute on one line, and less than
// a second on lines of that length.
const (
	MaxSize = 256 << 10
	MaxLine = 4 << 10 // without the data: of pictures
)

// maxFileLine allows for a long paragraph on one line. MaxLine applies to text in blocks.
const maxFileLine = 32 << 10

// readFile reads a file without the marks of its editor, and no more of it than a lesson
// may have.
func readFile(fsys fs.FS, file string) ([]byte, error) {
	f, err := fsys.Open(file)
	if err != nil {
		return nil, unreadable(file, err)
	}
	defer f.Close()
	text, err := io.ReadAll(io.LimitReader(f, MaxSize+1))
	if err != nil {
		return nil, unreadable(file, err)
	}
	if len(text) > MaxSize {
		return nil, fmt.Errorf("%s: file too large; the limit is %d KiB", file, MaxSize>>10)
	}
	if text, err = decode(file, text); err != nil {
		return nil, err
	}
	n := 0
	for line := range bytes.Lines(text) {
		n++
		if bytes := overlong(line); bytes > maxFileLine {
			return nil, place{file, n}.errorf("this line has %d bytes and the limit is %d; split it into several lines", bytes, maxFileLine)
		}
	}
	return text, nil
}

// embedded is what a picture holds that comes with the text: no Markdown is sought in it.
var embedded = regexp.MustCompile(`data:[A-Za-z0-9/+;,=-]*`)

// overlong returns how long a line is, without what is embedded, if that is too long; else 0.
func overlong(line []byte) int {
	line = bytes.TrimSuffix(line, []byte("\n"))
	if len(line) <= MaxLine {
		return 0
	}
	if n := len(embedded.ReplaceAll(line, nil)); n > MaxLine {
		return n
	}
	return 0
}

// unreadable has what the system says of a file begin with its name, as all that is
// wrong does; other trees say it so themselves.
func unreadable(file string, err error) error {
	if path, ok := errors.AsType[*fs.PathError](err); ok {
		return fmt.Errorf("%s: %w", file, path.Err)
	}
	return err
}
