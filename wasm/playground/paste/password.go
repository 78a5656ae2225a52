package paste

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/web/text/rediscli"
)

// redact removes the passwords from a command, which is about to become a part of the page's address.
func redact(args []string) {
	rediscli.RedactPasswords(args)
	for i, arg := range args {
		args[i] = redactURL(arg)
	}
}

// Transcript returns the sessions and commands of s again, with their servers' names and without passwords. Unlike
// the text, it is safe to store. A command that names no server gets the prompt selected, and a line that does not
// run leaves only its [Omission.Mark].
func (s Source) Transcript(selected, dropped string) (rows []string) {
	for _, l := range s.lines {
		if l.omitted != 0 {
			rows = append(rows, l.omission().Mark(dropped))
		} else if l.opens || l.args != nil {
			rows = append(rows, l.transcribe(selected))
		}
	}
	return rows
}

// Mark returns a row with some words that takes the place of o. If a paste could stop at o, it can at that row too.
func (o Omission) Mark(words string) string {
	if o.Acts {
		return "$ " + words
	}
	return "# " + words
}

// transcribe returns a row that opens l's session or has its command, without the passwords that its own
// row may have in its arguments, in redis-cli's options or in the shell's variables.
func (l *line) transcribe(selected string) string {
	if l.isSleep {
		return rediscli.Command(l.args...)
	}
	if l.opens {
		host, port, isAddress := SplitAddress(l.server)
		if !isAddress { // it is a node
			return "redis-cli -h " + l.server
		}
		return "redis-cli -h " + host + " -p " + port
	}

	prompt := cmp.Or(l.server, selected, "redis")
	if l.database != "" && l.database != firstDatabase {
		prompt += "[" + l.database + "]"
	}
	args := slices.Clone(l.args)
	redact(args)
	return prompt + "> " + rediscli.Command(args...)
}

// redactURL removes the password from a text such as "redis://ana:secret@cache:6379". redis-cli also takes
// "redis://secret@cache", so the user's name goes too.
func redactURL(text string) string {
	scheme, rest, _ := strings.Cut(text, "://")
	at := strings.LastIndex(rest, "@")
	if at < 0 {
		return text
	}

	user, _, hasPassword := strings.Cut(rest[:at], ":")
	isPath := strings.ContainsAny(user, "/ ") // as in "https://example.org/@ana"
	if isPath || (!hasPassword && !strings.Contains(scheme, "redis")) {
		return text
	}
	return scheme + "://" + rediscli.Redacted + rest[at:]
}
