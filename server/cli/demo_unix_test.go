//go:build unix

package cli

import (
	"bytes"
	"strings"
	"testing"
)

func TestDemoWithoutRedis(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	var stdout, stderr bytes.Buffer
	if status := Run(t.Context(), []string{"demo", "failover"}, &stdout, &stderr); status != exitFailed {
		t.Errorf("exit status %d", status)
	}
	if got := stderr.String(); stdout.Len() > 0 || !strings.Contains(got, "neither redis-server nor valkey-server") || !strings.Contains(got, " install redis") {
		t.Errorf("stdout %q, stderr %q", &stdout, got)
	}
	for _, args := range []string{"demo failover", "demo failover --brief"} {
		stderr.Reset()
		Run(t.Context(), strings.Fields(args), &stdout, &stderr)
		if !strings.Contains(stderr.String(), `"lockstep run failover --web"`) {
			t.Errorf("%s does not name the simulation: %s", args, &stderr)
		}
	}
}
