package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"

	"lockstep/internal/faultanswer"
	"lockstep/server/demo"
	"lockstep/server/internal/course/livedemo"
	"lockstep/server/internal/livepage"
	"lockstep/server/real"
	"lockstep/sim/trace"
	"lockstep/web/phrase"
)

// demoCommand groups the demos that run real Redis processes.
type demoCommand struct {
	List     demoListCommand `cmd:"" default:"withargs" hidden:"" help:"List the demos."`
	Failover failoverCommand `cmd:"" help:"Lose a lock in a real Sentinel failover. Starts redis-server or valkey-server locally."`
	Redlock  redlockCommand  `cmd:"" help:"Reject a stale write with a fencing token, using Redlock on five local Redis processes."`

	RedlockCrash redlockCrashCommand `cmd:"" help:"Keep a lock through a crash, using Redlock on five local Redis processes."`
}

type demoListCommand struct {
	Lang string `placeholder:"en|ms|zh" default:"en" help:"Language of the list."`

	dataFlag `embed:""`
}

// Run lists the demos.
func (c *demoListCommand) Run(env *environment) error {
	phrases, err := c.phrases(env.stderr, c.Lang)
	if err != nil {
		return err
	}
	d := demoNarrator{phrases: phrases, names: failoverNames}
	fmt.Fprintf(env.stdout, "failover\n    %s\n    %s\n", d.say("failover.title"), d.say("failover.summary"))
	for _, name := range []string{"redlock", "redlock-crash"} {
		fmt.Fprintf(env.stdout, "%s\n    %s\n    %s\n", name, escape(phrases.Say("livepage.title."+name)), escape(phrases.Say("livepage.intro."+name)))
	}
	return nil
}

type failoverCommand struct {
	Linked bool   `help:"Keep replication working, so the lock survives the failover."`
	Pause  bool   `help:"Wait for Enter before each step. Raises the TTL to 10 minutes."`
	Format string `placeholder:"text|json" default:"text" help:"Print a transcript, or one JSON event per line with progress on stderr."`
	Lang   string `placeholder:"en|ms|zh" default:"en" help:"Language of the transcript."`

	Wait    bool `xor:"change" help:"Confirm each lock with WAIT, so nothing is oversold and nothing is sold."`
	Fencing bool `xor:"change" help:"Check fencing tokens, so the stale write is rejected."`
	Planned bool `xor:"change" help:"Send SENTINEL FAILOVER instead of killing the primary, so both primaries grant the lock."`

	briefFlag `embed:""`
	webFlags  `embed:""`
	dataFlag  `embed:""`
}

// presenterTTL is a lock TTL that leaves a presenter time to talk between steps.
const presenterTTL = 10 * trace.Minute

// change returns the variant that the flags choose.
func (c *failoverCommand) change() livedemo.Change {
	switch {
	case c.Wait:
		return livedemo.Wait
	case c.Fencing:
		return livedemo.Fencing
	case c.Planned:
		return livedemo.Planned
	}
	return livedemo.Unchanged
}

// Run runs the failover demo in the terminal or on a page.
func (c *failoverCommand) Run(env *environment) error {
	err := c.perform(env)
	if errors.Is(err, real.ErrNotInstalled) {
		return fmt.Errorf(`%w. To simulate the failover instead, use "lockstep run failover --web"`, err)
	}
	return err
}

