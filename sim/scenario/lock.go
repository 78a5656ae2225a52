package scenario

import (
	"fmt"
	"slices"
	"strconv"

	"lockstep/sim/lock"
	"lockstep/sim/resource"
	"lockstep/sim/run"
	"lockstep/sim/strictyaml"
	"lockstep/sim/trace"
)

// usesOneNode reports whether a lock kind is stored on a single Redis node.
func usesOneNode(kind string) bool {
	return kind != trace.LockRedlock && kind != trace.LockFencing && kind != trace.LockConsensus && !trace.IsSessionLock(kind)
}

// maxVotes is the maximum length of a lock's node list, including duplicates.
const maxVotes = 16

var readKind = oneOf(literals(slices.Concat(trace.LockKinds, trace.SharedLockKinds)...)...)

// optionsReader reads lock options, and defers parsing the values that depend on other options.
type optionsReader struct {
	explicit strictyaml.Value // the options from the scenario, without the profile's

	nodes, watchdog, wait, deadline, nodeTimeout strictyaml.Value
}

// fields returns a reader for each lock option, writing into o. An entry here makes a field of
// [lock.Options] available both in files and as a parameter.
func (t *optionsReader) fields(o *lock.Options) map[string]strictyaml.Reader {
	return map[string]strictyaml.Reader{
		"profile": strictyaml.Into(&o.Profile, parseProfileID),
		"kind":    strictyaml.Into(&o.Kind, readKind),
		"key":     readKey(&o.Key),
		"ttl":     strictyaml.Into(&o.TTL, durationIn(trace.Millisecond, trace.MaxSpan)),

		"permits":   strictyaml.Into(&o.Permits, intIn(1, MaxCapacity)),
		"key_order": strictyaml.Into(&o.SortKeys, oneOf(keyword("listed", false), keyword("sorted", true))),

		"nodes":        capture(&t.nodes),
		"node_timeout": capture(&t.nodeTimeout),
		"quorum":       strictyaml.Into(&o.Quorum, orKeyword("majority", 0, intIn(1, maxVotes))),
		"order":        strictyaml.Into(&o.Order, oneOf(keyword("parallel", lock.Parallel), keyword("sequential", lock.Sequential))),

		"retries":      strictyaml.Into(&o.Retries, parseRepeatLimit),
		"retry_delay":  strictyaml.Into(&o.RetryDelay, durationIn(0, trace.MaxSpan)),
		"retry_jitter": strictyaml.Into(&o.RetryJitter, durationIn(0, trace.MaxSpan)),
		"retry_on":     strictyaml.Into(&o.RetryOnRelease, oneOf(keyword("timer", false), keyword("release", true))),
		"reenter":      strictyaml.Into(&o.NoReentry, oneOf(keyword("true", false), keyword("false", true))),
		"token":        strictyaml.Into(&o.Tokens, oneOf(keyword("attempt", lock.TokenPerAttempt), keyword("lock", lock.TokenPerLock))),
		"errors":       strictyaml.Into(&o.FailOnError, oneOf(keyword("count", false), keyword("raise", true))),
		"split":        strictyaml.Into(&o.PendOnSplit, oneOf(keyword("fail", false), keyword("pend", true))),
		"deadline":     capture(&t.deadline),

		"drift":         strictyaml.Into(&o.DriftPPM, parsePPM),
		"drift_const":   strictyaml.Into(&o.DriftConst, durationIn(0, trace.MaxSpan)),
		"elapsed_check": strictyaml.Into(&o.ElapsedCheck, parseBool),
		"spent":         strictyaml.Into(&o.Spent, oneOf(keyword("refuse", lock.RefuseSpent), keyword("zero", lock.AcceptZero), keyword("accept", lock.AcceptSpent))),
		"t1":            strictyaml.Into(&o.T1, oneOf(keyword("attempt", lock.PerAttempt), keyword("first", lock.FirstAttempt))),
		"clock":         strictyaml.Into(&o.Clock, oneOf(keyword("monotonic", lock.Monotonic), keyword("wall", lock.WallClock))),
		"expiry":        strictyaml.Into(&o.Expiry, oneOf(keyword("relative", lock.Relative), keyword("absolute", lock.Absolute))),

		"cleanup":          strictyaml.Into(&o.CleanUp, oneOf(keyword("all", lock.CleanAll), keyword("ok", lock.CleanOK), keyword("last", lock.CleanLast), keyword("none", lock.CleanNone))),
		"cleanup_late":     strictyaml.Into(&o.CleanUpLate, parseBool),
		"release":          strictyaml.Into(&o.ReleaseBy, oneOf(keyword("script", lock.ByScript), keyword("delex", lock.ByDelEx), keyword("del", lock.ByDel))),
		"stop_at_validity": strictyaml.Into(&o.StopAtValidity, parseBool),

		"per_tick":   strictyaml.Into(&o.PerTick, parseBool),
		"min_hold":   strictyaml.Into(&o.MinHold, durationIn(0, trace.MaxSpan)),
		"on_sigterm": strictyaml.Into(&o.OnSIGTERM, readShutdown),

		"watchdog":       capture(&t.watchdog),
		"max_extensions": strictyaml.Into(&o.MaxExtensions, parseRepeatLimit),
		"extend":         strictyaml.Into(&o.ExtendBy, oneOf(keyword("compare", lock.ExtendCompare), keyword("set", lock.ExtendSet), keyword("recreate", lock.ExtendRecreate))),
		"renew_late":     strictyaml.Into(&o.RenewLate, parseBool),

		"wait":             t.readWait(o),
		"accept_own_token": strictyaml.Into(&o.AcceptOwnToken, parseBool),

		"idle_timeout": strictyaml.Into(&o.Database.IdleTimeout, orKeyword("none", 0, durationIn(trace.Millisecond, run.TimeLimit))),
		"pooler":       strictyaml.Into(&o.Database.Pooled, oneOf(keyword("none", false), keyword("transaction", true))),

		"fence": strictyaml.Into(&o.Fence, oneOf(keyword("none", lock.NoFence), keyword("resource", lock.FromResource),
			keyword("redis", lock.FromRedis), keyword("atomic", lock.FromScript), keyword("consensus", lock.FromConsensus))),
		"fence_on_read": strictyaml.Into(&o.FenceOnRead, parseBool),
	}
}

