// Package cli implements the lockstep command. [Run] is the entry point, and each field of
// the commands struct is one subcommand. Run lockstep --help for their flags.
//
// The exit status is 0 on success. For lockstep run, that includes a broken lock, unless
// the scenario expects another outcome. It is 2 for invalid input, with a message that
// names the flag, or the file and line, and says what is expected. It is 1 for any other
// failure, including an unexpected outcome or a finding of check or explore.
//
// Text output contains no terminal control characters except its own colors. All others are
// escaped, as in \x1b or \u202e.
package cli

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/alecthomas/kong"

	"lockstep/sim/scenario"
	"lockstep/web/text/phrase"
)

// Exit statuses.
const (
	exitOK     = 0
	exitFailed = 1
	exitUsage  = 2
)

// usageError is invalid input from the user. Its text starts with the flag's name. Callers
// must quote or escape the user's text, so that it cannot add lines.
type usageError struct{ text string }

func (e *usageError) Error() string { return e.text }

func usagef(format string, args ...any) error {
	return &usageError{fmt.Sprintf(format, args...)}
}

// commands is the command line's grammar, for kong. The help lists the groups in this order.
type commands struct {
	Version kong.VersionFlag `help:"Print the version."`

	Serve serveCommand `kong:"cmd,group='Start here:',set='addr=localhost:8080',set='demos=false',help='Take the course at http://localhost:8080, or host it.'"`
	Demo  demoCommand  `cmd:"" group:"Start here:" help:"Lose a lock in a live failover. Try: demo failover --web"`
	Teach teachCommand `kong:"cmd,group='Start here:',set='addr=:8080',set='demos=true',help='Give a talk, with votes on phones.'"`
	Check checkCommand `cmd:"" group:"Start here:" help:"Find the bugs in your own lock. Try: check PATH"`

	Run       runCommand       `cmd:"" group:"Experiment:" help:"Simulate a scenario, and print its events and verdict."`
	Scenarios scenariosCommand `cmd:"" group:"Experiment:" help:"List the scenarios."`
	Matrix    matrixCommand    `cmd:"" group:"Experiment:" help:"Run every failure against every kind of lock."`
	Explore   exploreCommand   `cmd:"" group:"Experiment:" help:"Find the fewest faults that break a lock."`
	Sandbox   sandboxCommand   `cmd:"" group:"Experiment:" help:"Serve a simulated cluster to real Redis clients."`
	Live      liveCommand      `cmd:"" group:"Experiment:" help:"Run lock clients against your own Redis."`

	New          newCommand          `cmd:"" group:"Write and host:" help:"Create a lesson, talk, exercise, scenario or check."`
	Lint         lintCommand         `cmd:"" group:"Write and host:" help:"Check your lessons and scenarios for errors."`
	Backup       backupCommand       `cmd:"" group:"Write and host:" help:"Back up a server's database and lessons, even while it runs."`
	Restore      restoreCommand      `cmd:"" group:"Write and host:" help:"Put a backup into a data folder."`
	ForgetFolder forgetFolderCommand `cmd:"" group:"Write and host:" help:"Drop a folder of lessons from later backups."`
	CopyToRedis  copyToRedisCommand  `cmd:"" group:"Write and host:" help:"Copy a server's rooms, classes and progress to Redis."`
}

// environment is the context and the output streams of a command.
type environment struct {
	ctx      context.Context
	stdin    io.Reader
	stdout   io.Writer
	stderr   io.Writer
	terminal bool // stdout is a terminal
	color    bool // stdout may be colored

	args        []string // the command line, without the program
	afterDashes []string // the arguments after --, which kong does not tell from the others
}

// exitRequest is the panic value that stops kong after --help and --version.
type exitRequest int

// Run executes a command line, given without the program name, until it finishes or ctx
// ends. It returns the exit status.
func Run(ctx context.Context, args []string, stdout, stderr io.Writer) (status int) {
	out := bufio.NewWriter(stdout)
	err := execute(&environment{ctx: ctx, stdin: os.Stdin, stdout: out, stderr: stderr, color: wantsColor(stdout), terminal: isTerminal(stdout)}, args)
	if flushErr := out.Flush(); (err == nil || errors.Is(err, errFailureFound)) && flushErr != nil {
		err = fmt.Errorf("cannot write: %w", flushErr)
	}
	if err == nil {
		return exitOK
	}
	if errors.Is(err, errFailureFound) {
		return exitFailed
	}
	fmt.Fprintf(stderr, "lockstep: %s\n", escapeLines(hideRedisCredentials(err.Error())))
	var usage *usageError
	var input *scenario.InputError
	if errors.As(err, &usage) || errors.As(err, &input) {
		return exitUsage
	}
	return exitFailed
}

