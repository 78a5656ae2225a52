package exercise_test

import (
	"strings"
	"testing"

	"lockstep/server/course/exercise"
	"lockstep/server/course/lesson"
	"lockstep/sim/goal"
	"lockstep/sim/trace"
	"lockstep/web/text/phrase"
	"lockstep/web/text/verdict"
)

const (
	getFence   = "const fence = await nextFence();"
	fencedWork = "return await work({ fence });"
	retryTest  = "!(await addLine())"
	workImport = "sleep, work }"
	stepImport = "sleep, enter, read, wait, write, leave }"
)

var databaseTokenSubmissions = []submission{
	right("the token inside the critical section", workImport, stepImport, getFence, "enter();"+getFence,
		fencedWork, "try { await read({ fence }); await wait(); return await write(); } finally { leave(); }"),
	right("checking the lock after the token", getFence, getFence+"if (await client.get(key) !== token) return false;"),
	wrong("no token", 1, "work(", "token is missing", "work({ fence })", "work()"),
	wrong("the token is not awaited", 1, "work(", "[object Promise]", "await nextFence()", "nextFence()"),
	wrong("no retry", 2, noLine, "A did not try again", retryTest, retryTest+" && false"),
	wrong("a retry with the old token", 2, noLine, "with a new token", getFence, "const fence = (globalThis.kept ??= await nextFence());"),
	wrong("a retry without the lock", 2, "work(", "A used a new token without", fencedWork, "return await work({ fence }) ||\nawait work({ fence: await nextFence() });"),
	right("a read without the token", workImport, stepImport,
		fencedWork, "enter(); try { await read(); await wait(); return await write({ fence }); } finally { leave(); }"),
	wrong("a retry only if the lock was lost", 3, noLine, "B did not try again", fencedWork, "return await work({ fence }) || await client.get(key) === token;"),
	wrong("a Redis counter", 4, "client.incr", "higher token", "nextFence()", `client.incr("fence")`),
	wrong("a timestamp", 5, "work(", "shared counter", "await nextFence()", "Date.now()"),
	wrong("the clock of Redis", 5, "client.time", "higher token", "await nextFence()", "Number((await client.time())[0])"),
	wrong("the token before the lock", 6, "nextFence", "after acquiring", getFence, "", "const token", getFence+"\nconst token"),
	wrong("no return", 1, "work(", "wrote again", "return await work", "await work"),
	wrong("an endless loop", 1, "work(", "wrote again", "return await work", "await work", "attempt === 5", "false"),
	wrong("a second call", 1, "work(", "wrote again", "await client.quit", "await addLine();\nawait client.quit"),
	wrong("the attempt is not awaited", 1, "client.set", "await is probably missing", retryTest, "!addLine()"),
	wrong("a retry whenever the lock was lost", 3, "work(", "wrote again", fencedWork, "return await work({ fence }) && await client.get(key) === token;"),
	wrong("only one retry", 9, noLine, "A did not try again", retryTest, retryTest+" && attempt < 2"),
	wrong("a longer TTL", 7, "client.set", "instead of 5", "5000", "7000"),
	wrong("a plain DEL", 8, "client.del", "deletes B’s lock", "client.eval(RELEASE, { keys: [key], arguments: [token] })", "client.del(key)"),
}

// testPausesCostOnlyARetry checks the solution's runs with a pause before the write and before the token.
func testPausesCostOnlyARetry(t *testing.T, play exercise.Player, c phrase.Catalog, x *lesson.Exercise) {
	for i, headline := range []string{"A’s stale write was rejected.", "B had to start again, and its write was saved."} {
		check := x.Checks[i+1]
		events := must(exercise.Play(play, exercise.WithProgram(check.Run, x.Solution))).Events
		if got := verdict.Headline(c, events); got != headline {
			t.Errorf("%s: the verdict is %q, want %q", check.Name, got, headline)
		}
		report, rejected := "", 0
		for _, e := range events {
			if e.Kind == trace.Write && e.OK {
				report = e.Value
			} else if e.Kind == trace.Write {
				rejected++
			}
		}
		if rejected != 1 || strings.Count(report, "\n") != 2 || !must(goal.Parse("outcome(guarded) and never(stale-write)")).Met(events) {
			t.Errorf("%s: want one rejection, two lines and no damage; got %q after%s", check.Name, report, summary(events))
		}
	}
}
