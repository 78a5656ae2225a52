package jsruntime

import (
	"slices"
	"strings"

	"lockstep/server/internal/program/jsscan"
)

// nodeMembers lists the methods that globals have in Node.js and may lack here. Calling one must not
// be a TypeError, which the program could catch.
var nodeMembers = [][2]string{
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

func bufferAccessors() string {
	var names []string
	for _, number := range strings.Fields("Int UInt Uint Int16 UInt16 Uint16 Int32 UInt32 Uint32 BigInt64 BigUInt64 BigUint64 Float Double") {
		names = append(names, number+"LE", number+"BE")
	}
	names = append(names, "Int8", "UInt8", "Uint8")
	return "read" + strings.Join(names, " read") + " write" + strings.Join(names, " write")
}

// mentionedMembers returns the paths of the [nodeMembers] that code may use. Only those are defined,
// because every process would pay for the others.
//
// If there are stand-ins, the result also has Bun or Deno, for code that assumes that runtime.
func mentionedMembers(code string, standIns bool) (paths []string) {
	words, tested := make(map[string]bool), make(map[string]bool)
	var previous string
	for token := range jsscan.All(code) {
		if name, quoted := token.Literal(); quoted && slices.Contains(otherRuntimes, name) {
			tested[name] = true // as in "Bun" in globalThis
		} else if previous == "typeof" || previous == "." && slices.Contains(otherRuntimes, token.Text) {
			tested[token.Text] = true
		}
		previous = token.Text
		if text, ok := token.Literal(); ok {
			words[text] = true
		} else if token.Kind == jsscan.Name {
			words[token.Text] = true
		}
	}
	for _, name := range otherRuntimes {
		if standIns && words[name] && !tested[name] {
			paths = append(paths, name)
		}
	}
	for _, entry := range nodeMembers {
		owner := entry[0][strings.LastIndex(entry[0], ".")+1:]
		for _, name := range strings.Fields(entry[1]) {
			if words[name] && (owner == "prototype" || words[owner]) {
				paths = append(paths, entry[0]+"."+name)
			}
		}
	}
	return paths
}
