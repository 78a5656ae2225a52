package sourcepane

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/grafana/sobek"

	"lockstep/lessons"
	"lockstep/server/javascript"
	"lockstep/server/testing/coursetest"
	"lockstep/sim/causality"
	"lockstep/sim/resource"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/sim/world"
	"lockstep/web/playback/pacing"
	"lockstep/web/playback/stepper"
)

// listedCode returns the lines that a run with the given traits shows.
func listedCode(traits []stepper.Trait, functions ...[]sourceLine) string {
	var code strings.Builder
	for _, line := range slices.Concat(functions...) {
		if line.appliesTo(traits) {
			code.WriteString(line.code + "\n")
		}
	}
	return code.String()
}

// A comparedRun is played once with the Go lock, and once with the listed JavaScript.
type comparedRun struct {
	name, scenario string
	params         string // such as "lock.ttl=1s lock.order=parallel"
	faults         []run.Action

	decisions string // such as "A 5 true, B 0 false": each attempt's client, votes and decision
	charges   int
}

func crash(nodes ...string) (faults []run.Action) {
	for _, node := range nodes {
		faults = append(faults, run.Action{Verb: run.Crash, Target: node})
	}
	return faults
}

func pause(client string, when run.Trigger) []run.Action {
	when.Nth = 1
	return []run.Action{{When: &when, Verb: run.Pause, Of: run.OfClient, Target: client, For: 20 * trace.Second}}
}

var (
	pauseAWhileAcquiring = pause("A", run.Trigger{Kind: trace.Exec, Node: "n3"})
	pauseAAtItsRead      = pause("A", run.Trigger{Kind: trace.Read, Who: "A"})
	pauseBAtItsRead      = pause("B", run.Trigger{Kind: trace.Read, Who: "B"})

	// The first request to the invoice is the one for a token.
	pauseAAtItsToken = pause("A", run.Trigger{Kind: trace.Deliver, Who: "invoice-42"})
)

var comparedRuns = []comparedRun{
	{name: "a rival", scenario: "redlock-steps", decisions: "A 5 true, B 0 false, B 5 true", charges: 1},
	{
		name: "two nodes down", scenario: "redlock-steps", faults: crash("n2", "n3"),
		decisions: "A 3 true, B 0 false, B 3 true", charges: 1,
	},
	{
		name: "two nodes down, in parallel", scenario: "redlock-steps", params: "lock.order=parallel", faults: crash("n2", "n3"),
		decisions: "A 3 true, B 0 false, B 3 true", charges: 1,
	},
	{
		name: "three nodes down", scenario: "redlock-steps-pause", faults: crash("n1", "n3", "n5"),
		decisions: "A 2 false, B 2 false",
	},
	{
		name: "half of four nodes down", scenario: "redlock-steps-pause", params: "cluster.independent=4", faults: crash("n1", "n2"),
		decisions: "A 2 false, B 2 false",
	},
	{
		name: "the drift uses up the validity", scenario: "redlock-steps-pause", params: "lock.ttl=52ms",
		decisions: "A 5 false, B 5 false",
	},
	{
		name: "a pause while acquiring", scenario: "redlock-steps-pause", faults: pauseAWhileAcquiring,
		decisions: "B 5 true, A 5 false", charges: 1,
	},
	{
		name: "a pause before the charge", scenario: "redlock-steps-pause", params: "lock.stop_at_validity=false",
		decisions: "A 5 true, B 5 true", charges: 2,
	},
	{name: "a clock jump", scenario: "redlock-steps-clock", decisions: "A 3 true, B 3 true", charges: 2},
	{
		name: "a pause and a node down", scenario: "redlock-steps-pause", faults: crash("n4"),
		decisions: "A 4 true, B 4 true", charges: 2,
	},
	{
		name: "a pause before the check of the lock", scenario: "redlock-steps-pause", params: "lock.stop_at_validity=true",
		faults: pauseAAtItsRead, decisions: "A 5 true, B 5 true", charges: 1,
	},
	{
		name: "a pause after the check of the lock", scenario: "redlock-steps-pause", params: "lock.stop_at_validity=true",
		decisions: "A 5 true, B 5 true", charges: 2,
	},
	{name: "fencing", scenario: "redlock-steps-fencing", decisions: "A 5 true, B 5 true", charges: 1},
	{
		name: "fencing, and B pauses too", scenario: "redlock-steps-fencing", params: "lock.stop_at_validity=false",
		faults: pauseBAtItsRead, decisions: "A 5 true, B 5 true", charges: 1,
	},
	{
		name: "fencing, and B pauses before its check", scenario: "redlock-steps-fencing", faults: pauseBAtItsRead,
		decisions: "A 5 true, B 5 true",
	},
	{
		name: "fencing of writes only, and B pauses too", scenario: "redlock-steps-fencing",
		params: "lock.stop_at_validity=false lock.fence_on_read=false", faults: pauseBAtItsRead,
		decisions: "A 5 true, B 5 true", charges: 1,
	},
	{
		name: "a late fencing token", scenario: "redlock-steps-fencing", faults: pauseAAtItsToken,
		params: "clients.B.start=40s", decisions: "A 5 true, B 5 true", charges: 1,
	},
}

