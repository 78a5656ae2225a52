//go:build browser

package browsertest

import "testing"

// On a phone, tables become lists and samples scroll sideways, which desktop checks never see.
func TestPhoneAccessibility(t *testing.T) {
	t.Parallel()
	source := needAxe(t)
	f := serve(t)
	for _, page := range []string{"en/libraries", "zh/lesson/fencing", "ms/cheat-sheet"} {
		runParallel(t, page, func(t *testing.T) {
			b := open(t, f.address+page, phone)
			eval[bool](b, `document.querySelectorAll("main details").forEach((d) => { d.open = true; }) === undefined`)
			for _, found := range b.axeFindings(source, "minor moderate serious critical") {
				t.Error(found)
			}
		})
	}
}