func (c *failoverCommand) perform(env *environment) error {
	if err := c.checkOutput(c.Format, c.wantsPage()); err != nil {
		return err
	}
	phrases, err := c.phrases(env.stderr, c.Lang)
	if err != nil {
		return err
	}
	library, _, err := c.scenarios(env.stderr)
	if err != nil {
		return err
	}
	config := demo.Config{Library: library, Linked: c.Linked}
	usesLab := c.wantsPage() || c.Brief || c.change() != livedemo.Unchanged
	if c.Pause || usesLab {
		config.Lease = presenterTTL
	}
	if usesLab {
		run := labRun{name: "failover", web: c.webFlags, data: c.dataFlag, format: c.Format, brief: c.Brief, pause: c.Pause && !c.wantsPage(), change: c.change()}
		return run.perform(env, demoNarrator{phrases: phrases, lang: c.Lang}, func(ctx context.Context, onEvent func(*trace.Event)) (*demo.Lab, error) {
			return config.FailoverLab(ctx, false, onEvent)
		})
	}

	// The demo must stop its processes however it ends, so a second Ctrl-C is ignored and
	// a closed standard output cancels the context.
	ctx, stop := demoContext(env.ctx)
	defer stop()
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)

	narrator := demoNarrator{phrases: phrases, names: failoverNames, lang: c.Lang}
	printer := newDemoPrinter(env, c, narrator, fail)
	result, err := config.Failover(ctx, printer.hooks())
	if err == nil {
		printer.queueResult(result, library.ShortLink(config.Run()))
	}
	writeErr := printer.close()
	switch {
	case writeErr != nil:
		return fmt.Errorf("cannot write: %w", writeErr)
	case errors.Is(err, context.Canceled):
		return errors.New("demo failover: interrupted; all servers were stopped")
	case err != nil:
		return fmt.Errorf("demo failover: %w", err)
	case result.Differs != "":
		return &outcomeError{"demo failover: the result differs from the simulator's: " + result.Differs}
	}
	return nil
}

// demoNarrator formats the demo's output other than events.
type demoNarrator struct {
	phrases phrase.Catalog
	names   []string // alternating placeholder names and values
	lang    string
}

// failoverNames fills the placeholders of the failover demo's phrases.
var failoverNames = []string{"first", "A", "second", "B", "primary", "n1", "replica", "n2"}

func (d *demoNarrator) say(key string, args ...string) string {
	return escape(d.phrases.Say("demo."+key, append(args, d.names...)...))
}

// printProcesses lists the started processes, one per line.
func (d *demoNarrator) printProcesses(out io.Writer, list []demo.Process) {
	count := make(map[string]int) // by ID prefix
	for _, p := range list {
		if p.Role == "" {
			fmt.Fprintf(out, "    %s\n", d.say("relay", "addr", p.Addr))
			continue
		}
		letter := "n"
		if p.Role == trace.RoleSentinel {
			letter = "s"
		}
		count[letter]++
		fmt.Fprintf(out, "    %s\n", d.say("server", "name", letter+strconv.Itoa(count[letter]),
			"role", d.phrases.Say("role."+p.Role), "addr", p.Addr, "pid", strconv.Itoa(p.PID)))
	}
}

// printResult prints when each client held the lock, and the verdict.
func (d *demoNarrator) printResult(out io.Writer, e *demo.Result, link string) {
	fmt.Fprintln(out)
	periods := demo.HoldPeriods(e.Events)
	for _, t := range periods {
		fmt.Fprintln(out, d.say("held", "who", t.Who, "key", t.Key, "from", d.formatTime(t.From), "to", d.formatTime(t.To), "until", d.formatTime(t.Until)))
	}
	if from, to, ok := demo.FirstOverlap(periods); ok {
		fmt.Fprintln(out, d.say("two", "from", d.formatTime(from), "to", d.formatTime(to)))
	} else {
		fmt.Fprintln(out, d.say("one"))
	}
	same := "same"
	if e.Differs != "" {
		same = "other"
	}
	fmt.Fprintln(out, d.say(same, "run", "/"+d.lang+"/run/"+link))
	fmt.Fprintln(out, d.say("gone"))
	// The End event says that the run was stopped, but that is only how the script ends A's work.
	c := livepage.Conclude(d.phrases, e.Events[:len(e.Events)-1], e.Verdict)
	fmt.Fprintf(out, "\n%s%s\nverdict %s\n", d.answerLine(c), escape(c.Headline), e.Verdict)
}

// answerLine returns the line that precedes the verdict in a transcript, or "" if it would only
// repeat it.
func (d *demoNarrator) answerLine(c *livepage.Conclusion) string {
	if c.Answer.Class == "" {
		return ""
	}
	return escape(faultanswer.Text(d.phrases, c.Answer)) + "\n"
}

// formatTime formats a time in seconds, to the millisecond.
func (d *demoNarrator) formatTime(t trace.Time) string {
	return d.phrases.Say("unit.s", "n", trace.Decimal(int64(t)/1000, 3))
}
