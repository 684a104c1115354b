package purchases

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/test/sim"
)

func TestFinanceReadsTheMarksThatItConfirmsAndNoOthers(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.reportWith(7)
		s.award(s.c)
		path := "/cases/" + s.c.Number + "/corrections"
		body := sim.Object{"values": sim.Object{"sheets": markSheets(70)}, "reason": "抄错了。"}
		s.refused(s.clerk().Post(path, body), "attachment.required")
		sheet := s.clerk().Attach()
		body["files"] = []string{sheet}
		s.clerk().Post(path, body).Must()
		s.w.Observe()

		finance := s.w.WhoMayAnswer(sim.OpenTask(s.c, procedure.ConfirmationStage).Holder)[0]
		pending := sim.PendingCorrection(s.c, finance)
		require.Len(t, pending.Changes, 2)
		mark := pending.Changes[0]
		require.Equal(t, fmt.Sprintf("评分表 · %s · 示例-甲 · 各项的分：7→70", threeJudges[0]["name"]),
			mark.Title+"："+mark.Was+"→"+mark.Now)
		sim.RequireWords(t, fmt.Sprint(pending.Follows.Changes), "1. 示例-乙", "1. 示例-甲")
		require.Equal(t, "确定供应商", pending.Follows.Again[0].Title)
		require.Len(t, pending.Follows.Notices, 1)
		require.Len(t, pending.Attachments, 1)
		require.True(t, finance.Get("/attachments/"+sheet).OK())
		require.NotContains(t, string(finance.Get("/cases/"+s.c.Number).Must().Body), `"marks":"`,
			"the sheets stay hidden")

		counsel := s.w.Actor(s.street, procedure.StreetCounsel)
		other := sim.PendingCorrection(s.c, counsel)
		require.True(t, len(other.Changes) == 0 && len(other.Attachments) == 0 && other.Follows == nil)
		require.False(t, counsel.Get("/attachments/"+sheet).OK())
		sim.ConfirmCorrection(s.c)
		require.False(t, finance.Get("/attachments/"+sheet).OK(), "its task has ended")

		s.award(s.c)
		require.NotContains(t, s.paper(s.c, "award_letter", "&id=1-1", "示例-乙", "已作废"), "示例-甲")
		require.NotContains(t, s.paper(s.c, "award_letter", "&id=1-1-2", "示例-甲"), "示例-乙")
	})
}
