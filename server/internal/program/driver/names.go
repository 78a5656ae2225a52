package driver

import (
	"regexp"
	"strings"

	lru "github.com/hashicorp/golang-lru/v2"

	"lockstep/server/internal/program/jsscan"
)

// words is like [jsscan.Words], but also accepts an index.
func words(name string) string {
	if name != "" && strings.Trim(name, "0123456789") == "" {
		return "element" // of a tuple
	}
	return jsscan.Words(name)
}

// pattern matches names by their words.
type pattern struct{ *regexp.Regexp }

func anyWord(alternatives string) pattern {
	return pattern{regexp.MustCompile(`\b(` + alternatives + `)\b`)}
}

func lastWord(alternatives string) pattern {
	return pattern{regexp.MustCompile(`\b(` + alternatives + `)$`)}
}

type nameMatch struct {
	pattern
	name string
}

// nameMatches saves time in a large class, whose every name is tested again for each candidate driver.
var nameMatches, _ = lru.New[nameMatch, bool](1 << 15) // fails only for a size below 1

const maxCachedName = 80

func (p pattern) matches(name string) bool {
	matches, ok := nameMatches.Get(nameMatch{p, name})
	if !ok {
		if matches = p.MatchString(words(name)); len(name) <= maxCachedName {
			nameMatches.Add(nameMatch{p, strings.Clone(name)}, matches)
		}
	}
	return matches
}

var identifier = regexp.MustCompile(`^[\pL_$][\pL\d_$]*$`)

// The names of functions.
var (
	lockName = anyWord(`(r|w|d|rw|red|redis|try|with|get|set|spin|read|write)?lock(ed|er|ing|s)?|mutex|lease|exclusive(ly)?|synchroni[sz]ed?|using|critical|guard(ed)?|` +
		`permits?|semaphore|leader(ship)?|once`)
	acquireName   = anyWord(`ac?c?quire\w*|obtain|claim`)
	lockoutName   = anyWord(`account|user|login|out|ip|card|wallet`)
	plainName     = anyWord(`^(try |get |set )?lock$`)
	lockKeyName   = anyWord(`^(try )?lock keys?$`) // such a function either builds the name of a key or locks it
	semaphoreName = anyWord(`semaphores?|permits|max concurren\w+`)
	releaseName   = anyWord(`release\w*|un ?lock\w*|free|relinquish|resign|dispose|^leave$|(del|delete|remove|clear|drop) (\w+ )?(lock|lease|mutex)`)
	renewName     = anyWord(`watch ?dog|renew\w*|heart ?beat|extend\w*|extension|refresh\w*|prolong\w*|keep ?alive`)
	stopName      = anyWord(`stop|cancel|clear`)
	initName      = anyWord(`^(on module init|on application bootstrap|(init|initiali[sz]e|connect|setup)( (to )?(redis|client|locks?|redlock|scripts?)\w*)*|load (lua )?scripts)$`)
	shutdownName  = anyWord(`destroy|shutdown|close|quit|disconnect|cleanup`)
	queryName     = anyWord(`^(is|has|check|on|list|count|wait( for)?(?: \w+)* (release|unlock)\w*)|info|status|test|demo|example|main|simulate|stats|metrics|health|(lock|get) (key|ttl|owner|holder|value)s?$|upgrade|downgrade`)
	forceName     = anyWord(`force\w*|all|admin|expired|stale|steal|break`)
	// A function with such a name stores data, or wraps one Redis command. SET NX alone does not make it a lock.
	storageName = anyWord(`^(set\w*|get|getset|put|add|save|store|write|cache|remember|mark|record|track|del|delete|remove|clear|flush\w*|unlink|invalidate|evict|` +
		`reset|p?expire|incr\w*|decr\w*|[hzslrmp] ?(set\w*|add|rem|del|push|pop|incr\w*)|eval\w*|exec\w*|run script|publish|multi|pipeline|call|send|enqueue|dequeue)|` +
		`cache[ds]?|rate limit\w*|throttle\w*|cooldown|idempoten\w+|dedup\w*|session|otp|nonce`)

	readerName = anyWord(`read(er|ing)?|shared|rlock|r lock`)
	writerName = anyWord(`writ(e|er|ing)|exclusive|wlock|w lock`)
)
