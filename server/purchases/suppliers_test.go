package purchases_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/personal"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/purchases/purchasestest"
	"gongzhi/server/auth"
	purchaseapi "gongzhi/server/purchases"
	"gongzhi/server/purchases/suppliers"
	"gongzhi/server/purchases/tenders"
	"gongzhi/server/rest"
	"gongzhi/server/servertest"
)

const near = "52110108MJ01234562"

func newMarket(t *testing.T) purchasestest.Market {
	t.Helper()
	return purchasestest.Invites(purchasestest.New(t, servertest.FiledBy("street")))
}

func get(b *purchasestest.Browser, path string) string {
	return b.Send(http.MethodGet, path, "", "").Body.String()
}

// refuses proves that a page says no, in words, with a status.
func refuses(t *testing.T, r *httptest.ResponseRecorder, status int, words string) {
	t.Helper()
	require.Equal(t, status, r.Code, r.Body.String())
	require.Contains(t, r.Body.String(), `role="alert"`)
	require.Contains(t, r.Body.String(), words)
}

func caseOffers(m purchasestest.Market, login string) purchaseapi.CaseOffers {
	m.T.Helper()
	return servertest.Read[purchaseapi.CaseOffers](m.T,
		m.As(login).Do(http.MethodGet, "/cases/"+purchasestest.Bought+"/offers", nil))
}

func TestSuppliersAreToldOfAnUnreadableTenderUntilItIsGivenUp(t *testing.T) {
	t.Parallel()
	market := newMarket(t)
	market.Exec("DELETE FROM filings")
	require.Contains(t, get(&purchasestest.Browser{M: market}, "/gys"), damage.Title)

	require.NoError(t, market.Store.GiveUpCase(t.Context(), purchasestest.Bought))
	require.NotContains(t, get(&purchasestest.Browser{M: market}, "/gys"), damage.Title)
}

