package paste

import (
	"errors"
	"slices"
	"strings"
	"unicode"

	"lockstep/sim/redis/resp"
	"lockstep/web/text/rediscli"
)

// A form is the way in which a line presents its command.
type form int

const (
	bare        form = iota
	afterPrompt      // one that only redis-cli or the console prints, such as "127.0.0.1:6379>" or "n1>"
	afterLabel       // such as "client1>"
	afterAngle       // a lone ">", which also starts a quotation in Markdown
	inShell          // such as "$ redis-cli GET job"
)

// A line is one scanned line of a text, joined with any further lines that its quotes span.
type line struct {
	number int
	text   string // as an [Omission] quotes it
	source string // its rows, as they were written
	end    lineEnd
	form   form
	fenced bool // it is in one of Markdown's code blocks

	// confirmed says that a ">" or "#" is a prompt, because the line has a reply, or is a fenced ">".
	confirmed    bool
	mayBeComment bool // it is a call of redis-cli after "#" or ">"

	isSleep      bool // as in a [Command]
	isBareCall   bool // it is a call of redis-cli with a command, and without a shell's prompt
	changesShell bool // it enters or leaves a container

	server   string
	database string // as in a [Command]
	connects bool   // as in a [Command]
	opens    bool   // it starts a session
	args     []string
	printed  Printed
	mistake  *Mistake // in place of args
	omitted  Reason   // or 0
	needless []string // the options that its command runs without

	printedPrimary string // the server that a sentinel names in the reply below it, or ""
}

// A lineEnd is the scanner's state after a line.
type lineEnd struct {
	row    int // the line's last one, counted from 1
	place  Place
	server string // of the open session, or ""
}

// acts is as in an [Omission].
func (l *line) acts() bool {
	return l.omitted == ShellSyntax || (l.omitted == NeedsShell && !l.changesShell)
}

func (l *line) omission() Omission {
	o := Omission{Line: l.number, Text: l.text, Reason: l.omitted, Acts: l.acts()}
	if o.Acts { // the reader may have to do it in the picture, and its last row may name the node
		o.Text = strings.Join(strings.Fields(l.source), " ")
	}
	return o
}

// runs reports whether l is to run, if the text has no mistake.
func (l *line) runs() bool { return l.omitted == 0 && (l.args != nil || l.mistake != nil) }

// is reports whether l has the command with a name.
func (l *line) is(name string) bool { return resp.Is(l.args, name) }

// A session is a redis-cli that an earlier line of the text has started. It gets the commands that name no server.
type session struct {
	server      string
	isRemote    bool   // it runs in a container or on another host, which its prompt calls 127.0.0.1
	unsupported string // an option that the console cannot honor, or ""
	isNew       bool   // it has had no command yet
}

// A scanner reads a text line by line, and judges each line by itself.
type scanner struct {
	rows  []string
	next  int // the index of the first unread row
	nodes []string

	typed   bool // the text has one line, so the visitor means it as a command
	fenced  bool
	session session
	place   Place
}

// scan returns the lines of text, without blank lines, fences and replies.
func scan(text string, nodes []string, from Place) (lines []*line) {
	s := scanner{
		rows:  slices.Collect(strings.Lines(text)),
		nodes: nodes,
		place: from,
		typed: isOneLine(text),
	}
	for s.next < len(s.rows) {
		if document := s.readHereDocument(); document != nil {
			lines = append(lines, document...)
		} else if l := s.readLine(); l != nil {
			l.printed = printedReply(s.rows[s.next:])
			l.readPrintedPrimary(s.rows[s.next:], nodes)
			s.followExit(l)
			lines = append(lines, s.finish(l))
		}
	}
	return lines
}

func isOneLine(text string) bool { return !strings.Contains(strings.TrimSpace(text), "\n") }

// finish returns l, which ends with the row that was read last.
func (s *scanner) finish(l *line) *line {
	l.source = strings.TrimSpace(strings.Join(s.rows[l.number-1:s.next], ""))
	l.end = lineEnd{row: s.next, place: s.place, server: s.session.server}
	return l
}

// followExit leaves redis-cli if a line is "exit" or "quit". Outside of redis-cli, it leaves the container.
func (s *scanner) followExit(l *line) {
	if len(l.args) != 1 || l.form == inShell || !(l.is("exit") || l.is("quit")) {
		return
	}
	if l.server == "" && s.place.Server == "" {
		s.place.Container = ""
	}
	s.session = session{}
	s.place.Server = ""
}

// readLine tries the forms from the most distinctive to the least: "C:\>redis-cli" is no label, and
// "# redis-cli" may be no comment.
func (s *scanner) readLine() *line {
	raw := s.rows[s.next]
	row := tidy(raw)
	s.next++
	l := &line{number: s.next, text: strings.TrimSpace(row), fenced: s.fenced}

	if strings.HasPrefix(row, markdownFence) {
		s.fenced = !s.fenced
		return nil
	}
	if prompt, rest := cutShellPrompt(row); prompt != "#" && prompt != ">" && l.readSleep(rest) {
		return l
	}
	if call, ok := cutShellCall(row); ok {
		s.readShellCall(l, s.joinRows(call, row))
		return l
	}
	isPrinted := !s.typed && (isReply(s.rows[s.next-1:]) || isNodesReply(l.text, s.nodes))
	if l.text == "" || isPrinted {
		return nil
	}
	if isCommentLine(row) {
		l.omitted = PlainText
		return l
	}
	if prompt, typed, ok := cutPrompt(row); ok {
		s.readPrompted(l, prompt, typed)
		return l
	}

	if s.typed {
		row = raw // as redis-cli would get it
	}
	s.readBare(l, row)
	return l
}

