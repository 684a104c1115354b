package sim

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/store"
	"gongzhi/test/pgtest"
)

// TestFixedSeeds plays one round of every model on SQLite. It plays it again on PostgreSQL, where the engine loses its
// data at random moments: the cases must end as they do without that. TestExplore plays more.
func TestFixedSeeds(t *testing.T) {
	t.Parallel()
	postgres := pgtest.Copies(t, store.Migrate)
	for _, m := range Models() {
		if m.Weight == 0 {
			continue
		}
		t.Run(m.Name, func(t *testing.T) {
			t.Parallel()
			m.Rounds = 1
			seed := QuickSeed(m)
			undisturbed, err := OnSQLite(t.Context(), seed, m)
			RequireSound(t, undisturbed, err)

			m.Losses = 10
			r, err := Run(t.Context(), seed, m, Models(), postgres(t), t.TempDir())
			r.CompareWith(undisturbed)
			RequireSound(t, r, err)
			require.Positive(t, r.Losses)
		})
	}
}

func TestARecordThatDiffersAfterALossIsReported(t *testing.T) {
	t.Parallel()
	for _, lines := range [][]string{{"opened"}, {"opened", "reminded"}, {"opened", "closed", "closed"}} {
		r := Result{Records: map[string][]string{"a": lines}}
		r.CompareWith(Result{Records: map[string][]string{"a": {"opened", "closed"}}})
		require.Len(t, r.Violations, 1, lines)
	}
}

func TestEveryProcedureHasAModel(t *testing.T) {
	t.Parallel()
	for _, p := range catalog.All() {
		require.True(t, slices.ContainsFunc(Models(), func(m Model) bool {
			return slices.Contains(m.Kinds, p.Kind)
		}), "no model drives %s", p.Kind)
	}
}

// generatedID matches the random ids that the program gives to files and posts, and the fingerprints that cover them.
var generatedID = regexp.MustCompile(`[A-Z2-7]{26}|[0-9a-f]{64}`)

func TestASeedDecidesEveryStep(t *testing.T) {
	t.Parallel()
	steps := func(seed uint64) string {
		m := ModelNamed("admission")
		m.Rounds = 1
		r, err := OnSQLite(t.Context(), seed, m)
		require.NoError(t, err)
		return generatedID.ReplaceAllString(strings.Join(r.Steps, "\n"), "id")
	}
	first := steps(1)
	require.Equal(t, first, steps(1))
	require.NotEqual(t, first, steps(2))
}

// TestPlantedFaultsAreReported is the control of the loop: what a driver finds, input that is refused, and a
// case that cannot end.
func TestPlantedFaultsAreReported(t *testing.T) {
	t.Parallel()
	for rule, drive := range map[string]func(*Case) Driver{
		"planted": func(c *Case) Driver {
			return Driver{Check: func() { c.Failf("planted", "by the test") }}
		},
		"dead-end.admission.formal-review": func(*Case) Driver {
			return Driver{Answer: func(t *Turn) { t.Skip = true }}
		},
		"refused.admission.formal-review": func(*Case) Driver {
			return Driver{Answer: func(t *Turn) { t.Body["days"] = 3 }}
		},
	} {
		t.Run(rule, func(t *testing.T) {
			t.Parallel()
			m := ModelNamed("admission")
			m.Drive = drive
			r := PlayRound(t, m, func(w *World) {
				FileSampleAdmission(w, false)
				w.PlayOut()
			})
			require.NotEmpty(t, r.Violations)
			require.Equal(t, rule, r.Violations[0].Rule)
		})
	}
}
