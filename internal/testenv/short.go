package testenv

import "testing"

// Long skips a test under -short. It marks tests that take about a second or more, so that make
// test-short can cover every package.
//
// The test still runs under the race detector. make test-race passes -short only to leave out
// the few tests that call [testing.Short] themselves.
func Long(t testing.TB) {
	t.Helper()
	if testing.Short() && !raceDetector {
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
