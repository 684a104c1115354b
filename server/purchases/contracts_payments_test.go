package purchases_test

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/payments"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/purchases/purchasestest"
	paymentsapi "gongzhi/server/payments"
	contractapi "gongzhi/server/purchases/contracts"
	"gongzhi/server/servertest"
)

// paidContract is an archived contract whose entry 3 has paid 10,000 yuan on 21 September 2026.
type paidContract struct {
	*servertest.World
	id string
}

const paidAccount = "6222021234567890123"

func newPaidContract(t *testing.T) paidContract {
	w := purchasestest.New(t, servertest.FiledBy("street"), servertest.WithOptions()) // its task asks for no payment
	purchasestest.Hook(w, w.Kind.Kind, func(h *purchases.Hooks) { h.SignedContract = signedContract })
	w.Hires("chief", "示例-邵街", "XW-01", procedure.StreetHead)
	terms := purchasestest.ContractBody(t, map[string]any{"case": servertest.SampleNumber})
	c := paidContract{w, servertest.ReadOK[contractapi.ContractView](t,
		w.As("street").Do(http.MethodPost, "/contracts", terms)).ID}

	c.enter("street", purchasestest.AcceptedAll)
	c.enter("street", `{"payment":{"milestone":1,"fen":1000000,"day":"2026-09-21","voucher":"=P1","account":"`+
		paidAccount+`"}}`)
	c.enter("street", `{"refund":{"kind":"performance","day":"2026-09-21"}}`)
	w.CloseCase(servertest.SampleNumber, procedure.Completed)
	return c
}

func (c paidContract) try(login, entry string) *httptest.ResponseRecorder {
	return c.As(login).Do(http.MethodPost, "/contracts/"+c.id+"/entries", entry)
}

func (c paidContract) enter(login, entry string) contractapi.ContractView {
	c.T.Helper()
	return servertest.ReadOK[contractapi.ContractView](c.T, c.try(login, entry))
}

func (c paidContract) list(login, query string) paymentsapi.PaymentList {
	c.T.Helper()
	return servertest.ReadOK[paymentsapi.PaymentList](c.T, c.As(login).Do(http.MethodGet, "/payments?"+query, nil))
}

func TestAReturnReopensAnArchivedBookOnlyToPayAgain(t *testing.T) {
	t.Parallel()
	c := newPaidContract(t)
	const slip = "slip"
	c.Uploaded(servertest.Attachment(slip, "street"))
	c.Blobs["sha"] = []byte("回单")
	c.Uploaded(servertest.Attachment("other", "director"))
	report := func(login, slip string) *httptest.ResponseRecorder {
		return c.As(login).Do(http.MethodPost, "/payments/"+contracts.PaymentID(c.id, 3)+"/return",
			`{"day":"2026-09-21","why":"户名不符","slip":"`+slip+`"}`)
	}

	servertest.RefusedWith(t, report("director", "other"), 403, "contract.forbidden")
	servertest.RefusedWith(t, report("street", "other"), 422, "attachment.unknown")
	servertest.Expect(t, http.StatusNoContent, report("street", slip))
	assert.Empty(t, c.File(slip).By, "its uploader can no longer have it erased")
	for login, status := range map[string]int{"street": 200, "chief": 200, "auditor": 200, "director": 404} {
		assert.Equal(t, status, c.As(login).Do(http.MethodGet, "/contracts/"+c.id+"/slips/5", nil).Code, login)
	}
	c.AlsoHolds("director", "HC", procedure.Auditor)
	servertest.Expect(t, http.StatusNotFound, c.As("director").Do(http.MethodGet, "/contracts/"+c.id+"/slips/5", nil))

	duties := listDutiesUnder(c.World, c.id)
	require.Len(t, duties, 1)
	assert.Equal(t, procedure.StreetHead, duties[0].Holders[0].Role)
	const review = `{"review":{"seq":5,"approved":true}}`
	servertest.RefusedWith(t, c.try("street", review), 403, "contract.forbidden")
	servertest.RefusedWith(t, c.try("street", `{"undo":{"seq":4,"why":"写错"}}`), 409, contracts.CodeClosed)
	assert.True(t, c.enter("chief", review).Lines[3].Returned)

	duties = listDutiesUnder(c.World, c.id)
	require.Len(t, duties, 1)
	assert.EqualValues(t, 1000000, duties[0].Payment.Fen)
	assert.Equal(t, "2026-10-21", duties[0].Day.String())
	servertest.RefusedWith(t, c.try("street", `{"undo":{"seq":2,"why":"写错"}}`), 409, contracts.CodeClosed)
	const again = `{"payment":{"milestone":1,"fen":1000000,"day":"2026-09-21","voucher":"P2"}}`
	assert.True(t, c.enter("street", again).Closed)
}

func TestWhatEachReaderGetsOfTheListOfPayments(t *testing.T) {
	t.Parallel()
	c := newPaidContract(t)
	for query, count := range map[string]int{
		"from=2026-09-21&to=2026-09-21": 1,
		"from=2026-09-22":               0,
		"to=2026-09-20":                 0,
		"unit=XW":                       1,
		"unit=0101":                     0,
		"unit=none":                     0,
		"kind=" + string(c.Kind.Kind):   1,
		"kind=other":                    0,
		"state=due":                     0,
	} {
		assert.Len(t, c.list("street", query).Items, count, query)
	}
	for _, query := range []string{"from=2026-02-30", "from=2026-09-21&to=2026-09-20"} {
		servertest.RefusedWith(t, c.As("street").Do(http.MethodGet, "/payments?"+query, nil), 422, "payment.period")
	}

	own, served := c.list("street", ""), c.list("director", "unit=XW-01")
	assert.Equal(t, paidAccount, own.Items[0].Account)
	assert.True(t, own.Items[0].MayReturn)
	assert.Empty(t, own.Partial)
	assert.Equal(t, "尾号 0123", served.Items[0].Account)
	assert.False(t, served.Items[0].MayReturn)
	assert.NotEmpty(t, served.Partial)
	assert.Empty(t, c.list("street2", "").Items)
	c.Hires("cashier", "示例-何纳", "XW-01", procedure.StreetCashier)
	assert.Contains(t, c.list("cashier", "").Partial, "本单位负责人")

	c.Exec("UPDATE contract_entries SET body = replace(body, '1000000', '1') WHERE seq = 3")
	c.Exec("UPDATE contracts SET head = 'altered'")
	unknown := payments.Total{State: payments.Paid, Count: 1, Unknown: 1}
	assert.Equal(t, unknown, c.list("street", "").Totals[0])
}

func TestAPaymentIsCheckedBeforeItIsMade(t *testing.T) {
	t.Parallel()
	c := newPaidContract(t)
	check := func(login, account string) *httptest.ResponseRecorder {
		plan := `{"payee":"示例-春晖社会工作服务中心","account":"` + account + `"}`
		return c.As(login).Do(http.MethodPost, "/contracts/"+c.id+"/check", plan)
	}

	assert.Empty(t, servertest.ReadOK[contractapi.PayeeCheck](t, check("street", paidAccount)).Findings)
	found := servertest.ReadOK[contractapi.PayeeCheck](t, check("street", "6222000")).Findings
	require.Len(t, found, 1)
	assert.Equal(t, "account", found[0].Field)
	servertest.RefusedWith(t, check("director", paidAccount), 403, "contract.forbidden")
}
