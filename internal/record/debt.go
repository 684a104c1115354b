package record

import (
	"slices"
	"time"

	"gongzhi/procedure"
)

// Settlement records that the procedure.Debt of a case is no longer owed.
type Settlement struct {
	Title string          `json:"title" doc:"what was owed"`
	Note  string          `json:"note" doc:"how it was paid, or why nothing was to be paid"`
	By    procedure.Actor `json:"by"`
	At    time.Time       `json:"at"`
}

// WasInterrupted reports whether the case was withdrawn or terminated.
func (c Case) WasInterrupted() bool {
	return c.State == procedure.Withdrawn || c.State == procedure.Cancelled || c.State == procedure.Terminated
}

// CanPay reports whether an answer of the task records a payment.
func (t Task) CanPay() bool { return slices.ContainsFunc(t.Options, procedure.Option.IsPayment) }

// AsOwed returns a paying task with the deadline of its stage, if its holder has a later one of his own: the payee's day does not
// move. It returns any other task unchanged.
func (t Task) AsOwed() Task {
	if t.Overdue != nil && t.CanPay() {
		t.Due = &t.Overdue.Due
		t.Day = t.Overdue.Day
	}
	return t
}
