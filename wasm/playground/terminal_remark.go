package playground

import (
	"slices"
	"strings"

	"lockstep/sim/redis/resp"
	"lockstep/sim/trace"
	"lockstep/wasm/playground/paste"
	"lockstep/web/text/narrate"
	"lockstep/web/text/rediscli"
)

// remarkOn returns what the terminal adds to a reply that would mislead a visitor or leave them stuck, or "".
func (r *logReader) remarkOn(e *trace.Event) string {
	switch name := resp.Name(e.Cmd); {
	case rediscli.IsCut(e.Reply):
		return r.phrases.Say("viewer.console.cut")
	case strings.HasPrefix(e.Reply, "(error)") && slices.ContainsFunc(e.Cmd, paste.HasCurlyQuotes):
		return r.phrases.Say("viewer.paste.curly")
	case name == "SET" && isMalformed(e.Reply):
		return r.phrases.Say("viewer.console.set")
	case name != "WAIT" && needsSecondConnection(e.Reply): // WAIT needs a replica, and no other client
		return r.phrases.Say("viewer.console.connection")
	case r.run.isSentinel(string(e.Node)):
		return r.remarkAtSentinel(e)
	case name == "SENTINEL" && len(r.run.sentinels()) == 0:
		return r.phrases.Say("viewer.console.no-sentinel")
	case name == "SENTINEL" && sentinelAccepts(e.Cmd):
		return r.phrases.Say("viewer.console.sentinel", "node", r.run.sentinels()[0])
	case name == "SENTINEL":
		return r.phrases.Say("viewer.console.sentinel.refuses")
	case stopsServer(e.Cmd) && r.run.isEmptyCluster():
		return r.phrases.Say("viewer.console.shutdown")
	case stopsServer(e.Cmd): // only an empty cluster's nodes have a power button
		return r.phrases.Say("viewer.console.shutdown.fault")
	case name == "WATCH" && e.Reply == "OK" && r.run.isEmptyCluster():
		return r.phrases.Say("viewer.console.watch")
	case name == "MULTI" && e.Reply == "OK":
		return r.phrases.Say("viewer.console.multi")
	}
	return ""
}

// remarkAtSentinel says how to leave a sentinel that has got a command for a Redis node, and why a sentinel names
// another primary than the visitor expects.
func (r *logReader) remarkAtSentinel(e *trace.Event) string {
	if strings.HasPrefix(e.Reply, "(error) ERR unknown command") {
		return r.phrases.Say("viewer.console.at-sentinel")
	}

	givesAddress := resp.WordIs(e.Cmd, 1, "GET-MASTER-ADDR-BY-NAME")
	namesPrimary := givesAddress || resp.WordIs(e.Cmd, 1, "MASTER", "MASTERS") || strings.Contains(e.Reply, "master0:")
	if !namesPrimary || rediscli.IsError(e.Reply) {
		return ""
	}
	if order := r.run.pendingPromotion(&r.roles, e.T); order != nil && !strings.Contains(e.Reply, order.To) {
		return r.phrases.Say("viewer.console.failover.again")
	}

	primary, _, _ := strings.Cut(strings.TrimPrefix(e.Reply, `["`), `"`)
	_, isGiven := r.addressOf(primary)
	othersAreGiven := slices.ContainsFunc(r.addresses, func(a serverAddress) bool { return !r.run.isSentinel(a.server) })
	if givesAddress && !isGiven && othersAreGiven {
		return r.phrases.Say("viewer.address.simulated", "node", primary)
	}
	return ""
}

// sentinelAccepts reports whether a simulated sentinel runs a SENTINEL command. The viewer does not link
// sim/sentinel, so TestOnlyACommandThatASentinelAcceptsIsSentThere compares the two.
func sentinelAccepts(cmd []string) bool {
	if resp.WordIs(cmd, 1, "MASTERS", "MYID") {
		return len(cmd) == 2
	}
	return len(cmd) == 3 && resp.WordIs(cmd, 1, "GET-MASTER-ADDR-BY-NAME", "MASTER", "REPLICAS", "SLAVES", "SENTINELS", "CKQUORUM", "FAILOVER")
}

// stopsServer reports whether a command is meant to stop a server. One that reaches a node, such as an invalid
// SHUTDOWN or one in an old link, is refused.
func stopsServer(cmd []string) bool {
	if resp.Is(cmd, "DEBUG") {
		return resp.WordIs(cmd, 1, "SLEEP", "SEGFAULT")
	}
	return resp.Is(cmd, "SHUTDOWN")
}

// isMalformed reports whether a reply rejects the form of a command's arguments.
func isMalformed(reply string) bool {
	problems := []string{"syntax error", "wrong number of arguments", "value is not an integer"}
	return slices.ContainsFunc(problems, func(problem string) bool { return strings.HasPrefix(reply, "(error) ERR "+problem) })
}

// needsSecondConnection reports whether a reply shows that a command was sent to a connection that is
// blocked or subscribed. A tutorial sends it from another terminal.
func needsSecondConnection(reply string) bool {
	return strings.HasPrefix(reply, "(error) UNBLOCKED interrupted") || strings.HasPrefix(reply, "(error) ERR Can't execute")
}

// remarkOnRefusal says why the latest command, a REPLICAOF, had no effect. It offers one that would work,
// if another node is a primary and is up.
func (r *logReader) remarkOnRefusal(refusal *trace.Event) string {
	if replica := r.intendedReplica(refusal); replica != "" {
		command := rediscli.Command(r.lastReply.Cmd...)
		return r.phrases.Say("viewer.console.for-replica", "who", refusal.Who, "node", replica, "command", command)
	}

	reason := narrate.Event(r.phrases, &trace.State{Last: r.lastReply}, refusal)
	primary := r.latestPrimary(refusal.Who)
	if primary == nil {
		return reason
	}
	offer := r.phrases.Say("viewer.console.instead", "command", rediscli.Command("REPLICAOF", string(primary.ID), "6379"))
	return r.phrases.Say("sentence.and", "sentence", reason, "more", offer)
}

// intendedReplica returns the node that a refused REPLICAOF is probably for, if a primary was told to follow itself,
// or else "". A line of a replica's redis.conf does that when it is pasted at the primary's prompt.
func (r *logReader) intendedReplica(refusal *trace.Event) string {
	cmd := r.lastReply.Cmd
	namesItself := resp.Is(cmd, "REPLICAOF", "SLAVEOF") && cmd[1] == refusal.Who
	if !namesItself || r.roles.Node(trace.NodeID(refusal.Who)).Follows != "" {
		return ""
	}

	for _, name := range r.nodes {
		hasReplica := slices.ContainsFunc(r.roles.Nodes, func(n trace.NodeState) bool { return string(n.Follows) == name })
		if name != refusal.Who && !hasReplica && !r.roles.Node(trace.NodeID(name)).Down {
			return name
		}
	}
	return ""
}

// latestPrimary returns the running primary that was promoted last, or else the first one, or nil. An older
// one may have restarted empty, and would then erase its new replica's keys.
func (r *logReader) latestPrimary(except string) (latest *trace.NodeState) {
	for _, name := range r.nodes {
		n := r.roles.Node(trace.NodeID(name))
		if name == except || n.Down || n.Follows != "" {
			continue
		}
		if latest == nil || n.Promoted > latest.Promoted {
			latest = n
		}
	}
	return latest
}
