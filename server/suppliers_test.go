package server

import (
	"bytes"
	"encoding/json"
	"fmt"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/bidding"
	"gongzhi/internal/personal"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

const (
	bought = "XW-ZR-2026-014" // the case of the world, as a purchase
	sunny  = "91350100M000100Y43"
	near   = "52110108MJ01234562"
)

// inviting is the intake of a procedure for which suppliers hand in offers.
type inviting struct {
	intake
	tender *procedure.Tender
}

func (i inviting) Tender([]byte, []procedure.Event) (procedure.Tender, error) { return *i.tender, nil }

// Registration implements procedure.Correspondent: every letter becomes a case of the world's kind.
func (inviting) Registration(l procedure.Letter) (procedure.Kind, json.RawMessage, error) {
	raw, err := json.Marshal(l)
	return "admission", raw, err
}

// market is a world with a purchase that takes offers until the next midnight.
type market struct {
	*world
	tender *procedure.Tender
}

func newMarket(t *testing.T) market {
	t.Helper()
	return newWorld(t).invites()
}

// invites makes a purchase of the case of the world.
func (w *world) invites() market {
	tender := &procedure.Tender{Title: "居家养老<b>服务</b>", Need: "送餐", Channel: "竞争性磋商", Budget: 960_000_00,
		Rounds: []procedure.TenderRound{{Until: calendar.Date{Year: 2026, Month: 9, Day: 22}.Start(), Taking: true, Papers: []string{"f9"}}}}
	w.s.Intakes["admission"] = inviting{tender: tender}
	w.kind.Also = []procedure.Role{procedure.StreetOffice}
	m := market{w, tender}
	kase := m.cases[bought]
	kase.Unit, kase.UnitName = "XW-01", "梧桐里街道办事处"
	m.cases[bought], m.paths[bought] = kase, "/YT/XW/XW-01/"
	m.uploaded(attachment("f9", "street"))
	m.blobs["sha"] = []byte("磋商文件")
	return m
}

// opens lets the moment come, and the workflow ask for the opening.
func (m market) opens() {
	m.at(m.tender.Rounds[0].Until)
	m.tender.Rounds[0].Opened, m.tender.Rounds[0].Taking = true, false
	m.happens()
}

// happens lets the record of the purchase grow.
func (m market) happens() {
	defer m.lock()()
	kase := m.cases[bought]
	kase.Seq++
	m.cases[bought] = kase
}

func (m market) at(moment time.Time) {
	defer m.lock()()
	m.clock = procedure.Clock{Since: m.now, At: moment, Speed: 1}
}

// browser is a supplier's.
type browser struct {
	m      market
	cookie string
}

func (b *browser) send(method, path string, body string, kind string, heads ...string) *httptest.ResponseRecorder {
	b.m.t.Helper()
	r := httptest.NewRequestWithContext(b.m.t.Context(), method, path, strings.NewReader(body))
	r.RemoteAddr = "127.0.0.1:4000"
	if kind != "" {
		r.Header.Set("Content-Type", kind)
	}
	if b.cookie != "" {
		r.Header.Set("Cookie", b.cookie)
	}
	for i := 0; i+1 < len(heads); i += 2 {
		r.Header.Set(heads[i], heads[i+1])
	}
	rec := httptest.NewRecorder()
	b.m.s.Handler().ServeHTTP(rec, r)
	for _, k := range rec.Result().Cookies() {
		b.cookie = k.Name + "=" + k.Value
	}
	return rec
}

func (b *browser) get(path string) string { return b.send(http.MethodGet, path, "", "").Body.String() }

func (b *browser) post(path string, form url.Values) *httptest.ResponseRecorder {
	return b.send(http.MethodPost, path, form.Encode(), "application/x-www-form-urlencoded")
}

// offers hands in an offer with files, by name.
func (b *browser) offers(price, statement string, files ...string) *httptest.ResponseRecorder {
	b.m.t.Helper()
	return b.sends("/gys/cg/"+bought+"/offer", map[string]string{"price": price, "statement": statement}, files...)
}

// sends sends a form with files.
func (b *browser) sends(path string, fields map[string]string, files ...string) *httptest.ResponseRecorder {
	b.m.t.Helper()
	var body bytes.Buffer
	w := multipart.NewWriter(&body)
	for name, value := range fields {
		require.NoError(b.m.t, w.WriteField(name, value))
	}
	for _, f := range files {
		name, content, _ := strings.Cut(f, ":")
		part, err := w.CreateFormFile("files", name)
		require.NoError(b.m.t, err)
		_, err = part.Write([]byte(content))
		require.NoError(b.m.t, err)
	}
	require.NoError(b.m.t, w.Close())
	return b.send(http.MethodPost, path, body.String(), w.FormDataContentType())
}

func registration(code string) url.Values {
	return url.Values{"code": {code}, "name": {"示例-供应商" + code[:2]}, "contact": {"示例-岑联"}, "phone": {"010-5550100"}, "password": {testPassword}, "again": {testPassword}}
}

// registers is a supplier who has shown his mandate.
func (m market) registers(code string) *browser {
	m.t.Helper()
	b := &browser{m: m}
	r := b.post("/gys/register", registration(code))
	require.Equal(m.t, http.StatusSeeOther, r.Code, r.Body.String())
	require.Equal(m.t, http.StatusSeeOther, b.sends("/gys/unit", map[string]string{"cg": bought}, "授权.txt:委托"+code).Code)
	return b
}

// refuses proves that a page says no, in words, with a status.
func refuses(t *testing.T, r *httptest.ResponseRecorder, status int, words string) {
	t.Helper()
	require.Equal(t, status, r.Code, r.Body.String())
	require.Contains(t, r.Body.String(), `role="alert"`)
	require.Contains(t, r.Body.String(), words)
}

func (m market) caseOffers(login string) CaseOffers {
	m.t.Helper()
	return read[CaseOffers](m.t, m.as(login).do(http.MethodGet, "/cases/"+bought+"/offers", nil))
}

// TestOfferFromPage: a supplier registers, bids, replaces and takes back until the moment; then, and only then, the buyer reads it.
func TestOfferFromPage(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	page := (&browser{m: m}).get("/gys")
	require.Contains(t, page, "居家养老&lt;b&gt;服务&lt;/b&gt;")
	require.Contains(t, page, "2026年9月21日（周一） 24:00")
	require.NotContains(t, page, "<script")
	b, other := m.registers(sunny), m.registers(near)
	require.Contains(t, b.get("/gys/cg/"+bought), "清单 ")
	r := b.send(http.MethodGet, "/gys/cg/"+bought+"/papers/f9", "", "")
	require.Equal(t, "磋商文件", r.Body.String())
	refuses(t, b.send(http.MethodGet, "/gys/cg/"+bought+"/papers/f2", "", ""), 404, "没有这个文件")

	require.Equal(t, http.StatusSeeOther, b.offers("912,000", "每日送餐", "响应.txt:报价明细").Code)
	require.Equal(t, http.StatusSeeOther, b.offers("900000.50", "每日送餐三十份", "响应.txt:新的报价明细").Code)
	page = b.get("/gys/cg/" + bought + "?done=offer")
	require.Contains(t, page, "已经递交")
	require.Contains(t, page, "2026年9月21日（周一） 10:00:00")
	require.NotContains(t, page, "送餐三十份", "not even he who wrote it")
	require.NotContains(t, other.get("/gys/cg/"+bought), "已经收到您的响应文件")
	require.Contains(t, b.get("/gys"), "我递交的")
	require.Equal(t, http.StatusSeeOther, other.offers("1", "服务").Code)
	require.Equal(t, http.StatusSeeOther, other.post("/gys/cg/"+bought+"/withdraw", nil).Code)
	refuses(t, other.post("/gys/cg/"+bought+"/withdraw", nil), 404, "没有递交过")

	sealed := m.caseOffers("street")
	require.Equal(t, "sealed", sealed.State)
	require.Empty(t, sealed.Offers, "nobody is told how many there are")
	refusedWith(t, m.as("street").do(http.MethodGet, "/cases/"+bought+"/offers/1/files/1", nil), 409, bidding.CodeSealed)
	for key, content := range m.blobs {
		require.NotContains(t, string(content), "报价明细", key)
	}

	m.at(m.tender.Rounds[0].Until.Add(time.Second))
	refuses(t, other.offers("1", "服务"), 409, "已经过了截止时间")
	refuses(t, b.post("/gys/cg/"+bought+"/withdraw", nil), 409, "已经过了截止时间")
	require.Empty(t, m.caseOffers("street").Offers, "nobody has been asked to open them")
	m.opens()
	refuses(t, other.offers("1", "服务"), 409, "已经过了截止时间")
	open := m.caseOffers("street")
	require.Equal(t, "open", open.State)
	require.Len(t, open.Offers, 1)
	o := open.Offers[0]
	require.Equal(t, int64(900_000_50), o.Fen)
	require.Equal(t, sunny, o.Code)
	require.Equal(t, "每日送餐三十份", o.Statement)
	require.Contains(t, strings.NewReplacer("<span>", "", "</span>", "").Replace(b.get("/gys/cg/"+bought)), o.Print, "the receipt of the supplier")
	file := "/cases/" + bought + "/offers/1/files/"
	require.Equal(t, "新的报价明细", m.as("street").do(http.MethodGet, file+"1", nil).Body.String())
	refusedWith(t, m.as("street").do(http.MethodGet, file+"2", nil), 404, bidding.CodeNone)

	require.Len(t, open.Former, 2, "one was replaced, and one taken back")
	require.Equal(t, bidding.Waiting, o.Trust)
	require.Equal(t, CaseOffers{State: "none", Offers: []OpenedOffer{}}, m.caseOffers("clerk"), "he does not open offers")
	refusedWith(t, m.as("clerk").do(http.MethodGet, file+"1", nil), 404, bidding.CodeNone)
	require.Equal(t, open, m.caseOffers("auditor"), "he reads all that was opened")
	parts := read[[]ArchivePart](t, m.as("auditor").do(http.MethodGet, "/cases/"+bought+"/archive", nil))
	i := slices.IndexFunc(parts, func(p ArchivePart) bool { return p.Title == "响应文件" })
	require.GreaterOrEqual(t, i, 0, "%+v", parts)
	require.Len(t, parts[i].Papers, 2, "what he offers, and his file")
	require.Equal(t, "/api/v1"+file+"1?round=1", parts[i].Papers[1].Link)
	parts = read[[]ArchivePart](t, m.as("clerk").do(http.MethodGet, "/cases/"+bought+"/archive", nil))
	require.False(t, slices.ContainsFunc(parts, func(p ArchivePart) bool { return p.Title == "响应文件" }))
	require.Equal(t, 404, m.as("street2").do(http.MethodGet, "/cases/"+bought+"/offers", nil).Code)
}

// TestOfferRefusals: what cannot be an offer is refused in words, and what was typed stays.
func TestOfferRefusals(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	b := m.registers(sunny)
	for price, words := range map[string]string{"0": "须大于 0", "-5": "请用数字填写", "99999999999999999999": "最多 10 亿元", "2000000000": "最多 10 亿元", "": "请用数字填写"} {
		r := b.offers(price, "已经写好的说明<i>")
		refuses(t, r, 422, words)
		require.Contains(t, r.Body.String(), "已经写好的说明&lt;i&gt;")
	}
	refuses(t, b.offers("5", ""), 422, "请写明怎样提供服务")
	refuses(t, b.offers("5", "", "a.txt:1", "b.txt:1", "c.txt:1", "d.txt:1", "e.txt:1", "f.txt:1"), 422, "最多上传 5 个")
	refuses(t, b.offers("5", "", "a.exe:1"), 422, "不接受这种文件")
	refuses(t, b.offers("5", "", "a.pdf:1"), 422, "扩展名不符")
	refuses(t, b.offers("5", "", "a.txt:"), 422, "是空的")
	refuses(t, b.offers("5", "", "a.txt:"+strings.Repeat("大", rest.MaxFile/3+40_000)), 413, "20 MiB")
	require.NotContains(t, b.get("/gys/cg/"+bought), "已经收到您的响应文件")
	refuses(t, b.send(http.MethodGet, "/gys/cg/XW-CG-2026-999", "", ""), 404, "没有这个采购")
	refuses(t, b.send(http.MethodGet, "/gys/nowhere", "", ""), 404, "没有这个页面")
	m.tender.Rounds[0].Taking = false
	m.happens()
	refuses(t, b.offers("5", "服务"), 409, "已经终止")
	m.tender.Rounds = nil
	m.happens()
	refuses(t, b.offers("5", "服务"), 404, "没有这个采购")
}

// TestNoticeBeforeAnAccountIsUsed: whoever registers or signs in reads before what becomes of his data, and which version it was is kept.
func TestNoticeBeforeAnAccountIsUsed(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	page := (&browser{m: m}).get("/gys/register")
	require.Contains(t, page, personal.Newest(personal.Supplier).Text)
	form := registration(sunny)
	_, version, _ := strings.Cut(page, `name="notice" value="`)
	form.Set("notice", version[:1])
	require.Equal(t, http.StatusSeeOther, (&browser{m: m}).post("/gys/register", form).Code)
	require.Equal(t, personal.Newest(personal.Supplier).Version, m.number("SELECT notice FROM suppliers"))

	told := read[personal.Notice](t, m.client().do(http.MethodGet, "/session/notice", nil))
	for _, c := range []struct{ says, kept int }{{0, 0}, {99, 0}, {told.Version, told.Version}, {0, told.Version}} {
		in := map[string]any{"login": "clerk", "password": testPassword, "notice": c.says}
		require.Equal(t, http.StatusOK, m.client().do(http.MethodPost, "/session", in).Code)
		require.Equal(t, c.kept, m.number("SELECT notice FROM users WHERE id = 'clerk'"))
	}
}

// TestSupplierSessions: a supplier is no official and an official no supplier, whatever cookie they show, and nobody guesses passwords.
func TestSupplierSessions(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	b := m.registers(sunny)
	_, token, _ := strings.Cut(b.cookie, "=")
	official := m.as("street")
	_, officials, _ := strings.Cut(official.cookie, "=")
	official.cookie = plainCookie + "=" + token
	refusedWith(t, official.do(http.MethodGet, "/tasks", nil), 401, "auth.signed_out")
	refuses(t, (&browser{m: m, cookie: plainSupplier + "=" + officials}).offers("5", "服务"), 401, "还没有登录")
	refuses(t, (&browser{m: m}).offers("5", "服务"), 401, "还没有登录")
	large := strings.Repeat("a", 1<<20) // files are read from those who have signed in alone
	refuses(t, (&browser{m: m}).offers("5", "服务", "a.txt:"+large), 401, "还没有登录")
	refuses(t, (&browser{m: m}).post("/gys/register", url.Values{"name": {large}}), 413, "填写的内容过长")
	r := b.send(http.MethodPost, "/gys/cg/"+bought+"/withdraw", "", "application/x-www-form-urlencoded", "Sec-Fetch-Site", "cross-site")
	require.Equal(t, 403, r.Code, "another site sends it")

	require.Equal(t, http.StatusSeeOther, b.post("/gys/logout", nil).Code)
	refuses(t, b.offers("5", "服务"), 401, "还没有登录")
	login := func(code, password string) *httptest.ResponseRecorder {
		return b.post("/gys/login", url.Values{"code": {code}, "password": {password}})
	}
	require.Equal(t, http.StatusSeeOther, login(strings.ToLower(sunny), testPassword).Code)
	for from, to := range map[string]string{"": "/gys", bought: "/gys/cg/" + bought, "//other.example/": "/gys/cg/%2F%2Fother.example%2F"} {
		require.Contains(t, (&browser{m: m}).get("/gys/login?cg="+url.QueryEscape(from)), `name="cg" value="`+from+`"`)
		r := b.post("/gys/login", url.Values{"code": {sunny}, "password": {testPassword}, "cg": {from}})
		require.Equal(t, to, r.Header().Get("Location"), "where he came from, and nowhere else")
	}
	refuses(t, login(near, testPassword), 401, "不正确")
	refuses(t, login("street", testPassword), 422, "18 位")
	for range 5 {
		refuses(t, login(sunny, "Falsch-2026-xx"), 401, "不正确")
	}
	refuses(t, login(sunny, testPassword), 429, "输错次数过多")
}

func TestRegisterRefusals(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	m.registers(sunny)
	for i, c := range []struct {
		field, value string
		status       int
		words        string
	}{
		{"code", sunny, 409, "已经注册过"}, {"code", near[:17] + "3", 422, "校验码"}, {"name", " ", 422, "单位名称"},
		{"password", "short", 422, "至少 12 位"}, {"again", "another", 422, "两次输入"}, {"phone", "没有", 422, "电话"}, {"mail", "nobody", 422, "邮件地址"},
	} {
		form := registration(near)
		form.Set(c.field, c.value)
		form.Set("contact", "<script>"+fmt.Sprint(i))
		r := (&browser{m: m}).post("/gys/register", form)
		refuses(t, r, c.status, c.words)
		require.NotContains(t, r.Body.String(), "<script>")
		require.NotContains(t, r.Body.String(), testPassword)
	}
}

// writes sends a letter about the purchase.
func (b *browser) writes(about, points string) *httptest.ResponseRecorder {
	return b.post("/gys/cg/"+bought+"/letter", url.Values{"about": {about}, "points": {points}})
}

func (m market) letters(login string) []SupplierLetter {
	m.t.Helper()
	return read[[]SupplierLetter](m.t, m.as(login).do(http.MethodGet, "/cases/"+bought+"/letters", nil))
}

// TestLetterFromPage: a letter reaches the buyer with the moment it came, and becomes a case at once, in the name of its sender.
func TestLetterFromPage(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	b, other := m.registers(sunny), m.registers(near)
	for range 2 { // sent twice
		require.Equal(t, http.StatusSeeOther, b.writes("documents", "资格条件过高。<b>").Code)
	}
	refuses(t, b.writes("", "资格条件过高。"), 422, "请选择")
	refuses(t, b.writes("question", " "), 422, "请写明事项")
	refuses(t, (&browser{m: m}).writes("question", "什么时候开标？"), 401, "还没有登录")
	require.Contains(t, b.get("/gys/cg/"+bought+"?done=letter"), "资格条件过高。&lt;b&gt;")
	require.NotContains(t, other.get("/gys/cg/"+bought), "资格条件过高")
	require.Empty(t, m.letters("clerk"))
	all := m.letters("street")
	require.Len(t, all, 1)
	require.True(t, all[0].May)
	require.False(t, m.letters("auditor")[0].May, "he reads, and registers nothing")
	require.Equal(t, "质疑采购文件", all[0].Title)
	require.Equal(t, 1, m.rows("outbox WHERE source LIKE 'letter.%' AND unit = 'XW-01' AND role = 'street.office'"), "the buyer is told once")
	require.True(t, all[0].At.Equal(m.now))
	require.NotEmpty(t, all[0].Case, "nobody has pressed anything")

	m.at(m.now.AddDate(0, 0, 3))
	path := "/cases/" + bought + "/letters/" + all[0].ID
	refusedWith(t, m.as("auditor").do(http.MethodPost, path, `{}`), 403, "letter.forbidden")
	refusedWith(t, m.as("street").do(http.MethodPost, "/cases/"+bought+"/letters/x", `{}`), 404, bidding.CodeNoLetter)
	first := read[FilingResult](t, m.as("street").do(http.MethodPost, path, `{"holds":true}`))
	again := read[FilingResult](t, m.as("street").do(http.MethodPost, path, `{}`))
	require.NotEmpty(t, first.Number)
	require.Equal(t, first.Number, again.Number, "it is one case")
	var form procedure.Letter
	require.NoError(t, json.Unmarshal(m.form, &form))
	require.Equal(t, procedure.Letter{Case: bought, By: all[0].Supplier, Code: sunny, Received: calendar.DateOf(m.now), About: procedure.AboutDocuments, Points: "资格条件过高。<b>"}, form)
	require.Equal(t, procedure.SupplierActor(sunny, all[0].Supplier, "XW-01"), m.commands["letter."+all[0].ID].Actor)
	require.Equal(t, first.Number, m.letters("street")[0].Case)

	for i := range bidding.MostLetters - 1 {
		require.Equal(t, http.StatusSeeOther, b.writes("question", fmt.Sprint(i)).Code)
	}
	refuses(t, b.writes("question", "还有"), 409, "直接联系")
}

func offerSamples() map[string]sample {
	path := "/cases/" + bought + "/offers"
	return map[string]sample{
		"caseArchive": {path: "/cases/" + bought + "/archive", by: "clerk"},
		"caseLetters": {path: "/cases/" + bought + "/letters", by: "clerk"},
		"registerLetter": {path: "/cases/" + bought + "/letters/LETTER", by: "street", body: `{"holds":true}`, status: 201, prepare: func(w *world) {
			m := w.invites()
			require.Equal(w.t, http.StatusSeeOther, m.registers(sunny).writes("steps", "评审有误").Code)
			w.exec("UPDATE supplier_letters SET id = 'LETTER'")
		}},
		"suppliers":     {path: "/suppliers", by: "street"},
		"judgeMandate":  {path: "/suppliers/SUPPLIER/mandates/MANDATE", by: "street", body: `{"confirmed":true}`, prepare: proven},
		"mandateFile":   {path: "/suppliers/SUPPLIER/mandates/MANDATE", by: "street", prepare: proven},
		"giveResetCode": {path: "/suppliers/SUPPLIER/reset", by: "street", prepare: proven},
		"caseOffers":    {path: path, by: "clerk"},
		"offerFile": {path: path + "/1/files/1", by: "street", prepare: func(w *world) {
			m := w.invites()
			require.Equal(w.t, http.StatusSeeOther, m.registers(sunny).offers("5", "", "响应.txt:明细").Code)
			m.opens()
		}},
	}
}

// proven is a world with a supplier whose mandate waits, under names that a path can say.
func proven(w *world) {
	m := bidding.Mandate{ID: "MANDATE", Supplier: "SUPPLIER", Name: "授权.txt", Type: "text/plain", Size: 6, SHA256: "mandate", At: w.now}
	who := bidding.Supplier{ID: "SUPPLIER", Code: "SUPPLIER", Name: "示例-暖阳", Contact: "示例-岑联", Phone: "13800000000", At: w.now}
	require.NoError(w.t, w.Store.AddSupplier(w.t.Context(), who, "hash"))
	require.NoError(w.t, w.Store.AddMandate(w.t.Context(), m))
	w.blobs["mandate"] = []byte("委托")
}
