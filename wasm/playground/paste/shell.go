package paste

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/web/text/rediscli"
)

// shellPrograms are the programs with which tutorials set up, start and stop servers, often without a shell's prompt.
var shellPrograms = []string{
	"redis-server", "redis-sentinel", "valkey-server", "valkey-sentinel",
	"sudo", "docker", "docker-compose", "kubectl", "systemctl", "service", "kill", "pkill", "killall", "cat", "tee",
	"export",
}

// shells are the programs with which tutorials enter a container.
var shells = []string{"sh", "bash", "ash", "zsh"}

// cliNames are the names of redis-cli.
var cliNames = []string{"redis-cli", "valkey-cli"}

// execSwitches are the long options of "docker exec" and "kubectl exec" that take no value.
var execSwitches = []string{"--", "--stdin", "--tty", "--no-tty", "--interactive", "--detach", "--privileged", "--quiet"}

// needlessOptions maps the options of redis-cli that cannot change a reply here to their number of values.
// The nodes have no password and no TLS.
var needlessOptions = map[string]int{
	"-a": 1, "--pass": 1, "--user": 1, "--no-auth-warning": 0, "--tls": 0, "-c": 0, "--raw": 0, "--no-raw": 0,
}

// A shellCall is a row for a shell, such as "$ docker exec -it replica redis-cli GET job".
type shellCall struct {
	prompt     string // "$", or ""
	isRedisCLI bool
	container  string // "replica", if the row runs redis-cli or a shell in one, or ""
	program    string // "docker", which is the first word
	rest       string // "GET job"
}

// changesShell reports whether another program's call enters or leaves a container.
func (c shellCall) changesShell() bool { return c.container != "" || c.program == "exit" }

// cutShellCall reports whether a row is for a shell, and splits it. After "#" or ">", which also start a
// comment and a quotation, only redis-cli counts.
func cutShellCall(row string) (call shellCall, ok bool) {
	call.prompt, row = cutShellPrompt(row)
	words := strings.Fields(row)
	if len(words) == 0 {
		return call, false
	}

	isProgram := slices.Contains(shellPrograms, programName(words[0]))
	cli := slices.IndexFunc(words, isCLI)
	call.program = words[0]
	call.container = containerIn(words[:max(cli, 0)])
	isAfterSudo := cli == 1 && words[0] == "sudo"
	isInContainer := isProgram && call.container != ""
	call.isRedisCLI = cli == 0 || isAfterSudo || isInContainer
	if call.isRedisCLI {
		for _, word := range words[:cli+1] {
			_, row, _ = strings.Cut(row, word)
		}
		call.rest = row
		return call, true
	}

	if call.prompt == "#" || call.prompt == ">" {
		return call, false
	}
	if slices.Contains(shells, programName(words[len(words)-1])) {
		call.container = containerIn(words)
	}
	return call, call.prompt != "" || isProgram || isShellNamesake(row)
}

// isShellNamesake reports whether a row calls a program that has the name of a Redis command, as in
// "watch redis-cli ROLE" or "echo 'port 6380' >> redis.conf". The shell's names are in lower case.
func isShellNamesake(row string) bool {
	split := splitShell(row)
	args := split.args()
	if len(args) < 2 {
		return false
	}

	switch args[0] {
	case "watch", "time", "exec": // they run another program, which may be quoted together with its arguments
		words := strings.Fields(strings.Join(args[1:], " "))
		isProgram := len(words) > 1 && (words[0][0] == '-' || slices.Contains(shellPrograms, programName(words[0])))
		return isProgram || slices.ContainsFunc(words, isCLI)
	case "echo": // Redis's ECHO takes one argument
		rest := split.text[split.end:]
		return (strings.HasPrefix(rest, ">") || strings.HasPrefix(rest, "|")) && len(strings.Fields(rest)) > 1
	}
	return false
}

// cutShellPrompt splits off a prompt such as "$", "[root@db ~]#", "ana@web:~$", "C:\redis>" or "➜ ~".
func cutShellPrompt(row string) (prompt, rest string) {
	if after, found := strings.CutPrefix(row, "➜"); found {
		_, rest, _ = strings.Cut(strings.TrimSpace(after), " ") // the folder
		return "➜", rest
	}

	end := strings.IndexAny(row, "$#%>❯")
	if end < 0 {
		return "", row
	}
	place := row[:end]
	rest = strings.TrimLeft(row[end:], "$#%>❯")
	prompt = row[:len(row)-len(rest)]

	isLoneMark := place == "" && len([]rune(prompt)) == 1
	program, _ := cutWord(rest)
	isSetApart := strings.HasPrefix(rest, " ") || isCLI(program) // unlike "$redis" in PHP
	if (isLoneMark && isSetApart) || isShellPlace(place, row[end]) {
		return prompt, rest
	}
	return "", row
}

