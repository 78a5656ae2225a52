package redislog

import (
	"math"
	"strings"
	"testing"

	"lockstep/sim/trace"
	"lockstep/web/text/phrase"
)

func TestFanOutIsOneEntryThatGrowsWithItsReplies(t *testing.T) {
	var l Log
	var s trace.State
	set := []string{"SET", "k", "0123456789abcdef", "NX"}
	send := func(msg, to string) trace.Event {
		return trace.Event{Kind: trace.Send, Msg: msg, From: "A", To: to, Cmd: set}
	}
	for i, e := range []trace.Event{
		{Kind: trace.Start, Nodes: []trace.NodeInfo{{ID: "n1"}, {ID: "n2"}, {ID: "n3"}, {ID: "n4"}, {ID: "s1", Role: trace.RoleSentinel}}},
		send("1", "n1"), send("2", "n2"), send("3", "n3"),
		{Kind: trace.Exec, Msg: "3", Reply: "OK"},
		{Kind: trace.Exec, Msg: "1", Reply: "OK"},
		{Kind: trace.Timeout, Msg: "2"},
		{Kind: trace.Exec, Msg: "2", Reply: "(nil)"},
		send("lookup", "s1"), send("retry", "n4"), send("write", "stock"),
	} {
		e.Seq = i
		s.Apply(&e)
		l.Add(&s, &e)
	}
	const command = "A→n1–n3 SET k 0123… NX "
	for position, want := range map[int]string{
		1: "", 4: command, 5: command + "n3: OK", 7: command + "n1,n3: OK; n2: none",
		11: command + "n1,n3: OK; n2: (nil)|A→n4 SET k 0123… NX ",
	} {
		var lines []string
		for _, e := range l.Until(position, 8) {
			lines = append(lines, e.Who()+" "+e.Text(nil)+" "+e.ReplyText(phrase.Catalog{"livepage.no-reply": "none"}))
		}
		if got := strings.Join(lines, "|"); got != want {
			t.Errorf("at %d: got %q, want %q", position, got, want)
		}
	}
}

func TestTextOnlyShortens(t *testing.T) {
	for want, words := range map[string][]string{
		"+switch-master lock …7001 …7002":      strings.Fields("+switch-master lock 127.0.0.1 7001 127.0.0.1 7002"),
		`EVAL …"get"…"del"… 1 k`:               {"EVAL", `if redis.call("get", KEYS[1]) then redis.call("del", KEYS[1]) end`, "1", "k"},
		"GET " + strings.Repeat("锁", 31) + "…": {"GET", strings.Repeat("锁", 99)},
	} {
		if got := (Entry{Words: words}).Text(nil); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestLogDropsItsOldestEntries(t *testing.T) {
	var l Log
	for i := range 2 * maxEntries {
		l.Note(i, Entry{})
	}
	if all := l.Until(math.MaxInt, math.MaxInt); len(all) > maxEntries || all[len(all)-1].Number != 2*maxEntries {
		t.Errorf("%d entries, up to number %d", len(all), all[len(all)-1].Number)
	}
}
