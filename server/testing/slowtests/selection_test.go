package main

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/server/testing/testenv"
)

func TestAChangeSelectsItsTests(t *testing.T) {
	t.Chdir(testenv.ModuleRoot())
	files, err := findTests(strings.Join(testenv.Suites(t), ","), "./...")
	if err != nil {
		t.Fatal(err)
	}
	const (
		checks    = "server/cli ^TestDriverStyles$"
		languages = "server/cli ^TestInstalledLibraries$"
		exercises = "server/course/exercise ^TestCourse_OtherCases$"
		samples   = "lessons/code/tests/internal ^TestJavaSamples$"
		faults    = "lessons/code/tests/internal ^TestFaults$"
		runOnce   = faults + "/^mjs$/^(run-once|control)$"
		redisson  = faults + "//^(redisson|control)$"
		job       = "lessons/code/tests/internal ^TestCompleteJob$"
		rooms     = "server/classroom/clustertest ^TestSmallFailover$"
		harness   = faults + "//^(releasing-safely|control)$"
		java      = faults + "/^java$"
	)
	always := []string{
		"server/testing/releasetest ^TestReleased27c134dData$", "server/cli ^TestServersOnRedis$",
		"web/browsertest ^TestFirefoxSmoke$", "server/live/demo ^TestOnRealRedis$", "server/cli ^TestCheckFolder$",
		"web/text/verdict ^TestVerdictsUnderFaults$", "web/browsertest ^TestStepperJourney$", "web/browsertest ^TestReleasedProgressOpens$",
		"web/browsertest ^TestLiveClickerGivesTheFailoverDemoWithoutRedis$",
	}
	for changed, want := range map[string][]string{
		"server/site/rounds.go":                                    nil,
		"server/site/classpages/room_open.go":                      {rooms},
		"lessons/fencing.en.md":                                    {samples, exercises, rooms},
		"lessons/code/internal/job/job.go":                         {samples, job, exercises, checks},
		"server/course/lesson/exercise.go":                         {exercises, rooms},
		"server/course/modulecall/modulecall.go":                   {exercises, rooms},
		"server/storage/sqlitestore/store.go":                      {rooms},
		"sim/lock/redlock.go":                                      {languages},
		"lessons/code/run-once/once.mjs":                           {samples, runOnce, exercises, checks},
		"lessons/code/testdata/callers/run-once/once.shutdown.mjs": {samples, runOnce, exercises, checks},
		"lessons/code/the-first-lock/FirstLock.java":               {samples, java, exercises, checks},
		"lessons/code/using-a-library/mutex.mjs":                   {samples, job, exercises, checks},
		"lessons/code/testdata/callers/redisson/schema.sql":        {samples, redisson, exercises, checks},
		"lessons/code/shared/release.mjs":                          {samples, job, faults, exercises, checks},
		"lessons/code/tests/internal/fault_rig_test.go":            {samples, job, harness, exercises, checks},
		"server/checker/lockcheck/probe.go":                        {checks, languages, exercises},
		"server/checker/sandbox/server.go":                         {languages},
		"server/cli/inference_test.go":                             {checks},
		"sim/analysis/diagnosis/watchdog.go":                       {checks, exercises},
		"lessons/scenarios/shop.yaml":                              {checks, languages, exercises, rooms},
		"go.sum":                                                   {checks, languages, exercises, samples, job, faults, rooms},
	} {
		selected, leftOut := selectTests(files, []string{changed})
		runs := make(map[string]bool)
		for _, j := range planJobs(selected) {
			for _, pattern := range j.patterns {
				runs[j.folder+" "+pattern] = true
			}
		}
		for _, test := range append([]string{checks, languages, exercises, samples, job, faults, runOnce, redisson, harness, java, rooms}, always...) {
			if want := slices.Contains(want, test) || slices.Contains(always, test); runs[test] != want {
				t.Errorf("after a change to %s, %s runs: %v, want %v", changed, test, runs[test], want)
			}
		}
		if (leftOut == nil) != (changed == "go.sum") {
			t.Errorf("after a change to %s, it reports leaving out %q", changed, leftOut)
		}
	}
}

