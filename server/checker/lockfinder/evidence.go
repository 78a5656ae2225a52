package lockfinder

import (
	"regexp"
	"slices"
	"strings"

	"lockstep/server/javascript/jsscan"
	"lockstep/server/javascript/vocabulary"
)

// A pattern is a regular expression for normalized code. Every match contains one of its
// lower-case hints, so the expression, which is far slower, runs only around those.
type pattern struct {
	expression *regexp.Regexp
	hints      []string
}

func newPattern(expression string, hints ...string) pattern {
	return pattern{regexp.MustCompile(expression), hints}
}

func (p pattern) mayMatch(lower string) bool {
	return slices.ContainsFunc(p.hints, func(hint string) bool { return strings.Contains(lower, hint) })
}

// ends returns the offset after each match. lower is the text in lower case.
func (p pattern) ends(text, lower string) (offsets []int) {
	const before, after = 64, 96 // how far a match may extend from the start of its hint

	hints := p.hintOffsets(lower)
	for len(hints) > 0 {
		// Windows that overlap are searched as one.
		start, end := max(hints[0]-before, 0), hints[0]+after
		for len(hints) > 0 && hints[0]-before <= end {
			end = hints[0] + after
			hints = hints[1:]
		}

		for _, match := range p.expression.FindAllStringIndex(text[start:min(end, len(text))], -1) {
			offsets = append(offsets, start+match[1])
		}
	}
	return offsets
}

// hintOffsets returns the offsets at which hints start, in order.
func (p pattern) hintOffsets(lower string) (offsets []int) {
	for _, hint := range p.hints {
		for at := 0; ; at++ {
			i := strings.Index(lower[at:], hint)
			if i < 0 {
				break
			}
			at += i
			offsets = append(offsets, at)
		}
	}
	slices.Sort(offsets)
	return offsets
}

var (
	// conditionalWrite matches "NX", { nx: true }, setnx and setIfAbsent.
	conditionalWrite = newPattern("(?i)[\"'`]f?nx\\\\?[\"'`]|[{,]\\s*nx\\s*[:,}]|\\bh?setnx|\\.setIf(Not|Absent)", "nx", ".setif")
	// scriptedDeletion matches redis.call("del", ...) in a Lua script.
	scriptedDeletion = newPattern(`(?i)(redis|server)\.p?call\(\s*\\?["']del\b`,
		"redis.call(", "redis.pcall(", "server.call(", "server.pcall(")
	// redisName matches a name for a Redis client, or a command that few other APIs have.
	redisName = newPattern(`(?i)redis|valkey|\bkv\b|cache(service|manager|client)|\.(multi|p?setex|pexpire)\(`,
		".multi(", "setex(", ".pexpire(", "redis", "valkey", "kv", "cacheservice", "cachemanager", "cacheclient")

	plainWrite = newPattern(`(?i)\.(p?setex|set|getset|incr|eval|evalsha|zadd|sadd|hset|defineCommand|sendCommand)(Async)?\(`,
		".set(", ".setasync", "setex", ".getset", ".hset", ".incr", ".eval", ".zadd", ".sadd", "command(", "commandasync")
	deletion = newPattern(`(?i)\.(del|delete|unlink|decr|eval|evalsha|zrem|srem|hdel|getdel|defineCommand)(Async)?\(|\.p?expire(Async)?\([^,()]+,-?[01]\b|\(\[?["'](h?del|delex|unlink)["']`,
		".del", "del\"", "del'", "delex", ".hdel", ".getdel", "unlink", ".decr", ".eval", ".zrem", ".srem", ".definecommand", "expire(", "expireasync")

	// awaitedWrite tells a store behind an interface from a Map.
	awaitedWrite = newPattern(`await [\w$.#]+\.(set|incr)\w*\(`, ".set", ".incr")
	// scriptCall also matches a script that has been defined as a command of the client.
	scriptCall = newPattern(`(?i)lua\(|\.eval(sha)?\(|(client|redis)\.(take|acquire|try)\w*lock\(`,
		"lua(", ".eval", "client.take", "client.acquire", "client.try", "redis.take", "redis.acquire", "redis.try")

	// awaitedRead matches the first step of a lock that tests its key and then sets it, on any client.
	awaitedRead = regexp.MustCompile(`await [\w$.#]+\.(get|exists)(Async)?\(`)
	// redisWrite matches a write through a client that is named after Redis.
	redisWrite = regexp.MustCompile(`(?i)(redis|valkey)\w*\.p?set`)

	// releaseStep matches the signs that code holds something for a time, and then gives it up.
	releaseStep = regexp.MustCompile(`(?i)acquire|release|\bfinally\b|onFinished|\.(on|once)\(["'](finish|close)["']`)

	// These match specifiers.
	knownLibrary = regexp.MustCompile(`^(redlock(-universal)?|redis-(semaphore|lock)|(node|simple)-redis-(warlock|mutex)|@(sesamecare-oss/redlock|upstash/lock|microfleet/ioredis-lock)|ioredis-lock)$`)
	otherLibrary = regexp.MustCompile(`^((@[\w.-]+/)?[\w.-]*(redlock|redfour)[\w.-]*|(@?[\w.-]*redis[\w.-]*[/.-]|@[\w.-]+/[\w.-]*redis[\w.-]*-)(lock|locks|mutex|semaphore|leader))$`)
)

