package admissions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/filetest"
	"gongzhi/test/sim"
)

func TestWorkGivenUpHasOneNameOnPagesAndAnotherForPrograms(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		c := passStages(sim.FileSampleAdmission(w, false), "")
		w.Advance(sim.AtHour(sim.AddWorkingDays(w.Today(), sim.AdmissionLeadDays+11), 10))
		withdraw(c).Must()
		c.Refresh()
		require.Contains(t, c.Sentence.Text, "申请单位终止")

		for _, path := range []string{"/cases/" + c.Number, "/cases", "/reports/burden/cases"} {
			body := string(w.Auditor.Get(path).Must().Body)
			require.Contains(t, body, `"state_name":"准入后撤销"`, path)
			require.Contains(t, body, `"end_name":"申请单位终止"`, path)
		}
		firstRow := func(path, sheet string) []string {
			return filetest.Rows(t, filetest.OpenWorkbook(t, w.Auditor.Get(path).Must().Body), sheet)[1]
		}
		require.Contains(t, firstRow("/cases.xlsx", "办件"), "申请单位终止")
		require.Contains(t, firstRow("/reports/burden.xlsx", "事项明细"), "准入后撤销")
	})
}
