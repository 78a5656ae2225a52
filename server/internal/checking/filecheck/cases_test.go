package filecheck

import (
	"cmp"
	"flag"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/evanw/esbuild/pkg/api"
	"github.com/rogpeppe/go-internal/txtar"

	"lockstep/internal/testenv"
	"lockstep/server/internal/checking/lockcheck"
)

// A lockCase is a file of testdata/cases.txtar with its right result.
type lockCase struct {
	file    string
	want    string // the errors, as errorsOf lists them; a requirement alone stands for any line
	permits int
	driver  string
	refusal string // a word of a refusal that is right too
}

var cases = []lockCase{
	{file: "fail-open-line.js", want: "fail-closed 11"},
	{file: "wrapper-false-error/lock.service.ts"},
	{file: "unset-env-false-error.js", refusal: "NODE_ENV"},
	{file: "semaphore-release-argument.js", permits: 3},
	{file: "callback-false-error.js"},
	{file: "semaphore-constant-limit.js", refusal: "--permits"},
	{file: "leader-token.js", want: "unique-token 16"},
	{file: "rw-other-names.js"},
	{file: "second-lock.js", want: "mutual-exclusion 18"},
	{file: "extend-not-driven.js", want: "owner-only-renewal 12"},
	{file: "option-never-set.js", want: "owner-only-renewal 10"},
	{file: "default-without-ttl.js", want: "crash-recovery 10"},
	{file: "open-when-disconnected.js", want: "fail-closed 6"},
	{file: "day-long-lease.js", want: "owner-only-release 9"},
	{file: "rw-reader-late-release.js", want: "owner-only-release 18"},
	{file: "rw-reader-fails-open.js", want: "fail-closed 14"},
	{file: "rw-reader-never-releases.js", want: "release-after-work 19"},
	{file: "rw-reader-process-token.js", want: "mutual-exclusion 19"},
	{file: "rw-writer-stops-waiting.js", want: "mutual-exclusion 24"},
	{file: "rw-enum-mode.ts", want: "mutual-exclusion 14"},
	{file: "neighbor-needs-files/lock.js", want: "owner-only-release 14"},
	{file: "neighbor-needs-files/lock.js", driver: "provide-existing-file.driver.js", want: "owner-only-release 14"},
	{file: "config-needs-env/lock.js"},
	{file: "upstash.js", want: "owner-only-release 12"},
	{file: "wrapper-refused/lock.service.ts", want: "owner-only-release 14"},
	{file: "harmless-collaborator.ts", want: "mutual-exclusion 12"},
	{file: "needs-init.js", want: "owner-only-release 16"},
	{file: "callbacks.js", want: "owner-only-release 13"},
	{file: "import-named-async.js", want: "owner-only-release 14"},
	{file: "async-local-storage.js"},
	{file: "lua-file/lock.js"},
	{file: "inline-lock.js", want: "owner-only-release 13"},
	{file: "caller/report.js", want: "mutual-exclusion"},
	{file: "folder/src/lock.js", want: "owner-only-release 12"},
	{file: "decorator.ts", want: "owner-only-release 8"},
	{file: "node-redis-4/lock.js", want: "crash-recovery 8"},
	{file: "installed-client/lock.js", want: "mutual-exclusion 6"},
	{file: "comment-changes-verdict.js", want: "mutual-exclusion 2"},
	{file: "renamed-release.js", want: "owner-only-release 2"},
	{file: "unusual-names.js", want: "owner-only-release 2"},
}

func (c lockCase) name() string {
	file := cmp.Or(c.driver, c.file)
	return file[:strings.IndexAny(file, "./")]
}

var caseFiles = sync.OnceValue(func() map[string]string {
	files := make(map[string]string)
	for _, f := range must(txtar.ParseFile("testdata/cases.txtar")).Files {
		files[f.Name] = string(f.Data)
	}
	return files
})

// run checks the case, after a rewrite of its entry file.
func (c lockCase) run(t *testing.T, rewrite func(string) string) (*Outcome, error) {
	files := maps.Clone(caseFiles())
	folder, _, _ := strings.Cut(c.file, "/")
	maps.DeleteFunc(files, func(name, _ string) bool { return !strings.HasPrefix(name, folder) })
	files[c.file] = rewrite(files[c.file])
	program, err := pack(t, files, c.file)
	if err != nil {
		return nil, err
	}
	return check(t, Job{Program: program, Permits: c.permits, Driver: caseFiles()[c.driver]})
}

