package jsruntime

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/grafana/sobek"

	"lockstep/sim/trace"
)

var missingMethod = regexp.MustCompile(`Object has no member '(.*)'`)

// explain adds the likely fix to an uncaught error that is typical of code written for
// another version of a package.
func (p *process) explain(message string) string {
	hint := p.versionHint(message)
	if hint == "" {
		return missingMethod.ReplaceAllString(message, "$1 is not a function, or "+trace.NotSupported)
	}
	message = missingMethod.ReplaceAllString(message, "$1 is not a function")
	return strings.TrimSuffix(message, ".") + "; " + hint
}

// versionHint returns the fix for an error, given the packages that the program has loaded, or "".
func (p *process) versionHint(message string) string {
	var method string
	if match := missingMethod.FindStringSubmatch(message); match != nil {
		method = match[1]
	}
	redlock5 := p.modules[redlockFile] != nil
	redlock4 := p.modules[redlock4File] != nil
	nodeRedis := p.modules["lib/redis.cjs"] != nil && p.modules["lib/ioredis.cjs"] == nil

	switch {
	case redlock5 && strings.HasSuffix(message, "is not a constructor"):
		return `in redlock 5, the class is require("redlock").default`
	case redlock5 && (method == "lock" || method == "unlock"):
		return "redlock 5 renamed lock() and unlock() to acquire() and release()"
	case redlock5 && nodeRedis && strings.HasPrefix(message, "ExecutionError"):
		return "redlock 5 needs ioredis clients, and this program uses node-redis"
	case redlock4 && (method == "release" || method == "using"):
		return "the program also uses the API of redlock 4, which has lock() and unlock() instead"
	case redlock4 && nodeRedis && method == "evalsha":
		return "redlock 4 needs ioredis clients or node-redis 3, and this program uses node-redis " + p.nodeRedisVersion()
	case nodeRedis && version3Method.MatchString(method):
		return "this is the API of node-redis 3; since version 4, node-redis needs connect() and uses promises and camel case, as in await client.setNX()"
	}
	return ""
}

// version3Method matches methods that node-redis 4 renamed to camel case.
var version3Method = regexp.MustCompile(`^(setnx|p?setex|getset|pexpire|pttl|evalsha)$`)

// nodeRedisVersion returns the major version of the node-redis with promises that the program loaded.
func (p *process) nodeRedisVersion() string {
	for _, major := range []string{"4", "6"} {
		if p.modules[clientFiles["redis@"+major]] != nil {
			return major
		}
	}
	return "5"
}

// versionedClients lists the client packages with several versions, by how the names of their files start.
var versionedClients = []struct{ name, files string }{
	{"redis", "lib/redis"},
	{"@redis/client", "lib/redis"},
	{"ioredis", "lib/ioredis"},
}

// assumedVersionHint returns the words to append to a TypeError from inside a Redis client whose version
// was assumed, or "". The client's other versions may accept the same call.
func (p *process) assumedVersionHint(thrown sobek.Value) string {
	object, ok := thrown.(*sobek.Object)
	if !ok || object.ClassName() != "Error" || object.Get("stack") == nil {
		return ""
	}
	stack := object.Get("stack").String()
	innermost := frameText.FindStringSubmatch(stack)
	if innermost == nil || !strings.HasPrefix(stack, "TypeError") {
		return ""
	}

	for _, c := range versionedClients {
		client, _ := p.code.project.Client(c.name)
		imported := p.views[viewKey{c.name, false}] != nil || p.views[viewKey{c.name, true}] != nil
		if imported && client.Assumed && strings.HasPrefix(innermost[1], c.files) {
			next := client
			next.Major++
			return fmt.Sprintf(" (Lockstep assumed %s; for another version, import %q, or pass --client %s on the command line)",
				client.Title(), next, next)
		}
	}
	return ""
}
