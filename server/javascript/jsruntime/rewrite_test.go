package jsruntime

import (
	"errors"
	"strings"
	"testing"

	"github.com/grafana/sobek"

	"lockstep/server/javascript/awaitsites"
	"lockstep/sim/run"
)

func TestRedisVariables(t *testing.T) {
	for name, want := range map[string]string{
		"REDIS_HOST_2":            "n2",
		"REDIS_B_HOST":            "n2",
		"REDIS_HOST_3":            "",
		"REDISPORT":               "6379",
		"REDIS_CONNECTION_STRING": "redis://n1:6379",
		"KV_REST_API_URL":         "https://n1",
		"KV_REST_API_TOKEN":       "token",
		"REDIS_SENTINEL_HOST":     "",
		"REDIS_PASSWORD":          "",
		"USE_REDIS":               "true",
	} {
		if got := redisVariable(name, []string{"n1", "n2"}); got != want {
			t.Errorf("%s = %q, want %q", name, got, want)
		}
	}
}

func TestVersionHints(t *testing.T) {
	const nodeRedis = "lib/redis.cjs"
	for _, tt := range []struct{ loaded, message, want string }{
		{redlockFile, "Redlock is not a constructor", `the class is require("redlock").default`},
		{redlock4File, "Object has no member 'using'", "using is not a function; the program also uses the API of redlock 4"},
		{redlock4File + " " + nodeRedis, "Object has no member 'evalsha'", "this program uses node-redis 5"},
	} {
		p := &process{modules: make(map[string]*sobek.Object)}
		for file := range strings.FieldsSeq(tt.loaded) {
			p.modules[file] = new(sobek.Object)
		}
		if got := p.explain(tt.message); !strings.Contains(got, tt.want) {
			t.Errorf("got %q, want it to contain %q", got, tt.want)
		}
	}
}

func TestCallsWorkUnderAnotherName(t *testing.T) {
	const alias = `const { work: job } = require("lockstep");`
	for source, want := range map[string]bool{alias: false, alias + "job()": true} {
		if got := must(New().compileProgram(source)).callsWork; got != want {
			t.Errorf("%s: callsWork = %t, want %t", source, got, want)
		}
	}
}

func TestInterpreterErrorsNameTheLine(t *testing.T) {
	_, err := New().compileProgram("const a: number = 1;\nconst b = /(/;")
	if syntax, ok := errors.AsType[*run.ProgramError](err); !ok || syntax.Line != 2 {
		t.Errorf("got %#v, want an error at line 2", err)
	}
}

func TestRecordsDescribeASiteOnce(t *testing.T) {
	p := &process{code: new(compiled), inline: inlineRecorder{described: make(map[any]bool)}}
	p.code.inline.table = &awaitsites.Table{
		Awaits:     map[string]*awaitsites.Await{"a": {}},
		Conditions: map[string]*awaitsites.Condition{"c": {}},
	}
	p.addRecord(awaitsites.Began, "a", "", false)
	p.addRecord(awaitsites.Began, "a", "", false)
	p.addRecord(awaitsites.Guessed, "c", "", true)
	p.addRecord(awaitsites.Diverted, "c", "", true)

	r := p.inline.pending
	if r[0].Await == nil || r[1].Await != nil || r[2].Condition == nil || r[3].Condition != nil {
		t.Errorf("got %+v, want details in the first record of each site", r)
	}
}

func TestMentionedRuntimes(t *testing.T) {
	for code, want := range map[string]string{
		"Bun.sleep(1)":                           "Bun",
		"if ('Bun' in globalThis) Bun.sleep(1)":  "",
		"if (typeof Deno === 'object') Deno.env": "",
	} {
		if got := strings.Join(mentionedMembers(code, true), " "); got != want {
			t.Errorf("%s: got %q, want %q", code, got, want)
		}
	}
}
