// Slowtests runs the tests in the files that have the given build tags. A tag only adds files to a
// package, so it selects the tests by name to leave out the quick ones. Run it through .ci/suite.
package main

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
)

var (
	since  = flag.String("since", "", "leave out the tests whose inputs are the same as in this `commit`")
	except = flag.String("except", "", "leave out the tests of `'TAGS PACKAGE...'`")
	list   = flag.Bool("list", false, "print the tests instead of running them")

	goCommand = cmp.Or(os.Getenv("GO"), "go")
)

func main() {
	flag.Usage = func() {
		fmt.Fprintln(os.Stderr, "Usage: .ci/suite [OPTION...] TAG[,TAG...] [FLAG of go test...]")
		flag.PrintDefaults()
	}
	flag.Parse()
	if flag.NArg() == 0 {
		flag.Usage()
		os.Exit(2)
	}
	if err := run(flag.Arg(0), flag.Args()[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(tags string, flags []string) error {
	files, err := findTests(tags, "./...")
	if err != nil {
		return err
	}
	for tag := range strings.SplitSeq(tags, ",") {
		if !slices.ContainsFunc(files, func(f testFile) bool { return f.tag == tag }) {
			return fmt.Errorf("no test file has the build tag %q: see SUITES in the Makefile", tag)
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
	}
	jobs := planJobs(files)
	if !*list {
		return runJobs(jobs, append([]string{"-tags", tags}, flags...))
	}
	for _, j := range jobs {
		for _, pattern := range j.patterns {
			fmt.Println(j.folder, pattern)
		}
	}
	return nil
}

// affectedSince selects the tests for the changes since a commit, and prints what it leaves out.
func affectedSince(base string, files []testFile) []testFile {
	changed, err := changedSince(base)
	if err != nil {
		fmt.Fprintf(os.Stderr, "Running every test, because Git cannot compare the checkout with %s: %v\n", base, err)
		return files
	}
	files, leftOut := selectTests(files, changed)
	for _, tests := range leftOut {
		fmt.Fprintf(os.Stderr, "Left out: %s, whose inputs are the same as in %s.\n", tests, base)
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
