package cli

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/server/classroom/roster"
	"lockstep/server/storage/sqlitestore"
	"lockstep/server/testing/testenv"
)

// useTemporaryHome gives the test a configuration folder of its own, and returns Lockstep's part of it.
func useTemporaryHome(t *testing.T) string {
	home := t.TempDir()
	for _, name := range []string{"HOME", "XDG_CONFIG_HOME", "AppData"} {
		t.Setenv(name, home)
	}
	config, err := os.UserConfigDir()
	mustSucceed(t, err)
	return filepath.Join(config, "lockstep")
}

func TestPlainServeKeepsAClassBesideTeach(t *testing.T) {
	ofTeach, err := sqlitestore.Open(useTemporaryHome(t))
	mustSucceed(t, err)
	defer ofTeach.Close()

	s := serve(t, "--data", "")
	class := createClass(t, s, "title=Night+shift")
	s.Stop()

	s = serve(t, "--data", "")
	wantContains(t, s.Expect(t, 200, class.path("table"), class.cookie, ""), "Night shift")
}

// storeClasses creates a database in dir, with a class for each title, which is also its code.
func storeClasses(t *testing.T, dir string, titles ...string) {
	t.Helper()
	db, err := sqlitestore.Open(dir)
	mustSucceed(t, err)
	defer db.Close()
	for _, title := range titles {
		class := roster.Roster{ID: title, Kind: roster.Class, Title: title, Expires: time.Now().Add(time.Hour)}
		mustSucceed(t, db.Rosters().Create(t.Context(), class, 10))
	}
}

func wantClasses(t *testing.T, store roster.Store, want ...string) {
	t.Helper()
	classes, err := store.List(t.Context(), roster.Class)
	mustSucceed(t, err)
	var got []string
	for _, class := range classes {
		got = append(got, class.Title)
	}
	slices.Sort(got)
	if !slices.Equal(got, want) {
		t.Errorf("the classes are %q, want %q", got, want)
	}
}

// stoppingWriter stops a server when it prints.
type stoppingWriter struct {
	strings.Builder
	stop context.CancelFunc
}

func (w *stoppingWriter) Write(p []byte) (int, error) {
	w.stop()
	return w.Builder.Write(p)
}

// startAndStop runs serve or teach until it has started or failed, and returns all its output.
func startAndStop(t *testing.T, status int, args ...string) string {
	t.Helper()
	testenv.NeedGenerated(t)
	t.Setenv("BROWSER", "true") // a command that opens nothing
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()

	stdout := &stoppingWriter{stop: cancel}
	var stderr strings.Builder
	if got := Run(ctx, append(args, "--addr", "127.0.0.1:0"), stdout, &stderr); got != status {
		t.Errorf("%q: exit status %d, want %d: %s", args, got, status, &stderr)
	}
	return stdout.String() + stderr.String()
}

func TestBackupFindsTheClassOfARunningServer(t *testing.T) {
	ofTeach := useTemporaryHome(t)
	serve(t, "--data", "").Stop()
	createClass(t, serve(t, "--data", ofTeach), "title=Night+shift")

	restored := t.TempDir()
	wantContains(t, mustRun(t, "backup", filepath.Join(restored, "lockstep.db")), "folder of teach, "+ofTeach+"\n")
	db, err := sqlitestore.Open(restored)
	mustSucceed(t, err)
	defer db.Close()
	wantClasses(t, db.Rosters(), "Night shift")
}

func TestBackupCreatesNoDefaultFolder(t *testing.T) {
	root := useTemporaryHome(t)
	wantFailure(t, exitUsage, "no default data folder under "+root, "backup", filepath.Join(t.TempDir(), "monday.db"))
	if _, err := os.Stat(root); err == nil {
		t.Errorf("backup has created %s", root)
	}
}

func TestStartDescribesTheSetup(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("LOCKSTEP_INSTRUCTOR_TOKEN", "")
	out := startAndStop(t, exitOK, "serve", "--data", dir)
	wantContains(t, out, thisBuild().String(), dir+" (new database)", "Anyone who can reach this server can open a room")

	t.Setenv("LOCKSTEP_INSTRUCTOR_TOKEN", "hunter2")
	out = startAndStop(t, exitOK, "serve", "--data", dir)
	wantContains(t, out, dir+" (existing database)", "requires the instructor token")
	if strings.Contains(out, "hunter2") {
		t.Errorf("the token was printed:\n%s", out)
	}
}

func TestTestsCannotUseTheRealDataFolder(t *testing.T) {
	useTemporaryHome(t)
	t.Setenv("GOTMPDIR", t.TempDir()) // so that the home no longer counts as temporary
	wantFailure(t, exitFailed, "a test must not use", "serve", "--addr", "127.0.0.1:0")
	wantFailure(t, exitFailed, "a test must not use", "backup", filepath.Join(t.TempDir(), "monday.db"))
}