func TestAChangeSelectsItsBrowserTests(t *testing.T) {
	t.Chdir(testenv.ModuleRoot())
	files, err := findTests("browser", "./...")
	if err != nil {
		t.Fatal(err)
	}
	const (
		stepper   = "^TestStepperHoldsStillOnAPhone$"
		room      = "^TestRoomReconnects$"
		everyPage = "^TestNoHorizontalScroll$"
	)
	for changed, want := range map[string][]string{
		"server/cli/backup.go":                 nil,
		"web/templates/header.html":            {everyPage},
		"web/style/stepper-phone.css":          {stepper, everyPage},
		"server/classroom/room/room.go":        {room},
		"web/browsertest/room_clicker_test.go": {room, everyPage},
	} {
		selected, _ := selectTests(files, []string{changed})
		patterns := planJobs(selected)[0].patterns
		for _, test := range []string{stepper, room, everyPage} {
			if got, want := slices.Contains(patterns, test), slices.Contains(want, test); got != want {
				t.Errorf("after a change to %s, %s runs: %v, want %v", changed, test, got, want)
			}
		}
	}
}

func TestOnlyABroadChangeSamplesTheBrowserTests(t *testing.T) {
	t.Chdir(testenv.ModuleRoot())
	files, err := findTests("browser", "./...")
	if err != nil {
		t.Fatal(err)
	}

	narrow := []string{"web/style/stepper-phone.css"}
	selected, _ := selectTests(files, narrow)
	if _, leftOut := sampleBrowserTests(selected, narrow); leftOut != 0 {
		t.Errorf("a change to one feature leaves out %d of its tests, want none", leftOut)
	}

	const edited = "web/browsertest/room_clicker_test.go"
	sample, leftOut := sampleBrowserTests(files, []string{edited})
	if leftOut == 0 {
		t.Error("a change to every feature leaves out no test")
	}
	kept := planJobs(sample)[0].patterns
	for _, f := range files {
		for _, pattern := range f.patterns {
			mustRun := f.path == edited || ruleOf(f).inputs == "" || isJourney(pattern)
			if mustRun && !slices.Contains(kept, pattern) {
				t.Errorf("the sample lacks %s of %s", pattern, f.path)
			}
		}
	}
}

func TestEveryFeatureHasAJourneyThatAlwaysRuns(t *testing.T) {
	t.Chdir(testenv.ModuleRoot())
	files, err := findTests(allSuites, "./...")
	if err != nil {
		t.Fatal(err)
	}
	selected, _ := selectTests(files, nil)
	for _, name := range journeys {
		if !slices.ContainsFunc(selected, func(f testFile) bool { return slices.Contains(f.patterns, "^"+name+"$") }) {
			t.Errorf("no slow test is named %s", name)
		}
	}

	page, err := os.ReadFile("docs/contributing.md")
	if err != nil {
		t.Fatal(err)
	}
	features := regexp.MustCompile("(?m)^\\| ([^|]+) \\|.*\\| `(Test\\w+)`[^|]*\\|$").FindAllStringSubmatch(string(page), -1)
	if len(features) == 0 {
		t.Fatal("docs/contributing.md has no table of features")
	}
	for _, feature := range features {
		if !slices.ContainsFunc(journeys, func(name string) bool { return strings.HasPrefix(name, feature[2]) }) {
			t.Errorf("%s has no journey whose name starts with %s", feature[1], feature[2])
		}
	}
}

func TestAnEditedTestIsNotASample(t *testing.T) {
	got := faultPatterns([]string{"lessons/code/tests/js/once.test.mjs", "lessons/code/tests/internal/once_test.go"})
	if got != nil {
		t.Errorf("it injects faults into %q", got)
	}
}

func TestReadersOfTheCourseRunWhenItChanges(t *testing.T) {
	t.Chdir(testenv.ModuleRoot())
	files, err := findTests(strings.Join(testenv.Suites(t), ","), "./...")
	if err != nil {
		t.Fatal(err)
	}
	for changed, reads := range map[string]*regexp.Regexp{
		"lessons/thundering-herds.en.md": regexp.MustCompile(`lesson\.Load\(|lessons\.FS, "[^"]*\.md"`),
		"lessons/scenarios/new.yaml":     regexp.MustCompile(`scenario\.Open\(|[lL]ibrary\(\)`),
	} {
		selected, _ := selectTests(files, []string{changed})
		readers := 0
		for _, f := range files {
			source, err := os.ReadFile(f.path)
			if err != nil {
				t.Fatal(err)
			}
			if !reads.Match(source) {
				continue
			}
			readers++
			if !slices.ContainsFunc(selected, func(s testFile) bool { return s.path == f.path }) {
				t.Errorf("%s reads %s, but does not run after it changes", f.path, changed)
			}
		}
		if readers == 0 {
			t.Errorf("no test matches %s", reads)
		}
	}
}

