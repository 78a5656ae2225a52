package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"time"

	"lockstep/lessons"
	"lockstep/server/live"
	"lockstep/sim/lock"
	"lockstep/sim/resource"
	"lockstep/sim/trace"
	"lockstep/sim/world"
	"lockstep/web/text/phrase"
)

// liveCommand is lockstep live. As in [runCommand], numbers and durations are strings.
type liveCommand struct {
	Redis    []string `placeholder:"HOST:PORT" sep:"," help:"Independent Redis or Valkey servers, 1 to 9. The transcript calls them n1, n2 and so on."`
	Sentinel []string `placeholder:"HOST:PORT" sep:"," help:"Sentinels to query for the primary, instead of --redis."`
	Master   string   `placeholder:"NAME" default:"mymaster" help:"Name of the primary in the Sentinel configuration. Default: mymaster."`
	Lock     string   `placeholder:"KIND" help:"Lock algorithm. Default: redlock for several servers, otherwise token."`
	Ttl      string   `placeholder:"10s" help:"TTL of the lock key."`
	Work     string   `placeholder:"3s" default:"3s" help:"Time each client spends in the critical section."`
	WriteAt  string   `placeholder:"3s" help:"Time from entering the critical section to the write. Default: the end of the work."`
	Clients  string   `placeholder:"3" default:"3" help:"Number of competing clients, 1 to 24, named A, B, C and so on."`
	Kind     string   `placeholder:"stock|ledger|file" default:"stock" help:"Resource to protect. It lives in this process; Redis stores only the lock."`
	Guard    string   `placeholder:"none|fencing|..." help:"Check that the resource applies to writes: none, fencing, compare-and-set, idempotency-key, unique-constraint or, for a stock, conditional-update."`
	Key      string   `placeholder:"NAME" help:"Lock key. Default: lockstep:live:RESOURCE."`
	Set      []string `placeholder:"PATH=VALUE" sep:"none" help:"Set a lock, client or resource option by its scenario path, such as lock.retries=5 or clients.B.start=2s. Repeatable."`
	Format   string   `placeholder:"text|json" default:"text" help:"Print a transcript, or one JSON event per line."`
	Lang     string   `placeholder:"en|ms|zh" default:"en" help:"Language of the transcript."`

	tlsFlags `embed:""`
	webFlags `embed:""`
}

// Help adds to lockstep live --help.
func (c *liveCommand) Help() string {
	return `Runs the simulator's lock code against your servers and prints a transcript. See lockstep run --help for the symbols.

An address is host:port or redis://host:port/database. Use rediss:// or any --tls flag for TLS. Credentials are read from LOCKSTEP_REDIS_USERNAME, LOCKSTEP_REDIS_PASSWORD (or REDISCLI_AUTH), LOCKSTEP_SENTINEL_USERNAME and LOCKSTEP_SENTINEL_PASSWORD, and are never printed.

The command writes only the lock key and, with fencing tokens from Redis, the counter fence:KEY, which is kept. A lock that does not check its key's owner, such as setpx, needs a key that starts with lockstep:. On exit, it deletes keys that still hold its own tokens and lists any it could not delete, with their remaining TTL.

Ctrl-C stops waiting clients and makes the holder finish and release the lock, as does closing the terminal or the output pipe. A second Ctrl-C exits immediately. Ctrl-Z pauses all clients, like a long GC pause, and fg resumes them.`
}

// Run runs a live session and prints its events.
func (c *liveCommand) Run(env *environment) error {
	config, clients, err := c.config()
	if err != nil {
		return err
	}
	phrases, err := lessons.Phrases(lessons.FS, c.Lang)
	if err != nil {
		return err
	}
	line := jsonLines()
	if c.Format == "text" {
		line = textLines(phrases, &trace.State{})
	}

	ctx, cancel := context.WithCancel(env.ctx)
	defer cancel()
	ctx, signals, release := trapSignals(ctx)
	defer release()
	out := newEventStream(env.stdout, line, cancel)
	config.Tell = out.add
	config.Warn = func(text string) { fmt.Fprintf(env.stderr, "lockstep: warning: %s\n", escape(text)) }

	if config.Clients[0].Lock.Kind == trace.LockFencing && config.Resource.Guard != resource.Fencing {
		config.Warn("fencing tokens have no effect unless the resource checks them; add --guard fencing")
	}
	var page *livePage
	if c.wantsPage() {
		if page, err = c.openPage(env, &config); err != nil {
			return err
		}
		defer page.close()
	}

	s, err := openSession(ctx, config, signals)
	if err != nil {
		return err
	}
	if c.Format == "text" {
		out.print(formatHeading(phrases, s.Servers(), &config.Clients[0].Lock))
	}
	if page != nil {
		if err := page.awaitStart(ctx, s, signals); err != nil {
			s.Close()
			return err
		}
	}

	out.start()
	report, err := runSession(ctx, env.stderr, s, clients, signals)
	release() // restore the default signal handling, since the output may block forever
	warnAboutKeys(env.stderr, report.Left)
	if err := errors.Join(err, out.close()); err != nil {
		return err
	}

	if report.Fault != nil {
		return panicError(report.Fault)
	}
	if err := c.printVerdict(env, phrases, report); err != nil {
		return err
	}
	if page != nil {
		awaitInterrupt(env, s)
	}
	return nil
}

