package procedure

import "gongzhi/calendar"

// A bank can send a payment back (退票), and the payer then transfers it again, or says why she will not. A case records
// each as a correction that changes no field. So they work after its end too, and all but the second transfer wait for
// their confirmation as a correction does.

// Transfer is a later movement of the money that the answer to a task has paid. The Note of the event that proposes it
// is the reason, and that of a repeated payment is the number of its voucher.
type Transfer struct {
	Task     string        `json:"task"`
	Title    string        `json:"title"` // of the task
	Day      calendar.Date `json:"day"`
	IsReturn bool          `json:"return,omitempty"`
	Waiver   Waiver        `json:"waiver,omitempty"`
}

// Waiver says why a returned payment is not made again, or has not been.
type Waiver string

// The waivers.
const (
	NotOwed     Waiver = "not_owed"     // 不再发放
	NotReturned Waiver = "not_returned" // the return was recorded by mistake, so the payment stands
	NotRepeated Waiver = "not_repeated" // the second transfer was recorded wrongly, so it is due again
)

// IsRepeat reports whether the money has been paid again.
func (t Transfer) IsRepeat() bool { return !t.IsReturn && t.Waiver == "" }

// LeavesUnpaid reports whether a payment that counted as made is due again.
func (t Transfer) LeavesUnpaid() bool { return t.IsReturn || t.Waiver == NotRepeated }

// Name returns the Chinese name of the movement.
func (t Transfer) Name() string {
	switch {
	case t.IsReturn:
		return "银行退票"
	case t.Waiver == NotOwed:
		return "不再发放"
	case t.Waiver == NotReturned:
		return "撤销退票"
	case t.Waiver == NotRepeated:
		return "撤销重新付款"
	}
	return "重新付款"
}

// Describe says what has happened to the payment.
func (t Transfer) Describe() string {
	money, day := "「"+t.Title+"」的款项", WithoutWeekdays(t.Day.Long())
	switch {
	case t.IsReturn:
		return money + "于" + day + "被银行退回"
	case t.Waiver == NotOwed:
		return money + "被银行退回后不再发放"
	case t.Waiver == NotReturned:
		return money + "未被银行退回，原付款有效"
	case t.Waiver == NotRepeated:
		return money + "重新付款的登记有误，予以撤销"
	}
	return money + "已于" + day + "重新付款"
}
