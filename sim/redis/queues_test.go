//go:build redis

package redis_test

import (
	"slices"
	"strings"
	"testing"
)

// This test keeps lists and sorted sets filled, since TestAgainstRedis mostly hits missing
// keys.
func TestQueuesAgainstRedis(t *testing.T) {
	r := newComparison(t)
	commands := commandOf(slices.DeleteFunc(slices.Clone(templates), func(shape string) bool {
		return shape[0] != 'L' && shape[0] != 'Z' && !strings.HasPrefix(shape, "RP")
	}))
	for i := range 4000 {
		if i%20 == 0 {
			r.reset()
			for _, line := range []string{"RPUSH lock:a 7 token-A 7", "ZADD lock:b 1 n 1 A:1 +inf B:1", "SET h 1", "RPUSH l 7", "ZADD s 0 n"} {
				r.exec(strings.Fields(line))
			}
		}
		if difference := r.exec(commands.Example(i)); difference != "" {
			t.Fatal(difference)
		}
	}
}
