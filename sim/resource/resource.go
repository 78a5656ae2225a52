package resource

import (
	"fmt"
	"strconv"
	"strings"

	"lockstep/sim/trace"
)

// Config describes a resource.
type Config struct {
	ID      string
	Kind    Kind
	Guard   Guard
	Initial string // initial value; "" means unpaid, one item or an empty file

	// KeyRetention is how long an idempotency key is remembered after its first use.
	// Zero means forever.
	KeyRetention trace.Duration

	// Period is the time between the ticks of a [Cron] resource. Zero means [DefaultPeriod].
	Period trace.Duration

	// Capacity is how many clients may use a file at once, or 0. Such a file appends each
	// line atomically, so concurrent writers lose nothing.
	Capacity int
}

// A Resource is a versioned value that clients read and write.
type Resource struct {
	config  Config
	value   string
	version int64 // writes applied so far
	now     trace.Time

	highest fencingToken         // the highest fencing token issued or seen, and its client
	keys    map[string]keyRecord // with the IdempotencyKey guard: the keys of applied writes
	done    map[string]bool      // with the UniqueConstraint guard: the unique keys of applied writes
}

// keyRecord is the result of the first write with an idempotency key.
type keyRecord struct {
	version int64
	at      trace.Time
}

type fencingToken struct {
	value  int64
	client string
}

// New returns a resource at version 0. Its errors are worded for the author of a scenario.
func New(c Config) (*Resource, error) {
	if !c.Kind.Supports(c.Guard) {
		return nil, fmt.Errorf("resource %s is a %s, which cannot have the guard %s", c.ID, c.Kind, c.Guard)
	}
	if c.Initial == "" {
		c.Initial = kinds[c.Kind].initial
	}
	if problem := c.Kind.validate(c.Initial); problem != "" {
		return nil, fmt.Errorf("resource %s cannot start so: %s", c.ID, problem)
	}
	return &Resource{config: c, value: c.Initial, keys: make(map[string]keyRecord), done: make(map[string]bool)}, nil
}

// Value returns the resource's current value.
func (r *Resource) Value() string { return r.value }

// SetTime sets the time at which the following commands arrive. It matters only with
// a [Config.KeyRetention].
func (r *Resource) SetTime(now trace.Time) { r.now = now }

// A Result is the outcome of one command.
type Result struct {
	Reply string // sent to the client

	// The remaining fields go into the trace. Op is "" if the command was not a valid read
	// or write, and then no event is recorded.
	Op      string // OpRead or the write's operation
	OK      bool   // the resource did not refuse
	Why     string // why it was refused or not applied, such as trace.WhyStaleNumber
	Value   string // the value after the command
	Version int64  // the version after the command
	Base    int64  // for a write: the version that the client had read
	Fence   int64  // the command's fencing token, or 0
}

// Do executes one command. client identifies the sender, which may also be an operator.
func (r *Resource) Do(client string, cmd []string) Result {
	req, problem := parse(r.config.Kind, cmd)
	if problem != "" {
		return Result{Reply: "(error) ERR " + problem, Value: r.value, Version: r.version}
	}

	switch req.verb {
	case "READ":
		return r.read(client, req)
	case "WRITE":
		return r.write(client, req)
	}

	token := r.nextFence(client) // NUMBER
	return Result{Reply: "(integer) " + strconv.FormatInt(token, 10), Value: r.value, Version: r.version}
}

func (r *Resource) read(client string, req request) Result {
	if r.config.Guard == Fencing && req.fence != 0 {
		if reason := r.checkFence(client, req.fence); reason != "" {
			return r.refused(OpRead, req, reason)
		}
	}

	shown := r.value
	if r.config.Kind == File {
		shown = strconv.Quote(shown)
	}
	return r.result(Result{Reply: strconv.FormatInt(r.version, 10) + " " + shown, Op: OpRead, OK: true}, req)
}

// write applies a WRITE unless the guard refuses it. A repeated idempotency key gets the reply of
// the first write, and changes nothing.
func (r *Resource) write(client string, req request) Result {
	if first, ok := r.keys[req.key]; ok && r.retains(first) {
		return r.result(Result{Reply: accepted(first.version), Op: req.op, OK: true, Why: trace.WhyDoneAlready}, req)
	}
	if reason := r.checkGuard(client, req); reason != "" {
		return r.refused(req.op, req, reason)
	}

	if r.config.Capacity > 0 {
		// Append the request's last line to the current contents, whichever version the client read.
		lastLineStart := strings.LastIndex(strings.TrimSuffix(req.value, "\n"), "\n") + 1
		req.value = r.value + req.value[lastLineStart:]
		req.base = r.version
	}

	if r.config.Guard == ConditionalUpdate {
		// Subtract from the current quantity, whichever one the client read.
		quantity, _ := parseStock(r.value)
		req.value = strconv.FormatInt(quantity-1, 10)
		req.base = r.version
	}

	r.value = req.value
	r.version++
	r.recordWrite(req)
	return r.result(Result{Reply: accepted(r.version), Op: req.op, OK: true}, req)
}

// retains reports whether the idempotency key of k is still remembered.
func (r *Resource) retains(k keyRecord) bool {
	return r.config.KeyRetention == 0 || r.now.Sub(k.at) < r.config.KeyRetention
}

func accepted(version int64) string { return "OK " + strconv.FormatInt(version, 10) }

func (r *Resource) refused(op string, req request, reason string) Result {
	return r.result(Result{Reply: "REFUSED " + reason, Op: op, Why: reason}, req)
}

// result completes res with the resource's state and the request's Base and Fence.
func (r *Resource) result(res Result, req request) Result {
	res.Value, res.Version = r.value, r.version
	res.Base, res.Fence = req.base, req.fence
	return res
}