// A renamed input would silently stop selecting its tests.
func TestEveryGlobMatchesAFile(t *testing.T) {
	t.Chdir(testenv.ModuleRoot())
	for _, r := range rules {
		for glob := range strings.FieldsSeq(r.tests + " " + r.inputs + " " + sharedByAll + " " + completeJob + " lessons/code/" + harnessLesson) {
			if found, _ := filepath.Glob(glob); found == nil {
				t.Errorf("the rule for %s lists %s, which matches no file", r.name, glob)
			}
		}
	}
}

func TestChangesComeFromGit(t *testing.T) {
	t.Chdir(t.TempDir())
	files := []testFile{{path: "lessons/code/tests/internal/lock_test.go", tag: "samples", patterns: []string{"^TestLock$"}}}
	if got := affectedSince("HEAD", files); len(got) != 1 {
		t.Errorf("without history, it selects %v", got)
	}
	git := func(args string) {
		if _, err := output("git", strings.Fields("-c user.name=test -c user.email=test@example.com -c commit.gpgsign=false "+args)...); err != nil {
			t.Fatal(err)
		}
	}
	write := func(name, text string) {
		if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for _, name := range []string{"edited", "old", "same"} {
		write(name, name)
	}
	git("init")
	git("add .")
	git("commit -m first")
	if got := affectedSince("HEAD", files); got != nil {
		t.Errorf("without a change, it selects %v", got)
	}
	git("mv old renamed")
	git("commit -m second")
	write("edited", "")
	write("新 file", "")
	want := []string{"edited", "old", "renamed", "新 file"}
	if got, err := changedSince("HEAD~"); err != nil || !slices.Equal(got, want) {
		t.Errorf("changed files = %q, %v; want %q", got, err, want)
	}
}

func TestReplacedRequirements(t *testing.T) {
	const before = "module m\n\ngo 1.26.0\n\nrequire (\n\ta.org/a v1.0.0\n\tb.org/b v1.0.0 // indirect\n)\n"
	for _, row := range []struct {
		name, after, modules string
		ok                   bool
	}{
		{"an added module", before + "require c.org/c v1.0.0\n", "", true},
		{"a comment", strings.Replace(before, " // indirect", "", 1), "", true},
		{"an upgrade", strings.Replace(before, "b v1.0.0", "b v1.0.1", 1), "b.org/b", true},
		{"another Go", strings.Replace(before, "1.26.0", "1.27.0", 1), "", false},
		{"a replacement", before + "replace a.org/a => ../a\n", "", false},
		{"a syntax error", before + "require (", "", false},
	} {
		modules, ok := replacedRequirements([]byte(before), []byte(row.after))
		if got := strings.Join(modules, " "); got != row.modules || ok != row.ok {
			t.Errorf("%s: got %q, %t, want %q, %t", row.name, got, ok, row.modules, row.ok)
		}
	}
}

func TestAModuleStandsForTheFilesThatImportIt(t *testing.T) {
	t.Chdir(testenv.ModuleRoot())
	if want := strings.Join(testenv.Suites(t), ","); allSuites != want {
		t.Errorf("allSuites is %q, want %q", allSuites, want)
	}
	packages, err := listPackages()
	if err != nil {
		t.Fatal(err)
	}

	files := filesUsing([]string{"modernc.org/libc"}, packages)
	if !anyMatches("server/storage/sqlitestore", files) {
		t.Errorf("libc affects %q, want the store that imports it through SQLite", files)
	}
	if anyMatches("sim "+sharedBySamples, files) {
		t.Errorf("libc affects %q, want neither the simulator nor the code that all samples share", files)
	}
}

func TestEveryFailedJobIsReported(t *testing.T) {
	defer func(command string) { goCommand = command }(goCommand)
	goCommand = "false"
	err := runJobs(newReport(os.Stdout), []job{{folder: "waits"}, {folder: "computes", computes: true}}, nil)
	if err == nil || !strings.Contains(err.Error(), "waits") || !strings.Contains(err.Error(), "computes") {
		t.Errorf("got %v, want both failures", err)
	}
}
