# The two tiers of tests. make test runs the quick packages with -short, and make test-all runs all that this leaves out.

##@ Test

# The packages of make test. The others test the whole product, or need other programs.
QUICK_PACKAGES = $$($(LIST) | grep -vE '^gongzhi/(deploy|docs|test/.*)$$')
# The folders of test that have no step of their own.
CROSS_PACKAGES = $$($(LIST) | grep '^gongzhi/test/' | grep -vE '^gongzhi/test/(system(/.*)?|bench)$$')
# The quick packages that have tests on PostgreSQL, and those that have scripts.
IMPORTING = $$(go list -f '{{ .ImportPath }} {{ .TestImports }} {{ .XTestImports }}' $(QUICK_PACKAGES) | grep ' .*$(1)' | cut -d ' ' -f 1)
POSTGRES_PACKAGES = $(call IMPORTING,gongzhi/test/pgtest)
SCRIPT_PACKAGES = $(call IMPORTING,gongzhi/workflows/workflowtest)

# Where Linux offers it, a program that wakes lets the one that runs finish its turn: on two full cores, switching is much of the work.
IN_TURNS = $(shell chrt -b 0 true 2>/dev/null && echo chrt -b 0)

# Two steps at a time.
STEPS = $(IN_TURNS) tools/scripts/in-memory $(MAKE) --no-print-directory -j2

.PHONY: test
test: need-go ## before each commit, with only Go and Node; KIND=convention tests one procedure
ifdef KIND
	@tools/scripts/in-memory tools/scripts/test-kind '$(KIND)' $(GO_TEST)
else
	@tools/scripts/steps program
	+@$(STEPS) step-test-go step-test-web step-test-stories
	@echo "Passed: the packages' Go tests on SQLite, the newest history of each script, the console's unit tests,"
	@echo "  and an admission, votes, elections and a purchase through the real program."
	@echo "make test-all adds: the linters, PostgreSQL, earlier histories, slow checks of scripts and properties, the simulator, the browser,"
	@echo "  the rest of the folder test, the releases' data, the quick drills, deployment files, docs, the benchmarks' tests and the scan."
endif

# Each step prints its output when it has ended. The browser goes first, since a page that has to wait is asked and painted more often.
.PHONY: test-all
test-all: ## all that make test leaves out; it needs PostgreSQL, Chromium and other programs, and as root installs them
	@tools/scripts/steps need build $(PGSTART)
	+@$(STEPS) $(if $(filter output-sync,$(.FEATURES)),-Otarget) step-browser step-lint step-test-files step-test-system step-test-cross \
		step-test-postgres step-test-slow step-test-bench step-scan SYSTEM_TESTS=-slow

step-%:
	+@$(if $(filter browser,$*),,nice -n 5) tools/scripts/steps $*

.PHONY: accept
accept: need-go ## after a change of one procedure, such as KIND=consent: write its transcripts and tables anew, and record missing histories
	@tools/scripts/in-memory tools/scripts/accept-kind '$(or $(KIND),$(error name the procedure, as in make accept KIND=consent))' $(GO_TEST)

.PHONY: replay
replay: ## replay the recorded histories on today's workflows
	@grep -q '^func TestScripts(' workflows/*/*_test.go || { echo 'replay: no test is named TestScripts' >&2; exit 1; }
	$(GO_TEST) -run 'Replay|^TestScripts$$/Histories|^TestScripts$$/^Slow$$/Histories' $(SCRIPT_PACKAGES)

.PHONY: histories
histories: ## record the scripts that have no history; RELEASE=COMMIT keeps the histories of the release with that commit
	$(GO_TEST) -tags=nomsgpack,record -run '^TestRecord$$' $(SCRIPT_PACKAGES) -release=$(or $(RELEASE),unreleased)

.PHONY: store
store: need-postgres $(PGSTART) ## the store on SQLite and on a PostgreSQL in a temporary folder
	$(PGSTART) -- $(GO_TEST) ./internal/store/... ./internal/*/store ./test/stores

.PHONY: system
system: need-postgres build $(PGSTART) ## the real programs, driven through the API
	+@$(MAKE) --no-print-directory test-system

.PHONY: browser
browser: need-chromium $(if $(filter gateway,$(or $(SPECS),gateway)),need-nginx) build ## the console in Chromium; SPECS="poll party" chooses specs
	SPECS='$(SPECS)' CHROMIUM_PATH="$$(tools/scripts/need-chromium)" npm --prefix web run e2e

.PHONY: pictures
pictures: ## take the pictures of the handbook and the README anew, and build the programs with them
	+@PICTURES=1 $(MAKE) --no-print-directory browser SPECS=pictures
	+@$(MAKE) --no-print-directory build

# The steps of make test and make test-all.

# With -short the library rapid makes a fifth of its checks. No later step repeats these, so they get their usual 100.
.PHONY: test-go
test-go:
	@RAPID_CHECKS=500 $(GO_TEST) -short $(QUICK_PACKAGES)

.PHONY: test-stories
test-stories:
	@$(GO_TEST) -short ./test/system -args -programs='$(CURDIR)/bin'

# make test has run the suites on SQLite.
.PHONY: test-postgres
test-postgres:
	$(PGSTART) -- $(GO_TEST) -skip '^Test(Link)?SQLite$$' $(POSTGRES_PACKAGES)

.PHONY: test-slow
test-slow:
	tools/scripts/test-slow $(GO_TEST)

# These tests run scripts and the go command, so Go's cache of results does not know which files they depend on.
.PHONY: test-files
test-files: need-compose $(TOOLS)/kubernetes.json
	$(GO_TEST) -count=1 ./deploy ./docs

# Two packages at a time, with two tests each: the shared PostgreSQL has connections for four clusters.
.PHONY: test-system
test-system:
	$(GO_BUILD) -o bin/ ./test/system/cmd/...
	$(PGSTART) -- $(GO_TEST) -p 2 -parallel 2 ./test/system/... -args -programs='$(CURDIR)/bin' $(SYSTEM_TESTS)

.PHONY: test-cross
test-cross:
	$(PGSTART) -- $(GO_TEST) $(CROSS_PACKAGES)

# At their smallest size the benchmarks often wait, so four at a time are needed to fill two cores.
.PHONY: test-bench
test-bench: need-temporal
	$(GO_BUILD) -o bin/ $(PROGRAMS) ./test/system/cmd/engine
	$(PGSTART) -- $(GO_TEST) -parallel 4 ./test/bench -args -programs='$(CURDIR)/bin'
	$(BENCH_CONSOLE) --quick

.PHONY: test-web
test-web: web
	npm --prefix web run test
	npm --prefix web run size
