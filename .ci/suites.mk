# The tests and the linters. The Makefile includes this file, and .ci/README.md describes the suites.

# Lists the packages that have quick tests. The others, such as the Go samples, take a minute to compile.
WITH_QUICK_TESTS = $(GO) list -find -f '{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}' ./...

# The build tags of the slow suites. Each has a target, such as test-redis. See .ci/README.md.
SUITES = long redis samples languages browser

# The latest release.
BASE ?= $(shell sed -n 's/^release=//p' .ci/release-tables)
SINCE =
OTHER_BROWSERS = $(if $(SINCE),,other-browsers)
OTHER_PLATFORMS = $(if $(SINCE),,lint-platforms)
SUITE = GO='$(GO)' .ci/suite -since '$(SINCE)'
PLAIN_SUITE = GO='$(GO)' .ci/suite -plain
COMPILE_TESTS = $(GO) list -test -export

OLDEST_NODE = 26
NODE_FOUND = $(or $(shell node --version 2>/dev/null),none)
NODE_MAJOR = $(firstword $(subst ., ,$(NODE_FOUND:v%=%)))

RACE_PACKAGES = $(addprefix ./server/,checker/exploreapi checker/sandbox classroom/roomserver course/tutor/model \
	live live/livepage live/realredis runs runs/socket storage/sqlitestore \
	$(addprefix connections/,clientaddr fairqueue ratelimit redisconn wsconn))
# Most tests of these packages are sequential, and ten times slower under the race detector.
RACE_SITE_TESTS    = PageCache KnobCache QueuedByAddress TestServe TestRoom
RACE_PROGRAM_TESTS = DuringRunaway IdleWorker InAnyWorker TestProjects TestFailures WorkersDoNotChange Ends?TheSearch Ends?TheCheck TestLimits$$ PlaysARace
RACE_SITE_PACKAGES = ./server/site ./server/site/classpages
RACE_PROGRAM_PACKAGES = $(addprefix ./server/,javascript checker/explore checker/lockcheck)
RACE_TAGS = long,redis
RACE_FAILOVER_PACKAGE = ./server/classroom/clustertest
RACE_FLAGS = -vet=off -count=1 -timeout 30m -race -tags $(RACE_TAGS) $(TESTFLAGS)

