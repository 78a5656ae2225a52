package driver

import (
	"slices"

	"lockstep/server/internal/program/outline"
)

// election holds the events with which a leader election reports its outcome.
type election struct{ won, lost string }

var (
	campaignName = anyWord(`^(start|elect|campaign|(start|run|join) (election|campaign))$`)
	resignName   = anyWord(`^(stop|resign|step down|shutdown|close|(stop|leave) (election|campaign))$`)
	wonEvent     = anyWord(`^(elected|promoted|(became )?leader|leadership (acquired|gained))$`)
	lostEvent    = anyWord(`^(revoked|demoted|deposed|unelected|(became )?follower|lost( leadership)?|leadership lost)$`)
)

// emitted returns the first event that the entry file emits under a matching name, or "".
func (c *code) emitted(name pattern) string {
	for i, t := range c.entry {
		if event, ok := t.Literal(); ok && c.entry.Match(i-4, "this", ".", "emit", "(") && name.matches(event) {
			return event
		}
	}
	return ""
}

// searchElections drives the classes that campaign in the background until they are stopped.
func (g *generator) searchElections() error {
	events := election{g.code.emitted(wonEvent), g.code.emitted(lostEvent)}
	if g.learned != nil || events.won == "" || events.lost == "" {
		return nil
	}
	for _, t := range everyFunction(g.outline) {
		f := t.acquire
		campaigns := t.style == pairStyle && t.group.Make == outline.Construct && f.Locks && !f.Private && usesTimer(f) && reaches(f, "emit")
		if !campaigns || !(campaignName.matches(f.Name) && g.options.Acquire == "" || t.isCalled(g.options.Acquire)) || g.hasStarter(t) {
			continue
		}
		t.named, t.election = true, events
		c, err := g.drive(t, guess{ownInstance: true})
		if err != nil {
			return err
		}
		// A leader that the driver cannot stop would renew its key forever.
		if c.refusal == nil && c.released {
			g.tried = append(slices.DeleteFunc(g.tried, func(other *candidate) bool { return other.group == t.group }), c)
			g.learned = &c.surroundings
			break
		}
	}
	return nil
}

// hasStarter reports whether a method such as start() calls the target, and so is the one that callers use.
func (g *generator) hasStarter(t target) bool {
	return g.options.Acquire == "" && slices.ContainsFunc(t.group.Functions, func(f outline.Function) bool {
		return campaignName.matches(f.Name) && !f.Private && reaches(&f, t.acquire.Name) && !reaches(t.acquire, f.Name)
	})
}

func (t target) isElection() bool { return t.election != election{} }

// campaign returns an expression that starts the election and waits until this client wins it.
func (w *writer) campaign() string {
	return "new Promise((resolve) => {\n" +
		"  " + w.object() + ".on('error', console.error);\n" +
		"  " + w.object() + ".once(" + quote(w.election.won) + ", () => resolve(true));\n" +
		"  Promise.resolve(" + w.call + ").catch(console.error);\n" +
		"})"
}

// abandonable returns the statements of work that ends with the process if the leadership is lost.
func (w *writer) abandonable(work string) []string {
	listener := w.variable("callback")
	event := "(" + quote(w.election.lost) + ", " + listener + ")"
	return []string{
		"const " + listener + " = () => process.exit(0);", w.object() + ".on" + event + ";",
		"try {", "  await " + work + ";", "} finally {", "  " + w.object() + ".removeListener" + event + ";", "  await " + w.release.code + ";", "}",
	}
}
