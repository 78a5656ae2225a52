package scenario

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"lockstep/sim/trace"
)

// minimal is a small valid scenario of ten lines.
const minimal = `id: x
title: {en: T}
cluster: {independent: 3}
network: {latency: 1ms}
lock:
  kind: redlock
  key: lock
clients:
  - {id: A, work: {on: invoice, takes: 1s}}
resources: {invoice: {kind: ledger}}
`

// minimalWith returns minimal with old-new pairs replaced.
func minimalWith(pairs ...string) string {
	text := minimal
	for i := 0; i < len(pairs); i += 2 {
		if strings.Count(text, pairs[i]) != 1 {
			panic(fmt.Sprintf("%q must occur exactly once in the minimal scenario", pairs[i]))
		}
		text = strings.Replace(text, pairs[i], pairs[i+1], 1)
	}
	return text
}

// withLock returns minimal with the given lock options.
func withLock(options string) string {
	return minimalWith("  kind: redlock\n  key: lock\n", "  "+options+"\n")
}

// withCluster returns minimal with the given cluster, and the given lock options on line 6.
func withCluster(cluster, options string) string {
	return minimalWith("{independent: 3}", cluster, "  kind: redlock\n  key: lock\n", "  "+options+"\n")
}

// withFault returns minimal with one fault, on line 12.
func withFault(fault string) string { return minimal + "faults:\n  - {" + fault + "}\n" }

const (
	topLevelKeys = "clients, cluster, env, expect, faults, id, lock, network, program_alternatives, program_file, resources, rules, summary, table, title, traffic"
	lockKeys     = "accept_own_token, cleanup, cleanup_late, clock, deadline, drift, drift_const, elapsed_check, errors, expiry, extend, fence, fence_on_read, idle_timeout, key, key_order, kind, max_extensions, min_hold, node_timeout, nodes, on_sigterm, order, per_tick, permits, pooler, profile, quorum, reenter, release, renew_late, retries, retry_delay, retry_jitter, retry_on, spent, split, stop_at_validity, t1, token, ttl, wait, watchdog"
	replicated   = "{replicated: {}}"
)

