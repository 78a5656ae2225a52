package drivergen

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"

	"lockstep/server/javascript/awaitsites"
	"lockstep/server/javascript/bundle"
	"lockstep/server/javascript/outline"
	"lockstep/sim/filter"
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

const (
	// trialLength lets the rival outwait a lock with the usual TTL, or give up.
	trialLength = trace.Time(15 * trace.Second)

	// reservedRuns are kept from the search for locks, for their variants and for inline locks.
	reservedRuns = 80

	// maxFruitlessBytes ends a search that has found no lock, because each trial compiles the whole
	// program. It allows 25 trials of 320 KiB.
	maxFruitlessBytes = 8 << 20
)

// project holds a program's files and their static analysis.
type project struct {
	files   *bundle.Bundle
	code    *code
	outline *outline.Outline
}

// generator searches for a program's drivers.
type generator struct {
	*project
	ctx     context.Context
	player  Player
	options Options
	all     bool // every path is wanted, and not only the first

	runs         int  // played so far
	fallbackRuns int  // those among them that [generator.fallBack] played
	sharded      bool // the code creates a Redis Cluster client

	clients []client      // the clients to try
	learned *surroundings // those of the first lock, or nil

	tried   []*candidate // the best candidate of each target, whether or not it can be used
	paths   []*candidate // the candidates that became paths
	stuck   []*candidate // the pairs that lacked some data or service to hold a key of their own
	inlined []int        // the IDs of the functions that an inline path stands for

	keyHelpers []int // the IDs of the functions that [generator.dropKeyHelpers] left to their callers' paths

	doubtful []*Refusal // about functions that may be locks, which matter only beside a real one
	hindered *Refusal   // about a function that failed too early to show whether it is a lock
	guarded  *Refusal   // about a function whose own condition or loop kept it from any lock

	inline *inlineSearch // nil if no function was searched for an inline lock
}

func newGenerator(ctx context.Context, files *bundle.Bundle, o Options, player Player) (*generator, error) {
	files = files.WithDriver("")
	g := &generator{project: &project{files: files, code: readCode(files)}, ctx: ctx, player: player, options: o}
	g.clients = g.chooseClients()
	return g, g.applyClientOption()
}

// play runs a program and passes its trace to inspect. The first run that needs a Redis Cluster is
// repeated on one, and the later runs start with one.
func (g *generator) play(files *bundle.Bundle, until trace.Time, inspect func([]trace.Event)) error {
	g.runs++
	r := &run.Run{Scenario: Scenario, Params: []run.Param{{Name: run.ProgramParam, Value: files.Program()}}}
	if g.sharded {
		r.Params = slices.Insert(r.Params, 0, run.Param{Name: "cluster", Value: "{sharded: 3}"})
		return g.player.Play(g.ctx, r, until, inspect)
	}

	err := g.player.Play(g.ctx, r, until, func(events []trace.Event) {
		g.sharded = slices.ContainsFunc(events, trace.LacksCluster)
		if !g.sharded {
			inspect(events)
		}
	})
	if err == nil && g.sharded {
		return g.play(files, until, inspect)
	}
	return err
}

// readOutline plays the run in which the program prints its outline.
func (g *generator) readOutline() error {
	var err error
	g.outline, err = g.outlineOf("")
	return err
}

// readWork lists the calls in a section of the entry file.
func (g *generator) readWork(section awaitsites.Section) (*awaitsites.Work, error) {
	encoded, err := json.Marshal(section)
	if err != nil {
		return nil, err
	}
	o, err := g.outlineOf(string(encoded))
	if err != nil {
		return nil, err
	}
	return o.Work, nil
}

