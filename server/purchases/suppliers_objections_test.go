package purchases_test

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchasestest"
	purchaseapi "gongzhi/server/purchases"
	"gongzhi/server/servertest"
)

func TestAnObjectorGetsTheAnswer(t *testing.T) {
	t.Parallel()
	m := calls(newMarket(t))
	purchasestest.Hook(m.World, m.Kind.Kind, func(h *purchases.Hooks) { h.Registration = nil })
	sent, service := sendsMail(m), servertest.FeatureOf[*purchaseapi.Service](m.World)
	service.Suppliers.Channels = []notify.Channel{notify.SMS}
	register := func(code, phone string) *purchasestest.Browser {
		b, form := &purchasestest.Browser{M: m}, purchasestest.Registration(code)
		form.Set("phone", phone)
		require.Equal(t, http.StatusSeeOther, b.Post("/gys/register", form).Code)
		require.Equal(t, http.StatusSeeOther, b.Sends("/gys/unit", nil, "授权.txt:"+code).Code)
		return b
	}
	asker, objector := register(purchasestest.Sunny, "13800000001"), register(near, "13800000002")
	const page = "/gys/cg/" + purchasestest.Bought

	require.Equal(t, http.StatusSeeOther, asker.Writes("call", "可以申请两个项目吗？").Code)
	m.After(time.Minute)
	m.Tender.Objections = purchases.ObjectionRounds{{From: m.App.Clock.Now()}}
	m.Touch(purchasestest.Bought)
	m.After(time.Minute)
	require.Equal(t, http.StatusSeeOther, objector.Writes("call", "第一名未年检").Code)
	require.Equal(t, http.StatusSeeOther, objector.Writes("call", "第二名也未年检").Code)
	require.Contains(t, get(objector, page), "在此答复")
	require.NotContains(t, get(asker, page), "在此答复")
	require.False(t, letters(m, "street")[0].Objection)
	require.True(t, letters(m, "street")[1].Objection)

	m.After(time.Minute)
	m.Record(purchasestest.Bought, procedure.StageEntered, procedure.Entered{Stage: "objections", Round: 1})
	m.Record(purchasestest.Bought, procedure.StageLeft, procedure.Left{Stage: "objections", Round: 1})
	events, err := m.Events(t.Context(), purchasestest.Bought, 0, 0)
	require.NoError(t, err)
	round := &m.Tender.Objections[0]
	round.Handled, round.Seq = m.App.Clock.Now(), events[len(events)-1].Seq
	round.Answer = "经核实，均已年检。"
	m.Touch(purchasestest.Bought)

	require.Contains(t, get(objector, page), "答复：经核实，均已年检。")
	require.NotContains(t, get(asker, page), "经核实")
	require.True(t, letters(m, "street")[1].Handled)

	*sent = nil
	require.NoError(t, service.Suppliers.NotifySuppliers(t.Context()))
	sendQueued(m)
	require.Len(t, *sent, 1, "only the objector is told, and only once")
	require.Equal(t, "13800000002", (*sent)[0].Choice.Phone)
}
