package sourcepane

import (
	"html"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/server/testing/coursetest"
)

func TestEveryBlockAndSlotHasALine(t *testing.T) {
	source, err := os.ReadFile("../../../web/playback/stepper/stepper.go")
	names := regexp.MustCompile(`(Block|Slot) += "([^"]+)"`).FindAllStringSubmatch(string(source), -1)
	if len(names) == 0 {
		t.Fatalf("found no names: %v", err)
	}
	for _, lang := range []string{"en", "ms", "zh"} {
		all := All(coursetest.Phrases(t, lang))
		count := map[string]int{}
		for _, line := range slices.Concat(all[0].Lines, all[1].Lines, all[2].Lines) {
			count["Block"+string(line.Block)]++
			count["Slot"+string(line.Slot)]++
		}
		for _, name := range names {
			if n := count[name[1]+name[2]]; n == 0 || (name[1] == "Slot" && n > 1) {
				t.Errorf("%s: %s has %d lines", lang, name[0], n)
			}
		}
		for _, line := range all[2].Lines {
			if line.Block != "" && count["Slot"+string(line.Block)] != 1 {
				t.Errorf("%s: case %s has no slot", lang, line.Block)
			}
		}
	}
}

// This also compares the English phrases with the comments that they replace.
func TestListingsAreTheSourceWithoutTracing(t *testing.T) {
	tag := regexp.MustCompile(`<[^>]*>`)
	for _, l := range All(coursetest.Phrases(t, "en")) {
		source, err := os.ReadFile("../../../" + l.Path)
		if err != nil {
			t.Fatal(err)
		}
		rest := string(source)
		for _, line := range l.Lines {
			text, found := strings.TrimSpace(html.UnescapeString(tag.ReplaceAllString(string(line.HTML), ""))), false
			if _, rest, found = strings.Cut(rest, text); !found || strings.Contains(text, "env.Report") || strings.Contains(text, "env.Phase") {
				t.Fatalf("%s: unexpected line %q", l.Path, text)
			}
		}
	}
}
