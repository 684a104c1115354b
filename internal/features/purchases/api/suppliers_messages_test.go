package api_test

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	purchaseapi "gongzhi/internal/features/purchases/api"
	"gongzhi/internal/features/purchases/purchasestest"
	"gongzhi/internal/notify"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/server/servertest"
)

func TestSuppliersAreToldOnce(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	sent, service := sendsMail(m), servertest.FeatureOf[*purchaseapi.Service](m.World)
	service.Channels = []notify.Channel{notify.SMS}
	registers := func(code, phone string) *purchasestest.Browser {
		b, form := &purchasestest.Browser{M: m}, purchasestest.Registration(code)
		form.Set("phone", phone)
		require.Equal(t, http.StatusSeeOther, b.Post("/gys/register", form).Code)
		require.Equal(t, http.StatusSeeOther, b.Sends("/gys/unit", nil, "授权.txt:"+code).Code)
		return b
	}
	require.Equal(t, http.StatusSeeOther, registers(purchasestest.Sunny, "13800000001").Offers("912000", "送餐").Code)
	require.Equal(t, http.StatusSeeOther, registers(near, "13800000002").Writes("question", "几点开标？").Code)
	registers("52510100MJ0000018W", "13800000003")
	told := func(kind procedure.EventType, payload any, age time.Duration) (phones []string) {
		*sent = nil
		m.AppendEvents(purchasestest.Bought, procedure.NewEvent(kind, m.App.Clock.Now().Add(-age), procedure.SystemEngine, "", payload))
		m.Touch(purchasestest.Bought)
		for range 2 {
			require.NoError(t, service.TellSuppliers(t.Context()))
		}
		for _, p := range *sent {
			phones = append(phones, p.Choice.Phone)
		}
		return phones
	}
	both := []string{"13800000001", "13800000002"}
	require.Empty(t, told(procedure.NoticePosted, procedure.Posted{What: "change"}, time.Hour), "an upgrade tells nobody of the past")
	require.ElementsMatch(t, both, told(procedure.NoticePosted, procedure.Posted{What: "change"}, 0))
	require.Empty(t, told(procedure.NoticePosted, procedure.Posted{What: "contract"}, 0))
	require.Equal(t, both[1:], told(procedure.ChildEnded, procedure.Child{Case: letters(m, "street")[0].Case}, 0))
	m.Opens()
	round := &m.Tender.Rounds[0]
	round.Finals = []purchasing.FinalRound{{Until: round.Until.Add(time.Hour), Bidders: []purchasing.FinalBidder{{Name: "示例-供应商91"}}}}
	require.Equal(t, both[:1], told(procedure.TaskAnswered, procedure.Answered{Task: m.TaskID, Stage: purchasing.FinalCallStage, Answer: procedure.Submit}, 0))
	require.Contains(t, (*sent)[0].Text, "01:00 截止")
	require.ElementsMatch(t, both, told(procedure.NoticePosted, procedure.Posted{What: "result-1"}, 0))
}
