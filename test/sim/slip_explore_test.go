package sim

import (
	"context"
	"flag"
	"math/rand/v2"
	"regexp"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var (
	slipFlag   = flag.String("slip", "", "with -seed and -model: repeat the slip with this id, and print its steps")
	slipsFlag  = flag.Int("slips", 40, "try at most so many slips in one seed")
	fieldsFlag = flag.String("fields", "",
		"spoil only the fields that match this regular expression, such as party/votes")
)

// TestExploreSlips is make slips. It plays as many seeds at once as there are cores.
func TestExploreSlips(t *testing.T) {
	models := chosenModels(t)
	first := *fromFlag
	count := *seedsFlag
	ctx := t.Context()
	switch {
	case *slipFlag != "":
		repeatSlip(t, ModelFor(*seedFlag, models))
		return
	case *seedFlag != 0:
		first = *seedFlag
		count = 1
		models = []Model{ModelFor(*seedFlag, models)}
	case *forFlag == 0 && count == 0:
		t.Skip("make slips runs it")
	case first == 0:
		first = rand.Uint64N(1 << 40)
	}

	if count == 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, *forFlag)
		defer cancel()
	}

	t.Logf("seeds from %d", first)
	report, fields := NewSlipReport(models), regexp.MustCompile(*fieldsFlag)
	var taken atomic.Uint64
	var wg sync.WaitGroup
	for range runtime.GOMAXPROCS(0) {
		wg.Go(func() {
			for n := taken.Add(1) - 1; ctx.Err() == nil && (count == 0 || n < uint64(count)); n = taken.Add(1) - 1 {
				seed, began := first+n, time.Now()
				model, done := report.ChooseModel()
				if count == 0 && report.PassesOver(model, seed) {
					done(0)
					continue
				}
				assert.NoError(t, WithCleanRun(t.Context(), seed, model, func(run *CleanRun) error {
					run.Losses = *lossFlag
					if *seedFlag != 0 && len(run.Violations) > 0 {
						t.Log(strings.Join(run.Violations[0].Steps, "\n"))
					}
					return report.Explore(ctx, run, *slipsFlag, fields, func(s Slip) { t.Logf("found %s", s) })
				}))
				done(time.Since(began))
				t.Logf("%s seed %d took %s; so far %s",
					model.Name, seed, time.Since(began).Round(time.Second), report.Summary())
			}
		})
	}

	wg.Wait()
	t.Log(report)
	for _, failure := range report.Failures() {
		t.Error(failure)
	}

	if count == 0 && *forFlag >= longRun && *fieldsFlag == "" {
		require.Empty(t, report.Unreached(), "a long run must reach every writable field")
	}
}

func repeatSlip(t *testing.T, model Model) {
	require.NoError(t, WithCleanRun(t.Context(), *seedFlag, model, func(run *CleanRun) error {
		run.Losses = *lossFlag
		slips, err := run.Repeat(t.Context(), *slipFlag)
		for _, s := range slips {
			t.Log(strings.Join(s.Violation.Steps, "\n") + "\n" + s.String())
			assert.NotEqual(t, Failed, s.Verdict)
		}
		return err
	}))
}
