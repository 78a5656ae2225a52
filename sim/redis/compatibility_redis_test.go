//go:build redis

package redis_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"lockstep/sim/redis"
	"lockstep/sim/redis/resp"
	"lockstep/sim/trace"
)

func parseReply(t *testing.T, raw []byte) resp.Reply {
	t.Helper()
	reply, _, err := resp.Parse(raw)
	if err != nil {
		t.Fatal(err)
	}
	return reply
}

func (r *comparison) compare(t *testing.T, args ...string) {
	t.Helper()
	r.history = r.history[:0]
	if difference := r.exec(args); difference != "" {
		t.Errorf("%.600s", difference)
	}
}

func TestFloatsAgainstRedis(t *testing.T) {
	r := newComparison(t)
	numerals := []string{
		"0", "-0", "0.1", "10.50", "-10.5", ".5", "5.", "+3", "010", "5.0e3", "1E2", "1e-17", "4e-18", "6e-18", "-1e-18", "1e30", "0e99999999999999999999",
		"18446744073709551615", "18446744073709551617", "1e4932", "1.2e4932", "1e-4940", "1e-4960", "1e99999999999999999999", "0x10", "0x1.8p-1", "0x.8", "0x1e",
		"inf", "-Infinity", "nan", "", " 1", "1 ", "1e", ".", "1_0", "1/2", "0b1", "0x", "1\x00", strings.Repeat("0", 5119), strings.Repeat("0", 5120),
	}
	for _, a := range numerals {
		for _, b := range numerals {
			r.compare(t, "SET", "s", a)
			r.compare(t, "INCRBYFLOAT", "s", b)
		}
		r.compare(t, "HSET", "h", "f", a)
		r.compare(t, "HINCRBYFLOAT", "h", "f", "0.1")
		r.compare(t, "HINCRBYFLOAT", "h", "g", a)
	}
	r.compare(t, "SET", "s", "0", "PX", "500")
	random := rand.New(rand.NewPCG(1, 2))
	for range 1000 {
		r.compare(t, "INCRBYFLOAT", "s", fmt.Sprintf("%de-%d", random.IntN(2_000_000)-1_000_000, random.IntN(12)))
	}
	r.compare(t, "PTTL", "s")
}

func TestCollectionScansAgainstRedis(t *testing.T) {
	r := newComparison(t)
	for _, line := range []string{"HSET h first 1 second 2", "SADD s first second", "ZADD l 2 first 1.5 second"} {
		r.compare(t, strings.Fields(line)...)
	}
	for _, command := range []string{"HSCAN", "SSCAN", "ZSCAN"} {
		for _, key := range []string{"h", "s", "l", "missing"} {
			for _, rest := range []string{"0", "x", "0 MATCH f*", "0 match 1 COUNT 100", "0 COUNT 0", "0 COUNT x", "0 MATCH", "0 TYPE hash"} {
				r.compare(t, append([]string{command, key}, strings.Fields(rest)...)...)
			}
		}
	}
	if got := r.execNode(r.now, []string{"HSCAN", "h", "0", "NOVALUES", "MATCH", "f*"}).String(); got != `["0", ["first"]]` {
		t.Errorf("HSCAN NOVALUES returned %s", got)
	}
}

func TestShebangAgainstRedis(t *testing.T) {
	r := newComparison(t)
	for _, role := range []redis.Role{redis.Primary, redis.Replica} {
		if role == redis.Replica {
			r.node.SetRole(role, "n2")
			r.real.Do("REPLICAOF", "127.0.0.1", strings.Split(startReal(t).Addr(), ":")[1])
		}
		for _, first := range []string{
			"#!lua", "#!lua\r", "#!lua flags=", "#!lua  flags=no-writes ", "#!lua flags=allow-oom flags=no-writes", "#!lua flags=no-writes,",
			"#!lua flags=allow-oom,allow-stale,no-cluster,allow-cross-slot-keys", "#!lua flags=fast", "#!lua name=x", "#!js", "#! lua", "#!LUA",
		} {
			for _, code := range []string{"", "\nreturn 1", "\nreturn redis.call('del', 'k')", "\nreturn redis.call('publish', 'c', 'm')", "\n\nerror('boom')"} {
				source := first + code
				r.compare(t, "EVAL", source, "0")
				r.compare(t, "EVAL_RO", source, "0")
				r.compare(t, "SCRIPT", "LOAD", source)
				if loaded := r.execNode(r.now, []string{"SCRIPT", "LOAD", source}); !loaded.IsError() {
					r.compare(t, "EVALSHA", loaded.Text, "0")
					r.compare(t, "EVALSHA_RO", loaded.Text, "0")
				}
			}
		}
	}
}