// libraryHints are parts of the names of lock packages, and of setIfAbsent.
var libraryHints = []string{"redlock", "redfour", "upstash/lock", ".setif"}

// mayDefineLock is a quick test of a file's text, which saves parsing most files.
func mayDefineLock(fileName, text, lower string, hasLockNames bool) bool {
	for word := range wordsWith(text, lower, "nx") {
		word = strings.ToLower(word)
		if word == "nx" || word == "fnx" || strings.Contains(word, "setnx") {
			return true
		}
	}
	if namesLock(fileName) {
		return true
	}
	if !hasLockNames {
		return false
	}

	inText := func(hint string) bool { return strings.Contains(lower, hint) }
	return redisName.mayMatch(lower) || scriptCall.mayMatch(lower) || slices.ContainsFunc(libraryHints, inText)
}

// weigh says how certain it is that code acquires a lock itself, and returns the tokens at which it
// may do so. SET NX alone is not enough, because caches and idempotency keys use it too. Nor is a
// name, because accounts are locked too. A large file may have both by chance, so they must meet in
// one function.
func weigh(fileName string, c *code) (Evidence, []int) {
	lower := lowerASCII(c.text)
	isLockFile := namesLock(fileName)
	evidence, acquires := weighCommands(c, lower, isLockFile)

	// A function such as acquireJobLock() may run a script whose text is elsewhere.
	for _, i := range c.find(scriptCall, lower) {
		if name := c.outermostFunction(i).name; isSpecific(name) && namesWrapper(name) {
			evidence = max(evidence, Suspected)
			acquires = append(acquires, i)
		}
	}

	// A lock's file may write to a store without naming Redis.
	if isLockFile && evidence < Named && releaseStep.MatchString(c.text) {
		writes := c.find(awaitedWrite, lower)
		if anyDeclaration(c.reaching(writes), func(d *declaration) bool { return namesAcquire(d.name) }) {
			return Named, append(acquires, writes...)
		}
	}
	return evidence, acquires
}

// weighCommands is the part of weigh that looks at Redis commands. It tries the strongest evidence first.
// isLockFile says that the file's name has a word for a lock.
func weighCommands(c *code, lower string, isLockFile bool) (Evidence, []int) {
	conditional := c.find(conditionalWrite, lower)
	if conditional != nil {
		if isLockFile {
			return Definition, append(conditional, c.find(plainWrite, lower)...)
		}
		speaksOfLock := c.anyFunction(conditional, c.namesLock) || anyDeclaration(c.reaching(conditional), isNamedLock)
		if speaksOfLock || c.find(scriptedDeletion, lower) != nil {
			return Definition, conditional
		}
	}
	if isLockFile && strings.Contains(lower, ".lua") {
		return Named, c.allCalls()
	}

	// The weaker kinds of evidence need a write and a deletion.
	usesRedis := strings.Contains(lower, "redis") || c.find(redisName, lower) != nil
	if conditional == nil && !usesRedis {
		return none, nil
	}
	deletions := c.find(deletion, lower)
	if deletions == nil {
		return none, nil
	}
	writes := c.find(plainWrite, lower)
	if isLockFile && writes != nil && usesRedis {
		return Named, writes
	}

	deleters := c.reaching(deletions)
	if conditional != nil && c.releasesConditionalWrite(conditional, deleters) {
		return Suspected, conditional
	}
	if c.locksWithPlainWrite(writes, deleters) {
		return Suspected, writes
	}
	return none, nil
}

// releases reports whether a declaration may delete a key, and has the signs of a release. deleters
// holds the declarations that reach a deletion.
func (c *code) releases(d *declaration, deleters map[*declaration]bool) bool {
	return (d == c.file || deleters[d]) && releaseStep.MatchString(c.textOf(d))
}

