# 共治 Gongzhi. `make help` lists the targets.

SHELL := /bin/sh
.DEFAULT_GOAL := help

# How many packages the go command builds and tests at the same time.
P ?= 2
# Where `make run` listens.
LISTEN ?= 127.0.0.1:8080
# -buildvcs=false: git refuses to describe a checkout that belongs to another user, as in CI.
# -tags=nomsgpack: leaves out Gin's MessagePack codec, which is unused and is the slowest package to compile.
# -trimpath: lets checkouts share the build cache.
# -dwarf=false: the linker strips debug information anyway.
export GOFLAGS := -buildvcs=false -tags=nomsgpack -trimpath -gcflags=all=-dwarf=false $(GOFLAGS)
# Without C, the programs run on any Linux, and builds, tests and packages share the build cache. Only the race detector needs C.
export CGO_ENABLED := 0
# Mirrors of Go's modules and npm's packages: from the environment, else from .env, as for Compose. Both tools ignore an empty value.
DOTENV = $(shell sed -n -E 's/^(export +)?$(1) *= *([^ ]*).*/\2/p' .env 2>/dev/null | tail -n 1 | tr -d "\"'\r")
export GOPROXY := $(or $(GOPROXY),$(call DOTENV,GOPROXY))
export NPM_CONFIG_REGISTRY := $(or $(NPM_CONFIG_REGISTRY),$(call DOTENV,NPM_CONFIG_REGISTRY))

TOOLS := bin/tools
PGSTART := $(TOOLS)/pgstart
# The programs that need-temporal and need-seaweedfs install come first. Debian keeps nginx and PgBouncer in /usr/sbin.
export PATH := $(CURDIR)/$(TOOLS)/temporalio-cli/bin:$(CURDIR)/$(TOOLS)/seaweedfs/bin:$(PATH):/usr/sbin
# Without tables for a debugger, a program is linked in half the work and is a quarter smaller. With a larger heap the compiler needs a
# fifth less work.
GO_BUILD := env GOGC=400 go build -ldflags='-s -w'
# A larger heap saves a fifth of the tests' work, and no profile of it is needed.
# Each target provides what its tests need, so a test that lacks something fails instead of skipping.
TEST_ENV := env GOGC=400 GODEBUG=memprofilerate=0 GONGZHI_TEST_REQUIRE=1
# make lint vets every package, so the tests need not.
GO_TEST := $(TEST_ENV) go test -vet=off -ldflags='-s -w' -p $(P) -timeout 2h
# npm may place Go files in node_modules: they are not ours.
LIST = go list -e -f '{{ if or .GoFiles .TestGoFiles .XTestGoFiles }}{{ .ImportPath }}{{ end }}' ./... | grep -v /node_modules/
PACKAGES = $$($(LIST))
PROGRAMS := ./cmd/gongzhi ./cmd/gongzhi-server ./cmd/gongzhi-worker
SCHEMA := web/src/api/schema.d.ts
GO_FILES = find . -name '*.go' -not -path '*/node_modules/*' -not -path '*/testdata/*'
# The console embeds the handbook. Its folders are listed too, since removing a page changes only their time.
WEB_SOURCES := $(shell find docs/handbook) $(shell find web -type f -not -path '*/node_modules/*' -not -path 'web/dist/*' -not -path 'web/e2e/*' -not -name '*.go' -not -name schema.d.ts 2>/dev/null)

##@ Try it

.PHONY: help
help: ## list the targets
	@awk 'BEGIN { FS = ":.*## " } \
		/^##@ / { printf "\n%s\n", substr($$0, 5) } \
		/^[a-z-]+:.*## / { printf "  make %-14s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

.PHONY: run
run: program ## build gongzhi and start the demonstration (星梧区) in ./data/demo
	@bin/gongzhi up --demo --past --data ./data/demo --listen $(LISTEN)

##@ Build

.PHONY: build
build: need-go ## build the console and the three programs into ./bin
	+@$(MAKE) --no-print-directory -j2 web $(SCHEMA) libraries
	$(GO_BUILD) -o bin/ $(PROGRAMS)

# Only the program for one machine. Its first build prints its progress, which would add seconds to every later one.
.PHONY: program
program: need-go
ifeq ($(wildcard bin/gongzhi),)
	+@$(MAKE) --no-print-directory -j2 web libraries
	@tools/scripts/compile gongzhi $$(go list -deps ./cmd/gongzhi | grep '^gongzhi/')
else
	+@$(MAKE) --silent web
endif
	@$(GO_BUILD) -o bin/gongzhi ./cmd/gongzhi

# The libraries compile while the console is built.
.PHONY: libraries
libraries:
	@tools/scripts/compile libraries $$(go list -e -deps ./cmd/gongzhi | grep -v '^gongzhi/')

.PHONY: web
web: web/dist/index.html ## build the console, when its sources have changed

web/node_modules/.package-lock.json: web/package.json web/package-lock.json
	@tools/scripts/need-node
	npm --prefix web ci --no-audit --no-fund
	@touch $@

web/dist/index.html: web/node_modules/.package-lock.json $(WEB_SOURCES)
	npm --prefix web run build
	@touch $@

$(SCHEMA): web/node_modules/.package-lock.json web/src/api/openapi.json
	npm --prefix web run generate

.PHONY: generate
generate: ## write the OpenAPI document and the console's types anew from the Go types
	go run ./cmd/openapi >web/src/api/openapi.json.new
	mv web/src/api/openapi.json.new web/src/api/openapi.json
	+@$(MAKE) --no-print-directory $(SCHEMA)

.PHONY: clean
clean: ## remove what was built; ./data and node_modules stay
	rm -rf bin web/test-results
	find web/dist -mindepth 1 -not -name placeholder.html -delete

# The other targets, in the order of make help. A test reads this file from another folder, so the path begins here.
INCLUDED := $(dir $(lastword $(MAKEFILE_LIST)))tools/make
include $(INCLUDED)/test.mk
include $(INCLUDED)/lint.mk
include $(INCLUDED)/explore.mk
include $(INCLUDED)/drill.mk
include $(INCLUDED)/bench.mk
include $(INCLUDED)/package.mk
include $(INCLUDED)/tools.mk
