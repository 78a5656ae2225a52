package lockfinder

import (
	"regexp"
	"slices"
	"strings"
)

// A pattern is a regular expression for normalized code. Every match contains one of its
// lower-case hints, and looking for those is much faster than running the expression.
type pattern struct {
	expression *regexp.Regexp
	hints      []string
}

func newPattern(expression string, hints ...string) pattern {
	return pattern{regexp.MustCompile(expression), hints}
}

var (
	conditionalWrite = newPattern("(?i)[\"'`]f?nx\\\\?[\"'`]|[{,]\\s*nx\\s*[:,}]|\\bh?setnx|\\.setIf(Not|Absent)", "nx", ".setif")
	lockLibrary      = newPattern(`new ([\w$]+\.)*Redlock\b|["'](redlock(-universal)?|redis-(semaphore|lock)|(node|simple)-redis-(warlock|mutex)|@(sesamecare-oss/redlock|upstash/lock|microfleet/ioredis-lock)|ioredis-lock)["']`, "redlock", "redis-", "upstash/lock")
	otherLibrary     = newPattern(`(?:from|require\()["'](@[\w.-]+/)?[\w.-]*redlock[\w.-]*["']|(?:from|require\()["'](@?[\w.-]*redis[\w.-]*[/.-]|@[\w.-]+/[\w.-]*redis[\w.-]*-)(lock|locks|mutex)["']`, "redlock", "redis")
	scriptedDeletion = newPattern(`(?i)redis\.p?call\(\s*\\?["']del\b`, "call(")
	redisName        = newPattern(`(?i)redis|valkey|\bkv\b|cache(service|manager|client)`, "redis", "valkey", "kv", "cache")

	plainWrite  = regexp.MustCompile(`(?i)\.(p?setex|set|getset|incr|eval|evalsha|zadd|sadd|hset|defineCommand|sendCommand)(Async)?\(`)
	deletion    = regexp.MustCompile(`(?i)\.(del|delete|unlink|decr|eval|evalsha|zrem|srem|hdel|getdel|defineCommand)(Async)?\(|\.p?expire(Async)?\([^,()]+,-?[01]\b|\(\[?["'](h?del|delex|unlink)["']`)
	releaseStep = regexp.MustCompile(`(?i)acquire|release|\bfinally\b|onFinished|\.(on|once)\(["'](finish|close)["']`)
)

// weigh says how certain it is that code acquires a lock itself. SET NX alone is not enough,
// because caches and idempotency keys use it too. Nor is a name, because accounts are locked too.
func weigh(fileName, code string) Evidence {
	lower := lowerASCII(code)
	mentions := func(word string) bool { return strings.Contains(lower, word) }
	has := func(p pattern) bool { return slices.ContainsFunc(p.hints, mentions) && p.expression.MatchString(code) }
	conditional, named := has(conditionalWrite), namesLock(code)
	switch {
	case has(lockLibrary), conditional && (named || has(scriptedDeletion)):
		return Definition
	case has(otherLibrary):
		return Caller
	case namesLock(fileName) && mentions(".lua"):
		return Named
	case !conditional && !has(redisName), !deletion.MatchString(code):
		return none
	case namesLock(fileName) && plainWrite.MatchString(code) && has(redisName):
		return Named
	case (conditional || named && plainWrite.MatchString(code)) && releaseStep.MatchString(code):
		return Suspected
	}
	return none
}
