package lesson

import (
	"html/template"
	"maps"
	"slices"
	"strconv"
	"strings"

	"lockstep/server/internal/checking/explore"
	"lockstep/server/internal/checking/faultsweep"
	"lockstep/server/internal/checking/lockcheck"
	"lockstep/server/internal/course/checkopts"
	"lockstep/server/internal/course/modulecall"
	"lockstep/sim/goal"
	"lockstep/sim/run"
	"lockstep/sim/run/runjson"
	"lockstep/sim/strictyaml"
	"lockstep/sim/trace"
)

// maxChecks limits the checks with a run of their own, and so the simulations that one
// submission can cause. Checks of requirements all share one lock check.
const maxChecks = 13

// Exercise asks the learner for a program, which is graded by its behaviour.
type Exercise struct {
	ID, Slug, Title   string
	Ask               template.HTML // the task, followed by the list of its conditions, if any
	After             template.HTML
	Hints             []template.HTML
	Run               run.Run // the scenario and parameters that all checks share
	Starter, Solution string  // JavaScript source
	Checks            []Check
	Explore           []string   // the faults that a failure search may inject; empty for all
	ExploreGoal       *goal.Goal // the condition that the search looks for; nil for damaged data

	Hidden     bool // programs are disabled
	conditions []template.HTML
	minutes    int  // the time that a learner needs; 0 for the usual
	oneJob     bool // see [checkopts.Options]
	localizer
}

// Check is a run in which the learner's program must meet a goal, a list of requirements for its
// lock, or both.
type Check struct {
	Name template.HTML
	Run  run.Run    // excludes the learner's program
	Goal *goal.Goal // nil if the check has only Requires or a TTL

	Requires []lockcheck.ID // what a lock check must confirm; without a Goal, Run then serves only as the scenario
	TTL      trace.Duration // the TTL that the lock must have in the run; 0 for any
	MayThrow []string       // clients whose uncaught exception is not a failure in itself

	Sweep *faultsweep.Sweep // faults under each of which the goal must also be met; nil for none

	Caller *modulecall.Caller // calls the learner's module; nil to run the program as it is

	checkOptions
}

type checkOptions = checkopts.Holder

func (c *compiler) readExercise(at location, text []byte) (*blockNode, error) {
	x := &Exercise{Slug: c.lesson.Slug, Hidden: c.options.NoPrograms, localizer: localizer{c.phrases}}
	var checks strictyaml.Value // read last, because they depend on the scenario
	err := readYAML(at, "exercise", text, map[string]strictyaml.Reader{
		"id":       c.readID(&x.ID),
		"title":    strictyaml.IntoText(&x.Title),
		"ask":      c.inline(&x.Ask),
		"after":    c.inline(&x.After),
		"minutes":  strictyaml.Into(&x.minutes, parseExerciseMinutes),
		"one_job":  strictyaml.Into(&x.oneJob, strictyaml.ParseBool),
		"scenario": strictyaml.IntoText(&x.Run.Scenario),
		"params":   readParams(&x.Run.Params),
		"starter":  strictyaml.Into(&x.Starter, c.readProgram),
		"solution": strictyaml.Into(&x.Solution, c.readProgram),
		"checks":   func(v strictyaml.Value) error { checks = v; return nil },
		"explore": func(v strictyaml.Value) error {
			return v.Each("[crash, drop]", strictyaml.Set(func(name string) error {
				x.Explore = append(x.Explore, name)
				_, err := explore.ParseFaults(name)
				return err
			}))
		},
		"explore_goal": strictyaml.Into(&x.ExploreGoal, parseGoal),
		"conditions":   c.inlineList(&x.conditions, "[Keep the TTL.]"),
		"hints":        c.inlineList(&x.Hints, "[Use one command.]"),
	}, "id", "title", "ask", "scenario", "starter", "solution", "checks")
	if err != nil {
		return nil, err
	}
	x.Ask += conditionList(x.conditions)
	runs := 0
	err = checks.Each("[{name: No faults, goal: writes(A)}]", func(v strictyaml.Value) error {
		_, hasRequires := v.Get("requires")
		if _, hasGoal := v.Get("goal"); hasGoal || !hasRequires {
			if runs++; runs > maxChecks {
				return v.Errorf("too many checks with a goal or a ttl; the limit is %d", maxChecks)
			}
		}
		check, err := c.readCheck(v, x)
		x.Checks = append(x.Checks, check)
		return err
	})
	if err != nil {
		return nil, err
	}
	if len(x.Checks) == 0 {
		return nil, checks.Errorf("an exercise needs at least one check")
	}
	if x.oneJob && runs == 0 {
		return nil, checks.Errorf("one_job applies to the checks with a goal or a ttl; add one")
	}
	x.fillCallers()
	return &blockNode{id: x.ID, part: x, html: exerciseHTML, structure: x.structure()}, nil
}

