package sandbox

import (
	"bufio"
	"context"
	"net"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-redsync/redsync/v4"
	redsyncredis "github.com/go-redsync/redsync/v4/redis"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/redis/go-redis/v9"

	"lockstep/internal/testenv"
	"lockstep/server/real/realtest"
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

var background = context.Background()

// slowReplication keeps every write on the primary until a test crashes it.
var slowReplication = run.Param{Name: "cluster.replicated.lag", Value: "60s"}

func ports(servers []Server) (list []string) {
	for _, s := range servers {
		_, port, _ := net.SplitHostPort(s.Addr)
		list = append(list, port)
	}
	return list
}

func needPythonRedis(t *testing.T, python string) {
	t.Helper()
	if exec.Command(python, "-c", "import redis").Run() != nil {
		testenv.Missing(t, "python3-redis")
	}
}

// runClient runs a program with the sandbox's ports as its last arguments. It crashes n1
// when the program prints "crash", and also restarts it for "reboot".
func runClient(t *testing.T, s *Sandbox, program string, args ...string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(background, 90*time.Second)
	defer cancel()
	cmd := exec.CommandContext(ctx, program, append(args, ports(s.Servers)...)...)
	cmd.Stderr = t.Output()
	out, err := cmd.StdoutPipe()
	must(t, err)
	must(t, cmd.Start())
	for lines := bufio.NewScanner(out); lines.Scan(); {
		switch lines.Text() {
		case "reboot":
			must(t, s.Inject(run.Action{Verb: run.Crash, Target: "n1", Data: run.DataLose, Restart: trace.Second}))
		case "crash":
			must(t, s.Inject(run.Action{Verb: run.Crash, Target: "n1"}))
		}
	}
	must(t, cmd.Wait())
}

func expectWho(t *testing.T, feed *memoryFeed, kind trace.Kind, want ...string) {
	t.Helper()
	if got := feed.who(kind); !slices.Equal(got, want) {
		t.Errorf("%s events by %q, want %q", kind, got, want)
	}
}

func TestNodeClients(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	node := realtest.Need(t, "node", "to run Node.js clients")
	_, err := os.Stat("../../../lessons/code/node_modules/redlock")
	testenv.Require(t, err)
	for _, test := range []struct {
		name, scenario string
		params         []run.Param
		holders        []string
	}{
		{"node-redis", "one-node", nil, []string{"resp2", "resp3"}},
		{"node-redis-reconnect", "one-node", nil, []string{"pod", "pod"}},
		{"node-redis-sentinel", "failover", nil, []string{"A"}},
		{"redlock", "redlock", nil, []string{"A"}},
		{"ioredis-failover", "failover", []run.Param{slowReplication}, []string{"pod-1", "pod-1"}},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			s, feed := start(t, test.scenario, test.params...)
			runClient(t, s, node, "testdata/clients.mjs", test.name)
			expectWho(t, feed, trace.Hold, test.holders...)
			expectWho(t, feed, trace.Violation)
		})
	}
}

func TestPythonClient(t *testing.T) {
	t.Parallel()
	const python = "/usr/bin/python3" // the interpreter that can import the distribution's packages
	needPythonRedis(t, python)
	s, feed := start(t, "failover")
	runClient(t, s, python, "testdata/client.py")
	for _, kind := range []trace.Kind{trace.Hold, trace.Extend, trace.Release} {
		expectWho(t, feed, kind, "A")
	}
}

func TestRedisCLI(t *testing.T) {
	cli := realtest.Need(t, "redis-cli", "as a client")
	s, feed := start(t, "one-node")
	for _, step := range [][2]string{
		{"PING", "PONG"},
		{"-3 SET lock a NX PX 600000", "OK"},
		{"--scan", "lock"},
		{"INFO keyspace", "db0:keys=1,expires=1"},
		{"--user bob --pass secret GET lock", "a"},
	} {
		args := append([]string{"-h", "127.0.0.1", "-p", ports(s.Servers)[0]}, strings.Fields(step[0])...)
		if out, err := exec.Command(cli, args...).Output(); err != nil || !strings.Contains(string(out), step[1]) {
			t.Errorf("%s: %q, %v", step[0], out, err)
		}
	}
	if got := feed.who(trace.Exec); len(got) != 4 || got[1] == got[2] || got[3] != "bob" {
		t.Errorf("commands were sent by %q", got)
	}
}

func TestRedsync(t *testing.T) {
	s, feed := start(t, "redlock")
	var pools []redsyncredis.Pool
	for _, server := range s.Servers {
		client := redis.NewClient(&redis.Options{Addr: server.Addr})
		defer client.Close()
		must(t, client.Ping(background).Err())
		pools = append(pools, goredis.NewPool(client))
	}
	locks := redsync.New(pools...)
	mutex := locks.NewMutex("lock")
	must(t, mutex.Lock())
	if locks.NewMutex("lock").TryLock() == nil {
		t.Error("the lock was acquired twice")
	}
	for _, step := range []func() (bool, error){mutex.Extend, mutex.Unlock} {
		if ok, err := step(); !ok {
			t.Error(err)
		}
	}
	if got := slices.Compact(feed.who(trace.Release)); !slices.Equal(got, []string{"A"}) {
		t.Errorf("released by %q", got)
	}
}

func TestGoRedisThroughFailover(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	s, _ := start(t, "failover", slowReplication)
	sentinel := redis.NewSentinelClient(&redis.Options{Addr: s.Servers[2].Addr})
	defer sentinel.Close()
	switches := sentinel.Subscribe(background, "+switch-master")
	defer switches.Close()
	_, err := switches.Receive(background)
	must(t, err)
	client := redis.NewFailoverClient(&redis.FailoverOptions{MasterName: "mymaster", SentinelAddrs: []string{s.Servers[2].Addr}})
	defer client.Close()

	must(t, client.Do(background, "SET", "lock", "a", "PXAT", time.Now().Add(time.Hour).UnixMilli()).Err())
	if ttl := client.PTTL(background, "lock").Val(); ttl < 55*time.Minute || ttl > 61*time.Minute {
		t.Errorf("PXAT in an hour left a TTL of %v", ttl)
	}
	if commands, err := client.Command(background).Result(); err != nil || !commands["get"].ReadOnly {
		t.Errorf("COMMAND: %v", err)
	}

	must(t, s.Inject(run.Action{Verb: run.Crash, Target: "n1"}))
	message, err := switches.ReceiveTimeout(background, time.Minute)
	must(t, err)
	want := strings.ReplaceAll("mymaster "+s.Servers[0].Addr+" "+s.Servers[1].Addr, ":", " ")
	if got := message.(*redis.Message).Payload; got != want {
		t.Errorf("+switch-master %q, want %q", got, want)
	}
	if err := client.Get(background, "lock").Err(); err != redis.Nil {
		t.Errorf("GET on the new primary: %v", err)
	}
}

func TestConnectionsOfOneProcessAreOneClient(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("processes are identified only on Linux")
	}
	s, feed := start(t, "one-node")
	for range 2 {
		realtest.Dial(t, s.Servers[0].Addr).Do("PING")
	}
	expectWho(t, feed, trace.Exec, "A", "A")
}
