package jsruntime

import (
	"regexp"
	"strings"

	"lockstep/sim/trace"
)

var missingMethod = regexp.MustCompile(`Object has no member '(.*)'`)

// explain adds the likely fix to an uncaught error that is typical of code written for
// another version of a package.
func (p *process) explain(message string) string {
	var method, hint string
	if match := missingMethod.FindStringSubmatch(message); match != nil {
		method = match[1]
	}
	redlock := p.modules[redlockFile] != nil
	nodeRedis := p.modules["lib/redis.cjs"] != nil && p.modules["lib/ioredis.cjs"] == nil
	switch {
	case redlock && strings.HasSuffix(message, "is not a constructor"):
		hint = `in redlock 5, the class is require("redlock").default`
	case redlock && (method == "lock" || method == "unlock"):
		hint = "redlock 5 renamed lock() and unlock() to acquire() and release()"
	case redlock && nodeRedis && strings.HasPrefix(message, "ExecutionError"):
		hint = "redlock 5 needs ioredis clients, and this program uses node-redis"
	case p.modules[redlock4File] != nil && (method == "release" || method == "using"):
		hint = "the program also uses the API of redlock 4, which has lock() and unlock() instead"
	case p.modules[redlock4File] != nil && nodeRedis && method == "evalsha":
		hint = "redlock 4 needs ioredis clients or node-redis 3, and this program uses node-redis " + p.nodeRedisVersion()
	case nodeRedis && version3Method.MatchString(method):
		hint = "this is the API of node-redis 3; since version 4, node-redis needs connect() and uses promises and camel case, as in await client.setNX()"
	default:
		return missingMethod.ReplaceAllString(message, "$1 is not a function, or "+trace.NotSupported)
	}
	return strings.TrimSuffix(missingMethod.ReplaceAllString(message, "$1 is not a function"), ".") + "; " + hint
}

var (
	version3Method = regexp.MustCompile(`^(setnx|p?setex|getset|pexpire|pttl|evalsha)$`)
)

// nodeRedisVersion returns the major version of the node-redis with promises that the program loaded.
func (p *process) nodeRedisVersion() string {
	for _, major := range []string{"4", "6"} {
		if p.modules[clientFiles["redis@"+major]] != nil {
			return major
		}
	}
	return "5"
}
