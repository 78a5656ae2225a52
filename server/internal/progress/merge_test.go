package progress_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// anyEntries generates valid documents, including ones in which two values have the same write
// ID.
var anyEntries = rapid.Custom(func(t *rapid.T) string {
	register := rapid.Custom(func(t *rapid.T) map[string]any {
		seen := rapid.MapOf(rapid.StringMatching("00000000000[1ab]"), rapid.IntRange(1, 3)).Draw(t, "seen")
		versions := []any{}
		for _, writer := range slices.Sorted(maps.Keys(seen)) {
			for _, n := range rapid.SliceOfN(rapid.IntRange(1, seen[writer]), 0, 3).Draw(t, "writes") {
				versions = append(versions, map[string]any{"writer": writer, "n": n, "value": rapid.StringMatching("[x锁]?").Draw(t, "value")})
			}
		}
		return map[string]any{"seen": seen, "versions": versions}
	})
	encoded, err := json.Marshal(rapid.MapOf(rapid.StringMatching(`lockstep\.[ab]`), register).Draw(t, "entries"))
	check(t, err)
	return string(encoded)
})

func TestMergeLaws(t *testing.T) {
	b := newServer(t).newBrowser()
	rapid.Check(t, func(t *rapid.T) {
		b.t = t
		b.run("var m = entries.merge, [a, b, c] = [%s, %s, %s].map(entries.validate)", anyEntries.Draw(t, "a"), anyEntries.Draw(t, "b"), anyEntries.Draw(t, "c"))
		for _, law := range [][2]string{
			{"m(a, b)", "m(b, a)"},
			{"m(m(a, b), c)", "m(a, m(b, c))"},
			{"m(a, a)", "m(a, {})"},
			{"m(m(a, b), b)", "entries.validate(m(a, b))"},
		} {
			b.expect("JSON.stringify("+law[0]+")", b.run("JSON.stringify(%s)", law[1]))
		}
	})
}

// After any history, every browser has exactly the drafts that nobody edited or discarded,
// every completed lesson, and the same answer, which nobody had replaced.
func TestHistoriesConvergeAndLoseNothing(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s, a, b := pairedBrowsers(t)
		browsers := []*browser{a, b, s.newBrowser()}
		browsers[2].pairWith(a)
		drafts, answers, completed := map[string]bool{}, map[string]bool{}, map[string]bool{}
		exports := []string{"{}"}
		const answer = `local.get(lesson + ".answer.q")`
		actions := rapid.SampledFrom([]string{"sync", "edit", "answer", "edit in flight", "fork", "discard", "complete", "export", "import"})
		for i, action := range rapid.SliceOfN(actions, 10, 40).Draw(t, "actions") {
			b, text := browsers[rapid.IntRange(0, 2).Draw(t, "browser")], fmt.Sprint("v", i)
			edit := func() {
				delete(drafts, b.run("local.get(draft)"))
				drafts[text] = true
				b.run("type(%q)", text)
			}
			switch action {
			case "sync":
				b.run("network = %q; sync.run()", rapid.SampledFrom([]string{"up", "drops-replies", "down"}).Draw(t, "network"))
			case "edit":
				edit()
			case "edit in flight":
				b.vm.Set("edit", edit)
				b.run(`network = "up"; inFlight = [edit]; sync.run()`)
			case "fork":
				drafts[text] = true
				b.run("local.saveDraft(draft, [], %q)", text)
			case "discard":
				delete(drafts, b.run("var last = local.drafts(draft).at(-1); local.saveDraft(draft, [last], null); last"))
			case "answer":
				delete(answers, b.run(answer))
				answers[text] = true
				b.run(`localStorage[lesson + ".answer.q"] = localStorage[lesson + ".draft.q"] = %q`, text)
			case "complete":
				completed[b.run(`var key = lesson + "%d.done"; localStorage[key] = "yes"; key`, i%3)] = true
			case "export":
				exports = append(exports, b.run("JSON.stringify(local.snapshot())"))
			case "import":
				b.run("local.update(%s)", exports[rapid.IntRange(0, len(exports)-1).Draw(t, "export")])
			}
		}
		converge(browsers...)
		list := func(set map[string]bool) string { return strings.Join(slices.Sorted(maps.Keys(set)), ",") }
		for _, b := range browsers {
			b.expect("drafts()", list(drafts))
			b.expect(`Object.keys(localStorage).filter((key) => key.endsWith(".done")).sort().join()`, list(completed))
			b.expect(answer, a.run(answer))
			b.expect("JSON.stringify(local.snapshot())", a.run("JSON.stringify(local.snapshot())"))
		}
		if got := a.run(answer); len(answers) > 0 && !answers[got] {
			t.Fatalf("answer = %q, want one of %s", got, list(answers))
		}
	})
}
