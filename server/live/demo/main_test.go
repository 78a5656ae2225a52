package demo_test

import (
	"flag"
	"fmt"
	"os"
	"runtime"
	"strconv"
	"testing"

	"lockstep/lessons"
	"lockstep/server/live/demo"
	"lockstep/sim/scenario"
)

// TestMain fails if a test leaves files in the temporary directory. It runs more tests in parallel than
// there are CPUs, because they mostly wait for sentinels.
func TestMain(m *testing.M) {
	flag.Set("test.parallel", strconv.Itoa(2*runtime.GOMAXPROCS(0))) // the command line is parsed later, and overrides it

	dir, err := os.MkdirTemp("", "demo")
	if err != nil {
		panic(err)
	}
	os.Setenv("TMPDIR", dir)
	status := m.Run()
	if left, _ := os.ReadDir(dir); len(left) > 0 {
		fmt.Printf("FAIL: left in the temporary folder: %v\n", left)
		status = 1
	}
	os.RemoveAll(dir)
	os.Exit(status)
}

func newConfig(t *testing.T) demo.Config {
	t.Helper()
	library, err := scenario.Open(lessons.FS)
	if err != nil {
		t.Fatal(err)
	}
	return demo.Config{Library: library}
}
