package cli

import (
	"context"
	"errors"
	"fmt"

	"lockstep/server/demo"
	"lockstep/sim/trace"
)

type redlockCommand struct {
	Ttl       string `placeholder:"8s" help:"TTL of the lock: 1s to 10m with --web (default 8s), otherwise 1s to 20s (default 5s)."`
	NoFencing bool   `help:"Use no fencing tokens, so the stale write is accepted."`
	Format    string `placeholder:"text|json" default:"text" help:"Print a transcript, or one JSON event per line with progress on stderr."`
	Lang      string `placeholder:"en|ms|zh" default:"en" help:"Language of the transcript and the page."`

	webFlags `embed:""`
	dataFlag `embed:""`
}

// redlockPageTTL is the default TTL of the Redlock demo on a page.
const redlockPageTTL = 8 * trace.Second

// Run starts the Redlock demo.
func (c *redlockCommand) Run(env *environment) error {
	if c.Format != "text" && c.Format != "json" {
		return usagef("--format: unknown format %q; use text or json", c.Format)
	}
	phrases, err := c.phrases(env.stderr, c.Lang)
	if err != nil {
		return err
	}
	ttl, maxTTL := 5*trace.Second, 20*trace.Second
	if c.wantsPage() {
		ttl, maxTTL = redlockPageTTL, presenterTTL
	}
	if c.Ttl != "" {
		if ttl, err = trace.ParseDuration(c.Ttl); err != nil || ttl < trace.Second || ttl > maxTTL {
			return usagef("--ttl: %q: expected a duration from 1s to %s", c.Ttl, maxTTL)
		}
	}
	library, _, err := c.scenarios(env.stderr)
	if err != nil {
		return err
	}
	return runLab(env, c.webFlags, c.dataFlag, c.Format, demoNarrator{phrases: phrases, lang: c.Lang}, "redlock",
		func(ctx context.Context, onEvent func(*trace.Event)) (*demo.Lab, error) {
			return demo.RedlockLab(ctx, library, ttl, !c.NoFencing, onEvent)
		})
}

type labStarter func(context.Context, func(*trace.Event)) (*demo.Lab, error)

// runLab serves a demo's interactive page until it is interrupted. Without a page, it runs the
// demo's script instead.
func runLab(env *environment, flags webFlags, data dataFlag, format string, d demoNarrator, name string, start labStarter) (err error) {
	var page *pageServer
	if flags.wantsPage() {
		if page, err = flags.listen(env, d.lang, data); err != nil {
			return err
		}
		defer page.close()
	}
	ctx, stop := demoContext(env.ctx)
	defer stop()
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)

	out := newDemoPrinter(env, &failoverCommand{Format: format}, d, fail)
	note := func(text string) { out.lines <- func() { fmt.Fprintln(out.notes, text) } }
	note(d.phrases.Say("livepage.title." + name))
	lab, err := start(ctx, out.hooks().Tell)
	if err == nil {
		source := lab.Source()
		for _, s := range source.Servers {
			note("    " + s.ID + "  " + s.Addr)
		}
		if page != nil {
			var links string
			if links, err = page.open(source); err == nil {
				note(links)
				<-ctx.Done()
			}
		} else {
			err = lab.Play(func(step string) { note("» " + d.phrases.Say("livepage.step."+step)) })
		}
		conclusion := source.Feed.Conclude(d.phrases, source.Outcome())
		verdict := lab.Close()
		note("\n" + d.say("gone"))
		if err == nil && conclusion != nil {
			note(escape(d.phrases.Say("sentence.and", "sentence", conclusion.Headline, "more", conclusion.Why)))
		}
		if err == nil {
			note("verdict " + verdict)
		}
	}
	switch writeErr := out.close(); {
	case writeErr != nil:
		return fmt.Errorf("cannot write: %w", writeErr)
	case err != nil && ctx.Err() != nil:
		return errors.New("demo " + name + ": interrupted; all servers were stopped")
	case err != nil:
		return fmt.Errorf("demo %s: %w", name, err)
	}
	return nil
}
