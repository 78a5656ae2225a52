package paste

import (
	"errors"
	"strings"

	"lockstep/sim/redis/resp"
	"lockstep/sim/trace"
)

// MaxSleep limits the shell's sleep and DEBUG SLEEP.
const MaxSleep = 10 * trace.Minute

// SleepTime returns how long c sleeps, and reports whether it is the shell's sleep or a DEBUG SLEEP.
func (c Command) SleepTime() (trace.Duration, bool) {
	isDebug := len(c.Args) == 3 && resp.Is(c.Args, "DEBUG") && resp.WordIs(c.Args, 1, "SLEEP") && isDecimal(c.Args[2])
	if !c.IsSleep && !isDebug {
		return 0, false
	}
	return parseSleep(c.Args[len(c.Args)-1])
}

// parseSleep parses a number of seconds such as "5" or ".5", or a number with one of the shell's units, such as "2m".
func parseSleep(word string) (trace.Duration, bool) {
	if isDecimal(word) {
		word += "s"
	}
	if word == "" || !strings.ContainsAny(word[len(word)-1:], "smh") || !isDecimal(word[:len(word)-1]) {
		return 0, false
	}

	d, err := trace.ParseDuration("0" + word)
	if errors.Is(err, trace.ErrTooLong) {
		return trace.MaxSpan, true
	}
	return d, err == nil
}

func isDecimal(word string) bool { return isNumber(strings.Replace(word, ".", "", 1)) }

// readSleep reports whether a row without its prompt starts with the shell's sleep. It makes l that sleep, or omits l
// if the row has more of the shell's syntax.
func (l *line) readSleep(row string) bool {
	split := splitShell(row)
	args := split.args()
	if len(args) != 2 || args[0] != "sleep" {
		return false
	}
	if _, ok := parseSleep(args[1]); !ok && !split.expands {
		return false
	}

	l.form = inShell
	if split.needsShell() || split.filter() != "" {
		l.omitted = ShellSyntax
		return true
	}
	l.args = args
	l.isSleep = true
	l.omitted = 0
	return true
}

// sleepsTooLong reports whether l sleeps for more than [MaxSleep].
func (l *line) sleepsTooLong() bool {
	d, _ := Command{Args: l.args, IsSleep: l.isSleep}.SleepTime()
	return d > MaxSleep
}