// tidy removes a row's indentation, the no-break spaces that web pages print, and the "$" that some put before
// every line of a terminal, as in "$ 10.0.0.5:6379> GET job".
func tidy(row string) string {
	row = strings.TrimLeftFunc(strings.ReplaceAll(row, "\u00a0", " "), unicode.IsSpace)

	unmarked := strings.TrimLeft(strings.TrimPrefix(row, "$"), blanks)
	prompt, _, _ := cutPrompt(unmarked)
	server, _ := splitPrompt(prompt)
	if _, _, isAddress := SplitAddress(server); isAddress {
		return unmarked
	}
	return row
}

func (s *scanner) readBare(l *line, row string) {
	look := lookOf(withoutComment(row, plainComment))
	wrapsCommand := look == likeText && mentionsCommand(row) // as in "ssh db redis-cli -a secret"
	isMeant := s.typed && look != likeSentence && look != likeCode && !wrapsCommand

	switch {
	case isSentinelSetting(row):
		l.omitted = SentinelSetting
	case hasRepeatCount(row):
		l.omitted = RepeatCount
	case look == likeCommand, isMeant:
		s.readCommand(l, row, plainComment)
		s.joinSession(l)
	case look == likeSentence, look == likeEither, mentionsCommand(row):
		l.omitted = Sentence
	default:
		l.omitted = PlainText
	}
}

func (s *scanner) readPrompted(l *line, prompt, typed string) {
	l.form, l.server = s.resolvePrompt(prompt)
	_, l.database = splitPrompt(prompt)
	switch {
	case strings.TrimSpace(typed) == "":
		return
	case isCommentLine(typed):
		l.omitted = PlainText
		return
	case hasRepeatCount(typed):
		l.omitted = RepeatCount
		return
	}

	if l.form != afterPrompt {
		l.confirmed = l.fenced || s.hasReply()
		l.omitted = doubtAbout(typed, s.hasReply())
		if l.omitted != 0 {
			return
		}
	}

	s.readCommand(l, typed, transcriptComment)
	switch {
	case l.server == "":
		s.joinSession(l)
	case l.server == s.session.server:
		l.connects = s.session.isNew
		s.session.isNew = false
	default:
		s.session = session{server: l.server}
	}
}

// hasReply reports whether a reply follows the row that was read last.
func (s *scanner) hasReply() bool { return isReply(s.rows[s.next:]) }

// doubtAbout returns why the text after something that may be a prompt does not run, or 0 if it does.
// isMeant says that something else speaks for a command, such as a reply below it.
func doubtAbout(typed string, isMeant bool) Reason {
	switch look := lookOf(withoutComment(typed, transcriptComment)); {
	case look == likeCommand, look == likeEither && isMeant:
		return 0
	case look == likeEither, look == likeSentence, mentionsCommand(typed):
		return Sentence
	}
	return PlainText
}

// resolvePrompt returns a prompt's form, and the node, address or label that it names, if any.
func (s *scanner) resolvePrompt(prompt string) (form, string) {
	name, _ := splitPrompt(prompt)
	host, port, isAddress := SplitAddress(name)

	switch {
	case prompt == "":
		return afterAngle, ""
	case name == "", slices.Contains(s.nodes, name):
		return afterPrompt, name
	case !isAddress:
		return afterLabel, name[:min(len(name), maxHostLength)]
	case s.place.owns(host, port):
		return afterPrompt, s.place.Server
	}
	return afterPrompt, serverAt(host, port, s.nodes)
}

// joinSession sends a command that names no server to the open session, if there is one.
func (s *scanner) joinSession(l *line) {
	l.server = s.session.server
	l.connects = s.session.isNew
	s.session.isNew = false
	if s.session.unsupported != "" {
		l.omitted = UnsupportedOption
		l.text = s.session.unsupported
	}
}

// readCommand gives l the arguments that start in text, or else a mistake. It reads further rows until the
// quotes are closed, but not past the next prompt.
func (s *scanner) readCommand(l *line, text string, isComment wordTest) {
	end := s.next
	text = withoutComment(text, isComment)
	args, err := rediscli.ParseCommand(text)
	for errors.Is(err, rediscli.ErrQuotes) && end < len(s.rows) && !s.endsQuotes(s.rows[end], l.form) {
		text = withoutComment(text+s.rows[end], isComment)
		args, err = rediscli.ParseCommand(text)
		end++
	}

	if err == nil || errors.Is(err, rediscli.ErrNoCommand) {
		l.args = args
		s.next = end
		return
	}
	l.reject(text, err)
}

// reject gives l a mistake in the quoting of its command.
func (l *line) reject(command string, err error) {
	if HasCurlyQuotes(command) {
		err = ErrCurlyQuotes
	}
	l.mistake = &Mistake{Line: l.number, Text: command, Err: err}
}

// endsQuotes reports whether a row starts a new command, although the quotes of one in some form are open.
// A script's "n>0 then" does not.
func (s *scanner) endsQuotes(row string, open form) bool {
	prompt, _, ok := cutPrompt(tidy(row))
	if !ok {
		return false
	}
	form, _ := s.resolvePrompt(prompt)
	return form == afterPrompt || form == open
}
