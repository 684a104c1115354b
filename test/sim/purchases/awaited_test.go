package purchases

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/caselist"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/test/sim"
)

// While offers come in, the page and the list name the suppliers. The buyer's task to correct the
// documents is optional.
func TestAPurchaseWaitsForItsSuppliers(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		sim.FillPurchasePosts(s.W, s.Street)
		today := s.W.Today()
		s.prepare(s.purchaseForm(sim.Object{
			"from":    today.AddDays(150).String(),
			"until":   today.AddDays(350).String(),
			"budget":  260_000_000,
			"channel": "tender",
			"need":    "送餐、助浴。",
		}))
		s.Answer(s.C, "start", "publish", sim.Object{"open": s.W.Today().AddDays(30).String()}).Must()
		change := s.Task(s.C, "change")
		require.True(t, change.Optional)
		require.Equal(t, s.W.Today().AddDays(30).String(), change.Day)

		var page cases.CaseDetail
		s.Clerk().Get("/cases/" + s.C.Number).Into(&page)
		require.Contains(t, page.Sentence.Text, "当前等待 供应商 提交响应文件，")
		require.Equal(t, "送餐、助浴。", page.Matter.Line)
		require.Equal(t, []string{"260 万元", "公开招标"}, []string{page.Matter.Facts[0].Text, page.Matter.Facts[1].Text})
		wait := page.Waits[len(page.Waits)-1]
		require.Equal(t, []string{procedure.Time, "响应截止"}, []string{wait.AwaitedParty, wait.For})
		require.Equal(t, &procedure.AwaitedParty{Who: "供应商", Does: "提交响应文件"}, wait.Party)

		var list record.Page[caselist.CaseRow]
		s.Clerk().Get("/cases").Into(&list)
		row := list.Items[slices.IndexFunc(list.Items, func(c caselist.CaseRow) bool { return c.Number == s.C.Number })]
		require.Equal(t, []string{"供应商", "提交响应文件"}, []string{row.NextWho, row.NextTitle})

		var desk record.Page[cases.TaskRow]
		s.Clerk().Get("/tasks?box=todo").Into(&desk)
		require.Contains(t, desk.Items[0].Sentence.Text, "「澄清和修改」，该项为可选")
	})
}
