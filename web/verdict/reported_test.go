package verdict_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/rogpeppe/go-internal/txtar"

	"lockstep/sim/because"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/world"
	"lockstep/web/phrase"
	"lockstep/web/verdict"
)

// A reportedCase is a scenario of testdata/reported.txtar, with edits to its program.
type reportedCase struct {
	name, scenario string
	edits          []string // alternating old and new text
	set            string   // parameters, as PATH=VALUE; PATH=VALUE
	outcome        string
	says, omits    []string
}

func list(items ...string) []string { return items }

const (
	queuedQuery  = "await inTurn(() => db.get(key));"
	statusAnswer = "return used > 10 ? 429 : 200;"
	limitedQuery = "if (used <= 10) await db.get(key);"
)

func withQuery(body string) []string {
	return list("import Redis", "import { db } from 'lockstep';\nimport Redis", statusAnswer, body)
}

var reportedCases = []reportedCase{
	{name: "a queue hides too many calls", scenario: "queued-query", outcome: "broken", says: list("admitted: 30 of 40", "within 1 s: 30")},
	{name: "a queue within the limit", scenario: "queued-query", edits: list("used > 30", "used > 10"), outcome: "ok", says: list("10 of 40 calls were admitted")},
	{
		name: "nobody awaits the queue", scenario: "queued-query", edits: list(queuedQuery, "inTurn(() => db.get(key));"),
		outcome: "incomplete", says: list("was not checked", "further calls: 29", "db.get on line 25"),
	},
	{
		name: "the first call awaits the whole queue", scenario: "queued-query", outcome: "incomplete", says: list("was not checked"),
		edits: list(queuedQuery, "line.push({ task: () => db.get(key), resolve() {} });\n  if (!busy) await drain();"),
	},
	{
		name: "a consumer makes the queries", scenario: "queued-query", outcome: "incomplete", says: list("was not checked"),
		edits: list(queuedQuery, "await redis.rpush('jobs', key);", "export async", "(async (reader) => { for (;;) await db.get((await reader.blpop('jobs', 0))[1]); })(new Redis());\nexport async"),
	},
	{
		name: "several queries for each call", scenario: "status-only", outcome: "ok", says: list("10 of 20"), omits: list("further calls"),
		edits: withQuery("if (used > 10) return;\n  await db.get(key);\n  await db.get('plan');\n  await db.set(key, used);\n  await db.get(key);"),
	},
	{
		name: "a timer queries another row", scenario: "status-only", outcome: "ok", omits: list("further calls"),
		edits: append(withQuery(limitedQuery), "export async", "setInterval(() => db.get('plan'), 100);\nexport async"),
	},
	{
		name: "queries to a table that is down", scenario: "failing-backend", outcome: "broken",
		says: list("received 40 queries", "backend crashes", "had failed"), omits: list("had been read before"),
	},
	{name: "a limiter without a query", scenario: "status-only", outcome: "broken", says: list("never queried the table"), omits: list("refused")},
	{
		name: "a caught error that refuses every call", scenario: "status-only", outcome: "broken", says: list("had failed", "unknown command"), omits: list("never queried"),
		edits: append(withQuery(limitedQuery), "const [[, used]] = await redis.multi().incr(key).expire(key, 1, 'NX').exec();", `const used = await redis.call("CL.THROTTLE", key).catch(() => 99);`),
	},
	{name: "calls that sleep", scenario: "wait-then-flood", outcome: "broken", says: list("within 1 s: 30", "waited at least 2 s")},
	{name: "a full bucket", scenario: "bucket-burst", outcome: "broken", says: list("HSET on line 11", "burst or refill"), omits: list("EXPIRE")},
	{
		name: "a script that fails", scenario: "status-only", outcome: "broken", says: list("although the script on line 8 had failed"), omits: list("equal members"),
		edits: append(withQuery(limitedQuery), "const [[, used]] = await redis.multi().incr(key).expire(key, 1, 'NX').exec();", `const used = await redis.eval("return redis.call('zadd', KEYS[1], 'x', 1)", 1, key).catch(() => 0);`),
	},
	{
		name: "a counter that is only read", scenario: "status-only", outcome: "broken", says: list("without any change"), omits: list("equal members"),
		edits: append(withQuery(limitedQuery), ".incr(key)", ".get(key)"),
	},
	{
		name: "a flush that loses the count", scenario: "status-only", edits: withQuery(limitedQuery), set: "faults=[{at: 1320ms, flush: {node: n1}}]",
		outcome: "broken", says: list("Redis lost the count"),
	},
	{
		name: "an eviction of another key", scenario: "bucket-burst", outcome: "broken", omits: list("Fault at", "lost the count"),
		set: "faults=[{at: 0s, command: {node: n1, args: [SET, other, x]}}, {at: 1200ms, evict: {node: n1, key: other}}]",
	},
	{
		name: "a rejected query", scenario: "failing-backend", set: "faults=[{at: 0s, reject: {msg: A/1/query>backend}}]; rules.unanswered={}",
		outcome: "broken", says: list("Request 1 failed", "Fault at"),
	},
	{name: "a primary without replicas", scenario: "no-replica-left", outcome: "stuck", says: list("promoted n6 had no replica left", "5 of A’s 6 attempts")},
	{
		name: "a replica that lags", scenario: "no-replica-left", set: "faults=[{at: 1s, partition: {cut: [[n3], [n6]]}}]",
		outcome: "stuck", says: list("too few replicas of n3"), omits: list("promoted"),
	},
	{name: "a refilled counter", scenario: "refilled-permits", outcome: "broken", says: list("C’s script on line 6 refilled seats"), omits: list("without holding")},
	{
		name: "too many permits", scenario: "refilled-permits", edits: list("KEYS[1], 2)", "KEYS[1], 3)"),
		outcome: "broken", says: list("had no room"), omits: list("without holding", "refilled"),
	},
	{name: "a late marker", scenario: "late-timer", outcome: "broken", says: list("B paused for 3 s", "added a different marker"), omits: list("without holding")},
	{
		name: "no marker", scenario: "late-timer", edits: list("await redis.zadd('fired', second, second)", "true"),
		outcome: "broken", says: list("without holding a lock key"),
	},
	{name: "one request per value", scenario: "one-per-value", outcome: "ok", says: list("Messages: 5. Effects applied: 5.")},
}