// openLibrary returns the built-in scenarios, with programs enabled.
func openLibrary(t *testing.T) *scenario.Library {
	t.Helper()
	library, err := scenario.Open(lessons.FS)
	if err != nil {
		t.Fatal(err)
	}
	workers := javascript.NewPool(1)
	t.Cleanup(workers.Close)
	library.SetProgramRunner(workers)
	return library
}

// play plays the run with the Go lock, or with a program if source is not empty.
func (c comparedRun) play(t *testing.T, library *scenario.Library, source string) []*trace.Event {
	t.Helper()
	r := &run.Run{Scenario: c.scenario, Actions: c.faults}
	for param := range strings.FieldsSeq(c.params) {
		name, value, _ := strings.Cut(param, "=")
		r.Params = append(r.Params, run.Param{Name: name, Value: value})
	}
	if source != "" {
		r.Params = append(r.Params, run.Param{Name: "program", Value: source})
	}

	engine := world.NewEngine()
	defer engine.Close()
	events, err := library.Play(engine, r, 0)
	if err != nil {
		t.Fatal(err)
	}
	return causality.Pointers(events)
}

// program returns the JavaScript that the stepper lists for the run's trace, with its helpers. It adds one
// line, which logs each decision.
func (c comparedRun) program(t *testing.T, events []*trace.Event) string {
	t.Helper()
	helpers, err := os.ReadFile("testdata/helpers.mjs")
	if err != nil {
		t.Fatal(err)
	}

	client := events[0].Clients[0]
	retries := map[string]int{"redlock-steps": 2}[c.scenario]
	settings := fmt.Sprintf("const settings = { ttl: %d, nodeTimeout: %d, retries: %d, retryDelay: %d };\n",
		client.TTL/trace.Millisecond, client.NodeTimeout/trace.Millisecond, retries, client.RetryDelay/trace.Millisecond)

	listed := listedCode(stepper.Traits(events, 0), serviceSource, acquireSource, releaseSource)
	listed = strings.Replace(listed, "  // work\n", "  console.log(votes, ok);\n", 1)
	return settings + string(helpers) + listed + "await main();\n"
}

// A result holds the outputs on which the two versions must agree.
type result struct {
	decisions string
	requests  string // the reads and writes, with their tokens and outcomes
	charges   int
}

