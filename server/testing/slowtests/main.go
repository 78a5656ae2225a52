// Slowtests runs the tests in the files that have the given build tags. A tag only adds files to a
// package, so it selects the tests by name to leave out the quick ones. Run it through .ci/suite.
package main

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
)

var (
	since  = flag.String("since", "", "sample the sweeps, and leave out the tests whose inputs are the same as in this `commit`")
	except = flag.String("except", "", "leave out the tests of `'TAGS PACKAGE...'`")
	list   = flag.Bool("list", false, "print the tests instead of running them")
	plain  = flag.Bool("plain", false, "select nothing, and pass the arguments after the suite's name to go test")

	goCommand = cmp.Or(os.Getenv("GO"), "go")
)

func main() {
	flag.Usage = func() {
		fmt.Fprintln(os.Stderr, "Usage: .ci/suite [OPTION...] TAG[,TAG...] [FLAG of go test...]")
		fmt.Fprintln(os.Stderr, "       .ci/suite -plain NAME ARGUMENT... [then ARGUMENT...]")
		flag.PrintDefaults()
	}
	flag.Parse()
	if flag.NArg() == 0 {
		flag.Usage()
		os.Exit(2)
	}

	r := newReport(os.Stdout)
	var err error
	if *plain {
		err = runPlain(r, flag.Args()[1:])
	} else {
		err = run(r, flag.Arg(0), flag.Args()[1:])
	}

	if !*list {
		r.summarize(os.Stderr, flag.Arg(0))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// runPlain runs go test for each list of arguments, even after a failure. The word "then" separates the lists.
func runPlain(r *report, args []string) error {
	if i := slices.Index(args, "then"); i >= 0 {
		return errors.Join(r.goTest(args[:i]...), runPlain(r, args[i+1:]))
	}
	return r.goTest(args...)
}

// run runs or lists the tests that have one of the comma-separated tags. flags are passed to go test.
func run(r *report, tags string, flags []string) error {
	files, err := findTests(tags, "./...")
	if err != nil {
		return err
	}
	for tag := range strings.SplitSeq(tags, ",") {
		if !slices.ContainsFunc(files, func(f testFile) bool { return f.tag == tag }) {
			return fmt.Errorf("no test file has the build tag %q: see SUITES in .ci/suites.mk", tag)
		}
	}

	if words := strings.Fields(*except); len(words) > 0 {
		excepted, err := findTests(words[0], words[1:]...)
		if err != nil {
			return err
		}
		for _, e := range excepted {
			files = slices.DeleteFunc(files, func(f testFile) bool { return f.path == e.path })
		}
	}

	if *since != "" {
		files = affectedSince(*since, files)
		os.Setenv("TEST_BASE", *since) // see Sample in package testenv
		fmt.Fprintln(os.Stderr, "Sweeps run a fixed sample of their cases. make test-all runs all of them.")
	}

	jobs := planJobs(files)
	if *list {
		for _, j := range jobs {
			for _, pattern := range j.patterns {
				fmt.Println(j.folder, pattern)
			}
		}
		return nil
	}
	return runJobs(r, jobs, append([]string{"-tags", tags}, flags...))
}

// affectedSince selects the tests for the changes since a commit, and prints what it leaves out.
func affectedSince(base string, files []testFile) []testFile {
	changed, err := changedSince(base)
	if err != nil {
		fmt.Fprintf(os.Stderr, "No test is left out, but the sweeps are still sampled. Git cannot compare the checkout with %s: %v\n", base, err)
		return files
	}
	files, leftOut := selectTests(files, changed)
	for _, tests := range leftOut {
		fmt.Fprintf(os.Stderr, "Left out: %s, whose inputs are the same as in %s.\n", tests, base)
	}

	files, unsampled := sampleBrowserTests(files, changed)
	if unsampled > 0 {
		fmt.Fprintf(os.Stderr, "Left out: %d browser tests, although their inputs have changed. make test-browser runs them.\n", unsampled)
	}
	return files
}

// output returns what a command prints. An error includes the first line of its stderr.
func output(name string, args ...string) (string, error) {
	var stderr strings.Builder
	cmd := exec.Command(name, args...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		reason, _, _ := strings.Cut(stderr.String(), "\n")
		return "", fmt.Errorf("%s: %w: %s", name, err, reason)
	}
	return string(out), nil
}
