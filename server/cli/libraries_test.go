package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/testenv"
)

const libraryPrograms = "testdata/libraries"

// needPackage skips the test, except in CI, if npm has not installed a package.
func needPackage(t *testing.T, dir string) {
	t.Helper()
	_, err := os.Stat(dir)
	testenv.Require(t, err)
}

func wantOutput(t *testing.T, out string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(out, part) {
			t.Errorf("want %q in:\n%s", part, out)
		}
	}
}

// checkLibrary expects a lock that works without faults and expires during a long pause.
func checkLibrary(t *testing.T, file string) {
	t.Helper()
	wantOutput(t, exitsWith(t, exitOK, "run", file, "--brief"), "charged exactly once", "held the lock one at a time", "verdict ok")
	// The exit status varies: some libraries throw when they release a lost lock.
	wantOutput(t, combinedOutput(t, "run", file, "--brief", "--world", "paused-redlock"), "charged twice", "A paused", "verdict broken")
}

func TestInstalledLibraries(t *testing.T) {
	testenv.Long(t)
	needPackage(t, libraryPrograms+"/node_modules")
	files, err := filepath.Glob(libraryPrograms + "/*.[cm]js")
	if err != nil || len(files) < 9 {
		t.Fatalf("found %v (%v), want a program for each of the nine libraries", files, err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			if filepath.Base(file) == "redis-lock.mjs" { // it also fails on Node.js with node-redis 5.9
				wantOutput(t, exitsWith(t, exitFailed, "run", file, "--brief"), "You must specify a v4 client instance")
				return
			}
			checkLibrary(t, file)
		})
	}
}

func TestEmbeddedLibraries(t *testing.T) {
	testenv.Long(t)
	needPackage(t, "../internal/program/jsruntime/npm/node_modules/redlock4")
	for _, name := range []string{"redis-semaphore.mjs", "redlock-4.cjs", "sesamecare-redlock.mjs", "simple-redis-mutex.mjs"} {
		t.Run(name, func(t *testing.T) {
			source, err := os.ReadFile(filepath.Join(libraryPrograms, name))
			if err != nil {
				t.Fatal(err)
			}
			file := filepath.Join(t.TempDir(), name) // outside the folder that has node_modules
			if err := os.WriteFile(file, source, 0o600); err != nil {
				t.Fatal(err)
			}
			checkLibrary(t, file)
		})
	}
	for _, name := range []string{"old-redlock.js", "time-uuid.js", "library.js", "till.service.ts"} {
		t.Run(name, func(t *testing.T) {
			wantOutput(t, exitsWith(t, exitOK, "run", "testdata/cases/programs/"+name, "--brief"), "charged exactly once", "verdict ok")
		})
	}
}
