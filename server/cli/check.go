package cli

import (
	"cmp"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"

	"lockstep/lessons"
	"lockstep/server/checker/checkreport"
	"lockstep/server/checker/lockcheck"
	"lockstep/server/checker/requirements"
	"lockstep/server/javascript/bundle"
	"lockstep/sim/strictyaml"
)

// checkCommand is lockstep check, which has three modes:
//
//	lockstep check src/              runs JavaScript and TypeScript locks in the simulator
//	lockstep check -- python job.py  runs a real command, and provokes races
//	lockstep check --monitor LOG     reads a log of redis-cli monitor
type checkCommand struct {
	Files []string `arg:"" optional:"" name:"path" help:"JavaScript or TypeScript files, or folders to search for locks. To check a command instead, put it after --."`

	Allow       []string `placeholder:"ID" help:"Report findings with this ID, such as owner-only-release, without failing. Repeatable."`
	Strict      bool     `help:"Also fail if a file, a lock or a requirement was not checked, or a Redis call on the lock's key never ran. A note, or any other call that never ran, does not fail."`
	MaxWarnings *int     `placeholder:"N" help:"Also fail if there are more than N warnings."`
	Exclude     []string `placeholder:"PATTERN" sep:"none" help:"Skip paths in a folder that match this .gitignore-style pattern. Repeatable."`
	Format      string   `placeholder:"text|json|sarif" default:"text" help:"Output format: readable text, one JSON object per file, or a SARIF log."`
	OmitAllowed bool     `help:"Leave allowed findings out of the SARIF log, because GitHub would show them."`
	Verbose     bool     `short:"v" help:"Also print the test driver, related lessons, and faults the lock cannot survive."`
	Web         bool     `help:"Also serve a local browser replay of each finding."`
	Lang        string   `placeholder:"en|ms|zh" default:"en" help:"Language of the messages."`
	linksFlag   `embed:""`

	Client     string   `placeholder:"PACKAGE[@MAJOR]" help:"The Redis client package that the lock uses, such as ioredis or redis@4."`
	Env        []string `placeholder:"NAME=VALUE" sep:"none" help:"Set an environment variable for the lock. Repeatable."`
	Acquire    string   `placeholder:"FUNCTION" help:"The function that acquires the lock."`
	Release    string   `placeholder:"FUNCTION" help:"The function that releases the lock."`
	Permits    *int     `placeholder:"N" help:"Check the lock as a semaphore that admits N clients at once."`
	driverFlag `embed:""`

	logFlags     `embed:""`
	processFlags `embed:""`
}

// Help adds to lockstep check --help.
func (c *checkCommand) Help() string {
	return "With --monitor, checks a lock in any language from a log of its Redis commands. To record one, run redis-cli monitor > redis.log while you use the application.\n\n" +
		"With -- COMMAND, runs that command and provokes races. The command must acquire and release the lock on $REDIS_URL. It can be a test, a program or (with --request) a service. " +
		"The command and its requests have real effects, so give it a test database. A hard-coded address, or Spring's Sentinel or Cluster settings, will send it to your real Redis.\n\n" +
		"Exits with 0 if there are no findings or only warnings, and with 1 if a lock has an error. Exits with 2 if the input is invalid, no lock was found, a lock could not be checked, or some code that acquires a lock never ran."
}

// Run validates the command line, and checks files, a command or a log.
func (c *checkCommand) Run(env *environment) error {
	if err := c.validateInput(); err != nil {
		return err
	}
	command, err := c.commandToRun(env.afterDashes)
	if err != nil {
		return err
	}

	// The words of a command also arrive in Files, but are no paths.
	var paths []string
	if command == nil {
		if paths, err = expandWildcards(c.Files); err != nil {
			return err
		}
	}

	if err := cmp.Or(c.validateFlags(), c.validateFolders(paths)); err != nil {
		return err
	}
	allowed, err := c.allowedFindings()
	if err != nil {
		return err
	}
	if err := checkLang(c.Lang); err != nil {
		return err
	}
	phrases, err := lessons.Phrases(lessons.FS, c.Lang)
	if err != nil {
		return err
	}
	variables, err := c.variables()
	if err != nil {
		return err
	}

	builder := checkreport.Builder{Phrases: phrases, Allowed: allowed, Mask: checkreport.NewMask(variables)}
	switch {
	case c.Monitor != nil:
		return c.checkLog(env, phrases, allowed)
	case command != nil:
		return c.checkProcess(env, command, builder)
	}
	return c.checkPaths(env, paths, builder)
}

