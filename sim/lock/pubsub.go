package lock

import "lockstep/sim/trace"

// A Subscriber is an [Env] that supports pub/sub. In any other Env, a lock with
// RetryOnRelease polls.
type Subscriber interface {
	// Subscribe opens a connection and subscribes to a channel. It returns nil if
	// the node has not confirmed the subscription within the timeout.
	Subscribe(node trace.NodeID, channel string, timeout trace.Duration) Subscription
}

// A Subscription receives the messages of one channel.
type Subscription interface {
	// Wait blocks until a message arrives or the timeout passes. It returns false,
	// early, if the connection is lost.
	Wait(timeout trace.Duration) (connected bool)

	// Close closes the connection.
	Close()
}

// channelPrefix starts the name of the channel on which Redisson announces a release.
const channelPrefix = "redisson_lock__channel:"

// acquireOrTTL is like TakeAgain, but if another client holds the lock it returns
// the remaining TTL in milliseconds, negated.
const acquireOrTTL = `if redis.call("exists",KEYS[1]) == 1 and redis.call("hexists",KEYS[1],ARGV[1]) == 0 then ` +
	`return -math.max(redis.call("pttl",KEYS[1]),0) end ` +
	`local count = redis.call("hincrby",KEYS[1],ARGV[1],1) ` +
	`redis.call("pexpire",KEYS[1],ARGV[2]) ` +
	`return count`

// releaseAndPublish is like GiveBackOne, but notifies waiters when it deletes the key.
const releaseAndPublish = `if redis.call("hexists",KEYS[1],ARGV[1]) == 0 then return false end ` +
	`local count = redis.call("hincrby",KEYS[1],ARGV[1],-1) ` +
	`if count <= 0 then redis.call("del",KEYS[1]) redis.call("publish","` + channelPrefix + `{"..KEYS[1].."}",0) end ` +
	`return count`

// scripts returns the reentrant lock's acquire and release scripts.
func (k hashKey) scripts() (acquire, release string) {
	if k.RetryOnRelease {
		return acquireOrTTL, releaseAndPublish
	}
	return TakeAgain, GiveBackOne
}

// A releaseListener waits between attempts as Redisson does.
type releaseListener struct {
	lastReply    Reply // to the latest acquire request, until it has been waited on
	subscription Subscription
}

// observe records the reply to an acquire request. It keeps the subscription only
// while another client holds the lock.
func (r *releaseListener) observe(reply Reply) {
	r.lastReply = reply
	if r.subscription != nil && (reply.OK || failed(reply)) {
		r.subscription.Close()
		r.subscription = nil
	}
}

// awaitRelease waits until the lock is released or its key expires. It returns
// false if the client has to back off and poll instead.
func awaitRelease(env Env, l locker) bool {
	r, ok := l.(*reentrant)
	if !ok || !r.RetryOnRelease {
		return false
	}
	listener, reply := &r.listener, r.listener.lastReply
	listener.lastReply = Reply{}
	subscriber, ok := withoutDeadline(env).(Subscriber)
	ttl := trace.Duration(-parseInteger(reply.Text)) * trace.Millisecond
	if !ok || failed(reply) || ttl <= 0 {
		return false
	}

	// Subscribe, then retry at once: the release may have happened in between.
	if listener.subscription == nil {
		return r.subscribe(env, subscriber, reply.Node) || deadlinePassed(env)
	}

	// Expiry publishes nothing, so wait no longer than the key's TTL.
	timeout := capToDeadline(env, min(ttl, trace.MaxSpan))
	end := env.Now().Add(timeout)
	if !listener.wait(env, timeout) && r.FailOnError {
		r.resumeWait(env, subscriber, end)
	}
	return true
}

func (r *reentrant) subscribe(env Env, subscriber Subscriber, node trace.NodeID) bool {
	r.listener.subscription = subscriber.Subscribe(node, channelPrefix+"{"+r.Key+"}", capToDeadline(env, r.NodeTimeout))
	return r.listener.subscription != nil
}

// wait waits for a message or the timeout. It returns false if the connection is lost.
func (r *releaseListener) wait(env Env, timeout trace.Duration) (connected bool) {
	env.Report(trace.Event{Kind: trace.Phase, Phase: string(Wait), Lasts: timeout, Why: trace.WhySubscribed})
	if connected = r.subscription.Wait(timeout); !connected {
		r.subscription = nil
	}
	return connected
}

// reconnectDelay stands for Redisson's backoff, which grows from 0.1 s to 10 s.
const reconnectDelay = trace.Second

// resumeWait subscribes again after a lost connection, and waits until end. It sends no
// attempt in between, because a node that is down would make that attempt raise an error.
func (r *reentrant) resumeWait(env Env, subscriber Subscriber, end trace.Local) {
	for end.Sub(env.Now()) > 0 && reasonToQuit(env) == "" {
		env.Sleep(Wait, min(reconnectDelay, end.Sub(env.Now())))
		r.primary = "" // it may have failed over
		node, known := r.locate(env)
		if known && r.subscribe(env, subscriber, node) && r.listener.wait(env, max(end.Sub(env.Now()), 0)) {
			return
		}
	}
}

func withoutDeadline(env Env) Env {
	if h, ok := env.(*deadlineEnv); ok {
		return h.Env
	}
	return env
}