// badFiles pairs invalid files with their errors.
var badFiles = []struct{ name, text, want string }{
	// Not a scenario. Package strictyaml tests invalid YAML.
	{"nothing", "", ":1: missing value; expected a mapping with the keys " + topLevelKeys},
	{"null", "null\n", ":1: missing value; expected a mapping with the keys " + topLevelKeys},
	{"a word", "redlock\n", ":1: expected a mapping with the keys " + topLevelKeys},
	{"a list", "- redlock\n", ":1: expected a mapping with the keys " + topLevelKeys},
	{"an open bracket", minimalWith("1s}}", "1s}"), ":10: ',' or '}' must be specified"},
	// Top-level keys.
	{"a bad variable", minimal + "env: {a-b: 1}\n", `:11: env.a-b: "a-b" is not a variable's name; use letters, digits and _, as in {MIN_IDLE_MS: 500}`},
	{"an unknown name", minimal + "bogus: 1\n", `:11: unknown key "bogus"; available: ` + topLevelKeys},
	{"a name misspelt", minimalWith("clients:", "cleints:"), `:8: unknown key "cleints"; did you mean clients? Available: ` + topLevelKeys},
	{"no id", minimalWith("id: x\n", ""), `:1: "id" is missing`},
	{"an id with a slash", minimalWith("id: x", "id: a/b"), `:1: id: "a/b": a scenario id must be a letter or digit followed by up to 63 letters, digits, . + - or _`},
	{"an id too long", minimalWith("id: x", "id: "+strings.Repeat("x", 65)), `:1: id: "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx": a scenario id must be a letter or digit followed by up to 63 letters, digits, . + - or _`},
	{"no title", minimalWith("title: {en: T}\n", ""), `:1: "title" is missing`},
	{"an empty title", minimalWith("{en: T}", "{en: ''}"), ":2: title.en: must not be empty"},
	{"an empty summary", minimalWith("{en: T}", "T\nsummary:"), ":3: summary: the text is empty; write one after the colon"},
	{"a bidi override in a title", minimalWith("{en: T}", "{en: T, zh: \"\\u202eT\"}"), `:2: title.zh: \u202e is an invisible character; remove it`},
	{"a title in German", minimalWith("{en: T}", "{en: T, de: T}"), `:2: title: unknown key "de"; available: en, ms, zh`},
	{"a list for a title", minimalWith("{en: T}", "{en: [T]}"), ":2: title.en: expected a single value"},
	{"no clients", minimalWith("clients:\n  - {id: A, work: {on: invoice, takes: 1s}}\n", ""), `:1: "clients" is missing`},
	{"no resources", minimalWith("resources: {invoice: {kind: ledger}}\n", ""), `:1: "resources" is missing`},
	// The cluster.
	{"no cluster", minimalWith("cluster: {independent: 3}\n", ""), `:1: "cluster" is missing, but a lock uses Redis; add one, such as {independent: 5}`},
	{"a cluster by number", minimalWith("{independent: 3}", "3"), ":3: cluster: expected a mapping with the keys independent, persist, persistence, replicated, sharded, single"},
	{"an unknown cluster", minimalWith("independent", "indepedent"), `:3: cluster: unknown key "indepedent"; did you mean independent? Available: independent, persist, persistence, replicated, sharded, single`},
	{"an empty cluster", minimalWith("{independent: 3}", "{}"), ":3: cluster: a cluster needs exactly one of independent, single, replicated, sharded; found 0"},
	{"two clusters", minimalWith("{independent: 3}", "{independent: 3, single: {}}"), ":3: cluster: a cluster needs exactly one of independent, single, replicated, sharded; found 2"},
	{"no nodes", minimalWith("independent: 3", "independent: 0"), `:3: cluster.independent: "0": must be a whole number from 1 to 9`},
	{"ten nodes", minimalWith("independent: 3", "independent: 10"), `:3: cluster.independent: "10": must be a whole number from 1 to 9`},
	{"a fractional node count", minimalWith("independent: 3", "independent: 2.5"), `:3: cluster.independent: "2.5": must be a whole number from 1 to 9`},
	{"nodes in words", minimalWith("independent: 3", "independent: three"), `:3: cluster.independent: "three": must be a whole number from 1 to 9`},
	{"an unknown persistence", minimalWith("independent: 3", "independent: 3, persistence: allways"), `:3: cluster.persistence: "allways": did you mean always? Must be none, everysec or always`},
	{"persistence of an unknown node", minimalWith("independent: 3", "independent: 3, persist: {n4: always}"), `:3: cluster.persist.n4: unknown node "n4"; available: n1, n2, n3`},
	{"a scalar for persist", minimalWith("independent: 3", "independent: 3, persist: always"), ":3: cluster.persist: expected a mapping, such as {n3: always}"},
	{"persistence outside", minimalWith("{independent: 3}", "{single: {}, persistence: always}"), `:3: cluster: unknown key "persistence"; available: single`},
	{"a single number", minimalWith("{independent: 3}", "{single: 1}"), ":3: cluster.single: expected a mapping with the keys persistence"},
	{"an unknown field of a single", minimalWith("{independent: 3}", "{single: {nodes: 2}}"), `:3: cluster.single: unknown key "nodes"; available: persistence`},
	{"no replicas", withCluster("{replicated: {replicas: 0}}", "kind: token"), `:3: cluster.replicated.replicas: "0": must be a whole number from 1 to 8`},
	{"nine replicas", withCluster("{replicated: {replicas: 9}}", "kind: token"), `:3: cluster.replicated.replicas: "9": must be a whole number from 1 to 8`},
	{"six sentinels", withCluster("{replicated: {sentinels: 6}}", "kind: token"), `:3: cluster.replicated.sentinels: "6": must be a whole number from 0 to 5`},
	{"a quorum too large", withCluster("{replicated: {sentinels: 3, quorum: 4}}", "kind: token"), `:3: cluster.replicated.quorum: "4": must be a whole number from 1 to 3`},
	{"a quorum without sentinels", withCluster("{replicated: {sentinels: 0, quorum: 1}}", "kind: token"), ":3: cluster.replicated.quorum: quorum requires at least one sentinel"},
	{"a lag without a unit", withCluster("{replicated: {lag: 100}}", "kind: token"), `:3: cluster.replicated.lag: "100": missing unit; use a duration such as 10s, 400ms, 1.5s or 250us`},
	{"zero down_after", withCluster("{replicated: {down_after: 0s}}", "kind: token"), `:3: cluster.replicated.down_after: "0s": must be at least 50ms`},
	{"a failover timeout too short", withCluster("{replicated: {failover_timeout: 49ms}}", "kind: token"), `:3: cluster.replicated.failover_timeout: "49ms": must be at least 50ms`},
	{"a failover timeout too long", withCluster("{replicated: {failover_timeout: 49h}}", "kind: token"), `:3: cluster.replicated.failover_timeout: "49h": a run lasts at most 48 virtual hours`},
	{"a priority of an unknown node", withCluster("{replicated: {priorities: {n3: 50}}}", "kind: token"), `:3: cluster.replicated.priorities.n3: unknown node "n3"; available: n1, n2`},
	{"a negative priority", withCluster("{replicated: {priorities: {n2: -1}}}", "kind: token"), `:3: cluster.replicated.priorities.n2: "-1": must be a whole number from 0 to 1000`},
	{"a replica misspelt", withCluster("{replicated: {replica: 1}}", "kind: token"), `:3: cluster.replicated: unknown key "replica"; did you mean replicas? Available: down_after, failover_timeout, lag, min_replicas_max_lag, min_replicas_to_write, persist, persistence, priorities, quorum, replicas, sentinels`},
	// The network.
	{"latency without unit", minimalWith("1ms", "1"), `:4: network.latency: "1": missing unit; use a latency such as 5ms or 1ms..4ms`},
	{"no latency", minimalWith("1ms", "0s"), `:4: network.latency: "0s": expected a latency such as 5ms or 1ms..4ms, from 1us to 48h`},
	{"latency backwards", minimalWith("1ms", "4ms..1ms"), `:4: network.latency: "4ms..1ms": put the lower bound first: 1ms..4ms`},
	{"latency backwards and zero", minimalWith("1ms", "4ms..0"), `:4: network.latency: "4ms..0": expected a latency such as 5ms or 1ms..4ms, from 1us to 48h`},
	{"latency too long", minimalWith("1ms", "1ms..49h"), `:4: network.latency: "1ms..49h": expected a latency such as 5ms or 1ms..4ms, from 1us to 48h`},
	{"negative latency", minimalWith("1ms", "-1ms"), `:4: network.latency: "-1ms": expected a latency such as 5ms or 1ms..4ms, from 1us to 48h`},
	{"loss as a fraction", minimalWith("latency: 1ms", "loss: 0.5"), `:4: network.loss: "0.5": expected the number of messages lost per million, from 0 to 1000000`},
	{"unknown in network", minimalWith("latency: 1ms", "latncy: 1ms"), `:4: network: unknown key "latncy"; did you mean latency? Available: latency, links, loss`},
	{"a link to an unknown node", minimalWith("latency: 1ms", "links: [{between: [A, n4], latency: 1ms}]"), `:4: network.links.0.between.1: unknown machine "n4"; available: A, n1, n2, n3, invoice`},
	{"a link from an unknown client", minimalWith("latency: 1ms", "links: [{between: [B, n1], latency: 1ms}]"), `:4: network.links.0.between.0: unknown machine "B"; available: A, n1, n2, n3, invoice`},
	{"a link with itself", minimalWith("latency: 1ms", "links: [{between: [A, A], latency: 1ms}]"), ":4: network.links.0.between: a link needs exactly two endpoints, such as [A, n1]"},
	{"a link with one endpoint", minimalWith("latency: 1ms", "links: [{between: [A], latency: 1ms}]"), ":4: network.links.0.between: a link needs exactly two endpoints, such as [A, n1]"},
	{"a link without endpoints", minimalWith("latency: 1ms", "links: [{latency: 1ms}]"), `:4: network.links.0: "between" is missing`},
	{"links not in a list", minimalWith("latency: 1ms", "links: {between: [A, n1]}"), ":4: network.links: expected a list, such as [{between: [A, n3], latency: 20ms}]"},
	// The lock.
	{"a lock without kind", withLock("ttl: 10s"), `:6: lock: "kind" is missing`},
	{"an unknown lock", withLock("kind: zookeeper"), `:6: lock.kind: "zookeeper": must be setnx, setnx-expire, setpx, token, watchdog, reentrant, redlock, fencing, consensus, getset, row-lock, advisory, advisory-xact, counter, semaphore, read-write or nested`},
	{"a lock misspelt", withLock("kind: redlok"), `:6: lock.kind: "redlok": did you mean redlock? Must be setnx, setnx-expire, setpx, token, watchdog, reentrant, redlock, fencing, consensus, getset, row-lock, advisory, advisory-xact, counter, semaphore, read-write or nested`},
	{"an empty key", withLock(`key: ""`), ":6: lock.key: must not be empty"},
	{"a key that is too long", withLock("key: " + strings.Repeat("k", 1025)), ":6: lock.key: the key is 1025 bytes long; the limit is 1024"},
	{"an unknown option", minimalWith("key: lock", "key: lock\n  tttl: 1s"), `:8: lock: unknown key "tttl"; did you mean ttl? Available: ` + lockKeys},
	{"zero ttl", minimalWith("key: lock", "ttl: 0s"), `:7: lock.ttl: "0s": must be at least 1ms`},
	{"negative ttl", minimalWith("key: lock", "ttl: -10s"), `:7: lock.ttl: "-10s": expected a duration, such as 10s, 400ms, 1.5s or 250us`},
	{"ttl too long", minimalWith("key: lock", "ttl: 1000000h"), `:7: lock.ttl: "1000000h": must be at most 876000h (100 years)`},
	{"ttl overflow", minimalWith("key: lock", "ttl: 99999999999999999999h"), `:7: lock.ttl: "99999999999999999999h": must be at most 876000h (100 years)`},
	{"drift of two", minimalWith("key: lock", "drift: 2"), `:7: lock.drift: "2": must be a fraction from 0 to 1, such as 0.01, with at most six decimal places`},
	{"drift too fine", minimalWith("key: lock", "drift: 0.00000001"), `:7: lock.drift: "0.00000001": must be a fraction from 0 to 1, such as 0.01, with at most six decimal places`},
	{"minus one retry", minimalWith("key: lock", "retries: -1"), `:7: lock.retries: "-1": must be a whole number from 0 to 1000, or none for no limit`},
	{"plus three retries", minimalWith("key: lock", "retries: +3"), `:7: lock.retries: "+3": must be a whole number from 0 to 1000, or none for no limit`},
	{"any order", minimalWith("key: lock", "order: any"), `:7: lock.order: "any": must be parallel or sequential`},
	{"an invalid boolean", minimalWith("key: lock", "elapsed_check: maybe"), `:7: lock.elapsed_check: "maybe": must be true or false`},
	{"a release misspelt", minimalWith("key: lock", "release: dlex"), `:7: lock.release: "dlex": did you mean delex? Must be script, delex or del`},
	{"nodes not in a list", minimalWith("key: lock", "nodes: n1"), ":7: lock.nodes: expected a list, such as [n1, n2, n3]"},
	{"an empty node list", minimalWith("key: lock", "nodes: []"), ":7: lock.nodes: expected 1 to 16 nodes, such as [n1, n2, n3]"},
	{"17 nodes", minimalWith("key: lock", "nodes: ["+strings.Repeat("n1, ", 17)+"]"), ":7: lock.nodes: expected 1 to 16 nodes, such as [n1, n2, n3]"},
	{"an unknown node in the lock", minimalWith("key: lock", "nodes: [n1, n4]"), `:7: lock.nodes.1: unknown node "n4"; available: n1, n2, n3`},
	{"several nodes for one lock", withCluster("{independent: 3}", "{kind: token, nodes: [n1, n2]}"), ":6: lock.nodes: token uses one node, but 2 are listed; use redlock for several"},
	{"redlock among replicas", withCluster(replicated, "kind: redlock"), ":6: lock: redlock needs independent nodes, but this cluster is replicated; use a cluster such as {independent: 5}, or set nodes: [n1, n2] to demonstrate the mistake"},
	{"renewal after expiry", minimalWith("key: lock", "watchdog: 10s"), ":7: lock.watchdog: a lock with a TTL of 10s expires before its renewal after 10s; try ttl/3"},
	{"renewal after expiry, for a shorter lock", withLock("{kind: watchdog, ttl: 1s, watchdog: 2s}"), ":6: lock.watchdog: a lock with a TTL of 1s expires before its renewal after 2s; try ttl/3"},
	{"a zero watchdog interval", minimalWith("key: lock", "watchdog: 0s"), `:7: lock.watchdog: "0s": must be at least 1ms, or none`},
	{"an invalid extension limit", minimalWith("key: lock", "max_extensions: all"), `:7: lock.max_extensions: "all": must be a whole number from 0 to 1000, or none for no limit`},
	{"a wait without timeout", withCluster(replicated, "{kind: token, wait: {replicas: 1}}"), `:6: lock.wait: "timeout" is missing`},
	{"a wait without replicas", withCluster("{independent: 3}", "{kind: token, wait: {replicas: 1, timeout: 1s}}"), ":6: lock.wait: the lock waits for more replicas than the cluster's 0; use a cluster such as {replicated: {replicas: 1}}"},
	{"a wait for too many", withCluster(replicated, "{kind: token, wait: {replicas: 2, timeout: 1s}}"), ":6: lock.wait: the lock waits for more replicas than the cluster's 1; use a cluster such as {replicated: {replicas: 2}}"},
	{"a wait by number", withCluster(replicated, "{kind: token, wait: 1}"), ":6: lock.wait: expected a mapping with the keys replicas, timeout"},
	{"fencing without a token source", withLock("{kind: fencing, fence: none}"), ":6: lock: kind: fencing needs a token source; set fence to resource, redis or consensus"},
	{"an unknown token source", withLock("{kind: token, fence: wood}"), `:6: lock.fence: "wood": must be none, resource, redis, atomic or consensus`},
	{"atomic tokens on several nodes", withLock("{kind: redlock, fence: atomic}"), ":6: lock: fence: atomic runs SET NX and INCR on one node, so it needs kind setpx, token or watchdog, without accept_own_token; for other locks use fence: resource or consensus"},
	{"an unknown kind that every client overrides", minimalWith("kind: redlock", "kind: zookeeper", "{id: A,", "{id: A, lock: {kind: token},"), `:6: lock.kind: "zookeeper": must be setnx, setnx-expire, setpx, token, watchdog, reentrant, redlock, fencing, consensus, getset, row-lock, advisory, advisory-xact, counter, semaphore, read-write or nested`},
	{"a client's own option", minimalWith("{id: A,", "{id: A, lock: {ttl: 0s},"), `:9: clients.A.lock.ttl: "0s": must be at least 1ms`},
	{"a client's own unknown option", minimalWith("{id: A,", "{id: A, lock: {tll: 1s},"), `:9: clients.A.lock: unknown key "tll"; did you mean ttl? Available: ` + lockKeys},
	{"a shared option too long for a client", minimalWith("key: lock", "watchdog: 3s", "{id: A,", "{id: A, lock: {ttl: 2s},"), ":7: lock.watchdog: a lock with a TTL of 2s expires before its renewal after 3s; try ttl/3"},
	{"a client's own, without kind", minimalWith("lock:\n  kind: redlock\n  key: lock\n", "", "{id: A,", "{id: A, lock: {ttl: 2s},"), `:6: clients.A.lock: "kind" is missing`},
	// The clients.
	{"an empty client list", minimalWith("  - {id: A, work: {on: invoice, takes: 1s}}", "  []"), ":9: clients: a scenario needs at least one client, such as {id: A, lock: {kind: redlock}, work: {on: invoice-42, takes: 1s}}, unless it is only a cluster of Redis nodes, without a lock, resources, traffic or a program"},
	{"null clients", minimalWith("  - {id: A, work: {on: invoice, takes: 1s}}\n", ""), ":8: clients: missing value; expected a list, such as [{id: A, lock: {kind: redlock}, work: {on: invoice-42, takes: 1s}}]"},
	{"25 clients", withClients(25), ":33: clients.C24: a scenario can have at most 24 clients"},
	{"a scalar for a client", minimalWith("{id: A, work: {on: invoice, takes: 1s}}", "A"), ":9: clients.0: expected a mapping with the keys id, lock, process, program, repeat, start, work"},
	{"a lowercase id", minimalWith("id: A", "id: a"), `:9: clients.a.id: "a": a client id must be a capital letter followed by up to 15 letters, digits, - or _`},
	{"a name like a path", minimalWith("id: A", "id: A/1"), `:9: clients.A/1.id: "A/1": a client id must be a capital letter followed by up to 15 letters, digits, - or _`},
	{"no name", minimalWith("id: A, ", ""), `:9: clients.0: "id" is missing`},
	{"a name twice", minimalWith("resources:", "  - {id: A, work: {on: invoice, takes: 1s}}\nresources:"), `:10: clients.A.id: "A": another client already has this id`},
	{"no work", minimalWith(", work: {on: invoice, takes: 1s}", ""), `:9: clients.A: "work" is missing`},
	{"work without a duration", minimalWith(", takes: 1s", ""), `:9: clients.A.work: "takes" is missing`},
	{"work without a resource", minimalWith("on: invoice, ", ""), `:9: clients.A.work: "on" is missing`},
	{"work on an unknown resource", minimalWith("on: invoice, ", "on: invoce, "), `:9: clients.A.work.on: unknown resource "invoce"; did you mean invoice? Available: invoice`},
	{"negative work time", minimalWith("takes: 1s", "takes: -1s"), `:9: clients.A.work.takes: "-1s": expected a duration, such as 10s, 400ms, 1.5s or 250us`},
	{"work too long", minimalWith("takes: 1s", "takes: 49h"), `:9: clients.A.work.takes: "49h": a run lasts at most 48 virtual hours`},
	{"a start too late", minimalWith("id: A", "id: A, start: 49h"), `:9: clients.A.start: "49h": a run lasts at most 48 virtual hours`},
	// The resources.
	{"no resource entries", minimalWith("{invoice: {kind: ledger}}", "{}"), ":10: resources: a scenario needs at least one resource, such as {invoice-42: {kind: ledger}}"},
	{"nine resources", minimalWith("{invoice: {kind: ledger}}", "{a: {kind: file}, b: {kind: file}, c: {kind: file}, d: {kind: file}, e: {kind: file}, f: {kind: file}, g: {kind: file}, h: {kind: file}, i: {kind: file}}"), ":10: resources.i: a scenario can have at most 8 resources"},
	{"a resource by kind alone", minimalWith("{invoice: {kind: ledger}}", "{invoice: ledger}"), ":10: resources.invoice: expected a mapping with the keys capacity, every, forget_keys_after, guard, initial, kind"},
	{"a resource without kind", minimalWith("{kind: ledger}", "{guard: none}"), `:10: resources.invoice: "kind" is missing`},
	{"an unknown kind", minimalWith("kind: ledger", "kind: leger"), `:10: resources.invoice.kind: "leger": did you mean ledger? Must be ledger, stock, file, provider or cron`},
	{"an unknown guard", minimalWith("kind: ledger", "kind: ledger, guard: luck"), `:10: resources.invoice.guard: "luck": must be none, fencing, compare-and-set, idempotency-key, unique-constraint or conditional-update`},
	{"a guard misspelt", minimalWith("kind: ledger", "kind: ledger, guard: fence"), `:10: resources.invoice.guard: "fence": must be none, fencing, compare-and-set, idempotency-key, unique-constraint or conditional-update`},
	{"a non-numeric stock", minimalWith("kind: ledger", "kind: stock, initial: many"), `:10: resources.invoice.initial: resource invoice cannot start so: a stock is a whole number from 0 to 1000000000, not "many"`},
	{"a resource in capitals", minimalWith("{invoice: {", "{Invoice: {"), ":10: resources.Invoice: a resource name must be a lowercase letter followed by up to 31 lowercase letters, digits, - or _"},
	{"a resource with a node's name", minimalWith("{invoice: {", "{n1: {"), ":10: resources.n1: names like n1, s1 and c1 are reserved for nodes, sentinels and consensus members"},
	// The faults.
	{"faults not in a list", minimal + "faults: 5\n", ":11: faults: expected a list, such as [{at: 2s, restart: {node: n3}}]"},
	{"null faults", minimal + "faults:\n", ":11: faults: missing value; remove the key or write []"},
	{"a null network", minimalWith(" {latency: 1ms}", ""), ":4: network: missing value; remove the key or write {latency: 1ms..4ms}"},
	{"a fault by number", minimal + "faults: [5]\n", ":11: faults.0: expected a mapping, such as {at: 2s, restart: {node: n3}}"},
	{"a fault without time", withFault("crash: {node: n1}"), `:12: faults.0: "at" is missing: give a time, such as "at": "1.2s", or an event, such as "when": {"kind": "hold", "who": "B"}`},
	{"a fault without verb", withFault("at: 1s"), ":12: faults.0: found 0 verbs; expected exactly one of crash, restart, pause, stall, partition, lose, slow, drop, delay, duplicate, clock, flush, evict, command, heal, terminate, reject"},
	{"an unknown verb", withFault("at: 1s, explode: {node: n1}"), `:12: faults.0: unknown key "explode"; available: at, when, after, crash, restart, pause, stall, partition, lose, slow, drop, delay, duplicate, clock, flush, evict, command, heal, terminate, reject`},
	{"a time without unit", withFault("at: 1, crash: {node: n1}"), `:12: faults.0: "at": "1": missing unit; use a duration such as 10s, 400ms, 1.5s or 250us`},
	{"an unknown target node", withFault("at: 1s, crash: {node: n4}"), `:12: faults.0.crash.node: unknown node "n4"; available: n1, n2, n3`},
	{"an unknown target client", withFault("at: 1s, pause: {client: B, for: 1s}"), `:12: faults.0.pause.client: unknown client "B"; available: A`},
	{"an unknown target sentinel", withFault("at: 1s, crash: {sentinel: s1}"), `:12: faults.0.crash.sentinel: unknown sentinel "s1"; this scenario has none`},
	{"an unknown consensus member", withFault("at: 1s, crash: {node: c1}"), `:12: faults.0.crash.node: unknown node "c1"; available: n1, n2, n3`},
	{"a partition of an unknown machine", withFault("at: 1s, partition: {cut: [[A], [n4]]}"), `:12: faults.0.partition.cut.1.0: unknown machine "n4"; available: A, n1, n2, n3, invoice`},
	{"a slow link to an unknown machine", withFault("at: 1s, slow: {link: [A, invioce], by: 1s}"), `:12: faults.0.slow.link.1: unknown machine "invioce"; did you mean invoice? Available: A, n1, n2, n3, invoice`},
	{"healing an unknown machine", withFault("at: 1s, heal: {cut: [[A], [n4]], slow: all}"), `:12: faults.0.heal.cut.1.0: unknown machine "n4"; available: A, n1, n2, n3, invoice`},
	{"healing an unknown link", withFault("at: 1s, heal: {lose: [A, n4]}"), `:12: faults.0.heal.lose.1: unknown machine "n4"; available: A, n1, n2, n3, invoice`},
	{"a trigger on an unknown client", withFault("when: {kind: hold, who: B}, heal: all"), `:12: faults.0.when.who: unknown machine "B"; available: A, n1, n2, n3, invoice`},
	{"a trigger on an unknown node", withFault("when: {kind: exec, node: n7}, heal: all"), `:12: faults.0.when.node: unknown machine "n7"; available: A, n1, n2, n3, invoice`},
	{"a trigger on an unknown kind", withFault("when: {kind: holds, who: A}, heal: all"), `:12: faults.0: "when.kind": "holds": unknown event kind; did you mean hold? Available: start, phase, send, deliver, drop, timeout, exec, expire, decide, hold, extend, lost, release, enter, leave, write, read, replicate, sdown, odown, promote, demote, fault, heal, clock, violation, log, failure, request, answer, query, result`},
	{"a trigger on an unknown rule", withFault("when: {kind: violation, rule: mutual-exclusoin}, heal: all"), `:12: faults.0: "when.rule": "mutual-exclusoin": unknown rule; did you mean mutual-exclusion? Available: ` + strings.Join(trace.AllRules, ", ")},
	{"a trigger on an unknown phase", withFault("when: {kind: phase, phase: writ}, heal: all"), `:12: faults.0: "when.phase": "writ": unknown phase; did you mean write? Available: ` + strings.Join(trace.Phases, ", ")},
	{"a hold trigger on the operator", withFault("when: {kind: hold, who: operator}, heal: all"), `:12: faults.0.when.who: unknown machine "operator"; available: A, n1, n2, n3, invoice`},
	{"a malformed message name", withFault("at: 1s, drop: {msg: A-set-n1}"), `:12: faults.0.drop.msg: "A-set-n1": expected a message name of the form client/attempt/step>peer, such as A/1/set>n3, or A/1/set<n3 for the reply`},
	{"a message to an unknown node", withFault("at: 1s, drop: {msg: A/1/set>n4}"), `:12: faults.0.drop.msg: unknown addressee "n4"; available: n1, n2, n3, invoice`},
	{"a message from an unknown client", withFault("at: 1s, delay: {msg: B/1/set>n1, by: 1s}"), `:12: faults.0.delay.msg: unknown sender "B"; available: A, n1, n2, n3`},
	{"a message from an invoice", withFault("at: 1s, duplicate: {msg: invoice/1/read>n1}"), `:12: faults.0.duplicate.msg: unknown sender "invoice"; available: A, n1, n2, n3`},
	{"a message to a client", withFault("at: 1s, drop: {msg: n1/1/set>A}"), `:12: faults.0.drop.msg: unknown addressee "A"; available: n1, n2, n3, invoice`},
	{"an invalid data option", withFault("at: 1s, crash: {node: n1, data: burn}"), `:12: faults.0: "crash.data": "burn": must be policy, keep or lose`},
	{"a pause without a duration", withFault("at: 1s, pause: {client: A}"), `:12: faults.0: "pause" needs "for", such as "for": "2s"`},
	{"the second fault", minimal + "faults:\n  - {at: 1s, crash: {node: n1}}\n  - {at: 1s, crash: {node: [n1]}}\n", `:13: faults.1: "crash.node" is a JSON array; expected a value such as "n3"`},
	{"a null target", minimal + "faults:\n  - at: 1s\n    crash:\n      node:\n", ":14: faults.0.crash.node: missing value; expected a single value"},
	// Expectations.
	{"an outcome by itself", minimal + "expect: broken\n", ":11: expect: expected a mapping with the keys outcome, rules"},
	{"rules without outcome", minimal + "expect: {rules: [deadlock]}\n", `:11: expect: "outcome" is missing`},
	{"an unknown outcome", minimal + "expect: {outcome: brocken}\n", `:11: expect.outcome: "brocken": did you mean broken? Must be ok, stuck, guarded, broken, incomplete or error`},
	{"a rule twice", minimal + "expect: {outcome: broken, rules: [deadlock, deadlock]}\n", `:11: expect.rules.1: "deadlock": listed twice; remove one entry`},
	{"rules not in a list", minimal + "expect: {outcome: broken, rules: deadlock}\n", ":11: expect.rules: expected a list, such as [mutual-exclusion]"},
	{"an unknown rule", minimal + "expect: {outcome: broken, rules: [mutual-exlusion]}\n", `:11: expect.rules.0: "mutual-exlusion": did you mean mutual-exclusion? Must be mutual-exclusion, two-believers, stale-write, lost-update, oversold, double-charge, deadlock, orphan-key, foreign-release, fencing-order, double-vote, over-capacity, reader-writes, circular-wait, duplicate-run, double-sale, stale-read, overload, unanswered, lost-message, duplicate-effect, over-limit or under-limit`},
}

