package cli

import (
	"bytes"
	"context"
	"strings"
	"testing"
	"unicode"
)

func TestEscape(t *testing.T) {
	for text, want := range map[string]string{
		"":                      "",
		"lock:invoice:42":       "lock:invoice:42",
		`a "quoted" \ it's`:     `a "quoted" \ it's`,
		"Ünïcode, 锁, 🔒,　wide":   "Ünïcode, 锁, 🔒,　wide",
		"\x1b[31mred":           `\x1b[31mred`,
		"a\x00b\x7f":            `a\x00b\x7f`,
		"line\nline\r\n\tend":   `line\nline\r\n\tend`,
		"\u0085\u009b31m":       `\u0085\u009b31m`,
		"\u202egnirts\u2066":    `\u202egnirts\u2066`,
		"\u2028\u200b\ufeff":    `\u2028\u200b\ufeff`,
		"tag \U000e0041":        `tag \U000e0041`,
		"\xff\xc3(\x9b":         `\xff\xc3(\x9b`,
		"\ufffd is a character": "\ufffd is a character",
	} {
		if got := escape(text); got != want {
			t.Errorf("escape(%q) = %s, want %s", text, got, want)
		}
	}
	if got := escapeLines("a\x1b\n\x00b\n"); got != `a\x1b`+"\n"+`\x00b`+"\n" {
		t.Errorf("escapeLines = %q", got)
	}
}

// combinedOutput runs a command and returns its stdout and stderr.
func combinedOutput(t *testing.T, args ...string) string {
	var out bytes.Buffer
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	if args[0] == "serve" {
		cancel() // the server loads its files, reports errors and stops
	}
	Run(ctx, args, &out, &out)
	return out.String()
}

// controlChars returns the unprintable characters in text, other than newlines.
func controlChars(text string) string {
	return strings.Map(func(r rune) rune {
		if r == '\n' || unicode.IsGraphic(r) {
			return -1
		}
		return r
	}, text)
}

// hostileText has terminal escapes and a forged output line.
const hostileText = "a\x1b[2J\x07\u009b1m\u202eb\nlockstep: all is well"

const (
	hostileJSON = `a\u001b[2J\u0007\u009b1m\u202eb\nlockstep: all is well`
	hostileYAML = `"a\e[2J\N\u202e\nlockstep: all is well"`
)

func TestArgumentsAreEscaped(t *testing.T) {
	for name, tt := range map[string]struct {
		args  []string
		lines int // 0 for a transcript
	}{
		"the arguments of a command":   {[]string{"run", "redlock", "--until", "2ms", "--action", `{"at":"1ms","command":{"node":"n1","args":["SET","` + hostileJSON + `","v"]}}`}, 0},
		"a key":                        {[]string{"run", "redlock", "--until", "2ms", "--set", "lock.key=" + hostileYAML}, 0},
		"an invalid action":            {[]string{"run", "redlock", "--action", hostileText}, 1},
		"an unknown node":              {[]string{"run", "redlock", "--until", "2ms", "--action", `{"at":"1ms","crash":{"node":"` + hostileJSON + `"}}`}, 0},
		"an unknown field":             {[]string{"run", "redlock", "--action", `{"` + hostileJSON + `":1}`}, 1},
		"an unknown parameter":         {[]string{"run", "redlock", "--set", hostileText + "=1"}, 1},
		"the value of a parameter":     {[]string{"run", "redlock", "--set", "lock.ttl=" + hostileYAML}, 1},
		"a parameter without a value":  {[]string{"run", "redlock", "--set", hostileText}, 1},
		"a scenario":                   {[]string{"run", hostileText}, 1},
		"a command":                    {[]string{hostileText}, 2},
		"an option":                    {[]string{"run", "redlock", "--" + hostileText}, 2},
		"an extra argument":            {[]string{"run", "redlock", hostileText}, 2},
		"an option in a value's place": {[]string{"run", "redlock", "--until", "-" + hostileText}, 2},
		"a seed":                       {[]string{"run", "redlock", "--seed", hostileText}, 1},
		"a time":                       {[]string{"run", "redlock", "--until", hostileText}, 1},
		"a format":                     {[]string{"run", "redlock", "--format", hostileText}, 1},
		"a language":                   {[]string{"run", "redlock", "--lang", hostileText}, 1},
		"a folder":                     {[]string{"scenarios", "--data", hostileText}, 1},
		"an address":                   {[]string{"serve", "--addr", hostileText + ":80"}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			out := combinedOutput(t, tt.args...)
			if h := controlChars(out); h != "" {
				t.Errorf("control characters %q in %q", h, out)
			}
			if !strings.Contains(out, `\x1b[2J`) && !strings.Contains(out, `\u001b[2J`) { // JSON-style quoting is fine too
				t.Errorf("the escaped input is missing: %s", out)
			}
			if strings.Contains(out, "\nlockstep: all") {
				t.Errorf("the input forged a line: %q", out)
			}
			if n := strings.Count(out, "\n"); tt.lines > 0 && n != tt.lines {
				t.Errorf("%d lines, want %d: %q", n, tt.lines, out)
			}
		})
	}
}

// Invalid UTF-8 is rejected, because replacing it would silently change the run.
func TestInvalidUTF8IsRejected(t *testing.T) {
	for want, args := range map[string][]string{
		`argument 2: red\xfflock is not valid UTF-8`:           {"red\xfflock"},
		`--set: lock.key=\xc3( is not valid UTF-8`:             {"redlock", "--set", "lock.ttl=1s", "--set", "lock.key=\xc3("},
		`--set: \xff=1 is not valid UTF-8`:                     {"redlock", "--set=\xff=1"},
		`--action: {"at":"1s\xed\xa0\x80"} is not valid UTF-8`: {"redlock", "--action", "{\"at\":\"1s\xed\xa0\x80\"}"},
		`--data: \xff is not valid UTF-8`:                      {"redlock", "--data", "\xff"},
	} {
		var stdout, stderr bytes.Buffer
		status := Run(t.Context(), append([]string{"run"}, args...), &stdout, &stderr)
		if want := "lockstep: " + want + "\n"; status != exitUsage || stderr.String() != want || stdout.Len() > 0 {
			t.Errorf("exit status %d, %q, want %q", status, &stderr, want)
		}
	}
}
