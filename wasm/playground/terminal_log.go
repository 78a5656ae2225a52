package playground

import (
	"slices"
	"strings"

	"lockstep/sim/redis/resp"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/playback/pacing"
	"lockstep/web/playground/consoleguide"
	"lockstep/web/text/phrase"
	"lockstep/web/text/rediscli"
	"lockstep/web/text/words"
)

// What redis-cli says about a node that is down, and about one that goes down during a command.
const (
	connectionRefused = "Connection refused"
	connectionClosed  = "Server closed the connection"
)

// commandsUntil returns the commands that were typed up to a time. At the end, that is all of them.
func (l *loadedRun) commandsUntil(t trace.Time) (commands []*run.Action) {
	for i := range l.run.Actions {
		a := &l.run.Actions[i]
		reached := a.At <= t || l.player.AtEnd()
		if reached && a.Verb == run.Command && a.When == nil {
			commands = append(commands, a)
		}
	}
	return commands
}

// A logReader pairs commands with their replies. It takes the commands from the run's actions,
// because one that blocks has no event yet.
type logReader struct {
	phrases   phrase.Catalog
	run       *loadedRun
	nodes     []string
	addresses []serverAddress

	unsent   []*run.Action
	local    []localEntry     // that are not in the log yet
	captions []pacing.Caption // the same
	waiting  []*exchange      // oldest first
	log      []logEntry

	roles     trace.State  // has only the events that change a node's role, crash it or restart it, because keys are costly to fold
	lastReply *trace.Event // the latest reply to a typed command
	answered  *exchange    // the command that lastReply belongs to
	order     *trace.Event // the latest message that orders a promotion
}

// readLog returns the log at the playhead. An empty cluster's captions stand between its commands.
func (r *logReader) readLog() []logEntry {
	l, phrases := r.run, r.phrases
	if l.isEmptyCluster() {
		r.captions = l.player.Moment().Script.Captions
	}

	blocked := logLine{classRemark, phrases.Say("viewer.console.blocked")}
	for _, e := range l.events[:l.player.Happened()] {
		r.logUntil(e.T, blocked)
		r.read(e)
		for ; len(r.captions) > 0 && r.captions[0].Event <= e.Seq; r.captions = r.captions[1:] {
			r.addLine(classRemark, captionText(phrases, &r.captions[0]))
		}
	}
	r.logUntil(wholeRun, blocked)
	return r.log
}

// sendUntil logs the commands up to a time, with a line that stands in for their replies.
func (r *logReader) sendUntil(t trace.Time, placeholder logLine) {
	for len(r.unsent) > 0 && r.unsent[0].At <= t {
		count := 1
		if r.nextGoesToAll() {
			count = len(r.nodes)
		}
		var entry logEntry
		for _, a := range r.unsent[:count] {
			entry.exchanges = append(entry.exchanges, &exchange{command: a, reply: placeholder})
		}
		r.unsent = r.unsent[count:]
		r.waiting = append(r.waiting, entry.exchanges...)
		r.log = append(r.log, entry)
	}
}

// nextGoesToAll reports whether the unsent commands start with one that was sent to all nodes. The run
// holds that as one copy for each node, in the nodes' order and at consecutive times.
func (r *logReader) nextGoesToAll() bool {
	if !r.run.isEmptyCluster() || len(r.unsent) < len(r.nodes) {
		return false
	}
	first := r.unsent[0]
	for i, node := range r.nodes {
		a := r.unsent[i]
		inSequence := a.Target == node && a.At == first.At+trace.Time(i)
		if !inSequence || !slices.Equal(a.Args, first.Args) {
			return false
		}
	}
	return len(r.nodes) > 1
}

func (r *logReader) read(e *trace.Event) {
	switch {
	case e.Kind == trace.Start, e.Kind == trace.Promote, e.Kind == trace.Demote, e.Kind == trace.Heal && e.What == trace.WhatRestart:
		r.roles.Apply(e)
	case rediscli.IsTyped(e):
		r.readReply(e)
	case rediscli.IsRefusedReplicaOf(e):
		r.readRefusedReplicaOf(e)
	case e.Kind == trace.Fault && (e.What == trace.WhatCommand || e.What == trace.WhatFailover):
		r.readFault(e)
	case e.Kind == trace.Fault && e.What == trace.WhatCrash:
		r.roles.Apply(e)
		r.disconnect(e.Who, e.T)
	case e.Kind == trace.Send, e.Kind == trace.Deliver:
		r.readPromotionOrder(e)
	case e.Kind == trace.Expire && r.run.isEmptyCluster():
		r.addLine(classRemark, r.phrases.Say("viewer.console.expired", "key", clip(e.Key), "node", string(e.Node)))
	case e.Kind == trace.End:
		r.readEnd(e)
	}
}

