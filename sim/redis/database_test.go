package redis_test

import (
	"slices"
	"strings"
	"testing"

	"lockstep/sim/redis"
	"lockstep/sim/trace"
)

func TestDatabasesSurviveReplicationAndRestart(t *testing.T) {
	primary, replica, late := newNode(t, "n1"), newNode(t, "n2"), newNode(t, "n3")
	primary.Reset("n1", redis.Always)
	replica.SetRole(redis.Replica, "n1")
	late.SetRole(redis.Replica, "n1")
	session := primary.Connect()
	for _, line := range []string{"SET k zero", "SELECT 1", "SET k one", "SELECT 2", "SET k two PX 10"} {
		replica.Apply(0, session.Exec(0, strings.Fields(line)).Effects)
	}
	late.Load(0, primary.Snapshot())
	primary.Crash(0, redis.Policy)
	primary.Restart()

	now := trace.Local(trace.Second)
	if gone := primary.Expire(now); len(gone) != 1 || gone[0].Key != "[db2] k" {
		t.Errorf("expired %+v, want the key of database 2", gone)
	}
	for _, n := range []*redis.Node{primary, replica, late} {
		s := n.Connect()
		var got []string
		for _, db := range []string{"1", "2", "0"} {
			got = append(got, s.Exec(now, []string{"GET", "k"}).Reply.Text)
			s.Exec(now, []string{"SELECT", db})
		}
		if want := []string{"zero", "one", ""}; !slices.Equal(got, want) {
			t.Errorf("%s holds %q, want %q", n.ID(), got, want)
		}
	}
}

func TestKeySpelledLikeAnotherDatabase(t *testing.T) {
	n := newNode(t, "n1")
	zero, one := n.Connect(), n.Connect()
	one.Exec(0, []string{"SELECT", "1"})
	args := []string{"SET", "k", "v"}
	if keys := one.Exec(0, args).Keys; keys[0].Name != "[db1] k" || args[1] != "k" {
		t.Errorf("%q named %+v", args, keys)
	}
	if reply := zero.Exec(0, []string{"SET", "[db1] k", "other", "NX"}).Reply; !reply.IsOK() {
		t.Errorf("SET NX in database 0 returned %s", reply)
	}
	if got := zero.Exec(0, []string{"KEYS", "*"}).Reply.String(); got != `["[db1] k"]` {
		t.Errorf("KEYS returned %s", got)
	}
}
