package cli

import (
	"errors"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"

	"lockstep/server/storage/backup"
	"lockstep/server/storage/sqlitestore"
)

type backupCommand struct {
	Data string `placeholder:"DIR" env:"LOCKSTEP_DATA" help:"The server's data folder. By default, the one default folder of teach or serve that has data."`
	File string `arg:"" help:"File to create. It must not exist yet."`

	Redis string `hidden:"" env:"LOCKSTEP_REDIS"` // accepted only to explain that it is unsupported
}

// Validate rejects --redis, so that a Redis deployment does not back up an unused SQLite
// database.
func (c *backupCommand) Validate() error {
	if c.Redis != "" {
		return errors.New("this command copies only SQLite, which a server with --redis does not use. Back up Redis with redis-cli --rdb FILE (see docs/scaling.md). To back up lockstep.db anyway, remove --redis and unset LOCKSTEP_REDIS")
	}
	return nil
}

// Help says what a backup holds.
func (*backupCommand) Help() string {
	return fmt.Sprintf("FILE holds the database, the data folder's lessons, and those of every folder that --lessons has named, up to %d MiB of lessons. ", backup.MaxSize>>20) +
		"From a named folder, it takes only the kinds of file that Lockstep loads, without _drafts or hidden files. " +
		"If any of these cannot be copied, or a named folder is gone or empty, the rest is still saved, and the exit status is 1. To put FILE back, use lockstep restore. " +
		"This does not cover a server that runs with --redis: back up Redis instead."
}

// Run writes the backup.
func (c *backupCommand) Run(env *environment) (err error) {
	if c.Data, err = chooseDatabase(c.Data, env.stdout); err != nil {
		return err
	}
	if err := refuseStaleDatabase(c.Data, "Back up Redis instead (see docs/scaling.md)"); err != nil {
		return err
	}
	// A restore could take the folders of an earlier backup with this name for a part of this one.
	for _, path := range append(backup.FoldersBeside(c.File), c.File) {
		if _, err := os.Lstat(path); err == nil {
			return usagef("%s already exists; choose a new file name", escape(path))
		}
	}

	for _, path := range sqlitestore.UnfinishedBackups(filepath.Dir(c.File)) {
		fmt.Fprintf(env.stderr, "lockstep: warning: %s is part of an unfinished backup. Delete it, unless that backup is still running\n", escape(path))
	}

	// Trap signals, so that an interrupt still removes the unfinished copy.
	ctx, stop := signal.NotifyContext(env.ctx, stopSignals()...)
	defer stop()
	report, err := backup.Write(ctx, c.Data, c.File)
	if err != nil && ctx.Err() != nil {
		return errors.New("interrupted; no backup was written")
	}
	if err != nil {
		return err
	}

	if len(report.Omitted) == 0 {
		fmt.Fprintf(env.stdout, "Backup written to %s\n", escape(c.File))
	} else {
		fmt.Fprintf(env.stdout, "Incomplete backup written to %s\n", escape(c.File))
	}
	fmt.Fprintln(env.stdout, "  the database")
	var folders []string
	for _, folder := range report.Folders {
		fmt.Fprintf(env.stdout, "  %s from %s\n", countOfFiles(folder.Files), escape(folder.Path))
		if len(folder.Skipped) > 0 {
			fmt.Fprintf(env.stdout, "    not copied, because Lockstep does not load them: %s\n", listSkipped(folder.Skipped))
		}
		folders = append(folders, folder.Path)
	}
	flushOutput(env.stdout) // before any warning

	scored, checkErr := checkContents(ctx, c.Data, folders)
	for _, talk := range scored {
		if talk.folder == "" {
			talk.warn(env.stderr, "is not in the backup, or does not load. If it is in another folder, start the server once with --lessons and that folder, and back up again")
		}
	}
	return errors.Join(checkErr, c.omissionError(report.Omitted))
}

// omissionError says what a backup lacks and what to do about it, or returns nil if it lacks nothing.
func (c *backupCommand) omissionError(omitted []backup.Omission) error {
	if len(omitted) == 0 {
		return nil
	}
	advice := "The database and everything else are saved, and can be restored."
	if slices.ContainsFunc(omitted, func(o backup.Omission) bool { return !o.IsMissingFolder() }) {
		advice += " To include the rest, put it back, make it readable or move large files away, and back up again."
	}
	return fmt.Errorf("the backup lacks:%s\n%s%s", listOmissions(omitted), advice, adviseOnMissingFolders(c.Data, omitted))
}

func countOfFiles(n int) string {
	if n == 1 {
		return "1 file"
	}
	return fmt.Sprintf("%d files", n)
}

// listSkipped names only the first files, because a folder of lessons may be a whole project.
func listSkipped(names []string) string {
	const maxNames = 10
	if len(names) <= maxNames {
		return escape(strings.Join(names, ", "))
	}
	return fmt.Sprintf("%s and %d more", listSkipped(names[:maxNames]), len(names)-maxNames)
}

// listOmissions starts a line for each omission.
func listOmissions(omitted []backup.Omission) string {
	var list strings.Builder
	for _, o := range omitted {
		fmt.Fprintf(&list, "\n  %s: %s", escape(o.Path), escape(o.Reason))
	}
	return list.String()
}
