package purchases_test

import (
	"context"
	"errors"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/activities"
	"gongzhi/internal/notify"
	"gongzhi/internal/platform/retry"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchasestest"
	"gongzhi/internal/record"
	purchaseapi "gongzhi/server/purchases"
	"gongzhi/server/servertest"
)

// sendQueued does what a worker does with the outbox.
func sendQueued(m purchasestest.Market) {
	m.T.Helper()
	n := activities.Notifier{Outbox: m.Store, Now: m.App.Clock.Engine, Clock: procedure.RealClock}
	n.External = servertest.FeatureOf[*purchaseapi.Service](m.World).Module().SendExternal
	_, err := n.FanOutMessages(m.T.Context())
	require.NoError(m.T, err)
	_, err = n.SendDeliveries(m.T.Context())
	require.NoError(m.T, err)
}

func TestMessageToASupplierIsRetriedAndNamesNobody(t *testing.T) {
	t.Parallel()
	market := newMarket(t)
	sent, service := sendsMail(market), servertest.FeatureOf[*purchaseapi.Service](market.World)
	firm, form := &purchasestest.Browser{M: market}, purchasestest.Registration(purchasestest.Sunny)
	form.Set("mail", "cen@example.cn")
	require.Equal(t, http.StatusSeeOther, firm.Post("/gys/register", form).Code)
	require.Equal(t, http.StatusSeeOther, firm.Sends("/gys/unit", nil, "授权.txt:授权").Code)
	require.Equal(t, http.StatusSeeOther, firm.Offers("912000", "送餐").Code)
	var failure error
	service.Suppliers.Post = func(_ context.Context, _ notify.Channel, p notify.Parcel) error {
		*sent = append(*sent, p)
		return failure
	}
	correct := func() {
		market.AppendEvents(purchasestest.Bought, procedure.NewEvent(procedure.NoticePosted, market.App.Clock.Now(),
			procedure.SystemEngine, "", procedure.Posted{What: "change"}))
		market.Touch(purchasestest.Bought)
		require.NoError(t, service.Suppliers.NotifySuppliers(t.Context()))
		sendQueued(market)
	}
	count := func(condition string) int {
		return market.Number("SELECT count(*) FROM deliveries WHERE kind = 'external' AND " + condition)
	}

	failure = errors.New("连接失败")
	correct()
	require.Equal(t, 1, count("state = 'queued'"))
	failure = nil
	market.After(10 * time.Second)
	sendQueued(market)
	require.Equal(t, 1, count("state = 'sent' AND attempts = 2"))
	require.Len(t, *sent, 2)
	require.Equal(t, (*sent)[0].ID, (*sent)[1].ID)
	require.Equal(t, "cen@example.cn", (*sent)[1].Choice.Address)

	who, _, err := service.Bidding.Store.Supplier(t.Context(), purchasestest.Sunny)
	require.NoError(t, err)
	for _, secret := range []string{who.ID, who.Code, who.Name, who.Contact, who.Phone, who.Mail, "有更正"} {
		for _, table := range []string{"outbox", "deliveries"} {
			require.Zero(t,
				market.Number("SELECT count(*) FROM "+table+
					" WHERE body LIKE '%external%' AND source || user_id || body LIKE '%"+secret+"%'"),
				secret,
			)
		}
	}
	require.Zero(t, count("case_number <> ''"), "the case's page would show who has made an offer")

	failure = &retry.PermanentError{Reason: "邮件地址无效"}
	correct()
	require.Equal(t, 1, count("state = 'dropped'"), "a supplier's wrong address does not degrade the system's health")

	failure = nil
	market.AppendEvents(purchasestest.Bought, procedure.NewEvent(procedure.NoticePosted, market.App.Clock.Now(),
		procedure.SystemEngine, "", procedure.Posted{What: "change"}))
	market.Touch(purchasestest.Bought)
	require.NoError(t, service.Suppliers.NotifySuppliers(t.Context()))
	service.Suppliers.Channels = nil
	sendQueued(market)
	require.Equal(t, 1, count("state = 'queued'"), "the message waits while the worker lacks the mail settings")
	service.Suppliers.Channels = []notify.Channel{notify.Mail}
	market.After(10 * time.Second)
	sendQueued(market)
	require.Equal(t, 2, count("state = 'sent'"))
}