func resultOf(t *testing.T, events []*trace.Event) result {
	t.Helper()
	var decisions, requests []string
	phases := map[string]string{} // of each client
	for _, e := range events {
		switch {
		case e.Kind == trace.Failure && e.What != trace.FailNoWork:
			t.Errorf("%s failed: %s", e.Who, e.Detail)
		case e.Kind == trace.Read, e.Kind == trace.Write:
			requests = append(requests, fmt.Sprint(e.Who, " ", e.Op, " ", e.Fence, " ", e.OK))
		case e.Kind == trace.Log:
			decisions = append(decisions, e.Who+" "+e.Detail)
		case e.Kind == trace.Phase:
			phases[e.Who] = e.Phase
		case e.Kind == trace.Decide && phases[e.Who] == trace.PhaseCount: // and not the one for a late token
			decisions = append(decisions, fmt.Sprint(e.Who, " ", len(e.Acks), " ", e.OK))
		}
	}
	return result{strings.Join(decisions, ", "), strings.Join(requests, ", "), len(causality.AppliedWrites(events, ""))}
}

func TestJavaScriptDoesWhatTheGoDoes(t *testing.T) {
	library := openLibrary(t)
	for _, c := range comparedRuns {
		t.Run(c.name, func(t *testing.T) {
			events := c.play(t, library, "")
			inGo := resultOf(t, events)
			if want := (result{c.decisions, inGo.requests, c.charges}); inGo != want {
				t.Errorf("the Go gives %+v, want %+v", inGo, want)
			}
			if inJavaScript := resultOf(t, c.play(t, library, c.program(t, events))); inJavaScript != inGo {
				t.Errorf("the JavaScript gives %+v, want %+v", inJavaScript, inGo)
			}
		})
	}
}

func TestEveryMarkIsAtALineInView(t *testing.T) {
	phrases := coursetest.Phrases(t, "en")
	runs := append(slices.Clone(comparedRuns),
		comparedRun{name: "no invoice", scenario: "redlock-steps-fencing", params: "resources.invoice-42.kind=stock"},
		comparedRun{
			name: "a token is issued twice", scenario: "redlock-steps-fencing", params: "lock.fence=redis",
			faults: []run.Action{{At: trace.Time(5 * trace.Second), Verb: run.Crash, Target: "n1", Restart: trace.Second}},
		})

	for _, c := range runs {
		t.Run(c.name, func(t *testing.T) {
			events := c.play(t, coursetest.Library(t), "")
			for _, w := range stepper.Waypoints(events, pacing.New(nil, events).Captions, phrases) {
				inView := blocksInView(JavaScript(phrases, w.Script))
				for _, mark := range w.Script.Marks {
					isCurrent := mark.Client == w.Script.Marks[0].Client
					if isCurrent && mark.Block != stepper.Outside && !slices.Contains(inView, mark.Block) {
						t.Errorf("at %q, the mark is at %q, want one of %q", w.Result, mark.Block, inView)
					}
				}
			}
		})
	}
}

func blocksInView(functions []Function) (blocks []stepper.Block) {
	for _, function := range functions {
		for _, line := range function.Lines {
			if !function.Hidden && !line.Hidden && line.Block != "" {
				blocks = append(blocks, line.Block)
			}
		}
	}
	return blocks
}

// Lesson 7's onEveryNode is parallel, so a run that asks the nodes in turn must not show that name.
func TestListingNamesItsHelperAfterTheOrderOfRequests(t *testing.T) {
	for order, want := range map[string]string{"sequential": "nodeByNode(", "parallel": "onEveryNode("} {
		c := comparedRun{scenario: "redlock-steps", params: "lock.order=" + order}
		code := listedCode(stepper.Traits(c.play(t, coursetest.Library(t), ""), 0), acquireSource, releaseSource)
		if got := strings.Count(code, want); got != 2 {
			t.Errorf("%s: got\n%s\nwant two calls of %s", order, code, want)
		}
	}
}

