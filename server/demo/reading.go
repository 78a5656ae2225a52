package demo

import (
	"context"
	"errors"
	"net"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"

	"lockstep/sim/redis/resp"
	"lockstep/sim/trace"
)

// maxValueBytes limits the part of a value that a lab keeps. Anyone on the machine can set one.
const maxValueBytes = 1 << 10

// reading is the state that a server reported in one poll.
type reading struct {
	err      error
	sent     trace.Time
	received trace.Time
	revision int // the server's revision when the commands were sent

	role        string // the first element of the reply to ROLE
	primaryPort int    // of a replica
	key         trace.Key
	reply       string // to GET or PING, in redis-cli's format
	millis      int64  // the reply to PTTL
}

func (r *reading) isReplica() bool { return r.role == "slave" }

func (r *reading) timedOut() bool {
	err, ok := errors.AsType[net.Error](r.err)
	return ok && err.Timeout()
}

// readNode reads a node's role, and a key with its TTL, in one transaction.
func readNode(ctx context.Context, c *redis.Client, key string) (r reading) {
	tx := c.TxPipeline()
	role, get, ttl := tx.Do(ctx, "ROLE"), tx.Get(ctx, key), tx.Do(ctx, "PTTL", key)
	_, execErr := tx.Exec(ctx) // it also reports a missing key
	fields, _ := role.Slice()
	millis, ttlErr := ttl.Int64()
	if len(fields) < 3 || ttlErr != nil {
		return reading{err: errors.Join(errors.New("no role or TTL"), execErr)}
	}
	r.role, _ = fields[0].(string)
	if port, ok := fields[2].(int64); ok {
		r.primaryPort = int(port)
	}

	value := strings.ToValidUTF8(get.Val()[:min(len(get.Val()), maxValueBytes)], "?")
	r.key = trace.Key{Name: key, Value: value, PTTL: trace.Duration(millis) * trace.Millisecond}
	r.reply, r.millis = resp.BulkOf(value).String(), millis
	if millis < 0 {
		r.key.PTTL = trace.NoExpiry
	}
	if errors.Is(get.Err(), redis.Nil) || millis == -2 {
		r.key, r.reply = trace.Key{Name: key, PTTL: trace.Gone}, "(nil)"
	} else if get.Err() != nil { // the key is not a string
		r.reply = resp.ErrorOf(get.Err().Error()).String()
	}
	return r
}

// read asks a node for its state, or pings a sentinel.
func (l *Lab) read(s *labServer, timeout time.Duration) (r reading) {
	revision, sent, c := l.revision(s.id), l.feed.Now(), s.conn.WithTimeout(timeout)
	if l.node(s.id).Role == trace.RoleSentinel {
		r.reply, r.err = c.Ping(l.ctx).Result()
	} else {
		r = readNode(l.ctx, c, l.key)
	}
	r.revision, r.sent, r.received = revision, sent, l.feed.Now()
	return r
}

// sameValue reports whether the reading shows the value that the trace has, or its absence. A key
// that is about to expire may already be gone.
func (r *reading) sameValue(known *trace.HeldKey) bool {
	if r.key.PTTL == trace.Gone {
		return known == nil || !known.Stays && trace.Time(known.Dies) <= r.received.Add(expiryTolerance)
	}
	return known != nil && known.Value == r.key.Value
}

// sameExpiry reports whether a key with the same value also expires when the trace says.
func (r *reading) sameExpiry(known *trace.HeldKey) bool {
	if r.key.PTTL == trace.Gone {
		return true
	}
	if stays := r.key.PTTL == trace.NoExpiry; stays || known.Stays {
		return stays == known.Stays
	}
	measured := trace.Time(known.Dies).Add(-r.key.PTTL)
	return r.sent.Add(-expiryTolerance) <= measured && measured <= r.received.Add(expiryTolerance)
}