// execute parses and runs a command. It converts a panic to an error, since a stack trace
// is of no use to a user.
func execute(env *environment, args []string) (err error) {
	defer func() {
		switch v := recover().(type) {
		case nil, exitRequest:
		default:
			err = panicError(v)
		}
	}()
	var c commands
	parser, err := kong.New(&c,
		kong.Name("lockstep"),
		kong.Description("Lockstep teaches distributed locks by breaking them."),
		kong.Writers(env.stdout, env.stderr),
		kong.Vars{"version": versionText()},
		kong.Exit(func(status int) { panic(exitRequest(status)) }),
		kong.ConfigureHelp(kong.HelpOptions{Compact: true, NoExpandSubcommands: true, FlagsLast: true, WrapUpperBound: 100}),
		kong.PostBuild(hideServerFlagsOfTeach),
	)
	if err != nil {
		return err
	}
	if err := checkUTF8(args); err != nil {
		return err
	}
	args = expandHelpAndVersion(args)
	command, err := parser.Parse(args)
	if err != nil {
		if hint := suggestDashesFor(args, err); hint != nil {
			return hint
		}
		return usagef("%s\nRun lockstep --help for usage.", rewordParseError(escape(err.Error())))
	}
	env.args = args
	if i := slices.Index(args, "--"); i >= 0 {
		env.afterDashes = args[i+1:]
	}
	return command.Run(env)
}

// panicError reports a panic as a bug in Lockstep.
func panicError(panicked any) error {
	return fmt.Errorf("this is a bug in Lockstep; please report it with the command you ran: %v", panicked)
}

// checkUTF8 rejects arguments that are not valid UTF-8. Kong would replace the invalid
// bytes, and so silently change the run.
func checkUTF8(args []string) error {
	for i, arg := range args {
		if utf8.ValidString(arg) {
			continue
		}
		name, value, ok := strings.Cut(arg, "=")
		if !ok || !strings.HasPrefix(name, "--") {
			name, value = fmt.Sprintf("argument %d", i+1), arg
			if i > 0 && strings.HasPrefix(args[i-1], "--") {
				name = args[i-1]
			}
		}
		return usagef("%s: %s is not valid UTF-8", escape(name), excerpt(hideRedisCredentials(value)))
	}
	return nil
}

// Patterns for kong's error messages that expose its internal grammar.
var (
	valueMissing     = regexp.MustCompile(`^(--[\w-]+): (?:expected \w+ value but got "EOL"|missing value)`)
	valueNotDuration = regexp.MustCompile(`^(--[\w-]+): expected duration but got ("(?s:.*)"): `)
	valueIsFlag      = regexp.MustCompile(`^(--[\w-]+): expected string value but got "(.*)" \((?:short|long) flag\)`)
)

// rewordParseError rewrites kong's error messages for users.
func rewordParseError(text string) string {
	if m := valueMissing.FindStringSubmatch(text); m != nil {
		return m[1] + ": expected a value"
	}
	if m := valueNotDuration.FindStringSubmatch(text); m != nil {
		return fmt.Sprintf("%s: %s: expected a duration, such as 90m or 12h", m[1], m[2])
	}
	if m := valueIsFlag.FindStringSubmatch(text); m != nil {
		return fmt.Sprintf("%s: %q looks like another option; if it is the value, write %s=%s", m[1], m[2], m[1], m[2])
	}
	switch {
	case text == `expected "<scenario>"`:
		return "SCENARIO is missing; run lockstep scenarios for a list"
	case strings.HasPrefix(text, "unexpected argument , "):
		return `unexpected argument ""` // kong would list every command
	case strings.HasPrefix(text, `expected one of "lesson", `):
		return "expected new lesson SLUG, new talk SLUG, new exercise SLUG, new scenario ID or new check --for LANGUAGE"
	}
	return text
}

func checkLang(lang string) error {
	if !slices.Contains(phrase.Languages[:], lang) {
		return usagef("--lang: unsupported language %q; available: %s", lang, strings.Join(phrase.Languages[:], ", "))
	}
	return nil
}

// outcomeError reports a run that failed or did not end as expected. It exits with 1.
type outcomeError struct{ text string }

func (e *outcomeError) Error() string { return e.text }
