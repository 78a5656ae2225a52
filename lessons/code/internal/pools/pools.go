// Package pools connects redsync to the Redlock nodes.
package pools

import (
	"time"

	rsredis "github.com/go-redsync/redsync/v4/redis"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"

	"lockstep/lessons/code/internal/nodes"
)

// MustDialPools returns a redsync pool for each node.
func MustDialPools(addrs []string) (pools []rsredis.Pool) {
	for _, rdb := range nodes.MustDialNodes(addrs, time.Second) {
		pools = append(pools, goredis.NewPool(rdb))
	}
	return pools
}
