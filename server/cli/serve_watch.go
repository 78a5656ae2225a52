package cli

import (
	"context"
	"net/http"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"lockstep/server/classroom/teachmode"
	"lockstep/server/cli/watch"
	"lockstep/server/course/challenge"
	"lockstep/server/course/userfiles"
	"lockstep/web"
	"lockstep/web/filewatch"
)

// contentData returns the folder that holds lessons/. Plain --watch reads the current
// folder, where lockstep new writes, but stores nothing there.
func (c *serveCommand) contentData() dataFlag {
	if c.Lessons != "" {
		return dataFlag{Data: c.Lessons, isLessons: true}
	}
	if c.Watch && c.choice.defaultOf != "" {
		return dataFlag{Data: "."}
	}
	return c.dataFlag
}

// reloads reports whether the server loads an author's files again when they are saved.
func (c *serveCommand) reloads() bool { return c.Watch || c.teaching != nil }

// newWatcher returns nil for serve without --watch.
func (c *serveCommand) newWatcher() *filewatch.Watcher {
	if !c.reloads() {
		return nil
	}
	paths := []string{c.contentData().lessons()}
	if c.Assets != "" {
		paths = append(paths, filepath.Join(c.Assets, web.Manifest))
	}
	// The folder of --lessons may hold the database, which changes with every vote.
	ignored := func(name string) bool { return userfiles.Ignored(name) || strings.HasPrefix(name, "lockstep.db") }
	return filewatch.New(ignored, paths...)
}

// watchVersion returns the version for which pages poll, or "" without --watch.
func (c *serveCommand) watchVersion(content *content) string {
	if !c.Watch {
		return ""
	}
	return content.version
}

// reloader replaces a running server's content.
type reloader struct {
	command  *serveCommand
	services *services
	handler  watch.Handler
	retire   context.CancelFunc // releases the resources of the site being served
	problems []string           // those of the content being served
}

// startSite serves the content and, if watcher is not nil, reloads it on every change.
// stop waits for a reload in progress.
func (c *serveCommand) startSite(ctx context.Context, s *services, first *content, watcher *filewatch.Watcher) (pages http.Handler, stop func(), err error) {
	if watcher == nil {
		pages, err = c.buildSite(ctx, s, first)
		return pages, func() {}, err
	}
	ctx, cancel := context.WithCancel(ctx)
	r := &reloader{command: c, services: s, retire: func() {}}
	if err := r.publish(ctx, first); err != nil {
		cancel()
		return nil, nil, err
	}
	if c.Watch {
		s.log.Info("watching for changes; pages show file paths and errors", "folder", c.contentData().lessons())
	}
	var running sync.WaitGroup
	running.Go(func() {
		for watcher.Wait(ctx) {
			if err := r.reload(ctx); err != nil {
				s.log.Error("cannot reload; serving the previous content", "err", err)
				r.keepPrevious([]string{err.Error()})
			}
		}
	})
	return &r.handler, func() { cancel(); running.Wait() }, nil
}

func (r *reloader) reload(ctx context.Context) (err error) {
	defer func() { // a panic caused by a half-written file must not stop the server and its rooms
		if v := recover(); v != nil {
			err = panicError(v)
		}
	}()
	start := time.Now()
	next, err := r.command.loadContent(r.services.log)
	if err != nil {
		return err
	}
	// An invalid lesson is left out of the content, so a room would lose its slides in mid-talk.
	if !r.command.Watch && addsProblem(r.problems, next.problems) {
		r.keepPrevious(next.problems)
		return nil
	}
	if err := r.services.storage.syncContent(next); err != nil {
		return err
	}
	if r.command.Assets != "" {
		if r.services.assets, err = r.command.loadAssets(); err != nil {
			return err
		}
	}
	if err := r.publish(ctx, next); err != nil {
		return err
	}
	r.services.log.Info("reloaded", "problems", len(next.problems), "took", time.Since(start).Round(time.Millisecond))
	return nil
}

// keepPrevious reports the problems that keep the saved files from being served.
func (r *reloader) keepPrevious(problems []string) {
	previous := *r.handler.Load()
	previous.Problems = problems
	r.handler.Store(&previous)
	r.tellInstructor(teachmode.FileStatus{Problems: problems, Stale: true})
}

func (r *reloader) tellInstructor(status teachmode.FileStatus) {
	if t := r.command.teaching; t != nil {
		t.Files.Store(&status)
	}
}

// publish starts serving new content. It updates the simulator first, so that a new page never
// gets an old result.
func (r *reloader) publish(ctx context.Context, next *content) error {
	ctx, cancel := context.WithCancel(ctx)
	pages, err := r.command.buildSite(ctx, r.services, next)
	if err != nil {
		cancel()
		return err
	}
	r.services.pool.ReloadLibrary(next.library)
	r.services.hub.Reload(next.phrases, challenge.Grader{Course: next.course})
	r.handler.Store(&watch.Build{Version: r.command.watchVersion(next), Pages: pages, Library: next.library, Problems: next.problems})
	r.problems = next.problems
	r.tellInstructor(teachmode.FileStatus{Problems: next.problems})
	r.retire()
	r.retire = cancel
	return nil
}
