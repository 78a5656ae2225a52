package code_test

import (
	"database/sql"
	"regexp"
	"strings"
	"testing"

	_ "modernc.org/sqlite"

	"lockstep/lessons"
)

// sqlStatements returns the statements in a lesson's SQL fences, of which there must be n.
func sqlStatements(t *testing.T, file string, n int) (statements []string) {
	t.Helper()
	text, err := lessons.FS.ReadFile(file)
	must(t, err)
	for _, fence := range regexp.MustCompile("(?s)```sql\n(.*?);\n```").FindAllStringSubmatch(string(text), -1) {
		statements = append(statements, strings.Split(fence[1], ";")...)
	}
	if len(statements) != n {
		t.Fatalf("%s has %d SQL statements, want %d", file, len(statements), n)
	}
	return statements
}

// The SQL of the fencing lesson and the overview accepts what their text says it does, after the
// store has recorded token 33 from B.
func TestFencingSQL(t *testing.T) {
	t.Parallel()
	lesson, overview := sqlStatements(t, "fencing.en.md", 4), sqlStatements(t, "locks-in-ten-minutes.en.md", 4)
	issue, write, read, writeAsOwner := lesson[0], lesson[1], lesson[2], lesson[3]
	conditional := sqlStatements(t, "locks-and-idempotency.en.md", 3)[2]
	anyToken := strings.NewReplacer("= 2", "= :token").Replace
	addFence, readInvoice, readStatus, charge := overview[0], anyToken(overview[1]), overview[2], anyToken(overview[3])
	db, err := sql.Open("sqlite", ":memory:")
	must(t, err)
	defer db.Close()
	db.SetMaxOpenConns(1)
	_, err = db.Exec(`CREATE TABLE report (id INTEGER PRIMARY KEY, body, fence, owner);
		CREATE TABLE invoice (id INTEGER PRIMARY KEY, status);
		INSERT INTO invoice VALUES (42, 'unpaid');` + addFence + ";" + overview[1])
	must(t, err)
	var status string
	must(t, db.QueryRow(readStatus).Scan(&status))
	if status != "unpaid" {
		t.Errorf("the first holder of an existing invoice reads %q", status)
	}
	type step struct {
		statement, owner string
		token            any
		accepted         bool
	}
	for name, steps := range map[string][]step{
		"a lower token":        {{write, "A", 32, false}, {read, "A", 32, false}, {writeAsOwner, "A", 32, false}, {readInvoice, "A", 32, false}},
		"no token":             {{write, "A", nil, false}, {read, "A", nil, false}, {writeAsOwner, "A", nil, false}},
		"the same holder":      {{write, "B", 33, true}, {read, "B", 33, true}, {writeAsOwner, "B", 33, true}},
		"a reissued token":     {{write, "A", 33, true}, {writeAsOwner, "A", 33, false}},
		"higher tokens":        {{write, "C", 34, true}, {write, "B", 33, false}, {writeAsOwner, "D", 40, true}},
		"a new holder reads":   {{read, "C", 34, true}, {write, "B", 33, false}, {write, "C", 34, true}},
		"the row issues 34":    {{issue, "C", nil, true}, {write, "B", 33, false}, {write, "C", 34, true}},
		"a retried charge":     {{charge, "B", 33, true}, {charge, "B", 33, false}},
		"a retry, unfenced":    {{conditional, "B", nil, true}, {conditional, "B", nil, false}},
		"a new holder charges": {{readInvoice, "C", 34, true}, {charge, "B", 33, false}, {charge, "C", 34, true}},
	} {
		_, err := db.Exec("REPLACE INTO report VALUES (7, '', 33, 'B'); REPLACE INTO invoice VALUES (42, 'unpaid', 33)")
		must(t, err)
		for _, s := range steps {
			result, err := db.Exec(s.statement, sql.Named("body", "new"), sql.Named("token", s.token), sql.Named("owner", s.owner))
			must(t, err)
			rows, err := result.RowsAffected()
			must(t, err)
			if got := rows == 1; got != s.accepted {
				t.Errorf("%s: token %v from %s: accepted = %t, want %t, by\n%s", name, s.token, s.owner, got, s.accepted, s.statement)
			}
		}
	}
}
