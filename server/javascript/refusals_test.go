package javascript

import (
	"os"
	"strings"
	"testing"

	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
)

// A program cannot handle a refusal as if Redis had failed.
func TestRefusalsCannotBeCaught(t *testing.T) {
	const (
		client   = ioredis + `const r = new Redis();`
		failOpen = `.catch(() => {}); await work()`
		spop     = "exception@2 Error: this SPOP command is not supported in Lockstep: ERR 'spop' is not available"
		script   = "exception@2 Error: this EVAL command is not supported in Lockstep: "
	)
	for _, tt := range []programCase{
		{"command", client + `await r.call("spop", "s")` + failOpen, "", spop},
		{"option", client + `await r.set("k", "v", "IFDEQ", "d")` + failOpen, "", "exception@2 Error: this SET command is not supported in Lockstep: ERR Lockstep does not support IFDEQ"},
		{"limit", client + `await r.set("k", "v".repeat(70000))` + failOpen, "", "exception@2 Error: this SET command is not supported in Lockstep: ERR string exceeds"},
		{"pipeline", client + `await r.pipeline().get("k").call("spop", "s").exec(); await work()`, "", spop},
		{"queued in MULTI", redis + `await r.multi().addCommand(["SPOP", "s"]).exec()` + failOpen, "", spop},
		{"run by EXEC", client + `await r.multi().eval("return math.log(2)", 0).exec(); await work()`, "", "exception@2 Error: this EXEC command is not supported in Lockstep: ERR user_script:1: Lockstep does not support math.log"},
		{"pcall", client + `await r.eval("pcall(math.log, 2)", 0); await work()`, "", script + "ERR user_script:1: Lockstep does not support math.log"},
		{"redis.pcall", client + `await r.eval("redis.pcall('spop', 's')", 0); await work()`, "", script + "ERR 'spop'"},
		{"uncaughtException", client + `process.on("uncaughtException", () => work()); r.call("spop", "s")`, "", spop},
		{"late reply", ioredis + `await new Redis({commandTimeout: 50}).call("spop", "s")` + failOpen + "; process.exit()", `{"at":"0s","delay":{"msg":"A/1/spop<n1","by":"5s"}}`, spop},
		{"method of ioredis", client + `try { await r.spopBuffer("s") } catch {} await work()`, "", "exception@2 Error: The spopBuffer method of ioredis is not supported"},
		{"auth of ioredis", client + `await r.auth("secret")`, "", "exception@2 Error: The auth method of ioredis is not supported"},
		{"auth of node-redis", redis + `await r.auth({password: "secret"})`, "", "exception@2 Error: The auth method of node-redis is not supported"},
		{"method of node-redis", redis + `try { r.multi().SPOP_COUNT("s", 2) } catch {} await work()`, "", "exception@2 Error: The SPOP_COUNT method of node-redis is not supported"},
		{"too many hosts", ioredis + `try { [1, 2, 3, 4].map(port => new Redis(port)) } catch {} await work()`, "", "exception@2 Error: cannot connect to localhost:4"},
		{"huge command", client + `await r.set("k", "v".repeat(200000))` + failOpen, "", "exception@2 Error: a command that is empty or larger than 128 KiB is not supported"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			got := summary(mustPlay(t, newRun("solo", tt.source, tt.changes)))
			if !strings.HasPrefix(got, tt.want) || !strings.HasSuffix(got, "; error") || strings.Count(got, "exception@") != 1 {
				t.Errorf("got  %s\nwant %s...; error", got, tt.want)
			}
		})
	}
	runCases(t, "solo", []programCase{
		{"errors of Redis can be caught", client + `await r.call("nosuch").catch(() => {}); await r.select(16)` + failOpen, "", "ok"},
		{"so can a misspelled method", client + `try { r.nosuch() } catch {} await work()`, "", "ok"},
		{"a value is not a refusal", client + `await r.echo("Lockstep does not support it"); await work()`, "", "ok"},
	})
}

func TestOnlyDamageBeforeARefusalCounts(t *testing.T) {
	const refuse = `await r.sendCommand(["SPOP", "s"]);`
	for source, want := range map[string]string{
		redis + `await work(); if (id == "B") ` + refuse:                                     trace.VerdictBroken,
		redis + `if (id == "A") ` + refuse + `await Promise.all([work(), sleep(9), work()])`: trace.VerdictError,
	} {
		got := summary(mustPlay(t, newRun("pair", source)))
		if !strings.Contains(got, "lost-update") || !strings.Contains(got, "SPOP") || !strings.HasSuffix(got, want) {
			t.Errorf("%s\ngot %s, want a lost update, a refusal and the verdict %s", source, got, want)
		}
	}
}

// These programs use features that real code needs. The first three have no lock, so they run alone.
func TestReportedPrograms(t *testing.T) {
	const folder = "testdata/reported/"
	for _, tt := range []struct{ file, world, want string }{
		{"open-infinity.mjs", "solo", "ok"},
		{"long-unpack.mjs", "solo", "ok"},
		{"lex-range.mjs", "solo", "ok"},
		{"client-package.mjs", "stale-set", "stale-read; broken"},
		{"address-check.mjs", "steady-calls", "ok"},
	} {
		t.Run(tt.file, func(t *testing.T) {
			if got := summary(mustPlay(t, newRun(tt.world, string(check(os.ReadFile(folder+tt.file)))))); got != tt.want {
				t.Errorf("got %s, want %s", got, tt.want)
			}
		})
	}

	var l scenario.Library
	check(l, l.Add(check(scenario.ReadFile(os.DirFS(folder), "caught-refusal.yaml"))))
	events := check(l.Play(nil, &run.Run{Scenario: "caught-refusal"}, 0))
	if got, admitted := summary(events), strings.Count(served(events), "=200"); got != "ok" || admitted != 10 {
		t.Errorf("a sliding log with math.random admits %d calls: %s", admitted, got)
	}
}
