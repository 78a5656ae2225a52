// Package clitest runs lockstep's commands in tests, and talks to the servers that they start.
package clitest

import (
	"bufio"
	"bytes"
	"context"
	"io"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"lockstep/server/connections/redisconn/redistest"
	"lockstep/server/testing/testenv"
)

// A Main is cli.Run, which this package cannot import, because the tests of cli import it.
type Main func(ctx context.Context, args []string, stdout, stderr io.Writer) int

// MustRun runs a command that must succeed, and returns its standard output.
func (run Main) MustRun(t *testing.T, args ...string) string {
	t.Helper()
	var stdout, stderr bytes.Buffer
	if status := run(t.Context(), args, &stdout, &stderr); status != 0 || stderr.Len() > 0 {
		t.Fatalf("lockstep %q: exit status %d, %s", args, status, &stderr)
	}
	return stdout.String()
}

// Server is a running lockstep serve.
type Server struct {
	URL    string
	Stop   func() (status int)
	Stderr *bytes.Buffer // read it only after Stop

	DemoKey string // set with --demos

	instructor string // the cookie that EnterToken has earned
}

// Serve starts lockstep serve on a free port, with an empty data folder of its own. args can override both.
func (run Main) Serve(t *testing.T, args ...string) *Server {
	t.Helper()
	testenv.NeedGenerated(t)
	ctx, cancel := context.WithCancel(t.Context())
	out, stdout := io.Pipe()
	s := &Server{Stderr: &bytes.Buffer{}}
	ended := make(chan int, 1)
	defaults := []string{"serve", "--addr", "127.0.0.1:0", "--data", t.TempDir()}
	go func() {
		ended <- run(ctx, append(defaults, args...), stdout, s.Stderr)
		stdout.Close()
	}()
	s.Stop = sync.OnceValue(func() int {
		cancel()
		return testenv.Receive(t, ended)
	})
	t.Cleanup(func() { s.Stop() })
	deadline := time.AfterFunc(2*time.Minute, func() { out.CloseWithError(os.ErrDeadlineExceeded) })
	lines := bufio.NewReader(out)
	line, err := lines.ReadString('\n')
	if slices.Contains(args, "--demos") {
		second, _ := lines.ReadString('\n')
		_, s.DemoKey, _ = strings.Cut(strings.TrimSpace(second), ": ")
	}
	if !deadline.Stop() {
		t.Fatal("the server printed no address")
	}
	if err != nil {
		t.Fatalf("the server exited with status %d: %s", s.Stop(), s.Stderr)
	}
	s.URL = strings.TrimSuffix(strings.TrimPrefix(strings.TrimSpace(line), "Lockstep is at "), " (Ctrl-C stops it)")
	if !strings.Contains(s.URL, "://localhost:") {
		t.Fatalf("first line: %q", line)
	}
	go io.Copy(io.Discard, out)
	return s
}

func (run Main) ServeWithoutExpiry(t *testing.T, dir string, args ...string) *Server {
	return run.Serve(t, append(args, "--data", dir, "--room-silence", "2562047h", "--room-keep", "2562047h")...)
}

func (s *Server) WaitUntilReady(t *testing.T) {
	t.Helper()
	redistest.WaitFor(t, "Redis", func() bool { return strings.Contains(s.Get(t, "metrics"), "\nlockstep_redis_up 1") })
}

func MustSucceed(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func WantContains(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("%q is missing from %.600q", part, text)
		}
	}
}
