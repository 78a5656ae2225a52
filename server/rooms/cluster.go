package rooms

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"time"

	"lockstep/server/internal/roomlog"
	"lockstep/server/internal/roomstate"
	"lockstep/server/room"
)

const (
	leaseTTL          = 5 * time.Second
	heartbeatInterval = 1500 * time.Millisecond // also renews the lease and polls for updates
	sessionTimeout    = 8 * time.Second         // until a silent server's connections stop counting
	retryInterval     = 200 * time.Millisecond
	outageGrace       = 3 * time.Second  // of Redis errors, before viewers are told to reconnect
	replicaLinger     = 30 * time.Second // until a replica without connections or requests closes
	sweepInterval     = 30 * time.Second
)

// ErrUnavailable means that Redis cannot serve a room right now. The room may still exist.
var ErrUnavailable = errors.New("rooms: room is temporarily unavailable")

// sharedLog is a [roomlog.Log]. Tests wrap it to control time and inject faults.
type sharedLog interface {
	Create(ctx context.Context, code room.Code, snapshot []byte, status roomlog.Status, maxOpen int) error
	Sync(ctx context.Context, code room.Code, r roomlog.Request) (roomlog.Reply, error)
	Append(ctx context.Context, code room.Code, w roomlog.Write) (roomlog.Entry, error)
	Delete(ctx context.Context, code room.Code, lease string) error
	Count(ctx context.Context) (open int, now time.Time, err error)
	Overdue(ctx context.Context, usedBy, endedBy time.Time, maxStored int) ([]room.Code, error)
	Watch(ctx context.Context, notify func(code room.Code, forOwner bool))
}

// cluster creates and finds the rooms that this server shares with others through Redis.
type cluster struct {
	all      *Rooms
	redis    sharedLog
	server   string
	sweepNow chan struct{}
	stop     context.CancelFunc
}

// serverName identifies this process in the leases it holds.
func serverName() string {
	host, _ := os.Hostname() // informational only
	return fmt.Sprintf("%s:%d", host, os.Getpid())
}

func (rs *Rooms) startCluster(redis sharedLog, server string) {
	ctx, stop := context.WithCancel(context.Background())
	c := &cluster{all: rs, redis: redis, server: server, sweepNow: make(chan struct{}, 1), stop: stop}
	rs.cluster = c
	rs.running.Go(func() { c.sweep(ctx) })
	go redis.Watch(ctx, c.notify) // not awaited: it may be in the middle of a read or a dial
}

func (c *cluster) notify(code room.Code, forOwner bool) {
	c.all.mu.Lock()
	defer c.all.mu.Unlock()
	if r := c.all.rooms[code]; r != nil && r.replica.isOwner.Load() == forOwner {
		nudge(r.replica.wake)
	}
}

// open creates a room under an unused code.
func (c *cluster) open(from *http.Request, initial room.State) (*Room, error) {
	ctx := from.Context()
	open, now, err := c.redis.Count(ctx)
	switch {
	case err != nil:
		return nil, fmt.Errorf("%w: %w", ErrUnavailable, err)
	case open >= c.all.limits.Rooms:
		return nil, ErrFull
	case !c.all.mayOpen(from):
		return nil, ErrTooOften
	}
	for {
		if initial.Code, err = room.NewCode(rand.Reader); err != nil {
			return nil, err
		}
		opened, err := room.New(initial, now)
		if err != nil {
			return nil, err
		}
		state := roomstate.New(opened)
		switch err := c.redis.Create(ctx, initial.Code, mustMarshal(state), state.Status(), c.all.limits.Rooms); {
		case errors.Is(err, roomlog.ErrTaken):
			continue
		case errors.Is(err, roomlog.ErrFull):
			return nil, ErrFull
		case err != nil:
			c.all.log.Error("rooms: cannot create room", "err", err)
			return nil, fmt.Errorf("%w: %w", ErrUnavailable, err)
		}
		nudge(c.sweepNow) // the stored room limit may now be exceeded
		r, err := c.find(ctx, initial.Code)
		if r == nil {
			return nil, cmp.Or(err, ErrUnavailable)
		}
		return r, nil
	}
}

// find returns a room, or nil if it does not exist. The room reflects everything that
// any server acknowledged before the call.
func (c *cluster) find(ctx context.Context, code room.Code) (*Room, error) {
	for attempt := 1; ; attempt++ {
		loaded, err, _ := c.all.loads.Do(string(code), func() (any, error) { return c.load(code) })
		r := loaded.(*Room)
		if err == nil {
			err = r.replica.refresh(ctx)
		}
		switch {
		case err == nil:
			return r, nil
		case errors.Is(err, roomlog.ErrNoRoom):
			return nil, nil
		case !errors.Is(err, ErrGone) || attempt == 2: // a replica that has just closed is reloaded
			return nil, fmt.Errorf("%w: %w", ErrUnavailable, err)
		}
	}
}

// load returns this server's replica of a room, starting one if necessary.
func (c *cluster) load(code room.Code) (*Room, error) {
	rs := c.all
	rs.mu.Lock()
	r := rs.rooms[code]
	if r != nil {
		r.found = time.Now()
	}
	rs.mu.Unlock()
	if r != nil {
		return r, nil
	}
	reply, err := c.redis.Sync(context.Background(), code, roomlog.Request{})
	if err != nil && !errors.Is(err, roomlog.ErrNewer) && !errors.Is(err, roomlog.ErrBehind) {
		return nil, err // the Redis client logs outages
	}
	if reply.Repaired {
		rs.log.Error("rooms: Redis lost a room's recent changes; resuming from its snapshot (check maxmemory-policy)", "room", code.Log())
	}
	var p *replica
	if err == nil {
		p, err = newReplica(c, reply)
	}
	if err != nil {
		rs.log.Error("rooms: cannot load room", "room", code.Log(), "err", err)
		return nil, err
	}
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if rs.stopping {
		return nil, ErrGone
	}
	rs.rooms[code] = p.room
	rs.running.Go(p.room.run)
	rs.running.Go(p.run)
	return p.room, nil
}

// sweep periodically loads overdue rooms. That gives each an owner, which ends or
// deletes it. Whatever fails is still overdue at the next sweep.
func (c *cluster) sweep(ctx context.Context) {
	limits := c.all.limits
	for ctx.Err() == nil {
		if open, now, err := c.redis.Count(ctx); err == nil {
			c.all.metrics.rooms.Set(float64(open))
			codes, _ := c.redis.Overdue(ctx, now.Add(-limits.Silence), now.Add(-limits.Keep), limits.Kept)
			for _, code := range codes {
				if ctx.Err() == nil {
					c.find(ctx, code)
				}
			}
		}
		select {
		case <-ctx.Done():
		case <-c.sweepNow:
		case <-time.After(sweepInterval):
		}
	}
}

// mustMarshal encodes a type from package roomstate, which cannot fail.
func mustMarshal(v any) []byte {
	data, err := json.Marshal(v)
	if err != nil {
		panic(fmt.Sprintf("rooms: cannot encode %T: %v", v, err))
	}
	return data
}