// outlineOf asks a run for an outline. section is as in [bundle.Bundle].
func (g *generator) outlineOf(section string) (*outline.Outline, error) {
	request := *g.files
	request.Outline = true
	request.Section = section

	var encoded strings.Builder
	err := g.play(&request, trialLength, func(events []trace.Event) {
		for i := range events {
			if e := &events[i]; e.Kind == trace.Log && e.What == outline.LogLevel && e.Who == "A" {
				encoded.WriteString(e.Detail)
			}
		}
	})
	if err != nil {
		return nil, err
	}

	o, err := outline.Decode(encoded.String())
	if err != nil {
		return nil, &Refusal{Kind: CannotDrive, Reason: text("refuse.too-large")} // console output is limited
	}
	return o, nil
}

// generate returns a path for every lock that it can drive with confidence, even if the lock fails
// its trial: preferring one that passes would hide the bug.
func (g *generator) generate() (*Plan, error) {
	targets, refusal := g.chooseTargets()
	if refusal != nil {
		return nil, refusal
	}
	if err := g.findLocks(targets); err != nil {
		return nil, err
	}

	plan := &Plan{generator: g}
	if err := g.addPaths(plan); err != nil {
		return nil, err
	}
	wantsEveryLock := g.all && g.options.Acquire == ""
	if g.options.Release == "" && (wantsEveryLock || len(plan.Paths) == 0) {
		if err := g.addInlinePaths(plan); err != nil {
			return nil, err
		}
	}
	if err := g.addFutileCalls(plan); err != nil {
		return nil, err
	}

	if len(plan.Paths) == 0 {
		refusal := g.bestRefusal(plan.Refused)
		refusal.Futile = plan.Futile
		return nil, refusal
	}
	plan.Refused = append(plan.Refused, g.doubtful...)
	for _, path := range plan.Paths {
		path.Runs = g.runs
	}
	return plan, nil
}

// findLocks fills g.tried with the wrappers, pairs and elections that are locks, or sides of one.
func (g *generator) findLocks(targets []target) error {
	skipped, err := g.search(targets)
	if err != nil {
		return err
	}
	if err := g.dropKeyHelpers(skipped); err != nil {
		return err
	}
	g.tried = filter.All(g.tried, func(c *candidate) bool { return !c.isNodeHelper(g.tried) })

	if err := g.searchElections(); err != nil {
		return err
	}
	if err := g.pairSides(); err != nil {
		return err
	}
	g.tried = filter.All(g.tried, func(c *candidate) bool { return c.paired || c.readSide != "" || c.isLock() })
	return nil
}

// chooseTargets returns the functions to try.
func (g *generator) chooseTargets() ([]target, *Refusal) {
	o := g.options
	all := everyFunction(g.outline)
	for _, name := range []string{o.Acquire, o.Release} {
		// The release function may be a method of the result, which the outline does not list.
		mayBeMethod := name == o.Release && g.code.mentions(lastName(name))
		exists := slices.ContainsFunc(all, func(t target) bool { return t.isCalled(name) })
		if name != "" && !mayBeMethod && !exists {
			return nil, unknownFunction(name, all)
		}
	}

	var targets []target
	if o.Acquire == "" {
		targets = filter.All(findTargets(g.outline), func(t target) bool { return !slices.Contains(o.Unrelated, t.acquire.Name) })
	} else {
		targets = filter.All(all, func(t target) bool { return t.isCalled(o.Acquire) })
		for i := range targets {
			targets[i].named = true
		}
	}
	if o.Release != "" {
		targets = slices.DeleteFunc(targets, func(t target) bool { return t.isCalled(o.Release) })
	}
	return targets, nil
}

// unknownFunction refuses a name from the user, and lists the functions that the file has.
func unknownFunction(name string, functions []target) *Refusal {
	const maxListed = 20
	var labels []string
	for _, t := range firstN(functions, maxListed) {
		labels = append(labels, t.label())
	}
	list := cmp.Or(strings.Join(labels, ", "), "-")
	return &Refusal{Kind: CannotDrive, Reason: text("refuse.unknown-function", "name", name, "names", list)}
}

// tooManyFunctions refuses the function at which a search ran out of trials or paths.
func tooManyFunctions(function string, line int) *Refusal {
	reason := text("inline.refuse.too-many", "function", function)
	return &Refusal{Kind: CannotDrive, File: trace.ProgramFile, Line: line, Reason: reason}
}

