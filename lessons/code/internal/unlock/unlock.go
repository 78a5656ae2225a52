// Package unlock is the release of lesson 3, for the later samples.
package unlock

import (
	"context"
	"log/slog"
	"time"

	"github.com/redis/go-redis/v9"
)

var releaseScript = redis.NewScript(`
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`)

// Delete deletes the key if it holds token, even if ctx was canceled.
func Delete(
	ctx context.Context, rdb redis.Cmdable, key, token string,
) (deleted bool, err error) {
	ctx, cancel := context.WithTimeout(
		context.WithoutCancel(ctx), time.Second)
	defer cancel()
	return releaseScript.Run(ctx, rdb, []string{key}, token).Bool()
}

// Release is like Delete, but logs a failure.
func Release(
	ctx context.Context, rdb redis.Cmdable, key, token string,
) {
	if ok, err := Delete(ctx, rdb, key, token); !ok {
		slog.Warn("lock expired or release failed", "err", err)
	}
}
