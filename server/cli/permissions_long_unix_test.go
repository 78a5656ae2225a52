//go:build long && unix

package cli

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"

	"lockstep/internal/testing/testenv"
)

// unprivileged returns a lockstep command to which file permissions apply, with its user id.
func unprivileged(t *testing.T, dir string, args ...string) (*exec.Cmd, int) {
	cmd, uid := exec.Command(testenv.Binary(t), args...), os.Geteuid()
	if uid == 0 {
		binary, err := os.ReadFile(cmd.Path) // the checkout may be private
		mustSucceed(t, err)
		cmd.Path, uid = filepath.Join(t.TempDir(), "lockstep"), 61234
		mustSucceed(t, os.WriteFile(cmd.Path, binary, 0o755))
		mustSucceed(t, os.Chmod(filepath.Dir(dir), 0o755))
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: uint32(uid), Gid: uint32(uid)}}
	}
	return cmd, uid
}

func serveUnprivileged(t *testing.T, dir string) (s *testServer, uid int) {
	testenv.NeedGenerated(t)
	cmd, uid := unprivileged(t, dir, "serve", "--addr", "127.0.0.1:0", "--data", dir)
	s = &testServer{Stderr: new(bytes.Buffer)}
	cmd.Stderr = s.Stderr
	stdout, err := cmd.StdoutPipe()
	mustSucceed(t, err)
	mustSucceed(t, cmd.Start())
	s.Stop = sync.OnceValue(func() int {
		cmd.Process.Signal(os.Interrupt)
		io.Copy(io.Discard, stdout)
		cmd.Wait()
		return cmd.ProcessState.ExitCode()
	})
	t.Cleanup(func() { s.Stop() })
	line, err := bufio.NewReader(stdout).ReadString('\n')
	if err != nil {
		t.Fatalf("the server exited with status %d: %s", s.Stop(), s.Stderr)
	}
	s.URL = strings.Fields(line)[3]
	return s, uid
}

func TestUnwritableDataFolderIsAWarning(t *testing.T) {
	const warning = "Nothing is being saved"
	note := regexp.MustCompile(`classes in memory|id="sync-memory"|data-retention>[^<]*no data folder`)
	dir := t.TempDir()
	mustSucceed(t, os.Chmod(dir, 0o555))
	s, uid := serveUnprivileged(t, dir)
	wantContains(t, s.Get(t, "readyz"), "ok")
	wantContains(t, s.Get(t, "metrics"), "lockstep_data_folder_unwritable 1", `lockstep_room_refusals_total{why="not-kept"} 0`)
	presenter := presenterPage(t, s)
	for _, page := range []string{s.Get(t, "en/class"), s.Get(t, "en/progress"), presenter} {
		if !strings.Contains(page, warning) || note.MatchString(page) {
			t.Errorf("want the warning in place of the note about memory: %.300s", page)
		}
	}
	s.Stop()
	wantContains(t, s.Stderr.String(), fmt.Sprintf("let user id %d write to %s", uid, dir))

	s = serve(t)
	wantContains(t, s.Get(t, "metrics"), "lockstep_data_folder_unwritable 0")
	for _, page := range []string{s.Get(t, "en/class"), s.Get(t, "en/progress"), presenterPage(t, s)} {
		if strings.Contains(page, warning) || !note.MatchString(page) {
			t.Errorf("without --data, want only the note about memory: %.300s", page)
		}
	}
}

// presenterPage opens a room.
func presenterPage(t *testing.T, s *testServer) string {
	jar, err := cookiejar.New(nil)
	mustSucceed(t, err)
	response, err := (&http.Client{Jar: jar}).PostForm(s.URL+"en/room/open", url.Values{"lesson": {"the-first-lock"}})
	mustSucceed(t, err)
	defer response.Body.Close()
	page, err := io.ReadAll(response.Body)
	mustSucceed(t, err)
	return string(page)
}

func TestUnreadableLessonsGetOneMessage(t *testing.T) {
	dir := t.TempDir()
	folder := filepath.Join(dir, "lessons")
	mustSucceed(t, os.Chmod(dir, 0o777))
	mustSucceed(t, os.Mkdir(folder, 0))
	t.Cleanup(func() { os.Chmod(folder, 0o700) })
	s, uid := serveUnprivileged(t, dir)
	message := fmt.Sprintf("%s: permission denied; it must be a folder that user id %d can read", folder, uid)
	wantContains(t, s.Get(t, "en/"), "lesson/fencing")
	s.Get(t, "en/lesson/break-the-shop/outlast-the-lock")
	s.Stop()
	if log := s.Stderr.String(); strings.Count(log, "WARN") != 1 || !strings.Contains(log, message) {
		t.Errorf("want one warning with %q, got:\n%s", message, log)
	}
	for status, args := range map[int][]string{exitFailed: {"lint", dir}, exitUsage: {"run", "redlock", "--data", dir}} {
		cmd, _ := unprivileged(t, dir, args...)
		if out, _ := cmd.CombinedOutput(); string(out) != "lockstep: "+message+"\n" || cmd.ProcessState.ExitCode() != status {
			t.Errorf("%q exits with %d: %s", args, cmd.ProcessState.ExitCode(), out)
		}
	}
}
