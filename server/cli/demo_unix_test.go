//go:build unix

package cli

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"lockstep/sim/trace/tracejson"
)

// demoStories has a pattern for each demo's story, on either kind of server. It bears out the description
// with which another story suggests that demo. Package story has the whole texts.
var demoStories = map[string]string{
	"failover":                  `Kill the primary.*A’s lock is gone.*two holders.*sold 2 of 1 +← oversold.*--fencing.*--wait.*redlock-crash`,
	"failover --fencing":        `sold 1 of 1\n.*A +sells the item, token 1 +rejected: 1 < 2.*No damage`,
	"failover --wait":           `A→n1 +WAIT.*B→n2 +WAIT.*Nothing is oversold, and nothing is sold`,
	"failover --linked --brief": `\nn1 +(SIGKILL|killed).*\+switch-master n1 n2\n.*B→n2 +SET .*\(nil\).*B was refused`,
	"redlock-crash":             `n1–n5: OK.*(SIGKILL|killed).*n2–n5: \(nil\).*No damage\. B was refused`,
	"redlock":                   `pauses.*lock:report expires.*A +writes the report, token 1 +rejected: 1 < 2`,
	"redlock --no-fencing":      `← overwrites B.*lockstep demo redlock  `,
}

// runDemo plays a demo in this process.
func runDemo(t *testing.T, args string) (stdout, stderr string, status int) {
	var out, errors bytes.Buffer
	status = Run(t.Context(), strings.Fields("demo "+args), &out, &errors)
	return out.String(), errors.String(), status
}

func TestDemoWithoutRedisIsSimulated(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	stdout, story, status := runDemo(t, "redlock-crash --format json")
	if status != exitOK {
		t.Fatalf("exit status %d: %s", status, story)
	}

	const opening = "Redlock on simulated Redis. One item is in stock.\nFor real Redis, install it, for example with "
	if !strings.HasPrefix(story, opening) {
		t.Errorf("the story does not start with %q:\n%s", opening, story)
	}
	if want := demoStories["redlock-crash"]; !regexp.MustCompile("(?s)" + want).MatchString(story) {
		t.Errorf("the story does not match %s:\n%s", want, story)
	}

	_, err := tracejson.Read(strings.NewReader(stdout))
	mustSucceed(t, err)
	if start, _, _ := strings.Cut(stdout, "\n"); !strings.HasSuffix(start, `,"simulated":true}`) {
		t.Errorf("the start event is not marked as simulated: %s", start)
	}
}

func TestOnlyTheFlagSimulatesARedisThatCannotStart(t *testing.T) {
	bin := t.TempDir()
	mustSucceed(t, os.WriteFile(filepath.Join(bin, "redis-server"), []byte("#!/bin/sh\necho out of order\nexit 1\n"), 0o755))
	t.Setenv("PATH", bin)

	for _, name := range []string{"failover", "redlock-crash"} {
		stdout, stderr, status := runDemo(t, name)
		if status != exitFailed || stdout != "" {
			t.Errorf("%s: exit status %d, want %d and no story:\n%s", name, status, exitFailed, stdout)
		}
		if !strings.Contains(stderr, "out of order") {
			t.Errorf("%s: the error lacks the server's output: %s", name, stderr)
		}
	}

	story, stderr, _ := runDemo(t, "redlock-crash --simulated")
	if !strings.Contains(story, "For real Redis, leave out --simulated.") {
		t.Errorf("with --simulated, the story does not say how to get real Redis:\n%s%s", story, stderr)
	}
}
