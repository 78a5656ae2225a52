package narrate_test

import (
	"slices"
	"strings"

	"lockstep/sim/trace"
	"lockstep/web/text/narrate"
)

const (
	key    = "lock:invoice:42"
	tokenA = "a7f30c9912de4b58"
	tokenB = "b41e77aa01c35f20"
	script = `if redis.call("get",KEYS[1]) == ARGV[1] then return redis.call("del",KEYS[1]) else return 0 end`
	ms     = trace.Millisecond
)

func at(d trace.Duration) trace.Time { return trace.Time(d) }

// defaultStart starts a run with two clients and three nodes.
var defaultStart = trace.Event{
	Kind:      trace.Start,
	Nodes:     []trace.NodeInfo{{ID: "n1"}, {ID: "n2"}, {ID: "n3"}},
	Clients:   []trace.ClientInfo{{ID: "A", Lock: "redlock", Key: key, TTL: 10 * trace.Second, Stops: true}, {ID: "B", Key: key, Stops: true}},
	Resources: []trace.ResourceInfo{{ID: "invoice-42"}},
}

// Shared events for the tables.
var (
	attemptStart   = trace.Event{Kind: trace.Phase, Who: "A", Phase: "read-clock", Attempt: 1}
	setRequest     = trace.Event{Kind: trace.Send, T: at(2 * ms), Msg: "A/1/set>n1", From: "A", To: "n1", Purpose: trace.ToAcquire, Cmd: []string{"SET", key, tokenA, "NX", "PX", "10000"}, Arrive: at(2*ms + 1310)}
	setExec        = trace.Event{Kind: trace.Exec, T: at(3 * ms), Node: "n1", Who: "A", Msg: "A/1/set>n1", Purpose: trace.ToAcquire, Cmd: setRequest.Cmd, Reply: "OK", OK: true, Keys: []trace.Key{{Name: key, Value: tokenA, PTTL: 10 * trace.Second}}}
	okReply        = trace.Event{Kind: trace.Send, T: at(3 * ms), Msg: "A/1/set<n1", From: "n1", To: "A", Purpose: trace.ToAcquire, Reply: "OK", OK: true, Arrive: at(5 * ms)}
	nilReply       = trace.Event{Kind: trace.Send, T: at(3 * ms), Msg: "A/1/set<n1", From: "n1", To: "A", Purpose: trace.ToAcquire, Reply: "(nil)", Arrive: at(5 * ms)}
	holdEvent      = trace.Event{Kind: trace.Hold, Who: "A", Key: key, Token: tokenA, Until: 9_890_001}
	aEnters        = trace.Event{Kind: trace.Enter, Who: "A", Resource: "invoice-42"}
	bEnters        = trace.Event{Kind: trace.Enter, Who: "B", Resource: "invoice-42"}
	releaseRequest = trace.Event{Kind: trace.Send, T: at(400 * ms), Msg: "A/1/del>n1", From: "A", To: "n1", Purpose: trace.ToRelease, Cmd: []string{"EVAL", script, "1", key, tokenA}}
	gone           = []trace.Key{{Name: key, PTTL: trace.Gone}}
	foreignKey     = []trace.Key{{Name: key, Value: tokenB, PTTL: 10*trace.Second - ms}} // B's key, 1 ms after it was set
	late           = trace.Event{Kind: trace.Timeout, Msg: "A/1/set>n1", Who: "A", Purpose: trace.ToAcquire}
)

func foreign(e trace.Event) trace.Event {
	e.Who, e.Keys = "B", []trace.Key{{Name: key, Value: tokenB, PTTL: 10 * trace.Second}}
	return e
}

// sentence is a test case: an event with its expected English text and icon.
type sentence struct {
	name   string
	before []trace.Event // may begin with a Start event to replace defaultStart
	event  trace.Event
	want   string
	mark   narrate.Mark
}

func allSentences() []sentence {
	return slices.Concat(sentences, lockSentences, failoverSentences, leaseSentences, pitfallSentences, resourceSentences, faultSentences, ruleSentences, realServerSentences, programSentences, trafficSentences)
}

