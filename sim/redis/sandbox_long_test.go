//go:build long

package redis

import (
	"fmt"
	"runtime"
	"strings"
	"testing"
)

// maxAllocated bounds the total allocation of one attack, including garbage. maxRetained
// bounds the heap that remains in use afterwards.
const (
	maxAllocated = 20 << 20
	maxRetained  = 4 << 20
)

func TestSandbox(t *testing.T) {
	n := newNode(t)
	for _, a := range attacks {
		t.Run(a.name, func(t *testing.T) {
			n.Reset("n1", Never)
			before := heapInUse()
			allocated := allocatedBy(func() {
				reply := n.Exec(0, []string{"EVAL", a.script, "0"}).Reply
				if got := reply.String(); a.want == "" && reply.IsError() || !strings.Contains(got, a.want) {
					t.Errorf("returned %.200s, want %q", got, a.want)
				}
			})
			if allocated > maxAllocated {
				t.Errorf("%d bytes allocated", allocated)
			}
			if held := heapInUse() - before; held > maxRetained {
				t.Errorf("%d bytes held", held)
			}
			checkAlive(t, n)
		})
	}
}

// TestManyScripts checks that 20,000 distinct scripts do not accumulate in memory.
func TestManyScripts(t *testing.T) {
	n := newNode(t)
	filler := strings.Repeat(" ", 1000)
	held := heapInUse()
	for i := range 20_000 {
		script := fmt.Sprintf("return %d --%s", i, filler)
		if got := n.Exec(0, []string{"EVAL", script, "0"}).Reply; got.Int != int64(i) {
			t.Fatalf("script %d returned %s", i, got)
		}
	}
	if grown := heapInUse() - held; grown > 4<<20 {
		t.Errorf("%d bytes held after 20,000 scripts", grown)
	}
	checkAlive(t, n)
}

func heapInUse() int64 {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	return int64(m.HeapAlloc)
}
