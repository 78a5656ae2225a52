package cli

import (
	"context"
	"slices"

	"lockstep/server/checker/filecheck"
	"lockstep/server/checker/lockcheck"
	"lockstep/server/checker/lockfinder"
	"lockstep/server/checker/requirements"
	"lockstep/server/javascript/bundle"
)

// checkCaller checks a file that uses another file's lock, such as an orders.js that calls withLock
// from lock.js. It waits for the locks among the earlier files, and builds on their results.
//
// Loading the application takes most of a caller's time. So it first runs with little more than the
// files that define or use a lock, and with stand-ins in place of its models, services and loggers.
// If that shows a problem, a stand-in may be the cause, and it runs again with all its imports.
func (r *fileChecker) checkCaller(ctx context.Context, f *checkedFile, job filecheck.Job) {
	callerPath := lockfinder.RealPath(f.name)
	var lockSources []string // the files of the lock that f calls, if that is among them
	for _, lock := range r.awaitLocksBefore(f) {
		lockPath := lockfinder.RealPath(lock.name)
		job.Known.Add(lock.outcome, lockPath, callerPath)
		if lockPath == lockfinder.RealPath(f.choice.Uses) {
			lockSources = lock.sourcePaths()
		}
	}

	if len(lockSources) > 0 {
		keep := lockSources
		for _, other := range r.files {
			keep = append(keep, lockfinder.RealPath(other.name))
		}
		r.check(ctx, f, job, keep)
		if !f.mayBlameStandIn(&job.Known) {
			return
		}
	}
	r.check(ctx, f, job, nil)
}

// awaitLocksBefore waits for the files before f that define a lock, and returns those that could be
// checked. Waiting cannot deadlock: the workers take the files in order, so the check of each
// earlier file has already begun.
func (r *fileChecker) awaitLocksBefore(f *checkedFile) []*checkedFile {
	var locks []*checkedFile
	for _, earlier := range r.files[:slices.Index(r.files, f)] {
		if !earlier.definesLock() {
			continue
		}

		<-earlier.done
		if earlier.err == nil && earlier.outcome != nil {
			locks = append(locks, earlier)
		}
	}
	return locks
}

// mayBlameStandIn reports whether a caller's result could be the fault of a stand-in: the file did
// not run, or it has a finding that the checks of the locks themselves lack.
func (f *checkedFile) mayBlameStandIn(known *filecheck.Known) bool {
	// With OnlyArguments, the report is only about the constants that the file passes to its lock.
	if f.err != nil || f.outcome.OnlyArguments {
		return true
	}

	return slices.ContainsFunc(f.outcome.Report.Findings, func(finding lockcheck.Finding) bool {
		// The evidence for NeverAcquires rules out a stand-in, and ReadBeforeLock needs one to be seen.
		return known.IsNew(finding) && finding.ID != requirements.NeverAcquires && finding.ID != requirements.ReadBeforeLock
	})
}

// sourcePaths returns the real paths of the project's files in a checked file's program.
func (f *checkedFile) sourcePaths() []string {
	packed, err := bundle.Decode(f.program)
	if err != nil {
		return nil
	}

	entry := lockfinder.RealPath(f.name)
	var paths []string
	for _, file := range packed.Files {
		paths = append(paths, filecheck.PathOnDisk(entry, file.Name))
	}
	return paths
}
