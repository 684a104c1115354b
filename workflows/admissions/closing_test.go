package admissions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

func TestClosing_TheCaseWaitsForTheLastReportButTheListDoesNot(t *testing.T) {
	for name, closed := range map[string]string{
		"admission-exit":         "2026-12-22 10:00",
		"admission-final-report": "2026-12-26 00:00",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := family.PerformOnce(t, family.Script(name))

			reports := c.OpenedAt("progress", "0102")
			require.Equal(t, "2026-12-25", reports[len(reports)-1].Day)
			require.Equal(t, closed, wt.When(c.Events[len(c.Events)-1]))

			var lastListed string
			for _, e := range c.Events {
				if e.Type == procedure.ListPublished {
					lastListed = wt.When(e)
				}
			}
			require.Equal(t, "2026-12-21 00:00", lastListed)
		})
	}
}

func TestClosing_TheLastReportDoesNotEndAnInquiry(t *testing.T) {
	t.Parallel()
	script := family.Script("admission-final-report")
	script.Scenes = append(admittedWith(admission.FinalReport),
		wt.Does("2026-12-22 09:30", "", complaining(wt.Director("0101"))),
		wt.Says("2026-12-22 10:00", "progress", procedure.Report, wt.Director("0101"), wt.Director("0102")),
		wt.Says("2026-12-23 10:00", "inquiry", procedure.Revoke, wt.Office))
	script.State = procedure.Revoked

	c := family.Perform(t, script)

	require.Equal(t, "2026-12-23 10:00", wt.When(c.Of(procedure.CaseClosed)[0]))
}

func TestClosing_AnOpenReportIsNoDebtOfAnEmergency(t *testing.T) {
	t.Parallel()
	filing := emergency("2026-12-20")
	filing.Facts = wt.SetFacts(filing.Facts, map[string]any{"reports": admission.FinalReport})

	c := family.PerformOnce(t, wt.Script{
		Name:   "admission-paid-emergency-withdrawn",
		Start:  wt.Monday,
		Filing: filing,
		State:  procedure.Cancelled,
		Scenes: append(admitted(), wt.Does("2026-12-22 10:00", "", wt.Withdrawing(wt.Clerk))),
	})

	require.Empty(t, c.Of(procedure.CaseWithdrawn), "no payment is awaited")
	require.Equal(t, "2026-12-22 10:00", wt.When(c.Events[len(c.Events)-1]))
}
