package paste_test

import (
	"errors"
	"reflect"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"lockstep/wasm/playground/paste"
	"lockstep/web/text/rediscli"
)

func wantCommands(t *testing.T, text, want string) {
	t.Helper()
	p, mistake := readAnswered(text, nil)
	var got []string
	for _, c := range p.Commands {
		got = append(got, strings.Join(c.Args, "|"))
	}
	if mistake != nil || strings.Join(got, "; ") != want {
		t.Errorf("%q has the commands %q and the mistake %v, want %q", text, got, mistake, want)
	}
}

func TestPrompts(t *testing.T) {
	for _, prompt := range []string{
		"127.0.0.1:6379> ", "127.0.0.1:6379>", "redis> ", "redis 127.0.0.1:6379[1]> ", "127.0.0.1:6379(TX)> ", "(TX)> ", "> ",
		"  my-cache.example:6380> ", "[::1]:6379> ", "redis /tmp/redis.sock> ", "n1> ", "redis>\u00a0", "$ redis-cli ", "ana@web:~$ redis-cli ",
		"$ 10.0.0.5:6379> ", "$ redis 127.0.0.1:6379[1]> ",
	} {
		wantCommands(t, prompt+"SET job a\r\nOK\r\n"+prompt+"GET job\r\n\"a\"\r\n"+prompt, "SET|job|a; GET|job")
	}
}

func TestTranscripts(t *testing.T) {
	for text, want := range map[string]string{
		"Let's begin:\n$ redis-cli -p 6379\nredis> PING\nPONG\nThat's all": "PING",
		"a:1> MULTI\nOK\na:1[2](TX)> EXEC\nredis> PING\nb:2>":              "MULTI; EXEC; PING",
		"> GET k\n-> Redirected to slot [1]\n<html>\n1) \"a>b\"":           "GET|k",
		"> EVAL 'return -- one\n1' 0 # it's Lua\n(integer) 1":              "EVAL|return -- one\n1|0",
		"> MULTI #开启事务\n> GET k // why\n> GET k\t-- why\n> # nothing":      "MULTI; GET|k; GET|k",
		"> SET k #fff\n> SET k #\n> SET k \"a # b\"":                       "SET|k|#fff; SET|k|#; SET|k|a # b",
		"> SORT l GET # GET w_* # both":                                    "SORT|l|GET|#|GET|w_*",
	} {
		wantCommands(t, text, want)
	}
}

func TestPlainTexts(t *testing.T) {
	for text, want := range map[string]string{
		"# NX means \"absent\", nothing more\nSET job a NX\n\n": "SET|job|a|NX",
		"```redis\n// it's\n  -- so\nPING\n```":                 "PING",
		"# redis> FLUSHALL\nPING":                               "PING",
		"GET job   # who's there?\nRPUSH l # b":                 "GET|job; RPUSH|l|#|b",
		"EVAL 'return\n#KEYS\n> 0' 0\nPING":                     "EVAL|return\n#KEYS\n> 0|0; PING",
		"XREADGROUP GROUP g c STREAMS s >":                      "XREADGROUP|GROUP|g|c|STREAMS|s|>",
		"SET k “a”\nSET k 'say “a b”'":                          "SET|k|“a”; SET|k|say “a b”",
		"RPUSH l “a b”":                                         "RPUSH|l|“a|b”",
		" \n# only this":                                        "",
	} {
		wantCommands(t, text, want)
	}
}

func TestMistakes(t *testing.T) {
	for _, tt := range []struct {
		text string
		line int
		err  error
	}{
		{"PING\n\nGET \"a\nPING", 3, rediscli.ErrQuotes},
		{"# one\nGET \"a\"b", 2, rediscli.ErrFollows},
		{"> PING\nPONG\n> GET \"a\n> GET a\"", 3, rediscli.ErrQuotes},
		{"PING\nEVAL “return redis.call('get',KEYS[1])” 1 k", 2, paste.ErrCurlyQuotes},
		{"> SET k \"a”", 1, paste.ErrCurlyQuotes},
		{"127.0.0.1:6379> SET k a\nOK\n\n> DEL k\n", 4, paste.ErrQuotation},
		{"> DEL k\nSET k a", 1, paste.ErrQuotation},
		{"```\nredis-cli SET k a\n```\n> DEL k", 4, paste.ErrQuotation},
	} {
		p, mistake := readAnswered(tt.text, []string{"n1", "n2"})
		commands := p.Commands
		if commands != nil || mistake == nil || mistake.Line != tt.line || !errors.Is(mistake.Err, tt.err) {
			t.Errorf("%q has the commands %+v and the mistake %v, want %v on line %d", tt.text, commands, mistake, tt.err, tt.line)
		}
	}
}

// The log prints commands in this form, and the up arrow sends them again.
func TestPrintedCommandsKeepTheirArguments(t *testing.T) {
	word := rapid.SampledFrom([]string{"a", "#", "--", "#锁", ">", "redis>", "a # b", "a\n> b", "“a b”", "“a”", "“a", "b”", `"`, "'", ""})
	rapid.Check(t, func(t *rapid.T) {
		var want []paste.Command
		text := ""
		for _, args := range rapid.SliceOfN(rapid.SliceOf(word), 1, 4).Draw(t, "commands") {
			args = append([]string{"RPUSH"}, args...)
			want = append(want, paste.Command{Line: len(want) + 1, Args: args})
			text += rediscli.Command(args...) + "\n"
		}
		if got, mistake := readAnswered(text, nil); !reflect.DeepEqual(got.Commands, want) {
			t.Fatalf("%q has the commands %+v and the mistake %v", text, got.Commands, mistake)
		}
	})
}
