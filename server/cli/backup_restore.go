package cli

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"strings"

	"lockstep/server/storage/backup"
)

type restoreCommand struct {
	Data string `placeholder:"DIR" env:"LOCKSTEP_DATA" help:"The data folder to restore into. It is created if necessary."`
	File string `arg:"" help:"A file that lockstep backup wrote, in this release or an earlier one."`
}

// Help says what a restore changes.
func (*restoreCommand) Help() string {
	return "Stop the server that uses DIR first. The backup's structure and lessons are checked before anything changes, and whatever it replaces is moved to DIR/replaced-TIME. " +
		"The lessons that the server last loaded become DIR/lessons, and any others go to DIR/other-lessons. " +
		"If the backup is known to lack anything, or has a room or a learner that cannot be read, the rest is still restored, and the exit status is 1."
}

// Run restores the backup.
func (c *restoreCommand) Run(env *environment) error {
	if c.Data == "" {
		return usagef("--data: name the data folder to restore into%s", c.suggestDefaultFolders())
	}
	if info, err := os.Stat(c.Data); err == nil && !info.IsDir() {
		return usagef("--data: %s is a file; it must be a folder", escape(c.Data))
	}

	// Trap signals, so that an interrupt stops only before the first file is replaced.
	ctx, stop := signal.NotifyContext(env.ctx, stopSignals()...)
	defer stop()
	restored, err := backup.Restore(ctx, c.File, c.Data)
	if err != nil && ctx.Err() != nil {
		return errors.New("interrupted; run the command again")
	}
	if err != nil {
		return err
	}
	c.announce(env.stdout, restored)
	flushOutput(env.stdout) // before any warning

	own := dataFlag{Data: c.Data}.lessons()
	scored, checkErr := checkContents(ctx, c.Data, slices.Concat([]string{own}, restored.Others))
	for _, talk := range scored {
		if talk.folder == "" {
			talk.warn(env.stderr, "is not in the backup, or does not load. To see them, put its file in "+escape(own))
		} else if talk.folder != own {
			talk.warn(env.stderr, "is in another folder. To see them, start the server with --lessons "+shellQuote(talk.folder))
		}
	}
	if len(restored.Omitted) == 0 {
		return checkErr
	}
	return errors.Join(checkErr, fmt.Errorf("the backup lacks:%s\nEverything else is restored, and the server can start.%s",
		listOmissions(restored.Omitted), adviseOnMissingFolders(c.Data, restored.Omitted)))
}

// suggestDefaultFolders lists the commands after which a server, and the next backup, find the data without --data.
func (c *restoreCommand) suggestDefaultFolders() string {
	var list strings.Builder
	for _, folder := range []defaultFolder{folderOfTeach, folderOfServe} {
		choice, err := chooseData(dataRequest{own: &folder})
		if err != nil { // a user without a home has no default folders
			return ""
		}
		fmt.Fprintf(&list, "\n  lockstep restore %s --data %s   # for %s", shellQuote(c.File), shellQuote(choice.dir), folder.command)
	}
	return ". If you start the server without --data, run one of these:" + list.String()
}

func (c *restoreCommand) announce(out io.Writer, restored backup.Restored) {
	fmt.Fprintf(out, "Restored the database from %s into %s\n", escape(c.File), escape(c.Data))
	if restored.Lessons != "" {
		fmt.Fprintf(out, "The lessons that the server last loaded are in %s\n", escape(restored.Lessons))
	}
	for _, folder := range restored.Others {
		fmt.Fprintf(out, "Other lessons are in %s. To use them instead, name that folder with --lessons.\n", escape(folder))
	}
	if restored.Replaced != "" {
		fmt.Fprintf(out, "The replaced files are in %s\n", escape(restored.Replaced))
	}
	fmt.Fprintf(out, "Start the server's service, or run one of these:\n  lockstep teach --data %[1]s\n  lockstep serve --data %[1]s\n", shellQuote(c.Data))
}
