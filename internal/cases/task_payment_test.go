package cases

import (
	"testing"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure"
)

func TestWhichSumAndPayeeThePayersListShows(t *testing.T) {
	t.Parallel()
	payment := func(fen int64, label, payee string) *awaited.Payment {
		return &awaited.Payment{Fen: fen, Label: label, Payee: payee}
	}
	rule := serviceRuleOf(t, func(w *workplace) (*awaited.Payment, error) {
		return w.service.findTaskPayment(w.As(t, "li"), w.Grant, *w.Review())
	}, withForm(`{"amount":200000,"granted":150000,"payee":"甲公司"}`), func(w *workplace) {
		w.Grant.Amounts, w.Grant.Payees = []string{"amount", "granted"}, []string{"payee"}
		w.Grant.Schema = []byte(`{"properties":{"amount":{"title":"申请金额"},"granted":{"title":"核定金额"},"payee":{"title":"收款单位"}}}`)
	})

	rule.gives(payment(150000, "核定金额", "甲公司"), "the last amount")
	rule.gives(payment(200000, "申请金额", ""), "the last that is filled in", withForm(`{"amount":200000}`))
	rule.gives(payment(1, "申请金额", ""), "zero is no amount", withForm(`{"amount":1,"granted":0}`))
	rule.gives(nil, "none is filled in", withForm(`{}`))
	rule.gives(nil, "no earlier amount stands for a hidden one", withLayout(`{"only":{"granted":["decide"]}}`))
	rule.gives(payment(150000, "核定金额", ""), "a hidden payee", withLayout(`{"only":{"payee":["decide"]}}`))
	rule.gives(nil, "the stage does not pay", func(w *workplace) { w.Stage("review").Options = nil })

	pays := func(p procedure.Payout) func(*workplace) {
		return func(w *workplace) { w.Stage("review").Pays = &p }
	}
	titled := func(w *workplace) {
		w.Grant.Schema = []byte(`{"properties":{"amount":{"title":"工程款"},"payee":{"title":"施工单位"}}}`)
	}
	declared := pays(procedure.Payout{Amount: "amount", Payees: []string{"payee"}})
	rule.gives(payment(150000, "granted", ""), "an undeclared payee needs its title", titled)
	rule.gives(payment(200000, "工程款", "甲公司"), "the declared fields", titled, declared)
	rule.gives(payment(200000, "申请金额", ""), "the limit of an amount that is still to be entered",
		pays(procedure.Payout{Amount: "granted", Limit: "amount"}), withForm(`{"amount":200000}`))
}
