//go:build unix

package testenv

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
)

// dryRun returns the commands that make would run.
func dryRun(t *testing.T, args ...string) (string, error) {
	t.Helper()
	_, err := exec.LookPath("make")
	Require(t, err)
	cmd := exec.Command("make", append([]string{"-n", "GO=true"}, args...)...)
	cmd.Dir, cmd.Env = ModuleRoot(), []string{"PATH=" + os.Getenv("PATH")}
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// A renamed test fails here, and not only in the target that selects it.
func TestMakeSelectsTestsThatExist(t *testing.T) {
	if out, err := dryRun(t, "test-race", "update", "earlier-runs", "demo-sessions"); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}

func TestMakeRewritesTheRecordsOfEveryPackage(t *testing.T) {
	// These compare only with a released format, or have their own instructions in a README.
	exempt := []string{"server/classroom/roomstate", "server/checker/librarycheck"}
	out, err := dryRun(t, "update", "earlier-runs", "demo-sessions")
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	named := strings.Fields(out)

	list := exec.Command("go", "list", "-tags", "long,redis,languages,samples,browser", "-f", "{{.ImportPath}} {{.TestImports}} {{.XTestImports}}", "./...")
	list.Dir = ModuleRoot()
	packages, err := list.Output()
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(packages)) {
		path, imports, _ := strings.Cut(line, " ")
		folder := strings.TrimPrefix(path, "lockstep/")
		hasRecords := strings.Contains(imports, "lockstep/sim/testing/golden") && !slices.Contains(exempt, folder)
		if hasRecords && !slices.Contains(named, "./"+folder) {
			t.Errorf("make update misses %s: add it and its tests in .ci/suites.mk", folder)
		}
	}
}

func TestMakeStopsIfAWordSelectsNoTest(t *testing.T) {
	if out, err := dryRun(t, "test-race", "RACE_SITE_TESTS=TestServe TestRoom"); err != nil || !strings.Contains(out, "|TestServe|TestRoom' ./server/") {
		t.Errorf("with two words that match: %v\n%s", err, out)
	}
	for _, word := range []string{"TestRenamed", "TestRoo$$", "newSiteWith"} { // the last one is a helper
		out, err := dryRun(t, "test-race", "RACE_SITE_TESTS=TestServe "+word)
		if err == nil || !strings.Contains(out, "matches "+strings.TrimSuffix(word, "$")) {
			t.Errorf("with %s: %v\n%s", word, err, out)
		}
	}
}

// Otherwise, make test would skip the tests that call NeedGenerated.
func TestMakeTestGeneratesFirst(t *testing.T) {
	out, err := dryRun(t, "test", "NODE_FOUND=v100.0.0")
	before, _, found := strings.Cut(out, ".ci/suite -plain quick")
	if err != nil || !found || !strings.Contains(before, "run ./web/build") {
		t.Fatalf("the client is not built before the tests: %v\n%s", err, out)
	}
	for _, file := range generatedFiles(t) {
		if folder, _, ok := strings.Cut(file, "/node_modules/"); ok && !strings.Contains(before, " "+folder) {
			t.Errorf("%s is not installed before the tests:\n%s", folder, out)
		}
	}
}

func TestMakeChoosesTheAddress(t *testing.T) {
	const variable = "LOCKSTEP_ADDR=127.0.0.1:9000"
	for _, test := range []struct {
		name string
		args []string
		want string
	}{
		{"default", []string{"run"}, "localhost:8080"},
		{"the server's variable", []string{"run", variable}, "127.0.0.1:9000"},
		{"the server's variable in make dev", []string{"dev", variable}, "127.0.0.1:9000"},
		{"PORT overrides the variable", []string{"run", variable, "PORT=9001"}, "localhost:9001"},
		{"ADDR overrides both", []string{"run", variable, "PORT=9001", "ADDR=:9002"}, ":9002"},
	} {
		t.Run(test.name, func(t *testing.T) {
			out, err := dryRun(t, test.args...)
			if err != nil {
				t.Fatalf("%v\n%s", err, out)
			}
			if want := "serve --addr " + test.want; !strings.Contains(out, want) {
				t.Errorf("want %q in:\n%s", want, out)
			}
		})
	}
}