// checkPaths checks each file, even after one that cannot be run, and prints the results.
func (c *checkCommand) checkPaths(env *environment, paths []string, builder checkreport.Builder) error {
	phrases := builder.Phrases
	printer, err := c.checkFiles(env, paths, builder)
	if err != nil {
		return err
	}

	if c.Format != "text" { // these formats have no place for files that were never checked
		for _, line := range otherLockLines(phrases, printer.others) {
			fmt.Fprintln(env.stderr, line)
		}
	}
	for _, name := range printer.unusedVariables(c.Env) {
		fmt.Fprintf(env.stderr, "lockstep: warning: %s\n", phrases.Say("check-output.unused-variable", "name", name))
	}

	if c.Web && printer.hasReplays() {
		err = serveLocally(env, printer)
	} else {
		err = printer.finish(env.stdout, noServer)
	}
	if err != nil {
		return err
	}
	return printer.status(env.args)
}

// validateFlags refuses values and combinations that are wrong in every mode.
func (c *checkCommand) validateFlags() error {
	switch {
	case c.Format != "text" && c.Format != "json" && c.Format != "sarif":
		return usagef("--format: unknown format %q; use text, json or sarif", c.Format)
	case c.Permits != nil && (*c.Permits < 1 || *c.Permits > lockcheck.MaxPermits):
		return usagef("--permits: %d is not from 1 to %d; check a larger semaphore with a lower limit", *c.Permits, lockcheck.MaxPermits)
	case c.MaxWarnings != nil && *c.MaxWarnings < 0:
		return usagef("--max-warnings: %d is negative; use 0 to fail on any warning, or omit the flag to allow all", *c.MaxWarnings)
	case c.Web && c.Format != "text":
		return usagef("--web shows the replays in a browser and cannot be combined with --format %s", c.Format)
	case c.OmitAllowed && c.Format != "sarif":
		return usagef("--omit-allowed applies only to --format sarif")
	case c.Client != "" && !slices.Contains(bundle.ClientNames, c.Client):
		return usagef("--client: unknown client %q; use one of %s", c.Client, strings.Join(bundle.ClientNames, ", "))
	case c.Driver != "" && (c.Acquire != "" || c.Release != ""):
		return usagef("--driver already says which functions to call; omit it, or --acquire and --release")
	}
	return nil
}

// validateFolders refuses the flags that describe one lock if a folder is given, and those that
// need a folder if none is.
func (c *checkCommand) validateFolders(paths []string) error {
	i := slices.IndexFunc(paths, isFolder)
	if i < 0 {
		if c.Exclude != nil {
			return usagef("--exclude applies only to folders; a file that you name is always checked")
		}
		return nil
	}

	flag, ok := firstGiven([]flagUse{
		{"--driver", c.Driver != ""},
		{"--acquire", c.Acquire != ""},
		{"--release", c.Release != ""},
		{"--permits", c.Permits != nil},
	})
	if ok {
		return usagef("%s describes one lock, but %s is a folder; name the lock's file instead", flag, escape(paths[i]))
	}
	return nil
}

// flagUse says whether the user gave a flag.
type flagUse struct {
	name  string
	given bool
}

// firstGiven returns the name of the first of the flags that the user gave.
func firstGiven(flags []flagUse) (string, bool) {
	for _, flag := range flags {
		if flag.given {
			return flag.name, true
		}
	}
	return "", false
}

// allowedFindings parses the values of --allow.
func (c *checkCommand) allowedFindings() ([]requirements.ID, error) {
	var known []string
	for _, id := range lockcheck.FindingIDs {
		known = append(known, string(id))
	}

	var allowed []requirements.ID
	for _, name := range c.Allow {
		id := strings.TrimSpace(name)
		if !slices.Contains(known, id) {
			return nil, usagef("--allow: unknown requirement %q; %s", name, strictyaml.Suggest(name, known))
		}
		allowed = append(allowed, requirements.ID(id))
	}
	return allowed, nil
}

// hasFailure reports whether the results make the command exit with 1.
func (c *checkCommand) hasFailure(results ...*checkreport.Result) bool {
	return slices.ContainsFunc(results, (*checkreport.Result).Fails) || c.failsStrictly(results...) || c.tooManyWarnings(results...)
}

// failsStrictly reports whether --strict fails.
func (c *checkCommand) failsStrictly(results ...*checkreport.Result) bool {
	return c.Strict && checkreport.FailStrictly(results...)
}

// tooManyWarnings reports whether --max-warnings fails.
func (c *checkCommand) tooManyWarnings(results ...*checkreport.Result) bool {
	return c.MaxWarnings != nil && checkreport.Warnings(results...) > *c.MaxWarnings
}

func isFolder(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

var variableName = regexp.MustCompile(`^[A-Za-z_]\w*$`)

// variables returns the values of --env. Its errors quote no value, which may be a secret.
func (c *checkCommand) variables() (map[string]string, error) {
	if c.Env == nil {
		return nil, nil
	}
	variables := map[string]string{}
	for _, setting := range c.Env {
		name, value, ok := strings.Cut(setting, "=")
		if !ok || !variableName.MatchString(name) {
			return nil, usagef("--env: expected NAME=VALUE, such as --env LOCK_TTL=30; the name has only letters, digits and _")
		}
		variables[name] = value
	}
	return variables, nil
}
