package filecheck

import (
	"context"
	"encoding/json"
	"flag"
	"os/exec"
	"slices"
	"strconv"
	"testing"

	"lockstep/server/javascript/awaitsites"
	"lockstep/server/live/realredis/realtest"
)

var firstCaller = flag.Int("first-caller", 1, "the seed of the first generated caller")

// A generatedCaller comes from testdata/callers.mjs, with what its calls saw in Node.js.
type generatedCaller struct {
	Seed   int
	Source string
	Calls  []struct {
		Lines    []int // its own, and those of the helpers' calls that may stand for it
		Unlocked bool  // it ran without the lock at least once
	}
}

// A listScore counts callers, except for calls and unplaced.
type listScore struct {
	passed, notPassed  int
	untrue, incomplete int
	calls, unplaced    int
}

func TestWorkListsAgreeWithNode(t *testing.T) { scoreWorkLists(t, 4) }

// scoreWorkLists checks generated callers until count of them have passed, and judges their lists.
func scoreWorkLists(t *testing.T, count int) (score listScore) {
	node := realtest.Need(t, "node", "to run the generated callers")
	for seed := *firstCaller; score.passed < count; {
		output := must(exec.Command(node, "testdata/callers.mjs", strconv.Itoa(seed), strconv.Itoa(count-score.passed)).Output())
		var callers []generatedCaller
		if err := json.Unmarshal(output, &callers); err != nil {
			t.Fatal(err)
		}

		for _, caller := range callers {
			seed = caller.Seed + 1
			program := must(pack(t, map[string]string{"caller.mjs": caller.Source}, "caller.mjs"))
			outcome, err := Check(context.Background(), Job{Program: program, Workers: 2}, player())
			if err != nil || outcome.Report.HasErrors() {
				t.Logf("seed %d does not pass, so it has no lists", caller.Seed)
				score.notPassed++
				continue
			}
			score.add(t, caller, outcome.Scope.Work)
		}
		if score.notPassed > count {
			t.Fatalf("most callers do not pass: %+v", score)
		}
	}
	t.Logf("%+v", score)
	return score
}

func (s *listScore) add(t *testing.T, caller generatedCaller, listed []awaitsites.Call) {
	var untrue, missing []int
	for _, call := range caller.Calls {
		s.calls++
		i := -1
		for _, line := range slices.Backward(call.Lines) {
			if at := slices.IndexFunc(listed, func(c awaitsites.Call) bool { return c.Line == line }); at >= 0 {
				i = at
			}
		}

		switch {
		case i < 0:
			missing = append(missing, call.Lines[0])
		case listed[i].Stage == awaitsites.Unplaced:
			s.unplaced++
		case (listed[i].Stage == awaitsites.Under) == call.Unlocked:
			untrue = append(untrue, call.Lines[0])
		}
	}

	s.passed++
	s.untrue += min(len(untrue), 1)
	s.incomplete += min(len(missing), 1)
	if len(untrue)+len(missing) > 0 {
		t.Errorf("seed %d: the lines %v are in the wrong group, and %v in none\ngot %+v\n%s", caller.Seed, untrue, missing, listed, caller.Source)
	}
}
