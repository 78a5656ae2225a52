//go:build redis

package replay

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/server/live/realredis"
	"lockstep/server/live/realredis/realtest"
	"lockstep/sim/redis/resp"
	"lockstep/sim/trace"
)

// epoch is the servers' wall clock at the start of a run. Traces omit this offset.
const epoch = 1_800_000_000 * trace.Second

// A replayer repeats a trace's commands on real servers.
type replayer struct {
	t       testing.TB
	servers []*realtest.Clocked // the servers started so far, which are reused between traces
	mirrors map[trace.NodeID]*mirror
	counts
}

// counts records how much was compared.
type counts struct {
	commands       int            // replies compared
	keys           int            // keys compared after a command
	expiredOnTime  int            // keys that expired and existed a microsecond earlier
	expiredByJump  int            // keys expired by a forward clock jump
	extendedByJump int            // keys with a TTL at a backward clock jump
	skipped        map[string]int // commands that were not compared, by name
}

// A mirror is the real server that stands in for a simulated node.
type mirror struct {
	*realtest.Clocked
	id       trace.NodeID
	fsync    string
	clocks   trace.Clocks
	expiries map[string]trace.Local // each key's expiry according to the trace
	lastJump trace.Local            // the clock's reading at its last jump or the node's last recovery
}

func newReplayer(t testing.TB) *replayer {
	return &replayer{t: t, skipped: map[string]int{}}
}

// replay returns the first difference between the trace and the servers, or nil.
func (r *replayer) replay(events []trace.Event) error {
	for i := range events {
		e := &events[i]
		if err := r.apply(e); err != nil {
			return fmt.Errorf("event %d at %v, %s: %w", e.Seq, trace.Duration(e.T), e.Kind, err)
		}
	}
	return nil
}

func (r *replayer) apply(e *trace.Event) error {
	if e.Kind == trace.Start {
		r.assignServers(e.Nodes)
		return nil
	}
	id := e.Node
	if id == "" {
		id = trace.NodeID(e.Who)
	}
	m := r.mirrors[id]
	if m == nil {
		return nil
	}
	switch e.Kind {
	case trace.ClockSet:
		return r.setClock(m, e)
	case trace.Exec:
		return r.exec(m, e)
	case trace.Expire:
		return r.expire(m, e)
	case trace.Fault:
		if e.Why == "" {
			m.applyFault(e)
		}
	case trace.Heal:
		m.lastJump = m.clocks.Wall.At(e.T)
	case trace.Demote:
		delete(r.mirrors, id)
	}
	return nil
}

// assignServers gives an empty server to every standalone node and primary.
func (r *replayer) assignServers(nodes []trace.NodeInfo) {
	r.mirrors = map[trace.NodeID]*mirror{}
	for _, n := range nodes {
		if n.Role != trace.RoleMaster && n.Role != trace.RolePrimary {
			continue
		}
		i := len(r.mirrors)
		if i == len(r.servers) {
			r.servers = append(r.servers, realtest.UnderClock(r.t, realredis.Settings{}))
		}
		m := &mirror{Clocked: r.servers[i], id: n.ID, fsync: n.Fsync, expiries: map[string]trace.Local{}}
		m.SetClock(trace.Local(0).Add(epoch))
		m.Ask("FLUSHALL")
		m.Ask("SCRIPT FLUSH")
		r.mirrors[n.ID] = m
	}
}

func (r *replayer) setClock(m *mirror, e *trace.Event) error {
	before := m.clocks.Wall.At(e.T)
	m.clocks.Set(e.T, e.Offset, e.Rate)
	now, err := m.now(e)
	if m.lastJump = now; now < before {
		r.extendedByJump += len(m.expiries)
	}
	return err
}

// now returns the node's clock at an event, and checks that the event agrees.
func (m *mirror) now(e *trace.Event) (trace.Local, error) {
	now := m.clocks.Wall.At(e.T)
	if e.At != trace.ReadAt(now) {
		return 0, fmt.Errorf("the clock of %s shows %d, the event says %+v", m.id, now, e.At)
	}
	return now, nil
}