# $(call tests-named,WORDS,PACKAGES) gives go test the packages, and selects the tests whose names
# match one of the words, which are regular expressions. Make stops if a word matches no test,
# because go test would pass without running it.
tests-named = $(strip $(foreach word,$1,$(call require-test,$(word),$2)) -run '$(subst $(SPACE),|,$(strip $1))' $2)
require-test = $(if $(shell sed -n 's/^func \(Test[A-Za-z0-9_]*\).*/\1/p' $(2:%=%/*_test.go) | grep -E '$1'),,\
	$(error No test in $2 matches $1: correct the name in .ci/suites.mk))
SPACE := $() $()
COMMA := ,

# The compiler, the analyzers and the simulator allocate heavily. This trades their memory for time.
test test-all $(SUITES:%=test-%) test-combined test-race lint lint-go lint-platforms update: export GOGC ?= 400
ANALYZE = GOMEMLIMIT=4GiB

.PHONY: node-version test test-all test-changed $(SUITES:%=test-%) test-combined build-tests build-race test-race \
	lint lint-go lint-platforms lint-js format-js lint-java lint-python release-tables tools bench update earlier-runs demo-sessions

node-version:
	$(if $(shell test '$(NODE_MAJOR)' -ge $(OLDEST_NODE) 2>/dev/null && echo ok),,$(error The tests need Node.js $(OLDEST_NODE) or later, but PATH has $(NODE_FOUND)))

test: node-version client
	@.ci/parallel '.ci/tools quick' '$(COMPILE_TESTS) ./server/cli ./web/browsertest >/dev/null'
	packages=$$($(WITH_QUICK_TESTS)) && $(PLAIN_SUITE) quick -vet=off $(if $(CI),-count=1) $(TESTFLAGS) $$packages

# Downloads and many slow tests wait, which leaves processor time for the compiler and the analyzers.
test-all: node-version
	@MAKE='$(MAKE)' .ci/make-each client tools+build-tests lint-js+lint-java lint-python+release-tables test \
		background='build-race lint-go $(OTHER_PLATFORMS)' test-combined test-browser test-race

# The rules are in server/testing/slowtests/rules.go.
test-changed:
	@$(MAKE) --no-print-directory test-all SINCE='$(BASE)'

$(SUITES:%=test-%): test-%: client
	@.ci/tools $* $(if $(filter browser,$*),$(OTHER_BROWSERS))
	$(SUITE) $* $(TESTFLAGS)

# The long tests compute while the other three suites wait. The slow tests of RACE_PACKAGES are left to test-race.
test-combined: client
	@.ci/tools long samples redis languages
	$(SUITE) -except '$(RACE_TAGS) $(RACE_PACKAGES)' long,samples,redis,languages $(TESTFLAGS)

build-tests:
	$(COMPILE_TESTS) -tags '$(SUITES)' ./... >/dev/null

build-race:
	CGO_ENABLED=1 $(COMPILE_TESTS) -race -tags $(RACE_TAGS) $(RACE_PACKAGES) $(RACE_SITE_PACKAGES) $(RACE_PROGRAM_PACKAGES) $(RACE_FAILOVER_PACKAGE) >/dev/null

test-race: client
	@.ci/tools race
	CGO_ENABLED=1 $(PLAIN_SUITE) race $(RACE_FLAGS) $(RACE_PACKAGES) \
		then $(RACE_FLAGS) $(call tests-named,$(RACE_PROGRAM_TESTS) $(RACE_SITE_TESTS),$(RACE_PROGRAM_PACKAGES) $(RACE_SITE_PACKAGES)) \
		then $(RACE_FLAGS) $(call tests-named,SmallFailover,$(RACE_FAILOVER_PACKAGE)) # alone, because its servers start slowly

lint: lint-js lint-java lint-python lint-go lint-platforms release-tables

lint-go:
	@unformatted=$$("$$($(GO) env GOROOT)/bin/gofmt" -l docs lessons server sim wasm web | grep -v /node_modules/); \
	if [ -n "$$unformatted" ]; then echo "Run gofmt -w on:" $$unformatted >&2; exit 1; fi
	$(ANALYZE) $(GO) vet -tags '$(SUITES)' ./...
	$(ANALYZE) $(GO) tool staticcheck -tags '$(SUITES)' ./...
	$(ANALYZE) GOOS=js GOARCH=wasm $(GO) vet ./wasm ./wasm/dom ./sim/run # the packages with browser-only files

lint-platforms:
	$(ANALYZE) GO='$(GO)' .ci/vet-platforms windows/amd64 darwin/arm64
	$(ANALYZE) GO='$(GO)' .ci/deadcode '$(subst $(SPACE),$(COMMA),$(SUITES))'

lint-js: embedded-npm
	@.ci/tools $@
	node .ci/js/format.js --check
	node .ci/js/check.js

format-js:
	@.ci/tools lint-js
	node .ci/js/format.js --write

lint-java:
	@.ci/tools $@
	.ci/lint-java

lint-python:
	@.ci/tools $@
	.cache/libraries/ruff/bin/ruff check --no-cache --config .ci/python/ruff.toml

release-tables:
	.ci/release-tables

# The Go linters run at the lowest priority, where their own downloads would time out.
tools:
	@.ci/tools $(SUITES) $(OTHER_BROWSERS) race lint-js lint-java lint-python
	@$(GO) mod download && $(GO) -C .ci/go mod download

bench: embedded-npm
	$(GO) run ./web/build -best
	$(GO) test -tags '$(SUITES)' -p 1 -run '^$$' -bench . ./...
	$(GO) -C server/classroom/roomserver/benchrooms test -bench . # a module of its own, because of its dependencies

# $(call rewrite,TAGS,WORDS,PACKAGES) runs those tests with the flag of sim/testing/golden.
rewrite = $(GO) test -vet=off -count=1 -timeout 30m -tags $1 $(call tests-named,$2,$3) -update

# Rewrites what is derived from the lessons, scenarios, samples and phrases. It also records a
# regression, so read the diff. The transcripts hold links to editions, so those are archived first.
update: embedded-npm
	$(call rewrite,long,TestLengths,./web/playback/keyevents)
	$(GO) generate ./...
	$(call rewrite,long,CurrentEditionsAreArchived ReleasedNamesMeanTheirSlides FormatIsRecorded,./server/runs/editions ./server/course/talks ./server/classroom/room)
	$(call rewrite,long,TestTranscripts TestRedsync TestRedislock,./sim/lock ./sim/libraries)
	$(call rewrite,long,TestVerdicts$$ WhatEveryFaultSays TestPictures,./web/text/verdict $(addprefix ./web/picture/,timechart animation spacetime))
	$(call rewrite,long,TestGolden AnswersOfTheRounds LessonTranscripts TestCourse TestTraffic$$,$(addprefix ./server/course/,lesson challenge exercise))
	$(call rewrite,long,TestScripts TestCanaries TestStories$$ TestTranscripts TestBuiltInTalks,$(addprefix ./server/,cli cli/lint live/story site/classpages))
	$(call rewrite,browser,TestAskDescribes TestAskWhileExploring,./web/browsertest)

# These two record real Redis, from the redis-server in PATH. The first remakes the stored runs that
# stand in for the live demos. The second remakes the sessions from which the tests tell stories.
earlier-runs:
	$(call rewrite,redis,TestEarlierRuns,./server/live/demo)

demo-sessions:
	$(call rewrite,redis,TestSessions,./server/live/story)
	$(call rewrite,long,TestStories$$,./server/live/story)
