//go:build redis

package redis_test

import (
	"testing"

	"lockstep/sim/redis"
	"lockstep/sim/redis/resp"
	"lockstep/sim/trace"
)

// Generated commands run between changes of database. The clock is frozen, since Redis
// expires keys lazily in the databases that are not selected.
func TestDatabasesAgainstRedis(t *testing.T) {
	r := newComparison(t)
	var session *redis.Session
	r.execNode = func(now trace.Local, args []string) resp.Reply { return session.Exec(now, args).Reply }
	across := commandOf([]string{
		"SELECT db", "SELECT db", "MOVE key db", "COPY key key DB db [REPLACE]", "COPY key key DB",
		"SWAPDB db db", "DBSIZE", "KEYS *", "SET key text", "HSET key field text", "RPUSH key text", "ZADD key 1 field", "FLUSHDB [text]",
	})
	for i := range 4000 {
		if i%100 == 0 {
			r.reset()
			session = r.node.Connect()
			r.exec([]string{"RESET"})
		}
		commands := []func(...int) []string{across.Example, anyCommand.Example}
		if difference := r.exec(commands[i%2](i)); difference != "" {
			t.Fatal(difference)
		}
	}
}
