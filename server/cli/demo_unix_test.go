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
}
