package stage

import (
	"slices"
	"strings"

	"lockstep/internal/playground/rediscli"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/phrase"
	"lockstep/web/words"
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
		if reached := a.At <= t || l.player.AtEnd(); reached && a.Verb == run.Command && a.When == nil {
			commands = append(commands, a)
		}
	}
	return commands
}

// A logReader pairs commands with their replies. It takes the commands from the run's actions,
// because one that blocks has no event yet.
type logReader struct {
	phrases phrase.Catalog
	run     *loadedRun
	nodes   []string

	unsent  []*run.Action
	waiting []*exchange // oldest first
	log     []logEntry
}

// readLog returns the log at the playhead. An empty cluster's captions stand between its commands.
func readLog(phrases phrase.Catalog, l *loadedRun, commands []*run.Action) []logEntry {
	r := logReader{phrases: phrases, run: l, nodes: l.redisNodes(), unsent: commands}
	captions := l.player.Moment().Script.Captions
	if !l.isEmptyCluster() {
		captions = nil
	}
	blocked := logLine{classRemark, phrases.Say("viewer.console.blocked")}
	for _, e := range l.events[:l.player.Happened()] {
		r.sendUntil(e.T, blocked)
		r.read(e)
		for ; len(captions) > 0 && captions[0].Event <= e.Seq; captions = captions[1:] {
			r.addLine(classRemark, captionText(phrases, &captions[0]))
		}
	}
	r.sendUntil(wholeRun, blocked)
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
			entry.exchanges = append(entry.exchanges, &exchange{a, placeholder})
		}
		r.unsent = r.unsent[count:]
		r.waiting = append(r.waiting, entry.exchanges...)
		r.log = append(r.log, entry)
	}
}

// nextGoesToAll reports whether the unsent commands start with one that was sent to all nodes.
func (r *logReader) nextGoesToAll() bool {
	if !r.run.isEmptyCluster() || len(r.unsent) < len(r.nodes) {
		return false
	}
	first := r.unsent[0]
	for i, node := range r.nodes {
		if a := r.unsent[i]; a.Target != node || a.At != first.At+trace.Time(i) || !slices.Equal(a.Args, first.Args) {
			return false
		}
	}
	return len(r.nodes) > 1
}

func (r *logReader) read(e *trace.Event) {
	switch {
	case rediscli.IsTyped(e):
		r.readReply(e)
	case e.Kind == trace.Fault && e.What == trace.WhatCommand && e.Why != "":
		reason := connectionRefused
		if e.Why != trace.WhyNodeDown {
			reason = r.run.narration(r.phrases, r.run.player.StepOf(e.Seq)).Text
		}
		r.fail(reason, func(a *run.Action) bool { return a.Target == e.Who && a.At == e.T })
	case e.Kind == trace.Fault && e.What == trace.WhatCrash:
		r.fail(connectionClosed, func(a *run.Action) bool { return a.Target == e.Who && a.At < e.T })
	case e.Kind == trace.Expire && r.run.isEmptyCluster():
		r.addLine(classRemark, r.phrases.Say("viewer.console.expired", "key", clip(e.Key), "node", string(e.Node)))
	case e.Kind == trace.End:
		r.sendUntil(wholeRun, logLine{classFailed, r.phrases.Say("viewer.console.ended", "t", words.Reading(r.phrases, trace.Local(e.T)))})
	}
}

// readReply gives a reply to the oldest command that waits for it. The scenario's own commands have none.
func (r *logReader) readReply(e *trace.Event) {
	name := strings.ToUpper(e.Cmd[0])
	reply := logLine{classReply, rediscli.Reply(name, e.Reply)}
	if rediscli.IsError(e.Reply) {
		reply.class = classFailed
	}
	i := slices.IndexFunc(r.waiting, func(x *exchange) bool {
		sameName := x.command.Args[0] == e.Cmd[0] || rediscli.Command(x.command.Args[0]) == e.Cmd[0] // a trace quotes binary text
		return sameName && x.command.Target == string(e.Node)
	})
	if i >= 0 {
		r.waiting[i].reply = reply
		r.waiting = slices.Delete(r.waiting, i, i+1)
	} else if strings.HasSuffix(name, "SUBSCRIBE") { // it replies for each channel and each message
		r.addLine(reply.class, reply.text)
	}
}

// fail ends the wait of the commands that match.
func (r *logReader) fail(reason string, matches func(*run.Action) bool) {
	var waiting []*exchange
	for _, x := range r.waiting {
		if matches(x.command) {
			x.reply = logLine{classFailed, reason}
		} else {
			waiting = append(waiting, x)
		}
	}
	r.waiting = waiting
}

func (r *logReader) addLine(class, text string) {
	r.log = append(r.log, logEntry{line: logLine{class, text}})
}
