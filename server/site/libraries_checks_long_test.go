//go:build long

package site

import (
	"context"
	"html"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/lessons"
	"lockstep/server/checker/exploreapi"
	"lockstep/server/javascript"
	"lockstep/server/runs"
	"lockstep/server/testing/testenv"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/web/text/phrase"
)

func TestLibraryChecks(t *testing.T) {
	testenv.NeedGenerated(t)
	s, log := newSiteWith(t, func(c *Config) {
		var err error
		if c.Library, err = scenario.Open(lessons.FS); err != nil {
			t.Fatal(err)
		}
		workers := javascript.NewPool(1)
		t.Cleanup(workers.Close)
		c.Library.SetProgramRunner(workers)
		pool := runs.NewLibraryPool(1, 1<<20, c.Library)
		t.Cleanup(func() { pool.Close(context.Background()) })
		c.Runs, c.Habits, c.Checks = pool, nil, exploreapi.New(c.Library, c.Phrases, c.Log)
		t.Cleanup(c.Checks.Close)
	})
	body := get(s, "/en/libraries").Body.String()
	if !strings.Contains(body, `data-state="pending"`) {
		t.Error("the first request waited for the checks")
	}
	for deadline := time.Now().Add(5 * time.Minute); strings.Contains(body, `data-state="pending"`); {
		if time.Now().After(deadline) {
			t.Fatal("timed out waiting for the checks")
		}
		time.Sleep(250 * time.Millisecond)
		body = get(s, "/en/libraries").Body.String()
	}
	// These findings were confirmed on real Redis.
	for id, want := range map[string][]string{
		"redlock":                 {"Warning validity-check"},
		"redlock-4":               nil,
		"sesamecare-redlock":      {"Warning validity-check"},
		"redis-semaphore-mutex":   nil,
		"redis-semaphore-redlock": {"Error validity-check"},
		"simple-redis-mutex":      {"Error owner-only-renewal", "Error fencing-order"},
	} {
		article, _ := between(body, `id="result-`+id+`" data-state="checked"`, "</section>")
		var got []string
		for _, panel := range strings.Split(article, `<div class="panel">`)[1:] {
			head, _ := between(panel, "</span>", "</code>")
			got = append(got, strings.NewReplacer("</span>", "", "<code>", "").Replace(head))
			link, _ := between(html.UnescapeString(panel), `href="run/`, `">`)
			if r, err := run.Parse(strings.TrimPrefix(link, `href="run/`)); err != nil || r.WholeProgram() != libraryEditor(id).Source {
				t.Errorf("%s: the replay is not of its program: %v", id, err)
			}
			replay := get(s, "/en/run/"+strings.TrimPrefix(link, `href="run/`)).Body.String()
			for _, want := range []string{"<h1>" + libraryEditor(id).Title + ": ", "/libraries#check-" + id + `"`} {
				if !strings.Contains(replay, want) {
					t.Errorf("%s: the replay's page lacks %q", id, want)
				}
			}
		}
		if article == "" || !slices.Equal(got, want) {
			t.Errorf("%s: findings %q, want %q\n%s", id, got, want, log)
		}
		checkCheatSheet(t, id, got)
		if w := get(s, "/en/code?library="+id); w.Code != http.StatusOK || !strings.Contains(html.UnescapeString(w.Body.String()), libraryEditor(id).Source) {
			t.Errorf("%s: the editor does not open the program: status %d", id, w.Code)
		}
	}
	for _, lang := range phrase.Languages {
		section, _ := between(get(s, "/"+lang+"/libraries").Body.String(), `id="pick"`, `id="defaults"`)
		if strings.Contains(section, "site.libraries") || !strings.Contains(section, "redlock 4.") || !strings.Contains(section, "redlock 5.") {
			t.Errorf("%s: a phrase or a version is missing", lang)
		}
	}
	if w := get(s, "/en/code?library=unknown"); w.Code != http.StatusNotFound {
		t.Errorf("an unknown library has status %d", w.Code)
	}
}
