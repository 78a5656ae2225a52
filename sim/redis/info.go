package redis

import (
	"crypto/sha1"
	"fmt"
	"slices"
	"strings"

	"lockstep/sim/redis/resp"
	"lockstep/sim/trace"
)

// Version is the release of Redis whose behavior nodes follow.
const Version = "7.0.15"

// defaultPort is the port that every node reports, unless [Process.Address] is set.
const defaultPort = 6379

// Process holds the fields of INFO and ROLE that only the node's host knows.
type Process struct {
	Started, Now trace.Time
	MaxClients   int

	// Address returns where clients reach a node. If it is nil, the host is the node's ID.
	Address func(trace.NodeID) (host string, port int)

	// Sentinel holds the lines of INFO sentinel if the node stands in for a sentinel.
	Sentinel []string
}

// SetProcess sets the function that describes the server to this session.
func (s *Session) SetProcess(describe func() Process) { s.process = describe }

func (n *Node) process() Process {
	if n.session == nil || n.session.process == nil {
		return Process{}
	}
	return n.session.process()
}

func (p Process) address(id trace.NodeID) (host string, port int) {
	if p.Address == nil {
		return string(id), defaultPort
	}
	return p.Address(id)
}

// RunID returns the run_id of a server, which changes when it restarts.
func RunID(id trace.NodeID, started trace.Time) string {
	return fmt.Sprintf("%x", sha1.Sum(fmt.Appendf(nil, "%s %d", id, started)))
}

type infoSection struct {
	title string
	lines func(*Node, Process) []string
}

var (
	nodeSections = []infoSection{
		{"Server", (*Node).serverInfo},
		{"Clients", (*Node).clientsInfo},
		{"Memory", (*Node).memoryInfo},
		{"Persistence", (*Node).persistenceInfo},
		{"Stats", (*Node).statsInfo},
		{"Replication", (*Node).replicationInfo},
		{"Modules", func(*Node, Process) []string { return nil }},
		{"Cluster", (*Node).clusterSection},
		{"Keyspace", (*Node).keyspaceInfo},
	}
	sentinelSections = []infoSection{
		{"Server", (*Node).serverInfo},
		{"Clients", (*Node).clientsInfo},
		{"Sentinel", func(_ *Node, p Process) []string { return p.Sentinel }},
	}
)

// SentinelInfo executes INFO on a sentinel with one connection. now is its wall clock.
func SentinelInfo(id trace.NodeID, now trace.Local, p Process, args []string) resp.Reply {
	n := &Node{id: id, now: now}
	n.session = n.Connect()
	n.session.SetProcess(func() Process { return p })
	return n.info(args)
}

// info implements INFO with the fields that have a meaning in the simulation.
func (n *Node) info(args []string) resp.Reply {
	all := len(args) == 1
	var wanted []string
	for _, arg := range args[1:] {
		switch name := lower(arg); name {
		case "all", "default", "everything":
			all = true
		case "cpu", "commandstats", "errorstats", "latencystats":
			return unsupported("INFO " + name)
		default:
			wanted = append(wanted, name)
		}
	}
	p, sections := n.process(), nodeSections
	if p.Sentinel != nil {
		sections = sentinelSections
	}
	var texts []string
	for _, section := range sections {
		if all || slices.Contains(wanted, lower(section.title)) {
			lines := append([]string{"# " + section.title}, section.lines(n, p)...)
			texts = append(texts, strings.Join(lines, "\r\n")+"\r\n")
		}
	}
	return resp.BulkOf(strings.Join(texts, "\r\n"))
}

func infoField(name string, value any) string { return fmt.Sprintf("%s:%v", name, value) }

func (n *Node) serverInfo(p Process) []string {
	mode := "standalone"
	if p.Sentinel != nil {
		mode = "sentinel"
	} else if n.topology != nil {
		mode = "cluster"
	}
	_, port := p.address(n.id)
	uptime := int64(p.Now.Sub(p.Started) / trace.Second)
	return []string{
		infoField("redis_version", Version),
		infoField("redis_mode", mode),
		infoField("os", "Lockstep sandbox"),
		infoField("arch_bits", 64),
		infoField("run_id", RunID(n.id, p.Started)),
		infoField("tcp_port", port),
		infoField("server_time_usec", int64(n.now)),
		infoField("uptime_in_seconds", uptime),
		infoField("uptime_in_days", uptime/(24*60*60)),
	}
}

func (n *Node) clientsInfo(p Process) []string {
	return []string{
		infoField("connected_clients", len(n.sessions)),
		infoField("maxclients", p.MaxClients),
		infoField("blocked_clients", len(n.blocked)),
	}
}

func (n *Node) memoryInfo(Process) []string {
	return []string{
		infoField("used_memory", n.index.used),
		infoField("used_memory_human", humanBytes(n.index.used)),
		infoField("maxmemory", maxMemory),
		infoField("maxmemory_human", humanBytes(maxMemory)),
		infoField("maxmemory_policy", "noeviction"),
	}
}

func humanBytes(size int) string {
	unit, suffix := 1<<10, "K"
	switch {
	case size < 1<<10:
		return fmt.Sprintf("%dB", size)
	case size >= 1<<20:
		unit, suffix = 1<<20, "M"
	}
	hundredths := (100*size + unit/2) / unit
	return fmt.Sprintf("%d.%02d%s", hundredths/100, hundredths%100, suffix)
}

func (n *Node) persistenceInfo(Process) []string {
	aof := 1
	if n.persistence == Never {
		aof = 0
	}
	return []string{"loading:0", "async_loading:0", "rdb_bgsave_in_progress:0", infoField("aof_enabled", aof), "aof_rewrite_in_progress:0"}
}

func (n *Node) statsInfo(Process) []string {
	return []string{
		infoField("total_connections_received", n.lastSessionID),
		infoField("total_commands_processed", n.processed),
	}
}

// replicationInfo reports offsets in effects, where Redis counts bytes.
func (n *Node) replicationInfo(p Process) []string {
	lines := []string{"role:master"}
	if n.role == Replica {
		link := "down"
		if n.linked {
			link = "up"
		}
		host, port := p.address(n.primary)
		lines = []string{
			"role:slave",
			infoField("master_host", host),
			infoField("master_port", port),
			infoField("master_link_status", link),
			infoField("slave_repl_offset", n.offset),
			"slave_read_only:1",
		}
	}
	lines = append(lines, infoField("connected_slaves", len(n.followers)))
	for i, f := range n.followers {
		host, port := p.address(f.ID)
		lines = append(lines, fmt.Sprintf("slave%d:ip=%s,port=%d,state=online,offset=%d", i, host, port, f.Offset))
	}
	return append(lines, infoField("master_repl_offset", n.offset))
}

// keyspaceInfo leaves avg_ttl at 0, as Redis does until it has sampled keys.
func (n *Node) keyspaceInfo(Process) (lines []string) {
	var counts [numDatabases]struct{ keys, expiring int }
	for _, name := range n.index.allNames() {
		db, _ := trace.SplitKeyName(name)
		counts[db].keys++
		if n.index.state(name).expires {
			counts[db].expiring++
		}
	}
	for db, count := range counts {
		if count.keys > 0 {
			lines = append(lines, fmt.Sprintf("db%d:keys=%d,expires=%d,avg_ttl=0", db, count.keys, count.expiring))
		}
	}
	return lines
}
