package sqlitestore

import (
	"database/sql"
	"fmt"
	"path/filepath"
	"slices"
	"testing"
)

func wantRemembered(t *testing.T, dir string, want LessonsFolder) {
	t.Helper()
	if got, err := RememberedLessons(t.Context(), dir); got != want {
		t.Errorf("the remembered folder is %+v (%v), want %+v", got, err, want)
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
	wantRemembered(t, dir, LessonsFolder{})

	store := open(t, dir)
	for _, step := range []struct {
		path string
		want LessonsFolder
	}{
		{"", LessonsFolder{}},
		{"/course", LessonsFolder{"/course", true}},
		{"", LessonsFolder{"/course", false}},
		{"/other", LessonsFolder{"/other", true}},
	} {
		if err := store.RememberLessons(step.path); err != nil {
			t.Fatal(err)
		}
		wantRemembered(t, dir, step.want)
	}
}
