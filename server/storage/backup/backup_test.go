package backup

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockstep/server/storage/sqlitestore"
)

func TestANamedFolderGivesTheKindsOfFileThatLoad(t *testing.T) {
	copied := files{
		"draft.md":           "---\ndraft: true\n---\n![](pictures/a.PNG)",
		"broken.markdown":    "---\ntitle: \"unclosed\n---\n",
		"pictures/a.PNG":     strings.Repeat("more than one chunk ", 120_000),
		"pictures/empty.svg": "",
		"scenarios/mine.yml": "id: mine",
		"scenarios/lock.mjs": "export {}",
		"code/lock.py":       "pass",
	}
	course := copied.writeTo(t, t.TempDir())
	files{
		".env": "", "grades.xlsx": "", ".git/x.md": "", "week/_drafts/exam.md": "", "node_modules/x/README.md": "", "code/.env": "",
	}.writeTo(t, course)

	want := make(files)
	for name, text := range copied {
		want["lessons/"+name] = text
	}
	wantLessons(t, restoreAnew(t, backUp(t, newData(t, "A", course))), want)
}

func TestEveryFolderIsKeptApartThroughLaterBackups(t *testing.T) {
	autumn := files{"a.md": "first"}.writeTo(t, filepath.Join(t.TempDir(), "autumn", "lessons"))
	namesake := files{"a.md": "first"}.writeTo(t, filepath.Join(t.TempDir(), "autumn"))
	spring := files{"a.md": "last"}.writeTo(t, t.TempDir())
	dir := newData(t, "A", autumn, namesake, spring)
	files{"lessons/.notes": "own", "lessons/_drafts/exam.pdf": "own"}.writeTo(t, dir)

	own := "other-lessons/" + filepath.Base(dir)
	want := files{
		"lessons/a.md":                "last",
		"other-lessons/autumn/a.md":   "first",
		"other-lessons/autumn-2/a.md": "first",
		own + "/.notes":               "own",
		own + "/_drafts/exam.pdf":     "own",
	}
	for range 2 {
		dir = restoreAnew(t, backUp(t, dir))
		wantLessons(t, dir, want)
	}
}

func TestADataFoldersLessonsAreCopiedOnceIfTheyAreAlsoNamed(t *testing.T) {
	dir := t.TempDir()
	files{"lessons/a.md": "a", "other-lessons/b/b.pdf": "b"}.writeTo(t, dir)
	db, err := sqlitestore.Open(dir)
	must(t, err)
	defer db.Close()
	must(t, db.RememberLessons(filepath.Join(dir, "other-lessons", "b")))

	want := files{"lessons/b.pdf": "b", "other-lessons/" + filepath.Base(dir) + "/a.md": "a"}
	wantLessons(t, restoreAnew(t, backUp(t, dir)), want)
}

func TestAnIncompleteBackupKeepsTheRestAndSaysSoWhenRestored(t *testing.T) {
	gone := t.TempDir()
	course := files{"a.md": "a", "huge.png": ""}.writeTo(t, t.TempDir())
	huge := filepath.Join(course, "huge.png")
	must(t, os.Truncate(huge, MaxSize)) // a sparse file
	dir := newData(t, "A", gone, course)
	must(t, os.Remove(gone))

	restored := restoreAnew(t, backUp(t, dir, gone, huge), gone, huge)
	wantLessons(t, restored, files{"lessons/a.md": "a"})
	wantClasses(t, restored, "A")
}

func TestAFolderWithoutLessonsIsMissing(t *testing.T) {
	for name, left := range map[string]files{
		"an empty mount point":  {},
		"only a hidden file":    {".DS_Store": ""},
		"only files not loaded": {"week 1/handout.pdf": ""},
	} {
		t.Run(name, func(t *testing.T) {
			course := left.writeTo(t, t.TempDir())
			backUp(t, newData(t, "A", course), course)
		})
	}
}

func TestARestoredServerRemembersAMissingFolder(t *testing.T) {
	course := t.TempDir()
	restored := restoreAnew(t, backUp(t, newData(t, "A", course), course), course)
	backUp(t, restored, course)

	files{"a.md": "a"}.writeTo(t, course)
	wantLessons(t, restoreAnew(t, backUp(t, restored)), files{"other-lessons/" + filepath.Base(course) + "/a.md": "a"})
}

func TestAFileThatCannotBeReadIsOmitted(t *testing.T) {
	unreadable := t.TempDir() // permissions would not stop root, but nobody can read a folder as a file
	file := filepath.Join(t.TempDir(), "monday.db")
	omitted, err := sqlitestore.Backup(t.Context(), newData(t, "A"), file, []sqlitestore.File{{Name: "lessons/a.md", Path: unreadable}}, nil)
	must(t, err)
	wantOmitted(t, omitted, unreadable)
	wantLessons(t, restoreAnew(t, file, unreadable), files{})
}

func TestABackupWithoutLessonsIsADatabase(t *testing.T) {
	gone := t.TempDir()
	source := newData(t, "A", gone)
	must(t, os.Remove(gone))

	dir := t.TempDir()
	must(t, os.Rename(backUp(t, source, gone), filepath.Join(dir, "lockstep.db")))
	wantClasses(t, dir, "A")
	restoreAnew(t, backUp(t, dir)) // the earlier omission is not carried on
}

func TestABackupDuringWritesHasEveryEarlierWrite(t *testing.T) {
	dir := files{"lessons/a.md": "a"}.writeTo(t, t.TempDir())
	db, err := sqlitestore.Open(dir)
	must(t, err)
	defer db.Close()
	id := func(n int) string { return fmt.Sprintf("%07d", n) }

	const before = 20
	started, stop, stopped := make(chan struct{}), make(chan struct{}), make(chan error)
	go func() {
		var err error
		for n := 0; ; n++ {
			if n == before {
				close(started)
			}
			select {
			case <-stop:
				stopped <- err
				return
			default:
			}
			if err == nil {
				err = addClass(t, db, id(n))
			}
		}
	}()
	<-started
	file := backUp(t, dir)
	close(stop)
	must(t, <-stopped)

	restored := restoreAnew(t, file)
	got := slices.Sorted(slices.Values(classesIn(t, restored)))
	if len(got) < before {
		t.Fatalf("the backup has %d classes, want at least %d", len(got), before)
	}
	if last := got[len(got)-1]; last != id(len(got)-1) {
		t.Errorf("the backup has class %s, but only %d classes", last, len(got))
	}
	wantLessons(t, restored, files{"lessons/a.md": "a"})
}
