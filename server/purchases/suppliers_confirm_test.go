package purchases_test

import (
	"crypto/sha256"
	"encoding/hex"
	"html"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/purchases/purchasestest"
)

const tenderURL = "/gys/cg/" + purchasestest.Bought

var (
	hiddenInput = regexp.MustCompile(`<input type="hidden" name="(\w+)" value="([^"]*)">`)
	ungroup     = strings.NewReplacer("<span>", "", "</span>", "")
)

// carried returns the hidden fields of the form that a page posts to a path.
func carried(t *testing.T, page, action string) map[string]string {
	t.Helper()
	_, form, found := strings.Cut(page, `action="`+action+`"`)
	require.True(t, found, page)
	form, _, _ = strings.Cut(form, "</form>")
	fields := map[string]string{}
	for _, m := range hiddenInput.FindAllStringSubmatch(form, -1) {
		fields[m[1]] = html.UnescapeString(m[2])
	}
	return fields
}

func TestSumIsShownBackBeforeItIsSealed(t *testing.T) {
	t.Parallel()
	market := newMarket(t)
	browser, other := market.Registers(purchasestest.Sunny), market.Registers(near)
	const statement = "每日送餐\n\"三十份\" <i>"
	check := func(price string) string {
		r := browser.Sends(tenderURL+"/offer/check", map[string]string{"price": price, "statement": statement})
		require.Equal(t, http.StatusOK, r.Code, r.Body.String())
		return r.Body.String()
	}
	require.Contains(t, get(browser, tenderURL), `action="`+tenderURL+`/offer/check"`)
	for typed, words := range map[string]string{"12万": "壹拾贰万元整", "1,200.50": "壹仟贰佰元伍角", "１２００": "壹仟贰佰元整"} {
		require.Contains(t, check(typed), words)
	}
	asked := check("1200,50")
	require.Contains(t, asked, `value="1,200.50"`)
	require.Contains(t, asked, `value="120,050.00"`)
	require.NotContains(t, asked, "确认递交")
	require.Equal(t, statement, carried(t, asked, tenderURL+"/offer/check")["statement"])
	refuses(t, browser.Offers("1200,50", statement), 422, "还是")
	refuses(t, browser.Sends(tenderURL+"/offer/check", map[string]string{"price": "0"}), 422, "须大于 0")

	require.NotContains(t, check("960000"), "高于")
	require.Contains(t, check("960000.01"), "高于预算 960,000.00 元")
	market.Tender.Ceiling = 900_000_00
	market.Touch(purchasestest.Bought)
	page := check("91.2万")
	require.Contains(t, page, "高于最高限价 900,000.00 元")
	require.Zero(t, market.Rows("offers"), "nothing is sealed yet")
	require.Contains(t, browser.Sends(tenderURL+"/edit", carried(t, page, tenderURL+"/edit")).Body.String(),
		`value="91.2万"`)

	r := browser.Sends(tenderURL+"/offer", carried(t, page, tenderURL+"/offer"), "a.exe:1")
	refuses(t, r, 422, "不支持该文件")
	require.Equal(t, http.StatusSeeOther,
		browser.Sends(tenderURL+"/offer", carried(t, r.Body.String(), tenderURL+"/offer"), "响应.txt:报价明细").Code)
	sum := sha256.Sum256([]byte("报价明细"))
	for _, path := range []string{"", "/receipt", "/receipt?save=1", "/rounds"} {
		for _, words := range []string{
			"912,000.00 元",
			"玖拾壹万贰仟元整",
			"响应.txt（12 字节）",
			hex.EncodeToString(sum[:]),
			"10:00:00",
		} {
			require.Contains(t, ungroup.Replace(get(browser, tenderURL+path)), words, path)
		}
		require.NotContains(t, get(other, tenderURL+path), "912,000")
		require.NotContains(t, get(&purchasestest.Browser{M: market}, tenderURL+path), "912,000")
	}
	require.Contains(t,
		browser.Send(http.MethodGet, tenderURL+"/receipt?save=1", "", "").Header().Get("Content-Disposition"),
		"attachment",
	)
	refuses(t, other.Send(http.MethodGet, tenderURL+"/receipt", "", ""), 404, "暂无回执")

	market.Opens()
	refuses(t, browser.Sends(tenderURL+"/offer/check", map[string]string{"price": "5"}), 409, "截止")
	require.Equal(t, statement, caseOffers(market, "street").Offers[0].Statement)
}

