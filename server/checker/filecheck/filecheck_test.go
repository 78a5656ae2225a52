package filecheck

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"lockstep/lessons"
	"lockstep/server/checker/drivergen"
	"lockstep/server/checker/explore"
	"lockstep/server/checker/lockcheck"
	"lockstep/server/checker/requirements"
	"lockstep/server/javascript"
	"lockstep/sim/scenario"
	"lockstep/web/text/phrase"
)

var (
	workers = sync.OnceValue(func() *javascript.Pool { return javascript.NewPool(2) })
	player  = sync.OnceValue(func() Player {
		library := must(scenario.Open(lessons.FS))
		library.SetProgramRunner(workers())
		return explore.NewPool(library, 2)
	})
	catalogs = sync.OnceValue(func() map[string]phrase.Catalog { return must(lessons.Catalogs(lessons.FS)) })
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// pack writes a project to disk and returns the program of its entry file.
func pack(t *testing.T, files map[string]string, entry string) (string, error) {
	t.Helper()
	root := t.TempDir()
	for name, source := range files {
		path := filepath.Join(root, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(source), 0o644)); err != nil {
			t.Fatal(err)
		}
	}
	return workers().Pack(filepath.Join(root, entry))
}

var unrendered = regexp.MustCompile(`^$|\bcheck\.[a-z]`)

// check checks a file, and tests what holds for every outcome.
func check(t *testing.T, job Job) (*Outcome, error) {
	t.Helper()
	job.Workers = 2
	outcome, err := Check(context.Background(), job, player())
	if err != nil {
		t.Log(explain(err))
		return outcome, err
	}
	r := outcome.Report
	ids := slices.Clone(r.Passed)
	var texts []lockcheck.Text
	for _, f := range r.Findings {
		if texts = append(texts, f.Story); f.ID.Valid() && !slices.Contains(ids[len(r.Passed):], f.ID) {
			ids = append(ids, f.ID)
		}
	}
	for _, s := range r.NotChecked {
		ids, texts = append(ids, s.ID), append(texts, s.Reason)
	}
	for _, n := range r.Notes {
		texts = append(texts, n.Text)
	}
	for _, u := range outcome.Unreached {
		texts = append(texts, u.Text)
	}
	if slices.Sort(ids); !slices.Equal(ids, slices.Sorted(slices.Values(requirements.All))) {
		t.Errorf("the report covers %v", ids)
	}
	for _, text := range slices.CompactFunc(texts, func(a, b lockcheck.Text) bool { return english(a) == english(b) }) {
		t.Log(english(text))
		for lang, c := range catalogs() {
			if unrendered.MatchString(text.In(c)) {
				t.Errorf("in %s: %q", lang, text.In(c))
			}
		}
	}
	hasPause := slices.ContainsFunc(r.Limits, func(l lockcheck.Limit) bool { return l.ID == "pause" })
	if !r.HasErrors() && !r.Stopped && r.Lock.TTL > 0 && !r.OutOfRuns && !hasPause {
		t.Error("the report does not say which pause the lease cannot survive")
	}
	return outcome, nil
}

func english(text interface{ In(phrase.Catalog) string }) string { return text.In(catalogs()["en"]) }

func explain(err error) string {
	if refusal, ok := errors.AsType[*drivergen.Refusal](err); ok {
		return english(refusal.Reason)
	}
	if failed, ok := errors.AsType[*lockcheck.RunError](err); ok {
		return english(failed.Reason)
	}
	return err.Error()
}

// errorsOf lists a report's errors as "ID LINE".
func errorsOf(r *lockcheck.Report) string {
	var found []string
	for _, f := range r.Findings {
		if f.Severity == lockcheck.Error {
			found = append(found, fmt.Sprint(f.ID, " ", f.Line))
		}
	}
	return strings.Join(found, ", ")
}

// notChecked lists the requirements that apply but were not checked.
func notChecked(r *lockcheck.Report) (ids []requirements.ID) {
	for _, s := range r.NotChecked {
		if !s.Inapplicable {
			ids = append(ids, s.ID)
		}
	}
	return ids
}
