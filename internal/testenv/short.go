package testenv

import "testing"

// Long skips a test under -short. It marks sweeps whose assertions need all of their cases.
func Long(t testing.TB) {
	t.Helper()
	if testing.Short() {
		t.Skip("skipped with -short")
	}
}

// Sample returns all cases, or every tenth under -short.
func Sample[T any](cases []T) []T {
	if !testing.Short() {
		return cases
	}
	var sample []T
	for i := 0; i < len(cases); i += 10 {
		sample = append(sample, cases[i])
	}
	return sample
}
