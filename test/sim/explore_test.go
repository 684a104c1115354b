package sim

import (
	"context"
	"errors"
	"flag"
	"math/rand/v2"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

var (
	forFlag   = flag.Duration("for", 0, "explore fresh seeds for so long")
	seedsFlag = flag.Int("seeds", 0, "explore so many seeds")
	fromFlag  = flag.Uint64("from", 0, "the first seed to explore; 0: a random one")
	seedFlag  = flag.Uint64("seed", 0, "play one seed and print its steps, and the record of a case that breaks a rule")
	modelFlag = flag.String("model", "", "play only these models, separated by commas")
	lossFlag  = flag.Int("losses", 0, "play each seed again, and lose the engine's data after so many of 100 steps")
	mixedFlag = flag.Bool("mixed", false, "explore only the mixed seeds")
	countFlag = flag.String("counts", "",
		"print how often the stages, answers and actions that match this regular expression were reached")
)

// mixedLosses is after how many of 100 steps the engine of a mixed seed loses its data, unless -losses says otherwise.
const mixedLosses = 3

// explore plays a seed, and with -losses plays it again. What that changes is a finding.
func explore(ctx context.Context, seed uint64, model Model) (Result, error) {
	model.Mixed = IsMixedSeed(seed)
	model.Silent = model.Mixed || IsSilentSeed(seed)
	if model.Mixed {
		model.Rounds = 1 // a round has many more steps than in a plain seed
	}
	if model.Mixed && *lossFlag == 0 {
		model.Losses = mixedLosses
	}

	undisturbed, err := OnSQLite(ctx, seed, model)
	if *lossFlag == 0 || err != nil || len(undisturbed.Violations) > 0 {
		return undisturbed, err
	}
	model.Losses = *lossFlag
	r, err := OnSQLite(ctx, seed, model)
	if len(r.Violations) == 0 {
		r.CompareWith(undisturbed)
	}

	return r, err
}

func chosenModels(t *testing.T) []Model {
	t.Helper()
	if *modelFlag == "" {
		return Models()
	}
	models := slices.DeleteFunc(Models(), func(m Model) bool {
		return !slices.Contains(strings.Split(*modelFlag, ","), m.Name)
	})
	require.NotEmpty(t, models, "no model is named %s", *modelFlag)
	filesCases := slices.ContainsFunc(models, func(m Model) bool { return m.Weight > 0 })
	require.True(t, filesCases, "%s files no cases: choose the model whose cases open them", *modelFlag)
	return models
}

// nthSeed returns the seed that is explored n seeds after the first.
func nthSeed(first uint64, n int) uint64 {
	if !*mixedFlag {
		return first + uint64(n)
	}
	for !IsMixedSeed(first) {
		first++
	}
	return first + uint64(n)*mixedSeedInterval
}

// exploreBatch plays n seeds, as many at once as there are cores. Results are in the order of their seeds, so that a
// report does not depend on the machine.
func exploreBatch(ctx context.Context, first uint64, n int, models []Model) ([]Result, error) {
	results, errs := make([]Result, n), make([]error, n)
	var wg sync.WaitGroup
	slots := make(chan struct{}, runtime.GOMAXPROCS(0))
	for i := range n {
		seed := nthSeed(first, i)
		slots <- struct{}{}
		wg.Go(func() {
			results[i], errs[i] = explore(ctx, seed, ModelFor(seed, models))
			<-slots
		})
	}
	wg.Wait()
	return results, errors.Join(errs...)
}

// progressInterval is the time between two progress lines of a long run.
const progressInterval = 2 * time.Minute

// TestExplore is make sim. Without a flag it plays one seed.
func TestExplore(t *testing.T) {
	models := chosenModels(t)
	first := *fromFlag
	count := *seedsFlag
	length := *forFlag
	switch {
	case *seedFlag != 0:
		first, count = *seedFlag, 1
	case length == 0 && count == 0:
		first, count = 1, 1
	case first == 0:
		first = rand.Uint64N(1 << 40)
	}

	if count > 0 {
		length = 0 // make sim passes -for also with a seed
	}
	t.Logf("seeds from %d", first)

	report := NewReport(models)
	logged := time.Now()
	end := time.Now().Add(length)
	for report.Seeds < count || time.Now().Before(end) {
		n := 4 * runtime.GOMAXPROCS(0)
		if count > 0 {
			n = min(n, count-report.Seeds)
		}
		results, err := exploreBatch(t.Context(), nthSeed(first, report.Seeds), n, models)
		require.NoError(t, err)

		for _, r := range results {
			known := len(report.Findings)
			report.Add(r)
			for _, f := range report.Findings[known:] {
				t.Logf("found %s: -model=%s -seed=%d: %s %s",
					f.Rule, f.Model, f.Seed, f.Case, shorten(f.Message, maxStepLen))
			}
			if *seedFlag != 0 {
				t.Log("\n" + strings.Join(r.Steps, "\n"))
				for _, v := range r.Violations {
					t.Logf("the record of %s:\n%s", v.Case, strings.Join(r.Records[v.Case], "\n"))
				}
			}
		}

		if time.Since(logged) > progressInterval {
			var mem runtime.MemStats
			runtime.ReadMemStats(&mem)
			t.Logf("%d seeds, %d cases; heap %d MB, %d goroutines",
				report.Seeds, report.total(), mem.HeapAlloc>>20, runtime.NumGoroutine())
			logged = time.Now()
		}
	}

	for _, f := range report.Findings {
		t.Error(f)
	}
	t.Log(report)
	if *countFlag != "" {
		t.Log(report.Counts(regexp.MustCompile(*countFlag)))
	}

	require.NoError(t, report.CheckStages(length))
}