// search drives each target that an earlier one has not made redundant, and returns the redundant ones.
func (g *generator) search(targets []target) (skipped []target, err error) {
	size := len(g.files.UserSource())
	for i := 0; i < len(targets); i++ { // a factory adds targets
		t := targets[i]
		if t.isMiddleware() {
			continue
		}
		if g.redundant(t) {
			skipped = append(skipped, t)
			continue
		}

		exhausted := g.runs >= MaxRuns-reservedRuns || g.learned == nil && g.runs*size >= maxFruitlessBytes
		if exhausted && !t.named {
			continue
		}
		if exhausted {
			g.doubtful = append(g.doubtful, tooManyFunctions(t.label()+"()", t.acquire.Line))
			break
		}

		c, err := g.drive(t, guess{oneCall: t.isElectionStep()})
		if err != nil {
			return nil, err
		}
		if c.isStuck() {
			g.stuck = append(g.stuck, c)
		}
		if c.isHindered() {
			g.hindered = cmp.Or(g.hindered, c.refusal)
		}

		made := madeTargets(g.outline, t, &c.trial.result)
		isFactory := c.style == pairStyle && c.key == "" && t.maker == nil && len(made) > 0
		if isFactory {
			targets = append(targets, made...)
		} else {
			g.record(c)
		}
	}
	return skipped, nil
}

// record keeps the candidate of a target that is a lock or may be a side of one.
func (g *generator) record(c *candidate) {
	releasesItself := c.key != "" && !c.held && c.problem() == ""
	returnsFunction := c.key == "" && c.trial.result.Type == "function"
	if c.style == pairStyle && (releasesItself || returnsFunction) {
		return // the function is left to addInlinePaths
	}

	isLock := c.isLock()
	if !isLock && c.mayOnlyRead() {
		g.tried = append(g.tried, c)
		return
	}
	if c.style == wrapperStyle && !c.named && c.releasedEarly {
		return // the callback may only compute a value for the function's own work
	}
	if !isLock {
		if refusal := c.doubtAboutNX(); refusal != nil {
			g.doubtful = append(g.doubtful, refusal)
		}
		return
	}

	g.tried = append(g.tried, c)
	if c.refusal == nil && g.learned == nil {
		g.learned = &c.surroundings
	}
}

// redundant reports whether a target is only a part of a lock that has been tried, or only passes
// its arguments on to one.
func (g *generator) redundant(t target) bool {
	if g.options.Acquire != "" {
		return false
	}
	return slices.ContainsFunc(g.tried, func(c *candidate) bool { return c.makesRedundant(t) })
}

// makesRedundant is [generator.redundant] for one lock that has been tried.
func (c *candidate) makesRedundant(t target) bool {
	f := t.acquire
	usable := c.refusal == nil
	if c.acquire.ID == f.ID && f.ID != 0 {
		sameObject := c.group.Class == t.group.Class || (t.maker != nil && c.maker == nil) || t.group.Class == ""
		return usable && sameObject
	}
	if usable && c.oneCall && campaigns(f) && reaches(f, c.acquire.Name) {
		return true // the loop of an election, which its release function does not stop
	}
	if usable && f.ID != 0 && c.calls(f) {
		return true
	}
	if f.Name == c.acquire.Name {
		return false
	}

	// The lock calls the target.
	reachesTarget := func(called *outline.Function) bool { return reaches(called, f.Name) }
	if slices.ContainsFunc(c.called(), reachesTarget) {
		isHelper := f.Private || !t.named || !f.Locks
		return (usable || c.held) && isHelper
	}

	// The target calls the lock. If the lock has a flag or a mode, two functions that forward to it are
	// often its read and write sides.
	onlyForwards := f.Forwards && t.style == c.style && len(c.switches) == 0 && !c.acquire.Private
	passesOn := onlyForwards || !t.named && t.style == pairStyle
	return usable && reaches(f, c.acquire.Name) && passesOn && !c.asksOneOfSeveralNodes()
}
