package rooms

import (
	"context"
	"errors"
	"time"

	"lockstep/server/internal/roomstate"
	"lockstep/server/room"
	"lockstep/server/turns"
)

// submit sends an operation to the owner and waits until it is stored and applied. It
// calls done on the room's goroutine, or returns ErrGone if the replica closes first.
func (p *replica) submit(op roomstate.Op, done func(roomstate.Result)) error {
	applied := make(chan struct{})
	err := p.outbox.add(op, func(result roomstate.Result) {
		defer close(applied)
		done(result)
	})
	if err != nil {
		return err
	}
	p.scheduleBatch()
	select {
	case <-applied:
		return nil
	case <-p.room.ended:
		return ErrGone
	}
}

// scheduleBatch wakes the replica if a new batch can start. Commands are never delayed.
func (p *replica) scheduleBatch() {
	switch ready, hasCommand := p.outbox.ready(); {
	case ready && hasCommand:
		nudge(p.wake)
	case ready:
		nudge(p.wakeSoon)
	}
}

// observe informs this server's members of a change made on any server.
func (p *replica) observe(result roomstate.Result) {
	r := p.room
	if r.stop {
		return
	}
	if errors.Is(result.Err, roomstate.ErrPanic) {
		p.all.log.Error("rooms: recovered from panic", "room", r.code.Log(), "err", result.Err)
	}
	if result.Command != nil {
		r.moved(result.Conn, (*room.Command)(result.Command), result.Changed)
	}
	r.announce(result.Changed)
	if result.You {
		for _, m := range r.people[result.Who.Person] {
			m.barrier.raise(m, p.state.RemoteVotes(m.conn))
			r.tellYou(m)
		}
	}
	if result.Session == p.session {
		p.joined = true
		done := p.outbox.pop()
		p.scheduleBatch()
		done(result)
	}
}

var joinRefusals = map[error]error{
	roomstate.ErrMembers: errMembers, roomstate.ErrPeople: errPeople, roomstate.ErrTabs: errPages,
}

// join admits a member, or returns why it was refused. err is that of [Room.do].
func (p *replica) join(m *member, by caller, events *push) (refusal, err error) {
	var join roomstate.Join
	err = p.room.Look(m.ctx, func(state *room.Room, _ time.Time) {
		join.Presenter = state.Owns(by.key)
		if by.cookie != "" {
			name := state.NameOf(by.cookie)
			join.Name = name[:]
		}
	})
	if err != nil {
		return nil, err
	}
	if join.Name != nil && p.all.comes.Take(m.ctx, string(join.Name)) > 0 {
		return errAgain, nil
	}
	refusal = errFault
	err = p.submit(roomstate.Op{Join: &join}, func(result roomstate.Result) {
		if result.Err == nil {
			m.who, m.conn = result.Who, result.Conn
			p.room.seat(m)
			p.room.greet(m, by, events, time.Now())
			refusal = nil
		} else if known := joinRefusals[result.Err]; known != nil {
			refusal = known
		}
	})
	return refusal, err
}

// leave reports a closed connection. It does not wait.
func (p *replica) leave(m *member) {
	p.outbox.add(roomstate.Op{Conn: m.conn, Leave: true}, func(roomstate.Result) {})
	p.scheduleBatch()
}

// command executes a member's command and replies once it is stored.
func (p *replica) command(m *member, c *room.Command) {
	received := time.Now()
	op := roomstate.Op{Conn: m.conn, Command: roomstate.ViewerCommand(c), RemoteVotes: m.barrier.confirmed}
	err := p.room.Look(m.ctx, func(state *room.Room, _ time.Time) {
		if m.who.Owner || state.You(m.who, m.conn).Driver {
			op.Command = (*roomstate.Command)(c)
		}
	})
	if err != nil {
		return
	}
	err = p.submit(op, func(result roomstate.Result) {
		if result.Err != nil {
			m.refuse(c.N, result.Err)
			return
		}
		p.all.metrics.commands.WithLabelValues(c.Do).Inc()
		if result.Vote != nil {
			m.counted(c.N, received)
		} else {
			m.ack(c.N)
		}
	})
	if errors.Is(err, errOversized) {
		m.refuse(c.N, room.Unknown)
	}
}

// tick replaces [Room.tick] and returns the time until the next one. It only sends
// frames: timers that change the state run in package roomstate.
func (p *replica) tick(now time.Time) time.Duration {
	r := p.room
	if r.stop || p.preparing {
		return heartbeatInterval
	}
	if r.changed != 0 && !now.Before(r.due) {
		if link := r.state.Link(); link != r.sent && len(r.members) > 0 {
			p.preparing = true
			p.all.running.Go(p.pushRun)
			return heartbeatInterval
		}
		r.tell(now)
	}
	wait := heartbeatInterval
	if len(r.members) == 0 {
		r.stop = !p.outbox.busy() && p.all.unload(r, now, min(replicaLinger, p.all.limits.Linger))
	} else {
		if !now.Before(r.nextBeat(now)) {
			r.beat(now)
		}
		wait = r.nextBeat(now).Sub(now)
	}
	if r.changed != 0 {
		wait = min(wait, r.due.Sub(now))
	}
	return wait
}

// pushRun computes the events of a newly shown run, then sends the frame that was held
// back for them. Runs are deterministic, so events never pass through Redis.
func (p *replica) pushRun() {
	r := p.room
	ctx, cancel := context.WithTimeout(turns.For(context.Background(), "room "+string(r.code)), p.all.limits.PushWait)
	defer cancel()
	var link, base string
	var langs []string
	var events *push
	for attempt, done := 0, false; ; attempt++ {
		err := r.do(context.Background(), func(now time.Time) {
			if done = link == r.state.Link() || attempt == tries || ctx.Err() != nil; done {
				r.push, p.preparing = events, false
				r.tell(now)
				return
			}
			link, base, langs = r.state.Link(), r.sent, r.languages()
		})
		if done || err != nil {
			return
		}
		events = p.all.pusher.push(ctx, link, base, langs)
	}
}
