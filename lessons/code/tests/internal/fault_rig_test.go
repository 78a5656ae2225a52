//go:build samples && unix

package code_test

import (
	"context"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/redis/go-redis/v9"

	"lockstep/server/live/realredis"
	"lockstep/server/live/realredis/realtest"
)

const (
	// patience is how long a call may take, even while a server is frozen.
	patience = 20 * time.Second
	// grace is how long the suite watches for something that should follow at once.
	grace = 2 * time.Second
	// maxLease is the longest TTL that the suite waits for. It deletes a key that lasts longer.
	maxLease = time.Minute
	// healthyTries is how often a call without a fault may fail. A client may need to reconnect
	// first, and a short timeout may fail on a busy machine.
	healthyTries = 10
)

// noReplicas lets the WAIT sample lock on the servers of a rig or of lockstep check.
const noReplicas = "MIN_REPLICAS=0"

// shortIdleTime lets the stream samples claim an entry within a test's patience.
const shortIdleTime = "MIN_IDLE_MS=500"

// A rig is one sample with its own servers.
type rig struct {
	t *testing.T
	sample
	command, env []string
	process      *process
	nodes        []*proxy
	admin        *redis.Client // of the first node, without its proxy
	admins       []*redis.Client
	cluster      bool
	database     *proxy // nil unless the sample has SQL
	sql          *pgx.Conn
	healthy      behavior
	fault        string // the one being injected
}

// behavior records the result and effects of a call without faults. The suite uses it to choose
// the faults that apply to a sample.
type behavior struct {
	result     string
	works      bool
	commits    bool
	consumer   bool          // the request's value reaches the work as a message
	caches     bool          // the result is the row's value
	redis, sql []string      // the commands that it sends
	locks      []string      // the keys that it holds during the work, without their digits
	ttl        time.Duration // of such a key
	releases   bool
	quorum     bool // it sends commands to several nodes
	sqlLock    bool
	keyTypes   []string // of all keys during the work
}

func newRig(t *testing.T, s sample, command []string, pg *postgres) *rig {
	r := &rig{t: t, sample: s, command: command}
	if s.ignoresRedisURL(t) {
		t.Fatal("the sample ignores REDIS_URL, so it would not reach the test's server")
	}
	count := 1
	if s.mentions(`[^-][rR]edlock|redsync`) { // but not in the name of a lesson's folder
		count = 3
	}
	var urls []string
	for _, server := range realtest.Cluster(t, count, realredis.Settings{Config: []string{"hz", "3"}}) {
		node := startProxy(t, "tcp", server.Addr(), redisCommands)
		r.nodes, r.admins = append(r.nodes, node), append(r.admins, dialPatiently(t, server.Addr()))
		urls = append(urls, "redis://"+node.addr())
	}
	r.admin = r.admins[0]
	r.env = []string{"REDIS_URL=" + urls[0], "REDIS_URLS=" + strings.Join(urls, ","), noReplicas, shortIdleTime}
	if s.mentions(`(?m)^[^/\n]*(Redis\.Cluster|createCluster|ClusterClient|useClusterServers)`) { // but not in a comment
		r.useCluster()
	}
	if s.mentions(`DATABASE_URL|JDBC_URL|database/sql|pgx`) {
		var env []string
		r.database, r.sql, env = newDatabase(t, pg, s)
		r.env = append(r.env, env...)
	}
	t.Cleanup(r.kill)
	return r
}

func dialPatiently(t *testing.T, addr string) *redis.Client {
	rdb := redis.NewClient(&redis.Options{Addr: addr, ReadTimeout: processTimeout})
	t.Cleanup(func() { rdb.Close() })
	return rdb
}

var lastDatabase atomic.Int64

// newDatabase creates a database with the sample's schema, and the variables that lead to it.
func newDatabase(t *testing.T, pg *postgres, s sample) (*proxy, *pgx.Conn, []string) {
	name := fmt.Sprint("sample", lastDatabase.Add(1))
	admin := pg.connect(t, postgresPort, "postgres")
	_, err := admin.Exec(t.Context(), "CREATE DATABASE "+name)
	must(t, err)
	must(t, admin.Close(t.Context()))
	conn := pg.connect(t, postgresPort, name)
	t.Cleanup(func() { conn.Close(context.Background()) })
	_, err = conn.Exec(t.Context(), s.fixture("schema.sql"))
	must(t, err)
	p := startProxy(t, "unix", filepath.Join(pg.dir, fmt.Sprint(".s.PGSQL.", postgresPort)), sqlCommands)
	address := p.addr() + "/" + name + "?sslmode=disable"
	return p, conn, []string{"DATABASE_URL=postgres://test@" + address, "JDBC_URL=jdbc:postgresql://" + address + "&user=test"}
}

