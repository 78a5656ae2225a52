package releasetest

import (
	"os"
	"strconv"
	"strings"
	"testing"

	"lockstep/server/testing/clitest"
	"lockstep/server/testing/testenv"
	"lockstep/web/text/phrase"
)

// checkFiles serves a copy of a release's data, and checks each of the files that README.md lists.
// It renews the rows of the given tables.
func checkFiles(t *testing.T, release string, tables ...string) *testServer {
	s := serveReleasedSQLite(t, release, tables...)
	has := func(name string) bool {
		_, err := os.Stat(released + release + "/" + name)
		return err == nil
	}
	if has("routes.tsv") {
		checkReleasedPages(t, s, release)
	}
	if has("runs.json") {
		checkReleasedLinks(t, s, releasedJSON[[]releasedRun](t, release+"/runs.json"))
	}
	if has("panels.json") {
		checkReleasedPanels(t, s, release)
	}
	return s
}

// checkReleasedPages is for a table of routes that also lists text which they must contain.
func checkReleasedPages(t *testing.T, s *testServer, release string) {
	for i, row := range releasedTable(t, release+"/routes.tsv")[1:] {
		status, err := strconv.Atoi(row[1])
		mustSucceed(t, err)
		for _, lang := range testenv.InTurn(phrase.Languages[:], i) {
			wantContains(t, s.Expect(t, status, strings.ReplaceAll(row[0], "{lang}", lang), "", ""), row[2:]...)
		}
	}
}

// checkReleasedPanels requires each lock to keep its fields, and each row that broke it to still do so.
func checkReleasedPanels(t *testing.T, s *testServer, release string) {
	type panel struct {
		Page, Query, Link string
		Fields, Rows      fields
	}
	type reply struct {
		Fields []struct{ Name, Value string }
		Rows   []struct{ ID, State string }
	}
	for _, want := range releasedJSON[[]panel](t, release+"/panels.json") {
		if want.Page != "" {
			s.Get(t, "en/"+want.Page)
		}
		queries := []string{"run=" + want.Link}
		if want.Query != "" {
			queries = append(queries, want.Query)
		}
		for _, query := range queries {
			got, values, states := clitest.GetJSON[reply](t, s, "/en/rows?"+query, ""), fields{}, fields{}
			for _, f := range got.Fields {
				values[f.Name] = f.Value
			}
			for _, row := range got.Rows {
				states[row.ID] = row.State
			}
			expectShape(t, "the lock "+query, want.Fields, values)
			expectShape(t, "the panel of "+query, want.Rows, states)
		}
	}
	wantContains(t, s.Expect(t, 400, "/zh/rows?ttl=soon", "", ""), `"field":"ttl"`)
}
