package model

import (
	"context"
	"strings"
	"testing"

	"lockstep/server/course/exercise"
	"lockstep/server/course/lesson"
	"lockstep/server/course/tutor"
	"lockstep/server/javascript/bundle"
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

func TestRedactCode(t *testing.T) {
	const public = "lock:7\x00return 1\nend\x00// TODO: release."
	for _, tt := range []struct{ name, source, want string }{
		{"a string", `redis.auth("hunter2")`, `redis.auth("***")`},
		{"a template", "`Bearer ${id + 'hunter2'} x\ny`;\nf()", "`***${id + '***'}***\n`;\nf()"},
		{"a regular expression", `/hunter2/i.test(a / b)`, `/***/i.test(a / b)`},
		{"comments", "f(/* a */ 1); // b\n/* c\n d */", "f(/* *** */ 1); /* *** */\n/* *** */\n /* *** */"},
		{"a method named require", `config.require('hunter2')`, `config.require('***')`},
		{"a shebang", "#!hunter2\nf()", "/* *** */\nf()"},

		{name: "modules", source: `import a from 'a'; import "b"; require("c"); await import("d")`},
		{name: "Redis's keywords", source: `redis.call('set', k, v, 'px', 1, "NX")`},
		{name: "a part of a command", source: "`lock:${id}`"},
		{name: "a command with an escape", source: `'return 1\nend'`},
		{name: "a comment of the starter", source: "  // TODO: release.\n"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			want := tt.want
			if want == "" {
				want = tt.source
			}
			if got, _ := redactCode(tt.source, public); got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		})
	}
}

// lockingProgram acquires a lock, runs STATEMENT on line 6 and works.
const lockingProgram = `import Redis from "ioredis";
import { id, work } from "lockstep";
const redis = new Redis();
const key = "sk_live_4eC39HqLyjWD";
if (await redis.set("lock:pay", id, "PX", 5000, "NX") === "OK") {
  STATEMENT
  await work();
}
redis.disconnect();`

func aboutProgram(program string) request {
	r := exercise.WithProgram(run.Run{Scenario: "late-charge"}, program)
	return request{Question: "What went wrong?", Run: library.Link(&r)}
}

func wantNone(t *testing.T, prompt string, secrets ...string) {
	t.Helper()
	for _, secret := range secrets {
		if strings.Contains(prompt, secret) {
			t.Errorf("the prompt has %q:\n%s", secret, prompt)
		}
	}
}

func TestPromptHasNoStringOfARun(t *testing.T) {
	f := start(t, says("Yes"))
	for _, tt := range []struct{ name, statement, secret, want string }{
		{"AUTH", `await redis.auth("hunter2");`, "hunter2", `redis.auth("***")`},
		{"AUTH with a user", `await redis.call("AUTH", "mallory", "hunter2");`, "mallory", `"***", "***")`},
		{"an option", `const other = { token: "AX7zASQgOTk" };`, "AX7z", `token: "***"`},
		{"a comment", `// The old key was AX7zASQgOTk.`, "AX7z", `"lock:pay", id, "PX", 5000, "NX") === "OK"`},
		{"a word of the narration", `console.log("acquired");`, `"acquired"`, "A has acquired lock:pay"},
		{"a log", `console.log(btoa(key));`, "c2tf", "A prints: *** (line 6)"},
		{"an exception", `throw new RangeError(btoa(key));`, "c2tf", "line 6: RangeError: ***"},
		{"the name of an exception", `throw Object.assign(new Error(), { name: btoa(key) });`, "c2tf", "line 6"},
		{"a logged exception", `try { null[btoa(key)]; } catch (e) { console.error(e); }`, "c2tf", "TypeError: *** (line 6)"},
		{"an exit", `process.exit(key.length * 5);`, "100)", "called process.exit(***) at line 6"},
		{"an unsupported module", `require(btoa(key));`, "c2tf", "line 6"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			req := about("late-charge")
			req.Code = strings.Replace(lockingProgram, "STATEMENT", tt.statement, 1)
			prompt := f.promptFor(req)
			wantContains(t, prompt, tt.want)
			wantNone(t, prompt, tt.secret, "sk_live", "LyjWD")
		})
	}
}

// markedHandler has MARKER in every kind of text that a program has. Only its Redis key may reach the model.
const markedHandler = `import Redis from "ioredis";
import { db } from "lockstep";
const redis = new Redis();
const secret = "MARKER-string"; // MARKER-comment
const encoded = ["base64", "hex"].map((encoding) => Buffer.from(secret).toString(encoding)).join();
export async function handle(request) {
  await redis.get("MARKER:key");
  console.log(secret, encoded, [...secret].reverse().join(""), Buffer.from(secret));
  console.error(new Error(encoded));
  await db.set(request.key, secret);
  STATEMENT
}`

func TestPromptHasNoMarkerOutsideRedisCommands(t *testing.T) {
	const marker = "Zq7xK9wVp2"
	encodings := []string{marker, "2pVw9Kx7qZ", "WnE3eEs5", "5a7137784b", "5a 71 37"}
	f := start(t, says("Yes"))
	for name, statement := range map[string]string{
		"a result":      `return secret + "MARKER-result";`,
		"an error":      `throw new TypeError(secret + encoded);`,
		"a thrown text": `throw encoded;`,
	} {
		t.Run(name, func(t *testing.T) {
			program := strings.ReplaceAll(strings.Replace(markedHandler, "STATEMENT", statement, 1), "MARKER", marker)
			r := exercise.WithProgram(run.Run{Scenario: "stampede"}, program)
			link := library.Link(&r)

			// A prompt lists only some events, but always the one that "Why?" is about.
			asked := map[trace.Kind]int{}
			var prompts string
			for _, e := range must(pool.Trace(t.Context(), link)).Events {
				if asked[e.Kind]++; asked[e.Kind] <= 2 {
					prompts += f.promptFor(request{Run: link, Event: &e.Seq})
				}
			}
			wantContains(t, prompts, `const secret = "***"; /* *** */`, "runs get "+marker+":key", "prints: *** (line 8)", "prints: Error: *** (line 9)")
			wantNone(t, strings.ReplaceAll(prompts, marker+":key", ""), encodings...)
		})
	}
}

