package code_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
)

// dial returns a client with the default settings, as the samples use.
func dial(t *testing.T, addr string) *redis.Client {
	t.Helper()
	rdb := redis.NewClient(&redis.Options{Addr: addr})
	t.Cleanup(func() { rdb.Close() })
	return rdb
}

// newServerClient starts a Redis server for this test and returns a client for it.
func newServerClient(t *testing.T) *redis.Client {
	t.Helper()
	return dial(t, startServers(t, 1)[0])
}

// get returns a key's value, or "" if it does not exist.
func get(t *testing.T, rdb redis.Cmdable, key string) string {
	t.Helper()
	s, err := rdb.Get(t.Context(), key).Result()
	if err != nil && err != redis.Nil {
		t.Fatal(err)
	}
	return s
}

// set sets a key without a TTL.
func set(t *testing.T, rdb redis.Cmdable, key, value string) {
	t.Helper()
	must(t, rdb.Set(t.Context(), key, value, 0).Err())
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// commandCount returns how many times the server has executed a command, named in lowercase.
func commandCount(t *testing.T, rdb *redis.Client, command string) (n int) {
	t.Helper()
	info, err := rdb.Info(t.Context(), "commandstats").Result()
	must(t, err)
	if _, rest, ok := strings.Cut(info, "cmdstat_"+command+":calls="); ok {
		fmt.Sscanf(rest, "%d", &n)
	}
	return n
}

// awaitCommandCount waits until the server has executed a command the given number of times.
func awaitCommandCount(t *testing.T, rdb *redis.Client, command string, times int) {
	t.Helper()
	for limit := time.Now().Add(time.Minute); commandCount(t, rdb, command) < times; {
		if time.Now().After(limit) {
			t.Fatalf("the server has not executed %s %d times", command, times)
		}
	}
}
