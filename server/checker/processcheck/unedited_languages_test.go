//go:build languages

package processcheck

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockstep/server/checker/lockcheck"
	"lockstep/server/testing/testenv"
)

// testUnedited checks a project's correct and broken lock. source is the file whose BUG comment the
// finding must point at, or "" if the language prints no stack trace.
func testUnedited(t *testing.T, correct, broken Options, source string) {
	verify(t, examine(t, correct), inferredPasses)
	report := examine(t, broken)
	if verify(t, report, want{"owner-only-release": "error", "crash-recovery": "pass"}); t.Failed() {
		return
	}
	var bug lockcheck.Position
	if source != "" {
		text, err := os.ReadFile(filepath.Join(broken.Dir, source))
		if err != nil {
			t.Fatal(err)
		}
		before, _, _ := strings.Cut(string(text), "BUG:")
		bug = lockcheck.Position{File: source, Line: strings.Count(before, "\n") + 1}
	}
	if got := report.Findings[0].Position; got != bug {
		t.Errorf("the finding is at %v, want %v", got, bug)
	}
}

func build(t *testing.T, command ...string) {
	t.Helper()
	need(t, command[0])
	if out, err := exec.Command(command[0], command[1:]...).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
}

func TestUneditedPytest(t *testing.T) {
	t.Parallel()
	need(t, "python3")
	env := []string{"PYTHONPATH=" + testenv.Libraries(t, "pytest"), "PYTEST_DISABLE_PLUGIN_AUTOLOAD=1"}
	test := func(name string) Options {
		return Options{Dir: "testdata/pytest", Env: env, Command: []string{"python3", "-B", "-m", "pytest", "-p", "no:cacheprovider", "-k", name}}
	}
	testUnedited(t, test("correct"), test("broken"), "locks.py")
}

func TestUneditedGoTest(t *testing.T) {
	testenv.SkipInSample(t)
	t.Parallel()
	binary := filepath.Join(t.TempDir(), "lock.test")
	build(t, "go", "test", "-c", "-o", binary, "./testdata/gotest")
	test := func(name string) Options {
		return Options{Dir: "testdata/gotest", Command: []string{binary, "-test.run", name}}
	}
	testUnedited(t, test("Correct"), test("Broken"), "")
}

func TestUneditedSpringBoot(t *testing.T) {
	testenv.SkipInSample(t)
	t.Parallel()
	java, archive := testenv.JavaWith(t, "spring", "testdata/spring/shop"), filepath.Join(t.TempDir(), "shop.jsa")
	// Every probe starts the service again, which is cheaper from an archive of its classes.
	build(t, slices.Concat(java, []string{"-XX:ArchiveClassesAtExit=" + archive, "-Dspring.context.exit=onRefresh", "shop.Shop"})...)
	java = append(java, "-XX:SharedArchiveFile="+archive, "shop.Shop")
	post := func(path string) Options {
		return Options{Dir: "testdata/spring", Command: java, Request: &Request{Method: "POST", Path: path}}
	}
	testUnedited(t, post("/orders/7/pay"), post("/orders/7/refund"), filepath.Join("shop", "Shop.java"))
}