// TestOfferFromPage: a supplier registers, bids, replaces and takes back until the moment; then, and only then,
// the buyer reads it.
func TestOfferFromPage(t *testing.T) {
	t.Parallel()
	market := newMarket(t)
	page := get((&purchasestest.Browser{M: market}), "/gys")
	require.Contains(t, page, "居家养老&lt;b&gt;服务&lt;/b&gt;")
	require.Contains(t, page, "2026年9月21日（周一） 24:00")
	require.NotContains(t, page, "<script")
	b, other := market.Registers(purchasestest.Sunny), market.Registers(near)
	require.Contains(t, get(b, "/gys/cg/"+purchasestest.Bought), "清单 ")
	r := b.Send(http.MethodGet, "/gys/cg/"+purchasestest.Bought+"/papers/f9", "", "")
	require.Equal(t, "磋商文件", r.Body.String())
	refuses(t, b.Send(http.MethodGet, "/gys/cg/"+purchasestest.Bought+"/papers/f2", "", ""), 404, "未找到该文件")

	require.Equal(t, http.StatusSeeOther, b.Offers("912,000", "每日送餐", "响应.txt:报价明细").Code)
	require.Equal(t, http.StatusSeeOther, b.Offers("900000.50", "每日送餐三十份", "响应.txt:新的报价明细").Code)
	page = get(b, "/gys/cg/"+purchasestest.Bought+"?done=offer")
	require.Contains(t, page, "已递交")
	require.Contains(t, page, "2026年9月21日（周一） 10:00:00")
	require.NotContains(t, page, "送餐三十份", "not even he who wrote it")
	require.NotContains(t, get(other, "/gys/cg/"+purchasestest.Bought), "已收到您的响应文件")
	require.Contains(t, get(b, "/gys"), "我的递交记录")
	require.Equal(t, http.StatusSeeOther, other.Offers("1", "服务").Code)
	require.Equal(t, http.StatusSeeOther, other.Post("/gys/cg/"+purchasestest.Bought+"/withdraw", nil).Code)
	refuses(t, other.Post("/gys/cg/"+purchasestest.Bought+"/withdraw", nil), 404, "尚未递交响应文件")

	sealed := caseOffers(market, "street")
	require.Equal(t, "sealed", sealed.State)
	require.Empty(t, sealed.Offers, "nobody is told how many there are")
	servertest.RefusedWith(t,
		market.As("street").Do(http.MethodGet, "/cases/"+purchasestest.Bought+"/offers/1/files/1", nil),
		409,
		bidding.CodeSealed,
	)
	for key, content := range market.Blobs {
		require.NotContains(t, string(content), "报价明细", key)
	}

	market.At(market.Tender.Rounds[0].Until.Add(time.Second))
	refuses(t, other.Offers("1", "服务"), 409, "已过截止时间")
	refuses(t, b.Post("/gys/cg/"+purchasestest.Bought+"/withdraw", nil), 409, "已过截止时间")
	require.Empty(t, caseOffers(market, "street").Offers, "nobody has been asked to open them")
	require.Zero(t, countPrivateReadings(market.World))
	market.Opens()
	refuses(t, other.Offers("1", "服务"), 409, "已过截止时间")
	open := caseOffers(market, "street")
	require.Equal(t, 1, countPrivateReadings(market.World))
	require.Equal(t, "open", open.State)
	require.Len(t, open.Offers, 1)
	o := open.Offers[0]
	require.Equal(t, int64(900_000_50), o.Fen)
	require.Equal(t, purchasestest.Sunny, o.Code)
	require.Equal(t, "每日送餐三十份", o.Statement)
	require.Contains(t,
		strings.NewReplacer("<span>", "", "</span>", "").Replace(get(b, "/gys/cg/"+purchasestest.Bought)),
		o.Fingerprint,
		"the receipt of the supplier",
	)
	file := "/cases/" + purchasestest.Bought + "/offers/1/files/"
	require.Equal(t, "新的报价明细", market.As("street").Do(http.MethodGet, file+"1", nil).Body.String())
	servertest.RefusedWith(t, market.As("street").Do(http.MethodGet, file+"2", nil), 404, bidding.CodeNone)
	require.Equal(t, 1, market.Number("SELECT count(*) FROM deeds WHERE what = '"+cases.ReadsOfferFiles+"'"))

	require.Len(t, open.Former, 2, "one was replaced, and one taken back")
	require.Equal(t, bidding.Waiting, o.Trust)
	require.Equal(t, purchaseapi.CaseOffers{
		State:  "none",
		Offers: []purchaseapi.OpenedOffer{},
	}, caseOffers(market, "clerk"), "he does not open offers")
	servertest.RefusedWith(t, market.As("clerk").Do(http.MethodGet, file+"1", nil), 404, bidding.CodeNone)
	require.Equal(t, open, caseOffers(market, "auditor"), "he reads all that was opened")
	parts := servertest.Read[[]cases.ArchivePart](t,
		market.As("auditor").Do(http.MethodGet, "/cases/"+purchasestest.Bought+"/archive", nil))
	i := slices.IndexFunc(parts, func(p cases.ArchivePart) bool { return p.Title == "响应文件" })
	require.GreaterOrEqual(t, i, 0, "%+v", parts)
	require.Len(t, parts[i].Papers, 3+len(open.Former),
		"the offer, its file, their list, and the fingerprints of former offers")
	require.Equal(t, "/api/v1"+file+"1?round=1", parts[i].Papers[1].Link)
	parts = servertest.Read[[]cases.ArchivePart](t,
		market.As("clerk").Do(http.MethodGet, "/cases/"+purchasestest.Bought+"/archive", nil))
	require.False(t, slices.ContainsFunc(parts, func(p cases.ArchivePart) bool { return p.Title == "响应文件" }))
	require.Equal(t, 404, market.As("street2").Do(http.MethodGet, "/cases/"+purchasestest.Bought+"/offers", nil).Code)
}

// TestOfferRefusals: what cannot be an offer is refused in words, and what was typed stays.
func TestOfferRefusals(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	b := m.Registers(purchasestest.Sunny)
	for price, words := range map[string]string{
		"0":                    "须大于 0",
		"-5":                   "请用数字填写",
		"99999999999999999999": "最多 10 亿元",
		"2000000000":           "最多 10 亿元",
		"":                     "请用数字填写",
	} {
		r := b.Offers(price, "已经写好的说明<i>")
		refuses(t, r, 422, words)
		require.Contains(t, r.Body.String(), "已经写好的说明&lt;i&gt;")
	}

	refuses(t, b.Offers("5", ""), 422, "请填写服务方案")
	refuses(t, b.Offers("5", "", "a.txt:1", "b.txt:1", "c.txt:1", "d.txt:1", "e.txt:1", "f.txt:1"), 422, "最多上传 5 个")
	refuses(t, b.Offers("5", "", "a.exe:1"), 422, "不支持该文件")
	refuses(t, b.Offers("5", "", "a.pdf:<html></html>"), 422, "另存为 PDF")
	refuses(t, b.Offers("5", "", "a.txt:"), 422, "为空")
	refuses(t, b.Offers("5", "", "a.txt:"+strings.Repeat("大", rest.MaxFile/3+40_000)), 413, "超过 20 MB，上传失败")
	require.NotContains(t, get(b, "/gys/cg/"+purchasestest.Bought), "已收到您的响应文件")

	refuses(t, b.Send(http.MethodGet, "/gys/cg/XW-CG-2026-999", "", ""), 404, "未找到该采购")
	refuses(t, b.Send(http.MethodGet, "/gys/nowhere", "", ""), 404, "未找到该页面")
	m.Tender.Rounds[0].Taking = false
	m.Touch(purchasestest.Bought)
	refuses(t, b.Offers("5", "服务"), 409, "已终止")
	m.Tender.Rounds = nil
	m.Touch(purchasestest.Bought)
	refuses(t, b.Offers("5", "服务"), 404, "未找到该采购")
}

