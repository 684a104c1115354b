package admissions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

func TestSupplement_LapsesAWeekAfterTheWarning(t *testing.T) {
	for requested, want := range map[string][2]string{
		"2026-09-08 10:00": {"2026-12-13 09:00", "2026-12-21 00:00"},
		"2026-12-22 10:00": {"2026-12-23 09:00", "2026-12-31 00:00"}, // after the matter's last day
	} {
		t.Run(requested, func(t *testing.T) {
			c := wt.NewParallel(t)
			c.Say(requested, "formal-review", wt.Office, procedure.Supplement, "")

			require.Equal(t, procedure.Lapsed, c.Play(Admission, sample()).State)
			require.Equal(t, want, [2]string{
				wt.When(c.Of(procedure.CaseCopied)[0]),
				wt.When(c.Events[len(c.Events)-1]),
			})
		})
	}
}

func TestSupplement_DoesNotLapseOnceItIsGiven(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-08 10:00", "formal-review", wt.Office, procedure.Supplement, "")
	c.Say("2026-12-20 10:00", "correction", wt.Clerk, procedure.Submit, "")
	c.Say("2026-12-28 10:00", "formal-review", wt.Office, procedure.Refuse, "")

	require.Equal(t, procedure.Refused, c.Play(Admission, sample()).State)
}