// useCluster replaces the first node by a Redis Cluster of one shard.
func (r *rig) useCluster() {
	if r.cluster {
		return
	}
	addr := realtest.Sharded(r.t, 1)[0]
	r.cluster, r.admin = true, dialPatiently(r.t, addr)
	r.admins[0] = r.admin
	r.announce(r.nodes[0].port())
	r.nodes[0].redirect(addr)
}

// announce sets the port that the cluster tells its clients to use.
func (r *rig) announce(port string) {
	must(r.t, r.admin.Do(r.t.Context(), "CONFIG", "SET", "cluster-announce-ip", "127.0.0.1", "cluster-announce-port", port).Err())
}

func (r *rig) proxies() []*proxy {
	if r.database == nil {
		return r.nodes
	}
	return append(slices.Clone(r.nodes), r.database)
}

// freeze stops all traffic through the proxies until thaw is called.
func freeze(proxies []*proxy) (thaw func()) {
	for _, p := range proxies {
		p.frozen.Lock()
	}
	return func() {
		for _, p := range proxies {
			p.frozen.Unlock()
		}
	}
}

func (r *rig) kill() {
	if r.process != nil {
		r.process.stop()
		r.process = nil
	}
}

// reset restores the data. It keeps streams, because their consumers are still running.
func (r *rig) reset() {
	ctx := r.t.Context()
	for _, admin := range r.admins {
		for _, key := range admin.Keys(ctx, "*").Val() {
			if admin.Type(ctx, key).Val() != "stream" {
				must(r.t, admin.Del(ctx, key).Err())
			}
		}
		for line := range strings.Lines(r.fixture("seed.redis")) {
			var args []any
			for _, arg := range strings.Fields(line) {
				args = append(args, arg)
			}
			must(r.t, admin.Do(ctx, args...).Err())
		}
	}
	if schema := r.fixture("schema.sql"); r.sql != nil && schema != "" {
		_, err := r.sql.Exec(ctx, "SET lock_timeout = '1min'; DROP SCHEMA public CASCADE; CREATE SCHEMA public;"+schema)
		must(r.t, err)
	}
}

func (r *rig) begin(c call) *call {
	r.reset()
	return r.process.begin(c)
}

// beginWork begins a call and holds its work.
func (r *rig) beginWork(c call) (*call, *failure) {
	c.hold = true
	for try := 1; ; try++ {
		held := r.begin(c)
		held.until(patience, func() bool { return held.held != nil || held.ended && (held.failed || !r.healthy.consumer) })
		if held.held != nil {
			return held, nil
		}
		if !held.failed || try == healthyTries {
			return nil, inconclusive.because("the call ended before its work: %s", held.result)
		}
	}
}

// patienceFor returns how long to wait before reporting a failure of this kind. The wait for an
// expected one is shorter, but still longer than any sample's socket timeout.
func (r *rig) patienceFor(k *kind) time.Duration {
	if r.expects(r.fault, k) {
		return 3 * grace
	}
	return patience
}

// finish lets a call end, and reports whether it did. A consumer also has to get its message.
func (r *rig) finish(c *call) bool {
	c.resume()
	return c.until(r.patienceFor(losesMessage), func() bool { return c.ended && (c.failed || !r.healthy.consumer || c.works > 0) })
}

// recovers checks that the process makes a healthy call again.
func (r *rig) recovers(like call) *failure {
	var c *call
	for range healthyTries {
		c = r.begin(like)
		if !c.until(patience, func() bool { return c.ended }) {
			break
		}
		worked := c.until(grace, func() bool { return c.works > 0 || !r.healthy.works })
		if !c.failed && worked && r.process.alive() {
			c.wait(100 * time.Millisecond) // for a release in the background
			return nil
		}
		c.wait(500 * time.Millisecond)
	}
	return r.unless(false, stuck, "no later call succeeds: %s", c.result)
}

// unless returns a failure if the process has exited or ok is false.
func (r *rig) unless(ok bool, k *kind, format string, args ...any) *failure {
	if !r.process.alive() {
		return exits.because("the process exits:\n%s", r.process.lastOutput())
	}
	if !ok {
		return k.because(format, args...)
	}
	return nil
}

// ready provides a process that has made a healthy call, so that every node has its scripts.
func (r *rig) ready() *failure {
	if r.process != nil && r.process.alive() {
		return nil
	}
	r.kill()
	r.process = startProcess(r.t, r.command, r.env)
	// The first call may load a client's code, which says nothing about the sample.
	if first := r.begin(call{}); first.until(processTimeout, func() bool { return first.ended }) {
		first.wait(100 * time.Millisecond)
	}
	if f := r.recovers(call{}); f != nil {
		return inconclusive.because("without any fault, %s\n%s", f.text, r.process.lastOutput())
	}
	return nil
}

