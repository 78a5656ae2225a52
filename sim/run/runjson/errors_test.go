package runjson

import (
	"strings"
	"testing"

	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// Each error must name the mistake, its location and the fix.
func TestActionErrors(t *testing.T) {
	const verbs = "crash, restart, pause, stall, partition, lose, slow, drop, delay, duplicate, clock, flush, evict, command, heal, terminate, reject"
	for _, row := range [][2]string{
		{``, `unexpected end of JSON: a brace, bracket or quote is not closed`},
		{`{"at":"1s"`, `unexpected end of JSON: a brace, bracket or quote is not closed`},
		{`{"at":"1s",}`, `invalid JSON at byte 12: invalid character '}' at start of string (expecting '"')`},
		{"{\"at\":\"\xff\"}", `invalid JSON at byte 8: invalid UTF-8`},
		{`[]`, `it is a JSON array; expected a value such as {"at": "2s", "restart": {"node": "n3"}}`},
		{`"all"`, `it is a JSON string; expected a value such as {"at": "2s", "restart": {"node": "n3"}}`},
		{`{"at":5}`, `"at" is a JSON number; expected a value such as "1.2s"`},
		{`{"at":null}`, `"at" is a JSON null; expected a value such as "1.2s"`},
		{`{}`, `found 0 verbs; expected exactly one of VERBS`},
		{`{"at":"1s"}`, `found 0 verbs; expected exactly one of VERBS`},
		{`{"at":"1s","at":"2s"}`, `"at" is defined twice`},
		{`{"at":"1"}`, `"at": "1": missing unit; use a duration such as 10s, 400ms, 1.5s or 250us`},
		{`{"at":"-1s"}`, `"at": "-1s": must be from 0s to 48h`},
		{`{"at":"1y"}`, `"at": "1y": expected a duration, such as 10s, 400ms, 1.5s or 250us`},
		{`{"at":"49h"}`, `"at": "49h": must be from 0s to 48h`},
		{`{"at":"1s"} {}`, `invalid JSON at byte 13: invalid character '{' after top-level value`},
		{`{"at":"1s","boom":{}}`, `unknown key "boom"; available: at, when, after, VERBS`},
		{`{"at":"1s","crahs":{"node":"n1"}}`, `unknown key "crahs"; did you mean crash? Available: at, when, after, VERBS`},
		{`{"at":"1s","crash":{"node":"n1"},"restart":{"node":"n1"}}`, `found 2 verbs; expected exactly one of VERBS`},
		{`{"flush":{"node":"n1"}}`, `"at" is missing: give a time, such as "at": "1.2s", or an event, such as "when": {"kind": "hold", "who": "B"}`},
		{`{"at":"1s","when":{"kind":"hold"},"flush":{"node":"n1"}}`, `use either "at" or "when", not both`},
		{`{"at":"1s","after":"1s","flush":{"node":"n1"}}`, `"after" is the delay after an event, so it requires "when"`},
		{`{"when":{"kind":"hold"},"after":"-1s","flush":{"node":"n1"}}`, `"after": "-1s": must be from 0s to 48h`},

		{`{"when":"hold","flush":{"node":"n1"}}`, `"when" is a JSON string; expected a value such as {"kind": "hold", "who": "B"}`},
		{`{"when":{},"flush":{"node":"n1"}}`, `"when" needs "kind", such as "kind": "hold"`},
		{`{"when":{"kind":"hodl"},"flush":{"node":"n1"}}`, `"when.kind": "hodl": unknown event kind; did you mean hold? Available: start, phase, send, deliver, drop, timeout, exec, expire, decide, hold, extend, lost, release, enter, leave, write, read, replicate, sdown, odown, promote, demote, fault, heal, clock, violation, log, failure, request, answer, query, result`},
		{`{"when":{"kind":"end"},"flush":{"node":"n1"}}`, `"when.kind": "end": the end of a run cannot trigger a fault`},
		{`{"when":{"kind":"hold","whom":"A"},"flush":{"node":"n1"}}`, `"when" has no key "whom"; did you mean who? Available: kind, who, node, rule, phase, nth`},
		{`{"when":{"kind":"hold","who":""},"flush":{"node":"n1"}}`, `"when.who": "": must not be empty`},
		{`{"when":{"kind":"hold","nth":0},"flush":{"node":"n1"}}`, `"when.nth": 0: must be from 1 to 20000`},
		{`{"when":{"kind":"hold","nth":1.5},"flush":{"node":"n1"}}`, `"when.nth": 1.5: must be a whole number`},
		{`{"when":{"kind":"hold","nth":"+1"},"flush":{"node":"n1"}}`, `"when.nth": "+1": must be a whole number`},
		{`{"when":{"kind":"violation","rule":"mutual-exclusoin"},"flush":{"node":"n1"}}`, `"when.rule": "mutual-exclusoin": unknown rule; did you mean mutual-exclusion? Available: ` + strings.Join(trace.AllRules, ", ")},
		{`{"when":{"kind":"phase","phase":"writ"},"flush":{"node":"n1"}}`, `"when.phase": "writ": unknown phase; did you mean write? Available: ` + strings.Join(trace.Phases, ", ")},
		{`{"when":{"kind":"hold","phase":"work"},"flush":{"node":"n1"}}`, `"when.phase" requires "kind": "phase"`},
		{`{"when":{"kind":"hold","rule":"stale-write"},"flush":{"node":"n1"}}`, `"when.rule" requires "kind": "violation"`},

		{`{"at":"1s","crash":"n1"}`, `"crash" is a JSON string; expected a value such as {"node": "n3"}`},
		{`{"at":"1s","crash":{}}`, `"crash" needs a "node", a "client" or a "sentinel"`},
		{`{"at":"1s","crash":{"node":""}}`, `"crash" needs a "node", a "client" or a "sentinel"`},
		{`{"at":"1s","crash":{"node":["n1"]}}`, `"crash.node" is a JSON array; expected a value such as "n3"`},
		{`{"at":"1s","crash":{"node":"n1","client":"A"}}`, `"crash" needs exactly one of "node", "client", "sentinel"`},
		{`{"at":"1s","crash":{"node":"n1","data":"maybe"}}`, `"crash.data": "maybe": must be policy, keep or lose`},
		{`{"at":"1s","crash":{"client":"A","data":"lose"}}`, `"crash.data" applies only to nodes: a client stores no data`},
		{`{"at":"1s","crash":{"node":"n1","restart":"0s"}}`, `"crash.restart": "0s": must be from 1us to 48h`},
		{`{"at":"1s","crash":{"node":"n1","for":"2s"}}`, `"crash" has no key "for"; available: node, client, sentinel, data, restart`},
		{`{"at":"1s","crash":{"node":"` + strings.Repeat("n", run.MaxName+1) + `"}}`, `"crash.node": must be at most 64 bytes`},
		{`{"at":"1s","pause":{"for":"1s"}}`, `"pause" needs a "client"`},
		{`{"at":"1s","pause":{"node":"n1","for":"1s"}}`, `"pause" has no key "node"; available: client, for`},
		{`{"at":"1s","pause":{"client":"A"}}`, `"pause" needs "for", such as "for": "2s"`},
		{`{"at":"1s","pause":{"client":"A","for":"0s"}}`, `"pause.for": "0s": must be from 1us to 48h`},
		{`{"at":"1s","stall":{"client":"A","for":"49h"}}`, `"stall.for": "49h": must be from 1us to 48h`},

		{`{"at":"0s","partition":{}}`, `"partition" needs "cut", such as "cut": [["A"], ["n4", "n5"]]`},
		{`{"at":"0s","partition":{"cut":"all"}}`, `"partition.cut" is a JSON string; expected a value such as [["A"], ["n4", "n5"]]`},
		{`{"at":"0s","partition":{"cut":["A","n1"]}}`, `"partition.cut[1]" is a JSON string; expected a value such as ["n4", "n5"]`},
		{`{"at":"0s","partition":{"cut":[["A"]]}}`, `"partition.cut": a partition needs at least two groups`},
		{`{"at":"0s","partition":{"cut":[["A"],[]]}}`, `"partition.cut": a group is empty`},
		{`{"at":"0s","partition":{"cut":[["A"],["n1",5]]}}`, `"partition.cut[2][2]" is a JSON number; expected a value such as "n1"`},
		{`{"at":"0s","partition":{"cut":[["A"],["n1","A"]]}}`, `"partition.cut": "A" is listed twice`},
		{`{"at":"0s","partition":{"cut":[["A"],["n1"]],"oneway":"maybe"}}`, `"partition.oneway": "maybe": must be true or false`},
		{`{"at":"0s","partition":{"cut":[["A"],["` + strings.Repeat(`n","`, run.MaxMembers) + `"]]}}`, `"partition.cut": expected at most 64 names`},
		{`{"at":"0s","lose":{"link":["A","n1"]}}`, `"lose" needs "ppm", such as "ppm": 200000`},
		{`{"at":"0s","lose":{"link":["A","n1"],"ppm":1000001}}`, `"lose.ppm": 1000001: must be from 0 to 1000000`},
		{`{"at":"0s","lose":{"link":["A","n1"],"ppm":0.2}}`, `"lose.ppm": 0.2: must be a whole number`},
		{`{"at":"0s","lose":{"link":["A"],"ppm":5}}`, `"lose.link": a link needs exactly two endpoints`},
		{`{"at":"0s","lose":{"link":["A","A"],"ppm":5}}`, `"lose.link": the endpoints must differ, but both are "A"`},
		{`{"at":"0s","lose":{"link":["A",""],"ppm":5}}`, `"lose.link": endpoint: must not be empty`},
		{`{"at":"0s","slow":{"link":["A","n1"],"by":"0s"}}`, `"slow.by": "0s": must be from 1us to 48h`},
		{`{"at":"0s","drop":{"msg":""}}`, `"drop.msg": "": must not be empty`},
		{`{"at":"0s","drop":{"msgs":"A/1/set>n3"}}`, `"drop" has no key "msgs"; did you mean msg? Available: msg`},
		{`{"at":"0s","delay":{"msg":"A/1/set>n3"}}`, `"delay" needs "by", such as "by": "300ms"`},

		{`{"at":"0s","clock":{"node":"n1"}}`, `"clock" needs exactly one of "jump", "rate"`},
		{`{"at":"0s","clock":{"node":"n1","jump":"1s","rate":1.02}}`, `"clock" needs exactly one of "jump", "rate"`},
		{`{"at":"0s","clock":{"node":"n1","jump":"0s"}}`, `"clock.jump": "0s": must not be zero`},
		{`{"at":"0s","clock":{"node":"n1","jump":"-25h"}}`, `"clock.jump": "-25h": must be from -86400s to 86400s`},
		{`{"at":"0s","clock":{"node":"n1","rate":2.1}}`, `"clock.rate": 2.1: must be from 0.5 to 2`},
		{`{"at":"0s","clock":{"node":"n1","rate":-1}}`, `"clock.rate": -1: expected a ratio, such as 1.02, 0.98 or 2`},
		{`{"at":"0s","clock":{"node":"n1","rate":1.0000001}}`, `"clock.rate": 1.0000001: must have at most six decimal places`},
		{`{"at":"0s","clock":{"sentinel":"s1","rate":1.02}}`, `"clock" has no key "sentinel"; available: node, client, jump, rate`},
		{`{"at":"0s","evict":{"node":"n1"}}`, `"evict" needs "key", such as "key": "lock:invoice-42"`},

		{`{"at":"1s","command":{"node":"n1"}}`, `"command" needs "args", such as "args": ["GET", "lock:invoice-42"]`},
		{`{"at":"1s","command":{"node":"n1","args":[]}}`, `"command.args": the command name is missing`},
		{`{"at":"1s","command":{"node":"n1","args":"GET k"}}`, `"command.args" is a JSON string; expected a value such as ["GET", "lock:invoice-42"]`},
		{`{"at":"1s","command":{"node":"n1","args":["SET","k",1]}}`, `"command.args[3]" is a JSON number; expected a value such as "GET"`},
		{`{"at":"1s","command":{"node":"n1","args":[{"hex":"ff"}]}}`, `"command.args[1]": write a binary argument as {"base64": "/wA="}`},
		{`{"at":"1s","command":{"node":"n1","args":[{"base64":"/"}]}}`, `"command.args[1]": "/" is not valid base64`},
		{`{"at":"1s","command":{"node":"n1","args":["` + strings.Repeat("x", run.MaxCommand+1) + `"]}}`, `"command.args": expected at most 16 KiB of arguments`},
		{`{"at":"1s","command":{"node":"n1","args":["GET"],"x":"y"}}`, `"command" has no key "x"; available: node, args`},

		{`{"at":"0s","heal":"some"}`, `"heal": "some": it may be all, or one or more of cut, slow, lose, such as {"cut": "all"}`},
		{`{"at":"0s","heal":"al"}`, `"heal": "al": it may be all, or one or more of cut, slow, lose, such as {"cut": "all"}`},
		{`{"at":"0s","heal":"alll"}`, `"heal": "alll": did you mean all? It may be all, or one or more of cut, slow, lose, such as {"cut": "all"}`},
		{`{"at":"0s","heal":"slwo"}`, `"heal": "slwo": did you mean {"slow": "all"}? It may be all, or one or more of cut, slow, lose, such as {"cut": "all"}`},
		{`{"at":"0s","heal":[]}`, `"heal": it may be all, or one or more of cut, slow, lose, such as {"cut": "all"}`},
		{`{"at":"0s","heal":{}}`, `"heal" needs at least one of "cut", "slow", "lose"`},
		{`{"at":"0s","heal":{"cut":false}}`, `"heal.cut": false: it may be all, or like [["A"], ["n4", "n5"]]`},
		{`{"at":"0s","heal":{"cut":["A"]}}`, `"heal.cut[1]" is a JSON string; expected a value such as ["n4", "n5"]`},
		{`{"at":"0s","heal":{"slow":"lal"}}`, `"heal.slow": "lal": did you mean all? It may be all, or like ["A", "n1"]`},
		{`{"at":"0s","heal":{"slow":["A"]}}`, `"heal.slow": a link needs exactly two endpoints`},
		{`{"at":"0s","heal":{"clock":"all"}}`, `"heal" has no key "clock"; available: cut, slow, lose`},
	} {
		got, err := Action([]byte(row[0]))
		if err == nil || err.Error() != strings.ReplaceAll(row[1], "VERBS", verbs) {
			t.Errorf("%s reads as %+v\n\thas %v\n\twant %s", row[0], got, err, row[1])
		}
	}
}
