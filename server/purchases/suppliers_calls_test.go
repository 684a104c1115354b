package purchases_test

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchasestest"
	purchaseapi "gongzhi/server/purchases"
)

// calls makes a call for projects of the purchase: 60,000 yuan at most, for social organisations alone.
func calls(m purchasestest.Market) purchasestest.Market {
	m.Tender.Call = &purchases.Call{
		Most:   60_000_00,
		Social: true,
		Needs:  []purchases.CallNeed{{Unit: "0101", Field: "为老", Text: "独居老人没人说话<b>"}},
	}
	return m
}

// proposes hands in a proposal.
func proposes(b *purchasestest.Browser, project, price, lines string) *httptest.ResponseRecorder {
	return b.Post("/gys/cg/"+purchasestest.Bought+"/offer", url.Values{
		"project":   {project},
		"price":     {price},
		"lines":     {lines},
		"statement": {"每周两次"},
	})
}

// TestProposalFromPage: a social organisation proposes a project whose budget sums, and writes to the street; others
// are told why they cannot.
func TestProposalFromPage(t *testing.T) {
	t.Parallel()
	m := calls(newMarket(t))
	b, firm := m.Registers(near), m.Registers(purchasestest.Sunny)
	m.Record(purchasestest.Bought, procedure.NoticePosted, procedure.Posted{
		Notice: "n1",
		Title:  "拟资助名单公示",
		Text:   "1. 甲<b>",
	})
	page := get(b, "/gys/cg/"+purchasestest.Bought)
	require.Contains(t, page, "<summary>拟资助名单公示</summary><p class=\"text\" id=\"n1\">1. 甲&lt;b&gt;</p>")
	require.Contains(t, page, "槐荫社区 · 为老：<span class=\"text\">独居老人没人说话&lt;b&gt;</span>")
	require.Contains(t, page, "最多 60,000.00 元")
	require.NotContains(t, page, "响应文件")

	const lines = "志愿者补贴 12,000\n\n物资：8000.50 元"
	for _, c := range []struct{ project, price, lines, words string }{
		{"陪聊", "20000", lines, "合计 20,000.50 元，申请金额为 20,000.00 元"},
		{"陪聊", "60000.01", "补贴 60000.01", "最多申请 60,000.00 元"},
		{" ", "20000.50", lines, "请填写项目名称"},
		{"陪聊", "20000.50", "志愿者补贴", "依次填写名称"},
		{"陪聊", "20000.50", "", "预算明细合计 0.00 元"},
	} {
		r := proposes(b, c.project, c.price, c.lines)
		refuses(t, r, 422, c.words)
		require.Contains(t, r.Body.String(), "每周两次", "what was typed stays")
	}
	refuses(t, proposes(firm, "陪聊", "20000.50", lines), 403, "仅限民政部门登记的社会组织")
	require.Equal(t, http.StatusSeeOther, proposes(b, "陪聊", "20000.50", lines).Code)
	require.Contains(t, get(b, "/gys/cg/"+purchasestest.Bought), "已收到您的项目申报书")

	refuses(t, b.Writes("outcome", "名单有误"), 422, "请选择")
	require.Equal(t, http.StatusSeeOther, b.Writes("call", "可以申请两个项目吗？").Code)
	letters := letters(m, "street")
	require.Len(t, letters, 1)
	require.True(t, letters[0].Here, "nobody makes a case of it")

	m.Opens()
	open := caseOffers(m, "street").Offers
	require.Len(t, open, 1)
	require.Equal(t, "陪聊", open[0].Project)
	require.Equal(t, []purchaseapi.BudgetLine{
		{Name: "志愿者补贴", Fen: 12_000_00},
		{Name: "物资", Fen: 8_000_50},
	}, open[0].Lines)

	m.Tender.Rounds = append(m.Tender.Rounds, purchases.TenderRound{
		Until:  m.Tender.Rounds[0].Until.AddDate(0, 0, 9),
		Taking: true,
	})
	m.Touch(purchasestest.Bought)
	require.Equal(t, http.StatusSeeOther, proposes(b, "助行", "1", "补贴 1").Code)
	extended := caseOffers(m, "street")
	require.Equal(t, "sealed", extended.State)
	require.Len(t, extended.Offers, 1, "what came before the extension still counts, and nothing else is shown")
	require.Equal(t, "陪聊", extended.Offers[0].Project)
}

// A purchase takes no letters that only a call answers.
func TestLetterAboutCall_NotAboutPurchase(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	refuses(t, m.Registers(purchasestest.Sunny).Writes("call", "名单有误"), 422, "请选择")
}