// conditionList renders what an exercise's checks demand besides its task.
func conditionList(conditions []template.HTML) template.HTML {
	if len(conditions) == 0 {
		return ""
	}
	var items template.HTML
	for _, condition := range conditions {
		items += "<li>" + condition + "</li>"
	}
	return `<ul class="conditions">` + items + "</ul>"
}

// inlineList reads a list of paragraphs. The example appears in the error for any other value.
func (c *compiler) inlineList(to *[]template.HTML, example string) strictyaml.Reader {
	return func(v strictyaml.Value) error {
		return v.Each(example, func(v strictyaml.Value) error {
			var item template.HTML
			err := c.inline(&item)(v)
			*to = append(*to, item)
			return err
		})
	}
}

// readCheck reads a check and validates it by running it with the scenario's own lock or program.
func (c *compiler) readCheck(v strictyaml.Value, x *Exercise) (Check, error) {
	check := Check{Run: x.Run}
	var options checkopts.Options
	var params []run.Param
	var sweep, mayThrow strictyaml.Value // read last, because they name clients
	err := v.Fields(map[string]strictyaml.Reader{
		"name":      c.inline(&check.Name),
		"params":    readParams(&params),
		"seed":      strictyaml.Into(&check.Run.Seed, parseSeed),
		"goal":      strictyaml.Into(&check.Goal, parseGoal),
		"faults":    readActions(&check.Run.Actions),
		"sweep":     func(v strictyaml.Value) error { sweep = v; return nil },
		"may_throw": func(v strictyaml.Value) error { mayThrow = v; return nil },
		"caller":    c.readCaller(&check.Caller, x),
		"requires":  readRequirements(&check.Requires, x.Checks),
		"ttl":       strictyaml.Into(&check.TTL, parseTTL),
		"show":      strictyaml.Into(&options.Show, strictyaml.ParseBool),
	}, "name")
	options.OneJob = x.oneJob && check.Caller == nil // a check's own caller may run several jobs
	check.checkOptions = checkopts.Hold(options)
	switch {
	case err != nil:
	case options.Show && slices.ContainsFunc(x.Checks, func(c Check) bool { return checkopts.Of(c).Show }):
		err = v.Errorf("an earlier check already has show: true; the editor shows one run, so mark only one")
	case len(check.Requires) > 0:
		err = refuseRunKeys(v, check.Goal != nil)
	case check.Goal == nil && check.TTL == 0:
		err = v.Errorf("missing goal; a check needs a goal, a ttl or requires")
	}
	if err != nil {
		return check, err
	}
	check.Run.Params = mergeParams(x.Run.Params, params)
	events, err := c.traces.validate(&check.Run)
	if err != nil {
		return check, v.Errorf("%v", err)
	}
	if (len(check.Requires) > 0 || check.TTL > 0) && len(events) > 0 && events[0].HasTraffic() {
		return check, v.Errorf("requires and ttl judge a lock around work(), so they need a scenario without traffic; use a goal")
	}
	if x.oneJob && len(events) > 0 && events[0].HasTraffic() {
		return check, v.Errorf("one_job judges the calls of work(), so it needs a scenario without traffic; remove it")
	}
	if !mayThrow.IsZero() {
		if err := readClients(&check.MayThrow, events)(mayThrow); err != nil {
			return check, err
		}
	}
	if !sweep.IsZero() {
		if check.Sweep, err = readSweep(sweep, events); err != nil {
			return check, err
		}
	}
	if check.Goal == nil {
		return check, nil
	}
	if err := check.Goal.Check(events); err != nil {
		return check, v.Errorf("the goal %v", err)
	}
	return check, nil
}

