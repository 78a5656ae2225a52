package code_test

import (
	"database/sql"
	"regexp"
	"testing"

	_ "modernc.org/sqlite"

	"lockstep/lessons"
)

// The fencing lesson's SQL writes and reads accept what its text and quiz say
// they do, after the store has recorded token 33 from B.
func TestFencingSQL(t *testing.T) {
	t.Parallel()
	text, err := lessons.FS.ReadFile("fencing.en.md")
	must(t, err)
	statements := regexp.MustCompile("(?s)```sql\n(.*?)```").FindAllStringSubmatch(string(text), -1)
	if len(statements) != 2 {
		t.Fatalf("the lesson has %d SQL statements, want a write and a read", len(statements))
	}
	db, err := sql.Open("sqlite", ":memory:")
	must(t, err)
	defer db.Close()
	db.SetMaxOpenConns(1)
	_, err = db.Exec("CREATE TABLE report (id INTEGER PRIMARY KEY, body, fence, owner)")
	must(t, err)
	for _, tt := range []struct {
		owner    string
		token    any
		accepted bool
	}{
		{"A", 32, false},
		{"A", 33, false},
		{"B", 33, true},
		{"C", 34, true},
		{"C", 40, true},
		{"A", nil, false},
	} {
		for _, statement := range statements {
			_, err := db.Exec("REPLACE INTO report VALUES (7, '', 33, 'B')")
			must(t, err)
			result, err := db.Exec(statement[1], sql.Named("body", "new"), sql.Named("token", tt.token), sql.Named("owner", tt.owner))
			must(t, err)
			rows, err := result.RowsAffected()
			must(t, err)
			if got := rows == 1; got != tt.accepted {
				t.Errorf("token %v from %s: accepted = %t, want %t, by\n%s", tt.token, tt.owner, got, tt.accepted, statement[1])
			}
		}
	}

	// A new holder's read must stop the old holder's write.
	write, read := statements[0][1], statements[1][1]
	_, err = db.Exec("REPLACE INTO report VALUES (7, 'old', 33, 'B')")
	must(t, err)
	var body string
	must(t, db.QueryRow(read, sql.Named("token", 34), sql.Named("owner", "C")).Scan(&body))
	result, err := db.Exec(write, sql.Named("body", "stale"), sql.Named("token", 33), sql.Named("owner", "B"))
	must(t, err)
	if rows, _ := result.RowsAffected(); body != "old" || rows != 0 {
		t.Errorf("read %q, and a stale write changed %d rows after\n%s", body, rows, read)
	}
}
