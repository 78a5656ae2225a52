package sqlitestore

import (
	"database/sql"
	"fmt"
	"path/filepath"
	"reflect"
	"slices"
	"testing"
)

func wantRemembered(t *testing.T, dir string, want LessonsFolders) {
	t.Helper()
	if got, err := RememberedLessons(t.Context(), dir); !reflect.DeepEqual(got, want) {
		t.Errorf("the remembered folders are %+v (%v), want %+v", got, err, want)
	}
}

// Schema 5 has no folder of lessons. A backup reads it before the upgrade, and so without a migration.
func TestMigrationFromSchema5(t *testing.T) {
	dir := t.TempDir()
	db, err := sql.Open("sqlite", fileURI(filepath.Join(dir, fileName)))
	if err != nil {
		t.Fatal(err)
	}
	stamp := fmt.Sprintf("PRAGMA application_id = %d; PRAGMA user_version = 5", applicationID)
	for _, statement := range slices.Concat(migrations[:5], []string{stamp}) {
		if _, err := db.Exec(statement); err != nil {
			t.Fatal(err)
		}
	}
	db.Close()
	wantRemembered(t, dir, LessonsFolders{})

	store := open(t, dir)
	for _, step := range []struct {
		path   string
		forget string
		want   LessonsFolders
	}{
		{"", "", LessonsFolders{}},
		{"/course", "", LessonsFolders{[]string{"/course"}, "/course"}},
		{"", "", LessonsFolders{[]string{"/course"}, ""}},
		{"/other", "", LessonsFolders{[]string{"/course", "/other"}, "/other"}},
		{"", "/other", LessonsFolders{[]string{"/course"}, ""}},
	} {
		if err := store.RememberLessons(step.path); err != nil {
			t.Fatal(err)
		}
		if step.forget != "" {
			if err := ForgetLessons(t.Context(), dir, step.forget); err != nil {
				t.Fatal(err)
			}
		}
		wantRemembered(t, dir, step.want)
	}
}

func TestTheFolderOfAnEarlierReleaseIsStillRemembered(t *testing.T) {
	dir := t.TempDir()
	store := open(t, dir)
	if _, err := store.db.Exec("INSERT INTO lessons_folder VALUES (1, '/earlier', 1)"); err != nil {
		t.Fatal(err)
	}
	if err := store.RememberLessons("/later"); err != nil {
		t.Fatal(err)
	}
	wantRemembered(t, dir, LessonsFolders{[]string{"/earlier", "/later"}, "/later"})
}
