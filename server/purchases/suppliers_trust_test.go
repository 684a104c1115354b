package purchases_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/purchases/purchasestest"
	purchaseapi "gongzhi/server/purchases"
	"gongzhi/server/purchases/suppliers"
	"gongzhi/server/servertest"
)

// sendsMail has the installation send mail, and keeps what it has sent.
func sendsMail(m purchasestest.Market) *[]notify.Parcel {
	sent := &[]notify.Parcel{}
	s := servertest.FeatureOf[*purchaseapi.Service](m.World)
	s.Suppliers.RunInBackground = func(f func()) { f() }
	s.Suppliers.Channels = []notify.Channel{notify.Mail}
	s.Suppliers.Post = func(_ context.Context, _ notify.Channel, p notify.Parcel) error {
		*sent = append(*sent, p)
		return nil
	}
	return sent
}

func renewal(code, reset, password string) url.Values {
	return url.Values{"code": {code}, "reset": {reset}, "password": {password}, "again": {password}}
}

// TestForgottenPassword: a code is sent to the address of the account, and only there; whoever asks is answered alike.
// It is good once, for a quarter of an hour, and signs everybody else out.
func TestForgottenPassword(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	sent := sendsMail(m)
	old := &purchasestest.Browser{M: m}
	form := purchasestest.Registration(purchasestest.Sunny)
	form.Set("mail", "cen@example.cn")
	require.Equal(t, http.StatusSeeOther, old.Post("/gys/register", form).Code)

	b := &purchasestest.Browser{M: m}
	asks := func(code string) *httptest.ResponseRecorder {
		return b.Post("/gys/password", url.Values{"code": {code}})
	}
	known, unknown := asks(purchasestest.Sunny), asks(near)
	require.Equal(t, http.StatusOK, known.Code)
	blank := func(r *httptest.ResponseRecorder, code string) string {
		return regexp.MustCompile(code).ReplaceAllString(r.Body.String(), "")
	}
	require.Equal(t, blank(known, purchasestest.Sunny), blank(unknown, near), "nobody learns who has an account")
	require.Len(t, *sent, 1)
	require.Equal(t, "cen@example.cn", (*sent)[0].Choice.Address)
	code := regexp.MustCompile(`[A-Z2-7]{4}-[A-Z2-7]{4}-[A-Z2-7]{4}`).FindString((*sent)[0].Text)
	require.NotEmpty(t, code)

	const fresh = "Neu-2026-xingwu"
	refuses(t, b.Post("/gys/password/new", renewal(purchasestest.Sunny, "AAAA-AAAA-AAAA", fresh)), 401, "不正确")
	refuses(t, b.Post("/gys/password/new", renewal(near, code, fresh)), 401, "不正确")
	refuses(t, b.Post("/gys/password/new", renewal(purchasestest.Sunny, code, "short")), 422, "至少 12 位")
	require.Equal(t, http.StatusSeeOther, b.Post("/gys/password/new", renewal(purchasestest.Sunny, code, fresh)).Code)
	require.Contains(t, get(b, "/gys/unit"), purchasestest.Sunny, "he is signed in")
	require.NotContains(t, get(old, "/gys"), "我的递交记录", "with the old password nobody is")
	refuses(t, b.Post("/gys/password/new", renewal(purchasestest.Sunny, code, fresh)), 401, "不正确")
	refuses(t, old.Post("/gys/login", url.Values{
		"code":     {purchasestest.Sunny},
		"password": {servertest.Password},
	}), 401, "不正确")

	asks(purchasestest.Sunny)
	code = regexp.MustCompile(`[A-Z2-7]{4}-[A-Z2-7]{4}-[A-Z2-7]{4}`).FindString((*sent)[1].Text)
	unlock := m.Lock()
	m.Now = m.Now.Add(suppliers.SentCodeLifetime)
	unlock()
	refuses(t, b.Post("/gys/password/new", renewal(purchasestest.Sunny, code, fresh)), 401, "过期")
	for range 5 {
		asks(purchasestest.Sunny)
	}
	require.Len(t, *sent, 2+suppliers.MaxSentCodes, "nobody floods a mailbox")
}

