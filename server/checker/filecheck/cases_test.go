package filecheck

import (
	"cmp"
	"maps"
	"strings"
	"sync"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"lockstep/server/testing/testenv"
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
	{file: "invoice-tests-result.js"},
	{file: "invoice-ignores-result.js", want: "mutual-exclusion"},
	{file: "invoice-long-ttl.js"},
	{file: "invoice-short-ttl.js", want: "ttl-covers-work"},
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

func TestCases(t *testing.T) { testCases(t, testenv.Chosen) }

func testCases(t *testing.T, part testenv.Part) {
	table := testenv.NewTable(t, part, "fail-open-line", "wrapper-false-error", "extend-not-driven", "inline-lock")
	for _, c := range cases {
		table.Run(c.name(), func(t *testing.T) {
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
			if c.name() == "leader-token" && (len(notChecked(r)) > 0 || !strings.Contains(english(r.Findings[0].Story), "two calls overlap in one process")) {
				t.Errorf("%v not checked after %q", notChecked(r), english(r.Findings[0].Story))
			}
		})
	}
}
