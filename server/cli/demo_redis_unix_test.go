//go:build redis && unix

package cli

import (
	"io"
	"os"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"lockstep/lessons"
	"lockstep/server/live/realredis/realtest"
	"lockstep/server/testing/testenv"
	"lockstep/sim/trace"
	"lockstep/sim/trace/tracejson"
)

const enterPrompt = "Press Enter to continue."

// Each demo runs on real Redis. A story may suggest only a command of the table.
func TestDemoStories(t *testing.T) {
	suggestion := regexp.MustCompile(`(?m)^  lockstep demo (.+?)  `)
	for args, want := range demoStories {
		t.Run(args, func(t *testing.T) {
			t.Parallel()
			p := startLockstep(t, strings.Fields("demo "+args)...)
			p.readUntil("")
			p.wantExit(exitOK)

			got := p.output.String()
			if !regexp.MustCompile("(?s)" + want).MatchString(got) {
				t.Errorf("the story does not match %s:\n%s", want, got)
			}
			for _, m := range suggestion.FindAllStringSubmatch(got, -1) {
				if demoStories[m[1]] == "" {
					t.Errorf("the story suggests %q, which this test does not run", m[1])
				}
			}
		})
	}
}

// With --pause, a demo waits before each step of its story, unless a short TTL is running.
func TestDemoPauses(t *testing.T) {
	for name, want := range map[string]string{
		"failover":      "⏎ Block ⏎ A takes ⏎ Kill ⏎ B takes ⏎ Both sell",
		"redlock-crash": "⏎ A takes ⏎ Kill ⏎ B requests ⏎ A sells",
		"redlock":       "⏎ Kill ⏎ A takes stalls expires ⏎ B takes B writes ⏎ A resumes",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := startLockstep(t, "demo", name, "--pause")
			for range strings.Count(want, "⏎") {
				p.readUntil(enterPrompt)
				io.WriteString(p.stdin, "\n")
			}
			p.readUntil("")
			p.wantExit(exitOK)

			story := strings.ReplaceAll(p.output.String(), enterPrompt, "⏎")
			landmarks := regexp.MustCompile(`⏎|Block|Kill|Both sell|stalls|expires|[AB] (takes|requests|sells|writes|resumes)`)
			if got := strings.Join(landmarks.FindAllString(story, -1), " "); got != want {
				t.Errorf("got %q, want %q:\n%s", got, want, story)
			}
		})
	}
}

// In this author's scenario, B is too early to find the new primary.
func TestDemoThatDiffersFromTheSimulatorFails(t *testing.T) {
	t.Parallel()
	scenario, err := lessons.FS.ReadFile("scenarios/failover.yaml")
	realtest.Must(t, err)
	data := t.TempDir()
	saveFile(t, data, "scenarios/failover.yaml", strings.NewReplacer("start: 3s", "start: 1s", "retries: 3", "retries: 0").Replace(string(scenario)))

	p := startLockstep(t, "demo", "failover", "--data", data)
	p.readUntil("The simulator produces different steps.")
	p.readUntil("")
	p.wantExit(exitFailed)
	if want := `differ from the simulator's: expected "gave-up B", got `; !strings.Contains(p.stderr.String(), want) {
		t.Errorf("stderr = %q, want %q", &p.stderr, want)
	}
}

// Someone writes the key on the new primary while the demo waits.
func TestDemoComparesNothingAfterAnIntervention(t *testing.T) {
	t.Parallel()
	p := startLockstep(t, "demo", "failover", "--pause")
	io.WriteString(p.stdin, "\n\n\n")
	p.readUntil("A’s lock is gone")
	port := regexp.MustCompile(`replica n2 (:\d+)`).FindStringSubmatch(p.output.String())[1]
	realtest.Dial(t, "127.0.0.1"+port).Ask("SET lock:stock-7 stranger")
	p.readUntil("Outside the demo: ")
	p.stdin.Close()
	p.readUntil("")

	p.wantExit(exitOK)
	if got := p.output.String(); strings.Contains(got, "simulator") {
		t.Errorf("the story compares the run with the simulator's:\n%s", got)
	}
}

