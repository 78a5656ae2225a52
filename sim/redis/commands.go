package redis

// commands is the allowlist of supported commands, by upper-case name. Unrestricted,
// miniredis would let a command allocate gigabytes, panic, block or reply at random.
var commands = map[string]*command{}

func init() {
	for i := range table {
		c := &table[i]
		c.name, commands[c.name] = lower(c.name), c
	}
}

func lower(name string) string {
	b := []byte(name)
	for i, c := range b {
		if 'A' <= c && c <= 'Z' {
			b[i] = c + 'a' - 'A'
		}
	}
	return string(b)
}

const (
	update   = writes | grows
	stateful = needsSession | noScript
)

// table lists the commands. An init function indexes it, since EVAL looks up commands and
// would otherwise cause an initialization cycle.
var table = [...]command{
	// The server.
	{"PING", -1, 0, 0, 0, whileSubscribed, (*Node).ping},
	{"ECHO", 2, 0, 0, 0, 0, (*Node).echo},
	{"TIME", 1, 0, 0, 0, 0, (*Node).time},
	{"SELECT", 2, 0, 0, 0, 0, (*Node).selectDB},
	{"DBSIZE", 1, 0, 0, 0, scansKeys, (*Node).dbSize},
	{"FLUSHALL", -1, 0, 0, 0, writes | scansKeys, (*Node).flushAll},
	{"FLUSHDB", -1, 0, 0, 0, writes | scansKeys, (*Node).flushDB},
	{"SWAPDB", 3, 0, 0, 0, writes | scansKeys, (*Node).swapDB},

	// Connections and transactions.
	{"CLIENT", -2, 0, 0, 0, stateful, (*Node).clientCommand},
	{"QUIT", -1, 0, 0, 0, stateful | unqueued | whileSubscribed, (*Node).quit},
	{"RESET", 1, 0, 0, 0, stateful | unqueued | whileSubscribed, (*Node).resetSession},
	{"MULTI", 1, 0, 0, 0, stateful | unqueued, (*Node).multi},
	{"EXEC", 1, 0, 0, 0, stateful | unqueued, (*Node).execTransaction},
	{"DISCARD", 1, 0, 0, 0, stateful | unqueued, (*Node).discard},
	{"WATCH", -2, 1, -1, 1, stateful | unqueued, (*Node).watch},
	{"UNWATCH", 1, 0, 0, 0, stateful, (*Node).unwatch},

	// Pub/sub.
	{"SUBSCRIBE", -2, 0, 0, 0, stateful | whileSubscribed, (*Node).subscribe},
	{"PSUBSCRIBE", -2, 0, 0, 0, stateful | whileSubscribed, (*Node).subscribe},
	{"UNSUBSCRIBE", -1, 0, 0, 0, stateful | whileSubscribed, (*Node).unsubscribe},
	{"PUNSUBSCRIBE", -1, 0, 0, 0, stateful | whileSubscribed, (*Node).unsubscribe},
	{"PUBSUB", -2, 0, 0, 0, 0, (*Node).pubSub},
	{"PUBLISH", 3, 0, 0, 0, publishes, (*Node).publish},

	// Replication.
	{"ROLE", 1, 0, 0, 0, noScript, (*Node).roleCommand},
	{"INFO", -1, 0, 0, 0, scansKeys, (*Node).info},
	{"REPLICAOF", 3, 0, 0, 0, noScript, (*Node).replicaOf},
	{"SLAVEOF", 3, 0, 0, 0, noScript, (*Node).replicaOf},
	{"WAIT", 3, 0, 0, 0, noScript, (*Node).waitFor},

	// Redis Cluster.
	{"CLUSTER", -2, 0, 0, 0, scansKeys, (*Node).clusterCommand},
	{"READONLY", 1, 0, 0, 0, stateful, (*Node).setReadMode},
	{"READWRITE", 1, 0, 0, 0, stateful, (*Node).setReadMode},
	{"ASKING", 1, 0, 0, 0, stateful, (*Node).setReadMode},

	// Keys.
	{"DEL", -2, 1, -1, 1, writes, (*Node).del},
	{"UNLINK", -2, 1, -1, 1, writes, nil},
	{"DELEX", -2, 1, 1, 1, writes, (*Node).delEx},
	{"DELIFEQ", 3, 1, 1, 1, writes, (*Node).delIfEq},
	{"EXISTS", -2, 1, -1, 1, 0, nil},
	{"TOUCH", -2, 1, -1, 1, 0, nil},
	{"TYPE", 2, 1, 1, 1, 0, nil},
	{"KEYS", 2, 0, 0, 0, scansKeys, (*Node).listKeys},
	{"SCAN", -2, 0, 0, 0, scansKeys, (*Node).scan},
	{"RENAME", 3, 1, 2, 1, writes, (*Node).rename},
	{"RENAMENX", 3, 1, 2, 1, writes, (*Node).renameNX},
	{"MOVE", 3, 1, 1, 1, writes, (*Node).moveKey},
	{"COPY", -3, 1, 2, 1, writes, (*Node).copyKey},

	// Expiry.
	{"EXPIRE", -3, 1, 1, 1, writes, (*Node).expire},
	{"PEXPIRE", -3, 1, 1, 1, writes, (*Node).pexpire},
	{"EXPIREAT", -3, 1, 1, 1, writes, (*Node).expireAt},
	{"PEXPIREAT", -3, 1, 1, 1, writes, (*Node).pexpireAt},
	{"PERSIST", 2, 1, 1, 1, writes, (*Node).persist},
	{"TTL", 2, 1, 1, 1, 0, (*Node).ttl},
	{"PTTL", 2, 1, 1, 1, 0, (*Node).pttl},
	{"EXPIRETIME", 2, 1, 1, 1, 0, (*Node).expireTime},
	{"PEXPIRETIME", 2, 1, 1, 1, 0, (*Node).pexpireTime},

	// Strings.
	{"SET", -3, 1, 1, 1, update, (*Node).set},
	{"SETNX", 3, 1, 1, 1, update, (*Node).setNX},
	{"SETEX", 4, 1, 1, 1, update, (*Node).setEX},
	{"PSETEX", 4, 1, 1, 1, update, (*Node).psetEX},
	{"GET", 2, 1, 1, 1, 0, (*Node).get},
	{"GETSET", 3, 1, 1, 1, update, (*Node).getSet},
	{"GETDEL", 2, 1, 1, 1, writes, nil},
	{"GETEX", -2, 1, 1, 1, writes, (*Node).getEX},
	{"MGET", -2, 1, -1, 1, 0, nil},
	{"MSET", -3, 1, -1, 2, update, (*Node).mset},
	{"MSETNX", -3, 1, -1, 2, update, (*Node).msetNX},
	{"APPEND", 3, 1, 1, 1, update, (*Node).appendTo},
	{"STRLEN", 2, 1, 1, 1, 0, nil},
	{"GETRANGE", 4, 1, 1, 1, 0, (*Node).getRange},
	{"SETRANGE", 4, 1, 1, 1, update, (*Node).setRange},
	{"GETBIT", 3, 1, 1, 1, 0, (*Node).getBit},
	{"SETBIT", 4, 1, 1, 1, update, (*Node).setBit},
	{"INCR", 2, 1, 1, 1, update, (*Node).incr},
	{"DECR", 2, 1, 1, 1, update, (*Node).decr},
	{"INCRBY", 3, 1, 1, 1, update, (*Node).incrBy},
	{"DECRBY", 3, 1, 1, 1, update, (*Node).decrBy},
	{"INCRBYFLOAT", 3, 1, 1, 1, update | slow, (*Node).incrByFloat},

	// Hashes, in which re-entrant locks keep their counts.
	{"HSET", -4, 1, 1, 1, update | overwrites, nil},
	{"HMSET", -4, 1, 1, 1, update | overwrites, nil},
	{"HSETNX", 4, 1, 1, 1, update, nil},
	{"HGET", 3, 1, 1, 1, 0, nil},
	{"HMGET", -3, 1, 1, 1, 0, nil},
	{"HGETALL", 2, 1, 1, 1, 0, nil},
	{"HDEL", -3, 1, 1, 1, writes, nil},
	{"HEXISTS", 3, 1, 1, 1, 0, nil},
	{"HLEN", 2, 1, 1, 1, 0, nil},
	{"HKEYS", 2, 1, 1, 1, 0, nil},
	{"HVALS", 2, 1, 1, 1, 0, nil},
	{"HSTRLEN", 3, 1, 1, 1, 0, nil},
	{"HINCRBY", 4, 1, 1, 1, update | overwrites, (*Node).hincrBy},
	{"HINCRBYFLOAT", 4, 1, 1, 1, update | overwrites | slow, (*Node).hincrByFloat},
	{"HSCAN", -3, 1, 1, 1, 0, (*Node).scanCollection},

	// Lists, sets and sorted sets, in which fair locks queue their waiters.
	{"LPUSH", -3, 1, 1, 1, update, nil},
	{"RPUSH", -3, 1, 1, 1, update, nil},
	{"LPUSHX", -3, 1, 1, 1, update, nil},
	{"RPUSHX", -3, 1, 1, 1, update, nil},
	{"LPOP", -2, 1, 1, 1, writes, (*Node).pop},
	{"RPOP", -2, 1, 1, 1, writes, (*Node).pop},
	{"LLEN", 2, 1, 1, 1, 0, nil},
	{"LRANGE", 4, 1, 1, 1, 0, (*Node).lrange},
	{"LINDEX", 3, 1, 1, 1, 0, (*Node).lindex},
	{"LSET", 4, 1, 1, 1, update | overwrites, (*Node).lset},
	{"LREM", 4, 1, 1, 1, writes, (*Node).lrem},
	{"LTRIM", 4, 1, 1, 1, writes | overwrites, (*Node).ltrim},
	{"SADD", -3, 1, 1, 1, update, nil},
	{"SREM", -3, 1, 1, 1, writes, nil},
	{"SISMEMBER", 3, 1, 1, 1, 0, nil},
	{"SMISMEMBER", -3, 1, 1, 1, 0, nil},
	{"SCARD", 2, 1, 1, 1, 0, nil},
	{"SMEMBERS", 2, 1, 1, 1, 0, nil},
	{"SSCAN", -3, 1, 1, 1, 0, (*Node).scanCollection},
	{"ZSCAN", -3, 1, 1, 1, 0, (*Node).scanCollection},
	{"ZADD", -4, 1, 1, 1, update, (*Node).zadd},
	{"ZREM", -3, 1, 1, 1, writes, nil},
	{"ZSCORE", 3, 1, 1, 1, 0, nil},
	{"ZCARD", 2, 1, 1, 1, 0, nil},
	{"ZCOUNT", 4, 1, 1, 1, 0, (*Node).byScore},
	{"ZRANK", 3, 1, 1, 1, 0, nil},
	{"ZRANGE", -4, 1, 1, 1, 0, (*Node).zrange},
	{"ZRANGEBYSCORE", -4, 1, 1, 1, 0, (*Node).byScore},
	{"ZREMRANGEBYSCORE", 4, 1, 1, 1, writes, (*Node).removeByScore},
	{"ZLEXCOUNT", 4, 1, 1, 1, 0, (*Node).zlexCount},
	{"ZRANGEBYLEX", -4, 1, 1, 1, 0, (*Node).zrangeByLex},
	{"ZREVRANGEBYLEX", -4, 1, 1, 1, 0, (*Node).zrangeByLex},
	{"ZREMRANGEBYLEX", 4, 1, 1, 1, writes, (*Node).zremRangeByLex},

	// Queues. The MPOP commands have no fixed key positions, so they are charged as a scan
	// of all keys.
	{"LINSERT", 5, 1, 1, 1, update, nil},
	{"LPOS", -3, 1, 1, 1, 0, nil},
	{"LMOVE", 5, 1, 2, 1, update, (*Node).move},
	{"RPOPLPUSH", 3, 1, 2, 1, update, (*Node).move},
	{"LMPOP", -4, 0, 0, 0, writes | scansKeys, (*Node).multiPop},
	{"ZMPOP", -4, 0, 0, 0, writes | scansKeys, (*Node).multiPop},
	{"ZPOPMIN", -2, 1, 1, 1, writes, (*Node).zpop},
	{"ZPOPMAX", -2, 1, 1, 1, writes, (*Node).zpop},
	{"ZINCRBY", 4, 1, 1, 1, update, (*Node).zincrBy},
	{"ZMSCORE", -3, 1, 1, 1, 0, nil},
	{"ZREVRANK", 3, 1, 1, 1, 0, nil},
	{"ZREVRANGE", -4, 1, 1, 1, 0, (*Node).lrange},
	{"ZREVRANGEBYSCORE", -4, 1, 1, 1, 0, (*Node).byScore},
	{"ZREMRANGEBYRANK", 4, 1, 1, 1, writes, (*Node).ltrim},
	{"BLPOP", -3, 1, -2, 1, writes | blocks | noScript, (*Node).blockingPop},
	{"BRPOP", -3, 1, -2, 1, writes | blocks | noScript, (*Node).blockingPop},
	{"BZPOPMIN", -3, 1, -2, 1, writes | blocks | noScript, (*Node).blockingPop},
	{"BZPOPMAX", -3, 1, -2, 1, writes | blocks | noScript, (*Node).blockingPop},
	{"BLMOVE", 6, 1, 2, 1, update | blocks | noScript, (*Node).blockingMove},
	{"BRPOPLPUSH", 4, 1, 2, 1, update | blocks | noScript, (*Node).blockingMove},
	{"BLMPOP", -5, 0, 0, 0, writes | scansKeys | blocks, (*Node).multiPop},
	{"BZMPOP", -5, 0, 0, 0, writes | scansKeys | blocks, (*Node).multiPop},

	// Streams.
	{"XADD", -5, 1, 1, 1, writes, (*Node).xadd},
	{"XDEL", -3, 1, 1, 1, writes, (*Node).xdel},
	{"XTRIM", -4, 1, 1, 1, writes, (*Node).xtrim},
	{"XLEN", 2, 1, 1, 1, 0, (*Node).xlen},
	{"XRANGE", -4, 1, 1, 1, 0, (*Node).xrange},
	{"XREVRANGE", -4, 1, 1, 1, 0, (*Node).xrange},
	{"XREAD", -4, 0, 0, 0, readsStreams, (*Node).xread},
	{"XREADGROUP", -7, 0, 0, 0, writes | readsStreams, (*Node).xread},
	{"XACK", -4, 1, 1, 1, writes, (*Node).xack},
	{"XPENDING", -3, 1, 1, 1, 0, (*Node).xpending},
	{"XCLAIM", -6, 1, 1, 1, writes, (*Node).xclaim},
	{"XAUTOCLAIM", -6, 1, 1, 1, writes, (*Node).xautoclaim},
	{"XGROUP", -2, 2, 2, 1, writes | hasSubcommands, nil},
	{"XINFO", -2, 2, 2, 1, hasSubcommands, nil},

	// Scripts.
	{"EVAL", -3, 0, 0, 0, noScript | evaluates, (*Node).eval},
	{"EVAL_RO", -3, 0, 0, 0, noScript | evaluates, (*Node).evalRO},
	{"EVALSHA", -3, 0, 0, 0, noScript | evaluates, (*Node).evalSHA},
	{"EVALSHA_RO", -3, 0, 0, 0, noScript | evaluates, (*Node).evalSHARO},
	{"SCRIPT", -2, 0, 0, 0, noScript, (*Node).script},
}

// subcommands have their own arities, which Redis checks before it queues or runs them.
var subcommands = [...]command{
	{"xgroup|create", -5, 2, 2, 1, writes, (*Node).xgroupCreate},
	{"xgroup|setid", -5, 2, 2, 1, writes, (*Node).xgroupSetID},
	{"xgroup|destroy", 4, 2, 2, 1, writes, (*Node).xgroupDestroy},
	{"xgroup|createconsumer", 5, 2, 2, 1, writes, (*Node).xgroupCreateConsumer},
	{"xgroup|delconsumer", 5, 2, 2, 1, writes, (*Node).xgroupDelConsumer},
	{"xinfo|stream", -3, 2, 2, 1, 0, (*Node).xinfoStream},
	{"xinfo|groups", 3, 2, 2, 1, 0, (*Node).xinfoGroups},
	{"xinfo|consumers", 4, 2, 2, 1, 0, (*Node).xinfoConsumers},
}