func TestProposalIsShownBack(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	m.Tender.Call = &purchases.Call{Most: 50_000_00}
	b := m.Registers(near)
	form := map[string]string{"project": "楼道花园", "price": "3万", "lines": "花苗 2万\n工具 10,000", "statement": "种花"}
	page := b.Sends(tenderURL+"/offer/check", form).Body.String()
	require.Equal(t, http.StatusSeeOther, b.Sends(tenderURL+"/offer", carried(t, page, tenderURL+"/offer")).Code)
	for _, words := range []string{"楼道花园", "叁万元整", "花苗 20,000.00 元"} {
		require.Contains(t, page, words)
		require.Contains(t, get(b, tenderURL+"/receipt"), words)
	}
	form["lines"] = "花苗 1200,50"
	refuses(t, b.Sends(tenderURL+"/offer/check", form), 422, "还是 120,050.00")
}

// Officials who reset a password can sign in as the supplier. That must not show them a sealed price.
func TestReceiptAfterAResetByOfficials(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	b := m.Registers(purchasestest.Sunny)
	require.Equal(t, http.StatusSeeOther, b.Offers("912000", "送餐").Code)
	require.Contains(t, get(b, tenderURL), "912,000.00")

	at := m.Now.Add(time.Minute)
	require.NoError(t, purchasestest.Store(m.World).RequestRecovery(t.Context(), bidding.Recovery{
		ID:        "R",
		Code:      purchasestest.Sunny,
		At:        at,
		Until:     at,
		By:        procedure.Actor{User: "street", Unit: "XW-01"},
		Confirmed: true,
		Decided:   at,
	}))

	for _, path := range []string{"", "/receipt", "/rounds"} {
		require.NotContains(t, get(b, tenderURL+path), "912,000.00")
	}
	m.Opens()
	require.Contains(t, get(b, tenderURL), "912,000.00")
}

// finalMarket has opened the offers of two suppliers, and calls for final prices within an hour.
func finalMarket(t *testing.T, others ...purchases.FinalBidder) (m purchasestest.Market, a, b *purchasestest.Browser) {
	t.Helper()
	m = newMarket(t)
	a, b = m.Registers(purchasestest.Sunny), m.Registers(near)
	require.Equal(t, http.StatusSeeOther, a.Offers("900000", "送餐").Code)
	require.Equal(t, http.StatusSeeOther, b.Offers("910000", "送餐").Code)

	m.Opens()
	refuses(t, finalPrice(a, "5"), 409, "尚未征集")
	round := &m.Tender.Rounds[0]

	round.Finals = []purchases.FinalRound{{
		From:  round.Until,
		Until: round.Until.Add(time.Hour),
		Note:  "含两次回访",
		Bidders: append(others, purchases.FinalBidder{Name: "示例-供应商91"},
			purchases.FinalBidder{Name: "示例-供应商52", Code: near}),
	}}

	m.Touch(purchasestest.Bought)
	return m, a, b
}

func finalPrice(b *purchasestest.Browser, price string) *httptest.ResponseRecorder {
	return b.Post(tenderURL+"/final", url.Values{"price": {price}})
}