func TestPromptHasNoCodeThatDoesNotCompile(t *testing.T) {
	f := start(t, says("Yes"))
	for name, line := range map[string]string{
		"curly quotes":       `login(“hunter2”);`,
		"a docstring":        "\"\"\"\nhunter2\n\"\"\"",
		"a Python comment":   `#hunter2`,
		"an HTML comment":    `<!-- hunter2 -->`,
		"a missing quote":    `login('ana, 'hunter2');`,
		"a missing backtick": "login(`ana, `hunter2`);",
		"a quoted token":     `let hunter1 hunter2;`,
	} {
		for screen, req := range map[string]request{"with a run": about("late-charge"), "without": {Question: "Why?"}} {
			t.Run(name+" "+screen, func(t *testing.T) {
				req.Code = "pay();\n" + line
				prompt := f.promptFor(req)
				wantContains(t, prompt, "does not compile: syntax error at line 2.")
				wantNone(t, prompt, "hunter2", "pay()")
			})
		}
	}
}

func TestPromptHasCodeThatCompiles(t *testing.T) {
	f := start(t, says("Yes"))
	for name, code := range map[string]string{
		"an endless loop": "for (;;) pay();",
		"TypeScript":      "export class Lock { constructor(private ttl: number) { pay(); } }",
		"CommonJS":        "module.exports = () => pay();",
		"a shebang":       "#!/usr/bin/env node\npay();",
		"a missing file":  "import { pay } from './pay.js';\npay();",
	} {
		t.Run(name, func(t *testing.T) {
			wantContains(t, f.promptFor(request{Question: "Why?", Code: code}), "pay();")
		})
	}
}

func TestNoPhraseQuotesOutputToTheModel(t *testing.T) {
	for lang, say := range catalogs {
		var feedback []string
		for key, text := range say {
			if _, quotes := leadInOf(key, text); quotes {
				const output = "TypeError: c2tf.\nbGl2"
				feedback = append(feedback, say.Say(key, "who", "A", "line", "4 (lock.js)", "function", "加锁",
					"error", output, "output", output, "text", output, "call", output))
			}
		}
		for key := range otherOutputPlaceholders {
			if _, quotes := leadInOf(key, say[key]); !quotes {
				t.Errorf("%s: %s quotes no output", lang, key)
			}
		}

		advice := say.Say("editor.problem.exception.advice")
		page := &tutor.Context{Task: &tutor.Task{Feedback: feedback}, Check: &tutor.Check{Cause: advice}}
		page = withoutQuotedOutput(page, say)
		for _, message := range page.Task.Feedback {
			if !strings.HasSuffix(message, "TypeError: ***") {
				t.Errorf("%s: got %q, want only the error's kind", lang, message)
			}
		}
		wantContains(t, page.Check.Cause, advice)
	}
}

func TestPromptHasNoStringOfAnImportedFile(t *testing.T) {
	files := &bundle.Bundle{Files: []bundle.File{
		{Source: "import './log.js';\n" + strings.Replace(lockingProgram, "STATEMENT", "", 1), Imports: map[string]int{"./log.js": 1}},
		{Name: "./log.js", Source: `console.log(77, "hunter2")`},
	}}
	prompt := start(t, says("Yes")).promptFor(aboutProgram(files.Program()))
	wantContains(t, prompt, "prints: ***")
	wantNone(t, prompt, "hunter2")
}

func TestPromptHasNoStringThatThePageQuotes(t *testing.T) {
	const wording = "Release the lock in finally, with the token that acquired it."
	req := request{Question: "Is 'my own text' safe?", Code: `f("sk_live_4eC39HqLyjWD", "busy", "acquired"); // Release the lock`}
	req.OtherCode = []string{`f("an earlier secret")`}
	req.Check = &tutor.Check{Actual: "B threw", Message: "Error: c2tf", Cause: "It returns busy"}
	req.Task = &tutor.Task{Kind: tutor.LockCheck, Text: "Errors", Feedback: []string{
		`> 1 | f("sk_live_4eC39…`, "It returns sk_liv…", "Error: an earlier secret", wording,
	}}

	prompt := start(t, says("Yes")).promptFor(req)
	wantContains(t, prompt, req.Question, wording, "B threw Error: *** It returns ***", redactedPrompt)
	wantNone(t, prompt, "sk_l", "4eC3", "c2tf", "busy", "earlier secret")
}

func TestPromptKeepsTheStartersText(t *testing.T) {
	const starter = "// TODO: renew the lock.\nconsole.log('lock lost');\n"
	f := start(t, says("Yes"))
	f.site.Resolve = func(ctx context.Context, lang string, req tutor.Request) (*tutor.Context, error) {
		page, err := resolve(ctx, lang, req)
		page.Exercise = &lesson.Exercise{Starter: starter}
		return page, err
	}
	prompt := f.promptFor(request{Question: "Why?", Code: starter + "pay('hunter2');"})
	wantContains(t, prompt, starter+"pay('***');")
}
