//go:build long

package site

import (
	"strings"
	"testing"

	"lockstep/lessons"
	"lockstep/server/cells"
	"lockstep/sim/matrix"
	"lockstep/sim/scenario"
	"lockstep/web/phrase"
)

// No cell of the built-in matrix has a missing phrase in any language.
func TestBuiltInMatrixIsTranslated(t *testing.T) {
	m, err := matrix.Load(lessons.FS, &scenario.Library{})
	if err != nil {
		t.Fatal(err)
	}
	all, err := testMatrix{m}.Cells()
	if err != nil {
		t.Fatal(err)
	}
	for _, lang := range phrase.Languages {
		words, err := lessons.Phrases(lessons.FS, lang)
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range all {
			for _, text := range []string{
				cells.Outcome(words, c.Outcome), cells.Meaning(words, c.Outcome), cells.Reason(words, c),
				cells.Label(words, c), cells.Caveat(words, c), cells.Promise(words, c), cells.Options(words, c), cells.Assumed(words, c, lang),
			} {
				for _, o := range c.Options { // option values are YAML and may contain braces
					text = strings.ReplaceAll(text, o.Value, "")
				}
				if strings.Contains(text, "site.") || strings.Contains(text, "{") {
					t.Errorf("%s: %s.%s says %q", lang, c.Scenario.ID, c.Variant.ID, text)
				}
			}
		}
	}
}