// checkShared validates the top-level lock options on their own, so that a mistake is reported
// even if every client overrides it.
func (r *worldReader) checkShared(v strictyaml.Value) error {
	t := optionsReader{explicit: v}
	v, _, err := applyProfile(v)
	if err != nil {
		return err
	}
	o := lock.Options{TTL: trace.MaxSpan} // a client may set any TTL
	if err := r.form.read(&t, v, &o); err != nil {
		return err
	}
	_, err = r.readNodes(t.nodes)
	return err
}

// readLock reads a client's lock options. The defaults depend on the lock kind.
func (r *worldReader) readLock(v strictyaml.Value, job lock.Job) (lock.Options, error) {
	var o lock.Options
	t := optionsReader{explicit: v}
	v, claims, err := applyProfile(v)
	if err != nil {
		return o, err
	}
	if kind, ok := v.Get("kind"); ok {
		if err := strictyaml.Into(&o.Kind, readKind)(kind); err != nil {
			return o, err
		}
		o = lock.Defaults(o.Kind)
	}
	o.Key = "lock:" + job.Resource
	renews := o.Watchdog > 0
	if err := r.form.read(&t, v, &o, "kind"); err != nil {
		return o, err
	}
	if claims != o.Kind {
		o.Claims = claims
	}
	if renews && t.watchdog.IsZero() {
		o.Watchdog = o.TTL / 3
	}
	if o.Kind == trace.LockSetNX || o.Kind == trace.LockFencing {
		o.TTL, o.Watchdog = 0, 0 // these kinds never expire or renew
	}
	if err := r.useDatabase(&o, v, job); err != nil {
		return o, err
	}
	if o.Kind == trace.LockGetSet {
		o.Clock, o.Watchdog = lock.WallClock, 0 // its value is a wall-clock time and is never renewed
	}
	if o.Watchdog > 0 && o.Watchdog >= o.TTL {
		return o, t.ttlConflict("watchdog", t.watchdog, problem("watchdog",
			fmt.Sprintf("a lock with a TTL of %v expires before its renewal after %v; try ttl/3", o.TTL, o.Watchdog),
			"ttl", o.TTL.String(), "after", o.Watchdog.String()))
	}
	if o.Fence == lock.FromResource && job.Kind == resource.Provider.String() {
		return o, v.Refuse(problem("provider-fence", "a provider does not issue fencing tokens; set fence to atomic, redis or consensus"))
	}
	if o.Kind == trace.LockFencing && o.Fence == lock.NoFence {
		return o, v.Refuse(problem("numbers", "kind: fencing needs a token source; set fence to resource, redis or consensus"))
	}
	usesSetNX := o.Kind == trace.LockSetPX || o.Kind == trace.LockToken || o.Kind == trace.LockWatchdog
	if o.Fence == lock.FromScript && (!usesSetNX || o.AcceptOwnToken) {
		return o, v.Refuse(problem("atomic-fence", "fence: atomic runs SET NX and INCR on one node, so it needs kind setpx, token or watchdog, without accept_own_token; for other locks use fence: resource or consensus"))
	}
	return o, r.assignNodes(&o, v, &t)
}

