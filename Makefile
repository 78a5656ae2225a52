# make run         build and serve on http://localhost:8080 (PORT=9000, ADDR=:8080)
# make dev         like make run, but rebuild the browser client and reload the page after every change
# make build       build bin/lockstep (FAST=1 for quick, light compression, as make run uses)
# make install     build and copy it to PREFIX/bin (default /usr/local)
# make release     write archives and npm packages to bin/release (TARGETS="linux/amd64 ...", NPM_NAME)
# make test        run the quick tests of every package
# make test-all    also run the linters and every slow suite, installing the tools they need
# make test-changed  like test-all, but samples the sweeps and omits slow tests whose inputs are as in the latest release (BASE=COMMIT)
# make bench       run every benchmark
# make clean       remove build output
#
# See docs/building.md.

GO      ?= go
PORT    ?= 8080
ADDR    ?= localhost:$(PORT)
PREFIX  ?= /usr/local
TARGETS ?= linux/amd64 linux/arm64 darwin/amd64 darwin/arm64 windows/amd64
COMMIT  ?= $(shell test -e .git && git describe --always --dirty --abbrev=12 --exclude='*')
VERSION ?= $(or $(COMMIT),dev)
NPM_NAME ?= lockstep

# Folders with a package-lock.json whose dependencies are embedded in the binary.
# They are installed before the client is built and listed in the third-party notices.
EMBEDDED_NPM = web/editor server/internal/program/jsruntime/npm

# A local build works without npm. Releases, tests and CI require it.
OPTIONAL_NPM = if command -v npm >/dev/null || [ -n "$$CI" ]; then .ci/npm-install $(EMBEDDED_NPM); \
	else echo "npm not found: building with a plain text editor and without the embedded npm packages" >&2; fi

# Lists the server's packages that do not embed the browser client. SQLite, in server/store, takes longest.
WITHOUT_CLIENT = $(GO) list -deps -f '{{if not .Standard}}{{.ImportPath}} {{join .Deps " "}} {{end}}' ./server \
	| grep -v 'lockstep/web ' | cut -d ' ' -f 1 | xargs

# Lists the packages that have quick tests. The others, such as the Go samples, take a minute to compile.
WITH_QUICK_TESTS = $(GO) list -find -f '{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}' ./...

# The build tags of the slow suites. Each has a target, such as test-redis. See .ci/README.md.
SUITES = long redis samples languages browser

# The latest release is the one that apidiff compares with.
BASE ?= $(shell sed -n 's/^release=//p' .ci/apidiff)
SINCE =
SUITE = GO='$(GO)' .ci/suite -since '$(SINCE)'
PLAIN_SUITE = GO='$(GO)' .ci/suite -plain

OLDEST_NODE = 20
NODE_FOUND = $(or $(shell node --version 2>/dev/null),none)
NODE_MAJOR = $(firstword $(subst ., ,$(NODE_FOUND:v%=%)))

# Some shells pass PREFIX=~/.local without expanding the tilde.
INSTALL_DIR   = $(DESTDIR)$(patsubst ~/%,$(HOME)/%,$(PREFIX))/bin
LINK_FLAGS    = -s -w -X lockstep/server/cli.buildCommit=$(COMMIT)
RACE_PACKAGES = $(addprefix ./server/,farewell live real remote rooms runs socket store turns \
	$(addprefix internal/,checking/exploreapi livepage ratelimit redisconn sandbox tutor/model wsconn))
# Most tests of these packages are sequential, and ten times slower under the race detector.
RACE_SITE_TESTS    = PageCache|KnobCache|QueuedByAddress|TestServe|TestRoom
RACE_PROGRAM_TESTS = DuringRunaway|IdleWorker|InAnyWorker|TestProjects|TestFailures|WorkersDoNotChange|Ends?The(Search|Check)|TestLimits$$|PlaysARace
RACE_PROGRAM_PACKAGES = $(addprefix ./server/internal/,program checking/explore checking/lockcheck)
RACE_TAGS = long,redis
RACE_FAILOVER_PACKAGE = ./server/internal/classroom/clustertest
COMPILE_TESTS = $(GO) list -test -export
RACE_FLAGS = -vet=off -count=1 -timeout 30m -race -cpu 1 -tags $(RACE_TAGS) $(TESTFLAGS)

# Every step uses the same flags, so that builds, checks and tests share compiled packages.
# The linker would discard the debug information anyway.
export GOFLAGS := $(shell $(GO) env GOFLAGS) -trimpath -gcflags=all=-dwarf=false
export CGO_ENABLED = 0

# The compiler, the analyzers and the simulator allocate heavily. This trades their memory for time.
build test test-all $(SUITES:%=test-%) test-combined test-race lint lint-go apidiff: export GOGC ?= 400
ANALYZE = GOMEMLIMIT=4GiB

.PHONY: run dev build client embedded-npm install release node-version test test-short test-all test-changed $(SUITES:%=test-%) test-combined build-tests build-race test-race lint lint-go lint-js lint-java lint-python apidiff tools bench earlier-runs clean
.NOTPARALLEL:

run dev: FAST ?= 1
run: build
	@bin/lockstep serve --addr $(ADDR)

dev: build
	@$(GO) run ./web/build -watch bin/lockstep serve --addr $(ADDR) --watch --assets web/dist

