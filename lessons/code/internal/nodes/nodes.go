// Package nodes creates the samples' clients for Redlock.
package nodes

import (
	"cmp"
	"os"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"

	"lockstep/lessons/code/internal/client"
)

// MustDialNodes returns a client for each server in REDIS_URLS, as in
// redis://a,redis://b,redis://c, or else in addrs (host:port). It
// panics if the list is invalid, so call it at start-up.
func MustDialNodes(
	addrs []string, timeout time.Duration,
) (clients []*redis.Client) {
	list := cmp.Or(os.Getenv("REDIS_URLS"),
		"redis://"+strings.Join(addrs, ",redis://"))
	servers := map[string]bool{}
	for url := range strings.SplitSeq(list, ",") {
		rdb, err := client.FromURL(url, timeout)
		if err != nil {
			panic(err)
		}
		clients = append(clients, rdb)
		servers[rdb.Options().Addr] = true
	}
	if len(servers) < 3 {
		panic("set REDIS_URLS to three or more Redis servers")
	}
	return clients
}