func readActions(to *[]run.Action) strictyaml.Reader {
	return func(v strictyaml.Value) error {
		return v.Each("["+exampleAction+"]", func(v strictyaml.Value) error {
			b, err := v.JSON(exampleAction)
			if err != nil {
				return err
			}
			a, err := runjson.Action(b)
			if err != nil {
				return v.Errorf("%v", err)
			}
			*to = append(*to, a)
			return nil
		})
	}
}

// structure returns the values that all translations must share. It omits the programs, so
// that their comments can be translated.
func (x *Exercise) structure() string {
	parts := []any{"hints", len(x.Hints), "explore", x.Explore}
	if len(x.conditions) > 0 {
		parts = append(parts, "conditions", len(x.conditions))
	}
	if x.minutes > 0 {
		parts = append(parts, "minutes", x.minutes)
	}
	if x.oneJob {
		parts = append(parts, "one_job")
	}
	if x.ExploreGoal != nil {
		parts = append(parts, "explore_goal", x.ExploreGoal)
	}
	for _, check := range x.Checks {
		parts = append(parts, "check", check.Run.Link())
		if check.Goal != nil {
			parts = append(parts, check.Goal)
		}
		if len(check.Requires) > 0 {
			parts = append(parts, "requires", check.Requires)
		}
		if check.TTL > 0 {
			parts = append(parts, "ttl", check.TTL)
		}
		if len(check.MayThrow) > 0 {
			parts = append(parts, "may_throw", check.MayThrow)
		}
		if check.Caller != nil {
			parts = append(parts, "caller", slices.Sorted(maps.Keys(check.Caller.Errors)))
		}
		if check.Sweep != nil {
			parts = append(parts, "sweep", *check.Sweep)
		}
		if checkopts.Of(check).Show {
			parts = append(parts, "show")
		}
	}
	return joinStructure(parts...)
}

// Name identifies the exercise within the course.
func (x *Exercise) Name() string { return x.Slug + "/" + x.ID }

// ExploreFaults returns the faults that a search may inject, as a comma-separated list.
func (x *Exercise) ExploreFaults() string { return strings.Join(x.Explore, ",") }

// HintLabel returns the label of the hint with index i.
func (x *Exercise) HintLabel(i int) string {
	return x.Say("lesson.hint", "n", strconv.Itoa(i+1), "of", strconv.Itoa(len(x.Hints)))
}

var exerciseHTML = template.Must(template.New("exercise").Parse(`{{if not .Hidden -}}
<section class="block exercise" id="{{.ID}}" data-block="exercise" aria-labelledby="{{.ID}}-title">
<p class="block-kind">{{.Say "editor.exercise"}}</p>
<h3 id="{{.ID}}-title">{{.Title}}</h3>
<div class="instructions">{{.Ask}}</div>
<p class="do"><a class="btn btn-main" href="../code?exercise={{.Slug}}/{{.ID}}">{{.Say "editor.exercise.open"}}</a></p>
<div class="reply" role="status" data-part="reply"></div>
</section>
{{else -}}
<p>{{.Say "editor.exercise.disabled" "title" .Title}}</p>
{{end}}`))
