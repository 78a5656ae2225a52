package redis_test

import (
	"strings"
	"testing"
)

func TestLuaLibrariesStayWithinBudget(t *testing.T) {
	const tree = `local t = {} for i = 1, 15 do t = {t,t,t,t,t,t} end `
	n := newNode(t, "n1")
	for source, want := range map[string]string{
		tree + `cjson.encode(t)`:                                               "too large",
		tree + `cmsgpack.pack(t)`:                                              "100000 steps",
		`cjson.encode(('\0'):rep(60000))`:                                      "too large",
		`cjson.decode('[' .. ('{},'):rep(20000) .. '1]')`:                      "1 MiB",
		`local s = (' '):rep(60000) .. 1 for i = 1, 99 do cjson.decode(s) end`: "100000 steps",
		`cmsgpack.unpack(('\145'):rep(60000))`:                                 "nested",
		`cmsgpack.unpack(('\1'):rep(60000))`:                                   "too many results",
		`cmsgpack.unpack('\221\255\255\255\255')`:                              "Missing bytes",
		`local s = ('x'):rep(60000) struct.pack('ss', s, s)`:                   "too large",
		`local s = ('b'):rep(60000) struct.unpack(s, s)`:                       "too many results",
		`cjson.null = 1`:                                                       "readonly",
	} {
		if reply := n.Exec(0, []string{"EVAL", source, "0"}).Reply; !reply.IsError() || !strings.Contains(reply.Text, want) {
			t.Errorf("%s: got %v, want an error with %q", source, reply, want)
		}
	}
}