// TestNoticeBeforeAnAccountIsUsed: whoever registers or signs in reads before what becomes of his data, and which
// version it was is kept.
func TestNoticeBeforeAnAccountIsUsed(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	page := get((&purchasestest.Browser{M: m}), "/gys/register")
	require.Contains(t, page, personal.CurrentNotice(personal.Supplier).Text)
	form := purchasestest.Registration(purchasestest.Sunny)
	_, version, _ := strings.Cut(page, `name="notice" value="`)
	form.Set("notice", version[:1])
	require.Equal(t, http.StatusSeeOther, (&purchasestest.Browser{M: m}).Post("/gys/register", form).Code)
	require.Equal(t, personal.CurrentNotice(personal.Supplier).Version, m.Number("SELECT notice FROM suppliers"))

	told := servertest.Read[personal.Notice](t, m.Client().Do(http.MethodGet, "/session/notice", nil))
	for _, c := range []struct{ says, kept int }{{0, 0}, {99, 0}, {told.Version, told.Version}, {0, told.Version}} {
		in := map[string]any{"login": "clerk", "password": servertest.Password, "notice": c.says}
		require.Equal(t, http.StatusOK, m.Client().Do(http.MethodPost, "/session", in).Code)
		require.Equal(t, c.kept, m.Number("SELECT notice FROM users WHERE id = 'clerk'"))
	}
}

// TestSupplierSessions: a supplier is no official and an official no supplier, whatever cookie they show, and nobody
// guesses passwords.
func TestSupplierSessions(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	b := m.Registers(purchasestest.Sunny)
	_, token, _ := strings.Cut(b.Cookie, "=")
	official := m.As("street")
	_, officials, _ := strings.Cut(official.Cookie, "=")
	official.Cookie = auth.PlainCookie + "=" + token
	servertest.RefusedWith(t, official.Do(http.MethodGet, "/tasks", nil), 401, "auth.signed_out")
	refuses(
		t,
		(&purchasestest.Browser{M: m, Cookie: suppliers.PlainSupplierCookie + "=" + officials}).Offers("5", "服务"),
		401,
		"尚未登录",
	)
	refuses(t, (&purchasestest.Browser{M: m}).Offers("5", "服务"), 401, "尚未登录")
	large := strings.Repeat("a", 1<<20) // files are read from those who have signed in alone
	refuses(t, (&purchasestest.Browser{M: m}).Offers("5", "服务", "a.txt:"+large), 401, "尚未登录")
	refuses(t, (&purchasestest.Browser{M: m}).Post("/gys/register", url.Values{"name": {large}}), 413, "填写的内容过长")
	r := b.Send(http.MethodPost, "/gys/cg/"+purchasestest.Bought+"/withdraw", "", "application/x-www-form-urlencoded",
		"Sec-Fetch-Site", "cross-site")
	require.Equal(t, 403, r.Code, "another site sends it")

	require.Equal(t, http.StatusSeeOther, b.Post("/gys/logout", nil).Code)
	refuses(t, b.Offers("5", "服务"), 401, "尚未登录")
	login := func(code, password string) *httptest.ResponseRecorder {
		return b.Post("/gys/login", url.Values{"code": {code}, "password": {password}})
	}
	require.Equal(t, http.StatusSeeOther, login(strings.ToLower(purchasestest.Sunny), servertest.Password).Code)
	for from, to := range map[string]string{
		"":                   "/gys",
		purchasestest.Bought: "/gys/cg/" + purchasestest.Bought,
		"//other.example/":   "/gys/cg/%2F%2Fother.example%2F",
	} {
		require.Contains(t, get((&purchasestest.Browser{M: m}), "/gys/login?cg="+url.QueryEscape(from)),
			`name="cg" value="`+from+`"`)
		r := b.Post("/gys/login", url.Values{
			"code":     {purchasestest.Sunny},
			"password": {servertest.Password},
			"cg":       {from},
		})
		require.Equal(t, to, r.Header().Get("Location"), "where he came from, and nowhere else")
	}
	refuses(t, login(near, servertest.Password), 401, "不正确")
	refuses(t, login("street", servertest.Password), 422, "18 位")
	for range 5 {
		refuses(t, login(purchasestest.Sunny, "Falsch-2026-xx"), 401, "不正确")
	}
	refuses(t, login(purchasestest.Sunny, servertest.Password), 429, "输错次数过多")
}

