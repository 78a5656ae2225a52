//go:build redis

package cli

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"lockstep/server/live"
	"lockstep/server/live/realredis"
	"lockstep/server/live/realredis/realtest"
	"lockstep/server/testing/testenv"
	"lockstep/sim/testing/golden"
)

// TestLive runs lockstep live against real servers and compares its output, with times,
// tokens and ports masked.
func TestLive(t *testing.T) {
	for _, text := range []string{"  0.012 345", "12ab…", "1.5ms", "9.898 s", "127.0.0.1:7001"} {
		if got := maskVariableParts(text); got == text {
			t.Fatalf("%q is not masked", text)
		}
	}
	realtest.Server(t, realredis.Settings{}) // skips if Redis is missing
	testscript.Run(t, testscript.Params{
		Dir:                 "testdata/live",
		UpdateScripts:       golden.Updating(),
		RequireExplicitExec: true,
		Cmds: map[string]func(*testscript.TestScript, bool, []string){
			"exits": exits,
			// redis NAME [DIRECTIVE VALUE]... starts a server and stores its address in
			// NAME.
			"redis": func(ts *testscript.TestScript, neg bool, args []string) {
				if neg || len(args)%2 != 1 {
					ts.Fatalf("usage: redis name [directive value]...")
				}
				p, err := realredis.Server(t.Context(), realredis.Settings{Config: args[1:]})
				ts.Check(err)
				ts.Defer(p.Kill)
				ts.Setenv(args[0], p.Addr())
			},
			// stopped NAME starts a server, stores its address in NAME and kills it.
			"stopped": func(ts *testscript.TestScript, _ bool, args []string) {
				p, err := realredis.Server(t.Context(), realredis.Settings{})
				ts.Check(err)
				p.Kill()
				ts.Setenv(args[0], p.Addr())
			},
			// holds ADDR [KEY]... waits until a server has exactly these keys.
			"holds": func(ts *testscript.TestScript, neg bool, args []string) {
				want := "[" + strings.Join(quoteAll(args[1:]), ", ") + "]"
				c := realtest.Dial(t, args[0])
				deadline := time.Now().Add(time.Minute)
				for got := ""; got != want; got = c.Ask("KEYS *") {
					if time.Now().After(deadline) {
						ts.Fatalf("%s holds %s, want %s", args[0], got, want)
					}
				}
			},
			// masked FROM TO copies a file with its variable parts masked.
			"masked": func(ts *testscript.TestScript, neg bool, args []string) {
				ts.Check(os.WriteFile(ts.MkAbs(args[1]), []byte(maskVariableParts(ts.ReadFile(args[0]))), 0o666))
			},
			// kinds FROM lists the event kinds in a file of JSON lines.
			"kinds": func(ts *testscript.TestScript, neg bool, args []string) {
				var kinds []string
				for line := range strings.Lines(ts.ReadFile(args[0])) {
					_, rest, ok := strings.Cut(line, `{"kind":"`)
					kind, _, _ := strings.Cut(rest, `"`)
					if !ok {
						ts.Fatalf("%q is not an event", line)
					}
					kinds = append(kinds, kind)
				}
				fmt.Fprintln(ts.Stdout(), strings.Join(slices.Compact(kinds), " "))
			},
		},
	})
}

func quoteAll(list []string) (all []string) {
	for _, s := range list {
		all = append(all, `"`+s+`"`)
	}
	return all
}

// A second Ctrl-C exits immediately, even if a paused server has the lock key. The error
// lists the key and its TTL.
func TestLiveSecondInterruptAborts(t *testing.T) {
	p := realtest.Server(t, realredis.Settings{})
	c := liveCommand{
		Redis: []string{p.Addr()}, Clients: "1", Work: "9m", Ttl: "20m", Kind: "stock", Format: "json", Lang: "en",
		Set: []string{"lock.node_timeout=10m"},
	}
	config, clients, err := c.config()
	if err != nil {
		t.Fatal(err)
	}
	s, err := live.Open(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		p.Resume()
		s.Close()
	})
	stderr := make(chanWriter, 10)
	signals := make(chan os.Signal)
	ended := make(chan error)
	go func() {
		_, err := runSession(t.Context(), stderr, s, clients, signals)
		ended <- err
	}()
	realtest.Dial(t, p.Addr()).Await("EXISTS lockstep:live:stock-7", "(integer) 1")
	realtest.Must(t, p.Pause())
	signals <- os.Interrupt
	if got := testenv.Receive(t, stderr); got != "lockstep: releasing locks; press Ctrl-C again to exit immediately\n" {
		t.Errorf("stderr = %q", got)
	}
	signals <- os.Interrupt
	want := regexp.MustCompile(`^aborted; these keys may remain:\n  n1 \(127\.0\.0\.1:\d+\): lockstep:live:stock-7, expires within (20m|1[0-9.]+s): the server (was not sent a release|has not confirmed the release)$`)
	if err := testenv.Receive(t, ended); err == nil || !want.MatchString(err.Error()) {
		t.Errorf("error = %v, want %v", err, want)
	}
}

// A signal aborts a session that is still connecting.
func TestLiveInterruptedWhileConnecting(t *testing.T) {
	p := realtest.Server(t, realredis.Settings{})
	realtest.Must(t, p.Pause())
	signals := make(chan os.Signal, 1)
	signals <- os.Interrupt
	_, err := openSession(t.Context(), live.Config{Redis: []string{p.Addr()}, Patience: time.Hour}, signals)
	if err == nil || err.Error() != "interrupted before anything was locked" {
		t.Errorf("error = %v", err)
	}
}

// chanWriter sends each write to a channel.
type chanWriter chan string

func (c chanWriter) Write(p []byte) (int, error) {
	c <- string(p)
	return len(p), nil
}
