package sandbox

import (
	"context"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"lockstep/internal/refusal"
	"lockstep/internal/testenv"
	"lockstep/server/real"
	"lockstep/server/real/realtest"
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// One JVM uses Redisson, Jedis and Lettuce on a node, on Redis Cluster and through Sentinel.
func TestJavaClients(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	java := append(testenv.Java(t, "testdata/java"), "Clients")
	quick := run.Param{Name: "network.latency", Value: "100us"}
	node, _ := start(t, "one-node", quick)
	sharded, _ := start(t, "cluster-votes", quick)
	replicated, _ := start(t, "failover", quick, run.Param{Name: "cluster.replicated.lag", Value: "0s"})
	urls := []string{"redis://" + node.Servers[0].Addr, "redis://" + sharded.Servers[0].Addr}
	for _, s := range replicated.Servers {
		if s.Role == trace.RoleSentinel {
			urls = append(urls, "redis://"+s.Addr)
		}
	}
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, java[0], java[1:]...)
	cmd.Env = append(os.Environ(), "REDIS_URLS="+strings.Join(urls, ","))
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}

func TestWaitAOFProbeMatchesRedis70(t *testing.T) {
	s, _ := start(t, "one-node")
	simulated, reference := realtest.Dial(t, s.Servers[0].Addr), realtest.Dial(t, realtest.Server(t, real.Settings{}).Addr())
	if got := simulated.Ask("WAITAOF 1 0 100"); !refusal.Is(got) {
		t.Errorf("a real wait returned %s", got)
	}
	got, want := simulated.Ask("WAITAOF 0 0 0"), reference.Ask("WAITAOF 0 0 0")
	if !strings.Contains(got, "ERR unknown command 'WAITAOF'") || strings.Contains(reference.Ask("INFO server"), "redis_version:7.0.") && got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
