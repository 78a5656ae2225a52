package cli

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"slices"

	"lockstep/server/classroom/gradebook"
	"lockstep/server/course/talks"
	"lockstep/server/course/userfiles"
	"lockstep/server/storage/sqlitestore"
)

// A lessonsCopy is a folder of lessons in a backup. A class stores only answers, so its scores need the talk.
//
// A server reads either the data folder's lessons or those of --lessons. The two are not merged, because their
// files could conflict, and a restored server would publish lessons that the old one did not.
type lessonsCopy struct {
	source, target string

	// files is nil for the data folder's lessons, which are copied whole. The folder of --lessons may be a whole
	// project, so its copy has only the files that a server loads.
	files []string
}

// lessonsTargets returns the names of the copies. The first is the one to restore.
func (c *backupCommand) lessonsTargets() []string {
	return []string{c.File + ".lessons", c.File + ".other-lessons"}
}

// planCopies returns the folders to copy, starting with the one that the server last loaded.
func (c *backupCommand) planCopies(remembered sqlitestore.LessonsFolder, stderr io.Writer) ([]lessonsCopy, error) {
	own := dataFlag{Data: c.Data}.lessons()
	var copies []lessonsCopy
	if hasContent(own) {
		copies = append(copies, lessonsCopy{source: own})
	}

	if remembered.Path != "" && !isSameFolder(remembered.Path, own) {
		files, err := loadedFiles(remembered.Path, stderr)
		if err != nil {
			return nil, err
		}
		if len(files) > 0 {
			copies = append(copies, lessonsCopy{source: remembered.Path, files: files})
		}
		if remembered.InUse {
			slices.Reverse(copies)
		}
	}

	for i := range copies {
		copies[i].target = c.lessonsTargets()[i]
	}
	return copies, nil
}

// hasContent reports whether a folder has entries, or might. Copying it then reports why it cannot be read.
func hasContent(folder string) bool {
	if _, err := os.Lstat(folder); errors.Is(err, fs.ErrNotExist) {
		return false
	}
	entries, err := os.ReadDir(folder)
	return err != nil || len(entries) > 0
}

func isSameFolder(a, b string) bool {
	infoA, errA := os.Stat(a)
	infoB, errB := os.Stat(b)
	return errA == nil && errB == nil && os.SameFile(infoA, infoB)
}

// loadedFiles returns the files that a server would load from the folder of --lessons, and warns if there are
// none. A missing folder is no error, because a database may have been restored on another machine.
func loadedFiles(folder string, stderr io.Writer) ([]string, error) {
	if _, err := os.Stat(folder); isMissing(err) {
		fmt.Fprintf(stderr, "lockstep: warning: the folder that --lessons last named is gone, so it is not copied: %s\n", escape(folder))
		return nil, nil
	}

	reads := new(userfiles.ReadLog)
	if _, err := loadSilently(dataFlag{Data: folder, isLessons: true, reads: reads}); err != nil {
		return nil, err
	}
	files := reads.Names()
	if len(files) == 0 {
		fmt.Fprintf(stderr, "lockstep: warning: the folder that --lessons last named has no lessons, so it is not copied: %s\n", escape(folder))
	}
	return files, nil
}

// loadSilently loads lessons as a server does, without logging their mistakes.
func loadSilently(data dataFlag) (*content, error) {
	return new(serveCommand).loadContentFrom(data, slog.New(slog.DiscardHandler))
}

func (l lessonsCopy) write(ctx context.Context) error {
	if l.files == nil {
		return sqlitestore.BackupFolder(ctx, l.source, l.target)
	}
	return sqlitestore.BackupFiles(ctx, l.source, l.files, l.target)
}

func (l lessonsCopy) announce(out io.Writer) {
	fmt.Fprintf(out, "Lessons copied from %s to %s\n", escape(l.source), escape(l.target))
	for _, name := range l.files {
		fmt.Fprintf(out, "  %s\n", escape(name))
	}
}

// warnOfMissingTalks names the talks whose scores a server would not show after the backup is restored.
func (c *backupCommand) warnOfMissingTalks(ctx context.Context, copies []lessonsCopy, stderr io.Writer) error {
	missing, err := scoredTalks(ctx, c.Data)
	if err != nil {
		return err
	}

	restored := dataFlag{} // only the built-in talks
	if len(copies) > 0 {
		restored = dataFlag{Data: copies[0].target, isLessons: true}
	}
	if missing, err = talksNotIn(restored, missing); err != nil {
		return err
	}

	lost := missing
	if len(copies) > 1 {
		if lost, err = talksNotIn(dataFlag{Data: copies[1].target, isLessons: true}, missing); err != nil {
			return err
		}
	}

	for _, id := range missing {
		problem := "is not in the backup, or has a mistake. Start the server with --lessons and the talk's folder, and back up again"
		if !slices.Contains(lost, id) {
			problem = "is only in " + escape(copies[1].target) + ". To see them after a restore, name that folder with --lessons"
		}
		fmt.Fprintf(stderr, "lockstep: warning: the talk %s has scores, but %s\n", escape(id), problem)
	}
	return nil
}

// scoredTalks returns the IDs of the talks in which the members of any class have voted, in order.
func scoredTalks(ctx context.Context, dir string) ([]string, error) {
	ids := make(map[string]bool)
	err := sqlitestore.EachLearner(ctx, dir, func(data []byte) error {
		record := new(gradebook.Record)
		if err := json.Unmarshal(data, record); err != nil {
			return err
		}
		for _, id := range gradebook.AttendedTalks([]*gradebook.Record{record}) {
			ids[id] = true
		}
		return nil
	})
	return slices.Sorted(maps.Keys(ids)), err
}

// talksNotIn returns those of the IDs that a server with the given lessons has no talk for.
func talksNotIn(data dataFlag, ids []string) ([]string, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	loaded, err := loadSilently(data)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return talks.Find(loaded.talks, id) != nil }), nil
}
