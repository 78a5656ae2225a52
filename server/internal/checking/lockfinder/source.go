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
var activeWords = []string{"redis", "valkey", "redlock", "kv", "cache", "await", ".then", "@", "release", "unlock", "withlock"}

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

// These match normalized code.
var (
	conditionalWrite = regexp.MustCompile("(?i)[\"'`]f?nx\\\\?[\"'`]|[{,]\\s*nx\\s*[:,}]|\\bh?setnx|\\.setIf(Not|Absent)")
	lockLibrary      = regexp.MustCompile(`new ([\w$]+\.)*Redlock\b|["'](redlock(-universal)?|redis-(semaphore|lock)|(node|simple)-redis-(warlock|mutex)|@(sesamecare-oss/redlock|upstash/lock|microfleet/ioredis-lock)|ioredis-lock)["']`)
	otherLibrary     = regexp.MustCompile(`(?:from|require\()["'](@[\w.-]+/)?[\w.-]*redlock[\w.-]*["']|(?:from|require\()["'](@?[\w.-]*redis[\w.-]*[/.-]|@[\w.-]+/[\w.-]*redis[\w.-]*-)(lock|locks|mutex)["']`)
	plainWrite       = regexp.MustCompile(`(?i)\.(p?setex|set|getset|incr|eval|evalsha|zadd|sadd|hset|defineCommand|sendCommand)(Async)?\(`)
	deletion         = regexp.MustCompile(`(?i)\.(del|delete|unlink|decr|eval|evalsha|zrem|srem|hdel|getdel|defineCommand)(Async)?\(|\.p?expire(Async)?\([^,()]+,-?[01]\b|\(\[?["'](h?del|delex|unlink)["']`)
	scriptedDeletion = regexp.MustCompile(`(?i)redis\.p?call\(\s*\\?["']del\b`)
	redisName        = regexp.MustCompile(`(?i)redis|valkey|\bkv\b|cache(service|manager|client)`)
	releaseStep      = regexp.MustCompile(`(?i)acquire|release|\bfinally\b|onFinished|\.(on|once)\(["'](finish|close)["']`)

	identifier  = regexp.MustCompile(`[A-Za-z_$][\w$]*`)
	call        = regexp.MustCompile(`([A-Za-z_$][\w$]*)\(`)
	declaration = regexp.MustCompile(`(?:async function|function|class|async) ([\w$]+)|([\w$]+)=(?:async\b|function\b|class\b|new )`)
	specifier   = regexp.MustCompile(`(?:from|import|require\()\s*["']([^"']+)["']`)
)

func describe(file, code string) *source {
	s := &source{path: file, evidence: weigh(filepath.Base(file), code)}
	for _, name := range identifier.FindAllString(code, -1) {
		if namesLock(name) && !slices.Contains(s.mentions, name) {
			s.mentions = append(s.mentions, name)
		}
	}
	for _, match := range declaration.FindAllStringSubmatch(code, -1) {
		if name := match[1] + match[2]; namesLock(name) && len(words(name)) > 1 {
			s.declared = append(s.declared, name)
		}
	}
	for _, match := range specifier.FindAllStringSubmatch(code, -1) {
		s.imports = append(s.imports, moduleName(match[1]))
	}
	s.acquires = slices.ContainsFunc(call.FindAllStringSubmatch(code, -1), func(match []string) bool { return namesAcquire(match[1]) })
	return s
}

// weigh says how certain it is that code acquires a lock itself. SET NX alone is not enough,
// because caches and idempotency keys use it too. Nor is a name, because accounts are locked too.
func weigh(fileName, code string) Evidence {
	conditional, named := conditionalWrite.MatchString(code), namesLock(code)
	switch {
	case lockLibrary.MatchString(code), conditional && (named || scriptedDeletion.MatchString(code)):
		return Definition
	case otherLibrary.MatchString(code):
		return Caller
	case namesLock(fileName) && plainWrite.MatchString(code) && deletion.MatchString(code) && redisName.MatchString(code):
		return Named
	case !deletion.MatchString(code) || !releaseStep.MatchString(code):
		return none
	case conditional, named && plainWrite.MatchString(code) && redisName.MatchString(code):
		return Suspected
	}
	return none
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
