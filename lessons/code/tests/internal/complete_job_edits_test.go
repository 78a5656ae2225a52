//go:build samples && unix

package code_test

import (
	"fmt"
	"syscall"
	"time"
)

// readerEdits are changes that a reader might make to the job's three functions. Variables turn
// them on, so that one build serves every test:
//
//   - STEPS is the query of listSteps.
//   - HANG is a step that never ends, and ignores signals.
//   - CAUGHT is a step whose save catches an SQL error.
//   - FAILS is a step whose compute fails in its first line.
//   - REFUSED is a step whose compute returns its failure, as a credit of 0.
var readerEdits = map[string][]string{
	jobJS: {
		`"` + everyAccount + `"`, "process.env.STEPS",
		"step, signal) {", `step, signal) {
			if (step === process.env.FAILS) throw new Error("refused");
			if (step === process.env.REFUSED) return 0;`,
		"return 100;", "if (step === process.env.HANG) await new Promise(() => {}); return 100;",
		"[cents, step]);", `[cents, step]); if (step === process.env.CAUGHT) await tx.query("SELECT 1/0").catch(() => {});`,
	},
	jobJava: {
		`"` + everyAccount + `"`, `System.getenv("STEPS")`,
		"String step) throws Exception {", `String step) throws Exception {
			if (step.equals(System.getenv("FAILS"))) throw new Exception("refused");
			if (step.equals(System.getenv("REFUSED"))) return 0;`,
		"return 100;", `if (step.equals(System.getenv("HANG"))) new CompletableFuture<Void>().join(); return 100;`,
		"cents, step).executeUpdate();", `cents, step).executeUpdate();
			try { if (step.equals(System.getenv("CAUGHT"))) column(tx, "SELECT 1/0"); } catch (SQLException e) {}`,
	},
	jobGo: {
		`"` + everyAccount + `"`, `os.Getenv("STEPS")`,
		"(cents int64, err error) {", `(cents int64, err error) {
			if step == os.Getenv("FAILS") { return 0, errors.New("refused") }
			if step == os.Getenv("REFUSED") { return 0, nil }
			if step == os.Getenv("HANG") { time.Sleep(time.Hour) }`,
		"cents, step)", `cents, step); if step == os.Getenv("CAUGHT") { tx.Exec(ctx, "SELECT 1/0") }`,
	},
}

const (
	everyAccount = "SELECT id FROM account ORDER BY id"
	fifthTwice   = "SELECT id FROM account UNION ALL SELECT 5"
)

// reorderSteps lists the ids first as text, where 10 precedes 2, and then as falling numbers. An
// account that arrives between the attempts must be credited too.
func reorderSteps(r *jobRun) {
	r.exec("DELETE FROM account WHERE id = 1")
	killed := r.with("STEPS=SELECT id::text FROM account ORDER BY id").hold(time.Hour)
	killed.signal(syscall.SIGKILL)
	r.deleteKey()
	r.exec("INSERT INTO account VALUES (1, 0)")
	r.wantCredits("0100000001")
	r.with("STEPS=SELECT id::int FROM account ORDER BY id DESC").startUntil(time.Hour, "steps left: 8").finish()
	r.wantCredits(creditedOnce)
}

// listTwice repeats a step under a valid token, so only the primary key can reject it.
func listTwice(r *jobRun) {
	r.with("STEPS=" + fifthTwice).start(time.Hour).finish()
	r.wantCredits(creditedOnce)
}

// failSteps fails one step in save, and the next in compute. That one blocks the rest until its
// failure becomes a result.
func failSteps(r *jobRun) {
	p := r.with("CAUGHT=2").start(time.Hour)
	p.openGate()
	p.wantExit("job not done: .*(transaction is aborted|rollback)")
	r.wantCredits("1000000000")

	r.with("FAILS=3").startUntil(time.Hour, "computing step 3").wantExit("job not done: .*refused")
	r.wantCredits("1100000000")
	r.with("REFUSED=3").start(time.Hour).finish()
	r.wantCredits("1101111111")
}

// hangInStep also checks that a slow step does not use up the next one's time.
func hangInStep(r *jobRun) {
	const limit = 8 * time.Second
	p := r.with("HANG=4", fmt.Sprint("STEP_LIMIT_MS=", limit.Milliseconds())).hold(time.Hour)
	time.Sleep(time.Second)
	opened := time.Now()
	p.openGate()
	p.awaitOutput("computing step 4")
	p.signal(syscall.SIGTERM)
	p.wantExit("job not done: a step timed out$")
	if status, took := p.cmd.ProcessState.ExitCode(), time.Since(opened); status != 1 || took < limit {
		r.t.Errorf("%s: status %d after %v, want 1 after at least %v", r.name, status, took, limit)
	}
	r.wantCredits("1110000000")
}

func misnameRun(r *jobRun) {
	for _, r.run = range []string{"", "--help"} {
		r.start(time.Hour).wantExit("job not done: .*name the run")
	}
}
