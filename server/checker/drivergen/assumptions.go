package drivergen

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"lockstep/server/javascript/jsscan"
)

// describe returns the path of a candidate.
func (g *generator) describe(c *candidate) (*Result, error) {
	final := c.guess
	final.permits = g.options.Permits
	w := g.write(c.target, final, forUsers)

	path := g.result(c.label()+"()"+c.name, w.source, g.assumptions(c, w))
	path.Function = c.acquire
	path.Scope = w.scope()
	path.Wrapper = c.style == wrapperStyle
	if c.renewal.function != nil {
		path.Renewer = c.renewal.function.Name
	}
	path.NoRelease = !c.releases()
	path.KeepsKey = !c.releases()
	path.Gaps = c.gaps()
	path.Guesses = c.guesses()
	path.Purposes = g.guessedPurposes(c, w.guess)
	g.addAlternatives(path, c, w)

	path.ReadSide = c.readSide
	foundReadSide := slices.ContainsFunc(g.tried, func(other *candidate) bool { return other.readSide != "" })
	if c.readSide == "" && g.options.Permits == 0 && !foundReadSide {
		path.ReadSide = g.readSideName()
	}

	var err error
	if g.all {
		path.Readings, err = g.readings(c)
	}
	return path, err
}

// assumptions returns [Result.Assumptions]. w has written the candidate's driver for users.
func (g *generator) assumptions(c *candidate, w *writer) []Text {
	list := slices.Concat(g.clientAssumptions(w), w.callAssumptions())
	clientIsUnnamed := g.options.Client == "" && len(g.code.clients(g.files)) == 0
	if w.usesClient && len(c.dropped) > 0 && clientIsUnnamed {
		list = append(list, caveat("assume.declared-client", "package", c.client.Title()))
	}

	switch {
	case c.reader != nil && c.selector != nil:
		list = append(list, *c.selector)
	case c.reader != nil:
		list = append(list, text("assume.reader", "name", c.reader.acquire.Name))
	}

	list = append(list, w.argumentAssumptions()...)
	if steps := w.startupSteps(); steps != "" {
		list = append(list, text("assume.start-up", "names", steps))
	}

	var skipped []string
	for _, call := range c.skipped {
		skipped = appendNew(skipped, call.text)
	}
	if len(skipped) > 0 {
		list = append(list, caveat("assume.missing", "names", strings.Join(skipped, ", ")))
	}
	return list
}

// addAlternatives gives a path the programs that each undo one of its driver's decisions. They get no trial.
func (g *generator) addAlternatives(path *Result, c *candidate, w *writer) {
	program := g.programsOf(c.target)
	w.addAsWritten(path, program)
	if c.renewal.everyMs == 0 { // otherwise another path makes the same first call
		path.Cold = w.coldStart(program)
	}

	if len(c.durations) > 0 && g.code.mentions("setInterval", "setTimeout") {
		longer := w.guess
		longer.ampleTTL = true
		question := text("question.ttl", "name", strings.Join(c.durations, ", "))
		path.LongerTTL = &Reading{Question: question, Program: program(longer)}
	}

	if test := c.stricterTest(); test != c.test {
		stricter := w.guess
		stricter.test = test
		question := text("question.result", "name", c.acquire.Name, "test", test)
		path.StricterTest = &Reading{Question: question, Program: program(stricter)}
	}

	if w.misdocumented != "" {
		documented := w.guess
		documented.otherUnit = !documented.otherUnit
		path.Gaps = append(path.Gaps, Gap{
			Decides: TTLUnit,
			Reason:  "documented-unit",
			Subject: w.misdocumented,
			Place:   c.acquired,
			Program: program(documented),
		})
	}
}

// programsOf returns a function that gives a target's program with the driver for a guess.
func (g *generator) programsOf(t target) func(guess) string {
	return func(guess guess) string {
		return g.files.WithDriver(g.write(t, guess, forUsers).source).Program()
	}
}

// result returns the path of a generated driver.
func (g *generator) result(name, source string, assumptions []Text) *Result {
	return &Result{
		Name:          name,
		Program:       g.files.WithDriver(source).Program(),
		Source:        source,
		Assumptions:   assumptions,
		Caveats:       slices.DeleteFunc(slices.Clone(assumptions), func(t Text) bool { return !t.caveat }),
		OneConnection: !g.code.mentions("duplicate", "executeIsolated", "createClientPool", "createPool"),
	}
}

func (g *generator) clientAssumptions(w *writer) []Text {
	switch c := w.guess.client; {
	case c.legacy:
		return []Text{caveat("assume.legacy")}
	case !w.usesClient:
		return g.versionCaveats()
	case c.guessed:
		return append([]Text{caveat("assume.client", "package", c.Title())}, g.versionCaveats(c.Client)...)
	default:
		return append([]Text{text("assume.known-client", "package", c.Title())}, g.versionCaveats(c.Client)...)
	}
}

// callAssumptions says how the driver acquires, renews and releases the lock.
func (w *writer) callAssumptions() (list []Text) {
	switch {
	case w.style == wrapperStyle:
		list = append(list, text("assume.wrapper", "name", w.acquire.Name))
	case w.isElection():
		list = append(list, w.election.assumption(w.acquire.Name))
	case jsscan.IsIdentifier(w.test):
		list = append(list, text("assume.truthy", "name", w.acquire.Name))
	default:
		list = append(list, text("assume.test", "name", w.acquire.Name, "test", w.test))
	}
	switch {
	case w.release.code != "":
		list = append(list, text("assume.release", "call", w.release.code))
	case w.style == pairStyle:
		list = append(list, caveat("assume.no-release"))
	}
	if w.oneCall {
		list = append(list, text("assume.one-call"))
	}
	switch r := w.renewal; {
	case r.everyMs > 0:
		list = append(list, text("assume.extend", "call", r.code, "value", strconv.Itoa(r.everyMs)))
	case r.code != "":
		list = append(list, text("assume.watchdog", "name", r.function.Name))
	}
	return list
}

// argumentAssumptions says what the driver passes, and what it puts in place of the project.
func (w *writer) argumentAssumptions() []Text {
	var variables, demos []string
	for _, name := range slices.Sorted(maps.Keys(w.env)) {
		variables = append(variables, name+"="+strings.Trim(w.env[name], "'"))
	}
	if w.acquire != nil {
		for _, line := range w.outline.Demos {
			demos = append(demos, strconv.Itoa(line))
		}
	}

	list := slices.Clone(w.details)
	add := func(kind func(string, ...string) Text, key string, names []string) {
		if len(names) > 0 {
			list = append(list, kind(key, "names", strings.Join(slices.Compact(names), ", ")))
		}
	}
	add(text, "assume.token", w.tokens)
	add(text, "assume.constant", w.constants)
	add(text, "assume.services", w.services)
	add(caveat, "assume.plain-client", w.replacedNames())
	add(caveat, "assume.unset", slices.Concat(w.replacedSettings(), w.absent))
	add(caveat, "assume.variables", variables)
	add(text, "assume.replaced", w.replaced)
	add(text, "assume.demos", demos)
	return list
}
