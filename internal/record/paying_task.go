package record

import (
	"slices"

	"gongzhi/internal/procedure"
)

// CanPay reports whether an answer of the task records a payment.
func (t Task) CanPay() bool { return slices.ContainsFunc(t.Options, procedure.Option.IsPayment) }

// RecordsPayment reports whether the task has been answered with a payment.
func (t Task) RecordsPayment() bool {
	option, _ := procedure.Stage{Options: t.Options}.Option(t.Answer)
	return t.State == TaskDone && option.IsPayment()
}

// AsOwed returns a task that makes a payment with the deadline of its stage, even if its holder was given a later
// one, because the day on which the payee is owed the money does not move. It returns any other task unchanged.
func (t Task) AsOwed() Task {
	if t.Overdue != nil && t.CanPay() {
		t.Due = &t.Overdue.Due
		t.Day = t.Overdue.Day
	}
	return t
}

// HasOtherPayer reports whether t is a cashier's task, and somebody can answer in its place through another of
// its case's tasks.
func (t Task) HasOtherPayer(tasks []Task) bool {
	if t.Holder.Role != procedure.StreetCashier || t.Sign != procedure.Any || t.Added != "" {
		return false
	}
	return slices.ContainsFunc(tasks, func(o Task) bool {
		isBeside := o.ID != t.ID && o.Stage == t.Stage && o.Round == t.Round && o.Lane == t.Lane && o.Added == ""
		return isBeside && o.Unfinished() && !o.Unmanned
	})
}

// IsSpare reports whether nobody can answer t, and its case does not wait for that to change.
func (t Task) IsSpare(tasks []Task) bool { return t.Unmanned && t.HasOtherPayer(tasks) }