// releasesConditionalWrite reports whether the key of one of the conditional writes seems to be released:
// in the same function, in a function such as release(), or in one that reaches both commands.
func (c *code) releasesConditionalWrite(writes []int, deleters map[*declaration]bool) bool {
	releases := func(d *declaration) bool { return c.releases(d, deleters) }
	isNamedRelease := func(d *declaration) bool { return d.kind == functionKind && releaseStep.MatchString(d.name) }
	doesBoth := func(d *declaration) bool {
		return d.kind == functionKind && deleters[d] && (releases(d) || c.namesLock(d))
	}
	return c.anyFunction(writes, releases) ||
		anyDeclaration(deleters, isNamedRelease) ||
		anyDeclaration(c.reaching(writes), doesBoth)
}

// locksWithPlainWrite reports whether one of the writes seems to acquire a lock: its function speaks of
// a lock and releases it, or has a name such as acquireLock() in a file with the signs of a release. A
// pool of connections has a bare acquire() too, so that function must also test a key or name Redis.
func (c *code) locksWithPlainWrite(writes []int, deleters map[*declaration]bool) bool {
	if c.anyFunction(writes, func(d *declaration) bool { return c.namesLock(d) && c.releases(d, deleters) }) {
		return true
	}
	isNamedAcquire := func(d *declaration) bool {
		if !namesAcquire(d.name) {
			return false
		}
		text := c.textOf(d)
		return namesLock(d.name) || awaitedRead.MatchString(text) || redisWrite.MatchString(text)
	}
	return c.anyFunction(writes, isNamedAcquire) && releaseStep.MatchString(c.text)
}

// namesLock reports whether a word for a lock appears anywhere in a declaration.
func (c *code) namesLock(d *declaration) bool { return namesLock(c.textOf(d)) }

func isNamedLock(d *declaration) bool {
	return namesAcquire(d.name) || d.kind == classKind && namesLock(d.name)
}

// anyFunction reports whether a function around one of the tokens passes a test.
func (c *code) anyFunction(tokens []int, test func(*declaration) bool) bool {
	functions := make(map[*declaration]bool)
	for _, i := range tokens {
		functions[c.outermostFunction(i)] = true
	}
	return anyDeclaration(functions, test)
}

func anyDeclaration(set map[*declaration]bool, test func(*declaration) bool) bool {
	for d := range set {
		if test(d) {
			return true
		}
	}
	return false
}

func (c *code) allCalls() (calls []int) {
	for i := range c.tokens {
		if c.isCall(i) {
			calls = append(calls, i)
		}
	}
	return calls
}

// weighLibraries is like weigh, for the lock packages that code imports. A file that only sets up an
// unknown package has nothing to check, but other files may use what it creates.
func weighLibraries(c *code) (evidence Evidence, uses []int) {
	isLibrary := make(map[string]bool) // by imported name
	for name, specifier := range c.imports {
		if knownLibrary.MatchString(specifier) {
			evidence = Definition
			isLibrary[name] = true
		} else if otherLibrary.MatchString(specifier) {
			isLibrary[name] = true
		}
	}

	for i, token := range c.tokens {
		switch {
		case c.constructsRedlock(i):
			evidence = Definition
			uses = append(uses, i)
		case isLibrary[token.Text] || namesRedlock(token):
			uses = append(uses, i)
			if c.tokens.Match(i-1, "extends") {
				evidence = max(evidence, Caller)
			}
		}
	}
	if uses == nil {
		return evidence, nil
	}

	for i, token := range c.tokens {
		if c.isCall(i) && namesAcquire(token.Text) {
			uses = append(uses, i)
			if !c.onlyBuilds(i) {
				evidence = max(evidence, Caller)
			}
		}
	}
	return evidence, uses
}

// constructsRedlock recognizes the last token of new Redlock and of new library.Redlock.
func (c *code) constructsRedlock(i int) bool {
	t := c.tokens
	return t[i].Text == "Redlock" && (t.Match(i-1, "new") || (t.IsMember(i) && t.Match(i-3, "new")))
}

// namesRedlock recognizes an identifier such as redlockClient.
func namesRedlock(token jsscan.Token) bool {
	mayMatch := token.Kind == jsscan.Name && strings.Contains(token.Text, "edlock") // saves splitting most names
	return mayMatch && slices.Contains(vocabulary.Words(token.Text), "redlock")
}

// onlyBuilds reports whether the call at i creates a lock for later use, as in
// export const locks = createLocks(redis).
func (c *code) onlyBuilds(i int) bool {
	if namesSetUp(c.tokens[i].Text) {
		return true
	}

	d := c.within[i]
	isField := d.kind == propertyKind && d.parent.name == "constructor"
	isItsValue := i == d.first+2 // after the name and =
	return (d.kind == variableKind || isField) && isItsValue && !strings.Contains(c.textOf(d), "await")
}
