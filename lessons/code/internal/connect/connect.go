// Package connect creates the samples' client for one Redis server.
package connect

import (
	"cmp"
	"os"
	"time"

	"github.com/redis/go-redis/v9"

	"lockstep/lessons/code/internal/client"
)

// Dial returns a client for REDIS_URL, or else for addr (host:port).
func Dial(addr string) (*redis.Client, error) {
	url := cmp.Or(os.Getenv("REDIS_URL"), "redis://"+addr)
	return client.FromURL(url, time.Second)
}
