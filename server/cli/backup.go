package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"

	"lockstep/server/storage/sqlitestore"
)

type backupCommand struct {
	Data string `placeholder:"DIR" env:"LOCKSTEP_DATA" help:"The server's data folder. By default, the one default folder of teach or serve that has data."`
	File string `arg:"" help:"SQLite file to create. It must not exist yet."`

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

// Help explains how to restore.
func (*backupCommand) Help() string {
	return "The lessons that the server last loaded, from --lessons or DIR/lessons, are copied to FILE.lessons. If it has used both folders, the other goes to FILE.other-lessons. " +
		"To restore, place FILE in a new data folder as lockstep.db, and FILE.lessons as lessons, and start the server without --lessons. " +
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
	for _, path := range append(c.lessonsTargets(), c.File) {
		if _, err := os.Lstat(path); err == nil {
			return usagef("%s already exists; choose a new file name", escape(path))
		}
	}

	// Trap signals, so that an interrupt still removes the unfinished copy.
	ctx, stop := signal.NotifyContext(env.ctx, stopSignals()...)
	defer stop()
	defer programWorkers.Close() // loading a lesson plays its programs
	copies, err := c.write(ctx, env.stderr)
	if err != nil && ctx.Err() != nil {
		return errors.New("interrupted; no backup was written")
	}
	if err != nil {
		return err
	}

	fmt.Fprintf(env.stdout, "Backup written to %s\n", escape(c.File))
	for _, folder := range copies {
		folder.announce(env.stdout)
	}
	if err := c.warnOfMissingTalks(ctx, copies, env.stderr); err != nil {
		fmt.Fprintf(env.stderr, "lockstep: warning: cannot tell whether the backup has every talk that has scores: %s\n", escape(err.Error()))
	}
	return nil
}

// write copies the lessons, if there are any, and then the database. The database's file therefore
// appears only once the whole backup is complete.
func (c *backupCommand) write(ctx context.Context, stderr io.Writer) (_ []lessonsCopy, err error) {
	remembered, err := sqlitestore.RememberedLessons(ctx, c.Data)
	if err != nil {
		return nil, err
	}

	var written []string
	defer func() {
		if err != nil {
			for _, target := range written {
				os.RemoveAll(target)
			}
		}
	}()

	copies, err := c.planCopies(remembered, stderr)
	if err != nil {
		return nil, lessonsNotCopied(err)
	}
	for _, folder := range copies {
		if err := folder.write(ctx); err != nil {
			return nil, lessonsNotCopied(err)
		}
		written = append(written, folder.target)
	}
	return copies, sqlitestore.Backup(ctx, c.Data, c.File)
}

func lessonsNotCopied(err error) error {
	return fmt.Errorf("cannot back up the lessons, so no backup was written: %s", escape(err.Error()))
}
