package jsruntime

import (
	"slices"
	"strings"

	"lockstep/server/javascript/jsscan"
)

// nodeMembers lists the methods that globals have in Node.js and may lack here. Calling one must not
// be a TypeError, which the program could catch.
var nodeMembers = []struct {
	owner   string
	methods string // separated by spaces
}{
	{"Array", "fromAsync"},
	{"ArrayBuffer.prototype", "resize transfer transferToFixedLength"},
	{"AbortSignal.prototype", "dispatchEvent"},
	{"Buffer", "allocUnsafeSlow compare copyBytesFrom isEncoding"},
	{"Buffer.prototype", "compare copy inspect swap16 swap32 swap64 " + bufferAccessors()},
	{"Map", "groupBy"},
	{"Object", "groupBy"},
	{"Promise", "try withResolvers"},
	{"Set.prototype", "difference intersection isDisjointFrom isSubsetOf isSupersetOf symmetricDifference union"},
	{"TextEncoder.prototype", "encodeInto"},
	{"URL", "createObjectURL parse revokeObjectURL"},
	{"console", "Console clear context count countReset createTask dirxml groupCollapsed profile profileEnd timeLog timeStamp"},
	{"performance", "addEventListener clearMarks clearMeasures clearResourceTimings dispatchEvent eventLoopUtilization getEntries getEntriesByName " +
		"getEntriesByType mark markResourceTiming measure removeEventListener setResourceTimingBufferSize timerify toJSON"},
	{"process", "availableMemory binding constrainedMemory dlopen getActiveResourcesInfo getBuiltinModule getMaxListeners getegid geteuid getgid getgroups " +
		"getuid hasUncaughtExceptionCaptureCallback initgroups loadEnvFile openStdin rawListeners reallyExit resourceUsage setSourceMapsEnabled " +
		"setUncaughtExceptionCaptureCallback setegid seteuid setgid setgroups setuid umask"},
	{"process.stderr", streamMethods},
	{"process.stdout", streamMethods},
}

// otherRuntimes are the exports of lib/other_runtimes.cjs.
var otherRuntimes = []string{"Bun", "Deno"}

const streamMethods = "addListener cork destroy emit end off on once pipe removeListener setDefaultEncoding uncork"

// bufferAccessors returns the names of the methods such as readInt16LE, separated by spaces.
func bufferAccessors() string {
	const numbers = "Int UInt Uint Int16 UInt16 Uint16 Int32 UInt32 Uint32 BigInt64 BigUInt64 BigUint64 Float Double"
	var names []string
	for number := range strings.FieldsSeq(numbers) {
		names = append(names, number+"LE", number+"BE")
	}
	names = append(names, "Int8", "UInt8", "Uint8")
	return "read" + strings.Join(names, " read") + " write" + strings.Join(names, " write")
}

// mentionedMembers returns the paths of the [nodeMembers] that code may use, such as "Object.groupBy".
// Only those are defined, because every process would pay for the others.
//
// If there are stand-ins, the result also has Bun or Deno, for code that assumes that runtime.
func mentionedMembers(code string, standIns bool) (paths []string) {
	words, tested := scanWords(code)
	for _, name := range otherRuntimes {
		if standIns && words[name] && !tested[name] {
			paths = append(paths, name)
		}
	}

	for _, entry := range nodeMembers {
		last := entry.owner[strings.LastIndex(entry.owner, ".")+1:]
		if last != "prototype" && !words[last] {
			continue
		}
		for method := range strings.FieldsSeq(entry.methods) {
			if words[method] {
				paths = append(paths, entry.owner+"."+method)
			}
		}
	}
	return paths
}

// scanWords returns the names and strings in code. tested holds those whose existence the code may
// test, as in typeof Bun, globalThis.Bun or "Bun" in globalThis.
func scanWords(code string) (words, tested map[string]bool) {
	words = make(map[string]bool)
	tested = make(map[string]bool)
	var previous string
	for token := range jsscan.All(code) {
		text, isLiteral := token.Literal()
		if isLiteral {
			words[text] = true
		} else if token.Kind == jsscan.Name {
			words[token.Text] = true
		}

		if isLiteral && slices.Contains(otherRuntimes, text) {
			tested[text] = true
		} else if previous == "typeof" || previous == "." && slices.Contains(otherRuntimes, token.Text) {
			tested[token.Text] = true
		}
		previous = token.Text
	}
	return words, tested
}
