package roomlog

import (
	"context"
	"fmt"
	"strings"

	"github.com/redis/go-redis/v9"

	"lockstep/server/room"
)

// Watch calls notify for each urgent batch (forOwner) or update in any room, until ctx
// ends. Notifications can be lost, so callers must also poll. Watch reconnects by
// itself and fails only if the Redis user may not use the channel.
//
// It uses Pub/Sub because a blocking XREAD needs either a connection per room or the
// names of all streams in every call.
func (l *Log) Watch(ctx context.Context, notify func(code room.Code, forOwner bool)) error {
	if err := l.client.Publish(ctx, channel, "").Err(); redis.HasErrorPrefix(err, "NOPERM") {
		return fmt.Errorf("the Redis user needs access to the channel %s: %w", channel, err)
	}
	subscription := l.client.Subscribe(ctx, channel)
	defer subscription.Close()
	for messages := subscription.Channel(); ; {
		select {
		case <-ctx.Done():
			return nil
		case message, ok := <-messages:
			if !ok {
				return nil
			}
			if stream, code, ok := strings.Cut(message.Payload, " "); ok {
				notify(room.Code(code), stream == "commands")
			}
		}
	}
}