# Downloads, linking and the largest packages each leave a core idle, so other work runs beside them.
# net/http stands for the standard library, which both commands of the second step need.
build:
	@echo "[1/3] Downloading the dependencies."
	@.ci/parallel '$(OPTIONAL_NPM)' '$(GO) list -e -deps ./web/build ./server >/dev/null' '$(GO) build net/http'
	@echo "[2/3] Compiling the browser client and the server. The first time, this takes a few minutes."
	@.ci/parallel '$(GO) run ./web/build $(if $(FAST),,-best)' "$(GO) build ./server/store $$($(WITHOUT_CLIENT))"
	@echo "[3/3] Embedding the client in the server."
	@$(GO) build -ldflags '$(LINK_FLAGS)' -o bin/lockstep ./server

client: embedded-npm
	$(GO) run ./web/build

embedded-npm:
	@.ci/npm-install $(EMBEDDED_NPM)

install: build
	mkdir -p "$(INSTALL_DIR)"
	install -m 755 bin/lockstep "$(INSTALL_DIR)/lockstep"

release: embedded-npm
	$(GO) run ./web/build -best
	rm -rf bin/release
	$(GO) run ./server/deploy/release -version '$(VERSION)' -ldflags '$(LINK_FLAGS) -X lockstep/server/cli.buildVersion=$(VERSION)' -npm '$(EMBEDDED_NPM)' -npm-name '$(NPM_NAME)' $(TARGETS)

node-version:
	$(if $(shell test '$(NODE_MAJOR)' -ge $(OLDEST_NODE) 2>/dev/null && echo ok),,$(error The tests need Node.js $(OLDEST_NODE) or later, but PATH has $(NODE_FOUND)))

test: node-version client
	@.ci/parallel '.ci/tools quick' '$(COMPILE_TESTS) ./server/cli ./web/browsertest >/dev/null'
	packages=$$($(WITH_QUICK_TESTS)) && $(PLAIN_SUITE) quick -vet=off $(if $(CI),-count=1) $(TESTFLAGS) $$packages

test-short: test

# Downloads and many slow tests wait, which leaves processor time for the compiler and the analyzers.
test-all: node-version
	@MAKE='$(MAKE)' .ci/make-each client tools+build-tests lint-js+lint-java lint-python test \
		background='build-race lint-go apidiff' test-combined test-browser test-race

# The rules are in internal/testing/slowtests/rules.go.
test-changed:
	@$(MAKE) --no-print-directory test-all SINCE='$(BASE)'

$(SUITES:%=test-%): test-%: client
	@.ci/tools $*
	$(SUITE) $* $(TESTFLAGS)

# The long tests compute while the other three suites wait. The slow tests of RACE_PACKAGES are left to test-race.
test-combined: client
	@.ci/tools long samples redis languages
	$(SUITE) -except '$(RACE_TAGS) $(RACE_PACKAGES)' long,samples,redis,languages $(TESTFLAGS)

build-tests:
	$(COMPILE_TESTS) -tags '$(SUITES)' ./... >/dev/null

build-race:
	CGO_ENABLED=1 $(COMPILE_TESTS) -race -tags $(RACE_TAGS) $(RACE_PACKAGES) ./server/site $(RACE_PROGRAM_PACKAGES) $(RACE_FAILOVER_PACKAGE) >/dev/null

# In Go 1.26, the timers of a synctest bubble share one race detector context, and the process
# crashes if two threads fire them at once. Races are still detected with -cpu 1.
test-race: client
	@.ci/tools race
	CGO_ENABLED=1 $(PLAIN_SUITE) race $(RACE_FLAGS) $(RACE_PACKAGES) \
		then $(RACE_FLAGS) -run '$(RACE_PROGRAM_TESTS)|$(RACE_SITE_TESTS)' $(RACE_PROGRAM_PACKAGES) ./server/site \
		then $(RACE_FLAGS) -run SmallFailover $(RACE_FAILOVER_PACKAGE) # alone, because its servers start slowly

lint: lint-js lint-java lint-python lint-go

lint-go:
	@unformatted=$$("$$($(GO) env GOROOT)/bin/gofmt" -l docs internal lessons server sim wasm web | grep -v /node_modules/); \
	if [ -n "$$unformatted" ]; then echo "Run gofmt -w on:" $$unformatted >&2; exit 1; fi
	$(ANALYZE) $(GO) vet -tags '$(SUITES)' ./...
	$(ANALYZE) $(GO) tool staticcheck -tags '$(SUITES)' ./...
	$(ANALYZE) GOOS=js GOARCH=wasm $(GO) vet ./wasm ./wasm/dom ./sim/run # the packages with browser-only files
	$(ANALYZE) GO='$(GO)' .ci/vet-platforms windows/amd64 darwin/arm64

lint-js: embedded-npm
	@.ci/tools $@
	node .ci/js/check.js

lint-java:
	@.ci/tools $@
	.ci/lint-java

lint-python:
	@.ci/tools $@
	.cache/libraries/ruff/bin/ruff check --no-cache --config .ci/python/ruff.toml

apidiff:
	.ci/apidiff

# The Go linters run at the lowest priority, where their own downloads would time out.
tools:
	@.ci/tools $(SUITES) race lint-js lint-java lint-python
	@$(GO) mod download && $(GO) -C .ci/go mod download

bench: embedded-npm
	$(GO) run ./web/build -best
	$(GO) test -tags '$(SUITES)' -p 1 -run '^$$' -bench . ./...
	$(GO) -C server/rooms/benchrooms test -bench . # a module of its own, because of its dependencies

# Remakes the stored runs that stand in for the live demos, on the redis-server in PATH.
earlier-runs:
	$(GO) test -count=1 -tags redis ./server/demo -run TestEarlierRuns -update

clean:
	rm -rf bin .cache
	find web/dist -type f ! -name .gitkeep -delete
