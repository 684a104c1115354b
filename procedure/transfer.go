package procedure

import "gongzhi/calendar"

// A bank can send a payment back (退票), and the payer then transfers it again. A case records both as a correction that
// changes no field. So they work after its end too, and a return waits for its confirmation as a correction does.

// Transfer is a later movement of the money that the answer to a task has paid. The Note of the event that proposes a
// return is the bank's reason, and that of a repeated payment is the number of its voucher.
type Transfer struct {
	Task     string        `json:"task"`
	Title    string        `json:"title"` // of the task
	Day      calendar.Date `json:"day"`
	IsReturn bool          `json:"return,omitempty"` // false: it has been paid again
}

// Describe says what has happened to the payment.
func (t Transfer) Describe() string {
	day := WithoutWeekdays(t.Day.Long())
	if t.IsReturn {
		return "「" + t.Title + "」的款项于" + day + "被银行退回，须重新付款"
	}
	return "「" + t.Title + "」的款项已于" + day + "重新付款"
}
