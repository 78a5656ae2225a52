package cli

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"lockstep/server/testing/testenv"
	"lockstep/sim/testing/golden"
)

func TestMain(m *testing.M) {
	// Loading the course makes much garbage. Collecting it less often saves about a fifth
	// of the CPU time, here and in the lockstep processes that the scripts start.
	debug.SetGCPercent(400)
	testscript.Main(m, map[string]func(){
		"lockstep": func() { os.Exit(Run(context.Background(), os.Args[1:], os.Stdout, os.Stderr)) },
	})
}

var sourcePosition = regexp.MustCompile(`,"file":"[^"]*","line":\d+`)

// TestScripts runs the testscript files, which compare the command's whole output.
func TestScripts(t *testing.T) { testScripts(t, testenv.Chosen) }

func testScripts(t *testing.T, part testenv.Part) {
	table := testenv.NewTable(t, part, "redlock.txtar", "late-charge.txtar", "bad-action.txtar", "check.txtar", "help.txtar")
	files, err := filepath.Glob("testdata/script/*.txtar")
	mustSucceed(t, err)
	files = slices.DeleteFunc(files, func(file string) bool { return !table.Has(filepath.Base(file)) })
	t.Cleanup(func() {
		if t.Failed() {
			t.Log("If an output was meant to change, run make update and read the diff.")
		}
	})
	testscript.Run(t, testscript.Params{
		Files:               files,
		UpdateScripts:       golden.Updating(),
		RequireExplicitExec: true,
		Setup:               exposeTest,
		Cmds: map[string]func(*testscript.TestScript, bool, []string){
			"exits":    exits,
			"tripwire": tripwire,
			// unlined FROM TO copies events without their source positions, which change
			// when the lock code is edited.
			"unlined": func(ts *testscript.TestScript, neg bool, args []string) {
				if neg || len(args) != 2 {
					ts.Fatalf("usage: unlined from to")
				}
				text := sourcePosition.ReplaceAllString(ts.ReadFile(args[0]), "")
				ts.Check(os.WriteFile(ts.MkAbs(args[1]), []byte(text), 0o666))
			},
		},
	})
}

// Every built-in scenario has a script of the same name with its transcript.
func TestEveryScenarioHasItsTranscript(t *testing.T) {
	library, _, err := dataFlag{}.scenarios(os.Stderr)
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range library.Names() {
		b, err := os.ReadFile("testdata/script/" + name + ".txtar")
		if err != nil || !strings.Contains(string(b), "\nexec lockstep run "+name+"\ncmp stdout want\n") {
			t.Errorf("testdata/script/%s.txtar should hold the transcript: write one like redlock.txtar, and run make update (%v)", name, err)
		}
	}
}

// exits STATUS PROGRAM ARGUMENT... runs a program and checks its exit status.
func exits(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: exits status program [argument...]")
	}
	status := 0
	var exit *exec.ExitError
	if err := ts.Exec(args[1], args[2:]...); errors.As(err, &exit) {
		status = exit.ExitCode()
	} else if err != nil {
		ts.Fatalf("%v", err)
	}
	if strconv.Itoa(status) != args[0] {
		ts.Fatalf("exit status %d, want %s", status, args[0])
	}
}
