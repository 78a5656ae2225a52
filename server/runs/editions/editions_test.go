package editions

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/testing/golden"
	"lockstep/sim/world"
)

func TestCurrentEditionsAreArchived(t *testing.T) {
	text := []byte(builtin)
	var ids []string
	for _, e := range Attach(shipped()).Missing() {
		ids = append(ids, e.ID)
		text = fmt.Appendf(text, "%s\t%08x\t%s\n", e.ID, e.Edition, e.Snapshot)
	}
	if golden.Updating() {
		if err := os.WriteFile("builtin.tsv", text, 0o644); err != nil {
			t.Fatal(err)
		}
	} else if len(ids) > 0 {
		t.Errorf("New or changed scenarios: %s.\nArchive them so that their links survive the next edit, and rewrite the transcripts that link to them. Then read the diff, and commit it:\n\tmake update", strings.Join(ids, ", "))
	}
}

func TestArchivedEditionsStillLoad(t *testing.T) {
	library := new(scenario.Library)
	for k := range Attach(library).snapshots {
		s, err := library.Resolve(&run.Run{Scenario: k.id, Edition: k.edition})
		if err != nil {
			t.Errorf("%v\nSaved links need this edition. Keep accepting its syntax; do not edit builtin.tsv.", err)
		} else if s.Edition != k.edition {
			t.Errorf("%s: edition %08x now hashes to %08x. The edition hash must not change.", k.id, k.edition, s.Edition)
		}
	}
}

func TestLinksSurviveAnEdit(t *testing.T) {
	const (
		form2 = "AgAHcmVkbG9jawAAAAA"
		form3 = "AzZTkrEBMwdyZWRsb2NrAAAAAA"
	)
	edited, err := scenario.Parse("redlock.yaml", []byte("id: redlock\ntitle: {en: Edited}\ncluster: {single: {}}\nlock: {kind: redlock}\nclients: [{id: Z, work: {on: r, takes: 5ms}}]\nresources: {r: {kind: ledger}}\n"))
	if err != nil {
		t.Fatal(err)
	}
	library := new(scenario.Library)
	if err := library.Add(edited); err != nil {
		t.Fatal(err)
	}
	Attach(library)
	engine := world.NewEngine()
	defer engine.Close()
	check := func(name, link, client string) (traceLink string) {
		t.Helper()
		r, err := run.Parse(link)
		if err != nil {
			t.Fatal(err)
		}
		events, err := library.Play(engine, library.Pin(r), 0)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if got := events[0].Clients[0].ID; string(got) != client {
			t.Errorf("%s: the first client is %s, want %s", name, got, client)
		}
		return events[0].Run
	}
	check("user's edit, form 3", form3, "A")
	check("user's edit, form 2", form2, "Z")

	current, _ := library.Get("redlock")
	shippedEditions.Store("redlock", current.Edition)
	defer shippedEditions.Delete("redlock")
	check("link in an old trace", check("built-in edit, form 3", form3, "A"), "A")
	check("built-in edit, form 2", form2, "A")
	check("link in a new trace", check("new short link", library.ShortLink(&run.Run{Scenario: "redlock"}), "Z"), "Z")
}
