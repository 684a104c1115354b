package sim

import (
	"context"
	"errors"
	"flag"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/store"
)

var (
	forFlag   = flag.Duration("for", 0, "explore fresh seeds for so long")
	seedsFlag = flag.Int("seeds", 0, "explore so many seeds")
	fromFlag  = flag.Uint64("from", 0, "the first seed to explore; 0: a random one")
	seedFlag  = flag.Uint64("seed", 0, "play one seed and print its steps")
	modelFlag = flag.String("model", "", "play only these models, separated by commas")
	lossFlag  = flag.Int("losses", 0, "play each seed again, and lose the engine's data after so many of 100 steps")
	countFlag = flag.String("counts", "", "print how often the stages, answers and actions that match this regular expression were reached")
)

// emptyDatabase is the file of a migrated SQLite database.
var emptyDatabase = sync.OnceValues(func() ([]byte, error) {
	dir, err := os.MkdirTemp("", "sim")
	if err != nil {
		return nil, err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	file := filepath.Join(dir, "gongzhi.db")
	if err := store.Migrate(context.Background(), "sqlite:"+file); err != nil {
		return nil, err
	}
	return os.ReadFile(file)
})

// onSQLite plays a seed on a database that is removed at once: a long run has thousands.
func onSQLite(ctx context.Context, seed uint64, model Model) (Result, error) {
	empty, err := emptyDatabase()
	if err != nil {
		return Result{}, err
	}
	dir, err := os.MkdirTemp("", "sim")
	if err != nil {
		return Result{}, err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	file := filepath.Join(dir, "gongzhi.db")
	if err := os.WriteFile(file, empty, 0o600); err != nil {
		return Result{}, err
	}
	return Run(ctx, seed, model, Models(), "sqlite:"+file, dir)
}

// explore plays a seed, and with -losses plays it again. What that changes is a finding.
func explore(ctx context.Context, seed uint64, model Model) (Result, error) {
	undisturbed, err := onSQLite(ctx, seed, model)
	if model.Losses = *lossFlag; model.Losses == 0 || err != nil || len(undisturbed.Violations) > 0 {
		return undisturbed, err
	}
	r, err := onSQLite(ctx, seed, model)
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
	models := slices.DeleteFunc(Models(), func(m Model) bool { return !slices.Contains(strings.Split(*modelFlag, ","), m.Name) })
	require.NotEmpty(t, models, "no model is named %s", *modelFlag)
	return models
}

// progressInterval is the time between two progress lines of a long run.
const progressInterval = 2 * time.Minute

// TestExplore is make sim. Without a flag it plays one seed.
func TestExplore(t *testing.T) {
	models := chosenModels(t)
	first, count, end := *fromFlag, *seedsFlag, time.Now().Add(*forFlag)
	switch {
	case *seedFlag != 0:
		first, count = *seedFlag, 1
	case *forFlag == 0 && count == 0:
		first, count = 1, 1
	case first == 0:
		first = rand.Uint64N(1 << 40)
	}
	t.Logf("seeds from %d", first)
	report, logged := NewReport(models), time.Now()
	for batch := uint64(0); count == 0 && time.Now().Before(end) || batch < uint64(count); {
		// Results are added in the order of their seeds, so that «first after n cases» does not depend on the machine.
		n := 4 * runtime.GOMAXPROCS(0)
		if count > 0 {
			n = min(n, count-int(batch))
		}
		results, errs := make([]Result, n), make([]error, n)
		var wg sync.WaitGroup
		slots := make(chan struct{}, runtime.GOMAXPROCS(0))
		for i := range n {
			seed := first + batch + uint64(i)
			slots <- struct{}{}
			wg.Go(func() {
				results[i], errs[i] = explore(t.Context(), seed, ModelFor(seed, models))
				<-slots
			})
		}
		wg.Wait()
		require.NoError(t, errors.Join(errs...))
		for _, r := range results {
			known := len(report.Findings)
			report.Add(r)
			for _, f := range report.Findings[known:] {
				t.Logf("found %s: -model=%s -seed=%d", f.Rule, f.Model, f.Seed)
			}
			if *seedFlag != 0 {
				t.Log("\n" + strings.Join(r.Steps, "\n"))
			}
		}
		batch += uint64(n)
		if time.Since(logged) > progressInterval {
			var mem runtime.MemStats
			runtime.ReadMemStats(&mem)
			t.Logf("%d seeds, %d cases; heap %d MB, %d goroutines", report.Seeds, report.total(), mem.HeapAlloc>>20, runtime.NumGoroutine())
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
}