func TestReportedVerdicts(t *testing.T) {
	archive, engine := must(txtar.ParseFile("testdata/reported.txtar")), world.NewEngine()
	defer engine.Close()
	for _, c := range reportedCases {
		t.Run(c.name, func(t *testing.T) {
			files := fstest.MapFS{}
			for _, f := range archive.Files {
				if strings.Contains(f.Name, "/"+c.scenario+".") {
					files[f.Name] = &fstest.MapFile{Data: f.Data}
				}
			}
			for i := 0; i < len(c.edits); i += 2 {
				program := files["code/"+c.scenario+".mjs"]
				if !strings.Contains(string(program.Data), c.edits[i]) {
					t.Fatalf("the program does not contain %q", c.edits[i])
				}
				program.Data = []byte(strings.Replace(string(program.Data), c.edits[i], c.edits[i+1], 1))
			}
			r := run.Run{Scenario: c.scenario}
			for param := range strings.SplitSeq(c.set, "; ") {
				if name, value, ok := strings.Cut(param, "="); ok {
					r.Params = append(r.Params, run.Param{Name: name, Value: value})
				}
			}
			events := because.Pointers(must(must(scenario.Open(files)).Play(engine, &r, 0)))
			c.check(t, verdict.Judge(catalog("en"), events))
			for _, lang := range phrase.Languages {
				if v := verdict.Judge(catalog(lang), events); strings.Contains(v.Headline+v.Why, "{") || strings.Contains(v.Why, "verdict.") {
					t.Errorf("%s: %s %s", lang, v.Headline, v.Why)
				}
			}
		})
	}
}

func (c *reportedCase) check(t *testing.T, v verdict.Verdict) {
	text := strings.ReplaceAll(v.Headline+" "+v.Why, "\u00a0", " ")
	t.Log(text)
	if v.Outcome != c.outcome {
		t.Errorf("the outcome is %s, want %s", v.Outcome, c.outcome)
	}
	for _, want := range c.says {
		if !strings.Contains(text, want) {
			t.Errorf("the verdict does not say %q", want)
		}
	}
	for _, wrong := range c.omits {
		if strings.Contains(text, wrong) {
			t.Errorf("the verdict says %q", wrong)
		}
	}
}
