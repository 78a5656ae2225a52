//go:build samples && unix

package code_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"testing"

	"lockstep/server/testing/testenv"
)

// failClosed is the only requirement of lockstep check that can be excused, because a lock that
// only saves work breaks it on purpose.
const failClosed = "fail-closed"

// A checker runs lockstep check.
type checker struct {
	binary string
	// These limit how many checks run at once. A file's uses every processor, and a process's mostly waits.
	files, processes, jvms slots
}

func newChecker(t *testing.T) *checker {
	return &checker{binary: testenv.Binary(t), files: make(slots, 1), processes: newSlots(2), jvms: newSlots(1)}
}

// A checkReport is the JSON that lockstep check prints.
type checkReport struct {
	Findings   []struct{ ID, Severity, Message string }
	Passed     []string
	NotChecked []struct {
		ID, Reason   string
		Inapplicable bool
	} `json:"not_checked"`

	how    string
	judged bool
	output string
}

// errors returns the requirements that the sample breaks without saying so.
func (r checkReport) errors(s sample) (ids []string) {
	for _, f := range r.Findings {
		if f.Severity == "error" && (f.ID != failClosed || !s.expects("outage", failsOpen)) {
			ids = append(ids, f.ID)
		}
	}
	return ids
}

// check requires that a sample which holds a Redis lock gets no error, and logs what is not checked.
func (c *checker) check(t *testing.T, s sample, command []string, healthy behavior, cluster bool, pg *postgres) {
	if healthy.locks == nil {
		t.Log("not checked: a healthy call holds no lock in Redis")
		return
	}
	var outOfScope string
	switch {
	case s.isHandler():
		outOfScope = "a request handler has no critical section to give to lockstep check"
	case cluster:
		outOfScope = "Redis Cluster cannot be checked as a command"
	case slices.Contains(healthy.keyTypes, "zset"):
		outOfScope = "a semaphore cannot be checked as a command"
	case healthy.ttl > maxLease:
		outOfScope = "its key records that a job has run, and is not a lock"
	}
	if outOfScope != "" && (path.Ext(s.file) != ".mjs" || s.isHandler() || healthy.ttl > maxLease) {
		t.Log("not checked: " + outOfScope)
		return
	}
	var env []string
	if healthy.sql != nil {
		_, _, env = newDatabase(t, pg, s)
	}
	run := func() checkReport { return c.run(t, s, command, env) }
	if outOfScope != "" {
		run = func() checkReport { return c.runFunctions(t, s) }
	}
	var report checkReport
	for range attempts { // A process can time out on a busy machine. An error is never retried.
		if report = run(); report.judged || report.errors(s) != nil {
			break
		}
		t.Logf("repeated, because it is inconclusive:\n%.3000s", report.output)
	}
	if !report.judged || report.errors(s) != nil {
		t.Fatalf("as a %s: errors %q\n%.3000s", report.how, report.errors(s), report.output)
	}
	t.Logf("as a %s: %d requirements pass", report.how, len(report.Passed))
	for _, f := range report.Findings {
		t.Logf("%s: %s (%s)", f.Severity, f.Message, f.ID)
	}
	for _, n := range report.NotChecked {
		if !n.Inapplicable {
			t.Logf("not checked: %s: %s", n.ID, n.Reason)
		}
	}
}

// run checks a JavaScript sample as a file. It checks any other sample as a process, and also
// one whose file lockstep check cannot drive.
func (c *checker) run(t *testing.T, s sample, command, env []string) checkReport {
	if path.Ext(s.file) == ".mjs" && s.name == s.file {
		if report := c.runFile(t, s); report.judged {
			return report
		}
	}
	limit, wait := c.processes, "20s"
	if path.Ext(s.file) == ".java" {
		limit, wait = c.jvms, "2m" // a JVM starts slowly, and Redisson renews only every 10 s
	}
	defer limit.acquire()()
	return c.lockstep(t, "process", append(env, noReplicas), append([]string{"--wait", wait, "--"}, command...)...)
}

func (c *checker) runFile(t *testing.T, s sample) checkReport {
	file := filepath.Join(t.TempDir(), path.Base(s.file))
	must(t, os.WriteFile(file, []byte(s.source), 0o644))
	defer c.files.acquire()()
	return c.lockstep(t, "file", nil, file)
}

// runFunctions checks a sample that cannot be checked as a process. Its file gets no verdict if its usage
// has no work to check, but the requirements of its functions are still judged.
func (c *checker) runFunctions(t *testing.T, s sample) checkReport {
	report := c.runFile(t, s)
	report.judged = report.judged || len(report.Passed) > 0
	return report
}

func (c *checker) lockstep(t *testing.T, how string, env []string, args ...string) checkReport {
	cmd := exec.CommandContext(t.Context(), c.binary, append([]string{"check", "--format", "json"}, args...)...)
	var stderr bytes.Buffer
	cmd.Env, cmd.Stderr = append(os.Environ(), env...), &stderr
	stdout, err := cmd.Output()
	if _, exited := errors.AsType[*exec.ExitError](err); !exited {
		must(t, err)
	}
	t.Logf("lockstep check of the %s used %.1f s of CPU", how, (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds())
	report := checkReport{how: how, output: stderr.String() + string(stdout)}
	if json.Unmarshal(stdout, &report) == nil {
		report.judged = cmd.ProcessState.ExitCode() == 1 || cmd.ProcessState.ExitCode() == 0 && len(report.Passed) > 0
	}
	return report
}