func TestLongScriptsAgainstRedis(t *testing.T) {
	r := newComparison(t)
	var hashes []string
	for i := range 7 {
		var source strings.Builder
		source.WriteString("local sum = 0\n")
		for k := i; source.Len() < 65000; k++ {
			fmt.Fprintf(&source, "if ARGV[1] ~= 'name-%d' then sum = sum + %d end\n", k, k)
		}
		code := fmt.Sprintf("%-65536s", source.String()+"return sum")
		r.compare(t, "EVAL", code, "0", "name-700")
		hashes = append(hashes, r.execNode(r.now, []string{"SCRIPT", "LOAD", code}).Text)
	}
	for _, sha := range hashes {
		r.compare(t, "EVALSHA", sha, "0", "name-9")
	}
	for i := range 2 {
		r.execNode(r.now, []string{"SCRIPT", "LOAD", fmt.Sprintf("return %-65000d", i)})
	}
	if got := r.execNode(r.now, []string{"EVALSHA", hashes[0], "0"}).Text; !strings.HasPrefix(got, "NOSCRIPT ") || !strings.Contains(got, "512 KiB") {
		t.Errorf("an evicted script returned %q, want NOSCRIPT and the limit", got)
	}
}

func TestEveryRedisNameIsRecognized(t *testing.T) {
	r := newComparison(t)
	names := parseReply(t, r.real.Do("COMMAND", "LIST")).Array
	if len(names) < 300 {
		t.Fatalf("Redis lists only %d commands", len(names))
	}
	for _, name := range names {
		if got := r.node.Connect().Exec(0, strings.Split(name.Text, "|")).Reply; strings.HasPrefix(got.Text, "ERR unknown") {
			t.Errorf("%s: %s", name.Text, got)
		}
	}

	const listFunctions = `local names = {}
		for name, value in pairs(_G) do
			if type(value) == 'function' and name:sub(1, 1) ~= '_' then names[#names+1] = name end
			if type(value) == 'table' and name ~= '_G' then
				for field in pairs(value) do
					if field:sub(1, 1) ~= '_' then names[#names+1] = name .. '.' .. field end
				end
			end
		end
		return names`
	if names = parseReply(t, r.real.Do("EVAL", listFunctions, "0")).Array; len(names) < 100 {
		t.Fatalf("Redis lists only %d Lua names", len(names))
	}
	for _, name := range names {
		got := r.execNode(0, []string{"EVAL", "return " + name.Text + " ~= nil", "0"})
		if got.Int != 1 && !strings.Contains(got.Text, "Lockstep does not support") {
			t.Errorf("%s: %s", name.Text, got)
		}
	}
}

// Each line of INFO must be in the same section of Redis's, with the same value
// unless that depends on the process.
func TestInfoAgainstRedis(t *testing.T) {
	r := newComparison(t)
	session := r.node.Connect()
	r.execNode = func(now trace.Local, args []string) resp.Reply { return session.Exec(now, args).Reply }
	for _, line := range []string{"SET a 1", "SELECT 3", "SET a 1 EX 100", "SET b 1", "INFO nosuch", "INFO cluster modules"} {
		r.compare(t, strings.Fields(line)...)
	}
	varies := regexp.MustCompile(`^((redis_version|os|run_id|tcp_port|server_time_usec|uptime_\w+|maxclients|(used_|max)memory(_human)?|total_\w+|master_repl_offset):|db\d+:.*avg_ttl=)`)
	all := r.execNode(r.now, []string{"INFO"}).Text
	for section := range strings.SplitSeq(all, "\r\n\r\n") {
		lines := strings.Split(strings.TrimSpace(section), "\r\n")
		want := "\n" + parseReply(t, r.real.Do("INFO", strings.TrimPrefix(lines[0], "# "))).Text
		for _, line := range lines {
			if prefix := varies.FindString(line); prefix != "" {
				line = prefix
			} else {
				line += "\r"
			}
			if !strings.Contains(want, "\n"+line) {
				t.Errorf("Redis has no %q in %s", line, lines[0])
			}
		}
	}
	// ioredis, BullMQ, Redisson and redis-py's test suite read these.
	for _, field := range []string{"loading", "redis_version", "maxmemory_policy", "role", "connected_slaves", "arch_bits", "cluster_enabled", "db3"} {
		if !strings.Contains(all, "\n"+field+":") {
			t.Errorf("INFO lacks %s", field)
		}
	}
}
