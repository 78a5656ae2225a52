//go:build unix

package cli

import (
	"bufio"
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"lockstep/internal/testenv"
	"lockstep/server/internal/checking/lockcheck"
	"lockstep/server/internal/checking/lockcheck/output"
	"lockstep/server/internal/livepage"
	"lockstep/server/real/realtest"
)

// blindRelease is a lock in shell that deletes its key without comparing tokens. Its TTL is too long
// for a check to wait for a renewal.
const blindRelease = `r() { redis-cli -u "$REDIS_URL" "$@"; }
[ "$(r SET "${KEY:-job}" "$(od -An -N16 -tx1 /dev/urandom | tr -d ' ')" NX EX 600)" = OK ] || exit 0
curl -sS "$LOCKSTEP_WORK_URL"
r DEL "${KEY:-job}"`

func shellLock(t *testing.T) string {
	t.Helper()
	realtest.Need(t, "redis-cli", "as a client")
	realtest.Need(t, "curl", "to request the work")
	path := filepath.Join(t.TempDir(), "job.sh")
	mustSucceed(t, os.WriteFile(path, []byte(blindRelease), 0o644))
	return path
}

func TestCheckCommandFormats(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	script := shellLock(t)
	want := `error: A deletes B’s lock (owner-only-release)
  A  SET job TOKEN-A NX EX 600  -> OK
  A  starts its work
  A  finishes its work
     the network delays A’s next command
     the key expires
  B  SET job TOKEN-B NX EX 600  -> OK
  B  starts its work
  A  DEL job  -> 1
  A’s lease ended and B acquired the lock. DEL then deleted the key while B was working.
  Compare the token and delete in one Lua script.

` + script + ": "
	got := checkOutput(t, exitFailed, "--", "sh", script)
	if !strings.HasPrefix(got, want) || strings.Count(got, "error:") != 1 {
		t.Errorf("got:\n%s\nwant it to begin with:\n%s", got, want)
	}
	if !strings.Contains(got, "Not checked: ") || !strings.Contains(got, "timely-renewal") {
		t.Errorf("the unchecked requirements are not named in:\n%s", got)
	}

	// --strict fails on the renewals, which were not waited for, unless they are allowed too.
	var result output.Result
	text := checkOutput(t, exitFailed, "--format", "json", "--strict", "--allow", "owner-only-release", "--env", "KEY=other", "--", "sh", script)
	mustSucceed(t, json.Unmarshal([]byte(text), &result))
	if f := result.Findings; len(f) != 1 || f[0].ID != lockcheck.OwnerOnlyRelease || !f[0].Allowed || f[0].Commands[len(f[0].Commands)-1] != "A  DEL other  -> 1" {
		t.Errorf("JSON: %s", text)
	}
	text = checkOutput(t, exitOK, "--format", "sarif", "--strict", "--allow", "owner-only-release,timely-renewal,owner-only-renewal,renewal-stops", "--", "sh", script)
	if !strings.Contains(text, `"ruleId": "owner-only-release"`) || !strings.Contains(text, "job.sh") {
		t.Errorf("SARIF: %s", text)
	}
}

func TestCheckCommandSavesItsReplay(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	needClient(t)
	p := startLockstep(t, "check", "--web", "--", "sh", shellLock(t))
	p.readUntil("The replays stay available")
	link := regexp.MustCompile(`Replay of owner-only-release: (http://127\.0\.0\.1:\d+/en/)#(\S+)`).FindStringSubmatch(p.output.String())
	if link == nil {
		t.Fatalf("no link in:\n%s", &p.output)
	}
	get := func(path string) []byte {
		request, err := http.NewRequest("GET", link[1]+path, nil)
		mustSucceed(t, err)
		request.Header.Set("Authorization", "Bearer "+link[2])
		response, err := http.DefaultClient.Do(request)
		mustSucceed(t, err)
		defer response.Body.Close()
		body, err := io.ReadAll(response.Body)
		mustSucceed(t, err)
		return body
	}
	frame := string(get("frame"))
	for _, want := range []string{"A deletes B’s lock", "B enters the critical section", "The network delays", "This deletes B’s key"} {
		if !strings.Contains(frame, want) {
			t.Errorf("the page lacks %q:\n%s", want, frame)
		}
	}
	mustSucceed(t, openRecording(t.Context(), bytes.NewReader(get("recording")), livepage.NewFeed()))
	mustSucceed(t, p.cmd.Process.Signal(os.Interrupt))
	p.readUntil("")
	p.wantExit(exitFailed)
}