func TestSuppliersAreToldOnce(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	sent, service := sendsMail(m), servertest.FeatureOf[*purchaseapi.Service](m.World)
	service.Suppliers.Channels = []notify.Channel{notify.SMS}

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
		m.AppendEvents(purchasestest.Bought,
			procedure.NewEvent(kind, m.App.Clock.Now().Add(-age), procedure.SystemEngine, "", payload))
		m.Touch(purchasestest.Bought)
		for range 2 {
			require.NoError(t, service.Suppliers.NotifySuppliers(t.Context()))
			sendQueued(m)
		}
		for _, p := range *sent {
			phones = append(phones, p.Choice.Phone)
		}
		return phones
	}

	both := []string{"13800000001", "13800000002"}
	require.Empty(t, told(procedure.NoticePosted, procedure.Posted{What: "change"}, 11*24*time.Hour),
		"nobody is told of the distant past")
	require.ElementsMatch(t, both, told(procedure.NoticePosted, procedure.Posted{What: "change"}, 0))
	require.Empty(t, told(procedure.NoticePosted, procedure.Posted{What: "contract"}, 0))
	require.Equal(t, both[1:], told(procedure.ChildEnded, procedure.Child{Case: letters(m, "street")[0].Case}, 0))

	m.Opens()
	round := &m.Tender.Rounds[0]
	round.Finals = []purchases.FinalRound{
		{Until: round.Until.Add(time.Hour), Bidders: []purchases.FinalBidder{{Name: "示例-供应商91"}}},
	}
	require.Equal(t,
		both[:1],
		told(procedure.TaskAnswered, procedure.Answered{
			Task:   m.TaskID,
			Stage:  purchases.FinalCallStage,
			Answer: procedure.Submit,
		}, 0),
	)
	require.Contains(t, (*sent)[0].Text, "01:00 截止")
	require.ElementsMatch(t, both, told(procedure.NoticePosted, procedure.Posted{What: "result-1"}, 0))

	round.From = m.App.Clock.Now()
	require.Empty(t, told(procedure.NoticePosted, procedure.Posted{What: "void"}, time.Minute),
		"the end of an earlier round")
}

func TestSuppliersAreToldOfWhatHappenedJustBeforeAStop(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	sent, service := sendsMail(m), servertest.FeatureOf[*purchaseapi.Service](m.World)
	firm, form := &purchasestest.Browser{M: m}, purchasestest.Registration(purchasestest.Sunny)
	form.Set("mail", "cen@example.cn")
	require.Equal(t, http.StatusSeeOther, firm.Post("/gys/register", form).Code)
	require.Equal(t, http.StatusSeeOther, firm.Sends("/gys/unit", nil, "授权.txt:授权").Code)
	require.Equal(t, http.StatusSeeOther, firm.Offers("912000", "送餐").Code)

	service.Tenders.PublicURL = "https://gongzhi.example.cn/"
	service.Suppliers.PublicURL = service.Tenders.PublicURL
	for i, run := range []string{"the first run of a process", "a run after a pause"} {
		posted := procedure.NewEvent(procedure.NoticePosted, m.App.Clock.Now(), procedure.SystemEngine, "",
			procedure.Posted{What: "change"})
		m.AppendEvents(purchasestest.Bought, posted)
		m.Touch(purchasestest.Bought)
		m.After(48 * time.Hour)
		require.NoError(t, service.Suppliers.NotifySuppliers(t.Context()))
		sendQueued(m)
		require.Len(t, *sent, i+1, run)
	}

	require.Equal(t, "https://gongzhi.example.cn/gys/cg/"+purchasestest.Bought, (*sent)[0].DirectLink())
}

// withBadPurchase lists, before the others, a purchase that has just changed and cannot be read.
type withBadPurchase struct {
	purchaseapi.Reader
	changed time.Time
	read    int // how often the events of the other purchases were read
}

func (r *withBadPurchase) Cases(
	ctx context.Context, scope record.Scope, filter record.CaseFilter,
) (record.Page[record.Case], error) {
	page, err := r.Reader.Cases(ctx, scope, filter)
	bad := record.Case{Number: "XW-CG-bad", Kind: page.Items[0].Kind, ChangedAt: r.changed}
	page.Items = append([]record.Case{bad}, page.Items...)
	return page, err
}

func (r *withBadPurchase) Events(
	ctx context.Context, number string, after int64, limit int,
) ([]procedure.Event, error) {
	r.read++
	return r.Reader.Events(ctx, number, after, limit)
}

func TestAPurchaseThatAlwaysFailsIsAloneInBeingReadAgain(t *testing.T) {
	t.Parallel()
	market := newMarket(t)
	sendsMail(market)
	service := servertest.FeatureOf[*purchaseapi.Service](market.World)
	reader := &withBadPurchase{Reader: service.Reader, changed: market.App.Clock.Now()}
	service.Suppliers.Reader, service.Tenders.Reader = reader, reader
	market.Touch(purchasestest.Bought)
	market.After(time.Hour)

	require.ErrorContains(t, service.Suppliers.NotifySuppliers(t.Context()), "办件 XW-CG-bad")
	require.NotZero(t, reader.read)

	reader.read = 0
	require.ErrorContains(t, service.Suppliers.NotifySuppliers(t.Context()), "办件 XW-CG-bad")
	require.Zero(t, reader.read)
}