func TestRegisterRefusals(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	m.Registers(purchasestest.Sunny)

	for i, c := range []struct {
		field, value string
		status       int
		words        string
	}{
		{field: "code", value: purchasestest.Sunny, status: 409, words: "已注册，"},
		{field: "code", value: near[:17] + "3", status: 422, words: "校验码"},
		{field: "name", value: " ", status: 422, words: "单位名称"},
		{field: "password", value: "short", status: 422, words: "至少 12 位"},
		{field: "again", value: "another", status: 422, words: "两次输入"},
		{field: "phone", value: "没有", status: 422, words: "电话"},
		{field: "mail", value: "nobody", status: 422, words: "邮件地址"},
	} {
		form := purchasestest.Registration(near)
		form.Set(c.field, c.value)
		form.Set("contact", "<script>"+fmt.Sprint(i))
		r := (&purchasestest.Browser{M: m}).Post("/gys/register", form)
		refuses(t, r, c.status, c.words)
		require.NotContains(t, r.Body.String(), "<script>")
		require.NotContains(t, r.Body.String(), servertest.Password)
	}
}

func letters(m purchasestest.Market, login string) []tenders.SupplierLetter {
	m.T.Helper()
	return servertest.Read[[]tenders.SupplierLetter](m.T,
		m.As(login).Do(http.MethodGet, "/cases/"+purchasestest.Bought+"/letters", nil))
}

// TestLetterFromPage: a letter reaches the buyer with the moment it came, and becomes a case at once, in the
// name of its sender.
func TestLetterFromPage(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	b, other := m.Registers(purchasestest.Sunny), m.Registers(near)
	for range 2 { // sent twice
		require.Equal(t, http.StatusSeeOther, b.Writes("documents", "资格条件过高。<b>").Code)
	}
	refuses(t, b.Writes("", "资格条件过高。"), 422, "请选择")
	refuses(t, b.Writes("question", " "), 422, "请写明事项")
	refuses(t, (&purchasestest.Browser{M: m}).Writes("question", "什么时候开标？"), 401, "尚未登录")
	require.Contains(t, get(b, "/gys/cg/"+purchasestest.Bought+"?done=letter"), "资格条件过高。&lt;b&gt;")
	require.NotContains(t, get(other, "/gys/cg/"+purchasestest.Bought), "资格条件过高")
	require.Empty(t, letters(m, "clerk"))
	all := letters(m, "street")
	require.Len(t, all, 1)
	require.True(t, all[0].May)
	require.False(t, letters(m, "auditor")[0].May, "he reads, and registers nothing")
	require.Equal(t, "质疑采购文件", all[0].Title)
	require.Equal(t, 1, m.Rows("outbox WHERE source LIKE 'letter.%' AND unit = 'XW-01' AND role = 'street.office'"),
		"the buyer is told once")
	require.True(t, all[0].At.Equal(m.Now))
	require.NotEmpty(t, all[0].Case, "nobody has pressed anything")

	m.At(m.Now.AddDate(0, 0, 3))
	path := "/cases/" + purchasestest.Bought + "/letters/" + all[0].ID
	servertest.RefusedWith(t, m.As("auditor").Do(http.MethodPost, path, `{}`), 403, "letter.forbidden")
	servertest.RefusedWith(t, m.As("street").Do(http.MethodPost, "/cases/"+purchasestest.Bought+"/letters/x", `{}`),
		404, bidding.CodeNoLetter)
	servertest.Expect(t, http.StatusUnprocessableEntity, m.As("street").Do(http.MethodPost, path, `{"holds":false}`))
	first := servertest.Read[cases.FilingResult](t, m.As("street").Do(http.MethodPost, path, `{}`))
	again := servertest.Read[cases.FilingResult](t, m.As("street").Do(http.MethodPost, path, `{}`))
	require.NotEmpty(t, first.Number)
	require.Equal(t, first.Number, again.Number, "it is one case")
	var form purchases.Letter
	require.NoError(t, json.Unmarshal(m.FormOf(first.Number), &form))
	require.True(t, form.At.Equal(all[0].At))
	require.Equal(t, purchases.Letter{
		Case:     purchasestest.Bought,
		By:       all[0].Supplier,
		Code:     purchasestest.Sunny,
		Received: calendar.DateOf(m.Now),
		At:       form.At,
		About:    purchases.AboutDocuments,
		Points:   "资格条件过高。<b>",
	}, form)
	require.Equal(t, purchases.SupplierActor(purchasestest.Sunny, all[0].Supplier, "XW-01"),
		m.Commands()["letter."+all[0].ID].Actor)
	require.Equal(t, first.Number, letters(m, "street")[0].Case)

	for i := range bidding.MaxLetters - 1 {
		require.Equal(t, http.StatusSeeOther, b.Writes("question", fmt.Sprint(i)).Code)
	}
	refuses(t, b.Writes("question", "还有"), 409, "直接联系")
}
