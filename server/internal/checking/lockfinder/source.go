package lockfinder

import (
	"bytes"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/evanw/esbuild/pkg/api"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"lockstep/server/internal/program/bundle"
)

const (
	maxSize = 16 << 20 // of a file that is searched

	// minifiedLine is the average line length above which a large file counts as generated.
	minifiedLine = 500
)

// A source is a file that may have to do with a lock.
type source struct {
	path     string
	evidence Evidence
	declared []string // the lock functions and classes whose names are specific enough to search for
	mentions []string // its identifiers that name a lock
	imports  []string // the last part of each specifier, without an extension
	acquires bool     // it calls something that is named like an acquire function
}

// readSource returns nil for a file that has nothing to do with a lock.
func readSource(file string) (*source, error) {
	if info, err := os.Stat(file); err != nil {
		return nil, err
	} else if info.Size() > maxSize {
		return nil, fmt.Errorf("the file is larger than %d MiB", maxSize>>20)
	}
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	if data, _, err = transform.Bytes(unicode.BOMOverride(transform.Nop), data); err != nil {
		return nil, err
	}
	text := string(data)
	if len(data) > 20*minifiedLine && len(data) > minifiedLine*bytes.Count(data, []byte("\n")) || !mayMatter(filepath.Base(file)+" "+text) {
		return nil, nil
	}
	return describe(file, normalize(file, text)), nil
}

// mayMatter is a quick test that saves parsing most files.
func mayMatter(text string) bool {
	lower := strings.ToLower(text)
	if slices.ContainsFunc([]string{"setnx", `"nx"`, "'nx'", "`nx`", "nx:", "fnx"}, func(s string) bool { return strings.Contains(lower, s) }) {
		return true
	}
	return namesLock(text) && slices.ContainsFunc(activeWords, func(s string) bool { return strings.Contains(lower, s) })
}

// activeWords are parts of names, one of which occurs in any code that acquires a lock.
var activeWords = []string{"redis", "valkey", "redlock", "kv", "cache", "await", ".then", "@", "release", "unlock", "withlock", ".lua"}

// normalize returns code without comments, types and optional white space, so that none of them can
// affect the search. Text that does not parse is returned unchanged; the check reports its error.
func normalize(file, text string) string {
	nested := bundle.Bundle{Files: []bundle.File{{Source: text}}}
	if nested.CheckNesting() != nil {
		return text
	}
	for _, loader := range []api.Loader{api.LoaderTS, api.LoaderTSX} {
		result := api.Transform(text, api.TransformOptions{
			Sourcefile: filepath.Base(file), Loader: loader, MinifyWhitespace: true, LegalComments: api.LegalCommentsNone,
			TsconfigRaw: `{"compilerOptions":{"experimentalDecorators":true,"preserveValueImports":true}}`,
		})
		if len(result.Errors) == 0 {
			return string(result.Code)
		}
	}
	return text
}

// describe reads normalized code.
func describe(file, code string) *source {
	s := &source{path: file}
	for start, end := range identifiers(code) {
		before, name, after := code[:start], code[start:end], code[end:]
		if name == "from" || name == "import" || name == "require" {
			if match := specifier.FindStringSubmatch(after); match != nil {
				s.imports = append(s.imports, moduleName(match[1]))
			}
		}
		s.acquires = s.acquires || strings.HasPrefix(after, "(") && namesAcquire(name)
		if !namesLock(name) {
			continue
		}
		if !slices.Contains(s.mentions, name) {
			s.mentions = append(s.mentions, name)
		}
		declares := slices.ContainsFunc([]string{"function ", "class ", "async "}, func(keyword string) bool { return strings.HasSuffix(before, keyword) })
		if (declares || initializer.MatchString(after)) && len(words(name)) > 1 {
			s.declared = append(s.declared, name)
		}
	}
	s.evidence = weigh(filepath.Base(file), code)
	if s.acquires && slices.ContainsFunc(s.mentions, func(name string) bool { return slices.Contains(words(name), "redlock") }) {
		s.evidence = max(s.evidence, Caller) // the lock may be in any package
	}
	return s
}

// These match the code that follows an identifier.
var (
	initializer = regexp.MustCompile(`^=(async\b|function\b|class\b|new )`)
	specifier   = regexp.MustCompile(`^\(?\s*["']([^"'\n]+)["']`)
)

// identifiers yields the start and end of each word of code, including those in strings.
func identifiers(code string) func(yield func(start, end int) bool) {
	inWord := func(b byte) bool {
		return 'a' <= b && b <= 'z' || 'A' <= b && b <= 'Z' || '0' <= b && b <= '9' || b == '_' || b == '$'
	}
	return func(yield func(int, int) bool) {
		for start, end := 0, 0; start < len(code); start = end + 1 {
			for end = start; end < len(code) && inWord(code[end]); {
				end++
			}
			if end > start && !yield(start, end) {
				return
			}
		}
	}
}

// calls reports whether s seems to acquire the lock that another file defines.
func (s *source) calls(lock *source) bool {
	if s == lock || !s.acquires || len(s.imports) == 0 {
		return false
	}
	return slices.Contains(s.imports, moduleName(filepath.ToSlash(lock.path))) ||
		slices.ContainsFunc(lock.declared, func(name string) bool {
			return slices.Contains(s.mentions, name) && !slices.Contains(s.declared, name)
		})
}

// moduleName returns the part of a path or specifier that all ways of importing a file share.
func moduleName(file string) string {
	name := path.Base(file)
	if isSource(name) {
		name = strings.TrimSuffix(name, path.Ext(name))
	}
	if name == "index" {
		return path.Base(path.Dir(file))
	}
	return name
}