var digits = regexp.MustCompile(`\d+`)

// observe fills in r.healthy.
func (r *rig) observe() *failure {
	if f := r.ready(); f != nil {
		return f
	}
	ctx := r.t.Context()
	r.reset()
	for _, p := range r.proxies() {
		p.forget()
	}
	c := r.process.begin(call{hold: true})
	// Every handler queries its table, but a consumer does so after the call has ended.
	c.until(patience, func() bool { return c.held != nil || c.ended && (c.failed || !r.isHandler()) })
	b := behavior{works: c.held != nil, consumer: c.held != nil && c.held.Has("message"), sqlLock: r.holdsSQLLock()}
	expiries := map[string]time.Duration{}
	for _, key := range r.admin.Keys(ctx, "*").Val() {
		expiries[key] = r.admin.PExpireTime(ctx, key).Val()
		b.keyTypes = append(b.keyTypes, r.admin.Type(ctx, key).Val())
	}
	if !r.finish(c) || c.failed || !b.works && (r.isHandler() || c.works > 0) {
		return inconclusive.because("a call fails without any fault: %s", c.result)
	}
	c.wait(300 * time.Millisecond)
	b.result, b.commits, b.caches = c.result, len(c.commits) > 0, c.result == c.value
	var requests string
	b.redis, requests = r.nodes[0].forget()
	if len(r.nodes) > 1 {
		seen, _ := r.nodes[1].forget()
		b.quorum = seen != nil
	}
	if r.database != nil {
		b.sql, _ = r.database.forget()
	}
	// A lock is a key that was set with NX, or that the call deleted before it could expire.
	for key, expiry := range expiries {
		gone := r.admin.Exists(ctx, key).Val() == 0
		setNX := regexp.MustCompile(`(?i)\nset\r\n\$\d+\r\n` + regexp.QuoteMeta(key) + `\r\n[^*]*\nnx\r`).MatchString(requests)
		if b.works && (setNX || gone && (expiry == -1 || expiry.Milliseconds() > time.Now().UnixMilli())) {
			b.locks, b.releases = append(b.locks, digits.ReplaceAllString(key, "")), gone
			b.ttl = time.Until(time.UnixMilli(expiry.Milliseconds()))
		}
	}
	if b.works && b.locks == nil && !r.isHandler() && strings.Contains(strings.ToLower(requests), "\nnx\r") {
		return inconclusive.because("the call sets a key with NX, but none was seen during its work")
	}
	if b.redis == nil && r.mentions(`(?i)import .*redis|go-redis`) {
		return inconclusive.because("the sample has a Redis client, but its call sends no command")
	}
	if b.redis == nil && b.sql == nil && !b.works {
		return inconclusive.because("the call reaches no server and does no work")
	}
	r.healthy = b
	return nil
}

// heldKey returns a lock that exists on the first node, and its TTL, which is negative if it
// has none.
func (r *rig) heldKey() (key string, ttl time.Duration) {
	for _, key := range r.admin.Keys(r.t.Context(), "*").Val() {
		if slices.Contains(r.healthy.locks, digits.ReplaceAllString(key, "")) {
			return key, r.admin.PTTL(r.t.Context(), key).Val()
		}
	}
	return "", 0
}

func (r *rig) holdsSQLLock() (held bool) {
	if r.sql != nil {
		must(r.t, r.sql.QueryRow(r.t.Context(), `SELECT count(*) > 0 FROM pg_locks JOIN pg_database d ON d.oid = database
			WHERE datname = current_database() AND (locktype = 'advisory' OR mode IN ('RowShareLock', 'RowExclusiveLock'))
			AND pid IN (SELECT pid FROM pg_stat_activity WHERE backend_type = 'client backend')`).Scan(&held))
	}
	return held
}

func (r *rig) holdsLock() bool {
	key, _ := r.heldKey()
	return key != "" || r.holdsSQLLock()
}

// leftover checks that a call which has ended leaves no lock for others to wait for. A sample
// that never releases may keep the key of work that it has done.
func (r *rig) leftover(c *call) *failure {
	key, ttl := r.heldKey()
	if !r.healthy.releases && c.works > 0 && c.status == 0 && c.process.alive() {
		return nil
	}
	wait := grace
	if ttl > 0 {
		wait = min(wait, ttl/2)
	}
	for deadline := time.Now().Add(wait); r.holdsLock(); time.Sleep(50 * time.Millisecond) {
		if time.Now().After(deadline) {
			return leavesLock.because("the lock %s stays, with a TTL of %v", key, ttl)
		}
	}
	return nil
}
