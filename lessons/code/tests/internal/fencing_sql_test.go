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

// openReport returns a database with an empty report and an unpaid invoice, after the lessons' ALTER TABLE.
func openReport(t *testing.T) *sql.DB {
	t.Helper()
	db, err := sql.Open("sqlite", ":memory:")
	must(t, err)
	t.Cleanup(func() { db.Close() })
	db.SetMaxOpenConns(1)
	_, err = db.Exec(`CREATE TABLE report (id INTEGER PRIMARY KEY, body, owner);
		CREATE TABLE invoice (id INTEGER PRIMARY KEY, status);
		INSERT INTO report VALUES (7, '', NULL);
		INSERT INTO invoice VALUES (42, 'unpaid');` +
		sqlStatements(t, "fencing.en.md", 5)[0] + ";" + sqlStatements(t, "locks-in-ten-minutes.en.md", 3)[0])
	must(t, err)
	return db
}

// changesRow reports whether a statement changes exactly one row.
func changesRow(t *testing.T, db *sql.DB, statement string, args ...any) bool {
	t.Helper()
	result, err := db.Exec(statement, args...)
	must(t, err)
	rows, err := result.RowsAffected()
	must(t, err)
	return rows == 1
}

// Pauses can put two clients' statements in any order. Each letter is that client's next statement,
// and a client whose write matches no row starts again.
func TestTokensFromTheDatabaseLoseNoUpdate(t *testing.T) {
	t.Parallel()
	lesson := sqlStatements(t, "fencing.en.md", 5)
	issue, write := lesson[1], lesson[2]
	for order, want := range map[string]string{
		"AABB": "AB", "BBAA": "BA", "ABABAA": "BA", "ABBAAA": "BA", "BABABB": "AB", "BAABBB": "AB", "ABAABABB": "AB",
	} {
		db := openReport(t)
		tokens, bodies := map[rune]int64{}, map[rune]string{}
		for _, client := range order {
			if token := tokens[client]; token != 0 {
				changesRow(t, db, write, sql.Named("body", bodies[client]+string(client)), sql.Named("token", token), sql.Named("fence", token))
				delete(tokens, client)
				continue
			}
			var token int64
			var body string
			must(t, db.QueryRow(issue).Scan(&token, &body))
			tokens[client], bodies[client] = token, body
		}
		var got string
		must(t, db.QueryRow("SELECT body FROM report").Scan(&got))
		if got != want {
			t.Errorf("%s leaves the lines %q, want %q", order, got, want)
		}
	}
}

// The SQL of the fencing lesson and the overview accepts what their text says it does, after the
// store has recorded token 33 from B.
func TestFencingSQL(t *testing.T) {
	t.Parallel()
	lesson, overview := sqlStatements(t, "fencing.en.md", 5), sqlStatements(t, "locks-in-ten-minutes.en.md", 3)
	issue, write, writeAsOwner, read := lesson[1], lesson[2], lesson[3], lesson[4]
	conditional := sqlStatements(t, "locks-and-idempotency.en.md", 3)[2]
	readInvoice, charge := overview[1], strings.ReplaceAll(overview[2], "= 2", "= :token")
	db := openReport(t)
	var token int
	var status string
	must(t, db.QueryRow(readInvoice).Scan(&token, &status))
	if token != 1 || status != "unpaid" {
		t.Errorf("the first holder of an existing invoice gets token %d and reads %q", token, status)
	}
	type step struct {
		statement, owner string
		token            any
		accepted         bool
	}
	for name, steps := range map[string][]step{
		"a lower token":        {{write, "A", 32, false}, {read, "A", 32, false}, {writeAsOwner, "A", 32, false}, {charge, "A", 32, false}},
		"no token":             {{write, "A", nil, false}, {read, "A", nil, false}, {writeAsOwner, "A", nil, false}},
		"the same holder":      {{write, "B", 33, true}, {read, "B", 33, true}, {writeAsOwner, "B", 33, true}},
		"a reissued token":     {{write, "A", 33, true}, {writeAsOwner, "A", 33, false}},
		"higher tokens":        {{writeAsOwner, "C", 34, true}, {write, "B", 33, false}, {writeAsOwner, "D", 40, true}},
		"a new holder reads":   {{read, "C", 34, true}, {write, "B", 33, false}, {write, "C", 34, true}},
		"the row issues 34":    {{issue, "C", nil, true}, {write, "B", 33, false}, {write, "C", 34, true}},
		"a retried charge":     {{charge, "B", 33, true}, {charge, "B", 33, false}},
		"a second request":     {{charge, "B", 33, true}, {readInvoice, "C", nil, true}, {charge, "C", 34, false}},
		"a retry, unfenced":    {{conditional, "B", nil, true}, {conditional, "B", nil, false}},
		"a new holder charges": {{readInvoice, "C", nil, true}, {charge, "B", 33, false}, {charge, "C", 34, true}},
	} {
		_, err := db.Exec("REPLACE INTO report VALUES (7, '', 'B', 33); REPLACE INTO invoice VALUES (42, 'unpaid', 33)")
		must(t, err)
		for _, s := range steps {
			got := changesRow(t, db, s.statement, sql.Named("body", "new"), sql.Named("token", s.token), sql.Named("fence", s.token), sql.Named("owner", s.owner))
			if got != s.accepted {
				t.Errorf("%s: token %v from %s: accepted = %t, want %t, by\n%s", name, s.token, s.owner, got, s.accepted, s.statement)
			}
		}
	}
}

// The downloaded module's token comes from Redis, so its opening comment has the SQL that takes it.
func TestTheDownloadsSQLTakesItsToken(t *testing.T) {
	t.Parallel()
	for _, file := range []string{"starter", "solution"} {
		text, err := lessons.FS.ReadFile("code/exercises/module/" + file + ".mjs")
		must(t, err)
		statements := regexp.MustCompile(`(?s)UPDATE report.*?;`).FindAllString(strings.ReplaceAll(string(text), "//", ""), -1)
		if len(statements) != 2 {
			t.Fatalf("%s has the statements %q, want a read and a write", file, statements)
		}
		db, read, write := openReport(t), statements[0], statements[1]
		for i, step := range []struct {
			statement string
			fence     int
			accepted  bool
		}{
			{read, 5, true}, {write, 5, true},
			{read, 8, true}, {write, 5, false}, {read, 7, false}, // 6 and 7 never reached the database
			{read, 8, false}, // Redis has issued it again
			{write, 8, true}, {write, 8, true},
		} {
			if got := changesRow(t, db, step.statement, sql.Named("body", "new"), sql.Named("fence", step.fence)); got != step.accepted {
				t.Errorf("%s, step %d: accepted = %t with the token %d, by\n%s", file, i, got, step.fence, step.statement)
			}
		}
	}
}
