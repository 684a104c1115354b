package purchases_test

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/purchases/purchasestest"
	"gongzhi/server/purchases/suppliers"
	"gongzhi/server/servertest"
)

const newPassword = "Neu-2026-xingwu"

// reopens starts another round of the purchase.
func reopens(m purchasestest.Market, from time.Time) {
	m.Tender.Rounds = append(m.Tender.Rounds, purchases.TenderRound{
		From:   from,
		Until:  from.AddDate(0, 0, 20),
		Taking: true,
	})
	m.Touch(purchasestest.Bought)
}

func listSuppliers(m purchasestest.Market, login string) []suppliers.KnownSupplier {
	m.T.Helper()
	return servertest.Read[[]suppliers.KnownSupplier](m.T, m.As(login).Do(http.MethodGet, "/suppliers", nil))
}

func asksReset(m purchasestest.Market, login, code string) suppliers.ResetCode {
	m.T.Helper()
	return servertest.Read[suppliers.ResetCode](m.T,
		m.As(login).Do(http.MethodPost, "/supplier-resets", map[string]string{"code": code}))
}

func confirms(m purchasestest.Market, login string, asked suppliers.ResetCode) *httptest.ResponseRecorder {
	return m.As(login).Do(http.MethodPost, "/supplier-resets/"+asked.ID, `{"confirmed":true}`)
}

// appoints gives an existing user another post.
func appoints(m purchasestest.Market, login, unit string, role procedure.Role) {
	m.Exec("UPDATE posts SET unit = '" + unit + "', role = '" + string(role) + "' WHERE id = 'p-" + login + "'")
}

func TestResetNeedsASecondPerson(t *testing.T) {
	t.Parallel()
	market := newMarket(t)
	appoints(market, "member", "XW-01", procedure.StreetHead)
	appoints(market, "colleague", "XW-02", procedure.StreetHead)
	sent := sendsMail(market)
	firm := market.Registers(purchasestest.Sunny)
	mailed := &purchasestest.Browser{M: market}
	form := purchasestest.Registration(near)
	form.Set("mail", "cen@example.cn")
	require.Equal(t, http.StatusSeeOther, mailed.Post("/gys/register", form).Code)
	require.Equal(t, http.StatusOK, confirms(market, "inspector", asksReset(market, "street", near)).Code)
	sendQueued(market)
	require.Len(t, *sent, 2, "the supplier is told of the request and of the confirmation")
	require.Contains(t, (*sent)[0].Text+(*sent)[1].Text, "示例-周六申请、示例-郭三复核")

	require.Equal(t, http.StatusSeeOther, firm.Writes("question", "几点开标？").Code)
	require.Equal(t, http.StatusSeeOther, firm.Offers("876543", "服务").Code)
	market.After(time.Minute)
	path := "/suppliers/" + listSuppliers(market, "street")[0].ID + "/reset"
	servertest.RefusedWith(t, market.As("street2").Do(http.MethodPost, path, nil), 404, bidding.CodeSupplier)
	servertest.RefusedWith(t, confirms(market, "inspector", asksReset(market, "street2", purchasestest.Sunny)), 409,
		bidding.CodeArea)

	asked := servertest.Read[suppliers.ResetCode](t, market.As("street").Do(http.MethodPost, path, nil))
	holder := &purchasestest.Browser{M: market}
	renews := func() *httptest.ResponseRecorder {
		return holder.Post("/gys/password/new", renewal(purchasestest.Sunny, asked.Code, newPassword))
	}
	refuses(t, renews(), 401, "尚未通过复核")
	require.Contains(t, get(firm, "/gys/unit"), "待复核")
	require.Equal(t, http.StatusForbidden, confirms(market, "street", asked).Code)
	servertest.RefusedWith(t, confirms(market, "colleague", asked), 404, bidding.CodeNoRecovery)
	require.Equal(t, http.StatusOK, confirms(market, "member", asked).Code)
	refuses(t, firm.Offers("1", "服务"), 401, "尚未登录")
	refuses(t, firm.Post("/gys/login", url.Values{
		"code":     {purchasestest.Sunny},
		"password": {servertest.Password},
	}), 401, "不正确")
	require.Equal(t, http.StatusSeeOther, renews().Code)
	refuses(t, renews(), 401, "不正确")

	require.Equal(t, http.StatusSeeOther, holder.Offers("959999", "服务").Code)
	require.Equal(t, http.StatusSeeOther, holder.Post("/gys/cg/"+purchasestest.Bought+"/withdraw", nil).Code)
	require.Contains(t, get(holder, "/gys"), "查看记录")
	require.Contains(t, get(holder, "/gys/unit"), "替换原文件")
	require.Empty(t, caseOffers(market, "auditor").Resets, "not before the opening")
	market.Opens()
	opened := caseOffers(market, "auditor")
	require.Len(t, opened.Resets, 2, "also of the supplier that never made an offer")
	require.Equal(t, purchasestest.Sunny, opened.Resets[1].Code)
	require.Len(t, opened.Resets[1].Since, 2, "replaced, then withdrawn")
	require.Equal(t, []bool{false, true}, []bool{opened.Former[0].AfterReset, opened.Former[1].AfterReset})
	require.Contains(t,
		market.As("auditor").Do(http.MethodGet, "/cases/"+purchasestest.Bought+"/archive", nil).Body.String(), "密码重设记录")
}

