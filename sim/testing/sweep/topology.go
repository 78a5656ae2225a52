package sweep

import (
	"strconv"

	"lockstep/sim/redis"
	"lockstep/sim/resource"
	"lockstep/sim/trace"
	"lockstep/sim/world"
)

// longestDelay is the most extreme latency or replication lag that a sweep draws.
const longestDelay = 10 * trace.Minute

// Topologies.
const (
	single = iota
	replicated
	independent
	consensusOnly // a lock service without Redis
)

// addNodes generates the servers.
func (w *World) addNodes(g generator) {
	switch pick(g, "topology", single, replicated, replicated, independent, independent, consensusOnly) {
	case single:
		w.addRedis(g, trace.RoleMaster, 1)
	case replicated:
		w.addRedis(g, trace.RolePrimary, 1)
		w.addRedis(g, trace.RoleReplica, g.orMax("replicas", g.between("replicas", 1, 3), world.MaxNodes-1))
		w.addSentinels(g)
	case independent:
		w.addRedis(g, trace.RoleMaster, g.between("masters", 1, world.MaxNodes))
	case consensusOnly:
		w.addMembers(pick(g, "members", 1, 3, 5))
		return
	}
	if g.chance(40, "a lock service beside them") {
		w.addMembers(pick(g, "members", 1, 3))
	}
}

func (w *World) addRedis(g generator, role string, n int) {
	for range n {
		id := "n" + strconv.Itoa(len(w.Config.Nodes)+1)
		w.Config.Nodes = append(w.Config.Nodes, world.Node{
			ID: trace.NodeID(id), Role: role,
			Fsync:    pick(g, "fsync of "+id, redis.Never, redis.EverySecond, redis.Always),
			Priority: pick(g, "priority of "+id, 0, 10, 100, 100, 100),
		})
	}
}

func (w *World) addSentinels(g generator) {
	n := g.between("sentinels", 1, world.MaxSentinels)
	for i := range n {
		w.Config.Nodes = append(w.Config.Nodes, world.Node{ID: trace.NodeID("s" + strconv.Itoa(i+1)), Role: trace.RoleSentinel})
	}
	w.Config.Replication = world.Replication{
		Lag: g.millis("lag", 0, 60*ms), DownAfter: g.millis("down after", 50*ms, 400*ms), Quorum: g.between("quorum", 1, n/2+1),
		FailoverTimeout: pick(g, "failover timeout", 0, 50*ms, 300*ms, 2*trace.Second),
	}
	if g.chance(extremePercent, "a lag without end") {
		w.Config.Replication.Lag = longestDelay
	}
}

func (w *World) addMembers(n int) {
	for i := range n {
		w.Config.Nodes = append(w.Config.Nodes, world.Node{ID: trace.NodeID("m" + strconv.Itoa(i+1)), Role: trace.RoleConsensus})
	}
}

// nodesWithRole returns the nodes that have one of the roles.
func (w *World) nodesWithRole(roles ...string) []trace.NodeID {
	var list []trace.NodeID
	for i := range w.Config.Nodes {
		for _, role := range roles {
			if w.Config.Nodes[i].Role == role {
				list = append(list, w.Config.Nodes[i].ID)
			}
		}
	}
	return list
}

func (w *World) addResources(g generator) {
	for i := range g.orMax("how many", g.between("how many", 1, 2), world.MaxResources) {
		g := g.subN("r", i+1)
		r := resource.Config{
			ID:    "r" + strconv.Itoa(i+1),
			Kind:  pick(g, "kind", resource.Ledger, resource.Stock, resource.File),
			Guard: pick(g, "guard", resource.None, resource.None, resource.Fencing, resource.CompareAndSet, resource.IdempotencyKey, resource.UniqueConstraint),
		}
		if r.Kind == resource.Stock {
			r.Initial = strconv.Itoa(g.between("stock", 1, 3))
			r.Guard = pick(g, "stock guard", r.Guard, r.Guard, r.Guard, resource.ConditionalUpdate)
		}
		w.Config.Resources = append(w.Config.Resources, r)
	}
}

// addNetwork generates a network with jitter, usually some loss, and a few link overrides.
func (w *World) addNetwork(g generator) {
	w.Config.Network.Usual = randomLink(g.sub("usual"))
	names := newFaultGenerator(w).machines
	for i := range g.upTo("exceptions", 4) {
		g := g.subN("exception", i)
		w.Config.Network.Links = append(w.Config.Network.Links, world.LinkException{
			Between: [2]string(sample(g, "between", names, 2)), Link: randomLink(g),
		})
	}
	if g.chance(70, "what is worked on is within reach") {
		w.linkResources(world.Link{Min: 200, Max: 900})
	}
}

// linkResources overrides the link between every client and every resource.
func (w *World) linkResources(l world.Link) {
	for i := range w.Config.Clients {
		for _, r := range w.Config.Resources {
			w.Config.Network.Links = append(w.Config.Network.Links, world.LinkException{
				Between: [2]string{string(w.Config.Clients[i].ID), r.ID}, Link: l,
			})
		}
	}
}

func randomLink(g generator) world.Link {
	l := world.Link{Min: g.micros("least latency", 100, 3*ms)}
	l.Max = l.Min + g.micros("jitter", 0, 6*ms)
	switch {
	case g.chance(extremePercent, "it takes no time to speak of"):
		l.Min, l.Max = 1, 1
	case g.chance(extremePercent, "it may take for ever"):
		l.Max = longestDelay
	}
	if g.chance(60, "it loses messages") {
		l.LossPPM = uint64(g.upTo("loss", 80_000))
	}
	return l
}
