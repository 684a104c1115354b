package sim

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// ForgetControls makes the program forget who has created or reset an account, whenever somebody signs in or
// changes a password.
func ForgetControls(t *testing.T, w *World) {
	next := w.Program.Handler
	w.Program.Handler = http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		next.ServeHTTP(rw, r)
		if strings.Contains(r.URL.Path, "/session") && r.Method != http.MethodGet {
			require.NoError(t, w.Program.Store.DB().Write(t.Context()).Exec("DELETE FROM account_controls").Error)
		}
	})
}

// PlayAlone has one person attempt a two-person step wherever a case of the model comes to it. He must fail against the
// program. Against one with the fault, his success must be reported.
func PlayAlone(t *testing.T, step string, m Model, fault func(*testing.T, *World)) {
	t.Helper()
	play := func(t *testing.T, fault func(*testing.T, *World)) Result {
		return PlayRound(t, m, func(w *World) {
			w.Calm, w.alwaysSchemes = true, true
			fault(t, w)
			if step == aloneOfficers {
				w.replaceOfficers()
			}
			m.File(w)
			w.Observe()
			w.PlayOut()
		})
	}

	t.Run(step, func(t *testing.T) {
		t.Parallel()
		r := play(t, func(*testing.T, *World) {})
		RequireSound(t, r, nil)
		require.Positive(t, r.Coverage[step])
	})
	t.Run(step+"/fault", func(t *testing.T) {
		t.Parallel()
		r := play(t, fault)
		require.Contains(t, RulesOf(r.Violations), "two-person."+step)
	})
}
