package drivergen

import (
	"strings"

	"lockstep/server/javascript/outline"
	"lockstep/server/javascript/syntax"
	"lockstep/server/javascript/vocabulary"
)

var anyWord, lastWord = vocabulary.AnyWord, vocabulary.LastWord

// The names of functions, besides those in package vocabulary.
var (
	lockoutName   = anyWord(`account|user|login|out|ip|card|wallet`)
	plainName     = anyWord(`^(try |get |set )?lock$`)
	lockKeyName   = anyWord(`^(try )?lock keys?$`) // such a function either builds the name of a key or locks it
	semaphoreName = anyWord(`semaphores?|permits|max concurren\w+`)
	stopName      = anyWord(`stop|cancel|clear`)
	initName      = anyWord(`^(on module init|on application bootstrap|(init|initiali[sz]e|connect|setup)( (to )?(redis|client|locks?|redlock|scripts?)\w*)*|load (lua )?scripts)$`)
	shutdownName  = anyWord(`destroy|shutdown|close|quit|disconnect|cleanup`)
	queryName     = anyWord(`^(is|has|check|on|list|count|wait( for)?(?: \w+)* (release|unlock)\w*)|info|status|test|demo|example|main|simulate|stats|metrics|health|(lock|get) (key|ttl|owner|holder|value)s?$|upgrade|downgrade`)
	forceName     = anyWord(`force\w*|all|admin|expired|stale|steal|break`)

	readerName = anyWord(`read(er|ing)?|shared|rlock|r lock`)
	writerName = anyWord(`writ(e|er|ing)|exclusive|wlock|w lock`)
)

// namesAcquire reports whether a function is called acquire(), tryLock() or the like.
func namesAcquire(name string) bool {
	return vocabulary.Acquire.Matches(name) || plainName.Matches(name)
}

// namesStorage reports whether a function is called cacheSet(), extendSession() or the like.
func namesStorage(name string) bool {
	return vocabulary.Storage.Matches(name) && !vocabulary.Lock.Matches(name)
}

// isHousekeeping reports whether a function starts up, shuts down, or is meant for an operator.
func isHousekeeping(name string) bool {
	return initName.Matches(name) || shutdownName.Matches(name) || forceName.Matches(name)
}

// isCommand reports whether a method is one by which a Redis client can be recognized.
func isCommand(method string) bool {
	command := vocabulary.Command(method)
	return (command.Writes() || command.Has(vocabulary.Carrier|vocabulary.Collection)) && !strings.HasSuffix(method, "Async")
}

// baseName returns the name of a value as the user wrote it.
func baseName(v *outline.Value) string { return syntax.WrittenName(v.Name) }

// lastName returns the part of a path after its last dot: "release" for "this.lock.release".
func lastName(path string) string { return path[strings.LastIndex(path, ".")+1:] }
