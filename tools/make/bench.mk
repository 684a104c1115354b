##@ Measure

BENCH ?= -headline
BENCH_CONSOLE = CHROMIUM_PATH="$$(tools/scripts/need-chromium)" node web/e2e/figures.mjs

# The release beside which the headline figures are measured.
BASELINE := 4383fa5
BASELINE_DIR := bin/baseline/$(BASELINE)

.PHONY: bench
bench: need-postgres need-temporal ## the headline figures beside the last release; BENCH gives test/bench other arguments, such as '-only votes'
ifeq ($(filter -headline,$(BENCH)),)
	+@$(if $(findstring -only,$(BENCH)),,$(MAKE) --no-print-directory bench-console)
	go run ./test/bench $(BENCH)
else
	+@if git cat-file -e $(BASELINE) 2>/dev/null; then $(MAKE) --no-print-directory $(BASELINE_DIR)/gongzhi-worker; \
	else echo 'bench: git has no history with release $(BASELINE) here, so it cannot be built.'; fi
	go run ./test/bench $$([ ! -d $(BASELINE_DIR) ] || echo -release $(BASELINE_DIR)) $(BENCH)
endif

.PHONY: bench-all
bench-all: ## every figure at its full size on both databases, which takes hours
	+@$(MAKE) --no-print-directory bench BENCH=

# The worker is the last of the programs to be moved into place, so it stands for all of them.
$(BASELINE_DIR)/gongzhi-worker:
	set -e; from=$$(mktemp -d); trap 'rm -rf "$$from"' EXIT; git archive $(BASELINE) | tar -x -C "$$from"; \
	(cd "$$from" && $(GO_BUILD) -o built/ $(PROGRAMS) ./test/bench); \
	mkdir -p $(@D); mv "$$from"/built/* $(@D)

.PHONY: bench-console
bench-console: need-chromium build ## only those of the console: first load, clicks, a desk of 500 tasks
	$(BENCH_CONSOLE)
