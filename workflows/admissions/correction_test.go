package admissions

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	wt "gongzhi/workflows/workflowtest"
)

// correctAt lets the applicant correct one value of a filing, without a confirmer.
func correctAt(c *wt.Harness, moment string, f procedure.Filing, field string, right any) {
	s := wt.Slip{By: wt.Clerk, Before: f.Facts, Right: map[string]any{field: right}}
	c.At(moment, func() { c.Send(s.Corrected(moment).Acts(c)[0], c.Must) })
}

func TestCorrection_CommunitiesAreToldOnlyOnceTheyHaveBeenAsked(t *testing.T) {
	for moment, isTold := range map[string]bool{"2026-09-07 09:45": false, "2026-09-08 10:00": true} {
		t.Run(moment, func(t *testing.T) {
			c := wt.NewParallel(t)
			f := two(unchanged)
			c.Say("2026-09-07 10:00", "formal-review", wt.Office, procedure.Accept, "")
			correctAt(c, moment, f, "fen", 100_000)
			c.Order("2026-09-09 10:00", wt.Withdrawing(wt.Clerk), "")

			c.Play(Admission, f)

			var told []string
			for _, copied := range wt.All[procedure.Copied](c, procedure.CaseCopied) {
				if strings.HasPrefix(copied.Why, "此前征求意见的工作") {
					told = append(told, copied.To.Unit)
				}
			}
			if isTold {
				require.Subset(t, told, []string{"XW-01", "0101", "0102"})
			} else {
				require.Empty(t, told)
			}
		})
	}
}

func TestCorrection_AReportIsCalledReplacedOnlyIfItsPeriodHasMoved(t *testing.T) {
	for field, row := range map[string]struct {
		right any
		why   string
	}{
		"end": {"2026-11-20", caserun.WhyReplaced},
		"fen": {100_000, "事项已结束"},
	} {
		t.Run(field, func(t *testing.T) {
			c := wt.NewParallel(t)
			f := two(unchanged)
			admit(c)
			receive(c)
			correctAt(c, "2026-11-02 10:00", f, field, row.right)
			c.Order("2026-11-02 11:00", complaining(wt.Director("0101")), "")
			c.Say("2026-11-04 10:00", "inquiry", wt.Office, procedure.Revoke, "")

			c.Play(Admission, f)

			why := map[string]string{}
			for _, dropped := range wt.All[procedure.Dropped](c, procedure.TaskClosed) {
				why[dropped.Task] = dropped.Why
			}
			require.Equal(t, row.why, why[c.OpenedAt("progress", "0101")[0].Task])
		})
	}
}
