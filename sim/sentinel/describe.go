package sentinel

import (
	"cmp"
	"fmt"
	"strconv"

	"lockstep/sim/redis/resp"
	"lockstep/sim/trace"
)

// Info returns the lines of INFO sentinel.
func (s *Sentinel) Info(h Host) []string {
	status := "ok"
	if s.odown {
		status = "odown"
	} else if s.primary().down {
		status = "sdown"
	}

	primary := fmt.Sprintf("master0:name=%s,status=%s,address=%s,slaves=%d,sentinels=%d",
		h.Names[0], status, h.joined(string(s.disk.primary), ":"), len(s.nodes)-1, len(s.peers)+1)
	return []string{"sentinel_masters:1", primary}
}

func (h Host) joined(id, separator string) string {
	host, port := h.Address(id)
	return host + separator + port
}

// describe returns a server's entry in a reply, as field-value pairs. Of Redis's fields, an entry has
// those with a meaning in the simulation, in Redis's order.
func (h Host) describe(id, name, flags string, down bool, more ...string) resp.Reply {
	if down {
		flags = "s_down," + flags
	}
	host, port := h.Address(id)
	fields := []string{"name", name, "ip", host, "port", port, "runid", h.RunID(id), "flags", flags}
	return resp.BulksOf(append(fields, more...))
}

// kind returns the flag for a kind of server, such as "slave", and the one for a lost connection.
func (h Host) kind(id, flag string) string {
	if h.Crashed(id) {
		return flag + ",disconnected"
	}
	return flag
}

func (s *Sentinel) listPrimaries(h Host) resp.Reply {
	var list []resp.Reply
	for _, name := range h.Names {
		list = append(list, s.describePrimary(h, name))
	}
	return resp.ArrayOf(list...)
}

func (s *Sentinel) describePrimary(h Host, name string) resp.Reply {
	id := string(s.disk.primary)
	flags := h.kind(id, "master")
	if s.odown {
		flags = "o_down," + flags
	}
	return h.describe(id, name, flags, s.primary().down,
		"down-after-milliseconds", milliseconds(s.config.DownAfter),
		"config-epoch", strconv.FormatInt(s.disk.configEpoch, 10),
		"num-slaves", strconv.Itoa(len(s.nodes)-1),
		"num-other-sentinels", strconv.Itoa(len(s.peers)),
		"quorum", strconv.Itoa(s.config.Quorum),
		"failover-timeout", milliseconds(s.config.FailoverTimeout))
}

func (s *Sentinel) listReplicas(h Host) resp.Reply {
	var list []resp.Reply
	for _, n := range s.nodes {
		if n.id != s.disk.primary {
			list = append(list, s.describeReplica(h, n))
		}
	}
	return resp.ArrayOf(list...)
}

// describeReplica returns a replica's last known state. A former primary has no master until it is demoted.
func (s *Sentinel) describeReplica(h Host, n *node) resp.Reply {
	follows := n.follows
	if n.lastPong == 0 && !n.down { // a run starts with its replicas in place
		follows = s.disk.primary
	}

	host, port := "?", "0"
	if follows != "" {
		host, port = h.Address(string(follows))
	}
	link := "ok"
	if follows == "" || n.linkDown > 0 {
		link = "err"
	}

	id := string(n.id)
	return h.describe(id, h.joined(id, ":"), h.kind(id, "slave"), n.down,
		"master-link-status", link,
		"master-host", host,
		"master-port", port,
		"slave-priority", strconv.Itoa(s.config.priority(n.id)))
}

func (s *Sentinel) listPeers(h Host) resp.Reply {
	var list []resp.Reply
	for _, p := range s.peers {
		list = append(list, s.describePeer(h, p))
	}
	return resp.ArrayOf(list...)
}

func (s *Sentinel) describePeer(h Host, p *peer) resp.Reply {
	flags := h.kind(p.id, "sentinel")
	if s.agrees(p) {
		flags += ",master_down"
	}
	var leader string
	if p.leader != "" {
		leader = h.RunID(p.leader)
	}
	return h.describe(p.id, h.RunID(p.id), flags, !h.Reaches(p.id), "voted-leader", cmp.Or(leader, "?"))
}

func milliseconds(d trace.Duration) string { return strconv.Itoa(int(d / trace.Millisecond)) }
