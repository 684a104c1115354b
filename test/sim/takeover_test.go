package sim

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// forgetControls makes the program forget who has created or reset an account, whenever somebody signs in or changes a password.
func forgetControls(t *testing.T, w *World) {
	next := w.program.Handler
	w.program.Handler = http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		next.ServeHTTP(rw, r)
		if strings.Contains(r.URL.Path, "/session") && r.Method != http.MethodGet {
			require.NoError(t, w.program.Store.DB().Write(t.Context()).Exec("DELETE FROM account_controls").Error)
		}
	})
}

// TestOnePersonCompletesNoTwoPersonStep attempts each step wherever a seed comes to it: against the program, and against one with a fault.
func TestOnePersonCompletesNoTwoPersonStep(t *testing.T) {
	t.Parallel()
	accept := func(on string) func(*testing.T, *World) {
		return func(_ *testing.T, w *World) { plantedFault{on: on, status: http.StatusOK}.plant(&Case{W: w}) }
	}
	onPlatform := consentModel()
	onPlatform.File = func(w *World) {
		fileConsentWith(w, Object{"rule": "cc278.ordinary", "animal": "OWNER_278", "counting": "owner", "platform": "市业主决策平台", "extension": 0})
	}
	for step, tc := range map[string]struct {
		model Model
		fault func(*testing.T, *World)
	}{
		aloneOfficers: {admissionModel(), accept(`POST /remedies/\S+/confirm .*已核实。`)},
		aloneCount:    {electionModel(), forgetControls},
		aloneResult:   {onPlatform, forgetControls},
		aloneSupplier: {purchaseModel(), accept(`POST /supplier-resets/\S+ .*true`)},
	} {
		play := func(t *testing.T, fault func(*testing.T, *World)) Result {
			return playRound(t, tc.model, func(w *World) {
				w.Calm, w.alwaysSchemes = true, true
				fault(t, w)
				if step == aloneOfficers {
					w.replaceOfficers()
				}
				tc.model.File(w)
				w.Observe()
				w.PlayOut()
			})
		}
		t.Run(step, func(t *testing.T) {
			t.Parallel()
			r := play(t, func(*testing.T, *World) {})
			requireSound(t, r, nil)
			require.Positive(t, r.Coverage[step])
		})
		t.Run(step+"/fault", func(t *testing.T) {
			t.Parallel()
			r := play(t, tc.fault)
			require.Contains(t, rulesOf(r.Violations), "two-person."+step)
		})
	}
}
