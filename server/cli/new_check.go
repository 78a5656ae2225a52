package cli

import (
	"embed"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
)

//go:embed starters/check_lock.*.txt starters/CheckLock.java.txt starters/check-lock.mjs.txt
var checkStarters embed.FS

// A checkStarter is a program that calls a user's lock for lockstep check -- COMMAND.
type checkStarter struct {
	language, template, file, command string
}

var checkStarterList = []checkStarter{
	{"python", "check_lock.py.txt", "check_lock.py", python + " check_lock.py"},
	{"go", "check_lock.go.txt", "checklock/main.go", "go run ./checklock"},
	{"java", "CheckLock.java.txt", "CheckLock.java", "java -cp CLASSPATH CheckLock.java"},
	{"node", "check-lock.mjs.txt", "check-lock.mjs", "node check-lock.mjs"},
}

type newCheckCommand struct {
	For string `placeholder:"python|go|java|node" help:"The language of the lock."`
}

// Run writes the starter into the current folder.
func (c *newCheckCommand) Run(env *environment) error {
	i := slices.IndexFunc(checkStarterList, func(s checkStarter) bool { return s.language == c.For })
	if c.For == "" {
		return usagef("--for is missing; add --for python, go, java or node")
	} else if i < 0 {
		return usagef("--for: no starter for %q; use python, go, java or node, or see lockstep check --help for any other language", c.For)
	}
	starter := checkStarterList[i]
	text, err := checkStarters.ReadFile("starters/" + starter.template)
	if err != nil {
		return err
	}
	path := filepath.FromSlash(starter.file)
	if err := createFile(path, string(text), regexp.QuoteMeta(filepath.Base(path)), "edit it, or move it away"); err != nil {
		return err
	}
	fmt.Fprintf(env.stdout, "Created %s\n\nMake it call your lock, with a short TTL, and then run:\n  lockstep check -- %s\n", path, starter.command)
	return nil
}