// assignNodes sets the nodes, sentinels and consensus members that a lock contacts.
func (r *worldReader) assignNodes(o *lock.Options, v strictyaml.Value, t *optionsReader) error {
	if o.Kind == trace.LockConsensus || o.Fence == lock.FromConsensus {
		o.Members = r.ensureConsensus()
	}
	listed, err := r.readNodes(t.nodes)
	if err != nil || len(r.nodes) == 0 {
		return err // readWorld reports a missing cluster
	}
	replicated := r.config.Nodes[0].Role == trace.RolePrimary
	switch {
	case !usesRedis(o):
	case listed != nil:
		o.Nodes = listed
		if usesOneNode(o.Kind) && len(listed) != 1 {
			return t.nodes.Refuse(problem("one-node", fmt.Sprintf("%s uses one node, but %d are listed; use redlock for several", o.Kind, len(listed)),
				"kind", o.Kind, "n", strconv.Itoa(len(listed))))
		}
	case r.config.Shards() > 0:
		r.routeBySlot(o)
	case o.Kind == trace.LockRedlock && replicated:
		return v.Refuse(problem("apart", "redlock needs independent nodes, but this cluster is replicated; use a cluster such as {independent: 5}, or set nodes: [n1, n2] to demonstrate the mistake"))
	case o.Kind == trace.LockRedlock:
		o.Nodes = nodeIDs(r.nodes)
	default:
		o.Nodes = nodeIDs(r.nodes[:1])
		o.Sentinels = nodeIDs(r.sentinels)
	}
	if _, waits := t.explicit.Get("wait"); !waits && !replicated {
		o.Wait = lock.Copies{} // a profile's WAIT applies only if there are replicas
	}
	replicas := 0
	if replicated {
		replicas = len(r.nodes)/max(int(r.config.Shards()), 1) - 1
	}
	if usesOneNode(o.Kind) && o.Wait.Replicas > replicas {
		return t.wait.Refuse(problem("copies",
			fmt.Sprintf("the lock waits for more replicas than the cluster's %d; use a cluster such as {replicated: {replicas: %d}}", replicas, o.Wait.Replicas),
			"n", strconv.Itoa(replicas), "want", strconv.Itoa(o.Wait.Replicas)))
	}
	return nil
}

// readNodes reads a list of the scenario's Redis nodes. Duplicates are allowed.
func (r *worldReader) readNodes(v strictyaml.Value) ([]trace.NodeID, error) {
	if v.IsZero() {
		return nil, nil
	}
	var names []string
	if err := listOf("[n1, n2, n3]", &names)(v); err != nil {
		return nil, err
	}
	if len(names) == 0 || len(names) > maxVotes {
		return nil, v.Errorf("expected 1 to %d nodes, such as [n1, n2, n3]", maxVotes)
	}
	for _, name := range names {
		if err := checkName(v, "node", name, r.nodes); err != nil {
			return nil, err
		}
	}
	return nodeIDs(names), nil
}

func (t *optionsReader) readWait(o *lock.Options) strictyaml.Reader {
	return func(v strictyaml.Value) error {
		t.wait = v
		return v.Fields(map[string]strictyaml.Reader{
			"replicas": func(v strictyaml.Value) error {
				text, _ := v.Text() // Into reports the error if the value is not a scalar
				if o.Wait.Connected = text == "connected"; o.Wait.Connected {
					o.Wait.Replicas = 1
					return nil
				}
				return strictyaml.Into(&o.Wait.Replicas, intIn(0, 8))(v)
			},
			"timeout": strictyaml.Into(&o.Wait.Timeout, durationIn(trace.Millisecond, trace.MaxSpan)),
		}, "replicas", "timeout")
	}
}

// parseRepeatLimit parses a maximum number of retries or extensions, or "none" for no limit.
func parseRepeatLimit(text string) (int, error) {
	if text == "none" {
		return lock.NoLimit, nil
	}
	n, err := intIn(0, 1000)(text)
	if err != nil {
		return 0, problem("times", "must be a whole number from 0 to 1000, or none for no limit", "most", "1000")
	}
	return n, nil
}

// readKey reads a lock key. Its length limit matches that of keys in actions.
func readKey(key *string) strictyaml.Reader {
	return func(v strictyaml.Value) error {
		if err := strictyaml.IntoText(key)(v); err != nil {
			return err
		}
		if len(*key) > run.MaxKey {
			return v.Errorf("the key is %d bytes long; the limit is %d", len(*key), run.MaxKey)
		}
		return nil
	}
}
