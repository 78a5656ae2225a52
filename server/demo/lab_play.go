package demo

import (
	"context"
	"errors"

	"lockstep/server/internal/livepage"
)

// Play performs the rest of the script without a presenter and waits for the clients to
// finish. It calls announce with the name of each step.
func (l *Lab) Play(announce func(step string)) error {
	l.autoDelay = 0
	l.mu.Lock()
	l.playing = true
	l.mu.Unlock()
	if l.script == nil {
		return l.followGuide(announce)
	}
	var waiter deployment
	err := l.play(func(step string, ready func(context.Context) bool) error {
		err := waiter.await(l.ctx, "step "+step, ready)
		if err == nil {
			announce(step)
		}
		return err
	})
	if err != nil {
		return err
	}
	return waiter.await(l.ctx, "the clients to finish", func(context.Context) bool { return l.idle() })
}

// followGuide performs the suggested steps until the demo has an outcome. It drops a step that
// has become unnecessary while announce was waiting.
func (l *Lab) followGuide(announce func(step string)) error {
	var waiter deployment
	for {
		var step labStep
		var control *livepage.Control
		err := waiter.await(l.ctx, "the next step", func(context.Context) bool {
			step = l.next()
			_, control = l.offer(step)
			return control != nil || l.outcome() != ""
		})
		if err != nil || control == nil || l.unavailable(step) {
			return err
		}
		announce(step.name)
		if l.next().name != step.name {
			continue
		}
		if err := l.do(*control); err != nil && !errors.Is(err, livepage.ErrUnavailable) || l.ctx.Err() != nil {
			return errors.Join(err, l.ctx.Err())
		}
	}
}

// play performs the rest of the script. Before each step it calls prepare, which must
// either poll ready until it returns true or return an error.
func (l *Lab) play(prepare func(step string, ready func(context.Context) bool) error) error {
	for ; len(l.script) > 0; l.script = l.script[1:] {
		step := l.script[0]
		killedAlready := func() bool { return step.verb == verbKill && l.node(step.target).Down }
		err := prepare(step.name, func(context.Context) bool {
			_, control := l.offer(step)
			return control != nil || killedAlready()
		})
		if err != nil {
			return err
		}
		if err := l.do(step.control()); err != nil && !killedAlready() {
			return err
		}
	}
	return nil
}
