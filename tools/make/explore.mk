##@ Look for new faults

SIMTIME ?= 1h

.PHONY: sim
sim: need-go ## simulate cases with fresh seeds for an hour; SIMTIME=5m, MODEL=election, SEED=17, MIXED=1 and LOSSES=10 choose
	tools/scripts/in-memory $(GO_TEST) -timeout 0 -count=1 -v ./test/sim -run '^TestExplore$$' -args -for=$(SIMTIME) -model='$(MODEL)' -seed=$(or $(SEED),0) -losses=$(or $(LOSSES),0) \
		-mixed=$(or $(MIXED),0)

.PHONY: slips
slips: need-go ## make slips in random cases and correct them, for an hour; SIMTIME, MODEL, SEED, LOSSES, FIELDS=party/votes and CORES=2 choose
	tools/scripts/in-memory $(GO_TEST) -timeout 0 -count=1 -v $(if $(CORES),-cpu=$(CORES)) ./test/sim -run '^TestExploreSlips$$' -args -for=$(SIMTIME) \
		-model='$(MODEL)' -seed=$(or $(SEED),0) -losses=$(or $(LOSSES),10) -fields='$(FIELDS)' -slip='$(SLIP)'

FUZZTIME ?= 1m

.PHONY: fuzz
fuzz: need-go ## fuzz every parser; FUZZTIME=10m gives each ten minutes
	@tools/scripts/fuzz $(FUZZTIME)

GUARDS ?= ./server/... ./internal/access ./internal/cases/... ./test/api

.PHONY: guards
guards: $(TOOLS)/guards ## take each check away in turn and name those that no test misses; GUARDS="./internal/store ./internal/polls/store" chooses others
	$(TOOLS)/guards $(GUARDS)

FAULTS ?= 12
# Seeds of the simulator's model for each fault. One of an election can take minutes.
SIMSEEDS ?= 0

.PHONY: mutants
mutants: need-postgres web $(TOOLS)/guards $(PGSTART) ## plant 12 random faults in each of eight areas, and say what finds them; FAULTS=30, SEED=2, SIMSEEDS=8 and ONLY=clock.go choose
	tools/scripts/in-memory $(PGSTART) -- $(TEST_ENV) $(TOOLS)/guards -random $(FAULTS) -seed $(or $(SEED),1) -sim $(SIMSEEDS) -only '$(ONLY)' \
		-skip '^Test(FixedSeeds|FixedSlips|Explore)' $(CROSS_PACKAGES) $(QUICK_PACKAGES)
