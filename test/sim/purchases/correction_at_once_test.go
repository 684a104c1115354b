package purchases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestAContactInThePublishedNoticeOfAClosedPurchaseIsCorrectedAtOnce(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.failFirstTender()
		s.Answer(s.C, "again", procedure.Abandon, nil).Must()
		contact := sim.Object{"name": "示例-岑戊", "phone": sampleContact["phone"], "address": sampleContact["address"]}

		require.Empty(t, sim.CorrectAtOnce(s.C, s.Clerk(), sim.Object{"contact": contact}).Confirmers)
		require.NotEmpty(t, sim.NoticeTexts(s.C, procedure.NoticeOfCorrection))
		require.Contains(t, sim.CopiedRoles(s.C), procedure.StreetHead)
	})
}
