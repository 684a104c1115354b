package definitions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

// Random cases of templates that pay are compared with the simulator's own count. They are filed until a payment has
// been returned and made again, in a mixed seed with a correction in between.
func TestRandomPaymentsOfTemplatesAgreeWithTheCount(t *testing.T) {
	t.Parallel()
	for _, run := range []struct {
		template string
		seed     uint64
		wanted   string
	}{
		{"relief", 2, sim.PaidAgain},
		{"claim", 1, sim.PaidAgainCorrected},
	} {
		t.Run(run.template, func(t *testing.T) {
			t.Parallel()
			m := ModelOfTemplate(run.template)
			file := m.File
			m.Rounds, m.Mixed = 12, sim.IsMixedSeed(run.seed)
			m.File = func(w *sim.World) {
				if w.Coverage[run.wanted] == 0 {
					file(w)
				}
			}

			r, err := sim.OnSQLite(t.Context(), run.seed, m)
			sim.RequireSound(t, r, err)
			require.Positive(t, r.Coverage[run.wanted], "the seed no longer reaches %s", run.wanted)
		})
	}
}
