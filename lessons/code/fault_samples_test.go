//go:build samples && unix

package code_test

import (
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/lessons"
)

const callersDir = "testdata/callers"

// A sample is one way to call a file that a lesson shows.
type sample struct {
	name   string // FILE, or FILE with a part before its extension
	file   string
	source string
	caller string // the source of its file in callersDir, if it has one
	shown  string // the block that the reader copies
}

var (
	codeBlock  = regexp.MustCompile("(?ms)^```code\n(.*?)^```")
	blockFile  = regexp.MustCompile(`(?m)^\w+: "?([\w-]+/[\w./-]+\.\w+)"?$`)
	blockParts = regexp.MustCompile(`(?m)^part: (.*)`)
	partName   = regexp.MustCompile(`[\w-]+`)
	filePart   = regexp.MustCompile(`(?ms)^[ \t]*// part (\S+)\n(.*?)^[ \t]*// end$`)
	limitStart = regexp.MustCompile(`^Limit \(([^)]*)\):(.*)`)
)

// findSamples returns every file that a code block shows, unless the block marks it with BUG.
func findSamples(t *testing.T) (samples []sample) {
	blocks := map[string][][]string{} // the parts that each block shows of a file
	names, err := fs.Glob(lessons.FS, "*.en.md")
	must(t, err)
	for _, name := range names {
		text, err := lessons.FS.ReadFile(name)
		must(t, err)
		for _, block := range codeBlock.FindAllStringSubmatch(string(text), -1) {
			var parts []string
			if match := blockParts.FindStringSubmatch(block[1]); match != nil {
				parts = partName.FindAllString(match[1], -1)
			}
			files := blockFile.FindAllStringSubmatch(block[1], -1)
			if files == nil {
				t.Errorf("%s: no file found in the block\n%s", name, block[1])
			}
			for _, file := range files {
				blocks[file[1]] = append(blocks[file[1]], parts)
			}
		}
	}
	for _, file := range slices.Sorted(maps.Keys(blocks)) {
		source, err := os.ReadFile(file)
		must(t, err)
		samples = append(samples, samplesOf(file, string(source), blocks[file])...)
	}
	return samples
}

// samplesOf returns a sample for the last part that is shown, and for each part with a caller.
func samplesOf(file, source string, blocks [][]string) (samples []sample) {
	parts := filePart.FindAllStringSubmatch(source, -1)
	shownWith := func(part string) (shown string) {
		for _, block := range blocks {
			if block == nil {
				return source
			}
			if slices.Contains(block, part) {
				for _, p := range parts {
					if slices.Contains(block, p[1]) {
						shown += p[2]
					}
				}
				return shown
			}
		}
		return ""
	}
	add := func(name, shown string, required bool) {
		caller, err := os.ReadFile(filepath.Join(callersDir, name))
		if _, inGo := goCallers[name]; (required || inGo || err == nil) && !strings.Contains(shown, "// BUG:") {
			samples = append(samples, sample{name, file, source, string(caller), shown})
		}
	}
	last, ext := shownWith(""), path.Ext(file)
	for _, p := range parts {
		if shown := shownWith(p[1]); shown != "" {
			last = shown
			add(strings.TrimSuffix(file, ext)+"."+p[1]+ext, shown, false)
		}
	}
	add(file, last, true)
	return samples
}

// limits maps each fault that the block names to what its comments say about it. A limit ends at
// the first line that ends a sentence.
func (s sample) limits() map[string]string {
	limits := map[string]string{}
	var open []string
	for line := range strings.Lines(s.shown) {
		line = strings.TrimSpace(line)
		text := strings.TrimLeft(line, "/* ")
		if match := limitStart.FindStringSubmatch(text); match != nil {
			open, text = strings.Split(match[1], ", "), match[2]
		}
		if text == line {
			open = nil
		}
		for _, name := range open {
			limits[name] += " " + strings.TrimSpace(text)
		}
		if strings.HasSuffix(text, ".") {
			open = nil
		}
	}
	return limits
}

func (s sample) mentions(pattern string) bool {
	return regexp.MustCompile(pattern).MatchString(s.source + s.caller)
}

var javaConnect = regexp.MustCompile(`(\w+)\.connect\(\)`)

// ignoresRedisURL reports whether the sample would connect to an address of its own. A Go sample
// has no default address, and a Java caller may connect through another sample.
func (s sample) ignoresRedisURL() bool {
	for _, match := range javaConnect.FindAllStringSubmatch(s.caller, -1) {
		files, _ := filepath.Glob("*/" + match[1] + ".java")
		for _, file := range files {
			source, _ := os.ReadFile(file)
			s.source += string(source)
		}
	}
	return path.Ext(s.file) != ".go" && s.mentions(`"(io)?redis"|import .*[rR]edis`) && !s.mentions("REDIS_URL")
}

func (s sample) isHandler() bool { return s.caller == "" && s.mentions(`function handle\(`) }

// fixture returns a file that the callers of the sample's lesson share, or "".
func (s sample) fixture(name string) string {
	text, _ := os.ReadFile(filepath.Join(callersDir, path.Dir(s.file), name))
	return string(text)
}

func TestLimitsNameAFault(t *testing.T) {
	t.Parallel()
	for _, s := range findSamples(t) {
		for name := range s.limits() {
			if name != failsOpen && !slices.ContainsFunc(faults, func(f fault) bool { return f.name == name }) {
				t.Errorf("%s: the limit %q is not a fault of the suite", s.name, name)
			}
		}
	}
}

func TestOnlyTheCopiedBlockNamesLimits(t *testing.T) {
	t.Parallel()
	const source = `// Limit (slow work): outside every part.
// part a
// Limit (failed work): in another block.
// end
// part b
// Limit (lost reply, SIGTERM): the key
// stays.
// The process exits.
// end
`
	samples := samplesOf("new/sample.mjs", source, [][]string{{"a"}, {"b"}})
	want := map[string]string{"lost reply": " the key stays.", "SIGTERM": " the key stays."}
	if len(samples) != 1 || !maps.Equal(samples[0].limits(), want) {
		t.Errorf("got %+v, want one sample with the limits %q", samples, want)
	}
}
