package workflows

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/workflows/caserun"
)

// correct lets the applicant correct one value of a filing, without a confirmer.
func (c *harness) correct(moment string, f procedure.Filing, field string, right any) {
	s := slip{by: clerk, before: f.Facts, right: map[string]any{field: right}}
	c.at(moment, func() { c.send(s.corrected(moment).acts(c)[0], c.must) })
}

func TestCorrection_CommunitiesAreToldOnlyOnceTheyHaveBeenAsked(t *testing.T) {
	for moment, isTold := range map[string]bool{"2026-09-07 09:45": false, "2026-09-08 10:00": true} {
		t.Run(moment, func(t *testing.T) {
			c := trialHarness(t)
			f := two(unchanged)
			c.say("2026-09-07 10:00", "formal-review", office, procedure.Accept, "")
			c.correct(moment, f, "fen", 100_000)
			c.order("2026-09-09 10:00", withdrawing(clerk), "")

			c.play(Admission, f)

			var told []string
			for _, copied := range all[procedure.Copied](c, procedure.CaseCopied) {
				if strings.HasPrefix(copied.Why, "征求过意见的这项工作") {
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
			c := trialHarness(t)
			f := two(unchanged)
			c.admit()
			c.receive()
			c.correct("2026-11-02 10:00", f, field, row.right)
			c.order("2026-11-02 11:00", complaining(director("0101")), "")
			c.say("2026-11-04 10:00", "inquiry", office, procedure.Revoke, "")

			c.play(Admission, f)

			why := map[string]string{}
			for _, dropped := range all[procedure.Dropped](c, procedure.TaskClosed) {
				why[dropped.Task] = dropped.Why
			}
			require.Equal(t, row.why, why[c.openedAt("progress", "0101")[0].Task])
		})
	}
}
