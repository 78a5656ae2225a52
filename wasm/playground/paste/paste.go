// Package paste finds the Redis commands in a text that was typed or pasted into the console, such as this
// part of a tutorial:
//
//	Set the key on the primary, and read it on the replica.
//	127.0.0.1:6379> SET job a NX  # only if it is free
//	OK
//	$ redis-cli -p 6380 GET job
//
// It follows two rules:
//
//   - The reader says which node a server is. A server is named by an address, a container or a label, and
//     a text has nothing to run while the [Cluster] lacks an answer for one.
//   - Nothing is dropped or run by surprise. Prose does not run, and a line that does not run is an
//     [Omission], unless it is a printed reply.
//
// A bare line is one without a prompt. A label is a prompt that is neither an address nor a node, such as
// "client1>". A line break inside quotes belongs to the argument.
package paste

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"lockstep/sim/redis/resp"
)

// The causes of a [Mistake], besides the errors of rediscli.ParseCommand.
var (
	ErrCurlyQuotes      = errors.New("paste: curly quotes do not quote")
	ErrSecondConnection = errors.New("paste: two prompts need two connections to one node")
	ErrQuotation        = errors.New("paste: the line may be a quotation or a command")
	ErrLongSleep        = errors.New("paste: a sleep is longer than the limit")
)

// A Mistake is the reason why no line of a text can run.
type Mistake struct {
	Line int    // on which the command starts, counted from 1
	Text string // the command, as far as it was read
	Err  error
}

// A Command is one command of a text.
type Command struct {
	Line int
	Node string // or "" for the selected one
	Args []string

	IsSleep bool // it is the shell's sleep, which goes to no node

	Database    string // the number of the database that its prompt shows, or "" if it has no such prompt
	Connects    bool   // it is the first command of a call of redis-cli
	Disconnects bool   // that call ends with it

	Printed Printed // the reply that the text shows below it
}

// IsLocal reports whether c is "clear" or "help", which redis-cli runs without a server.
func (c Command) IsLocal() bool {
	return resp.Is(c.Args, "help") || (len(c.Args) == 1 && resp.Is(c.Args, "clear"))
}

// An Omission is a line, or a part of one, that does not run.
type Omission struct {
	Line   int
	Text   string // the line, or the option for [NeedlessOption] and [UnsupportedOption]
	Reason Reason

	Acts bool // it is a shell's line that may change a server, unlike one that enters or leaves a container
}

// A Reason says why there is an [Omission].
type Reason int

// The reasons. With NeedlessOption, the line's command runs.
const (
	PlainText         Reason = iota + 1 // it is a comment, has no command's name, or is a script's bare line
	Sentence                            // it has a command's name, but reads as prose
	NoPrompt                            // it is bare, in a text whose commands have prompts
	CommentedOut                        // its "#" or ">" may be no prompt, because the other commands have none like it
	RepeatCount                         // it starts with a number, as in "3 INCR n"
	ForSentinel                         // its server is a sentinel, and the cluster has none
	SentinelSetting                     // it is a line of sentinel.conf
	NeedsShell                          // it starts another program
	ShellSyntax                         // it is a call of redis-cli or sleep with a variable, or with an operator such as "&&"
	HereDocument                        // it is the input of a shell's command, as after "cat > redis.conf <<EOF"
	UnsupportedOption                   // an option of redis-cli changes what the command does
	NeedlessOption                      // an option changes only how redis-cli connects or prints
)

// A Paste lists the commands and omissions of a text, in the order of its lines.
type Paste struct {
	Commands  []Command
	Omissions []Omission

	// A session is a call of redis-cli without a command, which gets the commands that follow it.
	OpenSession string // the server that the text leaves redis-cli connected to, or ""
	Place       Place  // where the text ends

	// Unknown lists the servers that need an answer. If there are any, the commands must not run.
	Unknown []Server

	Source Source
}

// A Server is one that a text names, and that has no node yet.
type Server struct {
	Name          string // an address such as "127.0.0.1:6379" or "redis-replica:6379", or a label
	MayBeSentinel bool   // it has a sentinel's port or name, or gets a SENTINEL command
}

// Read returns what text holds, or else its first mistake. from is the place where the previous text has ended.
func Read(text string, cluster Cluster, from Place) (Paste, *Mistake) {
	return Source{}.Reread(text, cluster, from)
}

// Reread is like [Read] for a text that may be s after an edit.
func (s Source) Reread(text string, cluster Cluster, from Place) (Paste, *Mistake) {
	lines := scan(text, cluster.Nodes, from)
	omitUnprompted(lines)
	omitCommentedCalls(lines)
	omitScriptLines(lines)
	readRootLines(lines)
	if isSentByItself := isOneLine(text) && text != s.Text; !isSentByItself {
		s.restoreReadings(lines)
	}
	cluster.omitSentinels(lines)
	if mistake := cmp.Or(firstMistake(lines), cluster.checkConnections(lines)); mistake != nil {
		return Paste{}, mistake
	}

	p := Paste{Place: from, Unknown: cluster.unknownServers(lines), Source: Source{Text: text, lines: lines}}
	for _, l := range lines {
		p.add(l, cluster)
	}
	p.endAfter(lines)
	return p, nil
}

