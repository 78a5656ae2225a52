package story

import (
	"net"
	"slices"
	"strconv"
	"strings"

	"lockstep/server/live/redislog"
	"lockstep/sim/trace"
)

// addEntry adds the row of a log entry, unless the story does without it.
func (p *plot) addEntry(e redislog.Entry) {
	r := row{who: e.Who(), action: e.Text(p.say), result: e.ReplyText(p.say)}
	switch e.Kind {
	case redislog.Command:
		p.addCommand(e, r)
	case redislog.Reading:
		p.addReading(e, r)
	case redislog.Sentinel:
		p.addSentinelMessage(e)
	case redislog.Process:
		if action, pid, ok := strings.Cut(r.action, " → "); ok {
			r.action = action + " (" + pid + ")"
		}
		p.last().add(r)
	}
}

// addCommand adds a command of a client's attempt. Of the releases, it keeps those that undo a failed
// attempt, as after WAIT.
func (p *plot) addCommand(e redislog.Entry, r row) {
	t := p.turns[e.From]
	if t == nil || t.acquired {
		return
	}

	switch {
	case e.Purpose == trace.ToAcquire:
		t.attempt = t.step.add(r)
	case e.Purpose == trace.ToConfirm && r.result == "(integer) 0":
		r.mark = p.say.Say("demo.story.mark.unconfirmed")
		t.step.add(r)
	case e.Purpose != trace.ToRelease:
		t.step.add(r)
	case e.Releases():
		r.action = redislog.Entry{Words: e.Words[:2]}.Text(p.say) // the script, without its arguments
		r.mark = p.say.Say("demo.story.mark.released")
		t.step.add(r)
	}
}

// addReading adds a command of the demo itself.
func (p *plot) addReading(e redislog.Entry, r row) {
	switch {
	case r.result == "master_link_status:down" && p.hasLostPrimary(e.Servers[0]):
		return // the crash has a row already
	case e.Is("SENTINEL", "FAILOVER"):
		p.beginFailover()
	case e.Is("GET") && r.result == "(nil)" && p.promoted:
		r.mark = p.markLoss()
	}
	p.last().add(r)
}

// hasLostPrimary reports whether a node follows one that is down.
func (p *plot) hasLostPrimary(replica string) bool {
	primary := p.state.Node(p.state.Node(trace.NodeID(replica)).Follows)
	return primary != nil && primary.Down
}

// addSentinelMessage adds a step of a failover, with names for its addresses. The messages look like these:
//
//	+odown master lock 127.0.0.1 6379 #quorum 2/2
//	+switch-master lock 127.0.0.1 6379 127.0.0.1 6380
func (p *plot) addSentinelMessage(e redislog.Entry) {
	channel := e.Words[0]
	nodes, rest := p.nameAddresses(e.Words)
	r := row{who: e.Who(), action: strings.Join(slices.Concat([]string{channel}, nodes, rest), " ")}

	switch channel {
	case "+elected-leader":
		return // +switch-master says what came of it
	case "-sdown":
		if n := p.state.Node(trace.NodeID(nodes[0])); n != nil && n.Down {
			return // the node has not recovered
		}
	case "+sdown":
		r.gloss = p.say.Say("demo.story.gloss.sdown")
	case "+odown":
		count, _, _ := strings.Cut(e.Words[len(e.Words)-1], "/")
		n, _ := strconv.Atoi(count)
		r.gloss = p.say.Say("demo.story.gloss.odown", "n", spell(p.say, n))
	case "-failover-abort-not-elected":
		r.gloss = p.say.Say("demo.story.gloss.not-elected")
	case "+switch-master":
		r.gloss = p.say.Say("demo.story.gloss.switch", "node", nodes[len(nodes)-1])
	}

	// The sentinels repeat their messages in each round of an election.
	subject := channel + " " + nodes[0]
	isRepeat := func(earlier *row) bool { return strings.HasPrefix(earlier.action, subject) }
	if s := p.last(); !slices.ContainsFunc(s.rows, isRepeat) {
		s.add(r)
	}
}

// nameAddresses returns the names of the servers in a sentinel's message, and the words after the last one.
func (p *plot) nameAddresses(words []string) (nodes, rest []string) {
	if words[0] == "+switch-master" {
		return []string{p.nameOf(words[2], words[3]), p.nameOf(words[4], words[5])}, nil
	}
	return []string{p.nameOf(words[3], words[4])}, words[5:]
}

// nameOf returns the name of the demo's server at an address, or else that address.
func (p *plot) nameOf(host, port string) string {
	addr := net.JoinHostPort(host, port)
	for _, s := range p.servers {
		if s.Addr == addr {
			return s.ID
		}
	}
	return addr
}
