package redis

import (
	"maps"
	"slices"
	"strings"

	"lockstep/sim/redis/resp"
)

// A valid Redis command that the node does not support gets an error that says so. It must
// never look like a mistake in the command, and package refusal must recognize it.

// refusals lists the unsupported commands under their reason.
var refusals = map[string][]string{
	"AOF files and monitoring are not simulated": {
		"WAITAOF", "MONITOR",
	},
	"its reply is random, and runs must be repeatable": {
		"RANDOMKEY", "SRANDMEMBER", "SPOP", "HRANDFIELD", "ZRANDMEMBER",
	},
	"authentication, RESP3 and sharded channels are not simulated": {
		"AUTH", "HELLO",
		"SSUBSCRIBE", "SUNSUBSCRIBE", "SPUBLISH",
	},
	"Redis functions are not simulated; use EVAL": {
		"FUNCTION", "FCALL", "FCALL_RO",
	},
	"server administration is not simulated": {
		"CONFIG", "COMMAND", "DEBUG", "SHUTDOWN", "SAVE", "BGSAVE", "BGREWRITEAOF", "LASTSAVE", "ACL", "MODULE", "MEMORY", "OBJECT",
		"LATENCY", "SLOWLOG", "LOLWUT", "FAILOVER", "PSYNC", "SYNC", "REPLCONF",
		"MIGRATE", "DUMP", "RESTORE",
		"RESTORE-ASKING", "PFDEBUG", "PFSELFTEST",
	},
	"only commands that locks commonly use are supported": {
		"SUBSTR", "LCS", "BITCOUNT", "BITFIELD", "BITFIELD_RO", "BITOP", "BITPOS",
		"SORT", "SORT_RO",
		"SDIFF", "SDIFFSTORE", "SINTER", "SINTERCARD", "SINTERSTORE", "SMOVE", "SUNION", "SUNIONSTORE",
		"ZDIFF", "ZDIFFSTORE", "ZINTER", "ZINTERCARD", "ZINTERSTORE", "ZRANGESTORE", "ZUNION", "ZUNIONSTORE",
		"GEOADD", "GEODIST", "GEOHASH", "GEOPOS", "GEORADIUS", "GEOSEARCH", "GEOSEARCHSTORE", "PFADD", "PFCOUNT", "PFMERGE",
		"GEORADIUS_RO", "GEORADIUSBYMEMBER", "GEORADIUSBYMEMBER_RO",
		"XSETID",
	},
	"Lockstep does not support this command of a Redis newer than 7.0": {
		"HEXPIRE", "HPEXPIRE", "HEXPIREAT", "HPEXPIREAT", "HEXPIRETIME", "HPEXPIRETIME", "HTTL", "HPTTL", "HPERSIST",
		"HGETDEL", "HGETEX", "HSETEX", "MSETEX", "DIGEST", "XACKDEL", "XDELEX",
	},
}

// refused maps an unsupported command to its reason.
var refused = func() map[string]string {
	reasons := map[string]string{}
	for _, reason := range slices.Sorted(maps.Keys(refusals)) {
		for _, name := range refusals[reason] {
			reasons[name] = reason
		}
	}
	return reasons
}()

// unsupportedSubcommands is keyed by command. CLIENT SETINFO is absent because clients send
// it automatically, and expect Redis 7.0's own error.
var unsupportedSubcommands = map[string][]string{
	"client": {"caching", "getredir", "help", "kill", "no-evict", "no-touch", "pause", "reply", "tracking", "trackinginfo", "unblock", "unpause"},
	"pubsub": {"help", "shardchannels", "shardnumsub"},
	"script": {"debug", "help"},
	"xgroup": {"help"},
	"xinfo":  {"help"},
}

// errDigestCondition refuses the options that Redis 8.4 gave to SET and DELEX.
var errDigestCondition = unsupported("IFDEQ and IFDNE; use IFEQ or IFNE")

func isDigestCondition(option string) bool {
	return strings.EqualFold(option, "IFDEQ") || strings.EqualFold(option, "IFDNE")
}

func unsupported(feature string) resp.Reply {
	return resp.ErrorOf("ERR Lockstep does not support " + feature)
}

// unknownCommand returns the error for a command that is not in the table.
func unknownCommand(args []string, from caller) resp.Reply {
	name := args[0]
	if len(name) <= 32 {
		if reason, ok := refused[strings.ToUpper(name)]; ok {
			return resp.ErrorOf("ERR '" + strings.ToLower(name) + "' is not available in this sandbox: " + reason)
		}
	}
	if from != fromClient {
		return resp.ErrorOf("ERR Unknown Redis command called from script")
	}
	const maxQuoted = 128 // bytes quoted of the name, and of all arguments together
	var list strings.Builder
	for _, a := range args[1:] {
		if list.Len() >= maxQuoted {
			break
		}
		a, _, _ = strings.Cut(a, "\x00") // Redis formats it as a C string
		list.WriteString("'" + a[:min(len(a), maxQuoted-list.Len())] + "' ")
	}
	return resp.ErrorOf("ERR unknown command '" + name[:min(len(name), maxQuoted)] + "', with args beginning with: " + list.String())
}

func unknownSubcommand(args []string) resp.Reply {
	if slices.Contains(unsupportedSubcommands[lower(args[0])], lower(args[1])) {
		return unsupported(strings.ToUpper(args[0] + " " + args[1]))
	}
	return resp.ErrorOf("ERR unknown subcommand '" + args[1][:min(len(args[1]), 128)] + "'. Try " + strings.ToUpper(args[0]) + " HELP.")
}
