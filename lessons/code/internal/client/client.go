// Package client holds the samples' settings for go-redis.
package client

import (
	"time"

	"github.com/redis/go-redis/v9"
)

// FromURL returns a client whose commands fail after timeout.
func FromURL(url string, timeout time.Duration) (*redis.Client, error) {
	options, err := redis.ParseURL(url)
	if err != nil {
		return nil, err
	}
	options.DialTimeout, options.ReadTimeout = timeout, timeout
	options.ContextTimeoutEnabled = true // obey shorter deadlines too
	// No retries: a command whose reply was lost may already have run.
	options.DialerRetries, options.MaxRetries = 1, -1
	return redis.NewClient(options), nil
}
