package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

// The clock reports to the post that the stage names, vacant or not. The case is rebuilt from a record that has both reports.
func TestAnOperatorsReportPassesOverAVacantSuperior(t *testing.T) {
	t.Parallel()
	inCalmDistrict(t, func(w *World) {
		dismissAll(w, "", procedure.GovernmentOffice)
		c := fileSampleAdmission(w, false)
		act(w.Operator, c.OpenTasks()[0].ID, Object{"action": procedure.ActEscalate, "opinion": "请督促。"}).Must()
		w.Advance(w.Now().AddDate(0, 0, 21))
		w.loseEngine()
		w.Observe()
		var told []procedure.Role
		for _, e := range EventsOf[procedure.Reminded](c, procedure.TaskReminded) {
			if e.Value.To != nil {
				told = append(told, e.Value.To.Role)
			}
		}
		require.Equal(t, []procedure.Role{procedure.Supervision, procedure.GovernmentOffice}, told)
	})
}