func TestCases(t *testing.T) {
	for _, c := range testenv.Sample(cases) {
		t.Run(c.name(), func(t *testing.T) {
			t.Parallel()
			outcome, err := c.run(t, func(source string) string { return source })
			if err != nil {
				if c.refusal == "" || !strings.Contains(explain(err), c.refusal) {
					t.Errorf("refused: %s", explain(err))
				}
				return
			}
			r := outcome.Report
			if got := errorsOf(r); got != c.want && (c.want == "" || strings.TrimRight(got, " 0123456789") != c.want) {
				t.Errorf("got %q, want %q", got, c.want)
			}
			if c.want == "" && len(r.Findings)+len(notChecked(r))+len(outcome.Unreached) > 0 {
				t.Errorf("not clean: %d findings, %v not checked, %d calls unreached", len(r.Findings), notChecked(r), len(outcome.Unreached))
			}
			if c.name() == "leader-token" && (len(notChecked(r)) > 0 || !strings.Contains(english(r.Findings[0].Story), "two overlapping calls in one process")) {
				t.Errorf("%v not checked after %q", notChecked(r), english(r.Findings[0].Story))
			}
		})
	}
}

var everyRewrite = flag.Bool("every-rewrite", false, "apply every rewrite to every case")

// A rewrite changes a source without changing what it does.
type rewrite struct {
	name  string
	apply func(source, file string) string
}

var (
	identifier = regexp.MustCompile(`\b(with(Order|Stock|Read|Write|View|Edit)?Lock|(acquire|release|extend|get)(Lock|Slot)|token|key|fn|ttlMs|granted|UNLOCK)\b`)
	statement  = regexp.MustCompile(`(?m)[;{]$`)
)

var rewrites = []rewrite{
	{"comments and CRLF", func(source, _ string) string {
		const header = "/* This permits 3 readers, like a semaphore.\nimport { createClient } from 'redis';\nawait work(); */\n"
		source = statement.ReplaceAllString(source, "$0 // TODO: shared read lock; redis.del(key), setInterval(renew), { NX: true }")
		return strings.ReplaceAll(header+source, "\n", "\r\n")
	}},
	{"one line", func(source, file string) string {
		if path.Ext(file) == ".ts" { // esbuild would drop the types, which say what to inject
			return strings.Join(strings.Fields(source), " ")
		}
		return string(api.Transform(source, api.TransformOptions{MinifyWhitespace: true}).Code)
	}},
	{"names", func(source, _ string) string {
		var names []string
		return identifier.ReplaceAllStringFunc(source, func(name string) string {
			if !slices.Contains(names, name) {
				names = append(names, name)
			}
			return "q" + string(rune('a'+slices.Index(names, name)))
		})
	}},
}

// Each case gets one of the rewrites, or all of them with -every-rewrite.
func TestRewritesKeepTheVerdict(t *testing.T) {
	testenv.Long(t)
	for i, c := range cases {
		for k, r := range rewrites {
			// A driver, and a caller's imports, depend on the names.
			if !*everyRewrite && i%len(rewrites) != k || r.name == "names" && (c.driver != "" || c.name() == "caller") {
				continue
			}
			t.Run(c.name()+"/"+r.name, func(t *testing.T) {
				t.Parallel()
				outcome, err := c.run(t, func(source string) string { return r.apply(source, c.file) })
				id, _, _ := strings.Cut(c.want, " ")
				switch {
				case err != nil:
					// Without names, a question may have no answer.
					if c.refusal == "" && r.name != "names" {
						t.Errorf("refused: %s", explain(err))
					}
				case id == "" && outcome.Report.HasErrors():
					t.Errorf("a correct lock gets %s", errorsOf(outcome.Report))
				case r.name == "names" && !outcome.Report.HasErrors() && slices.Contains(notChecked(outcome.Report), lockcheck.ID(id)):
				case id != "" && !slices.ContainsFunc(outcome.Report.Findings, func(f lockcheck.Finding) bool { return string(f.ID) == id && f.Severity == lockcheck.Error }):
					t.Errorf("got %q, want %s", errorsOf(outcome.Report), id)
				}
			})
		}
	}
}
