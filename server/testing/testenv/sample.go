package testenv

import (
	"os"
	"testing"
)

// baseCommit returns the base of make test-changed, or "" in any other run. The flag -short
// cannot select the sample, because it also cuts rapid's checks, whose coverage some tests count.
func baseCommit() string { return os.Getenv("TEST_BASE") }

// Sample returns the cases of a sweep. In make test-changed, it returns only one
// in every oneIn of them. The choice is fixed, and moves along from one group to the next, so that
// it does not follow a pattern in the cases, such as their three languages.
func Sample[T any](cases []T, oneIn int) (sample []T) {
	for i, c := range cases {
		if InSample(i, oneIn) {
			sample = append(sample, c)
		}
	}
	return sample
}

// InSample reports whether [Sample] would return the case with the given index.
func InSample(index, oneIn int) bool {
	return baseCommit() == "" || index%oneIn == index/oneIn%oneIn
}

// SampleSize returns how many random cases a sweep plays: all of them, or in make test-changed, one in oneIn.
func SampleSize[N int | uint64](all, oneIn N) N {
	if baseCommit() != "" {
		return (all + oneIn - 1) / oneIn
	}
	return all
}

// InTurn returns the variants of a case, such as its languages. In a sample, the cases take turns, and
// each gets one variant.
func InTurn[T any](variants []T, index int) []T {
	if baseCommit() == "" {
		return variants
	}
	return []T{variants[index%len(variants)]}
}

// SkipInSample leaves a test to make test-all.
func SkipInSample(t testing.TB) {
	t.Helper()
	if baseCommit() != "" {
		t.Skip("only make test-all runs this test")
	}
}
