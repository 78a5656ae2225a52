package cli

import (
	"net"
	"os"
	"path/filepath"
	"testing"

	"lockstep/server/testing/releasetest"
)

func TestBackupKeepsEarlierLessons(t *testing.T) {
	dir, _ := releasetest.Data(t)
	file := filepath.Join(t.TempDir(), "monday.db")
	mustSucceed(t, os.Mkdir(file+".lessons", 0o700))
	wantFailure(t, exitUsage, file+".lessons already exists", "backup", "--data", dir, file)
}

func TestBackupNamesWhatAKilledOneLeft(t *testing.T) {
	dir, _ := releasetest.Data(t)
	left := filepath.Join(t.TempDir(), ".lockstep-backup-123")
	mustSucceed(t, os.WriteFile(left, nil, 0o600))
	wantFailure(t, exitOK, left+" is part of an unfinished backup", "backup", "--data", dir, filepath.Join(filepath.Dir(left), "monday.db"))
}

func TestFailedBackupLeavesNoFile(t *testing.T) {
	dir, _ := releasetest.Data(t)
	mustSucceed(t, os.WriteFile(filepath.Join(dir, "lockstep.db"), []byte("not a database"), 0o600))
	target := t.TempDir()
	wantFailure(t, exitFailed, "is not a Lockstep database", "backup", "--data", dir, filepath.Join(target, "monday.db"))
	if left, _ := os.ReadDir(target); len(left) > 0 {
		t.Errorf("the failed backup left %v", left)
	}
}

func TestABackupWithLessonsIsRefusedUntilItIsRestored(t *testing.T) {
	source, rooms := releasetest.Data(t)
	dir := t.TempDir()
	file := filepath.Join(dir, "lockstep.db")
	mustRun(t, "backup", "--data", source, file)

	silent, err := net.Listen("tcp", "127.0.0.1:0") // the refusal comes before any command to Redis
	mustSucceed(t, err)
	defer silent.Close()

	advice := "run lockstep restore " + shellQuote(file) + " --data " + shellQuote(dir)
	for _, args := range [][]string{
		{"serve", "--addr", "127.0.0.1:0"},
		{"teach", "--addr", "127.0.0.1:0"},
		{"backup", filepath.Join(t.TempDir(), "again.db")},
		{"copy-to-redis", "--redis", "redis://" + silent.Addr().String()},
	} {
		wantFailure(t, exitFailed, advice, append(args, "--data", dir)...)
	}

	mustRun(t, "restore", file, "--data", dir)
	wantSameFiles(t, filepath.Join(dir, "lessons"), filesIn(t, filepath.Join(source, "lessons")))
	releasetest.CheckRooms(t, serveWithoutExpiry(t, dir), rooms)
}

func TestAServerRefusesAnUnfinishedRestore(t *testing.T) {
	dir := t.TempDir()
	mustSucceed(t, os.WriteFile(filepath.Join(dir, "lockstep.db.restoring"), nil, 0o600))
	wantFailure(t, exitFailed, "Run lockstep restore again", "serve", "--addr", "127.0.0.1:0", "--data", dir)
}

func TestRestoreNeedsADataFolder(t *testing.T) {
	t.Setenv("LOCKSTEP_DATA", "")
	wantFailure(t, exitUsage, "--data: name the data folder", "restore", "monday.db")
}