// trapSignals returns the two ways to stop a session. SIGINT, SIGTERM and SIGQUIT go to
// the channel, where a second one aborts. SIGHUP cancels the context instead, because a
// closing terminal may send several. Call release to restore the default handling. After a
// hangup SIGHUP stays trapped, so that a late one cannot kill the process before its verdict.
func trapSignals(ctx context.Context) (_ context.Context, signals <-chan os.Signal, release func()) {
	stopHangup := func() {}
	if !signal.Ignored(syscall.SIGHUP) { // ignored under nohup
		ctx, stopHangup = signal.NotifyContext(ctx, syscall.SIGHUP)
	}

	sent := make(chan os.Signal, 2)
	signal.Notify(sent, os.Interrupt, syscall.SIGTERM, syscall.SIGQUIT)
	signal.Ignore(syscall.SIGPIPE) // a write to a closed pipe returns an error instead
	return ctx, sent, func() {
		if ctx.Err() == nil {
			stopHangup()
		}
		signal.Stop(sent)
	}
}

// openSession opens the session, unless a signal arrives or ctx is canceled first.
func openSession(ctx context.Context, config live.Config, signals <-chan os.Signal) (s *live.Session, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	opened := make(chan struct{})
	go func() {
		defer close(opened)
		s, err = live.Open(ctx, config)
	}()
	select {
	case <-opened:
	case <-signals:
		cancel()
		<-opened
	}

	switch {
	case ctx.Err() != nil:
		if s != nil {
			s.Close()
		}
		return nil, errors.New("interrupted before anything was locked")
	case err != nil:
		return nil, fmt.Errorf("cannot use these servers:\n%s", indent(err.Error()))
	}
	return s, nil
}

// runSession starts the clients and closes the session when they finish. The first signal, or
// cancellation of ctx, interrupts them. A further signal makes it return immediately.
func runSession(ctx context.Context, stderr io.Writer, s *live.Session, clients []world.Client, signals <-chan os.Signal) (live.Report, error) {
	done := make(chan live.Report, 1)
	go func() {
		startClients(s, clients)
		s.Wait()
		done <- s.Close()
	}()

	interrupted := false
	canceled := ctx.Done()
	for {
		select {
		case report := <-done:
			return report, nil
		case <-canceled:
			canceled = nil // a closed channel would be selected forever
		case <-signals:
			if interrupted {
				return live.Report{}, abortError(s)
			}
		}
		if !interrupted {
			interrupted = true
			s.Interrupt()
			fmt.Fprintln(stderr, "lockstep: releasing locks; press Ctrl-C again to exit immediately")
		}
	}
}

// startClients starts each client at its start time. After an interrupt, Start does
// nothing.
func startClients(s *live.Session, clients []world.Client) {
	startTime := time.Now()
	slices.SortStableFunc(clients, func(a, b world.Client) int { return cmp.Compare(a.Start, b.Start) })
	for _, c := range clients {
		select {
		case <-time.After(time.Duration(c.Start)*time.Microsecond - time.Since(startTime)):
		case <-s.Interrupted():
		}
		s.Start(c.ID)
	}
}

// abortError lists the keys that an immediate exit may leave behind.
func abortError(s *live.Session) error {
	text := "aborted; no locks remain"
	if left := s.RemainingKeys(); len(left) > 0 {
		text = "aborted; these keys may remain:\n" + indent(formatKeys(left))
	}
	return errors.New(text)
}

// warnAboutKeys lists the keys that could not be deleted.
func warnAboutKeys(stderr io.Writer, left []live.Key) {
	if len(left) > 0 {
		fmt.Fprintf(stderr, "lockstep: warning: could not delete these keys:\n%s\n", indent(escapeLines(formatKeys(left))))
	}
}

// printVerdict prints the keys that were cleaned up, and the verdict.
func (c *liveCommand) printVerdict(env *environment, phrases phrase.Catalog, report live.Report) error {
	if c.Format != "text" {
		return nil
	}
	fmt.Fprintln(env.stdout)
	if len(report.Removed) > 0 {
		fmt.Fprintf(env.stdout, "%s\n%s\n", phrases.Say("live.removed"), indent(escapeLines(formatKeys(report.Removed))))
	}
	_, err := fmt.Fprintf(env.stdout, "verdict %s\n", report.Verdict)
	return err
}

// mergeKeys merges entries that differ only in their token, keeping the longest TTL.
// Several clients or attempts may have set a key, but it holds only one token.
func mergeKeys(keys []live.Key) []live.Key {
	var list []live.Key
	for _, k := range keys {
		k.Token = ""
		i := slices.IndexFunc(list, func(other live.Key) bool {
			other.Lasts = k.Lasts
			return other == k
		})
		if i < 0 {
			list = append(list, k)
			continue
		}
		list[i].Lasts = max(list[i].Lasts, k.Lasts)
	}
	return list
}

// formatKeys formats keys, one per line.
func formatKeys(keys []live.Key) string {
	var lines []string
	for _, k := range mergeKeys(keys) {
		line := fmt.Sprintf("%s (%s): %s", k.Node, k.Addr, escape(k.Name))
		if k.Why != "" {
			if k.Stays {
				line += ", no TTL (delete it manually)"
			} else {
				line += fmt.Sprintf(", expires within %s", k.Lasts)
			}
			line += ": the server " + k.Why
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}

// formatHeading describes the lock and the servers.
func formatHeading(phrases phrase.Catalog, servers []live.Server, l *lock.Options) string {
	var b strings.Builder
	fmt.Fprintln(&b, phrases.Say("live.title", "lock", l.Kind, "key", escape(l.Key)))
	for _, server := range servers {
		role := ""
		if server.Role != trace.RoleMaster {
			role = "  " + phrases.Say("role."+server.Role)
		}
		fmt.Fprintf(&b, "%-3s %s%s\n", server.ID, escape(server.Addr), role)
	}
	fmt.Fprintf(&b, "%s\n%s\n\n", phrases.Say("live.answers"), phrases.Say("live.others"))
	return b.String()
}

func indent(text string) string { return "  " + strings.ReplaceAll(text, "\n", "\n  ") }