func TestRedlockHasNoFencingToken(t *testing.T) {
	var inGo strings.Builder
	for _, line := range All(coursetest.Phrases(t, "en"))[0].Lines {
		inGo.WriteString(string(line.HTML))
	}
	traits := []stepper.Trait{stepper.Fenced, stepper.HasDeadline}
	for name, code := range map[string]string{"Go": inGo.String(), "JavaScript": listedCode(traits, acquireSource)} {
		if strings.Contains(strings.ToLower(code), "fenc") {
			t.Errorf("the %s mentions fencing:\n%s", name, code)
		}
	}
}

func TestListingSaysWhereTheCounterIs(t *testing.T) {
	for fence, want := range map[string]string{"resource": "the database counts", "redis": "a shared counter"} {
		c := comparedRun{scenario: "redlock-steps-fencing", params: "lock.fence=" + fence}
		code := listedCode(stepper.Traits(c.play(t, coursetest.Library(t), ""), 0), serviceSource)
		if got := translateComments(code, coursetest.Phrases(t, "en")); !strings.Contains(got, want) {
			t.Errorf("fence %s: got\n%s\nwant %q in it", fence, got, want)
		}
	}
}

// A fencedRequest is a client's read with a token.
type fencedRequest struct {
	client string
	token  int
}

// newToken stands for a request that gets a token, instead of reading.
const newToken = 0

// sequences returns every sequence of n of the requests.
func sequences(requests []fencedRequest, n int) (all [][]fencedRequest) {
	if n == 0 {
		return [][]fencedRequest{nil}
	}
	for _, shorter := range sequences(requests, n-1) {
		for _, request := range requests {
			all = append(all, append(slices.Clone(shorter), request))
		}
	}
	return all
}

func TestListedCheckAgreesWithCheckFence(t *testing.T) {
	for name, tt := range map[string]struct {
		traits   []stepper.Trait
		requests []fencedRequest
	}{
		"each token has one client": {nil, []fencedRequest{{"A", 1}, {"B", 2}, {"A", 3}}},
		"the database counts":       {[]stepper.Trait{stepper.DatabaseCounts}, []fencedRequest{{"A", newToken}, {"A", 1}}},
		"tokens repeat":             {[]stepper.Trait{stepper.TokensRepeat}, []fencedRequest{{"A", 1}, {"B", 1}, {"A", 2}, {"B", 2}}},
	} {
		t.Run(name, func(t *testing.T) {
			for _, sequence := range sequences(tt.requests, 4) {
				if slices.Contains(tt.traits, stepper.DatabaseCounts) && sequence[0].token != newToken {
					continue // nobody has a token before the database has issued one
				}
				want := acceptedInGo(t, sequence)
				if got := acceptedInJavaScript(t, listedCode(tt.traits, checkSource), sequence); !slices.Equal(got, want) {
					t.Errorf("of %v, the JavaScript accepts %v, want %v", sequence, got, want)
				}
			}
		})
	}
}

func acceptedInGo(t *testing.T, requests []fencedRequest) (accepted []bool) {
	t.Helper()
	invoice, err := resource.New(resource.Config{ID: "invoice", Kind: resource.Ledger, Guard: resource.Fencing})
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range requests {
		if r.token == newToken {
			invoice.Do(r.client, []string{"NUMBER"})
			continue
		}
		accepted = append(accepted, invoice.Do(r.client, []string{"READ", "FENCE", strconv.Itoa(r.token)}).OK)
	}
	return accepted
}

func acceptedInJavaScript(t *testing.T, check string, requests []fencedRequest) (accepted []bool) {
	t.Helper()
	vm := sobek.New()
	if _, err := vm.RunString(check); err != nil {
		t.Fatal(err)
	}
	for _, r := range requests {
		if r.token == newToken {
			_, _ = vm.RunString("nextFencingToken()") // a failure shows in the later checks
			continue
		}
		_, err := vm.RunString(fmt.Sprintf("checkToken(%d, %q)", r.token, r.client))
		accepted = append(accepted, err == nil)
	}
	return accepted
}
