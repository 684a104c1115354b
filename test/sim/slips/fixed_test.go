package slips

import (
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

// fixedSlips are a seed of a model, and how many of its slips are played.
type fixedSlips struct {
	model string
	seed  uint64
	slips int
	// fields has one pattern for each model that the seed stands for. Without any, all fields are spoiled.
	fields map[string]string
}

// quickSlips are those of the models whose cases are short.
var quickSlips = []fixedSlips{
	{"party", 2, 8, nil},
	{"bound-templates", 1025579491695, 2, nil},
	{"small", 97896977907, 4, nil},
	{"refusal", 675629522682, 5, nil},
	{"recall", 400, 3, nil},
}

// slowSlips are those of the other models, which make mutants leaves out. The longest come first.
var slowSlips = []fixedSlips{
	{"purchase", 5, 1, map[string]string{"purchase": "^purchase/title$", "remedy": "^purchase-challenge/by$"}},
	{"election", 2, 3, nil},
	{"ruling", 2, 1, map[string]string{"ruling": "^election-complaint/points$"}},
	{"programme", 2, 1, map[string]string{"programme": "^election-programme/term$"}},
	{"grant", 2, 2, map[string]string{"grant": "^grant/title$", "grant-project": "^grant-project/(communities|mid)$"}},
	{"admission", 2, 2, nil},
	{"former", 2, 2, nil},
	{"templates", 2, 2, nil},
	{"consent", 2, 5, nil},
	{"revision", 2, 2, nil},
	{"convention", 2, 2, nil},
	{"definitions", 2, 2, nil},
	{"departure", 2, 2, nil},
	{"by-election", 2, 2, nil},
}

func TestASlipIsCaughtFinalOrCorrected(t *testing.T) { playSlips(t, quickSlips) }

func TestFixedSlips(t *testing.T) { playSlips(t, slowSlips) }

func TestEveryModelHasFixedSlips(t *testing.T) {
	t.Parallel()
	for _, m := range sim.Models() {
		isOfModel := func(f fixedSlips) bool { return f.model == m.Name || f.fields[m.Name] != "" }
		require.True(t, slices.ContainsFunc(slices.Concat(quickSlips, slowSlips), isOfModel), m.Name)
	}
}

// playSlips expects no slip to fail, and one of each model to be corrected. A field that is named may be final.
func playSlips(t *testing.T, seeds []fixedSlips) {
	t.Helper()
	t.Parallel()
	for _, f := range seeds {
		t.Run(f.model, func(t *testing.T) {
			t.Parallel()
			model := sim.ModelNamed(f.model)
			if f.fields == nil {
				f.fields = map[string]string{f.model: ""}
			}
			require.NoError(t, sim.WithCleanRun(t.Context(), f.seed, model, func(run *sim.CleanRun) error {
				run.Losses = 10
				for name, fields := range f.fields {
					report := sim.NewSlipReport([]sim.Model{model})
					require.NoError(t,
						report.Explore(t.Context(), run, f.slips, regexp.MustCompile(fields), func(sim.Slip) {}))
					require.Empty(t, report.Failures())
					require.Positive(t, report.Count(sim.Corrected)+report.Count(sim.Final),
						"%s: %s", name, report.Summary())
					require.True(t, fields != "" || report.Count(sim.Corrected) > 0, "%s: %s", name, report.Summary())
				}
				return nil
			}))
		})
	}
}
