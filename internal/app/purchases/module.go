// Package purchases is the module of purchases (政府购买服务): it joins the packages below internal/purchases with the
// routes of server/purchases. Package internal/purchases describes the family's layout.
package purchases

import (
	"context"
	"log/slog"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/clock"
	"gongzhi/internal/jobs"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/purchases/smallpapers"
	purchasestore "gongzhi/internal/purchases/store"
	"gongzhi/internal/store/stores"
	"gongzhi/server/auth"
	"gongzhi/server/module"
	purchaseapi "gongzhi/server/purchases"
)

// Deps are the module's dependencies. All are required unless they say otherwise.
type Deps struct {
	Store  *stores.Store
	Access *access.Directory
	Cases  *cases.Service
	// Hooks are those of the feature's procedures.
	Hooks map[procedure.Kind]purchases.Hooks
	Auth  *auth.Service
	// Blobs holds the files of offers. It is nil in a worker.
	Blobs bidding.Blobs
	// Channels and Post are those of api.Deps, and optional.
	Channels []notify.Channel
	Post     func(ctx context.Context, way notify.Channel, p notify.Parcel) error
	// PublicURL is the base of the links that experts get; empty: that of the request.
	PublicURL string
	Clock     clock.Clock
	// CaseTime converts the database's time to case time.
	CaseTime func(time.Time) time.Time
	Logger   *slog.Logger
}

// clearEvery is the interval at which the files of withdrawn offers are deleted.
const clearEvery = 10 * time.Minute

// notifyEvery is the interval at which suppliers are notified of new events.
const notifyEvery = time.Minute

// New returns the purchases module, and the Reads through which intakes query its tables. The dependencies need
// not be ready yet.
func New(d Deps) (module.Module, Reads) {
	s := purchasestore.New(d.Store.Core)
	safe := bidding.Safe{Store: s, Blobs: d.Blobs, Key: keys{d.Store}, Clock: d.CaseTime, Filed: d.Cases.Filed}
	service := purchaseapi.New(purchaseapi.Deps{
		Access:       d.Access,
		Cases:        d.Cases,
		Hooks:        d.Hooks,
		Auth:         d.Auth,
		Reader:       d.Store.Reader(),
		Bidding:      safe,
		Contracts:    s,
		Placements:   s,
		TableAnswers: d.Store,
		Committees:   s,
		PublicURL:    d.PublicURL,
		Outbox:       d.Store,
		Channels:     d.Channels,
		Post:         d.Post,
		Proxies:      d.Auth.Proxies,
		Clock:        d.Clock,
		Logger:       d.Logger,
	})

	m := service.Module()
	m.Start = func(ctx context.Context) error { return s.UpgradeContracts(ctx, d.Logger) }
	m.Documents = append(m.Documents, smallpapers.Kinds(s)...)
	clearFiles := func(ctx context.Context) error {
		_, err := safe.Clear(ctx)
		return err
	}

	m.Jobs = []jobs.Job{
		{
			Name:    "supplier-messages",
			Title:   "通知供应商",
			Every:   notifyEvery,
			AtStart: true,
			Run:     service.Suppliers.NotifySuppliers,
		},
		{Name: "held-payments", Title: "核对暂停期间的付款", Every: notifyEvery, Run: service.Ledger.ListPaymentsOnHold},
		{Name: "former-offers", Title: "删除已替换的响应文件", Every: clearEvery, AtStart: true, Run: clearFiles},
	}

	return m, Reads{Reader: s.Reader, core: d.Store.Reader(), offers: safe}
}

// keys derives the key of a case's offers from the key of the case.
type keys struct{ store *stores.Store }

// Of returns the key of a case's offers.
func (k keys) Of(ctx context.Context, number string) (bidding.Key, error) {
	secret, err := k.store.CaseKey(ctx, number, "")
	return bidding.NewKey(secret), err
}
