package main

import (
	"path"
	"slices"
	"strings"
)

// A rule ties slow tests to their inputs. Both are lists of globs, which match a file or one of its
// folders. The tests are inputs too.
type rule struct {
	name   string
	tag    string // empty for any suite
	tests  string
	inputs string // empty if the tests always run
}

// rules decides which slow tests run after a change. A test file follows the first rule that
// matches it, and always runs if none does.
var rules = append([]rule{
	{name: "the releases' data", tests: "server/testing/releasetest"},
	{name: "real Redis", tag: "redis", tests: "sim/redis server/live"},
	{
		name: "the complete job", tests: "lessons/code/tests/internal/complete_job_*",
		inputs: completeJob + " lessons/code/using-a-library lessons/code/redisson " + sharedBySamples + " " + samplesHarness,
	},
	{
		name: "the samples", tag: "samples", tests: "lessons/code",
		inputs: "lessons/code lessons/*.md lessons/pages .ci/tools " + sharedBySamples + " " + samplesHarness,
	},
	{
		name: "other languages", tag: "languages", tests: "*",
		inputs: checker + ` server/checker/sandbox server/live/respio server/cli/sandbox* server/cli/new*
			sim/libraries sim/lock lessons/code/libraries lessons/code/package-lock.json lessons/pages/libraries.*
			.ci/tools .ci/libraries`,
	},
	{
		name: "the exercises", tests: "server/course/exercise",
		inputs: checker + analysis + ` server/course/exercise server/course/modulecall
			server/course/lesson sim/goal lessons/code lessons/*.md lessons/phrases`,
	},
	{
		name: "rooms and storage", tag: "redis", tests: storage,
		inputs: storage + ` server/runs server/live/realredis server/connections server/course
			server/cli/serve* server/cli/redis* server/cli/data_folder* server/site/classpages
			server/deploy/nginx.conf docs/scaling.md .ci/tools
			sim/run sim/trace web/playback/player web/wire lessons/scenarios lessons/*.md`,
	},
	{
		name: "the search for failures", tests: "server/checker/explore server/cli/explore_* server/cli/lockout_*",
		inputs: checker + analysis + " server/checker/explore server/cli/explore* sim web/text/verdict lessons/matrix lessons/phrases",
	},
	{
		name: "the lessons' programs",
		tests: `server/javascript/herds_* server/javascript/scenarios_*
			server/checker/lockcheck/course_test.go server/cli/check_samples_*`,
		inputs: checker + analysis + " lessons sim web/text/verdict",
	},
	{name: "the sandbox", tests: "server/checker/sandbox"},
	{
		name: "the checker",
		tests: `server/checker server/javascript server/cli/check_* server/cli/driver_* server/cli/inference_*
			server/cli/libraries_* server/cli/production_locks_* server/cli/read_write_shapes_* server/cli/redis_clients_*`,
		inputs: checker + analysis + " lessons/code",
	},
}, browserRules...)

// journeys run whatever has changed. There is one for each feature in the table of docs/contributing.md.
var journeys = []string{
	"TestHomePlaysAndFencingRepairsIt",
	"TestLessonBlocks",
	"TestFigureByKeyboard",
	"TestRounds",
	"TestShopOversellsUntilItIsFenced",
	"TestStepperJourney",
	"TestTerminalJourney",
	"TestPanelFromALockToItsRemedy",
	"TestEditorCheckJourney",
	"TestFailedExerciseOpensAtItsMistake",
	"TestAskExplainsALessonScene",
	"TestRoomViewerFollowsPresenter",
	"TestLiveClickerGivesTheWholeFailoverDemo",
	"TestCheckFolder",
}

const (
	sharedByAll = "go.mod go.sum"

	// sharedBySamples can change the complete file or the libraries of any sample.
	sharedBySamples = `server/course/codesample/complete.go server/course/codesample/parts.go
		lessons/code/shared lessons/code/internal lessons/code/package*.json .ci/libraries`

	// samplesHarness changes how the samples are tested, and not what a reader copies.
	samplesHarness = `server/course/codesample/limit.go
		lessons/code/tests/internal/fault* lessons/code/tests/internal/files_test.go
		lessons/code/tests/internal/java_test.go lessons/code/tests/internal/postgres_test.go
		lessons/code/tests/js/pod* lessons/code/testdata/callers/*.*`

	// The complete job has its own test, and no other sample uses it.
	completeJob = "lessons/code/internal/job lessons/code/before-you-ship"

	storage = "server/classroom server/storage server/connections/ratelimit server/connections/redisconn"

	// These judge a trace, whichever language the lock is written in.
	analysis = " sim/analysis sim/invariants sim/causality"

	checker = `server/checker/*check server/checker/lockfinder server/checker/faultsweep server/checker/requirements
		server/checker/journeytest server/checker/drivergen server/checker/inlinelock server/checker/checkreport
		server/javascript sim/analysis/lockinference sim/redis
		server/cli/check* server/cli/driver* server/cli/program* server/cli/testdata/cases
		server/cli/testdata/drivers server/cli/testdata/first-tries server/cli/testdata/guesses.txtar
		server/cli/testdata/libraries lessons/phrases/check* lessons/phrases/driver* lessons/scenarios`
)

// matches reports whether one of the globs matches the file or one of its folders.
func matches(globs, file string) bool {
	for glob := range strings.FieldsSeq(globs) {
		for name := file; name != "."; name = path.Dir(name) {
			if ok, _ := path.Match(glob, name); ok {
				return true
			}
		}
	}
	return false
}

func anyMatches(globs string, files []string) bool {
	return slices.ContainsFunc(files, func(file string) bool { return matches(globs, file) })
}

func ruleOf(f testFile) rule {
	for _, r := range rules {
		if (r.tag == "" || r.tag == f.tag) && matches(r.tests, f.path) {
			return r
		}
	}
	return rule{}
}