func TestNobodyConfirmsTheirOwnReset(t *testing.T) {
	t.Parallel()
	for unit, role := range map[string]procedure.Role{"XW-01": procedure.StreetHead, "XW": procedure.Supervision} {
		m := newMarket(t)
		post := servertest.Post("street", unit, role)
		m.Exec("UPDATE posts SET user_id = 'street', unit = '" + post.Unit + "', role = '" + string(post.Role) +
			"' WHERE id = 'p-member'")
		require.Equal(t, http.StatusSeeOther, m.Registers(purchasestest.Sunny).Writes("question", "几点开标？").Code)
		asked := asksReset(m, "street", purchasestest.Sunny)
		servertest.RefusedWith(t, confirms(m, "street", asked), 403, bidding.CodeSecond)
		require.Equal(t, http.StatusOK, confirms(m, "operator", asked).Code)
	}
}

// TestResetOfANewcomer: a supplier with whom nobody deals yet gets help where it bids, from the district.
func TestResetOfANewcomer(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	appoints(m, "member", "XW-01", procedure.StreetHead)
	appoints(m, "stranger", "HC", procedure.StreetOffice)
	appoints(m, "colleague", "HC", procedure.Supervision)
	require.Equal(t, http.StatusSeeOther, m.Registers(purchasestest.Sunny).Offers("5", "服务").Code)
	servertest.RefusedWith(t, confirms(m, "colleague", asksReset(m, "stranger", purchasestest.Sunny)), 409,
		bidding.CodeArea)

	superseded := asksReset(m, "street", purchasestest.Sunny)
	asked := asksReset(m, "street", purchasestest.Sunny)
	nobody := asksReset(m, "street", near)
	for _, login := range []string{"street", "member"} {
		list := servertest.Read[[]suppliers.SupplierReset](t, m.As(login).Do(http.MethodGet, "/supplier-resets", nil))
		require.Len(t, list, 3)
		for _, r := range list {
			require.Empty(t, r.Name, "the street does not learn who has an account")
		}
	}
	servertest.RefusedWith(t, confirms(m, "member", asked), 403, bidding.CodeSecond)
	servertest.RefusedWith(t, confirms(m, "colleague", asked), 404, bidding.CodeNoRecovery)
	servertest.RefusedWith(t, confirms(m, "inspector", nobody), 409, bidding.CodeArea)
	servertest.RefusedWith(t, confirms(m, "inspector", superseded), 409, bidding.CodeRecovery)
	require.Equal(t, http.StatusOK, confirms(m, "inspector", asked).Code)
	require.Equal(t,
		http.StatusSeeOther,
		(&purchasestest.Browser{M: m}).Post("/gys/password/new",
			renewal(purchasestest.Sunny, asked.Code, newPassword)).Code,
	)
}

// TestBuyerLearnsNoBidder: what the buyer reads is the same before and after suppliers register, show mandates and bid.
func TestBuyerLearnsNoBidder(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	known := m.Registers(purchasestest.Sunny)
	require.Equal(t, http.StatusSeeOther, known.Offers("5", "服务").Code)
	m.Opens()
	who := listSuppliers(m, "street")[0]
	verdict := "/suppliers/" + who.ID + "/mandates/" + who.Mandate.ID
	servertest.RefusedWith(t, m.As("street2").Do(http.MethodPost, verdict, `{"confirmed":false,"why":"不符"}`), 404,
		bidding.CodeSupplier)
	servertest.RefusedWith(t, m.As("street2").Do(http.MethodGet, verdict, nil), 404, bidding.CodeSupplier)
	require.Equal(t, http.StatusOK, m.As("street").Do(http.MethodPost, verdict, `{"confirmed":true}`).Code)
	reopens(m, m.App.Clock.Now())
	view := func() (all []any) {
		offers := "/cases/" + purchasestest.Bought + "/offers"
		for _, path := range []string{
			"/suppliers",
			"/supplier-resets",
			verdict,
			offers,
			offers + "?round=1",
			"/cases/" + purchasestest.Bought + "/archive",
		} {
			all = append(all, m.As("street").Do(http.MethodGet, path, nil).Body.String())
		}
		return append(all, m.Rows("outbox"))
	}
	before := view()
	require.Equal(t, http.StatusSeeOther,
		known.Sends("/gys/unit", map[string]string{"cg": purchasestest.Bought}, "授权.txt:新的经办人").Code)
	for _, b := range []*purchasestest.Browser{known, m.Registers(near)} {
		require.Equal(t, http.StatusSeeOther, b.Offers("4", "服务").Code)
	}
	require.Equal(t, before, view())

	m.Tender.Rounds[1].Opened, m.Tender.Rounds[1].Taking = true, false
	m.Touch(purchasestest.Bought)
	after := listSuppliers(m, "street")
	require.Equal(t, []bidding.Trust{bidding.Waiting, bidding.Waiting}, []bidding.Trust{after[0].Trust, after[1].Trust})
	require.Empty(t, listSuppliers(m, "street2"))
}

func TestResetNeedsTwoPeopleNotTwoAccounts(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	m.Registers(purchasestest.Sunny)
	for _, login := range []string{"street", "inspector"} {
		m.Exec("INSERT INTO account_controls VALUES ('c-" + login + "', '" + login +
			"', 'admin', 'password', 1, 0, 0, '', '')")
	}
	asked := asksReset(m, "street", purchasestest.Sunny)
	servertest.RefusedWith(t, confirms(m, "inspector", asked), 409, "account.same_person")
	require.Equal(t, http.StatusOK, confirms(m, "operator", asked).Code)
}