func TestFinalPricesOpenWhenAllHaveSubmitted(t *testing.T) {
	t.Parallel()
	m, a, b := finalMarket(t)
	outsider := m.Registers("52510100MJ0000018W")
	require.NotContains(t, get(outsider, tenderURL), "含两次回访")
	refuses(t, finalPrice(outsider, "5"), 403, "书面形式提交采购单位")
	refuses(t, outsider.Post(tenderURL+"/final/check", url.Values{"price": {"5"}}), 409, "未受邀请")
	require.Contains(t, get(a, "/gys"), "请提交最后报价")
	require.Contains(t, get(a, tenderURL), "含两次回访")

	require.Contains(t, a.Post(tenderURL+"/final/check", url.Values{"price": {"1200,50"}}).Body.String(),
		`value="120,050.00"`)
	page := a.Post(tenderURL+"/final/check", url.Values{"price": {"90.5万"}}).Body.String()
	require.Contains(t, page, "玖拾万")
	require.Contains(t, page, "高于首次报价")
	refuses(t, finalPrice(a, "0"), 422, "须大于 0")
	for range 2 { // sent twice
		require.Equal(t, http.StatusSeeOther, finalPrice(a, carried(t, page, tenderURL+"/final")["price"]).Code)
	}
	refuses(t, finalPrice(a, "880000"), 409, "不得更改")
	refuses(t, a.Post(tenderURL+"/final/leave", nil), 409, "不得更改")
	require.Contains(t, get(a, tenderURL+"/receipt"), "905,000.00")
	require.NotContains(t, get(a, "/gys"), "请提交最后报价")
	require.NotContains(t, get(b, tenderURL), "905,000")
	sealed := caseOffers(m, "street").Finals[0]
	require.Equal(t, "sealed", sealed.State)
	require.Empty(t, sealed.Prices)

	require.Equal(t, http.StatusSeeOther, b.Post(tenderURL+"/final/leave", nil).Code)
	require.Contains(t, get(b, tenderURL), "贵单位已退出")
	open := caseOffers(m, "street").Finals[0]
	require.Equal(t, "open", open.State)
	require.Equal(t, "online", open.Prices[0].How)
	require.Equal(t, int64(905_000_00), open.Prices[0].Fen)
	require.Equal(t, "left", open.Prices[1].How)
	require.Contains(t, ungroup.Replace(get(a, tenderURL)), open.Prices[0].Fingerprint)
	require.Empty(t, caseOffers(m, "clerk").Finals, "he does not open offers")

	round := &m.Tender.Rounds[0]
	round.Finals = append(round.Finals, round.Finals[0])
	m.Touch(purchasestest.Bought)
	refuses(t, finalPrice(b, "5"), 403, "未退出")
	require.Equal(t, http.StatusSeeOther, finalPrice(a, "880000").Code)
	require.Equal(t, int64(880_000_00), caseOffers(m, "street").Finals[1].Prices[0].Fen)
}

func TestFinalPricesWaitForAPaperBidderUntilTheTime(t *testing.T) {
	t.Parallel()
	m, a, b := finalMarket(t, purchases.FinalBidder{Name: "示例-邻里家政"})
	require.Equal(t, http.StatusSeeOther, finalPrice(a, "880000").Code)
	require.Equal(t, http.StatusSeeOther, finalPrice(b, "870000").Code)
	require.Equal(t, "sealed", caseOffers(m, "street").Finals[0].State)
	m.Tender.Rounds[0].Finals[0].Bidders[0].PaperFen = 890_000_00
	m.Touch(purchasestest.Bought)
	require.Equal(t, "paper", caseOffers(m, "street").Finals[0].Prices[0].How)
}

func TestLateFinalPrice(t *testing.T) {
	t.Parallel()
	m, a, b := finalMarket(t)
	call := &m.Tender.Rounds[0].Finals[0]
	call.Ended = true
	m.Touch(purchasestest.Bought)
	refuses(t, finalPrice(a, "880000"), 409, "不再接收最后报价")
	call.Ended = false
	m.Touch(purchasestest.Bought)
	m.At(call.Until.Add(-time.Second))
	require.Equal(t, http.StatusSeeOther, finalPrice(a, "880000").Code)
	m.At(call.Until)
	refuses(t, finalPrice(b, "870000"), 409, "最后报价已截止")
	prices := caseOffers(m, "street").Finals[0].Prices
	require.Equal(t, []string{"online", "none"}, []string{prices[0].How, prices[1].How})
}