// TestMandateFromPage: an offer needs a mandate, which the buyer reviews after the opening. A rejection bars
// later rounds only.
func TestMandateFromPage(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	b := &purchasestest.Browser{M: m}
	require.Equal(t, http.StatusSeeOther, b.Post("/gys/register", purchasestest.Registration(purchasestest.Sunny)).Code)
	refuses(t, b.Offers("5", "服务"), 403, "授权委托书")
	require.Contains(t, get(b, "/gys/unit"), "暂无法递交响应文件")
	refuses(t, b.Sends("/gys/unit", nil), 422, "请上传一份")
	require.Equal(t, http.StatusSeeOther, b.Writes("question", "什么时候开标？").Code, "he may ask all the same")
	r := b.Sends("/gys/unit", map[string]string{"cg": purchasestest.Bought}, "授权.txt:委托")
	require.Equal(t, "/gys/cg/"+purchasestest.Bought, r.Header().Get("Location"))
	require.Equal(t, http.StatusSeeOther, b.Offers("5", "服务").Code)
	m.Opens()

	who := servertest.Read[[]suppliers.KnownSupplier](t, m.As("street").Do(http.MethodGet, "/suppliers", nil))[0]
	require.Equal(t, bidding.Waiting, who.Trust)
	path := "/suppliers/" + who.ID + "/mandates/" + who.Mandate.ID
	require.Equal(t, "委托", m.As("street").Do(http.MethodGet, path, nil).Body.String())
	servertest.RefusedWith(t, m.As("street").Do(http.MethodPost, path, `{"confirmed":false}`), 422, bidding.CodeMandate)
	require.Equal(t,
		bidding.Distrust,
		servertest.Read[suppliers.KnownSupplier](t,
			m.As("street").Do(http.MethodPost, path, `{"confirmed":false,"why":"公章不清楚"}`)).Trust,
	)
	require.Equal(t, bidding.Distrust, caseOffers(m, "street").Offers[0].Trust)
	reopens(m, m.App.Clock.Now().Add(-time.Second))
	require.Equal(t, http.StatusSeeOther, b.Offers("4", "服务").Code, "the round began before the rejection")
	reopens(m, m.App.Clock.Now().Add(time.Second))
	refuses(t, b.Offers("4", "服务"), 403, "未通过核实")
	require.Contains(t, get(b, "/gys/cg/"+purchasestest.Bought), "公章不清楚")

	refuses(t, b.Sends("/gys/unit", nil, "授权.txt:委托"), 409, "该文件与未通过核实的文件相同")
	require.Equal(t, http.StatusSeeOther, b.Sends("/gys/unit", nil, "授权.txt:清楚的委托").Code)
	require.Equal(t, http.StatusSeeOther, b.Offers("4", "服务").Code)
	m.Tender.Rounds[2].Opened, m.Tender.Rounds[2].Taking = true, false
	m.Touch(purchasestest.Bought)
	servertest.RefusedWith(t, m.As("street").Do(http.MethodPost, path, `{"confirmed":true}`), 409, bidding.CodeMandate)
}

// TestEarlierRounds: what was handed in and written before a purchase began anew stays to be read, by the supplier
// and by the buyer.
func TestEarlierRounds(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	b := m.Registers(purchasestest.Sunny)
	m.Tender.Rounds[0].From = m.Now.Add(-time.Hour)
	require.Equal(t, http.StatusSeeOther, b.Offers("5", "服务").Code)
	require.Equal(t, http.StatusSeeOther, b.Offers("4", "服务", "响应.txt:明细").Code)
	require.Equal(t, http.StatusSeeOther, b.Writes("question", "第一次的问题").Code)

	m.Opens()
	next := m.Tender.Rounds[0].Until.AddDate(0, 0, 7)
	m.Tender.Rounds = append(m.Tender.Rounds, purchases.TenderRound{
		From:   next,
		Until:  next.AddDate(0, 0, 20),
		Taking: true,
	})

	m.Touch(purchasestest.Bought)
	m.At(next.Add(time.Hour))
	require.NotContains(t, get(b, "/gys/cg/"+purchasestest.Bought), "第一次的问题")
	page := get(b, "/gys/cg/"+purchasestest.Bought+"/rounds")
	for _, words := range []string{"第 2 次征集", "第 1 次征集", "被新文件替换", "第一次的问题"} {
		require.Contains(t, page, words)
	}

	require.Equal(t, "sealed", caseOffers(m, "street").State)
	first := servertest.Read[purchaseapi.CaseOffers](t,
		m.As("street").Do(http.MethodGet, "/cases/"+purchasestest.Bought+"/offers?round=1", nil))
	require.Equal(t, [3]int{1, 2, 1}, [3]int{first.Round, first.Rounds, len(first.Offers)})
	require.Equal(t,
		"明细",
		m.As("street").Do(http.MethodGet,
			"/cases/"+purchasestest.Bought+"/offers/1/files/1?round=1", nil).Body.String(),
	)
	require.Equal(t, 1, letters(m, "street")[0].Round)
	require.Equal(t,
		"none",
		servertest.Read[purchaseapi.CaseOffers](t,
			m.As("street").Do(http.MethodGet, "/cases/"+purchasestest.Bought+"/offers?round=3", nil)).State,
	)
}