// readFault settles a command that the trace records as a fault: one that could not run, or SENTINEL FAILOVER.
func (r *logReader) readFault(fault *trace.Event) {
	isCause := func(a *run.Action) bool { return a.Target == fault.Who && a.At == fault.T }
	switch {
	case fault.Why == trace.WhyNodeDown:
		r.settle(logLine{classFailed, connectionRefused}, isCause)
	case fault.What == trace.WhatFailover:
		reply := "OK"
		if text, refused := trace.FailoverError(fault.Why); refused {
			reply = "(error) " + text
		}
		for _, x := range r.settle(replyLine("SENTINEL", reply), isCause) {
			x.answered = true
		}
	default:
		r.settle(logLine{classFailed, r.run.narration(r.phrases, r.run.player.StepOf(fault.Seq)).Text}, isCause)
	}
}

func replyLine(command, reply string) logLine {
	if rediscli.IsError(reply) {
		return logLine{classFailed, rediscli.Reply(command, reply)}
	}
	return logLine{classReply, rediscli.Reply(command, reply)}
}

// readReply gives a reply to the oldest command that waits for it. The scenario's own commands have none.
func (r *logReader) readReply(e *trace.Event) {
	name := resp.Name(e.Cmd)
	reply := replyLine(name, r.withGivenAddresses(e))

	i := slices.IndexFunc(r.waiting, func(x *exchange) bool {
		sameName := x.command.Args[0] == e.Cmd[0] || rediscli.Command(x.command.Args[0]) == e.Cmd[0] // a trace quotes binary text
		return sameName && x.command.Target == string(e.Node)
	})
	if i < 0 {
		if strings.HasSuffix(name, "SUBSCRIBE") { // it replies for each channel and each message
			r.addLine(reply.class, reply.text)
		}
		return
	}

	x := r.waiting[i]
	x.reply = reply
	x.answered = true
	x.remark = r.remarkOn(e)
	r.waiting = slices.Delete(r.waiting, i, i+1)
	r.lastReply = e
	r.answered = x

	if closesConnection(e) {
		r.disconnect(string(e.Node), e.T)
	}
}

// closesConnection reports whether a node hangs up after a reply: that to QUIT, or that to a blocked
// command when the node becomes a replica.
func closesConnection(e *trace.Event) bool {
	return resp.Is(e.Cmd, "QUIT") || strings.HasPrefix(e.Reply, "(error) UNBLOCKED force unblock")
}

// readRefusedReplicaOf puts the reason below its command's error, unless that command was not typed.
func (r *logReader) readRefusedReplicaOf(e *trace.Event) {
	if last := r.lastReply; last != nil && last.T == e.T && string(last.Node) == e.Who {
		r.answered.remark = r.remarkOnRefusal(e)
	}
}

// readEnd marks the commands that the end of the run leaves without a reply. If there are some, or if
// the run has reached a limit, it says why the run has ended and offers a way on.
func (r *logReader) readEnd(end *trace.Event) {
	if len(r.unsent) == 0 && !consoleguide.EndsAtLimit(end) {
		return
	}

	at := words.Reading(r.phrases, trace.Local(end.T))
	unanswered := logLine{classFailed, r.phrases.Say("viewer.console.unanswered", "t", at)}
	r.settle(unanswered, func(*run.Action) bool { return true })
	r.sendUntil(wholeRun, logLine{classFailed, r.phrases.Say("viewer.console.ended", "t", at)})

	why := words.Known(r.phrases, "end", consoleguide.EndReason(end))
	entry := logEntry{text: []logLine{{classRemark, r.phrases.Say("event.end.empty", "why", why)}}}
	if len(r.run.run.Actions) > 0 {
		entry.buttons = append(entry.buttons, logButton{"undo", "play.do.undo"})
	}
	if r.run.isEmptyCluster() {
		entry.buttons = append(entry.buttons, logButton{"start-over", "card.start-over"})
	}
	r.log = append(r.log, entry)
}

// disconnect ends the wait of the commands that a node got before t.
func (r *logReader) disconnect(node string, t trace.Time) {
	r.settle(logLine{classFailed, connectionClosed}, func(a *run.Action) bool { return a.Target == node && a.At < t })
}

// settle ends the wait of the commands that match, with a line in place of their replies, and returns them.
func (r *logReader) settle(line logLine, matches func(*run.Action) bool) (settled []*exchange) {
	var waiting []*exchange
	for _, x := range r.waiting {
		if matches(x.command) {
			x.reply = line
			settled = append(settled, x)
		} else {
			waiting = append(waiting, x)
		}
	}
	r.waiting = waiting
	return settled
}

func (r *logReader) addLine(class, text string) {
	r.log = append(r.log, logEntry{text: []logLine{{class, text}}})
}
