package backup

import (
	"database/sql"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/server/classroom/roster"
	"lockstep/server/storage/sqlitestore"
)

// files holds the contents of some files, by their names with slashes.
type files map[string]string

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (f files) writeTo(t *testing.T, dir string) string {
	t.Helper()
	for name, text := range f {
		path := filepath.Join(dir, name)
		must(t, os.MkdirAll(filepath.Dir(path), 0o755))
		must(t, os.WriteFile(path, []byte(text), 0o644))
	}
	return dir
}

func filesIn(t *testing.T, dir string) files {
	t.Helper()
	found := make(files)
	must(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := os.ReadFile(filepath.Join(dir, name))
		found[name] = string(text)
		return err
	}))
	return found
}

// wantLessons compares the files in a data folder's folders of lessons.
func wantLessons(t *testing.T, dir string, want files) {
	t.Helper()
	got := filesIn(t, dir)
	maps.DeleteFunc(got, func(name, _ string) bool {
		return !strings.HasPrefix(name, "lessons/") && !strings.HasPrefix(name, "other-lessons/")
	})
	if !maps.Equal(got, want) {
		t.Errorf("the lessons are %.40q, want %.40q", got, want)
	}
}

func addClass(t *testing.T, db *sqlitestore.Store, id string) error {
	class := roster.Roster{ID: id, Kind: roster.Class, Expires: time.Now().Add(time.Hour)}
	return db.Rosters().Create(t.Context(), class, 1<<20)
}

// newData returns a data folder with one class, whose server was started with each of some folders in turn.
func newData(t *testing.T, class string, named ...string) string {
	t.Helper()
	dir := t.TempDir()
	db, err := sqlitestore.Open(dir)
	must(t, err)
	defer db.Close()

	must(t, addClass(t, db, class))
	for _, folder := range named {
		must(t, db.RememberLessons(folder))
	}
	return dir
}

func classesIn(t *testing.T, dir string) (ids []string) {
	t.Helper()
	db, err := sqlitestore.Open(dir)
	must(t, err)
	defer db.Close()

	classes, err := db.Rosters().List(t.Context(), roster.Class)
	must(t, err)
	for _, class := range classes {
		ids = append(ids, class.ID)
	}
	return ids
}

func wantClasses(t *testing.T, dir string, want ...string) {
	t.Helper()
	if got := classesIn(t, dir); !slices.Equal(got, want) {
		t.Errorf("%s has the classes %q, want %q", dir, got, want)
	}
}

func wantOmitted(t *testing.T, omitted []Omission, want ...string) {
	t.Helper()
	var got []string
	for _, o := range omitted {
		got = append(got, o.Path)
	}
	if !slices.Equal(got, want) {
		t.Errorf("the omissions are %q, want those of %q", omitted, want)
	}
}

// backUp writes a backup that must lack exactly the given paths.
func backUp(t *testing.T, dir string, omitted ...string) (file string) {
	t.Helper()
	file = filepath.Join(t.TempDir(), "monday.db")
	report, err := Write(t.Context(), dir, file)
	must(t, err)
	wantOmitted(t, report.Omitted, omitted...)
	return file
}

// restoreAnew restores a backup that must lack exactly the given paths into a new folder.
func restoreAnew(t *testing.T, file string, omitted ...string) (dir string) {
	t.Helper()
	dir = filepath.Join(t.TempDir(), "restored")
	restored, err := Restore(t.Context(), file, dir)
	must(t, err)
	wantOmitted(t, restored.Omitted, omitted...)
	return dir
}

func execute(t *testing.T, file, statement string, args ...any) {
	t.Helper()
	db, err := sql.Open("sqlite", file)
	must(t, err)
	defer db.Close()
	_, err = db.Exec(statement, args...)
	must(t, err)
}