// exec replays a command and compares the reply and the keys.
func (r *replayer) exec(m *mirror, e *trace.Event) error {
	now, err := m.now(e)
	if err != nil {
		return err
	}
	for _, k := range e.Keys {
		if delete(m.expiries, k.Name); k.PTTL >= 0 {
			m.expiries[k.Name] = now.Add(k.PTTL)
		}
	}
	cmd, ok := translate(e)
	if !ok || strings.HasPrefix(e.Reply, "(error) BUSY ") { // the reject fault keeps a command from running
		r.skipped[strings.ToUpper(e.Cmd[0])]++
		return nil
	}
	r.commands++
	m.SetClock(now.Add(epoch))
	m.Queue(cmd...)
	for _, k := range e.Keys {
		m.queueKeyQueries(k.Name)
	}
	m.Send()
	reply := m.reply()
	var diffs []string
	if got := reply.String(); got != e.Reply {
		diffs = append(diffs, fmt.Sprintf("the reply is %s, but the trace has %s", got, e.Reply))
	}
	for _, k := range e.Keys {
		r.keys++
		diffs = append(diffs, m.readKey().diff(k, now)...)
	}
	if diffs != nil {
		return fmt.Errorf("on %s at %d by its clock %q:\n%s", m.id, now, e.Cmd, strings.Join(diffs, "\n"))
	}
	return nil
}

// reply reads one reply.
func (m *mirror) reply() resp.Reply {
	r, _, err := resp.Parse(m.Read())
	if err != nil {
		panic(err) // Read returns only complete replies
	}
	return r
}

// deleteIfEqual emulates DELEX key IFEQ value.
const deleteIfEqual = `local value = redis.pcall("GET",KEYS[1])
if type(value) == "table" then return value end -- a WRONGTYPE error
if value == ARGV[1] then return redis.call("DEL",KEYS[1]) else return 0 end`

// translate returns the command to send to the server, or false if it cannot be compared.
func translate(e *trace.Event) (cmd []string, ok bool) {
	if trace.ClusterError(e) != "" {
		return nil, false
	}
	switch name := strings.ToUpper(e.Cmd[0]); name {
	case "WAIT", "ROLE", "INFO", "REPLICAOF":
		return nil, false
	case "SUBSCRIBE", "UNSUBSCRIBE": // they change no key, and would take over the mirror's only connection
		return nil, false
	case "EVAL":
		return e.Cmd, e.Who != trace.Operator
	case "DELEX":
		if len(e.Cmd) == 4 && strings.EqualFold(e.Cmd[2], "IFEQ") {
			return []string{"EVAL", deleteIfEqual, "1", e.Cmd[1], e.Cmd[3]}, true
		}
		return nil, false
	}
	return e.Cmd, true
}

// expire checks the instant at which a key expires.
func (r *replayer) expire(m *mirror, e *trace.Event) error {
	now, err := m.now(e)
	if err != nil {
		return err
	}
	if expiry, ok := m.expiries[e.Key]; ok && expiry > m.lastJump {
		// A fast clock can skip the exact microsecond.
		if m.clocks.Wall.At(e.T-1) >= expiry {
			return fmt.Errorf("on %s %q was gone at %d by its clock, before it shows %d", m.id, e.Key, expiry, now)
		}
		r.expiredOnTime++
		if got := m.At(expiry.Add(epoch-1), "EXISTS", e.Key); string(got) != ":1\r\n" {
			return fmt.Errorf("on %s %q is gone before %d by its clock", m.id, e.Key, expiry)
		}
	} else if ok && m.lastJump == now {
		r.expiredByJump++
	}
	delete(m.expiries, e.Key)
	if got := m.At(now.Add(epoch), "EXISTS", e.Key); string(got) != ":0\r\n" {
		return fmt.Errorf("on %s %q is still there at %d by its clock", m.id, e.Key, now)
	}
	return nil
}

// applyFault gives the server the keys that the node has after a fault.
func (m *mirror) applyFault(e *trace.Event) {
	m.SetClock(m.clocks.Wall.At(e.T).Add(epoch))
	if e.What == trace.WhatFlush || e.What == trace.WhatCrash && m.losesAll(e.Data) {
		m.Ask("FLUSHALL")
		clear(m.expiries)
		return
	}
	for _, k := range e.Keys {
		m.Do("DEL", k.Name)
		delete(m.expiries, k.Name)
		if k.PTTL != trace.Gone {
			m.restore(k, m.clocks.Wall.At(e.T))
		}
	}
}

