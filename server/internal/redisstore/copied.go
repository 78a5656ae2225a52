package redisstore

import (
	"context"

	"lockstep/server/internal/redisconn"
)

const copiedKey = redisconn.Prefix + "copied" // set: checksums of copied databases

// WasCopied reports whether the database with that checksum has been copied.
func WasCopied(ctx context.Context, client *redisconn.Client, checksum string) (bool, error) {
	return client.SIsMember(ctx, copiedKey, checksum).Result()
}