// isShellPlace reports whether text is the user, the host or the folder that a shell prints before a mark.
func isShellPlace(text string, mark byte) bool {
	words := strings.Fields(text)
	if len(words) == 0 || len(words) > 3 || isCommandName(words[0]) || strings.ContainsAny(text, `"'`) {
		return false
	}
	if mark == '>' {
		return strings.Contains(text, `:\`)
	}
	isMacOS := mark == '$' && strings.Contains(words[0], ":") && !strings.HasSuffix(text, " ") // "mac:redis ana$"
	return isMacOS || strings.ContainsAny(text, "@~") || text[0] == '/' || strings.HasPrefix(text, "bash-")
}

// programName returns "redis-cli" for "./src/redis-cli" and for "redis-cli.exe".
func programName(word string) string {
	return strings.TrimSuffix(word[strings.LastIndexAny(word, `/\`)+1:], ".exe")
}

func isCLI(word string) bool { return slices.Contains(cliNames, programName(word)) }

// containerIn returns "replica" for the words "docker exec -it replica" or "kubectl exec replica --", or else "".
func containerIn(words []string) string {
	start := slices.Index(words, "exec")
	if start < 0 {
		return ""
	}
	for i := start + 1; i < len(words); i++ {
		switch {
		case isExecOptionWithValue(words[i]):
			i++
		case words[i][0] != '-':
			return words[i]
		}
	}
	return ""
}

// isExecOptionWithValue reports whether the next word is an option's value, as after "--namespace" or "-itn".
func isExecOptionWithValue(word string) bool {
	if !strings.HasPrefix(word, "-") || strings.Contains(word, "=") {
		return false
	}
	if strings.HasPrefix(word, "--") {
		return !slices.Contains(execSwitches, strings.ToLower(word))
	}
	afterSwitches := strings.TrimLeft(word, "-itdqT")
	return len(afterSwitches) == 1
}

// joinRows returns the call of another program together with the rows that continue it. The "redis-cli" below
// "docker exec replica \" would otherwise lose its container.
func (s *scanner) joinRows(call shellCall, row string) shellCall {
	if call.isRedisCLI {
		return call
	}

	var joined strings.Builder
	for s.next < len(s.rows) && !slices.ContainsFunc(strings.Fields(row), isCLI) {
		start, continues := strings.CutSuffix(strings.TrimRight(row, blanks), `\`)
		if !continues {
			break
		}
		joined.WriteString(start + " ")
		row = tidy(s.rows[s.next])
		s.next++
	}
	call, _ = cutShellCall(joined.String() + row)
	return call
}

// readShellCall reads a call of redis-cli, which either has a command or opens a session.
func (s *scanner) readShellCall(l *line, call shellCall) {
	l.form = inShell
	s.session = session{}
	if !call.isRedisCLI {
		l.omitted = NeedsShell
		l.changesShell = call.changesShell()
		if l.changesShell {
			s.place = Place{Container: call.container}
		}
		return
	}

	// A row that names its container is typed outside of any.
	if call.container != "" {
		s.place.Container = ""
	}
	s.place.Server = ""
	localHost := cmp.Or(call.container, hostIn(call.prompt), s.place.Container, loopback)

	split := splitShell(call.rest)
	for split.continues && s.next < len(s.rows) {
		split = splitShell(split.text + s.rows[s.next])
		s.next++
	}

	opened, optionWords := s.readOptions(l, localHost, split.args())
	hasCommand := optionWords < len(split.words)
	if !hasCommand && !split.hasOperator() {
		s.session = opened
		if opened.isRemote {
			s.place.Server = opened.server
		}
	}

	switch {
	case opened.unsupported != "":
		l.omitted = UnsupportedOption
		l.text = opened.unsupported
	case hasCommand && s.mayBeProse(call.prompt, split.textFrom(optionWords)):
		l.omitted = Sentence
	case hasCommand:
		l.server = opened.server
		l.connects = true
		l.isBareCall = call.prompt == ""
		l.mayBeComment = call.prompt == "#" || call.prompt == ">"
		l.confirmed = s.hasReply()
		s.readShellCommand(l, split, optionWords)
	case split.needsShell():
		l.omitted = ShellSyntax
	default:
		l.server = opened.server
		l.opens = true
	}
}

// readShellCommand gives l the arguments after redis-cli's options, or else a mistake or an omission. It reads
// further rows until the quotes are closed, but not past the next prompt.
func (s *scanner) readShellCommand(l *line, split shellSplit, optionWords int) {
	for (split.inQuotes || split.continues) && s.next < len(s.rows) && !s.endsQuotes(s.rows[s.next], inShell) {
		split = splitShell(split.text + s.rows[s.next])
		s.next++
	}

	switch {
	case split.inQuotes, split.needsShell() && HasCurlyQuotes(split.textFrom(optionWords)):
		l.reject(split.text, rediscli.ErrQuotes)
	case split.needsShell():
		l.omitted = ShellSyntax
	default:
		l.args = split.args()[optionWords:]
	}
	if filter := split.filter(); filter != "" {
		l.needless = append(l.needless, filter)
	}
}

// mayBeProse reports whether a call of redis-cli may be a sentence about it.
func (s *scanner) mayBeProse(prompt, command string) bool {
	isDoubtful := prompt == "" || prompt == "#" || prompt == ">"
	return isDoubtful && doubtAbout(command, s.typed || s.hasReply()) != 0
}

// readOptions returns the session that the options at the start of args describe, and the number of words
// that they take. localHost is the container or the host on which redis-cli runs.
func (s *scanner) readOptions(l *line, localHost string, args []string) (opened session, words int) {
	host, port := loopback, defaultPort
	for words < len(args) && strings.HasPrefix(args[words], "-") {
		option := args[words]
		value := ""
		if words+1 < len(args) {
			value = args[words+1]
		}

		values := 1
		needlessValues, isNeedless := needlessOptions[option]
		switch {
		case option == "-h" && value != "":
			host = value
		case option == "-p" && isPort(value):
			port = value
		case option == "-p": // the fault is in its value
			return session{unsupported: strings.TrimSpace(option + " " + value)}, min(words+2, len(args))
		case option == "-n" && value == firstDatabase:
		case isNeedless:
			l.needless = append(l.needless, option)
			values = needlessValues
		default:
			return session{unsupported: option}, min(words+1+values, len(args))
		}
		words = min(words+1+values, len(args))
	}

	opened.isNew = true
	opened.isRemote = IsLoopback(host) && !IsLoopback(localHost)
	if opened.isRemote {
		host = localHost
	}
	opened.server = serverAt(host, port, s.nodes)
	return opened, words
}