// losesAll reports whether a crash with the given data policy loses every key.
func (m *mirror) losesAll(data string) bool {
	return data == trace.DataLose || data == trace.DataPolicy && m.fsync == trace.FsyncNever
}

// restore recreates a string or hash that a node recovered after a crash.
func (m *mirror) restore(k trace.Key, now trace.Local) {
	if list, ok := strings.CutPrefix(k.Value, "["); ok {
		args := []string{"HSET", k.Name}
		for part := range strings.SplitSeq(strings.TrimSuffix(list, "]"), ", ") {
			args = append(args, strings.Trim(part, `"`))
		}
		m.Do(args...)
	} else {
		m.Do("SET", k.Name, k.Value)
	}
	if k.PTTL >= 0 {
		m.Do("PEXPIREAT", k.Name, strconv.FormatInt(deadline(k, now), 10))
		m.expiries[k.Name] = now.Add(k.PTTL)
	}
}

// deadline returns the last millisecond, on the server's clock, in which a key exists.
func deadline(k trace.Key, now trace.Local) int64 {
	return int64(now.Add(epoch+k.PTTL))/1000 - 1
}

// storedKey is a key as read from a server.
type storedKey struct {
	kind, text string
	fields     []string // the fields, if the key is a hash
	members    string   // the members in order, if the key is a sorted set
	pttl       int64    // the reply to PTTL
}

func (m *mirror) queueKeyQueries(key string) {
	for _, name := range []string{"TYPE", "PTTL", "GET", "HGETALL"} {
		m.Queue(name, key)
	}
	m.Queue("ZRANGE", key, "0", "-1")
}

// readKey reads the replies to queueKeyQueries. Commands for other types return errors or
// nil.
func (m *mirror) readKey() storedKey {
	stored := storedKey{kind: m.reply().Text, pttl: m.reply().Int, text: m.reply().Text}
	for field := range slices.Chunk(m.reply().Array, 2) {
		stored.fields = append(stored.fields, resp.ArrayOf(field...).String())
	}
	slices.Sort(stored.fields) // Redis does not order them
	stored.members = m.reply().String()
	return stored
}

// diff lists the differences between the stored key and the trace's.
func (stored storedKey) diff(k trace.Key, now trace.Local) (diffs []string) {
	if k.PTTL == trace.Gone {
		if stored.kind != "none" {
			return []string{fmt.Sprintf("%q exists, but the trace has it deleted", k.Name)}
		}
		return nil
	}
	switch stored.kind {
	case "none":
		return []string{fmt.Sprintf("%q is missing, but the trace has %s for %v", k.Name, k.Value, k.PTTL)}
	case "string":
		if stored.text != k.Value && resp.BulkOf(stored.text).String() != k.Value {
			diffs = append(diffs, fmt.Sprintf("%q is %q, but the trace has %s", k.Name, stored.text, k.Value))
		}
	case "hash":
		var all []string
		for _, field := range stored.fields {
			all = append(all, strings.Trim(field, "[]"))
		}
		if got := "[" + strings.Join(all, ", ") + "]"; got != k.Value {
			diffs = append(diffs, fmt.Sprintf("%q is %s, but the trace has %s", k.Name, got, k.Value))
		}
	case "zset":
		if stored.members != k.Value {
			diffs = append(diffs, fmt.Sprintf("%q is %s, but the trace has %s", k.Name, stored.members, k.Value))
		}
	default:
		diffs = append(diffs, fmt.Sprintf("%q is of type %s, but the trace has %s", k.Name, stored.kind, k.Value))
	}
	want := int64(-1)
	if k.PTTL != trace.NoExpiry {
		want = deadline(k, now) - int64(now.Add(epoch))/1000
	}
	if stored.pttl != want {
		diffs = append(diffs, fmt.Sprintf("PTTL of %q is %d, but the trace has %d", k.Name, stored.pttl, want))
	}
	return diffs
}
