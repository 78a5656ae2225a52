package cli

import (
	"strings"
	"testing"
)

func TestExploreGivesTheCauseThatRunPrints(t *testing.T) {
	const file = "testdata/cases/programs/tiny-ttl.js"
	var transcript strings.Builder
	Run(t.Context(), []string{"run", file, "--brief"}, &transcript, &transcript)
	_, cause, _ := strings.Cut(transcript.String(), "\ninvoice-42 was charged twice.\n")
	cause, _, _ = strings.Cut(cause, "\n")
	got := exitsWith(t, exitFailed, "explore", file)
	if !strings.Contains(cause, "expired") || !strings.Contains(got, cause) || !strings.Contains(got, "A acquired the lock at line 9.") {
		t.Errorf("run gives the cause %q, and explore prints:\n%s", cause, got)
	}
}

func TestExploreSaysWhyAProgramDidNoWork(t *testing.T) {
	got := exitsWith(t, exitUsage, "explore", "testdata/cases/programs/logs-and-skips.js")
	if !strings.Contains(got, "setIfAbsent") || strings.Contains(got, "Call work()") {
		t.Errorf("want the logged error and no request for a call that is there:\n%s", got)
	}
}

func TestExploreDoesNotPassAnUncheckedLimit(t *testing.T) {
	// A fixed window admits 20 calls at its boundary, and the queue hides which calls they are.
	entry := programFile(t, `import { db } from "lockstep";
import Redis from "ioredis";
const redis = new Redis(), queue = [];
setInterval(() => { for (const key of queue.splice(0)) db.get(key); }, 20);
export async function handle({ key }) {
  if (await redis.incr(key + Math.floor(Date.now() / 1000)) <= 10) queue.push(key);
}`)
	args := []string{"explore", entry, "--world", "window-boundary", "--budget", "2"}
	if got := exitsWith(t, exitUsage, args...); strings.Contains(got, "No failure found") || !strings.Contains(got, "could not be checked: 2 of 2") {
		t.Errorf("got:\n%s", got)
	}
	if got := exitsWith(t, exitUsage, append(args, "--format", "json")...); !strings.Contains(got, `"not_checked":2`) {
		t.Errorf("got:\n%s", got)
	}
}
