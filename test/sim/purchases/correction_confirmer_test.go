package purchases

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestFinanceReadsTheMarksThatItConfirmsAndNoOthers(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.reportWith(7)
		s.award(s.C)
		path := "/cases/" + s.C.Number + "/corrections"
		body := sim.Object{"values": sim.Object{"sheets": markSheets(70)}, "reason": "抄错了。"}
		s.Refused(s.Clerk().Post(path, body), "attachment.required")
		sheet := s.Clerk().Attach()
		body["files"] = []string{sheet}
		s.Clerk().Post(path, body).Must()
		s.W.Observe()

		finance := s.W.WhoMayAnswer(sim.OpenTask(s.C, procedure.ConfirmationStage).Holder)[0]
		pending := sim.PendingCorrection(s.C, finance)
		require.Len(t, pending.Changes, 2)
		mark := pending.Changes[0]
		require.Equal(t, fmt.Sprintf("评分表 · %s · 示例-甲 · 各项得分：7→70", threeJudges[0]["name"]),
			mark.Title+"："+mark.Was+"→"+mark.Now)
		sim.RequireWords(t, fmt.Sprint(pending.Follows.Changes), "1. 示例-乙", "1. 示例-甲")
		require.Equal(t, "确定供应商", pending.Follows.Again[0].Title)
		require.Len(t, pending.Follows.Notices, 1)
		require.Len(t, pending.Attachments, 1)
		require.True(t, finance.Get("/attachments/"+sheet).OK())
		require.NotContains(t, string(finance.Get("/cases/"+s.C.Number).Must().Body), `"marks":"`,
			"the sheets stay hidden")

		counsel := s.W.Actor(s.Street, procedure.StreetCounsel)
		other := sim.PendingCorrection(s.C, counsel)
		require.True(t, len(other.Changes) == 0 && len(other.Attachments) == 0 && other.Follows == nil)
		require.False(t, counsel.Get("/attachments/"+sheet).OK())
		sim.ConfirmCorrection(s.C)
		require.False(t, finance.Get("/attachments/"+sheet).OK(), "its task has ended")

		s.award(s.C)
		require.NotContains(t, s.paper(s.C, "award_letter", "&id=1-1", "示例-乙", "已作废"), "示例-甲")
		require.NotContains(t, s.paper(s.C, "award_letter", "&id=1-1-2", "示例-甲"), "示例-乙")
	})
}
