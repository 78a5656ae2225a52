package cli

import (
	"strings"
	"testing"

	"lockstep/lessons"
)

func TestAuthorsPhrasesMergeByKey(t *testing.T) {
	t.Parallel()
	data := t.TempDir()
	saveFile(t, data, "mine.en.md", "---\ntitle: Mine\npart: week-one\n---\n\nSome text.\n")
	saveFile(t, data, "phrases/site.en.yaml", `site.part.week-one: "The first week"`)
	saveFile(t, data, "phrases/ours.en.yml", `site.skip: "Jump ahead"`)
	wantContains(t, mustRun(t, "lint", data), "3 files read, 0 skipped, 0 warnings")

	english, err := lessons.Phrases(lessons.FS, "en")
	mustSucceed(t, err)
	malay, err := lessons.Phrases(lessons.FS, "ms")
	mustSucceed(t, err)
	s := serve(t, "--data", data)
	wantContains(t, s.Get(t, "en/"), "The first week", "Jump ahead", ">"+english["site.join"]+"<")
	wantContains(t, s.Get(t, "ms/"), "The first week", malay["site.skip"])
}

func TestAnUnknownPhraseIsSkippedWithAWarning(t *testing.T) {
	t.Parallel()
	data := t.TempDir()
	file := saveFile(t, data, "phrases/site.en.yaml", "site.skip: \"Jump to {nowhere}\"\npanel.titel: Padlock\n")
	warnings := []string{file + ":1: ", "no placeholder {nowhere}", file + ":2: ", "panel.titel: skipped"}
	var out strings.Builder
	if status := Run(t.Context(), []string{"lint", data}, &out, &out); status != exitOK {
		t.Errorf("lint exits with %d", status)
	}
	wantContains(t, out.String(), warnings...)
	if !(dataFlag{Data: data}).userFiles().OnlyAdds(lessons.FS) {
		t.Error("a phrase file with a built-in name makes the server simulate the course at its start")
	}

	s := serve(t, "--data", data)
	if strings.Contains(s.Get(t, "en/"), "{nowhere}") {
		t.Error("the page shows a placeholder")
	}
	s.Stop()
	wantContains(t, s.Stderr.String(), warnings...)
}

func TestAnUnknownNameCostsATalkOneSlide(t *testing.T) {
	t.Parallel()
	data := t.TempDir()
	file := saveFile(t, data, "talks.yaml", "- {id: ours, title: Ours, lessons: [{lesson: one-node-is-not-enough, only: [planned, moved]}]}")
	problem := `"moved": one-node-is-not-enough.en.md has no such heading`
	var out strings.Builder
	if status := Run(t.Context(), []string{"lint", data}, &out, &out); status != exitFailed {
		t.Errorf("lint exits with %d", status)
	}
	wantContains(t, out.String(), file+":1:", problem)

	s := serve(t, "--data", data, "--instructor-token", "sesame")
	code, owner := s.OpenRoomWith(t, "talk=ours&token=sesame")
	if omitted := s.OmittedSlides(t, code, owner); omitted["two-primaries"] || !omitted["failover"] {
		t.Errorf("the talk omits %v, want all but the slides under the known heading", omitted)
	}
	s.Stop()
	wantContains(t, s.Stderr.String(), strings.ReplaceAll(problem, `"`, `\"`))
}
