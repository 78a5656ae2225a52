//go:build browser

package browsertest

import "testing"

// Subtests can share an origin, and cookies ignore ports, so a pooled tab must forget every kind of
// storage. The test is not parallel, so that the second subtest gets the tab of the first.
func TestAReusedTabKeepsNoSiteData(t *testing.T) {
	address := serve(t).address + "en/class"
	for name, store := range map[string]string{
		"cookie":         `document.cookie = "left=1; path=/"`,
		"localStorage":   `localStorage.left = "1"`,
		"sessionStorage": `sessionStorage.left = "1"`,
		// A challenge saves its attempt as its page closes, and that write could outlive the erasure.
		// A window's name always does, so it shows without a race that the handler has run.
		"pagehide": `addEventListener("pagehide", () => { window.name = "1"; })`,
	} {
		var first *tab
		t.Run(name+"/store", func(t *testing.T) {
			first = open(t, address, desktop)
			eval[bool](first, store+", true")
		})
		t.Run(name+"/read", func(t *testing.T) {
			b := open(t, address, desktop)
			if b != first {
				t.Fatal("the tab was not reused")
			}
			const leftovers = `[document.cookie, localStorage.left, sessionStorage.left, window.name].join("")`
			if got := eval[string](b, leftovers); got != "" {
				t.Errorf("the page found %q", got)
			}
		})
	}
}
