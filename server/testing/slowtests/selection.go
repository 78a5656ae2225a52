package main

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
)

// changedSince lists the files that differ from a commit, including deleted and untracked ones.
// If only the requirements of go.mod differ, the files that use those modules stand in for it.
func changedSince(base string) ([]string, error) {
	tracked, err := output("git", "diff", "-z", "--name-only", "--no-renames", "--relative", base+"^{commit}", "--")
	if err != nil {
		return nil, err
	}
	untracked, err := output("git", "ls-files", "-z", "--others", "--exclude-standard")
	changed := strings.FieldsFunc(tracked+untracked, func(r rune) bool { return r == 0 })
	if users, ok := filesWithOtherModules(base); ok {
		changed = slices.DeleteFunc(changed, func(name string) bool { return name == "go.mod" || name == "go.sum" })
		changed = append(changed, users...)
	}
	return changed, err
}

// selectTests returns the tests that the changed files can affect, and describes the others.
func selectTests(files []testFile, changed []string) (selected []testFile, leftOut []string) {
	if anyMatches(sharedByAll, changed) {
		return files, nil
	}

	affected := affectedRules(files, changed)
	sampleEdits := slices.DeleteFunc(slices.Clone(changed), func(file string) bool { return matches(completeJob, file) })
	affectsAllSamples := anyMatches(sharedBySamples, sampleEdits)

	skipped := make(map[rule]int) // the number of tests
	for _, f := range files {
		if r := ruleOf(f); !affected[r] {
			kept := journeysIn(f)
			skipped[r] += len(f.patterns) - len(kept.patterns)
			if kept.patterns != nil {
				selected = append(selected, kept)
			}
			continue
		}
		i := slices.Index(f.patterns, faultsTest)
		if i >= 0 && f.tag == "samples" && !affectsAllSamples {
			f.patterns = slices.Concat(f.patterns[:i], faultPatterns(sampleEdits), f.patterns[i+1:])
			leftOut = append(leftOut, "TestFaults on the samples that were not edited")
		}
		selected = append(selected, f)
	}

	for _, r := range rules {
		if skipped[r] > 0 {
			leftOut = append(leftOut, fmt.Sprintf("%d slow tests of %s", skipped[r], r.name))
		}
	}
	return selected, leftOut
}

// journeysIn returns a file with only those of its tests that are journeys.
func journeysIn(f testFile) testFile {
	kept := testFile{path: f.path, tag: f.tag}
	for _, pattern := range f.patterns {
		if isJourney(pattern) {
			kept.patterns = append(kept.patterns, pattern)
		}
	}
	return kept
}

func isJourney(pattern string) bool { return slices.Contains(journeys, strings.Trim(pattern, "^$")) }

// affectedRules returns the rules whose tests must run: those that list no inputs, and those for which an
// input or one of the test files has changed.
func affectedRules(files []testFile, changed []string) map[rule]bool {
	affected := make(map[rule]bool)
	for _, f := range files {
		r := ruleOf(f)
		if r.inputs == "" || slices.Contains(changed, f.path) || anyMatches(r.inputs, changed) {
			affected[r] = true
		}
	}
	return affected
}

// faultsTest has a subtest LANGUAGE/FOLDER/FILE for each sample, and LANGUAGE/control/NAME.
const faultsTest = "^TestFaults$"

// notSamples is code that no lesson shows as a sample.
const notSamples = "lessons/code/exercises lessons/code/drivers lessons/code/tests"

var sampleFolder = regexp.MustCompile(`^lessons/code/(?:testdata/callers/)?([\w-]+)/`)

// harnessLesson has a sample in each language. With the controls, which put bugs back into other
// samples, it shows that an edited harness still passes correct code and fails wrong code.
const harnessLesson = "releasing-safely"

// faultPatterns selects the subtests of faultsTest for the lessons whose samples have changed.
func faultPatterns(changed []string) (patterns []string) {
	if anyMatches(samplesHarness, changed) {
		patterns = append(patterns, lessonPattern(anyLanguage, harnessLesson))
	}

	for _, file := range changed {
		folder := sampleFolder.FindStringSubmatch(file)
		if folder == nil || matches(notSamples, file) {
			continue
		}
		switch ext := path.Ext(file); ext {
		case ".java": // Java samples use each other's classes
			patterns = append(patterns, faultsTest+"/^java$")
		case ".go", ".mjs":
			patterns = append(patterns, lessonPattern("^"+ext[1:]+"$", folder[1]))
		default: // such as a schema, which every language uses
			patterns = append(patterns, lessonPattern(anyLanguage, folder[1]))
		}
	}
	slices.Sort(patterns)
	return slices.Compact(patterns)
}

const anyLanguage = ""

// lessonPattern selects the samples in one folder, and the controls, in the languages that match a pattern.
func lessonPattern(languages, folder string) string {
	return faultsTest + "/" + languages + "/^(" + folder + "|control)$"
}
