package cli

import (
	"cmp"
	"context"
	"net/http"
	"runtime"
	"slices"
	"sync"

	"github.com/prometheus/client_golang/prometheus/promhttp"

	"lockstep/server/checker/exploreapi"
	"lockstep/server/site"
	"lockstep/server/site/classpages"
	"lockstep/sim/lock"
	"lockstep/sim/matrix"
	"lockstep/sim/world"
)

// buildSite builds the pages and handlers that depend on content. It runs after every
// load; ctx ends when the content is replaced or the server stops.
func (c *serveCommand) buildSite(ctx context.Context, s *services, content *content) (http.Handler, error) {
	config := site.Config{
		Course:       content.course,
		Glossary:     content.glossary,
		Phrases:      content.phrases,
		Library:      content.library,
		Matrix:       matrixRunner{content.matrix},
		Source:       lock.Source,
		Habits:       content.pitfalls,
		Groups:       content.groups,
		Talks:        content.talks,
		FilesVersion: content.version,
		WatchVersion: c.watchVersion(content),

		Assets:         s.assets,
		Runs:           s.pool,
		Socket:         s.hub,
		Log:            s.log,
		Model:          s.model,
		AskLimiter:     s.ask,
		Rooms:          s.rooms,
		Build:          s.build,
		Token:          c.InstructorToken,
		TokenGate:      s.tokens,
		TokenKey:       s.storage.secret,
		HostKey:        s.hostKey,
		ForAuthor:      c.forAuthor,
		RoomKeep:       c.RoomKeep,
		Demos:          s.demos,
		Ready:          s.storage.ready,
		InMemory:       s.storage.inMemory,
		Progress:       s.progress,
		Classes:        s.classes,
		Metrics:        promhttp.HandlerFor(s.metrics, promhttp.HandlerOpts{}),
		FrameAncestors: s.options.frameAncestors,
	}
	if s.options.public != nil {
		config.URL = s.options.public.String()
	}
	if c.teaching != nil {
		config.Laptop = c.teaching.Laptop
	}

	searches := exploreapi.New(content.library, content.phrases, s.log)
	context.AfterFunc(ctx, searches.Close)
	config.Explore, config.Checks = searches, searches

	pages, err := site.New(config, classpages.Register)
	if err != nil {
		return nil, err
	}
	return s.hub.WithSessions(pages), nil
}

// matrixRunner simulates the matrix on its own engines.
type matrixRunner struct{ *matrix.Matrix }

// Cells plays the rows in parallel, because the page's first visitor waits for all of them.
func (p matrixRunner) Cells() ([]*matrix.Cell, error) {
	rows := make([][]*matrix.Cell, len(p.Scenarios))
	errs := make([]error, len(rows))
	workers := min(runtime.GOMAXPROCS(0), len(rows))

	var playing sync.WaitGroup
	for first := range workers {
		playing.Go(func() {
			engine := world.NewEngine()
			defer engine.Close()
			for i := first; i < len(rows); i += workers {
				// A cell copies the few events that it keeps.
				engine.Lend(func() { rows[i], errs[i] = p.Row(engine, p.Scenarios[i]) })
			}
		})
	}
	playing.Wait()
	return slices.Concat(rows...), cmp.Or(errs...)
}
