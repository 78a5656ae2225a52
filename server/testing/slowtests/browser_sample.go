package main

import (
	"hash/crc32"
	"slices"
)

// maxBrowserTests limits the browser tests that run only because their inputs have changed. It is
// enough for the largest feature.
const maxBrowserTests = 100

// sampleBrowserTests keeps CI within its time after a change to many features. It samples the tests that
// their inputs selected by a hash of their names, so a new test displaces no other. Journeys, edited files
// and the tests that always run stay.
func sampleBrowserTests(files []testFile, changed []string) (sample []testFile, leftOut int) {
	isOptional := func(f testFile, pattern string) bool {
		byInputs := f.tag == "browser" && ruleOf(f).inputs != ""
		return byInputs && !slices.Contains(changed, f.path) && !isJourney(pattern)
	}

	optional := 0
	for _, f := range files {
		for _, pattern := range f.patterns {
			if isOptional(f, pattern) {
				optional++
			}
		}
	}
	oneIn := uint32((optional + maxBrowserTests - 1) / maxBrowserTests)

	for _, f := range files {
		kept := testFile{path: f.path, tag: f.tag}
		for _, pattern := range f.patterns {
			if isOptional(f, pattern) && crc32.ChecksumIEEE([]byte(pattern))%oneIn != 0 {
				leftOut++
			} else {
				kept.patterns = append(kept.patterns, pattern)
			}
		}
		sample = append(sample, kept)
	}
	return sample, leftOut
}
