//go:build browser

package browsertest

import (
	"fmt"
	"testing"

	"lockstep/sim/trace"
)

// The stylesheet needs one rule for each kind of lock.
func TestParametersOfOtherKindsOfLockAreHidden(t *testing.T) {
	t.Parallel()
	b := open(t, serve(t).address+"en/play/redlock?view=full", desktop)
	for _, kind := range trace.LockKinds {
		results := eval[[]bool](b, fmt.Sprintf(`(kind => {
			const select = document.querySelector('[data-form=params] [name="lock.kind"]');
			if (![...select.options].some(o => o.value === kind)) select.add(new Option(kind, kind));
			select.value = kind;
			return [...select.closest("fieldset").querySelectorAll(":scope > [data-kinds]")]
				.map(field => (getComputedStyle(field).display === "none") !== field.dataset.kinds.split(" ").includes(kind));
		})(%q)`, kind))
		if len(results) == 0 {
			t.Fatal("no field depends on the kind of lock")
		}
		for i, correct := range results {
			if !correct {
				t.Errorf("%s: field %d is shown although it does not apply, or the reverse", kind, i)
			}
		}
	}
}