func TestCheckCommandLeavesNoProcess(t *testing.T) {
	t.Parallel()
	for _, signal := range []syscall.Signal{syscall.SIGINT, syscall.SIGKILL} {
		// The FIFO reaches its end once the grandchild, which holds it open, is gone.
		fifo := filepath.Join(t.TempDir(), "alive")
		mustSucceed(t, syscall.Mkfifo(fifo, 0o600))
		p := startLockstep(t, "check", "--wait", "1h", "--", "sh", "-c", `trap '' INT TERM HUP; (echo started; exec sleep 1000) >"$0" & wait`, fifo)
		alive, err := os.OpenFile(fifo, os.O_RDONLY|syscall.O_NONBLOCK, 0)
		mustSucceed(t, err)
		defer alive.Close()
		placeholder, err := os.OpenFile(fifo, os.O_WRONLY, 0) // until the grandchild has opened it
		mustSucceed(t, err)
		defer time.AfterFunc(2*time.Minute, func() { alive.Close() }).Stop() // fails the read
		_, err = bufio.NewReader(alive).ReadString('\n')
		mustSucceed(t, err)
		placeholder.Close()
		mustSucceed(t, p.cmd.Process.Signal(signal))
		if _, err := io.ReadAll(alive); err != nil {
			t.Errorf("after %v, a process is left: %v", signal, err)
		}
		p.wantExit(map[syscall.Signal]int{syscall.SIGINT: exitUsage, syscall.SIGKILL: -1}[signal])
	}
}

func wantRefusal(t *testing.T, args []string, want ...string) {
	t.Helper()
	var stdout, stderr strings.Builder
	status := Run(t.Context(), args, &stdout, &stderr)
	for _, text := range want {
		if status != exitUsage || !strings.Contains(stderr.String(), text) {
			t.Errorf("%q: exit status %d, want %d and %q:\n%s%s", args, status, exitUsage, text, &stdout, &stderr)
		}
	}
}

func TestCheckCommandRefusals(t *testing.T) {
	t.Parallel()
	for args, want := range map[string]string{
		"--permits 2 -- true":          "--permits does not apply to a command",
		"--driver d.js -- true":        "--driver does not apply to a command",
		"--acquire lock -- true":       "--acquire does not apply to a command",
		"--release unlock -- true":     "--release does not apply to a command",
		"--client ioredis -- true":     "--client does not apply to a command",
		"--exclude x -- true":          "--exclude does not apply to a command",
		"--env REDIS_URL=x -- true":    "REDIS_URL is set by the check",
		"--wait 0s -- true":            "--wait: 0s is not from 1s to 1h",
		"--wait 5s lock.js":            "--wait applies only to a command",
		"lock.js -- true":              "unexpected argument true",
		"-- testdata run":              "testdata is a folder",
		"-- no-such-program-for-check": "The command could not be started",
		"-- false":                     "The command failed (exit status 1) without connecting to Lockstep’s nodes",
	} {
		wantRefusal(t, append([]string{"check"}, strings.Fields(args)...), want)
	}
	wantRefusal(t, []string{"check", "--", "sh", "-c", "echo no such module >&2; exit 1"}, "before it connected to Lockstep’s nodes. Fix the error that it printed")
	wantRefusal(t, []string{"check", "--", "sh", "-c", `printf 'first\n\033[2Jlast\n' >&2`}, "Its last output was:\n  first\n  \\x1b[2Jlast\n")
}

func TestCheckNeverRunsScriptsOrFolders(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	marker := filepath.Join(dir, "ran")
	for _, name := range []string{"lock.js", "lock.ts", "LOCK.JS", "lock.tsx"} {
		mustSucceed(t, os.WriteFile(filepath.Join(dir, name), []byte("#!/bin/sh\n: >"+marker+"\n"), 0o755))
		checkOutput(t, exitUsage, "--", filepath.Join(dir, name))
	}
	checkOutput(t, exitUsage, "--", dir)
	if _, err := os.Stat(marker); err == nil {
		t.Error("a file was executed")
	}
}

// A starter runs as it is, and says what to edit. With its work in place of the placeholder, it
// requests that work.
func TestCheckStarters(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	placeholder := regexp.MustCompile(`(raise|return|throw) .*edit with_?[lL]ock.*`)
	call := map[string]string{"python": "work()", "go": `_ = errors.New; return work()`, "java": "work();", "node": "await work();"}
	for _, starter := range checkStarterList {
		t.Run(starter.language, func(t *testing.T) {
			t.Parallel()
			command := strings.Fields(strings.Replace(starter.command, "CLASSPATH", ".", 1))
			realtest.Need(t, command[0], "to run the starter")
			dir := t.TempDir()
			mustSucceed(t, os.WriteFile(filepath.Join(dir, "go.mod"), []byte("module example.com/job\n"), 0o644))
			run := func(want string, args ...string) {
				t.Helper()
				cmd := exec.Command("lockstep", args...)
				cmd.Dir = dir
				if out, _ := cmd.CombinedOutput(); !strings.Contains(string(out), want) {
					t.Fatalf("%q printed no %q:\n%s", args, want, out)
				}
			}
			run("lockstep check -- "+starter.command, "new", "check", "--for", starter.language)
			run("already exists", "new", "check", "--for", starter.language)
			check := append([]string{"check", "--wait", "10m", "--"}, command...)
			run("so that it calls your lock", check...)
			source, err := os.ReadFile(filepath.Join(dir, starter.file))
			mustSucceed(t, err)
			mustSucceed(t, os.WriteFile(filepath.Join(dir, starter.file), placeholder.ReplaceAll(source, []byte(call[starter.language])), 0o644))
			run("requested its work without sending any command", check...)
		})
	}
	wantRefusal(t, []string{"new", "check"}, "--for is missing")
	wantRefusal(t, []string{"new", "check", "--for", "ruby"}, `no starter for "ruby"`)
}
