//go:build samples

package code_test

import "testing"

func TestChargeInJavaScript(t *testing.T) {
	t.Parallel()
	runNode(t, "charge.test.mjs")
}
