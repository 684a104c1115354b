##@ Lint

.PHONY: lint
lint: need-go web/node_modules/.package-lock.json ## format, vet, staticcheck, our own checks, workflowcheck, the console's linter and formatter
	@tools/scripts/steps lint-format lint-vet lint-workflows lint-tools lint-web

# The Go team's list of known holes is a module too. Its version is fixed, so that a commit that has passed goes on passing.
VULNDB ?= v0.0.0-20261105234957-e22db6528018
# The standard library is judged as the image has it.
RELEASE_GO := $(shell sed -n 's/^FROM .*golang:\([0-9.]*\).*/go\1/p' deploy/Dockerfile)
OLDER_GO = printf '%s\n' $(RELEASE_GO) "$$(go env GOVERSION)" | sort -CV || echo "Note: $$(go env GOVERSION) has known holes. Build releases with $(RELEASE_GO) or later." >&2

.PHONY: scan
scan: need-go ## look for known holes in the Go packages that the programs import; before a release, with VULNDB=latest
	@$(OLDER_GO)
	GOVERSION=$(RELEASE_GO) go run golang.org/x/vuln/cmd/govulncheck@v1.11.0 -scan=package -tags=nomsgpack \
		-db="file://$$(tools/scripts/module-dir golang.org/x/vulndb@$(VULNDB))/data/osv" ./cmd/...

GOLINES := go run github.com/golangci/golines@v0.16.1 --max-len=120 --no-reformat-tags --shorten-comments --base-formatter=gofmt

# golines gets only the files that have a wide line, since it would also take apart each call with a long string.
.PHONY: fmt
fmt: $(TOOLS)/layout web/node_modules/.package-lock.json ## format the Go code and the console
	gofmt -w $$($(GO_FILES))
	wide=$$($(TOOLS)/layout -w $$($(GO_FILES))) && { [ -z "$$wide" ] || $(GOLINES) -w $$wide; }
	npm --prefix web run format

# The steps of make lint.

.PHONY: lint-format
lint-format: $(TOOLS)/layout
	@unformatted=$$(gofmt -l $$($(GO_FILES))); \
	if [ -n "$$unformatted" ]; then echo "not formatted, run make fmt:"; echo "$$unformatted"; exit 1; fi
	@$(TOOLS)/layout $$($(GO_FILES))

# The checks of go vet, staticcheck and our own. A process for each package: it ends before collecting garbage would pay.
.PHONY: lint-vet
lint-vet: $(TOOLS)
	GOGC=400 go vet -tags=nomsgpack,drill,record -vettool="$$PWD/$(TOOLS)/gongzhilint" $(PACKAGES)

# Not through go vet, which shows a check only the packages that are imported directly. Like go vet it does not read again what has passed:
# the ids of a build stand for every source that goes into it. A forecast is never replayed, so it need not be deterministic.
.PHONY: lint-workflows
lint-workflows: $(TOOLS)
	@set -e; export GOGC=400; replayed=$$(go list ./workflows/... | grep -v -x gongzhi/workflows/forecast); \
	ids=$$(go list -export -test -deps -f '{{.BuildID}}' $$replayed); \
	now=$$(echo "$$ids" | cat - tools/workflowcheck.yaml $(TOOLS)/workflowcheck | cksum); \
	[ "$$now" = "$$(cat $(TOOLS)/workflowcheck.passed 2>/dev/null)" ] || $(TOOLS)/workflowcheck -config tools/workflowcheck.yaml $$replayed; \
	echo "$$now" >$(TOOLS)/workflowcheck.passed

# Each check has a test that plants a violation and expects it to be found.
.PHONY: lint-tools
lint-tools: $(TOOLS)
	cd tools && go vet ./... && $(GO_TEST) ./...

.PHONY: lint-web
lint-web: $(SCHEMA)
	npm --prefix web run lint
	npm --prefix web run typecheck
