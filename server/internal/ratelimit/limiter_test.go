package ratelimit

import (
	"context"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"lockstep/server/internal/redisconn"
	"lockstep/server/internal/redisconn/redistest"
	"lockstep/server/pace"
)

var burstOfFive = pace.Rate{Each: time.Hour, Burst: 5}

// onBothBackends runs a test on one limit in memory, then on two servers that share one.
func onBothBackends[L any](t *testing.T, create func(*redisconn.Client) L, test func(t *testing.T, a, b L)) {
	t.Run("memory", func(t *testing.T) {
		limit := create(nil)
		test(t, limit, limit)
	})
	t.Run("Redis", func(t *testing.T) {
		server := redistest.Start(t)
		test(t, create(server.Client(t)), create(server.Client(t)))
	})
}

// wantAllowed makes parallel attempts on each limit and checks how many succeed in all.
func wantAllowed[L any](t *testing.T, want int32, attempt func(L) bool, limits ...L) {
	t.Helper()
	var got atomic.Int32
	var attempts sync.WaitGroup
	for i := range 20 {
		attempts.Go(func() {
			if attempt(limits[i%len(limits)]) {
				got.Add(1)
			}
		})
	}
	attempts.Wait()
	if got.Load() != want {
		t.Errorf("%d attempts were allowed, want %d", got.Load(), want)
	}
}

func takeToken(ctx context.Context, key string) func(*Limiter) bool {
	return func(l *Limiter) bool { return l.Take(ctx, key) == 0 }
}

func TestLimiter(t *testing.T) {
	onBothBackends(t, func(c *redisconn.Client) *Limiter { return New(c, "test", burstOfFive) }, func(t *testing.T, a, b *Limiter) {
		ctx := t.Context()
		a.Refund(ctx, "x") // does not overfill the bucket
		wantAllowed(t, 20, func(l *Limiter) bool { return l.Delay(ctx, "x") == 0 }, a, b)
		wantAllowed(t, 5, takeToken(ctx, "x"), a, b)
		if delay := b.Delay(ctx, "x"); delay < 50*time.Minute || delay > time.Hour {
			t.Errorf("delay %v, want just under an hour", delay)
		}
		b.Refund(ctx, "x")
		wantAllowed(t, 1, takeToken(ctx, "x"), a, b)

		disconnected, cancel := context.WithCancel(ctx)
		cancel()
		wantAllowed(t, 5, takeToken(disconnected, "y"), a, b)
	})
}

func TestLimiterRefillsAfterTheDelay(t *testing.T) {
	rate := pace.Rate{Each: 20 * time.Millisecond, Burst: 2}
	onBothBackends(t, func(c *redisconn.Client) *Limiter { return New(c, "test", rate) }, func(t *testing.T, a, b *Limiter) {
		for range 6 {
			time.Sleep(a.Delay(t.Context(), "x"))
			if delay := b.Take(t.Context(), "x"); delay != 0 {
				t.Fatalf("still %v to wait", delay)
			}
		}
	})
}

func TestLimiterKeepsHeavyUsersWhenFull(t *testing.T) {
	ctx, client := t.Context(), redistest.Start(t).Client(t)
	l := New(client, "test", burstOfFive)
	l.maxKeys = 3
	wantAllowed(t, 5, takeToken(ctx, "heavy"), l)
	for i := range 10 {
		l.Take(ctx, strconv.Itoa(i))
	}
	wantAllowed(t, 0, takeToken(ctx, "heavy"), l)
	if size, ttl := client.ZCard(ctx, l.redisKey).Val(), client.TTL(ctx, l.redisKey).Val(); size != 3 || ttl < 4*time.Hour {
		t.Errorf("Redis holds %d buckets for %v, want 3 for 5h", size, ttl)
	}
}

func TestQuota(t *testing.T) {
	var now time.Time
	onBothBackends(t, func(c *redisconn.Client) *Quota {
		q := NewQuota(c, "test", 3)
		q.maxKeys, q.now = 2, func() time.Time { return now }
		return q
	}, func(t *testing.T, a, b *Quota) {
		take := func(key string) func(*Quota) bool {
			return func(q *Quota) bool {
				ok, err := q.Take(t.Context(), key)
				if err != nil {
					t.Error(err)
				}
				return ok
			}
		}
		now = time.Date(2030, 1, 2, 7, 59, 59, 0, time.FixedZone("UTC+8", 8*3600))
		wantAllowed(t, 3, take("x"), a, b)
		a.Refund(t.Context(), "x")
		wantAllowed(t, 1, take("x"), a, b)
		wantAllowed(t, 3, take("y"), a, b)
		wantAllowed(t, 0, take("beyond maxKeys"), a, b)

		now = now.Add(time.Second) // midnight UTC
		a.Refund(t.Context(), "x")
		wantAllowed(t, 3, take("x"), a, b)
	})
}

func TestLimitsDuringAnOutage(t *testing.T) {
	server := redistest.Start(t)
	client := server.Client(t)
	server.Kill()
	wantAllowed(t, 5, takeToken(t.Context(), "x"), New(client, "test", burstOfFive))
	if ok, err := NewQuota(client, "test", 3).Take(t.Context(), "x"); ok || err == nil {
		t.Errorf("quota: Take = %t, %v; want an error", ok, err)
	}
}

func TestLimiterOnAFullServer(t *testing.T) {
	server := redistest.Start(t, "maxmemory", "1")
	l := New(server.Client(t), "test", burstOfFive)
	wantAllowed(t, 5, takeToken(t.Context(), "x"), l)
	if l.Delay(t.Context(), "x") == 0 {
		t.Error("Delay reports a token that Take refuses")
	}
}