func TestDemoOnAPagePrintsOnlyItsLinks(t *testing.T) {
	t.Parallel()
	testenv.NeedGenerated(t)
	p := startLockstep(t, "demo", "redlock-crash", "--web")
	p.readUntil("Ctrl-C")
	realtest.Must(t, p.cmd.Process.Signal(syscall.SIGINT))
	p.readUntil("")
	p.wantExit(exitOK)

	if got := p.output.String(); !regexp.MustCompile(`^(.*http://\S+\n)+Press Ctrl-C to stop\.\n$`).MatchString(got) {
		t.Errorf("want only the links, got:\n%s", got)
	}
}

// With --format json, stdout is a complete trace and the story goes to stderr. With
// stdin closed, --pause does not wait.
func TestDemoFailoverJSON(t *testing.T) {
	t.Parallel()
	p := startLockstep(t, "demo", "failover", "--linked", "--pause", "--format", "json", "--lang", "ms")
	p.stdin.Close()
	p.readUntil("")
	p.wantExit(exitOK)
	events, err := tracejson.Read(strings.NewReader(p.output.String()))
	if err != nil {
		t.Fatal(err)
	}
	for i := range events {
		if events[i].Seq != i {
			t.Fatalf("event %d has Seq %d", i, events[i].Seq)
		}
	}
	if last := &events[len(events)-1]; events[0].Kind != trace.Start || last.Kind != trace.End || last.Verdict != trace.VerdictOK {
		t.Errorf("first event %v, last event %+v", events[0].Kind, last)
	}
	for _, want := range []string{"Failover Sentinel pada ", "B ditolak.", ". Matikan induk.\n"} {
		if !strings.Contains(p.stderr.String(), want) {
			t.Errorf("stderr lacks %q:\n%s", want, &p.stderr)
		}
	}
}

// Ctrl-C, a second Ctrl-C and a closed terminal all leave no process behind.
func TestDemoInterrupted(t *testing.T) {
	letChildrenReceiveSIGHUP(t)
	for _, c := range []struct {
		name    string
		at      string // a line of the story, or "" for the start of the servers
		signals []syscall.Signal
	}{
		{"once", "SIGKILL", []syscall.Signal{syscall.SIGINT}},
		{"twice, while servers start", "", []syscall.Signal{syscall.SIGINT, syscall.SIGINT}},
		{"by SIGHUP", "three sentinels", []syscall.Signal{syscall.SIGHUP}},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			p := startLockstep(t, "demo", "failover")
			if c.at == "" {
				p.awaitTemporaryFile()
			} else {
				p.readUntil(c.at)
			}
			for _, s := range c.signals {
				p.cmd.Process.Signal(s)
			}
			p.readUntil("")
			p.wantExit(exitFailed)
			if got, want := p.stderr.String(), "lockstep: demo failover: interrupted; all servers were stopped\n"; got != want {
				t.Errorf("stderr = %q, want %q", got, want)
			}
		})
	}
}

// awaitTemporaryFile returns once a demo has begun to start its servers.
func (p *subprocess) awaitTemporaryFile() {
	p.t.Helper()
	for deadline := time.Now().Add(2 * time.Minute); time.Now().Before(deadline); time.Sleep(time.Millisecond) {
		if files, _ := os.ReadDir(p.dir); len(files) > 0 {
			return
		}
	}
	p.t.Fatal("the demo has created no folder for its servers")
}

// The demo stops cleanly when its reader, such as head, exits.
func TestDemoWithClosedStdout(t *testing.T) {
	t.Parallel()
	p := startLockstep(t, "demo", "failover")
	p.readUntil("three sentinels")
	p.pipe.Close()
	p.wantExit(exitFailed)
	if !strings.Contains(p.stderr.String(), "lockstep: cannot write: ") {
		t.Errorf("stderr = %q", &p.stderr)
	}
}
