//go:build redis && unix

package story_test

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"lockstep/server/course/demolist"
	"lockstep/server/live/demo"
	"lockstep/server/live/livepage"
	"lockstep/server/live/realredis/realtest"
	"lockstep/server/live/redislog"
	"lockstep/server/testing/coursetest"
	"lockstep/sim/testing/golden"
	"lockstep/sim/trace"
)

type opener func(*testing.T) (*demo.Lab, error)

func ignore(*trace.Event) {}

func failover(change demolist.Change, linked bool) opener {
	return func(t *testing.T) (*demo.Lab, error) {
		config := demo.Config{Library: coursetest.Library(t), Linked: linked, Lease: 10 * trace.Minute}
		return config.FailoverLab(t.Context(), change, ignore)
	}
}

func redlock(fencing bool) opener {
	return func(t *testing.T) (*demo.Lab, error) {
		return demo.Config{Library: coursetest.Library(t), Lease: 5 * trace.Second}.RedlockLab(t.Context(), fencing, ignore)
	}
}

func crash(t *testing.T) (*demo.Lab, error) {
	return demo.Config{Library: coursetest.Library(t), Lease: 10 * trace.Minute}.CrashLab(t.Context(), ignore)
}

// A disturbance is what a presenter does in another terminal.
type disturbance func(*testing.T, livepage.Source)

// kill kills servers, and waits until the lab has noticed.
func kill(servers ...string) disturbance {
	return func(t *testing.T, source livepage.Source) {
		for _, id := range servers {
			realtest.Must(t, syscall.Kill(source.PID(id), syscall.SIGKILL))
			for !slices.Contains(source.Controls(), livepage.Control{Verb: livepage.VerbRestart, Target: id}) {
				time.Sleep(10 * time.Millisecond)
			}
		}
	}
}

func deleteKey(nodes ...string) disturbance {
	return func(t *testing.T, source livepage.Source) {
		for _, s := range source.Servers {
			if slices.Contains(nodes, s.ID) {
				realtest.Dial(t, s.Addr).Ask("DEL lock:stock-7")
			}
		}
	}
}

// Each session is played on real Redis, and its story must have the line that sets it apart.
func TestSessions(t *testing.T) {
	plain := failover(demolist.Unchanged, false)
	for name, c := range map[string]struct {
		open    opener
		before  string // the step that is disturbed
		disturb disturbance
		want    string
	}{
		"failover":           {open: plain, want: "← oversold"},
		"failover-linked":    {open: failover(demolist.Unchanged, true), want: "B requests the same lock."},
		"failover-wait":      {open: failover(demolist.Wait, false), want: "← unconfirmed"},
		"failover-fencing":   {open: failover(demolist.Fencing, false), want: "rejected: 1 < 2"},
		"failover-planned":   {open: failover(demolist.Planned, false), want: "SENTINEL FAILOVER"},
		"redlock":            {open: redlock(true), want: "rejected: 1 < 2"},
		"redlock-no-fencing": {open: redlock(false), want: "← overwrites B"},
		"redlock-crash":      {open: crash, want: "B requests the same lock."},

		disturbedPrefix + "primary":   {plain, "kill-primary", kill("n1"), "n1 stops. The demo did not kill it."},
		disturbedPrefix + "replica":   {plain, "kill-primary", kill("n2"), "Restart n2."},
		disturbedPrefix + "no-quorum": {redlock(true), "first", kill("n1", "n2"), "n2 stops. The demo did not kill it."},
		disturbedPrefix + "key":       {crash, "rival", deleteKey("n2", "n3", "n4"), "← two holders"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			lab, err := c.open(t)
			realtest.Must(t, err)
			defer lab.Close()
			realtest.Must(t, lab.Play(func(step string) {
				if step == c.before {
					c.before = ""
					c.disturb(t, lab.Source())
				}
			}))

			s := capture(lab.Source())
			if got := strings.Join(tell(s, options(t, "en", false)), "\n"); !strings.Contains(got, c.want) {
				t.Fatalf("the story lacks %q:\n%s", c.want, got)
			}
			if golden.Updating() {
				s.save(t, name)
			}
		})
	}
}

func capture(source livepage.Source) *session {
	events, log := source.Feed.History()
	return &session{
		Kind:    source.Kind,
		Change:  source.Change,
		Version: source.Version,
		Servers: source.Servers,
		Outcome: source.Outcome(),
		Impasse: source.Impasse(),
		Notes:   slices.DeleteFunc(log, func(e redislog.Entry) bool { return e.Kind == redislog.Command }),
		events:  events,
	}
}

func (s *session) save(t *testing.T, name string) {
	text, err := json.Marshal(s)
	realtest.Must(t, err)
	for i := range s.events {
		text = s.events[i].AppendJSON(append(text, '\n'))
	}
	realtest.Must(t, os.WriteFile(sessionFile(name), append(text, '\n'), 0o666))
}
