package rediscli_test

import (
	"slices"
	"testing"

	"lockstep/internal/playground/rediscli"
	"lockstep/wasm/hands"
)

func TestReply(t *testing.T) {
	if got, want := rediscli.Reply("SCAN", `["0", ["a, b]", (nil)], []]`), "1) \"0\"\n2) 1) \"a, b]\"\n   2) (nil)\n3) (empty array)"; got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	if got := rediscli.Reply("info", `"# Replication\r\nrole:master\r\n"`); got != "# Replication\nrole:master" {
		t.Errorf("INFO prints %q", got)
	}
	for _, unclear := range []string{`["a", "b...`, `[OK, (error) ERR one, two]`} {
		if got := rediscli.Reply("EXEC", unclear); got != unclear {
			t.Errorf("%s became %s", unclear, got)
		}
	}
}

func FuzzCommand(f *testing.F) {
	for _, arg := range []string{"", "a b", "it's", `"\`, "锁 甲", "\xff", "\u202e", "\r\n\t\v\f", "[[,]"} {
		f.Add(arg)
	}
	f.Fuzz(func(t *testing.T, arg string) {
		line := rediscli.Command("GET", arg)
		if got, err := hands.ParseCommand(line); !slices.Equal(got, []string{"GET", arg}) {
			t.Errorf("%s parses as %q, %v", line, got, err)
		}
	})
}
