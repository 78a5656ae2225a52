package run

import "strings"

// readCommands are the Redis commands that only inspect a node.
const readCommands = " PING ECHO TIME DBSIZE ROLE INFO PUBSUB EXISTS TYPE KEYS SCAN TTL PTTL EXPIRETIME PEXPIRETIME" +
	" GET MGET STRLEN GETRANGE GETBIT HGET HMGET HGETALL HEXISTS HLEN HKEYS HVALS HSTRLEN HSCAN LLEN LRANGE LINDEX LPOS" +
	" SISMEMBER SMISMEMBER SCARD SMEMBERS SSCAN ZSCAN ZSCORE ZMSCORE ZCARD ZCOUNT ZRANK ZREVRANK ZRANGE ZREVRANGE" +
	" ZLEXCOUNT ZRANGEBYLEX ZREVRANGEBYLEX ZRANGEBYSCORE ZREVRANGEBYSCORE XLEN XRANGE XREVRANGE XREAD XPENDING XINFO EVAL_RO EVALSHA_RO "

// ReadOnly reports whether the action is a console command that changes nothing:
// a read, an unknown command or one with the wrong number of arguments.
func (a *Action) ReadOnly() bool {
	if a.Verb != Command || len(a.Args) == 0 {
		return false
	}
	name := []byte(a.Args[0])
	for i, c := range name {
		if 'a' <= c && c <= 'z' {
			name[i] -= 'a' - 'A'
		} else if c == ' ' {
			return false
		}
	}
	return strings.Contains(readCommands, " "+string(name)+" ") || !isValidCommand(string(name), len(a.Args))
}

// Interventions returns the number of actions that count toward a challenge's limit:
// all but the read-only ones.
func (r *Run) Interventions() (n int) {
	for i := range r.Actions {
		if !r.Actions[i].ReadOnly() {
			n++
		}
	}
	return n
}