func TestBadFiles(t *testing.T) {
	for _, row := range badFiles {
		_, err := Parse("bad.yaml", []byte(row.text))
		if _, ok := errors.AsType[*InputError](err); !ok {
			t.Errorf("%s: got %v, want an InputError", row.name, err)
			continue
		}
		if got, want := err.Error(), "bad.yaml"+row.want; got != want {
			t.Errorf("%s:\n got %s\nwant %s", row.name, got, want)
		}
	}
}

// withClients returns minimal with n clients.
func withClients(n int) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, "  - {id: C%d, work: {on: invoice, takes: 1s}}\n", i)
	}
	return minimalWith("  - {id: A, work: {on: invoice, takes: 1s}}\n", b.String())
}

func TestGoodFiles(t *testing.T) {
	for name, text := range map[string]string{
		"minimal":                        minimal,
		"24 clients":                     withClients(24),
		"faults in block style":          minimal + "faults:\n  - at: 1s\n    crash:\n      node: n1\n      data: lose\n  - at: 2s\n    restart:\n      node: n1\n",
		"numbers in a command":           withFault("at: 0s, command: {node: n1, args: [SET, lock, 7, PX, 100]}"),
		"numbers and booleans":           withFault("when: {kind: hold, nth: 2}, after: 0s, lose: {link: [A, n1], ppm: 5}") + "  - {at: 1s, clock: {node: n1, rate: 1.02}}\n  - {at: 1s, partition: {cut: [[A], [n1]], oneway: true}}\n",
		"a trigger on a console command": withFault("when: {kind: exec, who: operator, node: n1}, heal: all"),
		"any step of a message":          withFault("at: 1s, drop: {msg: A/7/dance>n2}"),
		"a replica's message":            withCluster(replicated, "kind: token") + "faults: [{at: 1s, drop: {msg: n1/7/replicate>n2}}, {at: 1s, drop: {msg: s1/1/vote<s2}}]\n",
		"no cluster, no nodes":           minimalWith("cluster: {independent: 3}\n", "", "kind: redlock", "kind: consensus"),
		"consensus fencing on Redis":     minimalWith("  key: lock\n", "  key: lock\n  fence: consensus\n", "kind: redlock", "kind: token") + "faults: [{at: 1s, crash: {node: c3}}]\n",
		"redlock on explicit replicas":   withCluster("{replicated: {replicas: 2}}", "{kind: redlock, nodes: [n1, n2, n3]}"),
		"one node twice":                 withLock("{kind: redlock, nodes: [n1, n1, n2]}"),
		"a resource on a link":           minimalWith("latency: 1ms", "links: [{between: [invoice, A], latency: 1s}]"),
		"sentinels on links":             minimalWith("{independent: 3}", replicated, "kind: redlock", "kind: token", "latency: 1ms", "links: [{between: [s1, n2], loss: 5}]"),
		"options of other kinds":         withLock("{kind: setnx, ttl: 10s, watchdog: 20s, drift: 0.5, cleanup: none, nodes: [n2]}"),
	} {
		if s, err := Parse("good.yaml", []byte(text)); err != nil || s.ID != "x" || s.Title("en") != "T" {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestLocalizedText(t *testing.T) {
	s, err := Parse("x.yaml", []byte(minimalWith("{en: T}", "{en: T, zh: 题}\nsummary: {en: S, ms: R}")))
	if err != nil {
		t.Fatal(err)
	}
	for lang, want := range map[string]string{"en": "T S", "ms": "T R", "zh": "题 S", "de": "T S"} {
		if got := s.Title(lang) + " " + s.Summary(lang); got != want {
			t.Errorf("in %s it is %q, want %q", lang, got, want)
		}
	}
	if got := strings.Join(s.Languages(), " "); got != "en" {
		t.Errorf("Languages() = %q, want en", got)
	}
}

func TestLibrary(t *testing.T) {
	file := func(id string) *fstest.MapFile { return &fstest.MapFile{Data: []byte(minimalWith("id: x", "id: "+id))} }
	l, err := Open(fstest.MapFS{
		"scenarios/b.yaml": file("b"), "scenarios/a-a.yaml": file("a-a"), "scenarios/a.yaml": file("a"),
		"scenarios/README": file("not one"), "other/c.yaml": file("c"),
	})
	if err != nil {
		t.Fatal(err)
	}
	if got := strings.Join(l.Names(), " "); got != "a a-a b" {
		t.Errorf("names are %q", got)
	}
	if _, ok := l.Get("c"); ok {
		t.Error("c was loaded from outside scenarios/")
	}
	if want := `unknown scenario "a-b"; did you mean a-a? Available: a, a-a, b`; l.unknownScenario("a-b").Error() != want {
		t.Errorf("error for a-b: %v", l.unknownScenario("a-b"))
	}
	b, ok := l.Get("b")
	if !ok || b.ID != "b" {
		t.Errorf("b is %+v", b)
	}
	if err := l.Add(b); err == nil || err.Error() != `scenarios/b.yaml:1: duplicate scenario id "b"` {
		t.Errorf("b again: %v", err)
	}

	// An added scenario is returned by Get but not listed by Names.
	s, err := New(b.Tree().Merge(parseTree(t, "id: S12.F+")))
	if err != nil {
		t.Fatal(err)
	}
	if err := l.Add(s); err != nil {
		t.Fatal(err)
	}
	if got, ok := l.Get("S12.F+"); !ok || got != s || len(l.Names()) != 3 {
		t.Errorf("Get returned %+v, and Names %q", got, l.Names())
	}

	for name, row := range map[string]struct{ text, want string }{
		"scenarios/wrong.yaml": {"title: [", ":1: sequence end token ']' not found"},
		"scenarios/huge.yaml":  {strings.Repeat("#", 10<<20), ": the YAML exceeds the limit of 32 KiB"},
		"scenarios/c.yaml":     {minimal, `:1: id: "x": the file is named c.yaml, so the id must be c`},
	} {
		_, err = Open(fstest.MapFS{"scenarios/a.yaml": file("a"), name: {Data: []byte(row.text)}})
		var input *InputError
		if !errors.As(err, &input) || err.Error() != name+row.want {
			t.Errorf("%v", err)
		}
	}
}
