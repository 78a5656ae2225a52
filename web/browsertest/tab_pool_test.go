//go:build browser

package browsertest

import "testing"

// A class's cookie that outlived its test made the next test's learner a member of that class.
// The test is not parallel, so that the second subtest gets the tab of the first.
func TestAReusedTabKeepsNoSiteData(t *testing.T) {
	address := serve(t).address + "en/class"
	var first *tab
	t.Run("store", func(t *testing.T) {
		first = open(t, address, desktop)
		eval[bool](first, `(document.cookie = "left=1; path=/", localStorage.left = "1", true)`)
	})
	t.Run("read", func(t *testing.T) {
		b := open(t, address, desktop)
		if b != first {
			t.Fatal("the tab was not reused")
		}
		if got := eval[string](b, `document.cookie + (localStorage.left ?? "")`); got != "" {
			t.Errorf("the page found %q", got)
		}
	})
}
