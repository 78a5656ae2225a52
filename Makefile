# make run         build and serve on http://localhost:8080 (PORT=9000, ADDR=:8080, or else LOCKSTEP_ADDR)
# make dev         like make run, but rebuild the browser client and reload the page after every change
# make build       build bin/lockstep (FAST=1 for quick, light compression, as make run uses)
# make client      build only the browser client, with quick compression
# make install     build and copy it to PREFIX/bin (default /usr/local), under DESTDIR if that is set
# make release     write archives and npm packages to bin/release (TARGETS="linux/amd64 ...", VERSION, NPM_NAME)
# make test        run the quick tests of every package
# make test-all    also run the linters and every slow suite, installing the tools they need
# make test-changed  like test-all, but samples the sweeps and omits slow tests whose inputs are as in the latest release (BASE=COMMIT)
# make update      rewrite the generated files and the recorded outputs that tests compare with
# make bench       run every benchmark
# make clean       remove build output
#
# See docs/building.md. The tests and the linters are in .ci/suites.mk.

GO      ?= go
ADDR    ?= $(if $(PORT),localhost:$(PORT),$(or $(LOCKSTEP_ADDR),localhost:8080))
PREFIX  ?= /usr/local
TARGETS ?= linux/amd64 linux/arm64 darwin/amd64 darwin/arm64 windows/amd64
COMMIT  ?= $(shell test -e .git && git describe --always --dirty --abbrev=12 --exclude='*')
COMMIT_TIME ?= $(shell test -e .git && git log -1 --no-show-signature --format=%cI)
VERSION ?= $(or $(COMMIT),dev)
NPM_NAME ?= lockstep

# The folders whose npm packages the binary embeds.
EMBEDDED_NPM = $(shell sed -n 's/^embedded="\(.*\)"$$/\1/p' .ci/npm-install)

# Lists the server's packages that do not embed the browser client. SQLite, in server/storage/sqlitestore, takes longest.
WITHOUT_CLIENT = $(GO) list -deps -f '{{if not .Standard}}{{.ImportPath}} {{join .Deps " "}} {{end}}' ./server \
	| grep -v 'lockstep/web ' | cut -d ' ' -f 1 | xargs

# Some shells pass PREFIX=~/.local without expanding the tilde.
INSTALL_DIR   = $(DESTDIR)$(patsubst ~/%,$(HOME)/%,$(PREFIX))/bin
LINK_FLAGS    = -s -w -X lockstep/server/cli.buildCommit=$(COMMIT) -X lockstep/server/cli.buildTime=$(COMMIT_TIME)

# Every step uses the same flags, so that builds, checks and tests share compiled packages.
# The linker would discard the debug information anyway.
export GOFLAGS := $(shell $(GO) env GOFLAGS) -trimpath -gcflags=all=-dwarf=false
export CGO_ENABLED = 0

# The compiler allocates heavily. This trades its memory for time.
build: export GOGC ?= 400

.PHONY: run dev build client embedded-npm install release clean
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
	@.ci/parallel .ci/npm-install '$(GO) list -e -deps ./web/build ./server >/dev/null' '$(GO) build net/http'
	@echo "[2/3] Compiling the browser client and the server. The first time, this takes a few minutes."
	@.ci/parallel '$(GO) run ./web/build $(if $(FAST),,-best)' "$(GO) build ./server/storage/sqlitestore $$($(WITHOUT_CLIENT))"
	@echo "[3/3] Embedding the client in the server."
	@$(GO) build -ldflags '$(LINK_FLAGS)' -o bin/lockstep ./server

client: embedded-npm
	$(GO) run ./web/build

# With the folders named, a missing npm is an error. Only make build can do without it.
embedded-npm:
	@.ci/npm-install $(EMBEDDED_NPM)

install: build
	mkdir -p "$(INSTALL_DIR)"
	install -m 755 bin/lockstep "$(INSTALL_DIR)/lockstep"

release: embedded-npm
	$(GO) run ./web/build -best
	rm -rf bin/release
	$(GO) run ./server/deploy/release -version '$(VERSION)' -ldflags '$(LINK_FLAGS) -X lockstep/server/cli.buildVersion=$(VERSION)' -npm '$(EMBEDDED_NPM)' -npm-name '$(NPM_NAME)' $(TARGETS)

clean:
	rm -rf bin .cache
	find web/dist -type f ! -name .gitkeep -delete

include .ci/suites.mk