// sentences covers the basic narration of each event kind.
var sentences = []sentence{
	{"start", nil, defaultStart,
		"The run begins. A and B compete for lock:invoice:42 on 3 independent nodes.", "start"},
	{"start with one client", nil, trace.Event{Kind: trace.Start, Nodes: defaultStart.Nodes, Clients: defaultStart.Clients[:1]},
		"The run begins. A needs lock:invoice:42 on 3 independent nodes.", "start"},
	{"start with one node", nil, trace.Event{Kind: trace.Start, Nodes: defaultStart.Nodes[:1], Clients: defaultStart.Clients},
		"The run begins. A and B compete for lock:invoice:42 on a single node, n1.", "start"},
	{"start with one of each", nil, trace.Event{Kind: trace.Start, Nodes: defaultStart.Nodes[:1], Clients: defaultStart.Clients[:1]},
		"The run begins. A needs lock:invoice:42 on a single node, n1.", "start"},
	{"phase", nil, attemptStart,
		"Step 1 of 5, attempt 1: A records the start time.", "step"},
	{"phase with a length", nil, trace.Event{Kind: trace.Phase, Who: "A", Phase: "wait", Attempt: 1, Lasts: 251_300},
		"A backs off for 251 ms, including random jitter.", "step"},
	{"phase of work", nil, trace.Event{Kind: trace.Phase, Who: "A", Phase: "work", Attempt: 1, Lasts: 400 * ms},
		"A works for 400 ms.", "step"},
	{"phase of work of unknown length", nil, trace.Event{Kind: trace.Phase, Who: "A", Phase: "work", Attempt: 1},
		"Step 5 of 5: A holds the lock and starts work.", "step"},
	{"phase of requests", nil, trace.Event{Kind: trace.Phase, Who: "A", Phase: "ask", Attempt: 1},
		"Step 2 of 5: A requests the lock on every node, with a per-node timeout.", "step"},
	{"phase of another activity", nil, trace.Event{Kind: trace.Phase, Who: "A", Activity: "watchdog", Phase: "done"},
		"A’s watchdog is done.", "step"},
	{"unknown phase", nil, trace.Event{Kind: trace.Phase, Who: "A", Phase: "contemplate"},
		"A starts the next phase: contemplate.", "step"},

	{"send", nil, setRequest,
		"A sends SET lock:invoice:42 a7f3… NX PX 10000 to n1.", "request"},
	{"send a release", nil, releaseRequest,
		"A asks n1 to delete lock:invoice:42 if token a7f3… still matches.", "request"},
	{"send a reply", nil, okReply,
		"n1 sends its reply to A: OK.", "reply"},
	{"send a copy", nil, trace.Event{Kind: trace.Send, Msg: "A/1/set>n1+1", From: "A", To: "n1", Cmd: setRequest.Cmd},
		"The network duplicates A’s SET to n1.", "request"},

	{"deliver a request", []trace.Event{attemptStart, setRequest}, trace.Event{Kind: trace.Deliver, T: setRequest.Arrive, Msg: "A/1/set>n1", Who: "n1"},
		"A’s SET to n1 arrives after 1 ms.", "request"},
	{"deliver an OK", []trace.Event{attemptStart, setRequest, okReply}, trace.Event{Kind: trace.Deliver, T: okReply.Arrive, Msg: "A/1/set<n1", Who: "A"},
		"A receives OK from n1 after 2 ms: 1 of 3 so far.", "reply"},
	{"deliver a refusal", []trace.Event{attemptStart, setRequest, nilReply}, trace.Event{Kind: trace.Deliver, T: okReply.Arrive, Msg: "A/1/set<n1", Who: "A"},
		"A receives (nil) from n1 after 2 ms: rejected.", "reply"},
	{"deliver too late", []trace.Event{attemptStart, setRequest, okReply, late}, trace.Event{Kind: trace.Deliver, T: okReply.Arrive, Msg: "A/1/set<n1", Who: "A"},
		"A receives OK from n1 after 2 ms, but the request has already timed out.", "reply"},
	{"deliver in an attempt that is over", []trace.Event{attemptStart, setRequest, okReply, late, {Kind: trace.Phase, Who: "A", Phase: "read-clock", Attempt: 2}}, trace.Event{Kind: trace.Deliver, T: okReply.Arrive, Msg: "A/1/set<n1", Who: "A"},
		"A receives OK from n1 after 2 ms, but the request has already timed out.", "reply"},
	{"deliver another kind of grant", []trace.Event{attemptStart, setRequest, {Kind: trace.Send, Msg: "A/1/set<n1", From: "n1", To: "A", Purpose: trace.ToAcquire, Reply: "(integer) 1", OK: true}},
		trace.Event{Kind: trace.Deliver, T: at(ms), Msg: "A/1/set<n1", Who: "A"},
		"A receives (integer) 1 from n1 after 1 ms: 1 of 3 so far.", "reply"},
	{"deliver a release's reply", []trace.Event{attemptStart, {Kind: trace.Send, Msg: "A/1/del<n1", From: "n1", To: "A", Purpose: trace.ToRelease, Reply: "(integer) 1", OK: true}},
		trace.Event{Kind: trace.Deliver, T: at(ms), Msg: "A/1/del<n1", Who: "A"},
		"A receives (integer) 1 from n1 after 1 ms: the key is deleted.", "reply"},
	{"deliver the reply that nothing was deleted", []trace.Event{attemptStart, {Kind: trace.Send, Msg: "A/1/del<n1", From: "n1", To: "A", Purpose: trace.ToRelease, Reply: "(integer) 0"}},
		trace.Event{Kind: trace.Deliver, T: at(ms), Msg: "A/1/del<n1", Who: "A"},
		"A receives (integer) 0 from n1 after 1 ms: no key was deleted.", "reply"},
	{"deliver a reply of another step", []trace.Event{attemptStart, {Kind: trace.Send, Msg: "A/1/ping<n1", From: "n1", To: "A", Reply: "PONG"}},
		trace.Event{Kind: trace.Deliver, T: at(ms), Msg: "A/1/ping<n1", Who: "A"},
		"n1’s reply reaches A after 1 ms: PONG.", "reply"},
	{"deliver a release", []trace.Event{attemptStart, releaseRequest}, trace.Event{Kind: trace.Deliver, T: at(401 * ms), Msg: "A/1/del>n1", Who: "n1"},
		"A’s release request to n1 arrives after 1 ms.", "request"},
	{"deliver what was not sent", nil, trace.Event{Kind: trace.Deliver, Msg: "A/1/set>n1", Who: "n1"},
		"A/1/set>n1 reaches n1.", "request"},
	{"exec sets a key without a TTL", nil, trace.Event{Kind: trace.Exec, Node: "n1", Who: "A", Purpose: trace.ToAcquire, Cmd: []string{"SET", key, tokenA, "NX"}, Reply: "OK", OK: true, Keys: []trace.Key{{Name: key, Value: tokenA, PTTL: trace.NoExpiry}}},
		"n1 sets A’s key with no TTL and returns OK.", "key"},
	{"drop", []trace.Event{attemptStart, setRequest}, trace.Event{Kind: trace.Drop, Msg: "A/1/set>n1", Who: "n1", Why: "the wind took it"},
		"A’s SET to n1 is lost: the wind took it.", "lost"},
	{"drop by an action", []trace.Event{attemptStart, setRequest, okReply}, trace.Event{Kind: trace.Drop, Msg: "A/1/set<n1", Who: "A", By: "action 2"},
		"Action 2: n1’s reply OK to A is lost.", "lost"},
	{"timeout", []trace.Event{attemptStart, setRequest}, late,
		"A times out waiting for n1. The key may still have been set.", "timeout"},
	{"timeout of a release", nil, trace.Event{Kind: trace.Timeout, Msg: "A/1/del>n1", Who: "A", Purpose: trace.ToRelease},
		"A times out waiting for n1. The command may still have run.", "timeout"},

	{"exec sets", nil, setExec,
		"n1 sets A’s key with a TTL of 10 s and returns OK.", "key"},
	{"exec refuses", []trace.Event{foreign(setExec)}, trace.Event{Kind: trace.Exec, T: setExec.T.Add(ms), Node: "n1", Who: "A", Purpose: trace.ToAcquire, Cmd: setRequest.Cmd, Reply: "(nil)", Keys: foreignKey},
		"n1 returns (nil) to A: NX fails because B’s key exists.", "refused"},
	{"exec refuses the owner", []trace.Event{setExec}, trace.Event{Kind: trace.Exec, T: setExec.T, Node: "n1", Who: "A", Purpose: trace.ToAcquire, Cmd: setRequest.Cmd, Reply: "(nil)", Keys: liveKey},
		"n1 returns (nil) to A: NX fails because A’s earlier key still exists.", "refused"},
	{"exec deletes", []trace.Event{setExec}, trace.Event{Kind: trace.Exec, Node: "n1", Who: "A", Msg: releaseRequest.Msg, Purpose: trace.ToRelease, Cmd: releaseRequest.Cmd, Reply: "(integer) 1", OK: true, Keys: gone},
		"n1 verifies A’s token, deletes the key and returns (integer) 1.", "key"},
	{"exec deletes whatever is there", []trace.Event{setExec}, trace.Event{Kind: trace.Exec, Node: "n1", Who: "A", Msg: releaseRequest.Msg, Purpose: trace.ToRelease, Cmd: []string{"DEL", key}, Reply: "(integer) 1", OK: true, Keys: gone, At: trace.ReadAt(0)},
		"n1 deletes A’s key without checking the owner and returns (integer) 1.", "key"},
	{"exec leaves a foreign key", []trace.Event{foreign(setExec)}, trace.Event{Kind: trace.Exec, T: setExec.T.Add(ms), Node: "n1", Who: "A", Msg: releaseRequest.Msg, Purpose: trace.ToRelease, Cmd: releaseRequest.Cmd, Reply: "(integer) 0", Keys: foreignKey},
		"n1 returns (integer) 0 to A and keeps the key: the token belongs to B.", "same"},
	{"exec leaves a key of another attempt", []trace.Event{setExec}, trace.Event{Kind: trace.Exec, T: setExec.T, Node: "n1", Who: "A", Msg: "A/2/del>n1", Purpose: trace.ToRelease, Cmd: []string{"EVAL", script, "1", key, tokenB}, Reply: "(integer) 0", Keys: liveKey},
		"n1 returns (integer) 0 to A and keeps the key: the token is from another of A’s attempts.", "same"},
	{"exec has nothing to delete", nil, trace.Event{Kind: trace.Exec, Node: "n1", Who: "A", Msg: releaseRequest.Msg, Purpose: trace.ToRelease, Cmd: releaseRequest.Cmd, Reply: "(integer) 0", Keys: gone},
		"n1 returns (integer) 0 to A: the key does not exist.", "same"},
	{"exec deletes a foreign key", []trace.Event{foreign(setExec)}, trace.Event{Kind: trace.Exec, Node: "n1", Who: "A", Msg: releaseRequest.Msg, Purpose: trace.ToRelease, Cmd: []string{"DEL", key}, Reply: "(integer) 1", OK: true, Keys: gone},
		"n1 deletes B’s key at A’s request and returns (integer) 1.", "key"},
	{"exec sets a key by another command", nil, trace.Event{Kind: trace.Exec, Node: "n1", Who: "A", Purpose: trace.ToAcquire, Cmd: []string{"SETNX", key, tokenA}, Reply: "(integer) 1", OK: true, Keys: []trace.Key{{Name: key, Value: tokenA, PTTL: trace.NoExpiry}}},
		"n1 sets A’s key with no TTL and returns (integer) 1.", "key"},
	{"exec refuses a lock that a script takes", []trace.Event{foreign(setExec)}, trace.Event{Kind: trace.Exec, T: setExec.T.Add(ms), Node: "n1", Who: "A", Purpose: trace.ToAcquire, Cmd: []string{"EVAL", script, "1", key, tokenA}, Reply: "(nil)", Keys: foreignKey},
		"n1 returns (nil) to A: B’s key exists.", "refused"},
	{"exec releases in another way", []trace.Event{setExec}, trace.Event{Kind: trace.Exec, Node: "n1", Who: "A", Purpose: trace.ToRelease, Cmd: []string{"PEXPIRE", key, "0"}, Reply: "(integer) 1", OK: true, Keys: gone},
		"n1 runs PEXPIRE lock:invoice:42 0 for A and returns (integer) 1.", "key"},
	{"exec from the console", nil, trace.Event{Kind: trace.Exec, Node: "n1", Who: trace.Operator, Cmd: []string{"GET", key}, Reply: `"` + tokenA + `"`},
		`n1 runs console command “GET lock:invoice:42” and returns "` + tokenA + `".`, "same"},
	{"exec of words with spaces from the console", nil, trace.Event{Kind: trace.Exec, Node: "n1", Who: trace.Operator, Cmd: []string{"APPEND", "k", "a b", "", strings.Repeat("x", 99)}, Reply: "(integer) 3", Keys: []trace.Key{{Name: "k", Value: "a b", PTTL: trace.NoExpiry}}},
		`n1 runs console command “APPEND k "a b" "" ` + strings.Repeat("x", 47) + `…” and returns (integer) 3.`, "key"},
	{"exec of a script that fails", nil, trace.Event{Kind: trace.Exec, Node: "n1", Who: trace.Operator, Cmd: []string{"EVAL", "error('no.')", "0"}, Reply: "(error) ERR user_script:1: no. script: 3f76c71219fee0976271b7e17200273f4090a903, on @user_script:1."},
		"Console command “EVAL (script) 0” fails on n1: ERR user_script:1: no.", "refused"},
	{"exec of no command", nil, trace.Event{Kind: trace.Exec, Node: "n1", Who: trace.Operator, Cmd: []string{"GETT", "k"}, Reply: "(error) ERR unknown command 'GETT', with args beginning with: 'k' "},
		"Console command “GETT k” fails on n1: ERR unknown command 'GETT'.", "refused"},
	{"exec lets a key live longer", []trace.Event{foreign(setExec)}, trace.Event{Kind: trace.Exec, T: setExec.T.Add(2 * ms), Node: "n1", Who: "B", Cmd: []string{"PEXPIRE", key, "9999"}, Reply: "(integer) 1", Keys: foreignKey},
		"n1 runs PEXPIRE lock:invoice:42 9999 for B and returns (integer) 1.", "key"},
	{"exec of something else", nil, trace.Event{Kind: trace.Exec, Node: "n1", Who: "A", Cmd: []string{"GET", key}, Reply: "(nil)", Keys: gone},
		"n1 runs GET lock:invoice:42 for A and returns (nil).", "same"},
	{"exec fails", nil, trace.Event{Kind: trace.Exec, Node: "n1", Who: "A", Cmd: []string{"SETRANGE", "k", "-1", "x"}, Reply: "(error) ERR offset is out of range"},
		"A’s SETRANGE k -1 x fails on n1: ERR offset is out of range.", "refused"},
	{"expire", []trace.Event{setExec}, trace.Event{Kind: trace.Expire, Node: "n1", Key: key},
		"A’s key expires on n1.", "gone"},
	{"expire while believed", []trace.Event{setExec, holdEvent}, trace.Event{Kind: trace.Expire, Node: "n1", Key: key},
		"A’s key expires on n1, but A still believes it holds the lock.", "gone"},
	{"expire of a key from elsewhere", nil, trace.Event{Kind: trace.Expire, Node: "n1", Key: "k"},
		"k expires on n1.", "gone"},

	{"decide: held", nil, trace.Event{Kind: trace.Decide, Who: "A", Acks: []trace.NodeID{"n1", "n3"}, Need: 2, Elapsed: 8213, Drift: 102 * ms, Validity: 9_889_787, OK: true, Why: "held"},
		"A acquires the lock with 2 of 3 OKs (quorum 2). Validity: 10 s − 8 ms elapsed − 102 ms drift ≈ 9.88 s.", "held"},
	{"decide: no majority", nil, trace.Event{Kind: trace.Decide, Who: "A", Acks: []trace.NodeID{"n1"}, Need: 2, Validity: 9 * trace.Second, Why: "no majority"},
		"A gets 1 of 3 OKs, short of the quorum of 2. The attempt fails.", "not-held"},
	{"decide: too late", nil, trace.Event{Kind: trace.Decide, Who: "A", Acks: []trace.NodeID{"n1", "n2", "n3"}, Need: 2, Elapsed: 35 * trace.Second, Drift: 302 * ms, Validity: -5_302_000, Why: "too late"},
		"A gets 3 of 3 OKs (quorum 2), but too late: 30 s − 35 s elapsed − 302 ms drift ≈ −5.3 s. The attempt fails.", "not-held"},
	{"decide: expired after the grant", nil, trace.Event{Kind: trace.Decide, Who: "A", Acks: []trace.NodeID{"n1", "n2"}, Need: 2, Elapsed: 50 * ms, Validity: 9 * trace.Second, Why: "too late"},
		"A finds that its lock has expired in the meantime. The attempt fails.", "not-held"},
	{"hold", nil, holdEvent,
		"A believes it holds lock:invoice:42 until its clock reads 9.89 s.", "belief"},
	{"hold with a fencing token", nil, trace.Event{Kind: trace.Hold, Who: "A", Key: key, Until: 1_500_000, Fence: 33},
		"A believes it holds lock:invoice:42 with fencing token 33 until its clock reads 1.5 s.", "belief"},
	{"extend", nil, trace.Event{Kind: trace.Extend, Who: "A", Key: key, Until: 12_000_000},
		"A now believes it holds lock:invoice:42 until its clock reads 12 s.", "belief"},
	{"lost", nil, trace.Event{Kind: trace.Lost, Who: "A", Key: key, Why: "the lock’s validity ended"},
		"A no longer believes it holds lock:invoice:42: the lock’s validity ended.", "belief"},
	{"release", nil, trace.Event{Kind: trace.Release, Who: "A", Key: key},
		"A stops using lock:invoice:42 and releases it.", "belief"},
	{"enter", nil, trace.Event{Kind: trace.Enter, Who: "A", Resource: "invoice-42"},
		"A enters the critical section for invoice-42.", "inside"},
	{"enter where another is", []trace.Event{bEnters}, trace.Event{Kind: trace.Enter, Who: "A", Resource: "invoice-42"},
		"A enters the critical section for invoice-42, already occupied by B.", "inside"},
	{"leave", nil, trace.Event{Kind: trace.Leave, Who: "A", Resource: "invoice-42"},
		"A leaves the critical section for invoice-42.", "inside"},
	{"write", nil, trace.Event{Kind: trace.Write, Who: "A", Resource: "invoice-42", Op: "set", Value: "paid", OK: true},
		"A writes to invoice-42 (set paid): accepted.", "inside"},
	{"write refused", nil, trace.Event{Kind: trace.Write, Who: "A", Resource: "invoice-42", Op: "set", Value: "paid", Why: "34 was seen"},
		"invoice-42 rejects A’s write (set paid): 34 was seen.", "refused"},
	{"read", nil, trace.Event{Kind: trace.Read, Who: "A", Resource: "invoice-42", Op: "get", Value: "open", OK: true},
		"A reads invoice-42: open.", "inside"},

	{"replicate", nil, trace.Event{Kind: trace.Replicate, Node: "n2", From: "n1"}, "n2 applies the writes from n1.", "failover"},
	{"sdown", nil, trace.Event{Kind: trace.SDown, Who: "s1", Node: "n1"}, "Sentinel s1 gets no reply from n1 and marks it subjectively down (SDOWN).", "failover"},
	{"odown", nil, trace.Event{Kind: trace.ODown, Who: "s1", Node: "n1", Votes: []string{"s1", "s2", "s3"}}, "Sentinel s1 marks n1 objectively down (ODOWN), with a quorum of s1, s2 and s3.", "failover"},
	{"promote", nil, trace.Event{Kind: trace.Promote, Node: "n2"}, "n2 is promoted to primary.", "failover"},
	{"demote", nil, trace.Event{Kind: trace.Demote, Node: "n1"}, "n1 becomes a replica.", "failover"},

	{"a node crashes", nil, trace.Event{Kind: trace.Fault, What: "crash", Who: "n1", By: "action 1", Data: "lose"},
		"Action 1: n1 crashes and loses all its keys.", "fault"},
	{"a node crashes and keeps", nil, trace.Event{Kind: trace.Fault, What: "crash", Who: "n1", By: "scenario", Data: "keep"},
		"Scenario: n1 crashes. Its keys survive on disk.", "fault"},
	{"a client crashes", nil, trace.Event{Kind: trace.Fault, What: "crash", Who: "A", By: "scenario"},
		"Scenario: A crashes. Any keys it set remain until they expire.", "fault"},
	{"a client pauses", nil, trace.Event{Kind: trace.Fault, What: "pause", Who: "A", By: "action 3", Lasts: 2 * trace.Second},
		"Action 3: A pauses for 2 s. Its TTLs keep counting down.", "fault"},
	{"a fault with nothing to act on", nil, trace.Event{Kind: trace.Fault, What: "pause", Who: "Z", By: "action 3", Why: "there is no Z"},
		"Action 3: Cannot pause Z because there is no Z.", "fault"},
	{"a command for a missing node", nil, trace.Event{Kind: trace.Fault, What: "command", Who: "n9", By: "action 3", Why: "no such node"},
		"Action 3: Cannot run a command on n9 because the node does not exist.", "fault"},
	{"a crash of what is down", nil, trace.Event{Kind: trace.Fault, What: "crash", Who: "n1", By: "action 3", Why: "already down"},
		"Action 3: Cannot crash n1 because it is down.", "fault"},
	{"a restart of what is up", nil, trace.Event{Kind: trace.Fault, What: "restart", Who: "A", By: "action 3", Why: "not down"},
		"Action 3: Cannot restart A because it is already running.", "fault"},
	{"an unknown fault with nothing to act on", nil, trace.Event{Kind: trace.Fault, What: "flood", Who: "n1", By: "action 3", Why: "it is dry"},
		"Action 3: “flood” has no effect on n1 because it is dry.", "fault"},
	{"an unknown fault", nil, trace.Event{Kind: trace.Fault, What: "flood", Who: "n1", By: "scenario"},
		"Scenario: n1: flood.", "fault"},
	{"a node restarts", nil, trace.Event{Kind: trace.Heal, What: "restart", Who: "n1", By: "action 2"},
		"Action 2: n1 restarts.", "heal"},
	{"a node restarts with its disk", nil, trace.Event{Kind: trace.Heal, What: "restart", Who: "n1", By: "action 2", Data: "keep"},
		"Action 2: n1 restarts and loads its keys from disk.", "heal"},
	{"a node restarts with nothing", nil, trace.Event{Kind: trace.Heal, What: "restart", Who: "n1", By: "action 2", Data: "lose"},
		"Action 2: n1 restarts with no keys.", "heal"},
	{"a pause ends", nil, trace.Event{Kind: trace.Heal, What: "pause", Who: "A", By: "action 3"},
		"Action 3: A resumes, unaware of the pause.", "heal"},
	{"a clock jumps", nil, trace.Event{Kind: trace.ClockSet, Who: "n3", Offset: 10 * trace.Second, Rate: trace.Million},
		"n3’s wall clock is now off by +10 s.", "clock"},
	{"a clock runs fast", nil, trace.Event{Kind: trace.ClockSet, Who: "n3", Offset: -ms, Rate: 1_000_100},
		"n3’s clocks now run at 1.0001× speed. Its wall clock is off by −1 ms.", "clock"},

	{"a guaranteed invariant violated", []trace.Event{aEnters, bEnters}, trace.Event{Kind: trace.Violation, Rule: "mutual-exclusion", Who: "B", With: "A", Resource: "invoice-42", Promised: true},
		"Violation: B and A are both in the critical section for invoice-42. This breaks the lock’s guarantee.", "broken"},
	{"an unguaranteed invariant violated", []trace.Event{{Kind: trace.Exec, Node: "n1", Who: "A"}}, trace.Event{Kind: trace.Violation, Rule: "foreign-release", Who: "A", Node: "n1"},
		"Violation: A deleted another client’s key on n1. This lock makes no guarantee under these conditions.", "broken"},
	{"an unknown rule", nil, trace.Event{Kind: trace.Violation, Rule: "good-manners", Detail: "A did not knock."},
		"Violation: good-manners: A did not knock. This lock makes no guarantee under these conditions.", "broken"},
	{"end", nil, trace.Event{Kind: trace.End, Why: "no events remain", Verdict: "ok"},
		"The run ends: no events remain. Outcome: ok. Mutual exclusion held and no client got stuck.", "end"},
	{"end at a limit", nil, trace.Event{Kind: trace.End, Why: "20,000 events", Verdict: "broken"},
		"The run ends: reached the limit of 20,000 events. Outcome: broken. The data is corrupted.", "end"},
}
