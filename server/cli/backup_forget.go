package cli

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"lockstep/server/storage/backup"
	"lockstep/server/storage/sqlitestore"
)

type forgetFolderCommand struct {
	Data   string `placeholder:"DIR" env:"LOCKSTEP_DATA" help:"The server's data folder. By default, the one default folder of teach or serve that has data."`
	Folder string `arg:"" help:"A folder that --lessons has named. It need not exist."`
}

// Help says what forgetting a folder changes.
func (*forgetFolderCommand) Help() string {
	return "A server remembers every folder that --lessons has named, and a backup fails while one is gone or empty. " +
		"This command deletes no file, and works while the server runs. A server that is started with the folder remembers it again."
}

// Run removes the folder from the database's record.
func (c *forgetFolderCommand) Run(env *environment) (err error) {
	if c.Data, err = chooseDatabase(c.Data, env.stdout); err != nil {
		return err
	}
	remembered, err := sqlitestore.RememberedLessons(env.ctx, c.Data)
	if err != nil {
		return err
	}
	folder, err := c.findAmong(remembered.All)
	if err != nil {
		return err
	}

	if err := sqlitestore.ForgetLessons(env.ctx, c.Data, folder); err != nil {
		return err
	}
	fmt.Fprintf(env.stdout, "Backups no longer include %s\n", escape(folder))
	return nil
}

// findAmong returns the remembered folder that the user means. Like --lessons, it also accepts the folder
// that holds lessons/.
func (c *forgetFolderCommand) findAmong(remembered []string) (string, error) {
	named, err := filepath.Abs(c.Folder)
	if err != nil {
		return "", err
	}
	for _, folder := range []string{named, filepath.Join(named, "lessons")} {
		if slices.Contains(remembered, folder) {
			return folder, nil
		}
	}

	if len(remembered) == 0 {
		return "", usagef("the server of %s remembers no folder of lessons", escape(c.Data))
	}
	var list strings.Builder
	for _, folder := range remembered {
		fmt.Fprintf(&list, "\n  %s", shellQuote(folder))
	}
	return "", usagef("the server does not remember %s; name one of these:%s", escape(named), &list)
}

// adviseOnMissingFolders says what to do about the remembered folders that a backup lacks, or returns "".
// Forgetting comes last, because the folder may only be on an unplugged drive.
func adviseOnMissingFolders(data string, omitted []backup.Omission) string {
	var commands strings.Builder
	for _, o := range omitted {
		if o.IsMissingFolder() {
			fmt.Fprintf(&commands, "\n  lockstep forget-folder --data %s %s", shellQuote(data), shellQuote(o.Path))
		}
	}
	if commands.Len() == 0 {
		return ""
	}
	return "\nPut each missing folder back, for example by plugging in its drive, and back up again." +
		"\nIf you have renamed or moved one, start the server once with --lessons and its new path, and then drop its old path." +
		"\nOnly if you no longer need a folder at its old path, drop it from later backups:" + commands.String()
}
