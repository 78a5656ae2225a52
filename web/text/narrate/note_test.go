package narrate_test

import (
	"testing"

	"lockstep/sim/trace"
	"lockstep/web/text/narrate"
)

func TestNoteOfAStandInShowsOnlyARealError(t *testing.T) {
	for reason, want := range map[string]string{
		"MODULE_NOT_FOUND": "A stand-in replaces all or part of express.",
		"Error: no config": "A stand-in replaces all or part of express (Error: no config).",
	} {
		note := trace.Note{Kind: trace.NoteReplaced, Subject: "express", Call: reason}
		if got := narrate.NoteText(catalog(t, "en"), note); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