// endAfter gives p the place and the session that some lines leave.
func (p *Paste) endAfter(lines []*line) {
	if len(lines) == 0 {
		return
	}

	end := lines[len(lines)-1].end
	p.Place = end.place
	if slices.ContainsFunc(lines, func(l *line) bool { return l.opens && l.omitted == 0 && l.server == end.server }) {
		p.OpenSession = end.server
	}
}

func (p *Paste) add(l *line, cluster Cluster) {
	if l.omitted != 0 {
		p.Omissions = append(p.Omissions, l.omission())
		return
	}

	for _, option := range l.needless {
		isSame := func(o Omission) bool { return o.Reason == NeedlessOption && o.Text == option }
		if !slices.ContainsFunc(p.Omissions, isSame) {
			p.Omissions = append(p.Omissions, Omission{Line: l.number, Text: option, Reason: NeedlessOption})
		}
	}
	if l.args == nil {
		return
	}

	node, args := cluster.apply(l)
	redact(args)
	command := Command{
		Line:        l.number,
		Node:        node,
		Args:        args,
		IsSleep:     l.isSleep,
		Database:    l.database,
		Connects:    l.connects,
		Disconnects: l.form == inShell,
		Printed:     l.printed,
	}
	isSelect := func(c Command) bool { return resp.Is(c.Args, "SELECT") }
	if l.database == firstDatabase && slices.ContainsFunc(p.Commands, isSelect) {
		command.Database = "" // a transcript that was written by hand keeps its prompt after SELECT
	}
	if len(l.args) == 1 && resp.Is(l.args, "exit") { // redis-cli's other word for it
		command.Args = []string{"QUIT"}
	}
	p.Commands = append(p.Commands, command)
}

// omitUnprompted omits the bare commands of a transcript. They may be a part of a configuration file, whose
// "replicaof 127.0.0.1 6379" looks like a command.
func omitUnprompted(lines []*line) {
	isPrompted := func(l *line) bool { return l.runs() && l.form != bare && l.form != inShell }
	if !slices.ContainsFunc(lines, isPrompted) {
		return
	}

	for _, l := range lines {
		if l.form == bare && l.runs() {
			l.omitted = NoPrompt
		}
	}
}

// omitCommentedCalls omits lines such as "# redis-cli FLUSHALL" if other commands run without that mark.
// Otherwise, or if one of them has a reply, the mark is a shell's prompt.
func omitCommentedCalls(lines []*line) {
	showsPrompt := func(l *line) bool { return l.mayBeComment && l.confirmed }
	isUnmarked := func(l *line) bool { return l.runs() && !l.mayBeComment && !l.isSleep }
	if slices.ContainsFunc(lines, showsPrompt) || !slices.ContainsFunc(lines, isUnmarked) {
		return
	}

	for _, l := range lines {
		if l.mayBeComment && l.runs() {
			l.omitted = CommentedOut
		}
	}
}

// omitScriptLines omits the bare lines that are for a shell, although they start with the name of a Redis command.
// After "#!/bin/sh", that is each one outside a session. A text whose calls of redis-cli have no prompt may still
// have bare commands, as a tutorial does, so there it is only the shell's echo.
//
// They are plain text like a script's "cd /tmp", so that the paste does not stop at them.
func omitScriptLines(lines []*line) {
	hasShebang := len(lines) > 0 && !lines[0].fenced && strings.HasPrefix(lines[0].text, "#!/")
	hasBareCall := slices.ContainsFunc(lines, func(l *line) bool { return l.isBareCall })

	for _, l := range lines {
		if l.form != bare || !l.runs() || l.server != "" {
			continue
		}
		isEcho := strings.HasPrefix(l.text, "echo ") // the shell's names are in lower case
		if hasShebang || (hasBareCall && isEcho) {
			l.omitted = PlainText
		}
	}
}

// readRootLines reads lines such as "# sleep 5" and "# kill 4711" as a shell's, in a text whose calls of redis-cli
// show that "#" is a prompt.
func readRootLines(lines []*line) {
	if !slices.ContainsFunc(lines, func(l *line) bool { return l.runs() && l.mayBeComment }) {
		return
	}

	for _, l := range lines {
		row, isMarked := strings.CutPrefix(l.text, "# ")
		if !isMarked || l.omitted != PlainText || l.readSleep(row) {
			continue
		}
		if call, isProgram := cutShellCall(row); isProgram {
			l.omitted = NeedsShell
			l.changesShell = call.changesShell()
		}
	}
}

// firstMistake returns the first line that stops the whole text, or nil.
func firstMistake(lines []*line) *Mistake {
	// A ">" is certain to be a prompt only if the text marks its commands in no other way.
	marksOtherwise := slices.ContainsFunc(lines, func(l *line) bool {
		isCommand := l.runs() || l.omitted == NoPrompt
		hasOtherMark := l.form != afterAngle && l.form != inShell
		return isCommand && (l.fenced || hasOtherMark)
	})

	for _, l := range lines {
		if !l.runs() {
			continue
		}
		if l.mistake != nil {
			return l.mistake
		}
		if l.sleepsTooLong() {
			return &Mistake{Line: l.number, Text: l.text, Err: ErrLongSleep}
		}
		if l.form == afterAngle && !l.confirmed && marksOtherwise {
			return &Mistake{Line: l.number, Text: l.text, Err: ErrQuotation}
		}
	}
	return nil
}

// NeedsPrompt reports whether a command, as a line among others, runs only after a prompt.
func NeedsPrompt(command string) bool { return lookOf(command) != likeCommand }
