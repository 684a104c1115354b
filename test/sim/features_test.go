package sim

import (
	"errors"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/activities"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/store"
	"gongzhi/server/caseapi"
)

// TestWithoutAFeature: a program that lacks a module does not offer its procedures. Cases of the core and of another
// feature are filed, decided, swept and archived as usual.
func TestWithoutAFeature(t *testing.T) {
	t.Parallel()
	for feature, other := range map[string]Model{
		catalog.Polls:     ModelNamed("purchase"),
		catalog.Elections: ModelNamed("consent"),
		catalog.Purchases: ModelNamed("election"),
	} {
		t.Run(feature, func(t *testing.T) {
			t.Parallel()
			w := &World{
				Rand:     rand.New(rand.NewPCG(1, 0)),
				Memory:   map[string]any{},
				Coverage: Coverage{},
				models:   Models(),
				Without:  []string{feature},
				Calm:     true,
			}
			url := "sqlite:" + filepath.Join(t.TempDir(), "gongzhi.db")
			require.NoError(t, store.Migrate(t.Context(), url))
			require.NoError(t, w.open(t.Context(), url, t.TempDir()))
			defer func() {
				for _, v := range w.Violations {
					t.Error(&Finding{Violation: v, Count: 1})
				}
				require.NoError(t, w.close())
				require.Nil(t, recover())
			}()

			var cards []caseapi.ProcedureCard
			w.Admin.Get("/procedures").Into(&cards)
			for _, p := range catalog.All() {
				offered := slices.ContainsFunc(cards, func(c caseapi.ProcedureCard) bool { return c.Kind == p.Kind })
				require.Equal(t, catalog.Features()[p.Kind] != feature, offered, p.Kind)
				if !offered {
					_, r := w.File(w.Admin, p.Kind, Object{})
					require.True(t, r.Says("procedure.retired"), r.String())
				}
			}

			for _, w.Model = range []Model{ModelNamed("admission"), ModelNamed("party"), other} {
				before := len(w.Cases)
				w.Model.File(w)
				w.Observe()
				require.Greater(t, len(w.Cases), before, w.Model.Name)
				sweep(t, w)
				w.PlayOut()
			}
			for _, c := range w.Cases {
				require.False(t, c.Open(), c.Number)
				w.Auditor.Post("/cases/"+c.Number+"/archive.zip", Object{}).Must()
			}
		})
	}
}

// sweep runs the reminders of the housekeeping, and every detector that does not ask the engine.
func sweep(t *testing.T, w *World) {
	t.Helper()
	i := slices.IndexFunc(w.Program.Activities, func(a any) bool { _, is := a.(*activities.Housekeeping); return is })
	chores := w.Program.Activities[i].(*activities.Housekeeping)
	require.NoError(t, errors.Join(chores.RemindTerms(t.Context()), chores.RemindPolls(t.Context())))

	lost := false
	for _, d := range w.Program.Detectors {
		if d.Kind().NeedsEngine() {
			continue
		}
		_, err := d.Detect(t.Context(), w.Now())
		require.NoError(t, err, d.Kind())
		lost = lost || d.Kind() == ops.Lost
	}

	require.Equal(t, !slices.Contains(w.Without, catalog.Polls), lost, "polls bring their detector")
}
