package cli

import (
	"errors"
	"io/fs"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/sync/errgroup"

	"lockstep/server/internal/checking/explore"
	"lockstep/server/internal/checking/filecheck"
	"lockstep/server/internal/checking/lockcheck"
	"lockstep/server/internal/checking/lockfinder"
	"lockstep/server/internal/editions"
	"lockstep/server/internal/program"
	"lockstep/server/internal/program/bundle"
	"lockstep/server/internal/program/driver"
	"lockstep/sim/scenario"
	"lockstep/web/phrase"
)

// checkedFiles is the outcome of checking the command's files and folders.
type checkedFiles struct {
	files    []*checkedFile
	folders  []string
	searched int // source files in the folders
	library  *scenario.Library
}

// checkedFile is the outcome of checking one file.
type checkedFile struct {
	name     string
	found    bool                // a search of a folder chose it
	evidence lockfinder.Evidence // why it did; 0 if the file could not be read
	program  string              // "" if the file could not be read
	outcome  *filecheck.Outcome  // nil if the file could not be read
	err      error
}

// hasNoLock reports whether running the file showed no lock.
func (f *checkedFile) hasNoLock() bool {
	refusal, ok := errors.AsType[*driver.Refusal](f.err)
	return ok && refusal.Kind == driver.NoLock
}

// unusedVariables returns the names of the NAME=VALUE settings that occur in no checked program,
// and so may be misspelled.
func (c *checkedFiles) unusedVariables(settings []string) (names []string) {
	for _, setting := range settings {
		name, _, _ := strings.Cut(setting, "=")
		names = append(names, name)
	}
	for _, f := range c.files {
		if len(names) == 0 {
			break
		}
		files, err := bundle.Decode(f.program)
		if err != nil || f.outcome == nil { // an unreadable file could mention any name
			return nil
		}
		sources := []string{files.UserSource()}
		for _, path := range f.outcome.Paths {
			sources = append(sources, path.Source)
		}
		names = slices.DeleteFunc(names, func(name string) bool {
			return slices.ContainsFunc(sources, regexp.MustCompile(`\b`+name+`\b`).MatchString)
		})
	}
	return names
}

func (c *checkCommand) checkFiles(env *environment, phrases phrase.Catalog) (*checkedFiles, error) {
	job, err := c.job()
	if err != nil {
		return nil, err
	}
	progress := newProgressLine(env.stderr)
	defer progress.clear()
	checked, err := c.listFiles(env, func(folder string) { progress.show(phrases.Say("check-output.searching", "folder", folder)) })
	if err != nil {
		return nil, err
	}
	var ok bool
	if checked.library, ok = editions.OpenBuiltin(lockcheck.Scenario, driver.Scenario); !ok {
		return nil, errors.New("the built-in scenarios for checks are missing")
	}
	editions.Attach(checked.library)
	workers := program.NewPool(job.Workers)
	defer workers.Close()
	checked.library.SetProgramRunner(workers)
	pool := explore.NewPool(checked.library, job.Workers)
	defer pool.Close()

	var group errgroup.Group
	group.SetLimit(job.Workers)
	for i, f := range checked.files {
		job := job
		if len(checked.files)-i > job.Workers {
			job.Workers = 1 // other files keep the other workers busy, and only one has to compile this file
		}
		group.Go(func() (err error) {
			defer func() {
				if panicked := recover(); panicked != nil {
					f.err = panicError(panicked)
				}
			}()
			if f.err == nil && env.ctx.Err() == nil {
				f.check(env, job, workers, pool)
			}
			return env.ctx.Err()
		})
		progress.replace(phrases.Say("check-output.progress", "n", strconv.Itoa(i+1), "total", strconv.Itoa(len(checked.files)), "file", f.name))
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	checked.files = slices.DeleteFunc(checked.files, func(f *checkedFile) bool { return f.evidence == lockfinder.Suspected && f.hasNoLock() })
	return checked, nil
}

// job returns what the checks of all files share.
func (c *checkCommand) job() (job filecheck.Job, err error) {
	job = filecheck.Job{Client: c.Client, Acquire: c.Acquire, Release: c.Release, Workers: min(runtime.GOMAXPROCS(0), maxProgramWorkers)}
	if c.Permits != nil {
		job.Permits = *c.Permits
	}
	if job.Env, err = c.variables(); err != nil {
		return job, err
	}
	job.Driver, err = c.readDriver()
	return job, err
}

// listFiles returns the files to check. A search adds none that is already listed.
func (c *checkCommand) listFiles(env *environment, searching func(folder string)) (*checkedFiles, error) {
	checked, listed := &checkedFiles{}, map[string]bool{}
	isNew := func(name string) bool {
		absolute, _ := filepath.Abs(name)
		defer func() { listed[absolute] = true }()
		return !listed[absolute]
	}
	for _, name := range c.Files {
		isNew(name)
	}
	for _, name := range c.Files {
		if !isFolder(name) {
			checked.files = append(checked.files, &checkedFile{name: name})
			continue
		}
		searching(name)
		result, err := lockfinder.Search(env.ctx, name, c.Exclude)
		if env.ctx.Err() != nil {
			return nil, env.ctx.Err()
		} else if err != nil {
			return nil, usagef("%s: %s", escape(name), withoutPath(err))
		}
		checked.folders, checked.searched = append(checked.folders, name), checked.searched+result.Searched
		for _, f := range result.Files {
			if isNew(f.Path) {
				checked.files = append(checked.files, &checkedFile{name: f.Path, found: true, evidence: f.Evidence})
			}
		}
		for _, f := range result.Unread {
			if isNew(f.Path) {
				checked.files = append(checked.files, &checkedFile{name: f.Path, found: true, err: withoutPath(f.Err)})
			}
		}
	}
	return checked, nil
}

func (f *checkedFile) check(env *environment, job filecheck.Job, workers *program.Pool, player filecheck.Player) {
	if !isProgramFile(f.name) {
		f.err = errors.New("expected a JavaScript or TypeScript file: .js, .mjs, .cjs, .ts, .mts or .cts; for any other lock, run lockstep new check")
		return
	}
	if f.program, f.err = packProgram(workers, f.name); f.err != nil {
		f.err = withoutPath(f.err)
		return
	}
	job.Program = f.program
	f.outcome, f.err = filecheck.Check(env.ctx, job, player)
}

// withoutPath returns a file's error for a caller that names the file itself.
func withoutPath(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return errors.New("no such file")
	} else if failed, ok := errors.AsType[*fs.PathError](err); ok {
		return failed.Err
	}
	return err
}
