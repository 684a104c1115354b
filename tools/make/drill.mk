##@ Drill

# The last release from which an upgrade needs a stop. The upgrade drill makes that upgrade, and then a rolling one with today's programs.
FORMER := 4383fa5
DRILL ?= .
KILLS ?= 40
# $(call IF_DRILL,NAME,WORDS) gives the words if DRILL chooses the drill of that name.
IF_DRILL = $(shell echo $(1) | grep -qE '^($(DRILL))' && echo $(2))
DRILL_NEEDS = $(call IF_DRILL,Proxies,nginx caddy) $(call IF_DRILL,OutsidePooler,pgbouncer) $(call IF_DRILL,OutsideMail,aiosmtpd) \
	$(call IF_DRILL,OutsideStore,seaweedfs) $(call IF_DRILL,OutsideRollback,temporal) $(call IF_DRILL,Disk,ext4) \
	$(call IF_DRILL,Compose,images) $(call IF_DRILL,Handbook,debian temporal) $(call IF_DRILL,Papers,libreoffice chromium) \
	$(call IF_DRILL,Browsers,chromium qtwebengine firefox geckodriver) $(call IF_DRILL,Race,gcc) \
	$(call IF_DRILL,Prometheus,prometheus) $(call IF_DRILL,Arm,qemu rpm)
DRILL_TEST = $(GO_TEST) -tags=nomsgpack,drill -timeout 3h -count=1 -v -run '^TestDrill($(DRILL))'
DRILL_PACKAGES = $(sort $(dir $(shell grep -lE '^func TestDrill($(DRILL))' test/*/*_test.go test/system/*/*_test.go \
	deploy/*_test.go docs/*_test.go)))
DRILL_BROWSERS = FIREFOX_PATH="$$(tools/scripts/need-firefox)" GECKODRIVER_PATH="$$(tools/scripts/need-geckodriver)" npm --prefix web run drill

# Every missing program is named before the first drill starts. A package that fails does not stop the next one.
.PHONY: drill
drill: ## before a release: Upgrade, Proxies, Prometheus, Stall, Outside, Kills, Cluster, Failover, Backup, Move, Recover, WrongDate, Dockerfile, Arm, WorkedChanges, Papers, Browsers, Race, and as root Disk, NearlyFullDisk, Compose and Handbook; DRILL=Kills KILLS=1000 chooses
	@[ -n '$(DRILL_PACKAGES)$(call IF_DRILL,Browsers,web)$(call IF_DRILL,Race,race)' ] || { echo 'drill: none is named $(DRILL)' >&2; exit 1; }
	@tools/scripts/need go node postgres $(DRILL_NEEDS)
	+@$(MAKE) --no-print-directory build $(PGSTART) $(call IF_DRILL,Upgrade,bin/former/$(FORMER))
	$(GO_BUILD) -o bin/ ./test/system/cmd/engine
	@failed=; \
	for package in $(filter test/system/%,$(DRILL_PACKAGES)); do \
		$(PGSTART) -- $(DRILL_TEST) ./$$package -args -programs='$(CURDIR)/bin' -kills=$(KILLS) -releases='*' || failed="$$failed $$package"; \
	done; \
	for package in $(filter-out test/system/%,$(DRILL_PACKAGES)); do $(DRILL_TEST) ./$$package || failed="$$failed $$package"; done; \
	$(if $(call IF_DRILL,Browsers,web),$(DRILL_BROWSERS) || failed="$$failed web";) \
	$(if $(call IF_DRILL,Race,race),tools/scripts/steps race || failed="$$failed race";) \
	[ -z "$$failed" ] || { echo "drill: FAILED in$$failed" >&2; exit 1; }

bin/former/$(FORMER):
	set -e; from=$$(mktemp -d); trap 'rm -rf "$$from"' EXIT; git archive $(FORMER) | tar -x -C "$$from"; \
	cd "$$from"; $(GO_BUILD) -o '$(CURDIR)/bin/former/' ./cmd/gongzhi-server ./cmd/gongzhi-worker
	touch $@

# The quick packages that have locks or goroutines, in their code or in their tests. A workflow runs on one thread.
RACE_PACKAGES = $$(grep -lE 'sync\.(Mutex|RWMutex|WaitGroup)|errgroup\.|^[[:space:]]+go [a-z]' $$($(GO_FILES)) \
	| xargs dirname | sort -u | grep -vE '^\./(deploy|docs|test|tools|workflows)(/|$$)')
# Simultaneous clients: officials who answer and watch the stream, and residents who vote.
RACE_STORIES := ^Test(SharedDemo|KilledWhilePeopleVote)$$

.PHONY: race
race: need-go need-gcc ## the concurrent packages, and simultaneous clients in the real program, under the race detector
	@tools/scripts/steps race-packages race-program

.PHONY: race-packages
race-packages: need-postgres $(PGSTART)
	CGO_ENABLED=1 $(GO_TEST) -race -short -count=1 $(RACE_PACKAGES)
	CGO_ENABLED=1 $(PGSTART) -- $(GO_TEST) -race -count=1 -skip '^Test(Link)?SQLite$$' ./internal/store/... ./test/stores

# A race that the program reports fails the test that started it. The detector slows a workflow down so much that
# Temporal could take it for deadlocked; TEMPORAL_DEBUG turns that check off.
.PHONY: race-program
race-program:
	CGO_ENABLED=1 $(GO_BUILD) -race -o bin/race/ ./cmd/gongzhi
	TEMPORAL_DEBUG=1 $(GO_TEST) -count=1 ./test/system ./test/system/clusters -run '$(RACE_STORIES)' \
		-args -programs='$(CURDIR)/bin/race'
